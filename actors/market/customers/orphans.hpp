// Finds paid orders whose buyer has no account, for `usher verify`. The two lie in different
// shards, so a backup that is not one consistent cut can have the order without the account. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <vector>

#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "persistence/journal.hpp"

namespace usher {

class Orphans {
 public:
  // A backup's shards end within this time of each other.
  static constexpr DurationMs recent_ms = 600'000;

  struct Orphan {
    OrderId order;  // one of the buyer's
    UserId buyer;
    // The buyer's id was drawn just before the data ends. Any other id may be of an account that an
    // earlier restore lost, or of a session that another service signed.
    bool is_recent = false;
  };

  void see(const Account::State& account);
  void see(const OrderId& id, const Order::State& order);
  // One for each buyer whose account would be in a held shard. None if there are no accounts.
  [[nodiscard]] std::vector<Orphan> found(ShardNumber shard_count, const ShardSet& held) const;

 private:
  using Id = OrderId;  // user ids have this form

  std::set<Id> users_;
  std::set<Slot> reused_;  // an address there had an earlier user, whom its state does not name
  std::map<Id, OrderId> buyers_;
  TimeMs ends_at_ = 0;
};

}  // namespace usher
