// The actor that enforces the limit on a buyer's live orders, for the buyers whose slots this node
// leads. This handle only sends messages, so any thread may call, and calls take effect in order.
// live_reservations.hpp has the rules. The same actor keeps the HoldCounts of those slots.
#pragma once

#include <caf/actor.hpp>
#include <caf/fwd.hpp>
#include <cstddef>
#include <functional>
#include <variant>

#include "actors/market/tickets/hold_counts.hpp"
#include "actors/market/tickets/live_reservations.hpp"
#include "actors/runtime/answers.hpp"
#include "persistence/journal.hpp"

namespace usher {

class RemoteQueries;

[[nodiscard]] inline Slot slot_of_buyer(const UserId& buyer) { return slot_of_text(buyer.text); }

class BuyerLimit {
 public:
  static constexpr std::size_t remembered_buyers_max = 50'000;
  static constexpr std::size_t buyers_per_query_max = 256;

  // Defines its queries. `live_max`: 0 for no limit. Stop actor() with the node's other actors.
  // `counted_ms`: for how long an order can count towards any limit.
  BuyerLimit(caf::actor_system& system, RemoteQueries& queries, std::size_t live_max,
             DurationMs counted_ms);

  [[nodiscard]] bool is_on() const { return is_on_; }
  [[nodiscard]] const caf::actor& actor() const { return actor_; }

  // As in LiveReservations. `then` is called exactly once, and must not block.
  void claim(const UserId& buyer, const OrderId& order,
             std::function<void(LiveReservations::Claim)> then, Epoch epoch) const;
  void conclude(const UserId& buyer, const OrderId& order, LiveReservations::Outcome outcome) const;
  void ended(const OrderId& order) const;
  // Reads the buyer's counted orders linearizably, and stops counting those that have ended.
  void recount(const UserId& buyer, Callback<std::monostate> done) const;
  // Adds to the holder's count, and gives the sum. nullopt: this node does not know it.
  void count(const CountedHold& hold, Callback<std::optional<HoldCount>> done) const;

 private:
  RemoteQueries& queries_;
  const bool is_on_;
  const caf::actor actor_;
};

}  // namespace usher
