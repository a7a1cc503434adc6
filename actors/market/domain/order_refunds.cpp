// Money that goes back (O7): refunds, disputes, and reversals of the seller's transfer.
#include <algorithm>

#include "actors/market/domain/order_change.hpp"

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
  const bool all_returned = returned_of(payment) >= change.order().total().minor;
  // Later than the sale, whatever the clock says: the time tells the two reminders apart.
  const TimeMs at = std::max(change.now(), change.order().ended_at + 1);
  for (const LineItem& item : change.order().items()) {
    const auto refund =
        std::find_if(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& each) {
          return is_accepted(each) && names_ticket(each.tickets, item.ticket);
        });
    const bool is_refunded = refund != payment.refunds.end();
    if (change.order().find_return(item.ticket) || !(is_refunded || all_returned)) continue;
    change.record(Order::Event{Order::TicketReturned{
        change.order().buyer, {item.ticket, is_refunded && refund->relist, at}}});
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
  std::int64_t prices = 0;
  for (const LineItem& item : items) {
    const bool is_wanted = request.tickets.empty() || names_ticket(request.tickets, item.ticket);
    const bool is_covered = std::any_of(refunds.begin(), refunds.end(), [&](const Refund& each) {
      return each.status != Refund::Status::failed && names_ticket(each.tickets, item.ticket);
    });
    if (!is_wanted || is_covered) continue;
    refund.tickets.push_back(item.ticket);
    prices += item.price.minor;
  }
  const std::int64_t in_flight = sum_in(refunds, Refund::Status::requested);
  const std::int64_t left = order.total().minor - sum_of(refunds, is_accepted) - in_flight;
  refund.amount.minor = std::min(left, std::max(prices, order.amounts().owed.minor - in_flight));
  if (refund.amount.minor <= 0) return change.finish();
  for (const Dispute& dispute : payment->disputes)
    if (dispute.status == Dispute::Status::open || dispute.status == Dispute::Status::lost)
      return reject(Rejection::payment_disputed);
  if (refunds.size() >= Order::refunds_max) return reject(Rejection::too_many_refunds);
  // After a bounce or a separate reversal, the seller's share may be with the shop already. A
  // refusal may mean that the seller's balance is short. The transfer is then reversed on its own.
  refund.reverses_transfer = !payment->terms.destination.empty() && payment->reversed == Money{} &&
                             !has_refund_in(*payment, Refund::Status::failed);
  change.record<Order::RefundChanged>(std::move(refund));
  return change.finish();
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

std::vector<LineItem> Order::State::items() const {
  return {{ticket.id, ticket.title, ticket.price}};
}

Money Order::State::total() const {
  Money sum;
  for (const LineItem& item : items()) sum.minor += item.price.minor;
  return sum;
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
  for (const LineItem& item : items())
    if (find_return(item.ticket)) taken_back += item.price.minor;
  const std::int64_t owed = std::clamp<std::int64_t>(taken_back - refunded - lost, 0,
                                                     sum_of(payment->refunds, has_bounced));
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
