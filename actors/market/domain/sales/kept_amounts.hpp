// What the refunds and exchanges of an order have left with its payee, such as a fee.
#pragma once

#include <map>
#include <vector>

#include "actors/market/domain/sales/order.hpp"

namespace usher {

// Somebody has asked for it, and it was not refused. Later attempts to pay it are no requests.
[[nodiscard]] bool is_standing_request(const Refund& refund);

// It divides each request among the lines once, however many tickets it is asked about.
class KeptAmounts {
 public:
  // The order must outlive it, unchanged.
  explicit KeptAmounts(const Order::State& order) : order_(&order) {}

  [[nodiscard]] Money of(const TicketId& ticket);

 private:
  const Order::State* order_;
  std::map<const void*, std::vector<Money>> by_request_;  // an amount for each line
};

}  // namespace usher
