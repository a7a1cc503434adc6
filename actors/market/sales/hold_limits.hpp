// Checks the limits on what one buyer holds without paying (ShopRules), across shows, nodes and
// restarts. Stored orders are read only if the count of BuyerLimit exceeds a limit.
#pragma once

#include <cstdint>
#include <optional>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct WantedHold {
  Slot slot = 0;  // of the order
  std::uint64_t places = 0;
  DurationMs hold_ms = 0;
  std::optional<UserId> pool = {};  // whose orders count, in place of the caller's
  bool is_network = false;          // the pool is shared, and has the limits of guests
  bool is_placed = false;           // the order is among those that the holder has now
};

void define_hold_limits(RemoteQueries& queries, LeaderCalls& calls);

// Whether the order is within the limits. Call it before and after placing the order.
// Rejections: too_many_unpaid_places, and too_many_holds unless it is placed.
Task<> require_room_to_hold(Invocation call, WantedHold wanted);
// Whether the caller may wait for so many places of the show. An offer is never withheld, so the
// caller's wishes for other shows count as held.
Task<> require_room_to_wait(Invocation call, ShowId show, std::uint64_t places);
// Whether the account, or the guests' session with this hash, has paid for tickets that it still
// has. It asks every shard, so call it only for somebody who would otherwise be refused.
Task<bool> has_paid_order(Invocation call, UserId payer);

}  // namespace usher
