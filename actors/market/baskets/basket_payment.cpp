#include "actors/market/baskets/basket_payment.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/parts.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {
namespace basket_payment {
namespace {

using Kind = BasketPart::Kind;

Task<Order::StartPayment> payment_for(Invocation call, OrderId id, Basket basket, BasketPart part,
                                      Seen<Order> order) {
  const auto drawn = id_from_hash<PaymentId>(id.hex(), part.order.hex());
  Order::StartPayment start{
      PaymentId::mint(id.made_at(), part.order.slot(), std::hash<PaymentId>{}(drawn)),
      part.buyer,
      std::string{Order::basket_charge},
      {basket.mode}};
  Books& books = start.books.emplace(Books{basket.seller});
  books.basket = basket.for_orders;
  books.basket->basket = id;
  if (order.state->season()) books.basket->is_season = true;
  if (!basket.is_held) co_return start;
  const PayoutRules payouts = call.market.payments.payout_rules();
  start.terms.fee = platform_fee(part.amount, payouts.fee_basis_points,
                                 call.market.ledger.gateway().limits().step);
  books.hold = PayoutHold{payouts.delay_ms};
  // Without the show the release comes up early, and the allocator then postpones it.
  const auto show = co_await attempt(cached_show_summary(call, order.state->clearer()));
  if (show) books.hold->show_ends_at = show->occasion.end();
  co_return start;
}

Task<> prepare_order(Invocation call, OrderId id, Basket basket, BasketPart part,
                     std::optional<ShopFileId> terms) {
  const auto order = co_await current_order(call, part.order);
  if (terms) {
    const Order::Command accept = Order::AcceptTerms{part.buyer, *terms};
    co_await call.market.orders.ask(part.order, accept, call.ask_options());
  }
  const Order::Command start = co_await payment_for(call, id, basket, part, order);
  const auto prepared =
      co_await attempt(call.market.orders.ask(part.order, start, call.ask_options()));
  if (prepared) co_return {};
  const Refusal why = co_await explained(call, order, prepared.error());
  co_return std::unexpected{why};
}

Task<> prepare_tickets(Invocation call, OrderId id, BasketPart part) {
  const auto old = co_await current_order(call, part.order);
  const Allocator::Command offer = Allocator::Offer{id, part.surrendered.value(), part.amount};
  co_await call.market.allocation.allocate(old.state->clearer(), offer, call.deadline());
  co_return {};
}

Task<> prepare_gift_card(Invocation call, OrderId id, BasketPart part) {
  const Order::Command reserve = Order::Contribute{{id, part.amount}};
  const auto prepared =
      co_await attempt(call.market.orders.ask(part.order, reserve, call.ask_options()));
  if (prepared) co_return {};
  if (!is(prepared.error(), Rejection::refund_too_large))
    co_return std::unexpected{prepared.error()};
  co_return rejected_as(Rejection::basket_refused,
                        phrase("This gift card no longer has that much. Nothing was charged"));
}

Task<> naming(BasketPart part, Task<> preparing) {
  const auto prepared = co_await attempt(std::move(preparing));
  if (!prepared) co_return at_field(prepared.error(), field_of(part));
  co_return {};
}

Task<std::size_t> prepare_parts(const Invocation& call, const OrderId& id, const Basket& basket,
                                const std::optional<ShopFileId>& terms) {
  std::vector<Task<>> steps;
  steps.reserve(basket.parts.size());
  for (const BasketPart& part : basket.parts)
    steps.push_back(naming(part, part.kind == Kind::order
                                     ? prepare_order(call, id, basket, part, terms)
                                 : part.kind == Kind::tickets ? prepare_tickets(call, id, part)
                                                              : prepare_gift_card(call, id, part)));
  return usher::all_of(std::move(steps));
}

Task<Seen<Order>> charge(Invocation call, Seen<Order> basket, BasketAttempt wanted,
                         std::optional<Tender> counter) {
  const Order::State& state = *basket.state;
  const PaymentId payment{wanted.id.bytes()};
  if (state.is_free() || counter) {
    Order::StartPayment start{payment, state.buyer, {}, {state.basket.value().mode}, Books{}};
    if (!state.is_free())
      start.books->counter = CounterSale{*counter, call.caller.user.value_or(UserId{})};
    start.has_parts_prepared = true;
    const Order::Command command = std::move(start);
    co_return co_await call.market.orders.ask(wanted.id, command, call.ask_options());
  }
  wanted.card.order = wanted.id;
  wanted.card.payment = payment;
  wanted.card.terms.reset();
  wanted.card.has_parts_prepared = true;
  call.caller = state.buyer;
  const auto paid = co_await pay_once(call, wanted.card, std::nullopt);
  co_return paid.order;
}

Task<Seen<Order>> prepare_and_charge(Invocation call, Seen<Order> basket, BasketAttempt wanted,
                                     std::optional<Tender> counter) {
  const Order::State& state = *basket.state;
  if (state.status == Order::Status::created)
    co_await prepare_parts(call, wanted.id, state.basket.value(), wanted.card.terms);
  const auto paid = co_await attempt(charge(call, basket, wanted, counter));
  if (!paid &&
      (is(paid.error(), Rejection::order_cancelled) || is(paid.error(), Rejection::order_expired)))
    co_return rejected_as(
        Rejection::basket_refused,
        phrase("This attempt to pay has ended, and nothing was charged. Please try again"));
  co_return paid;
}

// It is refused while a charge is under way, unless that waits for a challenge.
Task<> end_attempt(Invocation call, OrderId id, UserId buyer) {
  const Order::Command cancel = Order::Cancel{std::move(buyer)};
  const auto ended = co_await call.market.orders.ask(id, cancel, call.ask_options());
  co_return co_await conclude_parts(call, id, ended);
}

// The buyer has left a challenge for another way to pay. The same token is a second click instead.
Task<> make_way(Invocation call, BasketRequest request, std::string token) {
  std::set<OrderId> earlier;
  for (const NamedOrder& named : request.orders) {
    const auto order = co_await attempt(current_order(call, named.id));
    if (!order || order->state->status != Order::Status::awaiting_payment ||
        !check_buyer(call.caller, named, *order->state))
      continue;
    const Order::Payment& payment = order->state->payments.back();
    if (payment.basket()) earlier.insert(payment.basket()->basket);
  }
  for (const OrderId& id : earlier) {
    const auto basket = co_await current_order(call, id);
    const Order::Payment* challenged = basket.state->challenged_payment();
    if (challenged && challenged->token != token)
      co_await end_attempt(call, id, basket.state->buyer);
    else
      co_await conclude_parts(call, id, basket);
  }
  co_return {};
}

Answered<void> check_remainder(const Invocation& call, Money due, const BasketAttempt& wanted,
                               bool is_at_counter) {
  const auto refuse = [](const Phrase& why, const char* field) {
    return at_field(rejected_as(Rejection::basket_refused, why).error(), field);
  };
  if (wanted.due.value_or(due) != due)
    return refuse(phrase("The amount to pay has changed. Nothing was charged"), "due");
  if (due == Money{} || is_at_counter) return {};
  if (wanted.card.token.empty())
    return refuse(phrase("A way to pay the rest is required"), "paymentMethod");
  const AmountLimits limits = call.market.ledger.gateway().limits();
  if (due < limits.min || due.minor % limits.step != 0)
    return refuse(phrase("The rest is too small for a card payment. Take less from a gift card, or "
                         "pay at the box office"),
                  "due");
  if (due > limits.max.value_or(due))
    return refuse(phrase("The total is too large for one card payment. Pay some orders separately"),
                  "due");
  return {};
}

}  // namespace
}  // namespace basket_payment

Task<std::optional<Seen<Order>>> earlier_basket(Invocation call, BasketAttempt wanted) {
  if (!wanted.is_repeat) co_return std::nullopt;
  const auto basket = co_await attempt(current_order(call, wanted.id));
  if (basket && basket->state->basket) co_return std::optional{*basket};
  if (basket) co_return rejected_as(Rejection::already_exists);
  if (!is(basket.error(), Rejection::not_found)) co_return std::unexpected{basket.error()};
  co_return std::nullopt;
}

Task<Seen<Order>> open_basket(Invocation call, OrderId id, BasketPlan plan) {
  const Money due = plan.basket.remainder();
  return call.market.orders.ask(
      id,
      Order::Open{id, std::move(plan.buyer), std::move(plan.title), due,
                  call.market.now() + Basket::preparing_ms_max, std::move(plan.basket)},
      call.ask_options());
}

// After a failure the attempt stays open for a repeat, and otherwise expires.
Task<Seen<Order>> run_basket(Invocation call, Seen<Order> basket, BasketAttempt wanted,
                             std::optional<Tender> counter) {
  auto paid = co_await attempt(basket_payment::prepare_and_charge(call, basket, wanted, counter));
  if (!paid && std::holds_alternative<Rejection>(paid.error().why)) {
    const auto ended =
        co_await attempt(basket_payment::end_attempt(call, wanted.id, basket.state->buyer));
    // Another request with the same key has got further.
    if (!ended && std::holds_alternative<Rejection>(ended.error().why))
      co_return failed_with(Failure::unknown);
  }
  if (!paid) co_return paid;
  const auto told = co_await attempt(conclude_parts(call, wanted.id, *paid));
  if (!told) co_return failed_with(Failure::unknown);
  co_return paid;
}

Task<Seen<Order>> pay_basket(Invocation call, BasketRequest request, BasketAttempt wanted) {
  auto basket = co_await earlier_basket(call, wanted);
  if (!basket) {
    co_await basket_payment::make_way(call, request, wanted.card.token);
    const auto plan = co_await plan_basket(call, request);
    co_await basket_payment::check_remainder(call, plan.basket.remainder(), wanted,
                                             request.counter.has_value());
    basket = co_await open_basket(call, wanted.id, plan);
  }
  co_return co_await run_basket(call, *basket, wanted, request.counter);
}

}  // namespace usher
