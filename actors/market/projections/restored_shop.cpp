#include "actors/market/projections/restored_shop.hpp"

#include <algorithm>

#include "actors/market/projections/subscription_lists.hpp"
#include "actors/market/projections/subscription_log.hpp"
#include "actors/market/projections/subscription_rows.hpp"
#include "actors/market/ticket_shop.hpp"
#include "actors/runtime/projections/offline.hpp"
#include "persistence/after_restore.hpp"

namespace usher {
namespace {

// Each shard has a log of its own. So a node that lagged behind its cluster may have heard how far
// a subscription got before it had all that this is about. What it lacked is lost, and something
// else will stand in its place.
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

}  // namespace

tl::expected<void, std::string> begin_restored_shop(Store& store) {
  const auto opened = open_journal_of<TicketShop>(store);
  if (!opened) return tl::unexpected(opened.error());
  if (!*opened) return {};  // nothing was ever written
  Journal& journal = **opened;
  const auto halves = half_copied(journal);
  if (!halves) return tl::unexpected<std::string>("what came of copies can't be read");
  if (!begin_after_restore(journal)) return tl::unexpected<std::string>("a write failed");
  for (const ShardNumber shard : *halves)
    if (auto dropped = drop_half_copy<TicketShop>(store, journal, shard); !dropped) return dropped;
  const tl::unexpected<std::string> unreadable{"how far subscriptions got can't be read"};
  const auto subscriptions = list_subscriptions(journal, {});
  if (!subscriptions) return unreadable;
  WriteBatch batch;
  for (const SubscriptionRow& row : *subscriptions) {
    const auto last = read_position(journal, row.id);
    if (!last) return unreadable;
    const Position position = position_of(row.state, *last, journal.shard_count());
    if (const Position left = within(position, journal); left != position)
      put_position(batch, row.id, left, journal.shard_count());
  }
  if (!batch.puts.empty() && !store.write(batch))
    return tl::unexpected<std::string>("a write failed");
  return {};
}

}  // namespace usher
