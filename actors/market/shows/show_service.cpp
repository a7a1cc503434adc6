#include "actors/market/shows/show_service.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/migration/missed_edits.hpp"
#include "actors/market/search/list_readers.hpp"
#include "actors/market/search/query.hpp"
#include "actors/market/search/show_entry.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/recent_shows.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/queries/list_query.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {

namespace show_query {
namespace {

const caf::actor& bulk_queue(const ListReaders& node) {
  return node.queue_for(PageRequest{ListReaders::ordinary_rows_max + 1, {}});
}

RowQuery rows_in(View view, std::string prefix, Direction direction = Direction::ascending) {
  return {static_cast<std::uint8_t>(view), std::move(prefix), {}, direction};
}

// Of a show that begins no later than `wanted.to`.
bool is_in_period(const ShowSearch& wanted, const Show::Details& show) {
  const TimeMs last = show.lasts_days() ? show.ends_at.value() - 1 : show.starts_at;
  const auto compared = [&](TimeMs time, const std::string& bound) {
    return bound.empty() ? 0
                         : offset_time_text(time, show.time_zone).compare(0, bound.size(), bound);
  };
  return last >= wanted.from && compared(last, wanted.from_date) >= 0 &&
         compared(show.starts_at, wanted.to_date) <= 0;
}

std::string key_before(TimeMs start) { return ByteWriter{}.sorted_i64(start).take(); }

struct Search {
  static constexpr QueryId id = QueryNumber::show_search;
  using Item = ShowRow;
  ShowSearch wanted;

  std::string share_key() const {
    return query_bytes(wanted.text, wanted.from, wanted.to, wanted.from_date, wanted.to_date,
                       wanted.page.limit, wanted.page.after);
  }
  ListPlan plan(const ListReaders& node) const {
    return paged(node.queue_for(TicketSearch{{}, wanted.text, wanted.page}), wanted.page);
  }
  // The shows that began before the period and last into it come first.
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const search::Query words{wanted.text};
    const auto cursor = from_hex(wanted.page.after.value_or(""));
    if (!cursor) return Page<Item>{};
    const std::string first = key_before(wanted.from);
    Page<Item> found;
    std::string after = std::max(*cursor, first);
    const search::Query long_shows{wanted.text + ' ' + std::string{search::long_show_word}};
    if (wanted.from > 0 && *cursor < first &&
        (node.is_loading_index() || !add_by_index(node, long_shows, *cursor, scan, found, first))) {
      found = {};
      after = std::max(*cursor, key_before(wanted.from - ShowSearch::scanned_back_ms));
    }
    Page<Item> indexed = found;
    const bool is_complete =
        found.next || (!words.words().empty() && add_by_index(node, words, after, scan, indexed));
    if (is_complete) found = std::move(indexed);
    for (const Item& row : found.rows)
      scan.add_entry(search::show_row_key(row.id, row.state.details.starts_at));
    if (is_complete) return found;
    return add_by_scan(node, words, after, scan, std::move(found));
  }

  Answered<Page<Item>> add_by_scan(const ListReaders& node, const search::Query& words,
                                   const std::string& after, const ShardScan& scan,
                                   Page<Item> found) const {
    if (found.rows.size() == wanted.page.limit) return Page<Item>{found.rows, to_hex(after)};
    PageRequest rest = wanted.page;
    rest.limit -= found.rows.size();
    rest.after = to_hex(after);
    std::size_t scanned = 0;
    bool is_past = false;
    const auto is_spent = [&] { return is_past || scanned >= ShowSearch::scanned_max; };
    const auto accept = [&](const ShowRow& row) {
      const Show::Details& show = row.state.details;
      ++scanned;
      is_past = show.starts_at > wanted.to;
      return !is_past && is_in_period(wanted, show) &&
             (words.words().empty() || words.matches(show.searchable_text()));
    };
    auto page = read_view_page<Show, Item>(node.journal(), rows_in(View::shows_by_start, {}), rest,
                                           scan, is_spent, accept);
    if (!page) return page;
    if (is_past) page->next.reset();
    page->rows.insert(page->rows.begin(), found.rows.begin(), found.rows.end());
    return page;
  }

  // False if the index could not answer. An empty `end` is none.
  bool add_by_index(const ListReaders& node, const search::Query& query, std::string after,
                    const ShardScan& scan, Page<Item>& page, const std::string& end = {}) const {
    const search::Query words{wanted.text};
    search::Window window{.after = std::move(after), .limit = wanted.page.limit + 1};
    for (std::size_t scanned = 0;;
         window.limit = std::min(2 * window.limit, ShowSearch::scanned_max)) {
      const auto keys = node.find_shows(query, window, scan);
      if (!keys) return false;
      for (const search::SortKey& key : *keys) {
        const std::string position{key.by(search::SortBy::time)};
        if (!end.empty() && position >= end) return true;
        const ShowId show = search::show_id_of(key);
        const auto stored = stored_aggregate<Show>(
            node.journal(), node.runtime().shards.shard_of(show.slot()), show);
        if (!stored || !stored->state) return false;
        const Show::Details& details = stored->state->details;
        // The show may have been moved or cancelled since the look-up.
        const bool is_current =
            stored->state->is_listed() && position == search::show_row_key(show, details.starts_at);
        if (is_current && details.starts_at > wanted.to) return true;
        if (page.rows.size() == wanted.page.limit || scanned++ == ShowSearch::scanned_max) {
          page.next = to_hex(*window.after);
          return true;
        }
        window.after = position;
        if (is_current && is_in_period(wanted, details) &&
            (!details.lasts_days() || words.matches(details.searchable_text())))
          page.rows.push_back({show, stored->version, *stored->state});
      }
      if (keys->size() < window.limit) return true;
    }
  }
};

constexpr std::size_t page_bytes_max = 4 << 20;

std::size_t estimated_bytes(const Show::State& show) {
  constexpr std::size_t category_bytes = 256;
  return (show.origin ? 2 : 1) *
         (show.details.description.size() + show.categories.size() * category_bytes +
          show.seat_marks().size() * sizeof(MarkedSeats));
}

struct OfSeller {
  static constexpr QueryId id = QueryNumber::shows_of_seller;
  using Item = ShowRow;
  UserId seller;
  PageRequest page;

  ListPlan plan(const ListReaders& node) const {
    return paged(node.queue_for(page), page, keys_descending);
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const auto rows = rows_in(View::shows_by_seller, owner_prefix(seller), Direction::descending);
    std::size_t bytes = 0;
    return read_view_page<Show, Item>(
        node.journal(), rows, page, scan, [&] { return bytes >= page_bytes_max; },
        [&](const ShowRow& row) {
          bytes += estimated_bytes(row.state);
          return true;
        });
  }
};

struct OldestOfSeller {
  static constexpr QueryId id = QueryNumber::oldest_shows_of_seller;
  using Item = ShowRow;
  UserId seller;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const ListReaders& node) const {
    return paged(node.queue_for(page), page);
  }
  [[nodiscard]] Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const auto rows = rows_in(View::shows_by_seller, owner_prefix(seller));
    return read_view_page<Show, Item>(node.journal(), rows, page, scan);
  }
};

struct Dates {
  static constexpr QueryId id = QueryNumber::dates_of_seller;
  using Item = ShowRow;
  DateFilter filter;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const ListReaders& node) const {
    return paged(bulk_queue(node), page);
  }
  [[nodiscard]] std::string share_key() const {
    return query_bytes(filter, page.limit, page.after);
  }
  [[nodiscard]] bool accepts(const Show::State& show) const {
    if (filter.queues_at) {
      const Show::Status status = show.status(*filter.queues_at);
      const bool sells = status == Show::Status::on_sale || status == Show::Status::scheduled;
      if (!sells || show.details.waiting_room == 0) return false;
    }
    return !show.is_taken_down && show.details.occasion().end() > filter.ends_after &&
           (!filter.production || (show.origin && show.origin->production == filter.production));
  }
  [[nodiscard]] Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const std::string after = from_hex(page.after.value_or("")).value_or("");
    std::map<std::string, ShowRow> earliest;
    std::size_t bytes = 0;
    std::optional<std::string> left_out;  // the earliest key that did not fit
    const auto take = [&](const Row&, RowState<Show>&& found) {
      std::string key = search::show_row_key(found.key, found.state.details.starts_at);
      if (key <= after || (left_out && key > *left_out) || !accepts(found.state)) return;
      found.state.details.description.clear();
      bytes += estimated_bytes(found.state);
      earliest.emplace(std::move(key), ShowRow{found.key, found.version, std::move(found.state)});
      while (earliest.size() > page.limit || (bytes > page_bytes_max && earliest.size() > 1)) {
        auto latest = earliest.extract(std::prev(earliest.end()));
        bytes -= estimated_bytes(latest.mapped().state);
        left_out = std::move(latest.key());
      }
    };
    const auto rows = rows_in(View::shows_by_seller, owner_prefix(filter.seller));
    if (!read_page_of<Show>(node.journal(), rows, [] { return false; }, take, scan))
      return failed_with(Failure::unavailable);
    Page<Item> dates;
    for (auto& [key, row] : earliest) {
      dates.rows.push_back(std::move(row));
      scan.add_entry(key);
    }
    if (left_out) dates.next = to_hex(earliest.rbegin()->first);
    return dates;
  }
};

struct Tickets {
  static constexpr QueryId id = QueryNumber::show_tickets;
  using Item = TicketRow;
  ShowId show;
  PageRequest page;

  ListPlan plan(const ListReaders& node) const {
    return {node.queue_for(page), page.client, page.limit, keys_ascending,
            node.runtime().shards.shard_of(show.slot())};
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const ShardSet own{node.runtime().shards.shard_of(show.slot())};
    std::vector<ShardScan::Entry> unused;
    const auto rows = rows_in(View::tickets_by_show, show_prefix(show));
    return read_view_page<Ticket, Item>(node.journal(), rows, page,
                                        scan.is_partial() ? scan : ShardScan{own, unused});
  }
};

struct Missed {
  static constexpr QueryId id = QueryNumber::missed_edits;
  using Item = MissedEdits;
  TimeMs now = 0;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const ListReaders& node) const {
    return paged(bulk_queue(node), page);
  }
  [[nodiscard]] Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return read_missed_edits(node.journal(), now, page, scan);
  }
};

struct PlanPiece {
  static constexpr QueryId id = QueryNumber::plan_piece;
  using Item = std::string;
  ShowId show;
  Version version = 0;

  ListPlan plan(const ListReaders& node) const {
    return {node.runtime().lists, "seating plans", 1, keys_ascending,
            node.runtime().shards.shard_of(show.slot())};
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    auto bytes = read_plan_piece(node.journal(), show, version);
    if (!bytes) return failed_with(Failure::unavailable);
    scan.add_entry({});
    return Page<Item>{{*std::move(bytes)}, {}};
  }
};

struct Picture {
  static constexpr QueryId id = QueryNumber::picture;
  using Item = PictureFiles;
  StoredPicture wanted;

  [[nodiscard]] ListPlan plan(const ListReaders& node) const {
    return {node.runtime().lists, "pictures", 1, keys_ascending,
            node.runtime().shards.shard_of(wanted.owner.slot())};
  }
  [[nodiscard]] Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    auto event =
        wanted.is_in_production
            ? read_show_event(node.journal(), ProductionId{wanted.owner.bytes()}, wanted.version)
            : read_show_event(node.journal(), wanted.owner, wanted.version);
    auto* set = event ? std::get_if<Show::PictureSet>(&*event) : nullptr;
    if (!set || set->picture != wanted) return failed_with(Failure::unavailable);
    scan.add_entry({});
    return Page<Item>{{std::move(set->files)}, {}};
  }
};

}  // namespace
}  // namespace show_query

ShowService::ShowService(RemoteQueries& queries, const ListReaders& readers)
    : queries_(queries), readers_(readers), recent_(std::make_shared<RecentShows>()) {
  using namespace show_query;
  define_lists<Search, OfSeller, OldestOfSeller, Dates, Tickets, Missed, PlanPiece, Picture>(
      queries, readers);
}

Task<Seen<Show>> ShowService::ask(ShowId id, Show::Command command, AskOptions options) const {
  if (auto* edit = std::get_if<Show::Edit>(&command)) {
    edit->follows_up = true;
    edit->notes_move = true;
  }
  if (auto* move = std::get_if<Show::MoveTo>(&command)) move->follows_up = true;
  return remembering(id, usher::ask<Show>(queries_.door(), id, std::move(command), options));
}

Task<Seen<Show>> ShowService::get(ShowId id, TimeMs deadline) const {
  return usher::get<Show>(queries_.door(), id, deadline);
}

Task<Seen<Show>> ShowService::get_recent(ShowId id, TimeMs deadline) const {
  auto show = co_await attempt(
      usher::get_recent<Show>(queries_.door(), id, RecentShows::age_ms_max, deadline));
  if (show && show->state->stage == Show::Stage::published) co_return show;
  co_return co_await get(id, deadline);
}

// A node that has a replica stops using its copy as soon as it has applied a change. So the copy of
// a standalone node is always current, and never expires.
Task<Seen<Show>> ShowService::get_cached(ShowId id) const {
  const Runtime& runtime = queries_.runtime();
  auto show = recent_->find(id, age_clock_ms());
  if (show && show->state->stage == Show::Stage::published) {
    const auto stored = runtime.journal.read_snapshot(runtime.shards.shard_of(id.slot()),
                                                      stream_of(id), Reach::memory);
    if (stored && *stored ? (*stored)->version <= show->version : runtime.forwarding != nullptr)
      return answered<Seen<Show>>(*std::move(show));
  }
  const auto read = [this, id, &runtime](Callback<Seen<Show>> done) {
    remembering(id, get(id, runtime.clock.now_ms() + runtime.options.stalled_append_ms))
        .start(std::move(done));
  };
  return from_callback<Seen<Show>>([this, id, read](Callback<Seen<Show>> done) {
    reads_.call(id.hex(), read, std::move(done));
  });
}

DurationMs ShowService::age_clock_ms() const {
  const auto& forwarding = queries_.runtime().forwarding;
  return forwarding ? forwarding->steady_ms() : 0;
}

Task<Seen<Show>> ShowService::remembering(ShowId id, Task<Seen<Show>> request) const {
  const auto recent = recent_;
  const DurationMs asked_at = age_clock_ms();
  auto show = co_await std::move(request);
  recent->keep(id, show, asked_at);
  co_return show;
}

Task<Page<ShowRow>> ShowService::search(ShowSearch search) const {
  return read_list(queries_, readers_, show_query::Search{std::move(search)});
}

Task<Page<ShowRow>> ShowService::shows_of(UserId seller, PageRequest page) const {
  return read_list(queries_, readers_, show_query::OfSeller{std::move(seller), std::move(page)});
}

Task<Page<ShowRow>> ShowService::oldest_shows_of(UserId seller, std::size_t limit) const {
  const show_query::OldestOfSeller query{seller, {limit, {}, seller.text}};
  auto oldest = co_await attempt(read_list(queries_, readers_, query));
  if (oldest || !is(oldest.error(), Failure::unavailable)) co_return oldest;
  // A replica of the previous release does not know that query. Its list begins with the newest.
  Page<ShowRow> found;
  PageRequest wanted = query.page;
  do {
    auto page = co_await shows_of(seller, wanted);
    std::ranges::reverse(page.rows);
    page.rows.append_range(found.rows | std::views::take(limit - page.rows.size()));
    found.rows = std::move(page.rows);
    wanted.after = page.next;
  } while (wanted.after);
  co_return found;
}

Task<Page<ShowRow>> ShowService::dates_of(DateFilter filter, PageRequest page) const {
  return read_list(queries_, readers_, show_query::Dates{std::move(filter), std::move(page)});
}

Task<Page<TicketRow>> ShowService::tickets_of(ShowId id, PageRequest page) const {
  return read_list(queries_, readers_, show_query::Tickets{id, std::move(page)});
}

Task<Page<MissedEdits>> ShowService::missed_edits(TimeMs now, PageRequest page) const {
  return read_list(queries_, readers_, show_query::Missed{now, std::move(page)});
}

Task<PictureFiles> ShowService::picture_files(StoredPicture picture) const {
  const show_query::Picture query{std::move(picture)};
  auto page = co_await read_list(queries_, readers_, query);
  if (page.rows.empty()) co_return failed_with(Failure::unavailable);
  co_return std::move(page.rows.front());
}

Task<std::string> ShowService::plan_bytes(ShowId id, Show::StoredPlan plan) const {
  std::string bytes;
  for (const Version version : plan.pieces) {
    const show_query::PlanPiece query{id, version};
    const auto page = co_await read_list(queries_, readers_, query);
    for (const std::string& piece : page.rows) bytes += piece;
  }
  co_return bytes;
}

Task<> ShowService::compute(std::string client, std::function<void()> work) const {
  return from_callback<std::monostate>([this, client = std::move(client), work = std::move(work)](
                                           Callback<std::monostate> done) mutable {
    queries_.door().run_stale(show_query::bulk_queue(readers_), client, std::move(done),
                              [work = std::move(work)]() -> Answered<std::monostate> {
                                work();
                                return std::monostate{};
                              });
  });
}

}  // namespace usher
