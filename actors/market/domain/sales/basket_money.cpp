#include "actors/market/domain/sales/basket_money.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/sales/position.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace basket_money {
namespace {

Money total_for(const AddedField<std::vector<ReturnTotal>>& totals, const OrderId& order) {
  if (!totals) return {};
  const auto found = std::ranges::find(*totals, order, &ReturnTotal::order);
  return found == totals->end() ? Money{} : found->amount;
}

bool has_line(const Order::State& order, const TicketId& line) {
  const Order::Payment& payment = *order.captured_payment();
  return !order.find_return(line) && !order.find_resale(line) && !is_promised(payment, line) &&
         !contribution_with(payment, line);
}

// The refunds that name no line, less what earlier exchanges have deducted for them.
Money undeducted_amounts(const Order::State& order) {
  const Order::Payment& payment = *order.captured_payment();
  Money sum;
  for (const Refund& each : payment.refunds)
    if (each.tickets.empty() && !each.attempt && !each.is_refused() &&
        each.origin != Refund::Origin::manual)
      sum.minor += each.amount.minor;
  for (const Contribution& each : contributions_of(payment))
    sum.minor += each.amount.minor + each.fee.minor;
  for (const OrderedSeat& line : order.show.value().seats)
    if (contribution_with(payment, line.ticket)) sum.minor -= line.price.minor;
  return std::max(sum, Money{});
}

}  // namespace
}  // namespace basket_money

Money Basket::sum_of(BasketPart::Kind kind) const {
  Money sum;
  for (const BasketPart& part : parts)
    if (part.kind == kind) sum.minor += part.amount.minor;
  return sum;
}

Money Basket::remainder() const {
  using enum BasketPart::Kind;
  return std::max(Money{sum_of(order).minor - sum_of(tickets).minor - sum_of(gift_card).minor}, {});
}

Money Basket::excess() const {
  using enum BasketPart::Kind;
  return std::max(Money{sum_of(tickets).minor + sum_of(gift_card).minor - sum_of(order).minor}, {});
}

std::span<const Contribution> contributions_of(const Order::Payment& payment) {
  if (!payment.books || !payment.books->contributions) return {};
  return *payment.books->contributions;
}

const Contribution* find_contribution(const Order::State& order, const OrderId& basket) {
  if (const Order::Payment* payment = order.captured_payment())
    for (const Contribution& each : contributions_of(*payment))
      if (each.basket == basket) return &each;
  return nullptr;
}

const Contribution* contribution_with(const Order::Payment& payment, const TicketId& line) {
  for (const Contribution& each : contributions_of(payment))
    if (each.names(line)) return &each;
  return nullptr;
}

Money given_by(const Order::Payment& payment) {
  Money sum;
  for (const Contribution& each : contributions_of(payment))
    if (each.is_committed) sum.minor += each.amount.minor - each.returned.minor;
  return sum;
}

Money prepared_by(const Order::Payment& payment) {
  Money sum;
  for (const Contribution& each : contributions_of(payment))
    if (!each.is_committed) sum.minor += each.amount.minor;
  return sum;
}

bool has_prepared_contribution(const Order::Payment& payment) {
  return !std::ranges::all_of(contributions_of(payment), &Contribution::is_committed);
}

Money free_value_of(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment) return {};
  return std::max(Money{refundable(order, *payment).minor - unsent_debt(order, *payment).minor},
                  {});
}

Contribution value_of_tickets(const Order::State& order, std::vector<TicketId> tickets, Money fee) {
  using basket_money::has_line;
  const OrderedShow& show = order.show.value();
  Contribution given{.basket = {}, .amount = {}, .lines = std::move(tickets)};
  const auto stays = [&](const OrderedSeat& seat) {
    return has_line(order, seat.ticket) && !given.names(seat.ticket);
  };
  if (std::ranges::none_of(show.tickets(), stays))
    for (const OrderedSeat& line : show.extras())
      if (!line.extra.value().is_donation && stays(line)) given.lines.push_back(line.ticket);

  std::vector<Money> prices;
  prices.reserve(show.seats.size());
  for (const OrderedSeat& line : show.seats)
    prices.push_back(has_line(order, line.ticket) ? line.price : Money{});
  const std::vector<Money> deducted = spread(basket_money::undeducted_amounts(order), prices);
  for (std::size_t i = 0; i < prices.size(); ++i) {
    if (!given.names(show.seats[i].ticket)) continue;
    const Money value = std::max(Money{prices[i].minor - deducted[i].minor}, {});
    const Money kept = show.seats[i].extra ? Money{} : std::min(fee, value);
    given.amount.minor += value.minor - kept.minor;
    given.fee.minor += kept.minor;
  }
  given.amount = std::min(given.amount, free_value_of(order));
  return given;
}

std::optional<Tender> counter_tender(const Order::Payment& payment) {
  if (const CounterSale* sale = payment.counter()) return sale->tender;
  return payment.basket() ? payment.basket()->counter : std::nullopt;
}

TimeMs charged_at(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  return payment && payment->basket() ? payment->basket()->charged_at : order.ended_at;
}

BasketReturns basket_returns(const Order::State& order) {
  using Kind = BasketPart::Kind;
  const Basket& basket = order.basket.value();
  const Books& books = order.captured_payment()->books.value();
  BasketReturns returns{std::vector<Money>(basket.parts.size()), {}};
  Money left = basket.excess();
  const auto take = [&left](Money most) {
    const Money taken = std::min(left, most);
    left.minor -= taken.minor;
    return taken;
  };
  const auto give_back_to = [&](Kind kind) {
    for (std::size_t i = 0; i < basket.parts.size(); ++i)
      if (basket.parts[i].kind == kind) returns.by_part[i] = take(basket.parts[i].amount);
  };
  for (std::size_t i = 0; i < basket.parts.size(); ++i) {
    returns.by_part[i] = basket_money::total_for(books.claims, basket.parts[i].order);
    left.minor += returns.by_part[i].minor;
  }
  give_back_to(Kind::gift_card);
  returns.to_own_payment = take(order.total());
  give_back_to(Kind::tickets);
  INVARIANT(left == Money{});
  return returns;
}

std::vector<ReturnTotal> unconfirmed_returns(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  std::vector<ReturnTotal> totals;
  const auto add = [&](const OrderId& source, Money total) {
    if (total > basket_money::total_for(payment->books.value().confirmed, source))
      totals.push_back({source, total});
  };
  if (payment && payment->basket()) add(payment->basket()->basket, accepted_refunds(*payment));
  if (!payment || !order.basket) return totals;
  const BasketReturns returns = basket_returns(order);
  for (std::size_t i = 0; i < returns.by_part.size(); ++i)
    if (const BasketPart& part = order.basket->parts[i]; part.kind != BasketPart::Kind::order)
      add(part.order, returns.by_part[i]);
  return totals;
}

std::vector<OrderId> awaited_baskets(const Order::State& order) {
  std::vector<OrderId> baskets;
  for (const Order::Payment& payment : order.payments) {
    if (payment.basket() && payment.status == Order::PaymentStatus::started)
      baskets.push_back(payment.basket()->basket);
    for (const Contribution& each : contributions_of(payment))
      if (!each.is_committed) baskets.push_back(each.basket);
  }
  return baskets;
}

}  // namespace usher
