#include "actors/market/domain/sales/order_filter.hpp"

#include <algorithm>

#include "actors/market/domain/sales/basket_money.hpp"

namespace usher {

OrderStanding standing_of(const Order::State& order) {
  using enum OrderStanding;
  if (order.status != Order::Status::complete) return order.has_ended() ? cancelled : unpaid;
  for (const Order::Payment& payment : order.payments)
    if (std::ranges::any_of(payment.disputes, &Dispute::is_undecided)) return disputed;
  const SaleAmounts amounts = order.amounts();
  if (amounts.owed != Money{}) return refund_due;
  if (amounts.charged_back != Money{}) return charged_back;
  Money refunded_sum = amounts.refunded;  // without what has paid for other tickets
  if (const Order::Payment* payment = order.captured_payment())
    refunded_sum.minor -= given_by(*payment).minor;
  if (refunded_sum > Money{}) return refunded_sum < order.total() ? partly_refunded : refunded;
  const auto is_gone = [&](const LineItem& item) {
    return order.find_return(item.ticket) != nullptr || order.find_resale(item.ticket) != nullptr;
  };
  if (order.returns.empty() && order.resold.empty()) return order.is_called_off ? no_tickets : paid;
  return order.is_called_off || std::ranges::all_of(order.items(), is_gone) ? no_tickets : paid;
}

bool OrderFilter::accepts(const Order::State& order) const {
  const auto sold_by = order.is_from_box_office() ? SalesChannel::box_office : SalesChannel::online;
  return order.status == Order::Status::complete && order.placed_at >= from &&
         order.placed_at < until && (!show || order.show_id() == show) &&
         (!channel || channel == sold_by) && (!standing || standing == standing_of(order));
}

}  // namespace usher
