#include "actors/market/core/hosting.hpp"

#include <variant>

#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/market/core/event_codec.hpp"
#include "actors/market/domain/sales/purchase.hpp"
#include "actors/market/payments/gateway_actor.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/runtime/outbox.hpp"
#include "actors/runtime/projections/derivation.hpp"

namespace usher {

// ---- orders

std::vector<ViewRow> Hosted<Order>::rows(const OrderId& id, const Order::State& order) {
  return rows_of(id, order);
}

void Hosted<Order>::perform(const Outbox& outbox, const OrderId& id, const Order::Effect& effect) {
  if (const auto* tell = std::get_if<Order::TellTicket>(&effect))
    return outbox.tell<Ticket>(tell->ticket, ticket_command(id, *tell));
  if (const auto* tell = std::get_if<Order::TellSeats>(&effect))
    return outbox.tell_here<Allocator>({tell->show}, Allocator::Settle{id, *tell});
  AskGateway ask{id, effect};
  if (auto* charge = std::get_if<Order::ChargeCard>(&ask.request)) charge->order = id;
  if (auto* look = std::get_if<Order::LookUp>(&ask.request)) look->charge.order = id;
  if (auto* call = std::get_if<Order::GatewayCall>(&ask.request)) call->order = id;
  outbox.send_outside(std::move(ask));
}

Ticket::Command ticket_command(const OrderId& order, const Order::TellTicket& tell) {
  if (tell.relist) return Ticket::Relist{order, tell.ended_at};
  if (tell.voids) return Ticket::Void{order, tell.ended_at};
  if (tell.sold) return Ticket::Sell{order, tell.ended_at};
  return Ticket::Release{order, tell.ended_at};
}

void Hosted<Order>::explain(Refusal& refusal, const Order::State* order,
                            const Order::Command& command) {
  const auto* start = std::get_if<Order::StartPayment>(&command);
  if (refusal.why != decltype(refusal.why){Rejection::payment_declined} || !order || !start) return;
  if (const auto* payment = order->find_payment(start->payment)) explain_decline(refusal, *payment);
}

bool Hosted<Order>::is_repeatable(const Order::Command& command) {
  return !std::holds_alternative<Order::SettleByOperator>(command);
}

bool PaymentSettled::holds(const Seen<Order>& order) const {
  if (const auto* found = order.state->find_payment(payment))
    return found->status != Order::PaymentStatus::started || found->is_challenged();
  const auto* paid = order.state->captured_payment();
  if (!paid) return false;
  const Refund* refund = paid->find_refund(RefundId{payment.bytes()});
  return !refund || refund->status != Refund::Status::requested;
}

void explain_decline(Refusal& refusal, const Order::Payment& payment) {
  if (!payment.has_charge()) refusal.detail = payment.detail;
  refusal.code = payment.code;
}

// ---- accounts

bool Hosted<Account>::is_repeatable(const Account::Command& command) {
  return std::holds_alternative<Account::SignOut>(command);
}

}  // namespace usher
