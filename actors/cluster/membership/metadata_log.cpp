#include "actors/cluster/membership/metadata_log.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <utility>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/revisions.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/runtime.hpp"
#include "persistence/journal/kept_rows.hpp"

namespace usher {
namespace {

constexpr std::uint8_t metadata_view = 0xfe;
static_assert(metadata_view >= kept_views_from);
constexpr const char* metadata_key = "cluster";

// nullopt: it cannot be read. Without a row the result has revision 0.
std::optional<Standing> read_metadata(const Journal& journal) {
  const ShardSet shards{metadata_shard};
  const auto rows = journal.read_rows(
      {metadata_view, metadata_key, std::nullopt, Direction::ascending, &shards}, 1);
  if (!rows) return std::nullopt;
  if (rows->empty()) return Standing{};
  auto row = decode_standing(rows->front().value);
  return row ? std::optional{std::move(row->standing)} : std::nullopt;
}

}  // namespace

std::size_t recorded_placed_nodes(const Journal& journal) {
  const auto row = read_metadata(journal);
  return row && row->layout.is_placed() ? remaining_nodes(*row).count() : 0;
}

// A shard opens after all entries of earlier terms are applied, so the row is the newest one.
bool MetadataLog::load(const Runtime& runtime, const Standing& cached) {
  const auto row = read_metadata(runtime.journal);
  // A restored or forced store still has the row of its former cluster.
  if (row && row->stores == cached.stores) committed_ = *row;
  return row.has_value();
}

void MetadataLog::append(const Runtime& runtime) {
  AppendRequest request{{metadata_shard, epoch_, {}, {}, {}}};
  request.append.rows.push_back({metadata_view, metadata_key, encode(StandingTold{*writing_})});
  outcome_ = std::make_shared<std::atomic<Outcome>>(Outcome::pending);
  const caf::actor& journal = runtime.journal_actor;
  journal->home_system().spawn(
      [journal, request, outcome = outcome_](caf::event_based_actor* self) {
        self->request(journal, caf::infinite, request)
            .then(
                [outcome](const AppendAnswer& answer) {
                  *outcome = answer.outcome ? Outcome::committed : Outcome::failed;
                },
                [outcome](const caf::error&) { *outcome = Outcome::failed; });
      });
}

std::optional<Standing> MetadataLog::step(const Runtime& runtime, const Standing& cached,
                                          const ClusterFacts& facts,
                                          const std::vector<Standing>& proposals) {
  if (writing_ && *outcome_ == Outcome::committed) committed_ = *std::exchange(writing_, {});
  const Epoch epoch = runtime.epochs[metadata_shard].load();
  if (epoch != 0 && epoch != epoch_ && load(runtime, cached)) {
    epoch_ = epoch;
    writing_.reset();
  }
  if (committed_.layout.revision > cached.layout.revision) return committed_;
  if (epoch == 0 || epoch != epoch_) return std::nullopt;
  if (writing_) {
    // A failed append may be in the log, so this term writes nothing else under its revision.
    if (*outcome_ == Outcome::failed) append(runtime);
    return std::nullopt;
  }
  const auto successor = std::find_if(proposals.begin(), proposals.end(), [&](const auto& next) {
    return next.stores == cached.stores && next.layout.revision == cached.layout.revision + 1;
  });
  writing_ = reconcile(cached, facts);
  if (!writing_ && successor != proposals.end()) writing_ = *successor;
  if (writing_) append(runtime);
  return std::nullopt;
}

}  // namespace usher
