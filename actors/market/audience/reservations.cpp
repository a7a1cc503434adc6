#include "actors/market/audience/reservations.hpp"

#include <utility>

#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {
namespace reservations {
namespace {

Task<Seen<Order>> ask_as_staff(Invocation call, OrderId id, Order::Command command) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  co_await authorise(call, Action::sell_at_counter, sale.first_seller());
  co_return co_await call.market.orders.ask(id, std::move(command), call.ask_options());
}

}  // namespace
}  // namespace reservations

Task<Seen<Order>> record_receipt(Invocation call, OrderId id, Receipt receipt) {
  const Order::RecordReceipt record{receipt.payment,
                                    {receipt.tender, call.caller.user.value_or(UserId{})},
                                    receipt.amount,
                                    call.market.ledger.gateway().mode()};
  return reservations::ask_as_staff(std::move(call), id, record);
}

Task<Seen<Order>> record_payback(Invocation call, OrderId id, RefundId refund) {
  const Order::RecordPayback record{refund, call.caller.user.value_or(UserId{})};
  return reservations::ask_as_staff(std::move(call), id, record);
}

Task<Seen<Order>> move_deadline(Invocation call, OrderId id, TimeMs deadline) {
  const Order::Command move = Order::MoveDeadline{deadline};
  auto moved = co_await reservations::ask_as_staff(call, id, move);
  const SeasonNight* season = moved.state->season();
  if (!season) co_return moved;
  for (const OrderId& night : season->nights) {
    const auto other = co_await attempt(call.market.orders.ask(night, move, call.ask_options()));
    if (!other && std::holds_alternative<Failure>(other.error().why))
      co_return std::unexpected{other.error()};
  }
  co_return moved;
}

Task<Seen<Order>> set_answers(Invocation call, OrderId id, std::vector<GivenAnswer> given) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  const Order::State& order = *sale.order.state;
  const bool is_buyer = may(call.caller, Action::view_order, order.buyer);
  if (!is_buyer) co_await authorise(call, Action::sell_at_counter, sale.first_seller());
  if (!order.show) co_return rejected_as(Rejection::not_found);
  const auto show = co_await show_summary(call, order.show->id);
  // Otherwise one named pass could admit another person on each day.
  if (is_buyer && call.market.now() >= show.occasion.starts_at)
    co_return rejected_as(Rejection::contact_not_changeable,
                          phrase("The show has begun, so only the box office can change answers"));
  const AnswerRules rules{show.questions, order.places(), /*enforces_required=*/is_buyer,
                          order.answers ? &*order.answers : nullptr};
  auto answers = checked_answers(
      {std::move(given), {}, show.occasion.end(), call.market.rules.answers_kept_ms}, rules);
  if (!answers) co_return refusal_of(answers.error());
  const Order::Command set = Order::SetAnswers{*std::move(answers)};
  co_return co_await call.market.orders.ask(id, set, call.ask_options());
}

}  // namespace usher
