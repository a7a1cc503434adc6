#include "actors/market/domain/sales/kept_amounts.hpp"

#include <algorithm>

#include "actors/market/domain/sales/basket_money.hpp"

namespace usher {
namespace kept_amounts {
namespace {

// The fee, and what earlier amounts had refunded of each line.
std::vector<Money> by_line(const Order::State& order, const Contribution& exchange) {
  std::vector<Money> prices;
  Money kept{-exchange.amount.minor};
  for (const OrderedSeat& line : order.show.value().seats)
    kept.minor += prices.emplace_back(exchange.names(line.ticket) ? line.price : Money{}).minor;
  return spread(kept, prices);
}

std::vector<Money> by_line(const Order::State& order, const Refund& refund) {
  std::vector<Money> prices;
  for (const LineItem& line : order.items()) {
    const bool bears_fee = !refund.by_buyer || !order.is_extra(line.ticket);
    prices.push_back(refund.names(line.ticket) && bears_fee ? line.price : Money{});
  }
  std::vector<Money> kept = spread(refund.kept.value(), prices);
  for (std::size_t i = 0; i < kept.size(); ++i) kept[i] = std::min(kept[i], prices[i]);
  return kept;
}

}  // namespace
}  // namespace kept_amounts

bool is_standing_request(const Refund& refund) {
  const bool is_requested = refund.origin == Refund::Origin::seller ||
                            refund.origin == Refund::Origin::shop_operator ||
                            refund.origin == Refund::Origin::holder;
  return is_requested && !refund.attempt && !refund.is_refused();
}

// The first request decides, because a later one only repeats a refund that has bounced.
Money KeptAmounts::of(const TicketId& ticket) {
  const auto by = [&](const auto& request) {
    std::vector<Money>& kept = by_request_[&request];
    if (kept.empty()) kept = kept_amounts::by_line(*order_, request);
    return kept.at(order_->show ? order_->position_of(ticket).value() : 0);
  };
  const Order::Payment* payment = order_->captured_payment();
  if (!payment) return {};
  if (const Contribution* exchange = contribution_with(*payment, ticket)) return by(*exchange);
  const auto refund = std::ranges::find_if(payment->refunds, [&](const Refund& each) {
    return is_standing_request(each) && each.names(ticket);
  });
  return refund == payment->refunds.end() || !refund->kept ? Money{} : by(*refund);
}

}  // namespace usher
