#include "actors/market/sales/caf_payments.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/core/local_reads.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/restore_wait.hpp"
#include "actors/market/payments/call_scheduler.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/caf_orders.hpp"
#include "actors/market/sales/clearing.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_queries.hpp"
#include "actors/market/sales/parts.hpp"
#include "actors/market/sales/sales.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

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

Task<PayoutAccount> pick_account(PaymentMode mode, Task<Seen<Seller>> reading) {
  const auto seller = co_await std::move(reading);
  const PayoutAccount* account = seller.state->account_in(mode);
  if (!account) co_return rejected_as(Rejection::not_found);
  co_return *account;
}

// A reservation keeps the shop's own refunds away, but not a dispute, a refund at the gateway, or
// what a restored shop learns when it is reconciled. Gives whether the resale needs a payout.
Task<bool> require_standing_offer(Market& market, Seen<Order> purchase, TimeMs deadline) {
  if (!purchase.state->resale) co_return false;
  const KeptDeadline kept{deadline, market.now()};
  const Invocation call{market, {}, deadline - market.now()};
  const auto reconciled = co_await attempt(require_reconciled(call));
  if (!reconciled && is(reconciled.error(), Rejection::awaits_reconciliation))
    co_return rejected_as(Rejection::awaits_reconciliation,
                          phrase("Resales are paused after a technical fault. Nothing was charged. "
                                 "Please try again later"));
  if (!reconciled) co_return std::unexpected{reconciled.error()};
  const TicketId id = purchase.state->ticket.id;
  const auto ticket = co_await market.tickets.get(id, kept.seen_at(market.now()));
  const bool by_payout = purchase.state->resale->by_payout;
  if (!ticket.state->resale) co_return by_payout;
  const auto earlier =
      co_await market.orders.get(ticket.state->resale->sale.order, kept.seen_at(market.now()));
  if (restriction_of(*earlier.state, id) || (!by_payout && !can_resell_by_refund(*earlier.state)))
    co_return rejected_as(Rejection::ticket_withdrawn,
                          phrase("This ticket cannot be resold at present. Nothing was charged"));
  const Order::Payment* refunded = earlier.state->captured_payment();
  if (refunded && refunded->is_test() && market.ledger.gateway().mode() == PaymentMode::live)
    co_return rejected_as(Rejection::ticket_withdrawn,
                          phrase("This is a test ticket. No real money was paid for it"));
  co_await require_undisputed_sources(call, earlier);
  // The reseller's refund comes out of the seller's payout, so this sale has to replace that.
  co_return by_payout || (refunded && pays_out(*refunded));
}

}  // namespace

Task<Order::StartPayment> CafPayments::add_terms(OrderId order, Order::StartPayment start,
                                                 TimeMs deadline) {
  start.terms = {parts_.gateway.mode(), /*uses_intent=*/true, options_.challenge_ms};
  start.books = Books{};
  if (options_.payouts) return add_payout_terms(order, std::move(start), deadline);
  if (const auto known = committed_here<Order>(queries_.runtime(), order);
      known && !known->state->resale)
    return answered<Order::StartPayment>(std::move(start));
  return add_resale_terms(order, std::move(start), deadline);
}

// The offer, or the sale before it, may be from a time when the shop made payouts.
Task<Order::StartPayment> CafPayments::add_resale_terms(OrderId id, Order::StartPayment start,
                                                        TimeMs deadline) {
  const KeptDeadline kept{deadline, market_.now()};
  const auto order = co_await market_.orders.get(id, deadline);
  const Order::State& state = *order.state;
  if (!state.resale || state.find_payment(start.payment)) co_return start;
  if (const auto decided = Order::decide(&state, start, market_.now()); !decided)
    co_return rejected_as(decided.error());
  const bool needs_payout =
      co_await require_standing_offer(market_, order, kept.seen_at(market_.now()));
  if (!needs_payout) co_return start;
  co_return co_await add_payout_terms(id, std::move(start), kept.seen_at(market_.now()));
}

Task<Order::StartPayment> CafPayments::add_payout_terms(OrderId order, Order::StartPayment start,
                                                        TimeMs deadline) {
  const KeptDeadline kept{deadline, market_.now()};
  const auto sale = co_await read_sale(market_, order, deadline);
  const Order::State& state = *sale.order.state;
  if (state.find_payment(start.payment)) co_return start;  // a repeat keeps its first terms
  if (state.is_free()) co_return start;
  // The order's own reasons come first, so that a stranger learns nothing about the seller.
  if (const auto decided = Order::decide(&state, start, market_.now()); !decided)
    co_return rejected_as(decided.error());
  const auto account = co_await attempt(payout_account(sale.seller, kept.seen_at(market_.now())));
  const bool has_failed = !account && std::holds_alternative<Failure>(account.error().why);
  // The shop keeps held proceeds until it can pay them out, so the sale can do without the account.
  const bool is_excused = queries_.runtime().is_slot_down(slot_of(Seller::Key{sale.seller.text}));
  if (has_failed && !is_excused) co_return std::unexpected{account.error()};
  if (!has_failed && (!account || !account->ready))
    co_return rejected_as(Rejection::seller_not_ready);
  co_await require_standing_offer(market_, sale.order, kept.seen_at(market_.now()));

  start.terms.fee =
      platform_fee(state.total(), options_.fee_basis_points, parts_.gateway.limits().step);
  start.books->payee = sale.seller;
  PayoutHold& hold = start.books->hold.emplace(PayoutHold{options_.payout_delay_ms});
  if (state.show) {
    const Invocation call{market_, {}, kept.seen_at(market_.now()) - market_.now()};
    const std::vector<ShowId> wanted(1, state.show->id);
    const auto shows = co_await attempt(occasions_of(call, wanted));
    // Without the show the release comes up early, and the allocator then postpones it.
    if (shows && !shows->empty()) hold.show_ends_at = shows->begin()->second.end();
  }
  co_return start;
}

Task<Seen<Order>> CafPayments::await_gateway(OrderId order, Order::Command command,
                                             PaymentId awaited, Seen<Order> recorded,
                                             TimeMs deadline) {
  const AskOptions options{deadline, std::nullopt};
  const auto settled =
      co_await attempt(orders_.ask_until(order, std::move(command), awaited, options));
  co_return settled.value_or(recorded);
}

Task<Seen<Order>> CafPayments::refund(OrderId order, RefundRequest request, TimeMs deadline) {
  const KeptDeadline kept{deadline, market_.now()};
  Order::RequestRefund command{request.id, !request.seller, request.tickets, request.relist};
  if (request.by_holder) command.by_holder = true;
  command.amount = request.amount;
  command.void_reason = request.void_reason;
  if (request.only_relists) command.only_relists = true;
  const auto sale = co_await read_sale(market_, order, deadline);
  if (!request.by_holder &&
      !sale.is_refundable_by(request.seller ? *request.seller : Principal::the_operator()))
    co_return rejected_as(Rejection::not_owner);
  if (sale.order.state->is_lost) co_return rejected_as(Rejection::order_not_paid);
  if (sale.order.state->counter()) command.member = request.member;

  const auto recorded = co_await clear_order(market_, sale.order.state->clearer(), order,
                                             kept.seen_at(market_.now()), command);
  // The order has the refund, so the repeat changes nothing. It only waits.
  const Order::Payment* payment = recorded.state->captured_payment();
  if (!payment || !payment->find_refund(request.id))
    co_return co_await orders_.get(order, kept.seen_at(market_.now()));
  const PaymentId awaited{request.id.bytes()};
  co_return co_await await_gateway(order, command, awaited, recorded, kept.seen_at(market_.now()));
}

Task<Seen<Order>> CafPayments::sync(PaymentLocation payment, SyncTopic topic, TimeMs deadline) {
  for (;;) {
    const KeptDeadline kept{deadline, market_.now()};
    const auto seen = co_await current_order(Invocation::until(market_, deadline), payment.order);
    const Order::Payment* found = seen.state->find_payment(payment.payment);
    if (!found) co_return rejected_as(Rejection::not_found);
    const auto endpoint = read_for(*found, topic);
    if (!endpoint || seen.state->is_free() || found->counter() || found->basket()) co_return seen;
    // The books decide what a refund or a dispute means, and name the payee who is told.
    const bool lacks_books =
        !found->books ||
        (topic == SyncTopic::disputes && found->books->payee.text.empty() && !seen.state->is_lost);
    if (found->has_charge() && lacks_books) {
      co_await clear_order(market_, seen.state->clearer(), payment.order, deadline, std::nullopt);
    } else {
      Order::GatewayCall call = gateway_call(*endpoint, *seen.state, *found);
      call.order = payment.order;
      // News of a refund or a dispute can overtake the news of the payment itself.
      const bool is_first_step = topic != SyncTopic::payment && !found->has_charge();
      const auto after = co_await call_and_record(std::move(call), kept.seen_at(market_.now()));
      if (!is_first_step || !after.state->find_payment(payment.payment)->has_charge())
        co_return after;
    }
    deadline = kept.seen_at(market_.now());
  }
}

Task<Seen<Order>> CafPayments::call_and_record(Order::GatewayCall call, TimeMs deadline) {
  const auto reply = std::make_shared<GatewayReply>();
  auto work = [call, reply, &gateway = parts_.gateway, &gauges = parts_.gauges,
               &log = queries_.runtime().log] {
    *reply = checked_call(gateway, call, gauges, log);
    return !std::holds_alternative<Throttled>(*reply);
  };
  const KeptDeadline kept{deadline, market_.now()};
  const PaymentId payment = call.payment.id;
  const auto send = [&](Callback<std::monostate> done) {
    caf::anon_send(parts_.scheduler,
                   PacedWork{call.endpoint, std::move(work), deadline - market_.now(),
                             exactly_once<std::monostate>(queries_.runtime(), std::move(done)),
                             current_trace(), reply, payment});
  };
  co_await from_callback<std::monostate>(send);
  if (std::holds_alternative<Anomaly>(*reply)) co_return rejected_as(Rejection::payment_mismatch);
  const auto* report = std::get_if<GatewayReport>(reply.get());
  if (!report) co_return failed_with(Failure::unavailable);

  const Order::Command observe = Order::Observe{payment, call.endpoint, *report};
  const AskOptions options{kept.seen_at(market_.now()), std::nullopt};
  const auto seen = co_await orders_.ask(call.order, observe, options);
  if (seen.state->find_payment(payment)->intent.phase != Intent::Phase::cancelling) co_return seen;
  co_return co_await await_gateway(call.order, observe, payment, seen, kept.seen_at(market_.now()));
}

Task<PaymentLocation> CafPayments::locate(std::string reference,
                                          std::optional<OrderId> likely_order, TimeMs deadline) {
  const KeptDeadline kept{deadline, market_.now()};
  order_query::OrderByReference query{reference, deadline};
  if (likely_order) query.shard = queries_.runtime().shards.shard_of(likely_order->slot());
  auto found = co_await read_list(queries_, readers_, query);
  if (found.rows.empty() && query.shard) {
    query = {reference, kept.seen_at(market_.now())};
    found = co_await read_list(queries_, readers_, query);
  }
  for (const OrderRow& row : found.rows)
    if (const auto payment = payment_with(row.state, reference))
      co_return PaymentLocation{row.id, *payment};
  co_return rejected_as(Rejection::not_found);
}

Task<Page<OrderRow>> CafPayments::sales_of(UserId seller, PageRequest page) {
  return read_list(queries_, readers_, order_query::SalesOf{std::move(seller), std::move(page)});
}

Task<Page<OrderRow>> CafPayments::all_orders(PageRequest page) {
  return read_list(queries_, readers_, order_query::AllOrders{std::move(page)});
}

Task<PayoutAccount> CafPayments::payout_account(UserId seller, TimeMs deadline) {
  return pick_account(parts_.gateway.mode(),
                      usher::get<Seller>(queries_.door(), {std::move(seller.text)}, deadline));
}

Task<PayoutAccount> CafPayments::record_payout_account(UserId seller, std::string account,
                                                       bool ready, TimeMs deadline) {
  const PaymentMode mode = parts_.gateway.mode();
  return pick_account(mode,
                      usher::ask<Seller>(queries_.door(), {std::move(seller.text)},
                                         Seller::RecordAccount{{mode, std::move(account), ready}},
                                         {deadline, std::nullopt}));
}

Task<> CafPayments::run_paced(GatewayEndpoint endpoint, std::function<bool()> work,
                              TimeMs deadline) {
  return from_callback<std::monostate>([this, endpoint, work = std::move(work),
                                        deadline](Callback<std::monostate> done) mutable {
    caf::anon_send(parts_.scheduler,
                   PacedWork{endpoint, std::move(work), deadline - market_.now(),
                             exactly_once<std::monostate>(queries_.runtime(), std::move(done))});
  });
}

}  // namespace usher
