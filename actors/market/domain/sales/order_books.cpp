// O9: the rules of a payment's books. They release proceeds, pay debts and ask for clearing.
#include <algorithm>
#include <span>
#include <tuple>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace book_rules {
namespace {

// After so many refunds have come back from the bank, only the operator tries again.
constexpr int bounces_max = 3;
constexpr DurationMs after_bounce_ms = 86'400'000;

Order::Decision unchanged() { return Accepted<Order::Event, Order::Effect>{}; }

template <class Edit>
Order::Decision edit_books_of_sale(const Order::State& order, TimeMs now, Edit edit) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || !payment->books) return unchanged();
  OrderChange change{order, payment->id, now};
  edit_books(change, edit);
  return change.finish();
}

template <class Predicate>
void drop_handbacks(Books& books, Predicate is_dropped) {
  if (!books.handbacks) return;
  std::erase_if(*books.handbacks, is_dropped);
  if (books.handbacks->empty()) books.handbacks.reset();
}

// Whatever the order's tickets and their other sales depend on.
struct ChainFacts {
  std::vector<std::optional<Ticket::Restriction>> restrictions;
  std::vector<std::tuple<OrderId, Money, bool>> troubled_resales;
  std::vector<TicketId> paid_again;
  Money proceeds;
  bool goes_back = false;
  bool operator==(const ChainFacts&) const = default;
};

ChainFacts chain_facts(const Order::State& order) {
  ChainFacts facts;
  const auto lines = order.items();
  const auto shortfalls = shortfalls_of(order);
  const bool freezes = freezes_resales(order);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const TicketId& ticket = lines[i].ticket;
    if (const auto restriction = restriction_of(order, ticket)) {
      facts.restrictions.resize(i + 1);
      facts.restrictions[i] = restriction;
    }
    if (is_paid_again(order, ticket)) facts.paid_again.push_back(ticket);
    const TicketResale* resale = order.find_resale(ticket);
    if (resale && resale->by_payout && (freezes || shortfalls[i] != Money{}))
      facts.troubled_resales.emplace_back(resale->to, shortfalls[i], freezes);
  }
  if (order.resale && order.resale->by_payout) {
    facts.proceeds = proceeds_of(order);
    facts.goes_back = !order.returns.empty() && order.returns.front().to_reseller;
  }
  return facts;
}

void credit_proceeds(OrderChange& change) {
  const Order::Payment& payment = change.payment();
  const Books& books = payment.books.value();
  if (books.clear_at || (books.hold && !books.hold->is_released)) return;
  const std::int64_t held = -position_of(change.order(), payment)[LedgerAccount::held];
  if (held == 0) return;
  const std::int64_t due = held - frozen_share(change.order(), payment).minor;
  if (due > 0) edit_books(change, [due](Books& edited) { edited.credited.minor += due; });
}

void fail_refund(OrderChange& change, Refund refund, std::string_view reason) {
  refund.awaits_cover.reset();
  refund.status = Refund::Status::failed;
  refund.failure = reason;
  change.record<Order::RefundChanged>(std::move(refund));
}

template <class Which>
void fail_waiting_refunds(OrderChange& change, Which which) {
  for (const Refund& refund : std::vector<Refund>{change.payment().refunds})
    if (refund.awaits_cover && which(refund)) fail_refund(change, refund, refund_not_covered);
}

void send_waiting_refunds(OrderChange& change) {
  for (Refund refund : std::vector<Refund>{change.payment().refunds}) {
    if (!refund.awaits_cover) continue;
    refund.awaits_cover.reset();
    const bool is_final = change.payment().basket() != nullptr;
    if (is_final) refund.status = Refund::Status::succeeded;
    change.record<Order::RefundChanged>(std::move(refund));
    if (is_final) take_back_tickets(change);
  }
}

void follow_waiting_refunds(OrderChange& change) {
  if (!has_refund_in(change.payment(), Refund::Status::requested)) return;
  // The buyer has got money back in another way meanwhile. What is left gets a new refund.
  if (would_overpay(change))
    withdraw_waiting_refunds(change);
  else if (position_of(change.order(), change.payment())[LedgerAccount::receivable] == 0)
    send_waiting_refunds(change);
}

std::uint64_t attempts_of(const Order::Payment& payment) {
  std::uint64_t attempts = 0;
  for (const Refund& refund : payment.refunds)
    attempts = std::max(attempts, refund.attempt.value_or(0));
  return attempts;
}

bool can_retry(const Order::State& order, const Order::Payment& payment) {
  const bool has_refunds = payment.terms.uses_intent || order.captured_payment() == &payment;
  return has_refunds && !payment.counter() && !payment.has_dispute_in(Dispute::Status::open) &&
         !has_refund_in(payment, Refund::Status::requested) &&
         payment.refunds.size() < reported_records_max && unsent_debt(order, payment) != Money{};
}

// Each attempt has its own id, and so its own idempotency key.
void retry_debt(OrderChange& change) {
  const Order::Payment& payment = change.payment();
  const std::uint64_t attempt = attempts_of(payment) + 1;
  auto id = payment.id.bytes();
  id.back() ^= 4U;
  for (std::size_t i = 0; i < 3; ++i)
    id[id.size() - 2 - i] ^= static_cast<std::uint8_t>(attempt >> (8 * i));
  const auto origin =
      change.order().is_called_off ? Refund::Origin::show_cancelled : Refund::Origin::automatic;
  Refund refund{.id = RefundId{id},
                .origin = origin,
                .amount = unsent_debt(change.order(), payment),
                .at = change.now(),
                .attempt = attempt};
  // The gateway keeps these, so that a restored order takes the tickets back too.
  for (const LineItem& line : change.order().items())
    if (has_left_unnamed(change.order(), payment, line.ticket))
      refund.tickets.push_back(line.ticket);
  refund.relist = !refund.tickets.empty();
  record_refund(change, std::move(refund));
}

// Nothing that an earlier release has started can still put it right.
bool has_gone_wrong(const Order::State& order, const Order::Payment& payment) {
  if (unsent_debt(order, payment) != Money{}) return !payment.has_dispute_in(Dispute::Status::open);
  return position_of(order, payment)[LedgerAccount::held] != 0;
}

template <class Step>
Order::Decision for_each_charge(const Order::State& order, TimeMs now, Step step) {
  OrderChange change{order, {}, now};
  for (const Order::Payment& payment : order.payments) {
    change.turn_to(payment.id);
    if (payment.has_charge()) step(change);
  }
  return change.finish();
}

}  // namespace
}  // namespace book_rules

bool changes_chain(const Order::State& before, const Order::State& after) {
  const Order::Payment* payment = after.captured_payment();
  if (!payment || !payment->books || !before.captured_payment() || after.is_called_off)
    return false;
  return book_rules::chain_facts(before) != book_rules::chain_facts(after);
}

bool is_retry_due(const Order::State& order, const Order::Payment& payment, TimeMs now) {
  if (!payment.books || payment.books->needs_review || payment.basket() ||
      balances_of(order, payment)[LedgerAccount::owed] == 0 ||
      !book_rules::can_retry(order, payment))
    return false;
  // Clearing may find that such a ticket was resold instead, and then less is owed for it.
  const auto has_left = [&](const TicketReturn& each) {
    return has_left_unnamed(order, payment, each.ticket);
  };
  if (payment.books->clear_at && std::ranges::any_of(order.returns, has_left)) return false;
  const DurationMs after_refusal_ms = delay_after_refusals(book_rules::attempts_of(payment) + 1);
  int bounces = 0;
  // What came back before the operator paid in another way is settled.
  const auto is_manual = [](const Refund& each) { return each.origin == Refund::Origin::manual; };
  const auto unsettled = std::find_if(payment.refunds.rbegin(), payment.refunds.rend(), is_manual);
  for (const Refund& refund : std::span{unsettled.base(), payment.refunds.end()}) {
    if (refund.is_refused() && now < refund.at + after_refusal_ms) return false;
    if (refund.has_bounced() &&
        (now < refund.at + book_rules::after_bounce_ms || ++bounces == book_rules::bounces_max))
      return false;
  }
  return true;
}

std::vector<Order::Event> follow_books(const Order::State& order, bool needs_clearing,
                                       const PaymentId* listed, TimeMs now) {
  const auto may_change = [&](const Order::Payment& payment) {
    if (!payment.books || !payment.has_charge()) return false;
    const Balances balances = balances_of(order, payment);
    const auto& hold = payment.books->hold;
    return balances[LedgerAccount::owed] != 0 || payment.books->is_advanced ||
           has_refund_in(payment, Refund::Status::requested) ||
           (balances[LedgerAccount::held] != 0 && (!hold || hold->is_released));
  };
  if (!needs_clearing && std::none_of(order.payments.begin(), order.payments.end(), may_change))
    return {};
  auto decided = book_rules::for_each_charge(order, now, [&](OrderChange& change) {
    if (!change.payment().books) return;
    const bool needs_review = change.payment().books->needs_review;
    // This comes first, because a withdrawn refund frees its tickets and its money.
    if (!needs_review) book_rules::follow_waiting_refunds(change);
    if (change.payment().basket() && book_rules::can_retry(change.order(), change.payment()))
      book_rules::retry_debt(change);
    if (change.order().captured_payment() == &change.payment() &&
        (needs_clearing || (change.has_events() && changes_chain(order, change.order()))))
      edit_books(change, [now](Books& books) { books.clear_at = books.clear_at.value_or(now); });
    if (needs_review) return;
    book_rules::credit_proceeds(change);
    if (listed && *listed == change.payment().id &&
        is_retry_due(change.order(), change.payment(), now))
      book_rules::retry_debt(change);
    if (position_of(change.order(), change.payment())[LedgerAccount::owed] == 0)
      edit_books(change, [](Books& books) { books.is_advanced = false; });
  });
  return std::move(decided->events);
}

void fail_uncovered_requests(OrderChange& change) {
  book_rules::fail_waiting_refunds(change, [](const Refund& refund) {
    return refund.origin == Refund::Origin::seller && !refund.attempt;
  });
}

void withdraw_waiting_refunds(OrderChange& change) {
  book_rules::fail_waiting_refunds(change, [](const Refund&) { return true; });
}

bool has_left_unnamed(const Order::State& order, const Order::Payment& payment,
                      const TicketId& ticket) {
  if (&payment != order.captured_payment() || is_promised(payment, ticket)) return false;
  const TicketResale* resale = order.find_resale(ticket);
  if (resale) return !resale->by_payout;
  // Nothing is owed for a voided ticket, so a restore must not take a refund to be for it.
  const TicketReturn* returned = order.find_return(ticket);
  return returned && !returned->void_reason &&
         (is_passed_on(order, ticket) || is_paid_as_debt(payment, ticket));
}

bool would_overpay(const OrderChange& change) {
  std::int64_t under_way = 0;
  for (const Refund& refund : change.payment().refunds)
    if (refund.status <= Refund::Status::pending) under_way += refund.amount.minor;
  return under_way > -position_of(change.order(), change.payment())[LedgerAccount::owed];
}

void fail_open_requests(OrderChange& change, std::string_view reason) {
  withdraw_waiting_refunds(change);
  for (const Refund& refund : std::vector<Refund>{change.payment().refunds})
    if (refund.status == Refund::Status::requested) book_rules::fail_refund(change, refund, reason);
}

void observe_refused_reversal(OrderChange& change) {
  if (!change.payment().books || !reversal_due(change.order(), change.payment())) return;
  edit_books(change, [now = change.now()](Books& books) {
    books.reverse_again_at = now + delay_after_refusals(++books.refused_reversals);
  });
  fail_uncovered_requests(change);
  if (!reversal_due(change.order(), change.payment()))
    return edit_books(change, [](Books& books) { books.reverse_again_at.reset(); });
  // A refusal does not say what an earlier, unanswered reversal took. This call only reads that.
  auto read = gateway_call(GatewayEndpoint::reverse_transfer, change.order(), change.payment());
  read.amount = reversed_of(change.payment());
  change.call(std::move(read));
}

Order::Decision decide_books(const Order::State& order, const Order::OpenBooks& open, TimeMs now) {
  OrderChange change{order, {}, now};
  for (const Order::Payment& payment : order.payments) {
    change.turn_to(payment.id);
    if (!payment.books && !payment.has_charge()) continue;
    // An order with several tickets may have been opened through the resale of another one.
    Books books = payment.books.value_or(Books{});
    books.payee = open.payee;
    const bool is_sale = order.captured_payment() == &payment;
    if ((is_sale && open.has_broken_chain) ||
        (!payment.books && book_rules::has_gone_wrong(order, payment)))
      books.needs_review = true;
    // The operator may have paid the reseller in another way, so it waits for a review.
    if (is_sale && lacks_payout(order)) {
      books.hold.emplace();
      books.needs_review = true;
    }
    if (is_sale && open.forfeited && !is_forfeited(order, *open.forfeited))
      (books.forfeited ? *books.forfeited : books.forfeited.emplace()).push_back(*open.forfeited);
    if (is_sale && !payment.books && open.needs_clearing && !order.is_called_off)
      books.clear_at = now;
    if (!payment.books || books != *payment.books)
      change.record<Order::BooksChanged>(std::move(books));
  }
  return change.finish();
}

Order::Decision decide_books(const Order::State& order, const Order::NoteCover& note, TimeMs now) {
  return book_rules::edit_books_of_sale(order, now, [&](Books& books) {
    auto& covers = books.covers;
    const auto known = std::find_if(covers.begin(), covers.end(), [&](const Cover& each) {
      return each.ticket == note.cover.ticket;
    });
    (known == covers.end() ? covers.emplace_back() : *known) = note.cover;
    std::erase_if(covers, [](const Cover& each) { return each.amount == Money{}; });
  });
}

Order::Decision decide_books(const Order::State& order, const Order::NoteStanding& note,
                             TimeMs now) {
  return book_rules::edit_books_of_sale(order, now, [&](Books& books) {
    if (books.resale.value_or(ResaleStanding{}) != note.standing) books.resale = note.standing;
  });
}

Order::Decision decide_books(const Order::State& order, const Order::UndoResale& undo, TimeMs now) {
  const Order::Payment* payment = order.captured_payment();
  const TicketResale* resale = order.find_resale(undo.ticket);
  if (!payment || !resale) return book_rules::unchanged();
  OrderChange change{order, payment->id, now};
  TicketResale undone = *resale;
  undone.is_undone = true;
  change.record(Order::Event{Order::TicketResold{order.buyer, undone}});
  // If this sale is no longer paid either, the ticket goes further back.
  take_back_tickets(change, /*relists=*/true);
  return change.finish();
}

Order::Decision decide_books(const Order::State& order, const Order::Reinstate& paid, TimeMs now) {
  if (!is_paid_again(order, paid.ticket)) return book_rules::unchanged();
  OrderChange change{order, order.captured_payment()->id, now};
  change.record(Order::Event{Order::TicketReturned{
      .buyer = order.buyer, .returned = *order.find_return(paid.ticket), .is_undone = true}});
  return change.finish();
}

Order::Decision decide_books(const Order::State& order, const Order::NoteHandback& note,
                             TimeMs now) {
  return book_rules::edit_books_of_sale(order, now, [&](Books& books) {
    book_rules::drop_handbacks(books,
                               [&](const Handback& each) { return each.ticket == note.ticket; });
    if (!books.handbacks) books.handbacks.emplace();
    books.handbacks->push_back({note.ticket, note.holder, now});
  });
}

Order::Decision decide_books(const Order::State& order, const Order::NoteHolder& note, TimeMs now) {
  return book_rules::edit_books_of_sale(order, now, [&](Books& books) {
    if (!books.handbacks) return;
    for (Handback& each : *books.handbacks)
      if (each.holder == note.holder && note.is_closed) each.is_stranded = true;
    book_rules::drop_handbacks(books, [&](const Handback& each) {
      return each.holder == note.holder && !each.is_stranded;
    });
  });
}

Order::Decision decide_books(const Order::State& order, const Order::FollowShowEnd& show,
                             TimeMs now) {
  auto decided = book_rules::edit_books_of_sale(order, now, [&](Books& books) {
    // It never moves earlier, because then a seller could release the proceeds.
    if (books.hold && !books.hold->is_released)
      books.hold->show_ends_at = std::max(books.hold->show_ends_at, show.ends_at);
  });
  if (order.pay_later() && !order.has_ended() && order.deadline > show.ends_at)
    decided->events.emplace_back(Order::DeadlineMoved{order.buyer, show.ends_at});
  if (order.answers && order.answers->erase_at() && order.answers->show_ends_at != show.ends_at) {
    Answers answers = *order.answers;
    answers.show_ends_at = show.ends_at;
    decided->events.emplace_back(Order::AnswersSet{order.buyer, std::move(answers)});
  }
  return decided;
}

Order::Decision decide_books(const Order::State& order, const Order::FinishClearing&, TimeMs now) {
  const auto due = order.release_at();
  return book_rules::edit_books_of_sale(order, now, [&](Books& books) {
    books.clear_at.reset();
    if (books.hold && due && now >= *due) books.hold->is_released = true;
  });
}

Order::Decision decide_books(const Order::State& order, const Order::Offset& offset, TimeMs now) {
  const Order::Payment* payment = order.find_payment(offset.payment);
  if (!payment || !payment->books) return reject(Rejection::not_found);
  OrderChange change{order, payment->id, now};
  if (payment->books->credited != offset.credited) return change.finish();
  const std::int64_t debt = position_of(order, *payment)[LedgerAccount::receivable];
  const std::int64_t amount = std::clamp<std::int64_t>(offset.amount.minor, 0, debt);
  edit_books(change, [amount](Books& books) { books.credited.minor -= amount; });
  if (offset.is_last && amount < debt) fail_uncovered_requests(change);
  return change.finish();
}

Order::Decision decide_books(const Order::State& order, const Order::Instruct& told, TimeMs now) {
  using enum Order::Instruction;
  if (std::none_of(order.payments.begin(), order.payments.end(),
                   [](const Order::Payment& each) { return each.books && each.has_charge(); }))
    return reject(Rejection::order_not_paid);
  return book_rules::for_each_charge(order, now, [&](OrderChange& change) {
    if (!change.payment().books) return;
    const bool owes = position_of(change.order(), change.payment())[LedgerAccount::owed] != 0;
    const bool is_sale = change.order().captured_payment() == &change.payment();
    edit_books(change, [&](Books& books) {
      if (told.instruction == release) {
        if (books.hold) books.hold->is_released = true;
        return;
      }
      if (told.instruction == pay && !owes) return;
      if (told.instruction == accept)
        book_rules::drop_handbacks(books, [](const Handback& each) { return each.is_stranded; });
      if (books.needs_review && is_sale) books.clear_at = now;
      books.needs_review = false;
      books.is_advanced = books.is_advanced || told.instruction == pay;
    });
    if (told.instruction != pay) return;
    book_rules::send_waiting_refunds(change);
    if (book_rules::can_retry(change.order(), change.payment())) book_rules::retry_debt(change);
  });
}

Order::Decision decide_books(const Order::State& order, const Order::AdoptPayment& adopt,
                             TimeMs now) {
  if (order.find_payment(adopt.payment)) return book_rules::unchanged();
  if (!adopt.terms.uses_intent ||
      (adopt.lost && (!order.is_lost || adopt.lost->total != order.total())))
    return reject(Rejection::payment_mismatch);
  OrderChange change{order, adopt.payment, now};
  // The shop is at fault, so the buyer does not wait for the payee's money.
  Books books = adopt.books;
  // The restore may have lost what a basket had prepared.
  const bool pays = order.status == Order::Status::created && !order.basket;
  books.is_advanced = !pays;
  change.record<Order::PaymentAdopted>(adopt.terms, books, adopt.intent, now, adopt.lost,
                                       adopt.is_undone);
  if (pays) {
    change.record<Order::Paid>(adopt.charge, now);
    return change.finish();
  }
  change.record<Order::RefundDue>(adopt.charge, now);
  if (adopt.disputes)
    observe_returns(
        change, {adopt.payment, GatewayEndpoint::list_disputes, DisputesReport{*adopt.disputes}});
  return change.finish();
}

bool Order::State::awaits_clearing() const {
  const Payment* payment = captured_payment();
  return payment && payment->books && payment->books->clear_at;
}

std::optional<TimeMs> Order::State::release_at() const {
  const Payment* payment = captured_payment();
  if (!payment || !payment->books) return std::nullopt;
  const auto& hold = payment->books->hold;
  if (!hold || hold->is_released || balances_of(*this, *payment)[LedgerAccount::held] == 0)
    return std::nullopt;
  return std::max(ended_at, hold->show_ends_at) + hold->delay_ms;
}

const Entry* Order::entry_in(const Event& event) {
  return std::visit(
      [](const auto& each) -> const Entry* {
        if constexpr (requires { each.entry; })
          if (each.entry) return &*each.entry;
        return nullptr;
      },
      event);
}

}  // namespace usher
