// Money that goes back (O7): refunds, disputes, and reversals of the seller's transfer.
#include <algorithm>

#include "actors/market/domain/sales/order_change.hpp"

namespace usher {
namespace {

// Of refunds and of disputes, per payment. Reconciliation reports any beyond it.
constexpr std::size_t reported_records_max = 200;

template <class Record, class Which>
std::int64_t sum_of(const std::vector<Record>& records, Which which) {
  std::int64_t sum = 0;
  for (const Record& record : records)
    if (which(record)) sum += record.amount.minor;
  return sum;
}
template <class Record>
std::int64_t sum_in(const std::vector<Record>& records, typename Record::Status status) {
  return sum_of(records, [&](const Record& record) { return record.status == status; });
}

// amount * part / whole, rounded down, without overflow.
std::int64_t share_of(std::int64_t amount, std::int64_t part, std::int64_t whole) {
  return whole <= 0 ? 0 : static_cast<std::int64_t>(__int128_t{amount} * part / whole);
}

bool is_accepted(const Refund& refund) {
  return refund.status == Refund::Status::pending || refund.status == Refund::Status::succeeded;
}
// The gateway created it, and the money came back to the shop.
bool has_bounced(const Refund& refund) {
  return refund.status == Refund::Status::failed && !refund.reference.empty();
}
bool names_ticket(const std::vector<TicketId>& tickets, const TicketId& ticket) {
  return std::find(tickets.begin(), tickets.end(), ticket) != tickets.end();
}

std::int64_t returned_of(const Order::Payment& payment) {
  return sum_of(payment.refunds, is_accepted) + sum_in(payment.disputes, Dispute::Status::lost);
}

// The part of the seller's transfer that is known to be reversed.
std::int64_t reversed_of(const Order::Payment& payment) {
  const std::int64_t by_refunds = sum_of(payment.refunds, [](const Refund& refund) {
    return refund.reverses_transfer && !refund.reference.empty();
  });
  return std::max(by_refunds, payment.reversed.minor);
}

// The total to have reversed, if money went back without reversing the transfer itself.
std::optional<Money> reversal_due(const Order::State& order, const Order::Payment& payment) {
  if (payment.terms.destination.empty()) return std::nullopt;
  const std::int64_t target = std::min(order.total().minor, returned_of(payment));
  if (target <= reversed_of(payment)) return std::nullopt;
  return Money{target};
}

void observe_refund(OrderChange& change, const RefundReport& report) {
  const auto& refunds = change.payment().refunds;
  const auto known = std::find_if(refunds.begin(), refunds.end(), [&](const Refund& refund) {
    if (!refund.reference.empty()) return refund.reference == report.reference;
    return report.id != RefundId{} && refund.id == report.id;
  });
  Refund refund{.origin = Refund::Origin::dashboard, .amount = report.amount, .at = change.now()};
  if (known != refunds.end())
    refund = *known;
  else if (refunds.size() >= reported_records_max)
    return;
  if (!refund.reference.empty() && report.status <= refund.status) return;
  refund.reference = report.reference;
  refund.status = report.status;
  refund.failure = report.failure;
  change.record<Order::RefundChanged>(std::move(refund));
}

void observe_refusal(OrderChange& change, const RefundId& id, const RefusalReport& refusal) {
  const Refund* known = change.payment().find_refund(id);
  if (!known || known->status != Refund::Status::requested) return;
  Refund refund = *known;
  Refund retry = refund;
  refund.status = Refund::Status::failed;
  refund.failure = refusal.reason;
  change.record<Order::RefundChanged>(std::move(refund));
  // Nobody else repeats an automatic refund, and the reversal may be what was refused.
  if (retry.origin == Refund::Origin::automatic && retry.reverses_transfer) {
    auto bytes = id.bytes();
    bytes.back() ^= 1U;
    retry.id = RefundId{bytes};
    retry.reverses_transfer = false;
    change.record<Order::RefundChanged>(std::move(retry));
  }
  // The usual cause is a refund or a dispute that the order has not heard of.
  for (const auto endpoint : {GatewayEndpoint::list_refunds, GatewayEndpoint::list_disputes})
    change.call(gateway_call(endpoint, change.order(), change.payment()));
}

void observe_dispute(OrderChange& change, Dispute report) {
  const auto& disputes = change.payment().disputes;
  const auto known = std::find_if(disputes.begin(), disputes.end(), [&](const Dispute& dispute) {
    return dispute.reference == report.reference;
  });
  const bool is_news = known == disputes.end() ? disputes.size() < reported_records_max
                                               : report.status > known->status;
  report.changed_at = change.now();
  if (is_news) change.record<Order::DisputeChanged>(std::move(report));
}

void take_back_tickets(OrderChange& change) {
  const Order::Payment payment = change.payment();
  // Money that went back outside the shop names no tickets.
  const std::int64_t unnamed = sum_in(payment.disputes, Dispute::Status::lost) +
                               sum_of(payment.refunds, [](const Refund& each) {
                                 return is_accepted(each) && each.tickets.empty();
                               });
  const bool all_returned = unnamed > 0 && returned_of(payment) >= change.order().total().minor;
  // Later than the sale and earlier returns, whatever the clock says: the time tells their
  // reminders apart.
  const auto& returns = change.order().returns;
  TimeMs at =
      std::max(change.now(), (returns.empty() ? change.order().ended_at : returns.back().at) + 1);
  for (const LineItem& item : change.order().items()) {
    const auto refund =
        std::find_if(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& each) {
          return is_accepted(each) && names_ticket(each.tickets, item.ticket);
        });
    const bool is_refunded = refund != payment.refunds.end();
    if (change.order().find_resale(item.ticket)) continue;
    if (change.order().find_return(item.ticket) || !(is_refunded || all_returned)) continue;
    change.record(Order::Event{Order::TicketReturned{
        change.order().buyer, {item.ticket, is_refunded && refund->relist, at++}}});
  }
}

// Of a payment that bought nothing.
void settle_late_money(OrderChange& change) {
  const Order::Payment payment = change.payment();
  if (has_refund_in(payment, Refund::Status::requested) ||
      has_refund_in(payment, Refund::Status::pending))
    return;
  if (returned_of(payment) >= change.order().total().minor)
    return change.run(Order::SettleRefund{payment.id, std::nullopt});
  if (payment.status == Order::PaymentStatus::refund_refused) return;
  for (const Refund& refund : payment.refunds)
    if (refund.status == Refund::Status::failed)
      return change.record<Order::RefundRefused>(refund.failure, change.now());
}

bool is_covered(const Order::Payment& payment, const TicketId& ticket) {
  return std::any_of(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& each) {
    return each.status != Refund::Status::failed && names_ticket(each.tickets, ticket);
  });
}

bool is_disputed(const Order::Payment& payment) {
  return std::any_of(payment.disputes.begin(), payment.disputes.end(), [](const Dispute& each) {
    return each.status == Dispute::Status::open || each.status == Dispute::Status::lost;
  });
}

std::int64_t refundable(const Order::State& order, const Order::Payment& payment) {
  return std::max<std::int64_t>(0, order.total().minor - sum_of(payment.refunds, is_accepted) -
                                       sum_in(payment.refunds, Refund::Status::requested));
}

// What a resale entitles the buyer to from this order's payment.
std::int64_t resale_refund(const TicketResale* resale, const LineItem& item) {
  return !resale || resale->by_payout ? 0 : std::min(resale->price, item.price).minor;
}

void record_refund(OrderChange& change, Refund refund) {
  const Order::Payment& payment = change.payment();
  const bool moves_money = refund.amount != Money{};
  // After a bounce or a separate reversal, the seller's share may be with the shop already. A
  // refusal may mean that the seller's balance is short. The transfer is then reversed on its own.
  refund.reverses_transfer = moves_money && !payment.terms.destination.empty() &&
                             payment.reversed == Money{} &&
                             !has_refund_in(payment, Refund::Status::failed);
  if (!moves_money) refund.status = Refund::Status::succeeded;
  change.record<Order::RefundChanged>(std::move(refund));
  if (!moves_money) take_back_tickets(change);
}

}  // namespace

bool has_refund_in(const Order::Payment& payment, Refund::Status status) {
  return std::any_of(payment.refunds.begin(), payment.refunds.end(),
                     [&](const Refund& refund) { return refund.status == status; });
}

std::vector<Order::GatewayCall> refund_writes(const Order::State& order,
                                              const Order::Payment& payment) {
  std::vector<Order::GatewayCall> calls;
  for (const Refund& refund : payment.refunds)
    if (refund.status == Refund::Status::requested &&
        payment.status != Order::PaymentStatus::refunded)
      calls.push_back(
          {GatewayEndpoint::create_refund, payment, refund.amount, order.ticket.title, refund.id});
  // A refund in flight may reverse a part too, so the missing amount is known only after it.
  if (const auto target = reversal_due(order, payment); target && calls.empty())
    calls.push_back({GatewayEndpoint::reverse_transfer, payment, *target, order.ticket.title});
  return calls;
}

Order::Decision request_refund(const Order::State& order, const Order::RequestRefund& request,
                               TimeMs now) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment) return reject(Rejection::order_not_paid);
  OrderChange change{order, payment->id, now};
  if (payment->find_refund(request.refund)) return change.finish();
  const auto items = order.items();
  for (const TicketId& ticket : request.tickets)
    if (std::none_of(items.begin(), items.end(),
                     [&](const LineItem& item) { return item.ticket == ticket; }))
      return reject(Rejection::ticket_not_in_order);

  const auto& refunds = payment->refunds;
  Refund refund{.id = request.refund, .relist = request.relist, .at = now};
  if (request.by_operator) refund.origin = Refund::Origin::shop_operator;
  if (request.by_holder) refund.origin = Refund::Origin::holder;
  std::int64_t prices = 0;
  std::int64_t stays_paid = 0;
  for (const LineItem& item : items) {
    const bool is_wanted = request.tickets.empty() || names_ticket(request.tickets, item.ticket);
    const bool is_gone =
        order.find_resale(item.ticket) || (item.price == Money{} && order.find_return(item.ticket));
    if (is_covered(*payment, item.ticket)) continue;
    if (!is_wanted && !is_gone && !order.find_return(item.ticket)) stays_paid += item.price.minor;
    if (!is_wanted || is_gone) continue;
    refund.tickets.push_back(item.ticket);
    prices += item.price.minor;
  }
  const std::int64_t in_flight = sum_in(refunds, Refund::Status::requested);
  // Another ticket's refund may have repaid part of one that failed.
  const std::int64_t most = refundable(order, *payment) -
                            (has_refund_in(*payment, Refund::Status::failed) ? stays_paid : 0);
  refund.amount.minor = std::min(std::max<std::int64_t>(most, 0),
                                 std::max(prices, order.amounts().owed.minor - in_flight));
  if (request.by_holder && (prices != 0 || request.tickets.empty()))
    return reject(Rejection::not_owner);
  if (request.by_holder) refund.amount = {};
  const bool are_free = prices == 0 && !refund.tickets.empty();
  if (refund.amount.minor <= 0 && !are_free) return change.finish();
  if (is_disputed(*payment)) return reject(Rejection::payment_disputed);
  if (refunds.size() >= Order::refunds_max + items.size() - 1)
    return reject(Rejection::too_many_refunds);
  record_refund(change, std::move(refund));
  return change.finish();
}

// During a dispute the gateway refuses the refund, which is then owed.
Order::Decision note_resale(const Order::State& order, const TicketResale& resale, TimeMs now) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment) return reject(Rejection::order_not_paid);
  const auto items = order.items();
  const auto item = std::find_if(items.begin(), items.end(), [&](const LineItem& each) {
    return each.ticket == resale.ticket;
  });
  if (item == items.end()) return reject(Rejection::ticket_not_in_order);
  OrderChange change{order, payment->id, now};
  if (order.find_resale(resale.ticket)) return change.finish();
  change.record(Order::Event{Order::TicketResold{order.buyer, resale}});
  const Money amount{std::min(resale_refund(&resale, *item), refundable(order, *payment))};
  const bool is_repaid = is_covered(*payment, resale.ticket) || order.find_return(resale.ticket);
  if (amount != Money{} && !is_repaid)
    record_refund(change, {.id = RefundId{resale.to.bytes()},
                           .origin = Refund::Origin::resale,
                           .amount = amount,
                           .tickets = {resale.ticket},
                           .at = now});
  return change.finish();
}

std::vector<Order::Event> refund_called_off(const Order::State& order, TimeMs now) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || is_disputed(*payment)) return {};
  auto bytes = payment->id.bytes();
  bytes.back() ^= 2U;
  Refund refund{.id = RefundId{bytes},
                .origin = Refund::Origin::show_cancelled,
                .amount = {refundable(order, *payment)},
                .at = now};
  if (payment->find_refund(refund.id)) return {};
  for (const LineItem& item : order.items())
    if (!is_covered(*payment, item.ticket) && !order.find_return(item.ticket))
      refund.tickets.push_back(item.ticket);
  if (refund.tickets.empty() && refund.amount == Money{}) return {};
  OrderChange change{order, payment->id, now};
  record_refund(change, std::move(refund));
  return change.finish()->events;
}

Order::Decision settle_owed_refund(const Order::State& order,
                                   const Order::OperatorSettled& verdict) {
  OrderChange change{order, verdict.payment, verdict.at};
  const auto& refunds = change.payment().refunds;
  const Money owed = order.amounts().owed;
  if (owed == Money{} && !refunds.empty() && refunds.back().origin == Refund::Origin::manual)
    return change.finish();  // a retry
  if (owed == Money{} || has_refund_in(change.payment(), Refund::Status::requested))
    return reject(Rejection::payment_settled);
  change.record(Order::Event{verdict});
  change.record<Order::RefundChanged>(Refund{.origin = Refund::Origin::manual,
                                             .status = Refund::Status::succeeded,
                                             .amount = owed,
                                             .at = verdict.at});
  return change.finish();
}

void observe_returns(OrderChange& change, const Order::Observe& observed) {
  if (!change.payment().has_charge()) return;
  const GatewayReport& report = observed.report;
  if (const auto* reversal = std::get_if<ReversalReport>(&report)) {
    if (reversal->reversed > change.payment().reversed)
      change.record<Order::TransferReversed>(reversal->reversed);
    return;
  }
  if (const auto* listed = std::get_if<RefundsReport>(&report))
    for (const RefundReport& refund : listed->refunds) observe_refund(change, refund);
  if (const auto* listed = std::get_if<DisputesReport>(&report))
    for (const Dispute& dispute : listed->disputes) observe_dispute(change, dispute);
  if (const auto* refusal = std::get_if<RefusalReport>(&report))
    observe_refusal(change, observed.refund, *refusal);

  if (change.payment().status == Order::PaymentStatus::captured)
    take_back_tickets(change);
  else if (change.has_events())
    settle_late_money(change);
  // A request is repeated only when the list lacks it, because idempotency keys expire.
  if (observed.endpoint == GatewayEndpoint::list_refunds)
    for (auto& call : refund_writes(change.order(), change.payment()))
      if (call.endpoint == GatewayEndpoint::create_refund) change.call(std::move(call));
}

Money platform_fee(Money total, std::int64_t basis_points, std::int64_t step) {
  const std::int64_t fee = share_of(total.minor, basis_points, 10'000);
  return {fee - fee % step};
}

const Refund* Order::Payment::find_refund(const RefundId& refund) const {
  for (const Refund& each : refunds)
    if (each.id == refund) return &each;
  return nullptr;
}

const Order::Payment* Order::State::captured_payment() const {
  for (const Payment& payment : payments)
    if (payment.status == PaymentStatus::captured) return &payment;
  return nullptr;
}

const TicketReturn* Order::State::find_return(const TicketId& id) const {
  for (const TicketReturn& each : returns)
    if (each.ticket == id) return &each;
  return nullptr;
}

SaleAmounts Order::State::amounts() const {
  const Payment* payment = captured_payment();
  if (!payment) return {};
  const std::int64_t gross = total().minor;
  const std::int64_t refunded = sum_of(payment->refunds, is_accepted);
  const std::int64_t lost = sum_in(payment->disputes, Dispute::Status::lost);
  std::int64_t taken_back = 0;
  // The buyer is owed the money of a failed refund if the ticket is gone all the same.
  const std::int64_t failed = sum_of(payment->refunds, [this](const Refund& refund) {
    return has_bounced(refund) ||
           (refund.status == Refund::Status::failed && (is_called_off || !resold.empty()));
  });
  if (failed > 0)
    for (const LineItem& item : items())
      taken_back += is_called_off || find_return(item.ticket)
                        ? item.price.minor
                        : resale_refund(find_resale(item.ticket), item);
  const std::int64_t owed = std::clamp<std::int64_t>(taken_back - refunded - lost, 0, failed);
  // A reversal stays when its refund fails or its dispute is won on appeal.
  const std::int64_t gone =
      std::min(gross, std::max(refunded + lost + owed, reversed_of(*payment)));
  const std::int64_t charged_fee = payment->terms.fee.minor;
  const std::int64_t fee = charged_fee - share_of(charged_fee, gone, gross);
  return {{gross}, {refunded}, {lost}, {owed}, {fee}, {gross - gone - fee}};
}

bool Order::State::is_unsettled(const Payment& payment, ReminderName kind) const {
  if (payment.is_in_doubt(kind)) return true;
  if (kind != ReminderName::refund || (payment.refunds.empty() && payment.disputes.empty()))
    return false;
  return !refund_writes(*this, payment).empty() ||
         (payment.status == PaymentStatus::captured && amounts().owed > Money{});
}

}  // namespace usher
