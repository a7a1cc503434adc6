#include "actors/market/baskets/basket_check.hpp"

#include <algorithm>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher {
namespace basket_check {
namespace {

std::string fault_of(const std::pair<OrderId, OrderId>& link, const std::string& what) {
  return "P12: basket " + link.first.hex() + " and its part " + link.second.hex() + " " + what;
}

// What is wrong with what the order has given, or empty.
std::string_view fault_in_source(const Order::State& order, const Order::Payment& payment) {
  std::int64_t used = given_by(payment).minor + prepared_by(payment).minor;
  for (const Refund& refund : payment.refunds)
    if (refund.is_accepted() && !refund.attempt && refund.origin != Refund::Origin::dashboard)
      used += refund.amount.minor;
  if (used > order.total().minor) return "has given more than it holds";
  for (const Contribution& each : contributions_of(payment))
    for (const TicketId& line : each.lines)
      if (each.is_committed != (order.find_return(line) != nullptr))
        return "disagrees with its exchange about a ticket";
  return {};
}

}  // namespace
}  // namespace basket_check

void BasketCheck::see(const OrderId& id, const Order::State& order, const ReplayReport& report) {
  using Status = Order::PaymentStatus;
  if (order.basket) {
    const bool is_paid = order.captured_payment() != nullptr;
    const auto& parts = order.basket->parts;
    const auto returns = is_paid ? basket_returns(order).by_part : std::vector<Money>(parts.size());
    for (std::size_t i = 0; i < parts.size(); ++i)
      add({id, parts[i].order},
          {true, is_paid, false, parts[i].amount, returns[i],
           parts[i].kind != BasketPart::Kind::order},
          report);
  }
  for (const Order::Payment& payment : order.payments) {
    if (const BasketPayment* paid = payment.basket())
      add({paid->basket, id},
          {false, payment.status == Status::captured, payment.status == Status::started,
           order.total(), accepted_refunds(payment), true},
          report);
    for (const Contribution& each : contributions_of(payment))
      add({each.basket, id},
          {false, each.is_committed, !each.is_committed, each.amount, each.returned, false},
          report);
    if (contributions_of(payment).empty()) continue;
    if (const auto fault = basket_check::fault_in_source(order, payment); !fault.empty())
      report("P12: order " + id.hex() + " " + std::string{fault});
  }
}

void BasketCheck::add(const Link& link, const Side& side, const ReplayReport& report) {
  const auto known = unmatched_.extract(link);
  if (!known) return void(unmatched_.emplace(link, side));
  const Side& other = known.mapped();
  const Side& basket = side.is_basket ? side : other;
  const Side& part = side.is_basket ? other : side;
  const Side& sender = side.is_sender ? side : other;
  const Side& receiver = side.is_sender ? other : side;
  if (basket.is_committed != part.is_committed && !part.is_prepared)
    report(basket_check::fault_of(link, "disagree about the payment"));
  if (basket.amount != part.amount)
    report(basket_check::fault_of(link, "disagree about the amount"));
  if (receiver.returned > sender.returned || sender.returned > part.amount)
    report(basket_check::fault_of(link, "have passed back more than was due"));
}

std::vector<std::string> BasketCheck::missing_orders(ShardNumber shard_count,
                                                     const ShardSet& held) const {
  std::vector<std::string> faults;
  for (const auto& [link, side] : unmatched_) {
    const OrderId& other = side.is_basket ? link.second : link.first;
    const bool is_held = std::ranges::contains(held, ShardMap{shard_count}.shard_of(other.slot()));
    const bool is_refunded = side.is_basket && !side.is_sender && side.returned == side.amount;
    if (side.is_committed && is_held && !is_refunded)
      faults.push_back(basket_check::fault_of(link, "are not both recorded"));
  }
  return faults;
}

}  // namespace usher
