#include "actors/market/migration/missed_edits.hpp"

#include "actors/market/core/rows.hpp"
#include "actors/market/core/shard_reads.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/runtime/projections/view_page.hpp"

namespace usher {
namespace show_history {
namespace {

void note_change(std::optional<Show::CatchUp>& missed, const Show::State& before,
                 const Show::State& after) {
  if (after.follow_up_at != before.follow_up_at) {
    // Every follow-up updates the tickets, but only one with a notice mails their holders.
    if (missed && (!missed->notice || after.notice != before.notice)) missed.reset();
    return;
  }
  if (!before.was_published ||
      (before.stage == after.stage && !concerns_tickets(before.details, after.details)))
    return;
  if (!missed) missed.emplace();
  if (before.details.occasion() != after.details.occasion())
    missed->notice =
        Show::MissedEdit{after.changed_at, (missed->notice ? after : before).details.occasion()};
}

Answered<std::optional<Show::CatchUp>> missed_by(const Journal& journal, const ShowRow& show) {
  std::optional<Show::CatchUp> missed;
  if (show.state.origin) return missed;  // a production's dates have always had follow-ups
  const ShardSet own{ShardMap{journal.shard_count()}.shard_of(show.id.slot())};
  RowQuery query{static_cast<std::uint8_t>(View::tickets_by_show), show_prefix(show.id), {}};
  query.shards = &own;
  const auto tickets = journal.read_rows(query, 1);
  if (!tickets) return failed_with(Failure::unavailable);
  if (tickets->empty()) return missed;
  const auto visit = [&](const Show::State& before, const Show::Event&, const Show::State& after) {
    note_change(missed, before, after);
  };
  if (!visit_changes<Show>(journal, show.id, visit)) return failed_with(Failure::unavailable);
  return missed;
}

}  // namespace
}  // namespace show_history

Answered<Page<MissedEdits>> read_missed_edits(const Journal& journal, TimeMs now,
                                              const PageRequest& page, const ShardScan& scan) {
  // A show gets an end of its own only by an edit that is announced.
  const RowQuery query{static_cast<std::uint8_t>(View::shows_by_start),
                       {},
                       ByteWriter{}.sorted_i64(now - Occasion::default_length_ms).take()};
  const auto shows = read_view_page<Show, ShowRow>(journal, query, page, scan);
  if (!shows) return std::unexpected{shows.error()};
  Page<MissedEdits> found{{}, shows->next};
  for (std::size_t i = 0; i < shows->rows.size(); ++i) {
    const ShowRow& show = shows->rows[i];
    const auto missed = show_history::missed_by(journal, show);
    if (!missed) return std::unexpected{missed.error()};
    if (*missed) found.rows.push_back({show.id, show.version, **missed});
    scan.set_rows(i, *missed ? 1 : 0);
  }
  return found;
}

Task<> catch_up_shows(Invocation call) {
  constexpr std::size_t shows_per_page = 16;
  const ShowService& shows = call.market.shows;
  PageRequest wanted{shows_per_page, {}, "upgrade"};
  Answered<std::monostate> outcome;
  do {
    const auto page = co_await shows.missed_edits(call.market.now(), wanted);
    for (const MissedEdits& row : page.rows) {
      const Show::Command command = row.catch_up;
      const AskOptions if_unchanged{call.deadline(), row.version};
      const auto started = co_await attempt(shows.ask(row.show, command, if_unchanged));
      if (!started) outcome = std::unexpected{started.error()};
    }
    wanted.after = page.next;
  } while (wanted.after);
  co_return outcome;
}

}  // namespace usher
