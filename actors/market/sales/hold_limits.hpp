// The limits on what one buyer holds without paying (ShopRules). They hold across shows, nodes and
// restarts. The buyer's home slot has an upper bound
// (hold_counts.hpp), and stored orders are read only if that exceeds a limit.
#pragma once

#include <cstdint>
#include <optional>

#include "actors/market/market.hpp"
#include "actors/market/tickets/hold_counts.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class BuyerLimit;
class RemoteQueries;

struct WantedHold {
  Slot slot = 0;  // of the order
  std::uint64_t places = 0;
  DurationMs hold_ms = 0;
  std::optional<UserId> pool = {};  // whose orders count, in place of the caller's
  bool is_network = false;          // the pool is shared, and has the limits of guests
  bool is_placed = false;           // the order is among those that the holder has now
};

class HoldLimits {
 public:
  // Defines the queries and the call. The arguments must outlive this object.
  HoldLimits(RemoteQueries& queries, LeaderCalls& calls, const BuyerLimit& counts);

  // Whether the order is within the limits. Call it before and after placing the order.
  // Rejections: too_many_unpaid_places, and too_many_holds unless it is placed.
  Task<> require_room(Invocation call, WantedHold wanted) const;
  // Whether the caller may wait for so many places of the show. An offer is never withheld, so the
  // caller's wishes for other shows count as held.
  Task<> require_room_to_wait(Invocation call, ShowId show, std::uint64_t places) const;
  // Whether the account, or the guests' session with this hash, has paid for tickets that it still
  // has. It asks every shard, so call it only for somebody who would otherwise be refused.
  Task<bool> has_paid(UserId payer) const;

 private:
  struct CountAtHome;
  // Counts the order. Gives nullopt if it is certain to be within the rules, and otherwise the
  // shards to read, or an empty set for all.
  Task<std::optional<ShardSet>> count(Invocation call, ShopRules rules, WantedHold wanted) const;

  RemoteQueries& queries_;
  const BuyerLimit& counts_;
};

}  // namespace usher
