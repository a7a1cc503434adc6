#include "actors/market/domain/sales/position.hpp"

#include <algorithm>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/kept_amounts.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace position_rules {
namespace {

using Payment = Order::Payment;

// Where the money of a payment has gone, seen from the buyer.
struct Returns {
  std::int64_t sent = 0;       // by Usher through the gateway
  std::int64_t manual = 0;     // by the operator in another way
  std::int64_t dashboard = 0;  // at the gateway
  std::int64_t dashboard_pending = 0;
  std::int64_t under_way = 0;  // Usher's refunds that are requested or pending
  std::int64_t lost = 0;
  std::int64_t open = 0;

  [[nodiscard]] std::int64_t unasked() const { return dashboard + dashboard_pending + lost; }
};

bool is_sale(const Payment& payment) { return payment.status == Order::PaymentStatus::captured; }

Returns returns_of(const Order::State& order, const Payment& payment) {
  Returns sums;
  for (const Refund& refund : payment.refunds) {
    if (refund.status == Refund::Status::failed) continue;
    const bool has_moved = refund.status == Refund::Status::succeeded;
    if (refund.origin == Refund::Origin::dashboard)
      (has_moved ? sums.dashboard : sums.dashboard_pending) += refund.amount.minor;
    else if (refund.origin == Refund::Origin::manual)
      sums.manual += refund.amount.minor;
    else
      (has_moved ? sums.sent : sums.under_way) += refund.amount.minor;
  }
  for (const Dispute& dispute : payment.disputes) {
    if (dispute.status == Dispute::Status::lost) sums.lost += dispute.amount.minor;
    if (dispute.status == Dispute::Status::open) sums.open += dispute.amount.minor;
  }
  // The charges API and the operator's verdict return late money without a refund record.
  if (payment.status == Order::PaymentStatus::refunded)
    (payment.terms.uses_intent ? sums.manual : sums.sent) +=
        std::max<std::int64_t>(0, order.total().minor - sums.sent - sums.manual - sums.unasked());
  return sums;
}

bool pays_debt(const Refund& refund) {
  return refund.attempt || refund.origin == Refund::Origin::manual;
}

// A refund that paid a debt which a restore has lost, such as the difference of an exchange.
bool is_recovered_amount(const Refund& refund) {
  return refund.origin == Refund::Origin::shop_operator && refund.attempt && refund.tickets.empty();
}

ResaleStanding standing_of(const Order::State& order, const Payment& payment) {
  if (!payment.books || order.is_called_off) return {};
  return payment.books->resale.value_or(ResaleStanding{});
}

std::int64_t due_for_line(const Order::State& order, const Payment& payment, const LineItem& line,
                          KeptAmounts& kept) {
  const TicketResale* resale = order.find_resale(line.ticket);
  const std::int64_t proceeds = resale ? resale->refund_of(line.price).minor : 0;
  // After a restore, a ticket can be both refunded in part and resold.
  if (is_promised(payment, line.ticket) || is_forfeited(order, line.ticket))
    return std::max(proceeds, line.price.minor - kept.of(line.ticket).minor);
  if (resale) return proceeds;
  const TicketReturn* returned = order.find_return(line.ticket);
  if (returned && returned->void_reason) return 0;
  if (is_paid_as_debt(payment, line.ticket)) return line.price.minor;
  if (!returned) return 0;
  // The money that undid this sale may come back, after an appeal or from the buyer's bank. After a
  // restore, some of it may have been counted twice.
  const bool may_fall_short = std::ranges::any_of(payment.refunds, [](const Refund& each) {
    return (each.has_bounced() && each.tickets.empty()) || is_recovered_amount(each);
  });
  return is_passed_on(order, line.ticket) || may_fall_short ? line.price.minor : 0;
}

std::int64_t granted_of(const Order::State& order, const Payment& payment) {
  if (!is_sale(payment) || order.is_called_off)
    return order.total().minor - prepared_by(payment).minor;
  if (order.basket) return basket_returns(order).to_own_payment.minor;
  if (payment.refunds.empty() && order.returns.empty() && order.resold.empty() &&
      contributions_of(payment).empty())
    return 0;
  std::int64_t sum = 0;
  KeptAmounts kept{order};
  for (const LineItem& line : order.items()) sum += due_for_line(order, payment, line, kept);
  for (const Refund& refund : payment.refunds)
    if (is_standing_request(refund) && refund.tickets.empty()) sum += refund.amount.minor;
  return sum;
}

// A chargeback or a refund at the gateway first counts for the forfeited tickets that Usher has not
// refunded. The buyer had every reason to ask for that money.
std::int64_t repaid_forfeits(const Order::State& order, const Payment& payment) {
  if (!payment.books || !payment.books->forfeited || order.is_called_off) return 0;
  std::int64_t prices = 0;
  for (const LineItem& line : order.items())
    if (is_forfeited(order, line.ticket)) prices += line.price.minor;
  const Returns gone = returns_of(order, payment);
  const std::int64_t unpaid = granted_of(order, payment) - gone.sent - gone.manual - gone.under_way;
  return std::min(gone.unasked(), std::clamp<std::int64_t>(unpaid, 0, prices));
}

std::int64_t exchanged_of(const Order::State& order, const Payment& payment) {
  return order.gift_card ? 0 : given_by(payment).minor;
}

// What Usher's own refunds have to add up to. An exchange stands in for a refund.
std::int64_t promised_of(const Order::State& order, const Payment& payment) {
  return granted_of(order, payment) - repaid_forfeits(order, payment) -
         exchanged_of(order, payment);
}

// Of Usher's own refunds. A buyer never gets back more than the payment by them.
std::int64_t debt_of(const Order::State& order, const Payment& payment, const Returns& gone) {
  const std::int64_t most = order.total().minor - gone.unasked() - exchanged_of(order, payment);
  const std::int64_t due = std::min(promised_of(order, payment), most);
  return std::max<std::int64_t>(0, due - gone.sent - gone.manual);
}

struct Division {
  Returns gone;
  std::int64_t owed = 0;
  std::int64_t covered = 0;
  std::int64_t kept =
      0;  // for the payee and the shop; a chargeback after a refund makes it negative
  std::int64_t on_card = 0;  // the balance of a gift card, which is not kept yet
  std::int64_t commission = 0;
  std::int64_t withheld = 0;

  [[nodiscard]] std::int64_t share() const { return kept - commission - withheld; }
};

// The fee goes back in proportion to the money that does.
std::int64_t fee_left(const Order::State& order, const Payment& payment, std::int64_t returned) {
  const std::int64_t total = order.total().minor;
  const std::int64_t fee = payment.terms.fee.minor;
  return fee - share_of(fee, std::clamp<std::int64_t>(returned, 0, total), total);
}

Division division_of(const Order::State& order, const Payment& payment) {
  Division money{returns_of(order, payment)};
  const Returns& gone = money.gone;
  const std::int64_t total = order.total().minor;
  money.owed = debt_of(order, payment, gone) + gone.dashboard_pending;
  if (payment.books && !order.is_called_off)
    for (const Cover& each : payment.books->covers) money.covered += each.amount.minor;
  money.kept =
      total - gone.sent - gone.manual - gone.dashboard - gone.lost - money.owed + money.covered;
  money.kept -= given_by(payment).minor;
  if (order.basket && is_sale(payment)) money.kept -= total - granted_of(order, payment);
  if (order.gift_card) money.on_card = std::max<std::int64_t>(0, money.kept);
  money.kept -= money.on_card;
  money.commission = fee_left(order, payment, total - money.kept);
  money.withheld = standing_of(order, payment).withheld.minor;
  return money;
}

// What the payee keeps of the gateway's own transfer once so much of it is reversed.
std::int64_t paid_directly(const Order::State& order, const Payment& payment,
                           std::int64_t reversed) {
  if (payment.terms.destination.empty()) return 0;
  return order.total().minor - reversed - fee_left(order, payment, reversed);
}

std::optional<Money> unapplied_amount(const Payment& payment) {
  return payment.books ? payment.books->unapplied.as_optional() : std::nullopt;
}

std::int64_t credited_of(const Payment& payment) {
  return payment.books ? payment.books->credited.minor : 0;
}

void add_basket_postings(const Order::State& order, const Payment& payment, Balances& position) {
  using enum LedgerAccount;
  if (!payment.books || !is_sale(payment)) return;
  position.add(order.gift_card ? basket_payments : basket_refunds, -given_by(payment).minor);
  if (!order.basket) return;
  const BasketReturns returns = basket_returns(order);
  for (std::size_t i = 0; i < returns.by_part.size(); ++i) {
    const BasketPart& part = order.basket->parts[i];
    const std::int64_t returned = returns.by_part[i].minor;
    if (part.kind == BasketPart::Kind::order) {
      position.add(basket_payments, -part.amount.minor);
      position.add(basket_refunds, returned);
    } else {
      position.add(part.kind == BasketPart::Kind::gift_card ? basket_payments : basket_refunds,
                   part.amount.minor - returned);
    }
  }
}

Entry entry_head(const Order::State& order, const Payment& payment, TimeMs at) {
  const bool is_resale = order.resale && order.resale->by_payout;
  const EntrySource source{.payment = payment.id,
                           .ticket = order.has_tickets() ? order.ticket.id : TicketId{},
                           .is_for_show = order.show.has_value(),
                           .is_sale = is_sale(payment),
                           .is_resale = is_resale,
                           .is_first = !payment.balances,
                           .paid_at = is_sale(payment) ? order.ended_at : payment.at};
  Entry entry{source.is_first ? source.paid_at : at, books_of(payment.mode()), {}, source};
  if (payment.books) entry.payee = payment.books->payee;
  if (const UserId* payee = order.payee()) entry.payee = *payee;
  return entry;
}

}  // namespace
}  // namespace position_rules

Balances position_of(const Order::State& order, const Order::Payment& payment) {
  using enum LedgerAccount;
  Balances position;
  if (!payment.has_charge()) return position;
  if (const auto amount = position_rules::unapplied_amount(payment)) {
    if (is_applied(payment)) return position;
    position.add(counter_sales, amount->minor);
    position.add(counter_refunds, -accepted_refunds(payment).minor);
    position.add(counter_owed, -unsent_debt(order, payment).minor);
    return position;
  }
  const auto money = position_rules::division_of(order, payment);
  position_rules::add_basket_postings(order, payment, position);
  position.add(gift_cards, -money.on_card);
  if (payment.counter()) {
    position.add(counter_sales, order.total().minor);
    position.add(counter_refunds, -money.gone.sent);
    position.add(counter_owed, -money.owed);
    position.add(counter_takings, -money.kept);
    return position;
  }
  position.add(payment.basket() ? basket_payments : charges, order.total().minor);
  position.add(payment.basket() ? basket_refunds : refunds,
               -money.gone.sent - money.gone.dashboard);
  position.add(other_refunds, -money.gone.manual);
  position.add(disputes, -money.gone.lost - money.gone.open);
  position.add(disputed, money.gone.open);
  position.add(owed, -money.owed);
  position.add(commission, -money.commission);
  position.add(cover, money.covered - money.withheld);
  if (!pays_out(payment)) {
    position.add(counter_tender(payment) ? counter_takings : takings, -money.share());
    return position;
  }
  const auto paid = position_rules::paid_directly(order, payment, reversed_of(payment).minor);
  const std::int64_t credited = position_rules::credited_of(payment);
  const std::int64_t rest = money.share() - paid - credited;
  position.add(transfers, -paid);
  position.add(payable, -credited);
  position.add(rest > 0 ? held : receivable, -rest);
  return position;
}

Balances balances_of(const Order::State& order, const Order::Payment& payment) {
  return payment.balances ? Balances{*payment.balances} : position_of(order, payment);
}

std::optional<Entry> entry_for(const Order::State& order, const Order::Payment& payment,
                               std::int64_t tickets_before, TimeMs now) {
  if (!payment.books || !payment.has_charge()) return std::nullopt;
  if (!payment.balances) return opening_entry(order, payment);
  Balances difference = position_of(order, payment);
  difference.add(*payment.balances, -1);
  Entry entry = position_rules::entry_head(order, payment, now);
  entry.postings = difference.postings();
  EntrySource& source = entry.source.value();
  if (source.is_sale) source.tickets = tickets_sold(order) - tickets_before;
  if (entry.postings.empty() && source.tickets == 0) return std::nullopt;
  INVARIANT(is_balanced(entry.postings));
  return entry;
}

Entry empty_entry(const Order::State& order, const Order::Payment& payment, TimeMs now) {
  return position_rules::entry_head(order, payment, now);
}

Entry opening_entry(const Order::State& order, const Order::Payment& payment) {
  Entry entry = position_rules::entry_head(order, payment, 0);
  entry.postings = position_of(order, payment).postings();
  EntrySource& source = entry.source.value();
  if (source.is_sale) source.tickets = tickets_sold(order);
  INVARIANT(is_balanced(entry.postings));
  return entry;
}

std::int64_t tickets_sold(const Order::State& order) {
  if (order.status != Order::Status::complete) return 0;
  std::size_t gone = order.returned_tickets();
  for (const TicketResale& resale : order.resold)
    if (!resale.by_payout && !order.find_return(resale.ticket)) ++gone;
  return static_cast<std::int64_t>(order.places() - gone);
}

bool is_passed_on(const Order::State& order, const TicketId& ticket) {
  const TicketReturn* returned = order.find_return(ticket);
  const Order::Payment* payment = order.captured_payment();
  return returned && payment &&
         (returned->relisted || position_rules::standing_of(order, *payment).is_undone);
}

bool is_forfeited(const Order::State& order, const TicketId& ticket) {
  const Order::Payment* payment = order.captured_payment();
  return payment && payment->books && payment->books->forfeited &&
         std::ranges::contains(*payment->books->forfeited, ticket);
}

bool is_promised(const Order::Payment& payment, const TicketId& ticket) {
  if (const Contribution* exchange = contribution_with(payment, ticket))
    return exchange->is_committed;
  return std::any_of(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& refund) {
    return is_standing_request(refund) && refund.names(ticket);
  });
}

bool is_paid_as_debt(const Order::Payment& payment, const TicketId& ticket) {
  return std::any_of(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& refund) {
    return position_rules::pays_debt(refund) && !refund.is_refused() && refund.names(ticket);
  });
}

bool has_requested_refund_of(const Order::State& order, const Order::Payment& payment,
                             const TicketId& ticket) {
  if (const Contribution* exchange = contribution_with(payment, ticket))
    return !exchange->is_committed;
  return std::any_of(payment.refunds.begin(), payment.refunds.end(), [&](const Refund& refund) {
    if (refund.status != Refund::Status::requested) return false;
    return refund.tickets.empty() ? refundable(order, payment) == Money{} : refund.names(ticket);
  });
}

Money promised_refunds(const Order::State& order, const Order::Payment& payment) {
  return {position_rules::promised_of(order, payment)};
}

Money unsent_debt(const Order::State& order, const Order::Payment& payment) {
  if (!payment.has_charge()) return {};
  if (const auto amount = position_rules::unapplied_amount(payment))
    return {amount->minor - accepted_refunds(payment).minor};
  const auto gone = position_rules::returns_of(order, payment);
  return {
      std::max<std::int64_t>(0, position_rules::debt_of(order, payment, gone) - gone.under_way)};
}

Money refundable(const Order::State& order, const Order::Payment& payment) {
  const auto gone = position_rules::returns_of(order, payment);
  const std::int64_t used = gone.sent + gone.manual + gone.under_way + gone.unasked() +
                            given_by(payment).minor + prepared_by(payment).minor;
  return {std::max<std::int64_t>(0, order.total().minor - used)};
}

// A refund that the bank returned still counts, so the later attempts to pay it are no such amount.
bool has_returned_an_amount(const Order::State& order, const Order::Payment& payment) {
  const bool follows_debts = payment.books && !order.is_called_off;
  const auto is_unnamed = [&](const Refund& each) {
    if (!each.tickets.empty() || each.amount == Money{}) return false;
    if (!follows_debts) return each.is_accepted();
    const bool stays_owed = each.has_bounced() && each.origin != Refund::Origin::dashboard;
    return !position_rules::pays_debt(each) && (each.is_accepted() || stays_owed);
  };
  const auto gone = position_rules::returns_of(order, payment);
  // After a restore, a refund may pay a debt that the order no longer knows of.
  const bool pays_lost_debt = follows_debts && gone.sent + gone.manual + gone.under_way >
                                                   position_rules::promised_of(order, payment);
  return gone.lost != 0 || pays_lost_debt ||
         std::any_of(payment.refunds.begin(), payment.refunds.end(), is_unnamed);
}

Money unexplained_refunds(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || (!order.basket && contributions_of(*payment).empty() &&
                   std::ranges::none_of(payment->refunds, position_rules::is_recovered_amount)))
    return {};
  const auto gone = position_rules::returns_of(order, *payment);
  return std::max(Money{gone.sent + gone.manual - position_rules::promised_of(order, *payment)},
                  {});
}

Money accepted_refunds(const Order::Payment& payment) {
  Money sum;
  for (const Refund& refund : payment.refunds)
    if (refund.is_accepted()) sum.minor += refund.amount.minor;
  return sum;
}

Money disputed_of(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment) return {};
  const auto gone = position_rules::returns_of(order, *payment);
  return {gone.open + gone.lost};
}

Money other_refunds_of(const Order::State& order, const Order::Payment& payment) {
  return {position_rules::returns_of(order, payment).manual};
}

bool pays_out(const Order::Payment& payment) {
  return !payment.terms.destination.empty() || (payment.books && payment.books->hold);
}

Money reversed_of(const Order::Payment& payment) {
  Money by_refunds;
  for (const Refund& refund : payment.refunds)
    if (refund.reverses_transfer && !refund.reference.empty())
      by_refunds.minor += refund.amount.minor;
  return std::max(by_refunds, payment.reversed);
}

Money taken_back_unasked(const Order::State& order, const Order::Payment& payment,
                         const Order::Payment* earlier) {
  const auto unasked = [](const Order::Payment& each) {
    std::int64_t sum = reversed_of(each).minor;
    for (const Refund& refund : each.refunds)
      if (refund.origin == Refund::Origin::seller && refund.reverses_transfer &&
          !refund.reference.empty())
        sum -= refund.amount.minor;
    return sum;
  };
  const std::int64_t more = unasked(payment) - (earlier ? unasked(*earlier) : 0);
  if (more <= 0) return {};
  const std::int64_t reversed = reversed_of(payment).minor;
  return {position_rules::paid_directly(order, payment, reversed - more) -
          position_rules::paid_directly(order, payment, reversed)};
}

std::optional<Money> reversal_due(const Order::State& order, const Order::Payment& payment) {
  if (payment.terms.destination.empty() || !payment.has_charge()) return std::nullopt;
  if (payment.books && (payment.books->needs_review || payment.books->clear_at))
    return std::nullopt;
  const auto money = position_rules::division_of(order, payment);
  const std::int64_t total = order.total().minor;
  const std::int64_t reversed = reversed_of(payment).minor;
  // An offset only stands in for the reversal. Otherwise the payee would keep this transfer for
  // another sale, whose own debt could then never be collected.
  const std::int64_t may_keep =
      money.share() - std::max<std::int64_t>(0, position_rules::credited_of(payment));
  const auto paid = [&](std::int64_t part) {
    return position_rules::paid_directly(order, payment, part);
  };
  if (reversed >= total || paid(reversed) <= may_keep) return std::nullopt;
  const std::int64_t returned = std::clamp<std::int64_t>(total - money.kept, 0, total);
  if (paid(returned) == may_keep) return Money{returned};
  // The gateway returns the fee in proportion, so this searches for the least that is enough.
  std::int64_t too_little = reversed;
  std::int64_t enough = total;
  while (enough - too_little > 1) {
    const std::int64_t middle = too_little + (enough - too_little) / 2;
    (paid(middle) <= may_keep ? enough : too_little) = middle;
  }
  return Money{enough};
}

Money frozen_share(const Order::State& order, const Order::Payment& payment) {
  const auto money = position_rules::division_of(order, payment);
  if (order.basket && position_rules::is_sale(payment)) return {money.gone.open};
  const std::int64_t share = std::max<std::int64_t>(0, money.share());
  const bool is_all = position_rules::standing_of(order, payment).is_frozen;
  return {is_all ? share : std::min(share, money.gone.open)};
}

Money share_at_risk(const Order::State& order, const Order::Payment& payment) {
  if (!payment.has_charge() || !pays_out(payment)) return {};
  const std::int64_t held = -position_of(order, payment)[LedgerAccount::held];
  return {std::max<std::int64_t>(0, frozen_share(order, payment).minor - held)};
}

std::vector<Money> shortfalls_of(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  const std::int64_t unasked = payment ? position_rules::returns_of(order, *payment).unasked() : 0;
  if (unasked == 0) return std::vector<Money>(order.lines());
  std::vector<Money> prices;
  std::int64_t whole = 0;
  for (const LineItem& line : order.items()) {
    const bool is_owed = is_promised(*payment, line.ticket) || is_forfeited(order, line.ticket);
    prices.push_back(is_owed ? Money{} : line.price);
    whole += prices.back().minor;
  }
  return spread({std::min(unasked - position_rules::repaid_forfeits(order, *payment), whole)},
                prices);
}

std::vector<Money> kept_by_line(const Order::State& order) {
  const Order::Payment& payment = *order.captured_payment();
  const std::int64_t kept = std::clamp<std::int64_t>(
      position_rules::division_of(order, payment).kept, 0, order.total().minor);
  std::vector<Money> prices;
  std::vector<Money> left;
  std::int64_t all_left = 0;
  KeptAmounts fees{order};
  for (const LineItem& line : order.items()) {
    prices.push_back(line.price);
    left.push_back({line.price.minor - position_rules::due_for_line(order, payment, line, fees)});
    all_left += left.back().minor;
  }
  return spread({kept}, kept <= all_left ? left : prices);
}

Money proceeds_of(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment) return {};
  const auto money = position_rules::division_of(order, *payment);
  return {std::max<std::int64_t>(0, money.kept - money.commission)};
}

Money withheld_of(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  return payment ? position_rules::standing_of(order, *payment).withheld : Money{};
}

bool freezes_resales(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  return payment && (payment->has_dispute_in(Dispute::Status::open) ||
                     position_rules::standing_of(order, *payment).is_frozen);
}

std::optional<Ticket::Restriction> restriction_of(const Order::State& order,
                                                  const TicketId& ticket) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || order.find_resale(ticket)) return std::nullopt;
  if (order.find_return(ticket) || has_requested_refund_of(order, *payment, ticket))
    return Ticket::Restriction::refund;
  if (payment->has_dispute_in(Dispute::Status::open) ||
      payment->has_dispute_in(Dispute::Status::inquiry))
    return Ticket::Restriction::dispute;
  return std::nullopt;
}

SaleAmounts Order::State::amounts() const {
  const Payment* payment = captured_payment();
  if (!payment) return {};
  SaleAmounts amounts = balances_of(*this, *payment).amounts_with_counter();
  if (has_tickets()) return amounts;
  // Only its own payment, without the value that passes through it.
  const auto gone = position_rules::returns_of(*this, *payment);
  amounts.gross = total();
  amounts.refunded = {gone.sent + gone.manual + gone.dashboard};
  return amounts;
}

}  // namespace usher
