#include "actors/market/sales/caf_payments.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/payments/call_scheduler.hpp"
#include "actors/market/payments/checked_call.hpp"
#include "actors/market/sales/caf_orders.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_queries.hpp"
#include "actors/market/sales/sales.hpp"

namespace usher {
namespace {

// The read that could change the payment, if there is one.
std::optional<GatewayEndpoint> read_for(const Order::Payment& payment, SyncTopic topic) {
  if (payment.has_charge()) {
    if (topic == SyncTopic::payment) return std::nullopt;
    return topic == SyncTopic::refunds ? GatewayEndpoint::list_refunds
                                       : GatewayEndpoint::list_disputes;
  }
  if (payment.terms.uses_intent) {
    if (!payment.has_open_intent() || payment.intent.id.empty()) return std::nullopt;
    return GatewayEndpoint::retrieve_intent;
  }
  return GatewayEndpoint::charges;
}

Callback<Seen<Seller>> picking_account(PaymentMode mode, Callback<PayoutAccount> done) {
  return [mode, done = std::move(done)](const Answered<Seen<Seller>>& seller) {
    if (!seller) return done(tl::unexpected(seller.error()));
    const PayoutAccount* account = seller->state->account_in(mode);
    if (!account) return done(rejected_as(Rejection::not_found));
    done(*account);
  };
}

// With payouts, a refund and a resale of one ticket would both pay its holder. So each first checks
// that the other has not begun. The refund's check is not atomic with its commit (docs/tickets.md).

void check_not_being_resold(Market& market, OrderId order, std::vector<TicketId> tickets,
                            KeptDeadline kept, Callback<void> done) {
  if (tickets.empty()) return done({});
  const TicketId next = tickets.back();
  tickets.pop_back();
  market.tickets.get(next, kept.seen_at(market.now()),
                     [=, &market](const Answered<Seen<Ticket>>& seen) {
                       if (!seen) return done(tl::unexpected(seen.error()));
                       const Ticket::State& ticket = *seen->state;
                       if ((ticket.resale && ticket.hold && ticket.resale->sale.order == order) ||
                           (!ticket.resales.empty() && ticket.resales.back().from == order))
                         return done(rejected_as(Rejection::resale_in_progress));
                       check_not_being_resold(market, order, tickets, kept, done);
                     });
}

bool is_being_refunded(const Order::State& order, const TicketId& ticket) {
  if (const Order::Payment* payment = order.captured_payment())
    for (const Refund& refund : payment->refunds)
      if (refund.status != Refund::Status::failed &&
          std::count(refund.tickets.begin(), refund.tickets.end(), ticket) > 0)
        return true;
  return order.find_return(ticket) != nullptr;
}

std::vector<TicketId> tickets_to_take_back(const Order::State& order,
                                           const RefundRequest& request) {
  std::vector<TicketId> tickets;
  const auto& named = request.tickets;
  for (const LineItem& item : order.items())
    if ((named.empty() || std::count(named.begin(), named.end(), item.ticket) > 0) &&
        !order.find_resale(item.ticket) && !is_being_refunded(order, item.ticket))
      tickets.push_back(item.ticket);
  return tickets;
}

void check_not_being_refunded(Market& market, const Order::State& purchase, KeptDeadline kept,
                              Callback<void> done) {
  if (!purchase.resale || !purchase.resale->by_payout) return done({});
  const TicketId id = purchase.ticket.id;
  market.tickets.get(
      id, kept.seen_at(market.now()), [=, &market](const Answered<Seen<Ticket>>& ticket) {
        if (!ticket) return done(tl::unexpected(ticket.error()));
        if (!ticket->state->resale) return done({});
        market.orders.get(ticket->state->resale->sale.order, kept.seen_at(market.now()),
                          [id, done](const Answered<Seen<Order>>& earlier) {
                            if (!earlier) return done(tl::unexpected(earlier.error()));
                            if (is_being_refunded(*earlier->state, id))
                              return done(rejected_as(Rejection::ticket_withdrawn));
                            done({});
                          });
      });
}

}  // namespace

void CafPayments::add_terms(OrderId order, Order::StartPayment start, TimeMs deadline,
                            Callback<Order::StartPayment> done) {
  const PaymentMode mode = parts_.gateway.mode();
  const bool uses_intent = parts_.gateway.uses_intent(start.token);
  const bool pays_seller = options_.payouts && (uses_intent || mode == PaymentMode::sandbox);
  if (!all_nodes_read_payment_terms()) {
    // Until then only the charges API is usable, which takes no payment method and pays no seller.
    if (pays_seller || (uses_intent && start.token.starts_with("pm_")))
      return done(failed_with(Failure::unavailable));
    return done(std::move(start));
  }
  // A plain sandbox charge is recognised by its id.
  if (uses_intent || pays_seller || mode != PaymentMode::sandbox)
    start.terms = {mode, uses_intent, uses_intent ? options_.challenge_ms : 0};
  if (!pays_seller) return done(std::move(start));

  const KeptDeadline kept{deadline, market_.now()};
  read_sale(market_, order, deadline)([this, start, kept, done](const Answered<OrderSale>& sale) {
    if (!sale) return done(tl::unexpected(sale.error()));
    const Order::State& state = *sale->order.state;
    if (state.find_payment(start.payment)) return done(start);  // a repeat keeps its first terms
    if (state.is_free()) return done(start);
    // The order's own reasons come first, so that a stranger learns nothing about the seller.
    const auto decided = Order::decide(&state, start, market_.now());
    if (!decided) return done(rejected_as(decided.error()));
    const Money fee =
        platform_fee(state.total(), options_.fee_basis_points, parts_.gateway.limits().step);
    payout_account(sale->seller, kept.seen_at(market_.now()),
                   [this, order_state = sale->order.state, kept, start, fee,
                    done](const Answered<PayoutAccount>& account) {
                     if (!account && std::holds_alternative<Failure>(account.error().why))
                       return done(tl::unexpected(account.error()));
                     if (!account || !account->ready)
                       return done(rejected_as(Rejection::seller_not_ready));
                     Order::StartPayment complete = start;
                     complete.terms.destination = account->id;
                     complete.terms.fee = fee;
                     check_not_being_refunded(market_, *order_state, kept,
                                              [complete, done](const Answered<void>& checked) {
                                                done(checked.map([&complete] { return complete; }));
                                              });
                   });
  });
}

void CafPayments::await_gateway(OrderId order, Order::Command command, PaymentId awaited,
                                Seen<Order> recorded, TimeMs deadline, Callback<Seen<Order>> done) {
  orders_.ask_until(
      order, std::move(command), awaited, {deadline, std::nullopt},
      [recorded = std::move(recorded), done = std::move(done)](
          const Answered<Seen<Order>>& settled) { done(settled.value_or(recorded)); });
}

void CafPayments::refund(OrderId order, RefundRequest request, TimeMs deadline,
                         Callback<Seen<Order>> done) {
  if (!all_nodes_read_payment_terms()) return done(failed_with(Failure::unavailable));
  const KeptDeadline kept{deadline, market_.now()};
  Order::RequestRefund command{request.id, !request.seller, request.tickets, request.relist};
  if (request.by_holder) command.by_holder = true;
  const auto on_recorded = [this, order, command, kept, done](const Answered<Seen<Order>>& seen) {
    const PaymentId awaited{command.refund.bytes()};
    if (!seen || PaymentSettled{awaited}.holds(*seen)) return done(seen);
    await_gateway(order, command, awaited, *seen, kept.seen_at(market_.now()), done);
  };
  read_sale(market_, order, deadline)([=, this](const Answered<OrderSale>& sale) {
    if (!sale) return done(tl::unexpected(sale.error()));
    if (!request.by_holder &&
        !sale->is_refundable_by(request.seller ? *request.seller : Principal::the_operator()))
      return done(rejected_as(Rejection::not_owner));
    std::vector<TicketId> tickets;
    if (options_.payouts) tickets = tickets_to_take_back(*sale->order.state, request);
    check_not_being_resold(
        market_, order, std::move(tickets), kept, [=, this](const Answered<void>& checked) {
          if (!checked) return done(tl::unexpected(checked.error()));
          orders_.ask(order, command, {kept.seen_at(market_.now()), std::nullopt}, on_recorded);
        });
  });
}

void CafPayments::sync(PaymentLocation payment, SyncTopic topic, TimeMs deadline,
                       Callback<Seen<Order>> done) {
  if (!all_nodes_read_payment_terms()) return done(failed_with(Failure::unavailable));
  const KeptDeadline kept{deadline, market_.now()};
  orders_.get(payment.order, deadline, [=, this](const Answered<Seen<Order>>& seen) {
    if (!seen) return done(seen);
    const Order::Payment* found = seen->state->find_payment(payment.payment);
    if (!found) return done(rejected_as(Rejection::not_found));
    const auto endpoint = read_for(*found, topic);
    if (!endpoint || seen->state->is_free()) return done(seen);
    Order::GatewayCall call = gateway_call(*endpoint, *seen->state, *found);
    call.order = payment.order;
    // News of a refund or a dispute can overtake the news of the payment itself.
    const bool is_first_step = topic != SyncTopic::payment && !found->has_charge();
    call_and_record(
        std::move(call), kept.seen_at(market_.now()),
        [=, this](const Answered<Seen<Order>>& after) {
          if (after && is_first_step && after->state->find_payment(payment.payment)->has_charge())
            return sync(payment, topic, kept.seen_at(market_.now()), done);
          done(after);
        });
  });
}

void CafPayments::call_and_record(Order::GatewayCall call, TimeMs deadline,
                                  Callback<Seen<Order>> done) {
  const auto reply = std::make_shared<GatewayReply>();
  auto work = [call, reply, &gateway = parts_.gateway, &gauges = parts_.gauges,
               &log = queries_.runtime().log] {
    *reply = checked_call(gateway, call, gauges, log);
    return !std::holds_alternative<Throttled>(*reply);
  };
  const KeptDeadline kept{deadline, market_.now()};
  const OrderId order = call.order;
  const PaymentId payment = call.payment.id;
  const GatewayEndpoint endpoint = call.endpoint;
  const auto record = [=, this](const Answered<std::monostate>& ran) {
    if (!ran) return done(tl::unexpected(ran.error()));
    if (std::holds_alternative<Anomaly>(*reply))
      return done(rejected_as(Rejection::payment_mismatch));
    const auto* report = std::get_if<GatewayReport>(reply.get());
    if (!report) return done(failed_with(Failure::unavailable));
    const Order::Observe observe{payment, endpoint, *report};
    orders_.ask(order, observe, {kept.seen_at(market_.now()), std::nullopt},
                [=, this](const Answered<Seen<Order>>& seen) {
                  if (!seen ||
                      seen->state->find_payment(payment)->intent.phase != Intent::Phase::cancelling)
                    return done(seen);
                  await_gateway(order, observe, payment, *seen, kept.seen_at(market_.now()), done);
                });
  };
  caf::anon_send(parts_.scheduler,
                 PacedWork{endpoint, std::move(work), deadline - market_.now(),
                           exactly_once<std::monostate>(queries_.runtime(), record),
                           current_trace(), reply, payment});
}

void CafPayments::locate(std::string reference, TimeMs deadline, Callback<PaymentLocation> done) {
  auto pick = [reference, done = std::move(done)](const Answered<Page<OrderRow>>& found) {
    done(locate_payment(found, reference));
  };
  run_list(queries_, readers_, order_query::OrderByReference{std::move(reference), deadline},
           std::move(pick));
}

void CafPayments::sales_of(UserId seller, PageRequest page, Callback<Page<OrderRow>> done) {
  run_list(queries_, readers_, order_query::SalesOf{std::move(seller), std::move(page)},
           std::move(done));
}

void CafPayments::all_orders(PageRequest page, Callback<Page<OrderRow>> done) {
  run_list(queries_, readers_, order_query::AllOrders{std::move(page)}, std::move(done));
}

void CafPayments::payout_account(UserId seller, TimeMs deadline, Callback<PayoutAccount> done) {
  if (!all_nodes_read_payment_terms()) return done(failed_with(Failure::unavailable));
  queries_.door().get<Seller>({std::move(seller.text)}, deadline,
                              picking_account(parts_.gateway.mode(), std::move(done)));
}

void CafPayments::record_payout_account(UserId seller, std::string account, bool ready,
                                        TimeMs deadline, Callback<PayoutAccount> done) {
  if (!all_nodes_read_payment_terms()) return done(failed_with(Failure::unavailable));
  const PaymentMode mode = parts_.gateway.mode();
  queries_.door().ask<Seller>({std::move(seller.text)},
                              Seller::RecordAccount{{mode, std::move(account), ready}},
                              {deadline, std::nullopt}, picking_account(mode, std::move(done)));
}

void CafPayments::run_paced(GatewayEndpoint endpoint, std::function<bool()> work, TimeMs deadline,
                            Callback<std::monostate> done) {
  caf::anon_send(parts_.scheduler,
                 PacedWork{endpoint, std::move(work), deadline - market_.now(),
                           exactly_once<std::monostate>(queries_.runtime(), std::move(done))});
}

}  // namespace usher
