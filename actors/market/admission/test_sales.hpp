// Sales that were made while the shop took test money. Only their orders know that.
#pragma once

#include <cstddef>
#include <mutex>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

[[nodiscard]] bool takes_real_money(const Market& market);
[[nodiscard]] bool was_paid_as_test(const Order::State& order);

// What a node knows of paid orders, whose kind of money never changes. It is thread-safe.
class TestSaleCache {
 public:
  static constexpr std::size_t orders_max = 200'000;  // then it starts again

  [[nodiscard]] std::optional<bool> find(const OrderId& id) const;
  void learn(const OrderId& id, const Order::State& order);

 private:
  mutable std::mutex mutex_;
  std::unordered_map<OrderId, bool> is_test_;
};

struct TestSales {
  std::set<OrderId> orders;
  bool is_shop_live = false;

  [[nodiscard]] bool has(const Ticket::State& ticket) const {
    return ticket.sale() != nullptr && orders.contains(ticket.sale()->order);
  }
  [[nodiscard]] bool bars(const Ticket::State& ticket) const { return is_shop_live && has(ticket); }
};

Task<bool> is_test_sale(Invocation call, OrderId order);
Task<TestSales> test_sales_among(Invocation call, std::set<OrderId> orders);
// Among the present sales of these tickets.
Task<TestSales> test_sales_of(Invocation call, const std::vector<TicketRow>& tickets);

}  // namespace usher
