// Money that goes back (O7): refunds, disputes, and reversals of the seller's transfer.
#include <algorithm>
#include <set>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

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

bool names_ticket(const std::vector<TicketId>& tickets, const TicketId& ticket) {
  return std::ranges::contains(tickets, ticket);
}

std::int64_t returned_of(const Order::Payment& payment) {
  return accepted_refunds(payment).minor + sum_in(payment.disputes, Dispute::Status::lost) +
         given_by(payment).minor;
}

std::int64_t returned_by_gateway(const Order::Payment& payment) {
  const auto is_manual = [](const Refund& each) { return each.origin == Refund::Origin::manual; };
  return returned_of(payment) - sum_of(payment.refunds, is_manual);
}

// A refund of Usher's that a restore has lost counts as the operator's.
Refund unknown_refund(const OrderChange& change, const RefundReport& report) {
  Refund refund{.origin = Refund::Origin::dashboard, .amount = report.amount, .at = change.now()};
  if (!report.purpose || report.id == RefundId{} || change.payment().find_refund(report.id))
    return refund;
  // The restore has also lost the return that allowed it, so the order cannot have granted it.
  if (change.order().gift_card && report.purpose->attempt == 0 &&
      report.amount > refundable(change.order(), change.payment()))
    return refund;
  refund.id = report.id;
  refund.origin = Refund::Origin::shop_operator;
  refund.relist = report.purpose->relist;
  refund.kept = report.purpose->kept;
  if (report.purpose->attempt != 0) refund.attempt = report.purpose->attempt;
  const auto items = change.order().items();
  for (const std::uint64_t line : report.purpose->lines)
    if (line < items.size()) refund.tickets.push_back(items[line].ticket);
  return refund;
}

void observe_refund(OrderChange& change, const RefundReport& report, bool has_ended_sale = false) {
  const auto& refunds = change.payment().refunds;
  const auto known = std::find_if(refunds.begin(), refunds.end(), [&](const Refund& refund) {
    if (!refund.reference.empty()) return refund.reference == report.reference;
    return report.id != RefundId{} && refund.id == report.id;
  });
  if (known == refunds.end() && refunds.size() >= reported_records_max) return;
  Refund refund = known == refunds.end() ? unknown_refund(change, report) : *known;
  const bool has_new_cause =
      report.status == refund.status && report.awaits_funds != refund.awaits_funds;
  if (!refund.reference.empty() && report.status <= refund.status && !has_new_cause) return;
  const bool has_come_back = refund.status == Refund::Status::succeeded;
  if (has_come_back) record_amount_of_verdict(change);
  refund.awaits_cover.reset();
  // A restore has lost the end of an exchange, after which the buyer was owed this much.
  const std::int64_t planned = known == refunds.end() ? 0 : known->amount.minor;
  if (refund.reference.empty() && !refund.attempt && refund.origin != Refund::Origin::dashboard &&
      !contributions_of(change.payment()).empty() &&
      report.amount.minor > refundable(change.order(), change.payment()).minor + planned)
    refund.attempt = 1;
  if (refund.reference.empty() && change.payment().books) refund.amount = report.amount;
  // A restored order may have planned the same refund in another way.
  if (report.purpose && !report.purpose->reverses_transfer) refund.reverses_transfer = false;
  refund.reference = report.reference;
  if (has_ended_sale) refund.has_ended_sale = true;
  refund.status = report.status;
  refund.failure = report.failure;
  refund.awaits_funds = report.awaits_funds;
  change.record<Order::RefundChanged>(std::move(refund));
}

// Leaves out what the order may have recorded later: other refunds, and its disputes.
bool had_all_gone_back(const OrderChange& change, const std::set<std::string>& made_so_far) {
  Order::Payment then = change.payment();
  then.disputes.clear();
  std::erase_if(then.refunds, [&](const Refund& each) {
    return !each.reference.empty() && !made_so_far.contains(each.reference);
  });
  return ends_all_tickets(change.order(), then);
}

// A dashboard refund that has failed is replayed from its start, because the order may have missed
// that, as after a restore. If the whole payment had gone back before the failure, the tickets are
// taken back and their price is owed. Without its time, a failure precedes the next refund.
void observe_refunds(OrderChange& change, const std::vector<RefundReport>& listed) {
  const bool replays =
      change.payment().books && change.payment().status == Order::PaymentStatus::captured;
  std::set<std::string> made_so_far;
  std::vector<RefundReport> failures;
  const auto observe_failures_until = [&](std::optional<TimeMs> time) {
    const auto is_due = [&](const RefundReport& each) {
      return !time || each.failed_at.value_or(0) <= *time;
    };
    if (std::ranges::none_of(failures, is_due)) return;
    const bool ends_sale = had_all_gone_back(change, made_so_far);
    if (ends_sale) take_back_tickets(change);
    for (const RefundReport& failure : failures)
      if (is_due(failure)) observe_refund(change, failure, ends_sale);
    std::erase_if(failures, is_due);
  };
  for (RefundReport report : listed) {
    observe_failures_until(report.at);
    made_so_far.insert(report.reference);
    if (replays && report.is_failed_dashboard_refund()) {
      failures.push_back(report);
      report.status = Refund::Status::pending;
      report.failure.clear();
    }
    observe_refund(change, report);
  }
  observe_failures_until(std::nullopt);
}

void observe_refusal(OrderChange& change, const RefundId& id, const RefusalReport& refusal) {
  const Refund* known = change.payment().find_refund(id);
  if (!known || known->status != Refund::Status::requested) return;
  Refund refund = *known;
  Refund retry = refund;
  refund.status = Refund::Status::failed;
  refund.failure = refusal.reason;
  change.record<Order::RefundChanged>(std::move(refund));
  // Without books nobody else repeats an automatic refund, and the reversal may be what was
  // refused.
  if (!change.payment().books && retry.origin == Refund::Origin::automatic &&
      retry.reverses_transfer) {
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

// A lost dispute can be appealed, a closed inquiry can become a dispute, and release 0.3.0 took
// every prevented dispute as won. A late report of the gateway looks the same. So such a change
// needs a report that was requested after the last one, which repeats its `changed_at`, or one with
// a later deadline.
bool supersedes(const Dispute& report, const Dispute& known) {
  if (report.status > known.status) return true;
  if (report.reported_status() == known.reported_status())
    return known.has_new_deadline(report.answer_by);
  if (known.status != Dispute::Status::won && report.status == Dispute::Status::inquiry)
    return false;
  return report.changed_at == known.changed_at ||
         (known.answer_by && report.answer_by.value_or(0) > *known.answer_by);
}

void observe_dispute(OrderChange& change, Dispute report) {
  const Dispute* known = change.payment().find_dispute(report.reference);
  const bool was_lost = known != nullptr && known->status == Dispute::Status::lost;
  const bool is_appeal =
      report.status == Dispute::Status::open && (was_lost || report.is_under_appeal.has_value());
  report.is_under_appeal.reset();
  // An appeal is recorded only once the payment has books.
  if (!change.payment().books && was_lost && is_appeal) return;
  if (change.payment().books &&
      (is_appeal || (was_lost && report.status == Dispute::Status::lost))) {
    report.is_under_appeal = is_appeal;
    report.status = Dispute::Status::lost;
  }
  const bool is_news =
      known ? supersedes(report, *known) : change.payment().disputes.size() < reported_records_max;
  if (!is_news) return;
  // An appeal does not inherit the deadline of the first round.
  if (known && !report.answer_by && !report.is_under_appeal.value_or(false))
    report.answer_by = known->answer_by;
  report.changed_at = change.now();
  record_amount_of_verdict(change);
  change.record<Order::DisputeChanged>(std::move(report));
}

// Of a payment that bought nothing.
void settle_late_money(OrderChange& change, std::int64_t returned_before) {
  const Order::Payment payment = change.payment();
  const bool is_refunded = payment.status == Order::PaymentStatus::refunded;
  // The operator's verdict needs no refund record, and stands unless money has come back.
  if (is_refunded && returned_by_gateway(payment) >= returned_before) return;
  const bool is_under_way = has_refund_in(payment, Refund::Status::requested) ||
                            has_refund_in(payment, Refund::Status::pending);
  if (is_under_way && !(is_refunded && payment.books)) return;
  if (returned_of(payment) >= change.order().total().minor)
    return change.run(Order::SettleRefund{payment.id, std::nullopt});
  if (payment.status == Order::PaymentStatus::refund_refused) return;
  for (const Refund& refund : payment.refunds)
    if (refund.status == Refund::Status::failed)
      return change.record<Order::RefundRefused>(refund.failure, change.now());
  if (is_refunded) change.record<Order::RefundRefused>("dispute_won", change.now());
}

bool is_covered(const Order::Payment& payment, const TicketId& ticket) {
  if (contribution_with(payment, ticket)) return true;
  return std::any_of(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& each) {
    return each.status != Refund::Status::failed && names_ticket(each.tickets, ticket);
  });
}

// Later than the sale and earlier returns, whatever the clock says: the time tells their reminders
// apart.
TimeMs next_return_time(const OrderChange& change) {
  TimeMs latest = change.order().ended_at;
  for (const TicketReturn& each : change.order().returns) latest = std::max(latest, each.at);
  return std::max(change.now(), latest + 1);
}

RefundPurpose purpose_of(const Order::State& order, const Refund& refund) {
  RefundPurpose purpose{
      {}, refund.relist, refund.attempt.value_or(0), refund.reverses_transfer, refund.kept};
  // If a restore loses the resale, the ticket goes on sale and the rest of its price is owed. The
  // refund itself pays a debt and promises nothing, because the ticket may be resold again by then.
  if (refund.origin == Refund::Origin::resale) {
    purpose.relist = true;
    purpose.attempt = 1;
  }
  const auto items = order.items();
  for (std::size_t line = 0; line < items.size(); ++line)
    if (refund.names(items[line].ticket)) purpose.lines.push_back(line);
  return purpose;
}

// Reminders are stored and must follow from the state, so this rule of release 0.3.0 cannot change.
bool was_unsettled(const Order::State& order, const Order::Payment& payment) {
  const bool is_refunded = payment.status == Order::PaymentStatus::refunded;
  if (has_refund_in(payment, Refund::Status::requested) && !is_refunded) return true;
  const std::int64_t returned = returned_of(payment);
  if (!payment.terms.destination.empty() &&
      std::min(order.total().minor, returned) > reversed_of(payment).minor)
    return true;
  const bool is_gone = order.is_called_off || !order.resold.empty();
  const std::int64_t failed = sum_of(payment.refunds, [is_gone](const Refund& refund) {
    return refund.has_bounced() || (refund.is_refused() && is_gone);
  });
  if (payment.status != Order::PaymentStatus::captured || failed == 0) return false;
  std::int64_t taken_back = 0;
  for (const LineItem& item : order.items()) {
    const TicketResale* resale = order.find_resale(item.ticket);
    if (order.is_called_off || order.find_return(item.ticket))
      taken_back += item.price.minor;
    else if (resale && !resale->by_payout)
      taken_back += std::min(resale->price, item.price).minor;
  }
  return taken_back > returned;
}

bool is_wanted(const Order::RequestRefund& request, const TicketId& ticket) {
  return request.tickets.empty() || names_ticket(request.tickets, ticket);
}

// The refund that leaves nothing of a payment also decides about the tickets that it does not name.
// A chargeback may still be reversed, so its tickets stay off sale.
bool relists_the_rest(const Order::Payment& payment) {
  const auto last = std::find_if(payment.refunds.rbegin(), payment.refunds.rend(),
                                 [](const Refund& each) { return !each.is_refused(); });
  return payment.books && last != payment.refunds.rend() && last->relist && !last->attempt &&
         !payment.has_dispute_in(Dispute::Status::lost);
}

Order::Decision void_tickets(OrderChange& change, const Order::RequestRefund& request) {
  for (const LineItem& item : change.order().items()) {
    const Order::State& order = change.order();
    const Order::Payment& payment = change.payment();
    const TicketReturn* earlier = order.find_return(item.ticket);
    // Otherwise a win on appeal would make a charged-back ticket valid again.
    const bool may_come_back = earlier && payment.has_dispute_in(Dispute::Status::lost) &&
                               !earlier->void_reason && !earlier->relisted &&
                               !earlier->to_reseller && !is_promised(payment, item.ticket);
    if (!is_wanted(request, item.ticket) || order.find_resale(item.ticket) ||
        (earlier && !may_come_back) || is_covered(payment, item.ticket))
      continue;
    const TicketReturn voided{.ticket = item.ticket,
                              .at = earlier ? earlier->at : next_return_time(change),
                              .void_reason = request.void_reason};
    change.record(Order::Event{Order::TicketReturned{order.buyer, voided}});
  }
  return change.finish();
}

// If a chargeback is reversed after this, its buyer is owed the price instead of the ticket.
Order::Decision relist_tickets(OrderChange& change, const std::vector<TicketId>& tickets) {
  for (const TicketId& ticket : tickets) {
    const TicketReturn* earlier = change.order().find_return(ticket);
    if (!earlier) return reject(Rejection::not_relistable);
    TicketReturn relisted = *earlier;
    relisted.relisted = true;
    relisted.at = next_return_time(change);
    change.record(Order::Event{Order::TicketReturned{change.order().buyer, relisted}});
  }
  return change.finish();
}

// Their resales have paid the buyer, so a seller cannot refund them as well.
Money resold_prices(const Order::State& order) {
  Money sum;
  for (const LineItem& item : order.items())
    if (const TicketResale* resale = order.find_resale(item.ticket);
        resale && resale->by_payout && !is_forfeited(order, item.ticket))
      sum.minor += item.price.minor;
  return sum;
}

bool reaches_resold_prices(const OrderChange& change, const Refund& refund) {
  const Money resold = resold_prices(change.order());
  if (resold == Money{} || refund.origin != Refund::Origin::seller) return false;
  OrderChange trial{change.order(), change.payment().id, change.now()};
  trial.record<Order::RefundChanged>(refund);
  const Money promised = promised_refunds(trial.order(), trial.payment());
  return promised > promised_refunds(change.order(), change.payment()) &&
         promised.minor > change.order().total().minor - resold.minor;
}

// A buyer who returns the last ticket has no use for the extras. A donation stays.
Order::RequestRefund with_leftover_extras(const Order::State& order, Order::RequestRefund request) {
  if (!request.by_holder || !request.return_fee || !order.show) return request;
  const auto is_gone = [&](const OrderedSeat& seat) {
    return names_ticket(request.tickets, seat.ticket) || order.find_return(seat.ticket) ||
           is_promised(*order.captured_payment(), seat.ticket);
  };
  if (!std::ranges::all_of(order.show->tickets(), is_gone)) return request;
  for (const OrderedSeat& line : order.show->extras())
    if (!line.extra.value().is_donation) request.tickets.push_back(line.ticket);
  return request;
}

// Sets the refund's tickets and amount. It also pays what earlier refunds have left owed.
// Returns the price of the requested tickets.
Money choose_tickets(const Order::State& order, const Order::Payment& payment,
                     const Order::RequestRefund& request, Refund& refund) {
  const Money debt = request.by_holder || request.amount ? Money{} : unsent_debt(order, payment);
  Money prices;
  refund.amount = debt;
  for (const LineItem& item : order.items()) {
    const TicketReturn* returned = order.find_return(item.ticket);
    const bool is_owed = is_promised(payment, item.ticket) || order.is_called_off ||
                         (returned && !returned->void_reason);
    const bool is_gone = order.find_resale(item.ticket) || (item.price == Money{} && returned) ||
                         (is_owed && item.price != Money{} && debt == Money{});
    if (!is_wanted(request, item.ticket) || is_covered(payment, item.ticket) || is_gone) continue;
    refund.tickets.push_back(item.ticket);
    prices.minor += item.price.minor;
    if (!is_owed) refund.amount.minor += item.price.minor;
  }
  // At the counter it records money that was handed over, which is only for the named tickets.
  if (payment.counter() && !request.tickets.empty()) refund.amount = prices;
  refund.amount = std::min(refund.amount, refundable(order, payment));
  if (refund.tickets.empty() && payment.books) refund.attempt = 1;
  if (debt == Money{} || !payment.books || payment.counter()) return prices;
  // A restored order must take back the tickets of the debt too. A request promises the whole price
  // of each ticket that it names, and less may be owed for a resold one.
  for (const LineItem& item : order.items())
    if (has_left_unnamed(order, payment, item.ticket) && !is_covered(payment, item.ticket) &&
        !refund.names(item.ticket) && (refund.attempt || !order.find_resale(item.ticket)))
      refund.tickets.push_back(item.ticket);
  return prices;
}

// A ticket cannot return more than earlier amounts have left of its price. A resale that goes back
// to its reseller leaves nobody a reason to keep a part.
std::optional<Rejection> refund_only(Money amount, const Order::State& order, Money prices,
                                     Refund& refund) {
  const std::vector<Money> left = kept_by_line(order);
  const auto items = order.items();
  Money most;
  for (std::size_t line = 0; line < items.size(); ++line)
    if (refund.names(items[line].ticket)) most.minor += left[line].minor;
  if (amount <= Money{} || amount > std::min(most, refund.amount))
    return Rejection::refund_too_large;
  if (amount < prices && order.resale && order.resale->by_payout) return Rejection::not_returnable;
  refund.amount = amount;
  if (amount < prices) refund.kept = Money{prices.minor - amount.minor};
  return std::nullopt;
}

// What a basket sends back becomes a debt, which nobody has requested.
std::size_t requested_refunds(const Order::Payment& payment) {
  if (!payment.basket() && contributions_of(payment).empty()) return payment.refunds.size();
  return static_cast<std::size_t>(
      std::ranges::count_if(payment.refunds, [](const Refund& each) { return !each.attempt; }));
}

// The seller's terms grant it, so it follows the rules of a seller's refund.
std::optional<Rejection> return_for_fee(Money fee, const Order::State& order, Money prices,
                                        Refund& refund) {
  const Order::Payment& payment = *order.captured_payment();
  const bool is_season = payment.basket() && payment.basket()->is_season;
  if (order.resale || counter_tender(payment) || is_season ||
      has_returned_an_amount(order, payment) || refund.amount < prices)
    return Rejection::not_returnable;
  for (const LineItem& item : order.items())
    if (refund.names(item.ticket) && !order.is_extra(item.ticket))
      refund.amount.minor -= std::min(fee, item.price).minor;
  if (refund.amount < prices) refund.kept = Money{prices.minor - refund.amount.minor};
  refund.origin = Refund::Origin::seller;
  refund.by_buyer = true;
  return std::nullopt;
}

}  // namespace

void record_refund(OrderChange& change, Refund refund) {
  const Order::Payment& payment = change.payment();
  const bool moves_money = refund.amount != Money{};
  const Books books = payment.books.value_or(Books{});
  const bool is_sellers = refund.origin == Refund::Origin::seller && !refund.attempt;
  const bool is_operators = refund.origin == Refund::Origin::shop_operator;
  // An order under review makes no separate reversal.
  const bool is_advanced =
      payment.books && !books.needs_review && (is_operators || (books.is_advanced && !is_sellers));
  // A separate reversal for the same debt may be under way, and the gateway would execute both.
  const bool may_be_reversing =
      refund.attempt || books.reverse_again_at ||
      (is_sellers && payment.books && reversal_due(change.order(), payment));
  // After a bounce or a separate reversal, the seller's share may be with the shop already. A
  // refusal may mean that the seller's balance is short, and an advance must not depend on that
  // balance. The transfer is then reversed on its own.
  refund.reverses_transfer = moves_money && !payment.terms.destination.empty() &&
                             payment.reversed == Money{} && !may_be_reversing &&
                             !has_refund_in(payment, Refund::Status::failed) && !is_advanced &&
                             books.credited == Money{} && books.covers.empty() && !books.resale;
  bool is_settled = !moves_money || books.counter;
  if (!is_settled && payment.books && !refund.reverses_transfer && !is_advanced && !is_operators) {
    OrderChange trial{change.order(), payment.id, change.now()};
    trial.record<Order::RefundChanged>(refund);
    if (position_of(trial.order(), trial.payment())[LedgerAccount::receivable] > 0)
      refund.awaits_cover = true;
  }
  // From here on the basket owes the money, whatever its gateway says.
  if (books.basket && !refund.awaits_cover) is_settled = true;
  if (is_settled) refund.status = Refund::Status::succeeded;
  change.record<Order::RefundChanged>(std::move(refund));
  if (books.needs_review) fail_uncovered_requests(change);  // nothing would cover it
  if (is_settled) take_back_tickets(change);
}

bool ends_all_tickets(const Order::State& order, const Order::Payment& payment) {
  if (!has_returned_an_amount(order, payment)) return false;
  const bool follows_debts = payment.books && !order.is_called_off;
  std::int64_t returned = returned_of(payment);
  if (follows_debts) {
    // A request may still be refused, so only the debt that it finds counts.
    Order::Payment answered = payment;
    std::erase_if(answered.refunds,
                  [](const Refund& each) { return each.status == Refund::Status::requested; });
    returned += unsent_debt(order, answered).minor;
  }
  return returned >= order.total().minor;
}

void take_back_tickets(OrderChange& change, bool relists) {
  const Order::Payment payment = change.payment();
  const bool all_returned = ends_all_tickets(change.order(), payment);
  relists = relists || relists_the_rest(payment);
  const auto& resale = change.order().resale;
  const bool to_reseller =
      payment.books && resale && resale->by_payout && !change.order().is_called_off;
  for (const LineItem& item : change.order().items()) {
    const auto refund =
        std::find_if(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& each) {
          // The gateway may report a refund as returned before it was seen accepted.
          const bool counts = each.is_accepted() || (payment.books && each.has_bounced());
          return counts && each.names(item.ticket);
        });
    const Contribution* exchange = contribution_with(payment, item.ticket);
    const bool is_refunded = exchange || refund != payment.refunds.end();
    if (change.order().find_resale(item.ticket) || (exchange && !exchange->is_committed)) continue;
    // A resale that was voided is still undone once its money has gone back.
    const TicketReturn* earlier = change.order().find_return(item.ticket);
    if ((earlier && !(to_reseller && earlier->void_reason)) || !(is_refunded || all_returned))
      continue;
    const bool goes_on_sale = exchange || (is_refunded ? refund->relist : relists);
    TicketReturn returned{item.ticket, !to_reseller && goes_on_sale, next_return_time(change)};
    if (to_reseller) returned.to_reseller = true;
    change.record(Order::Event{Order::TicketReturned{change.order().buyer, returned}});
  }
}

bool is_disputed(const Order::Payment& payment) {
  return payment.has_dispute_in(Dispute::Status::open) ||
         payment.has_dispute_in(Dispute::Status::lost);
}

bool has_refund_in(const Order::Payment& payment, Refund::Status status) {
  return std::any_of(payment.refunds.begin(), payment.refunds.end(),
                     [&](const Refund& refund) { return refund.status == status; });
}

bool only_awaits_funds(const Order::State& order, const Order::Payment& payment) {
  const auto waits = [](const Refund& each) { return each.awaits_funds.has_value(); };
  const auto is_done_or_waits = [&](const Refund& each) {
    return each.status > Refund::Status::pending || waits(each);
  };
  return std::ranges::any_of(payment.refunds, waits) &&
         std::ranges::all_of(payment.refunds, is_done_or_waits) &&
         unsent_debt(order, payment) == Money{} && refund_writes(order, payment).empty();
}

std::vector<Order::GatewayCall> refund_writes(const Order::State& order,
                                              const Order::Payment& payment) {
  std::vector<Order::GatewayCall> calls;
  for (const Refund& refund : payment.refunds)
    if (refund.status == Refund::Status::requested && !refund.awaits_cover &&
        payment.status != Order::PaymentStatus::refunded)
      calls.push_back({GatewayEndpoint::create_refund,
                       payment,
                       refund.amount,
                       order.ticket.title,
                       refund.id,
                       {},
                       purpose_of(order, refund)});
  // A refund in flight may reverse a part too, so the missing amount is known only after it.
  std::optional<Money> target;
  if (payment.books)
    target = reversal_due(order, payment);
  else if (const Money returned = std::min(order.total(), Money{returned_of(payment)});
           !payment.terms.destination.empty() && returned > reversed_of(payment))
    target = returned;
  // This reverses nothing more, and reports how much an unanswered reversal took.
  if (!target && payment.books && payment.books->reverse_again_at) target = reversed_of(payment);
  if (target && calls.empty())
    calls.push_back({GatewayEndpoint::reverse_transfer, payment, *target, order.ticket.title});
  if (auto note = other_refunds_to_note(order, payment))
    calls.insert(calls.begin(), *std::move(note));
  return calls;
}

Order::Decision request_refund(const Order::State& order, const Order::RequestRefund& request,
                               TimeMs now) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment) return reject(Rejection::order_not_paid);
  OrderChange change{order, payment->id, now};
  if (payment->find_refund(request.refund)) return change.finish();
  if (order.basket) return reject(Rejection::basket_refused);  // its orders are refunded instead
  const auto items = order.items();
  for (const TicketId& ticket : request.tickets)
    if (std::none_of(items.begin(), items.end(),
                     [&](const LineItem& item) { return item.ticket == ticket; }))
      return reject(Rejection::ticket_not_in_order);

  if (request.void_reason) return void_tickets(change, request);
  if (request.only_relists) return relist_tickets(change, request.tickets);

  Refund refund{.id = request.refund, .relist = request.relist, .at = now};
  if (request.by_operator) refund.origin = Refund::Origin::shop_operator;
  if (request.by_holder) refund.origin = Refund::Origin::holder;
  if (payment->counter()) refund.member = request.member;
  if (request.amount && request.by_holder) return reject(Rejection::not_owner);
  if (request.amount && request.tickets.empty()) {
    Money most{refundable(order, *payment).minor - unsent_debt(order, *payment).minor};
    if (!request.by_operator) most.minor -= resold_prices(order).minor;
    if (*request.amount <= Money{} || *request.amount > most)
      return reject(Rejection::refund_too_large);
    refund.amount = *request.amount;
  } else if (order.gift_card) {
    refund.amount = free_value_of(order);
    if (refund.amount == Money{}) return change.finish();
  } else {
    const Money prices =
        choose_tickets(order, *payment, with_leftover_extras(order, request), refund);
    const bool is_return = request.by_holder && prices != Money{};
    if ((request.by_holder && request.tickets.empty()) || (is_return && !request.return_fee))
      return reject(Rejection::not_owner);
    // The amount is meant for all the named tickets.
    if (request.amount && refund.tickets.size() < request.tickets.size()) return change.finish();
    const auto why = request.amount ? refund_only(*request.amount, order, prices, refund)
                     : is_return    ? return_for_fee(*request.return_fee, order, prices, refund)
                                    : std::nullopt;
    if (why) return reject(*why);
    const bool are_free = prices == refund.kept.value_or(Money{}) && !refund.tickets.empty();
    if (refund.amount == Money{} && !are_free && !payment->has_dispute_in(Dispute::Status::lost))
      return change.finish();
  }
  INVARIANT(refund.amount >= Money{} && refund.amount <= refundable(order, *payment));
  if (is_disputed(*payment)) return reject(Rejection::payment_disputed);
  if (reaches_resold_prices(change, refund)) return reject(Rejection::partly_refunded);
  if (requested_refunds(*payment) >=
      Order::refunds_max + std::max<std::size_t>(items.size(), 1) - 1)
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
  if (std::any_of(order.resold.begin(), order.resold.end(),
                  [&](const TicketResale& known) { return known.to == resale.to; }))
    return change.finish();
  change.record(Order::Event{Order::TicketResold{order.buyer, resale}});
  if (payment->counter()) return change.finish();  // it is owed until staff pay it out
  const Money amount = std::min(resale.refund_of(item->price), refundable(order, *payment));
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
  if (!payment || is_disputed(*payment) || has_prepared_contribution(*payment)) return {};
  if (payment->counter() && !order.is_free()) return {};  // owed until the box office pays it out
  auto bytes = payment->id.bytes();
  bytes.back() ^= 2U;
  Refund refund{.id = RefundId{bytes},
                .origin = Refund::Origin::show_cancelled,
                .amount = refundable(order, *payment),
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

void observe_returns(OrderChange& change, const Order::Observe& observed) {
  if (!change.payment().has_charge()) return;
  const GatewayReport& report = observed.report;
  if (const auto* reversal = std::get_if<ReversalReport>(&report)) {
    if (reversal->reversed > change.payment().reversed)
      change.record<Order::TransferReversed>(reversal->reversed);
    if (auto books = change.payment().books;
        books && books->reverse_again_at && !reversal_due(change.order(), change.payment())) {
      books->reverse_again_at.reset();
      change.record<Order::BooksChanged>(*books);
    }
    return;
  }
  if (observed.endpoint == GatewayEndpoint::reverse_transfer)
    return observe_refused_reversal(change);
  const std::int64_t returned_before = returned_by_gateway(change.payment());
  if (const auto* listed = std::get_if<RefundsReport>(&report)) {
    observe_refunds(change, listed->refunds);
    if (listed->other_refunds)
      observe_other_refunds(change, *listed, observed.endpoint == GatewayEndpoint::list_refunds);
  }
  // After a restore, the list may have another refund for the same ticket. The gateway would accept
  // both as long as the charge covers them.
  if (observed.endpoint == GatewayEndpoint::list_refunds && change.payment().books &&
      has_refund_in(change.payment(), Refund::Status::requested) && would_overpay(change))
    fail_open_requests(change, "already_refunded");
  if (const auto* listed = std::get_if<DisputesReport>(&report))
    for (const Dispute& dispute : listed->disputes) observe_dispute(change, dispute);
  if (const auto* refusal = std::get_if<RefusalReport>(&report))
    observe_refusal(change, observed.refund, *refusal);

  if (change.payment().status == Order::PaymentStatus::captured)
    take_back_tickets(change);
  else if (change.has_events())
    settle_late_money(change, returned_before);
  // A request is repeated only when the list lacks it, because idempotency keys expire.
  if (observed.endpoint != GatewayEndpoint::list_refunds) return;
  request_refund_of_charge(change);
  for (auto& call : refund_writes(change.order(), change.payment()))
    if (call.endpoint == GatewayEndpoint::create_refund) change.call(std::move(call));
}

bool Order::Payment::has_dispute_in(Dispute::Status wanted) const {
  return std::any_of(disputes.begin(), disputes.end(),
                     [wanted](const Dispute& each) { return each.status == wanted; });
}

const Refund* Order::Payment::find_refund(const RefundId& refund) const {
  for (const Refund& each : refunds)
    if (each.id == refund) return &each;
  return nullptr;
}

const Dispute* Order::Payment::find_dispute(std::string_view reference) const {
  for (const Dispute& each : disputes)
    if (each.reference == reference) return &each;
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

bool Order::State::is_unsettled(const Payment& payment, ReminderName kind) const {
  if (payment.is_in_doubt(kind)) return true;
  if (kind != ReminderName::refund) return false;
  // A payment without books keeps the reminders that an earlier release gave it.
  if (!payment.books) return was_unsettled(*this, payment);
  return balances_of(*this, payment)[LedgerAccount::owed] != 0 ||
         !refund_writes(*this, payment).empty();
}

}  // namespace usher
