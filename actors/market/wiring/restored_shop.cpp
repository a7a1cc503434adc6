#include "actors/market/wiring/restored_shop.hpp"

#include <algorithm>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/events/delivery/subscription_lists.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "actors/market/events/subscription_rows.hpp"
#include "actors/market/ledger/backup_time.hpp"
#include "actors/market/migration/account_rewrite.hpp"
#include "actors/market/wiring/ticket_shop.hpp"
#include "actors/runtime/entities/copied.hpp"
#include "actors/runtime/projections/offline.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/shard_map.hpp"
#include "persistence/journal/after_restore.hpp"

namespace usher {
namespace {

// Its dead letters whose events are lost are settled: others will stand in their places.
std::optional<Append> settling_lost_letters(const Journal& journal, const SubscriptionRow& row) {
  Subscription::State state = row.state;
  StreamAppend settled{stream_of(row.id), row.version, {}};
  for (const auto& letter : row.state.letters) {
    if (letter.place < 2 * journal.shard_end(static_cast<ShardNumber>(letter.shard))) continue;
    const Subscription::Event event = Subscription::Settled{letter.shard, letter.place};
    settled.records.push_back(encode(event));
    state = Subscription::evolve(&state, event);
  }
  if (settled.records.empty()) return std::nullopt;
  Append append;
  append.shard = ShardMap{journal.shard_count()}.shard_of(slot_of(row.id));
  append.epoch = journal.log_end(append.shard).term;
  settled.state = encode_state(state);
  append.streams.push_back(std::move(settled));
  return append;
}

ShardNumber treasury_shard(const Journal& journal) {
  return ShardMap{journal.shard_count()}.shard_of(slot_of(the_treasury));
}

// A shop without a treasury may be of a release that has none. LedgerService marks it later, and
// knows from the epochs that it has to. Resharding replaces those epochs, so it passes
// `backup_end`.
std::expected<void, std::string> mark_treasury(Journal& journal, std::optional<TimeMs> backup_end,
                                               std::vector<Append>& appends) {
  const ShardNumber shard = treasury_shard(journal);
  const auto treasury = stored_aggregate<Treasury>(journal, shard, the_treasury);
  if (!treasury) return std::unexpected<std::string>("the treasury cannot be read");
  if (!treasury->state && !backup_end) {
    if (begin_after_restore(journal, epochs_after_loss)) return {};
    return std::unexpected<std::string>("a write failed");
  }
  if (const auto& state = treasury->state) {
    if (state->restored_at == Treasury::undated) return {};
    backup_end = state->backup_end.value_or(journal.newest_stamp() / 1'000);
  }
  const Treasury::Event event = Treasury::RestoreChanged{Treasury::undated, backup_end};
  Append& append = appends.emplace_back();
  append.shard = shard;
  append.epoch = journal.log_end(shard).term;
  append.streams.push_back({stream_of(the_treasury),
                            treasury->version,
                            {encode(event)},
                            encode_state(Treasury::evolve(treasury->state.get(), event))});
  return {};
}

}  // namespace

Position within(Position position, const Journal& journal) {
  const auto end_of = [&](std::uint64_t shard) {
    return 2 * journal.shard_end(static_cast<ShardNumber>(shard));
  };
  for (std::size_t shard = 0; shard < position.marks.size(); ++shard)
    position.marks[shard] = std::min(position.marks[shard], end_of(shard));
  const auto is_lost = [&](const Unsettled& each) { return each.place >= end_of(each.shard); };
  std::erase_if(position.unsettled, is_lost);
  std::erase_if(position.resent, is_lost);
  return position;
}

namespace {

std::expected<void, std::string> begin_new_history(Store& store, bool needs_reconciliation,
                                                   std::optional<TimeMs> backup_end = {}) {
  const auto halves = note_half_copies(store);
  if (!halves) return std::unexpected(halves.error());
  const auto opened = open_journal_of<TicketShop>(store);
  if (!opened) return std::unexpected(opened.error());
  if (!*opened) return {};  // nothing was ever written
  Journal& journal = **opened;
  if (!begin_after_restore(journal)) return std::unexpected<std::string>("a write failed");
  for (const ShardNumber shard : *halves)
    if (auto dropped = drop_half_copy<TicketShop>(store, journal, shard); !dropped) return dropped;
  const std::unexpected<std::string> unreadable{"how far subscriptions got can't be read"};
  const auto subscriptions = list_subscriptions(journal, {});
  if (!subscriptions) return unreadable;
  WriteBatch batch;
  std::vector<Append> appends;
  if (needs_reconciliation)
    if (auto marked = mark_treasury(journal, backup_end, appends); !marked) return marked;
  for (const SubscriptionRow& row : *subscriptions) {
    if (auto append = settling_lost_letters(journal, row)) appends.push_back(*std::move(append));
    const auto last = read_position(journal, row.id);
    if (!last) return unreadable;
    const Position position = position_of(row.state, *last, journal.shard_count());
    if (const Position left = within(position, journal); left != position)
      put_position(batch, row.id, left, journal.shard_count());
  }
  if (!batch.puts.empty() && !store.write(batch))
    return std::unexpected<std::string>("a write failed");
  for (const auto& written : journal.write(appends))
    if (!written) return std::unexpected<std::string>("a write failed");
  return {};
}

}  // namespace

std::expected<void, std::string> begin_restored_shop(Store& store) {
  return begin_new_history(store, /*needs_reconciliation=*/true);
}

std::expected<void, std::string> check_point_in_time(Store& store) {
  const auto journal = open_journal_of<TicketShop>(store);
  if (!journal) return std::unexpected(journal.error());
  const auto lacks = lacks_account_details(**journal);
  if (!lacks) return std::unexpected(lacks.error());
  if (!*lacks) return {};
  return std::unexpected<std::string>(
      "`usher rebuild --shards` converted the accounts after that time, so they would have no "
      "address or password. Choose a later time, or a --chain from before the conversion");
}

std::optional<WriteBatch> derive_shop_records(const Journal& journal, ShardNumber shard,
                                              Offset first,
                                              const std::vector<std::string>& records) {
  return derive_copied<TicketShop>(journal, shard, first, records);
}

// A treasury was copied with its mark. Without one, the mark is in the old epochs.
std::expected<void, std::string> begin_resharded_shop(const Journal& from, Store& store) {
  const ShardNumber shard = treasury_shard(from);
  const auto treasury = stored_aggregate<Treasury>(from, shard, the_treasury);
  if (!treasury) return std::unexpected<std::string>("the treasury cannot be read");
  if (treasury->state || from.log_end(shard).term < epochs_after_loss)
    return begin_new_history(store, /*needs_reconciliation=*/false);
  TimeMs backup_end = 0;
  for (const ShardNumber each : from.held_shards()) {
    const auto at = read_backup_time(from, each);
    if (!at) return std::unexpected<std::string>("a record cannot be read");
    backup_end = std::max(backup_end, *at);
  }
  return begin_new_history(store, /*needs_reconciliation=*/true, backup_end);
}

}  // namespace usher
