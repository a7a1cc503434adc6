// The state of an order in one word, and the filters of the table of orders.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>

#include "actors/market/domain/sales/order.hpp"

namespace usher {

// The first that applies. The numbers travel between nodes.
enum class OrderStanding : std::uint8_t {
  cancelled = 1,  // it ended without a sale
  unpaid,
  disputed,      // a dispute or an inquiry is open
  refund_due,    // the buyer is owed money
  charged_back,  // a dispute was lost
  refunded,
  partly_refunded,
  no_tickets,  // nothing went back, but every ticket was voided, returned or resold
  paid,
};
constexpr OrderStanding last_of(OrderStanding) { return OrderStanding::paid; }

enum class SalesChannel : std::uint8_t { online = 1, box_office };
constexpr SalesChannel last_of(SalesChannel) { return SalesChannel::box_office; }

[[nodiscard]] OrderStanding standing_of(const Order::State& order);

// It selects among paid orders.
struct OrderFilter {
  UserId seller;  // empty: any
  std::optional<ShowId> show = {};
  std::optional<OrderStanding> standing = {};
  std::optional<SalesChannel> channel = {};
  // When the order was placed.
  TimeMs from = 0;
  TimeMs until = std::numeric_limits<TimeMs>::max();  // exclusive

  // It does not check the seller, because a standalone ticket's order may not name one.
  [[nodiscard]] bool accepts(const Order::State& order) const;
};

}  // namespace usher
