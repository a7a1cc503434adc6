#include "actors/market/customers/orphans.hpp"

#include <algorithm>

#include "actors/runtime/shard_map.hpp"

namespace usher {

void Orphans::see(const Account::State& account) {
  const auto user = Id::parse(account.user.text);
  if (!user) return;
  users_.insert(*user);
  if (account.was_closed) reused_.insert(user->slot());
  ends_at_ = std::max(ends_at_, account.created_at);
}

void Orphans::see(const OrderId& id, const Order::State& order) {
  ends_at_ = std::max({ends_at_, order.placed_at, order.ended_at});
  const auto buyer = Id::parse(order.buyer.text);
  if (buyer && order.status == Order::Status::complete) buyers_.emplace(*buyer, id);
}

std::vector<Orphans::Orphan> Orphans::found(ShardNumber shard_count, const ShardSet& held) const {
  std::vector<Orphan> orphans;
  if (users_.empty()) return orphans;
  const ShardMap shards{shard_count};
  for (const auto& [buyer, order] : buyers_) {
    if (users_.contains(buyer) || reused_.contains(buyer.slot()) ||
        !std::binary_search(held.begin(), held.end(), shards.shard_of(buyer.slot())))
      continue;
    const DurationMs age_ms = ends_at_ - buyer.made_at();
    orphans.push_back({order, UserId{buyer.hex()}, age_ms >= 0 && age_ms <= recent_ms});
  }
  return orphans;
}

}  // namespace usher
