#include "actors/market/admission/test_sales.hpp"

#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {

bool takes_real_money(const Market& market) {
  return market.ledger.gateway().mode() == PaymentMode::live;
}

bool was_paid_as_test(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  return payment != nullptr && payment->is_test();
}

std::optional<bool> TestSaleCache::find(const OrderId& id) const {
  const std::scoped_lock lock{mutex_};
  const auto found = is_test_.find(id);
  return found == is_test_.end() ? std::nullopt : std::optional{found->second};
}

void TestSaleCache::learn(const OrderId& id, const Order::State& order) {
  if (order.captured_payment() == nullptr) return;
  const std::scoped_lock lock{mutex_};
  if (is_test_.size() >= orders_max) is_test_.clear();
  is_test_[id] = was_paid_as_test(order);
}

Task<bool> is_test_sale(Invocation call, OrderId order) {
  TestSaleCache& cache = call.market.admission.test_sales();
  if (const auto known = cache.find(order)) co_return *known;
  const auto read = co_await call.market.orders.get(order, call.deadline());
  cache.learn(order, *read.state);
  co_return was_paid_as_test(*read.state);
}

Task<TestSales> test_sales_among(Invocation call, std::set<OrderId> orders) {
  constexpr std::size_t reads_at_once = 32;
  TestSales found{{}, takes_real_money(call.market)};
  while (!orders.empty()) {
    std::vector<OrderId> some;
    std::vector<Task<bool>> reads;
    while (!orders.empty() && some.size() < reads_at_once) {
      some.push_back(orders.extract(orders.begin()).value());
      reads.push_back(is_test_sale(call, some.back()));
    }
    const auto answers = co_await values_of(std::move(reads));
    for (std::size_t i = 0; i < some.size(); ++i)
      if (answers[i]) found.orders.insert(some[i]);
  }
  co_return found;
}

Task<TestSales> test_sales_of(Invocation call, const std::vector<TicketRow>& tickets) {
  std::set<OrderId> orders;
  for (const TicketRow& row : tickets)
    if (const Ticket::Hold* sale = row.state.sale()) orders.insert(sale->order);
  return test_sales_among(std::move(call), std::move(orders));
}

}  // namespace usher
