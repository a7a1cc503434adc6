// What follows from an order's events: rows, effects, reminders and mail.
#include <algorithm>
#include <set>

#include "actors/market/codes/voucher_hosting.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/outbox/mail_batch.hpp"
#include "actors/market/payments/call_scheduler.hpp"
#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/outbox.hpp"
#include "base/text.hpp"

namespace usher {
namespace {

bool is_on_its_way(const Refund* refund) {
  return refund &&
         (refund->status == Refund::Status::pending || refund->status == Refund::Status::succeeded);
}

const Refund* same_refund_in(const Order::Payment& payment, const Refund& refund) {
  for (const Refund& each : payment.refunds)
    if (refund.id != RefundId{} ? each.id == refund.id
                                : each.reference == refund.reference && each.at == refund.at)
      return &each;
  return nullptr;
}

// Null while a standalone sale does not know its seller, which clearing then finds out.
const UserId* payee_of(const Order::State& order, const PaymentId& id) {
  const Order::Payment* payment = order.find_payment(id);
  if (!payment || !payment->books) return nullptr;
  return payment->books->payee.text.empty() ? order.payee() : &payment->books->payee;
}

void tell_of_dispute(MailBatch& mail, const OrderId& id, const Order::State& before,
                     const UserId& payee, const Dispute& dispute, AddedField<bool> is_late = {}) {
  if (payee.text.empty()) return;
  MailRequest request{.kind = MailKind::dispute_opened,
                      .to = payee,
                      .about = id.hex(),
                      .title = before.ticket.title,
                      .amount = dispute.amount,
                      .answer_by = dispute.answer_by,
                      .is_late = is_late};
  if (dispute.reported_status() == Dispute::Status::lost) request.kind = MailKind::dispute_lost;
  if (dispute.status == Dispute::Status::won) request.kind = MailKind::dispute_won;
  if (dispute.status == Dispute::Status::inquiry) request.is_inquiry = true;
  if (dispute.is_under_appeal.has_value()) request.is_appeal = true;
  // The gateway may still report the deadline of the first round.
  if (request.is_appeal && dispute.answer_by.value_or(0) <= dispute.changed_at)
    request.answer_by.reset();
  mail.add(std::move(request));
}

// A payee who has just become known has missed the disputes so far.
void tell_new_payee(MailBatch& mail, const OrderId& id, const Order::State& before,
                    const Order::State& after) {
  for (const Order::Payment& payment : before.payments) {
    if (payment.disputes.empty() || payee_of(before, payment.id)) continue;
    const UserId* payee = payee_of(after, payment.id);
    if (!payee) continue;
    // An old win is news only beside the notice that proceeds were taken back.
    const bool tells_wins = payment.books || reversed_of(payment) > Money{};
    for (const Dispute& dispute : payment.disputes)
      if (tells_wins || dispute.status != Dispute::Status::won)
        tell_of_dispute(mail, id, before, *payee, dispute,
                        payment.books ? std::nullopt : std::optional{true});
  }
}

// A resale and a cancelled show have mails of their own, and a holder who gives a ticket back needs
// none. The mail about a lost order announces a refund to the card, of what was not charged back.
// After a refund has failed, its buyer is told when the next one is sent.
bool is_announced(const Order::State& order, const Order::Payment& payment, const Refund& refund) {
  if (order.is_lost)
    return refund.origin != Refund::Origin::manual &&
           !payment.has_dispute_in(Dispute::Status::won) &&
           std::ranges::none_of(payment.refunds, &Refund::has_bounced);
  // The order that a basket has paid tells of its refund, and so do exchanges and returns.
  const bool passes_money_on =
      order.basket || (!order.gift_card && !contributions_of(payment).empty());
  if (passes_money_on && &payment == order.captured_payment() && refund.attempt &&
      refund.origin != Refund::Origin::manual &&
      std::ranges::none_of(payment.refunds, &Refund::has_bounced))
    return true;
  return refund.origin == Refund::Origin::resale || refund.origin == Refund::Origin::holder ||
         (order.is_called_off && refund.amount == Money{});
}

// A refund from the gateway's dashboard that took no ticket back leaves no debt, but its buyer is
// waiting for it too.
void tell_of_bounce(MailBatch& mail, const OrderId& id, const Order::State& order,
                    const Order::Payment& payment, const Refund& refund, const Refund* old) {
  if (old ? old->has_bounced() : order.is_lost.has_value()) return;
  const bool is_owed = old ? balances_of(order, payment)[LedgerAccount::owed] != 0
                           : unsent_debt(order, payment) != Money{};
  MailRequest request{MailKind::refund_returned, order.buyer, id.hex(), order.ticket.title,
                      refund.amount};
  if (!is_owed) request.is_not_owed = true;
  const bool is_missing =
      refund.origin == Refund::Origin::dashboard && refundable(order, payment) != Money{};
  if (is_owed || is_missing) mail.add(std::move(request));
}

void note_basket(MailRequest& request, const BasketPayment& paid) {
  request.is_by_basket = true;
  if (paid.counter) request.is_counter_money = true;
}

// One mail confirms all orders of a basket, and a gift card has its own.
void tell_of_purchase(MailBatch& mail, const OrderId& id, const Order::State& order) {
  MailRequest request{MailKind::confirmation, order.buyer,   id.hex(),
                      order.ticket.title,     order.total(), order.places()};
  if (const auto& basket = order.basket) {
    const bool buys_nothing =
        !std::ranges::contains(basket->parts, BasketPart::Kind::order, &BasketPart::kind);
    if (!buys_nothing && basket->tickets == 0) return;
    request.kind = buys_nothing ? MailKind::refund : MailKind::basket_confirmation;
    request.amount = buys_nothing ? basket->excess() : basket->sum_of(BasketPart::Kind::order);
    request.quantity = basket->tickets;
    note_basket(request, basket->for_orders);
  } else if (order.gift_card) {
    request.kind = MailKind::gift_card;
  } else if (order.captured_payment()->basket()) {
    return;
  }
  mail.add(std::move(request));
}

void tell_of_refunds(MailBatch& mail, const OrderId& id, const Order::State& before,
                     const Order::State& after) {
  for (const Order::Payment& payment : after.payments) {
    const Order::Payment* earlier = before.find_payment(payment.id);
    for (const Refund& refund : payment.refunds) {
      const Refund* old = earlier ? same_refund_in(*earlier, refund) : nullptr;
      // Only a payment with books is refunded again.
      if (payment.books && refund.has_bounced())
        tell_of_bounce(mail, id, after, payment, refund, old);
      if (!is_on_its_way(&refund) || is_on_its_way(old) || is_announced(after, payment, refund))
        continue;
      // The verdict that this records had a mail of its own.
      if (refund.origin == Refund::Origin::manual && earlier && payment.books &&
          earlier->status == Order::PaymentStatus::refunded &&
          other_refunds_of(after, payment) <= other_refunds_of(before, *earlier))
        continue;
      if (is_applied(payment)) continue;
      MailRequest request{MailKind::refund, after.buyer, id.hex(), after.ticket.title,
                          refund.amount};
      if (payment.counter() && after.pay_later()) request.is_counter_money = true;
      if (payment.basket()) note_basket(request, *payment.basket());
      if (refund.origin == Refund::Origin::manual && payment.books) request.by_operator = true;
      mail.add(std::move(request));
    }
  }
}

void tell_of_loss(MailBatch& mail, const OrderId& id, const LostOrder& lost, const UserId& payee) {
  const auto& resale = lost.resale;
  if (resale)
    mail.add(
        {lost_resale_mail(resale->by_payout), resale->reseller, resale->ticket.hex(), lost.title});
  if (lost.unreturned != Money{})
    mail.add({MailKind::payment_returned, lost.buyer, id.hex(), lost.title, lost.unreturned});
  if (lost.unreturned != Money{} && !(resale && resale->by_payout) && !payee.text.empty())
    mail.add({MailKind::sale_lost, payee, id.hex(), lost.title, lost.unreturned});
}

// A verdict on a payment that bought nothing has no refund record.
void tell_of_verdict(MailBatch& mail, const OrderId& id, const Order::State& before,
                     const Order::OperatorSettled& settled) {
  const Order::Payment* payment = before.find_payment(settled.payment);
  if (settled.verdict != Order::Verdict::refunded || !payment || !payment->books ||
      payment == before.captured_payment())
    return;
  MailRequest request{MailKind::refund, before.buyer, id.hex(), before.ticket.title,
                      unsent_debt(before, *payment)};
  request.by_operator = true;
  if (request.amount != Money{}) mail.add(std::move(request));
}

bool keeps_a_ticket(const Order::State& order) {
  const auto items = order.items();
  return std::any_of(items.begin(), items.end(), [&](const LineItem& item) {
    return !order.is_extra(item.ticket) && !order.find_return(item.ticket) &&
           !order.find_resale(item.ticket);
  });
}

std::string guests_address(const Order::State& order) {
  return order.contact ? order.contact->email : std::string{};
}

bool has_cash_to_collect(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  return payment && payment->counter() && unsent_debt(order, *payment) != Money{};
}

MailRequest cancellation_notice(const Order::State& order) {
  MailRequest notice{MailKind::show_cancelled, order.buyer, order.show.value().id.hex(),
                     order.ticket.title, disputed_of(order)};
  if (order.pay_later() && std::ranges::any_of(order.payments, &Order::Payment::counter))
    notice.is_counter_money = true;
  if (const Order::Payment* paid = order.captured_payment(); paid && paid->basket())
    note_basket(notice, *paid->basket());
  return notice;
}

// A guest's address is set after the order is placed, and may be corrected. The mail is sent again
// when the deadline or the amount changes.
void tell_of_reservation(MailBatch& mail, const OrderId& id, const Order::State* before,
                         const std::vector<Order::Event>& events, const Order::State& order) {
  const SeasonNight* season = order.season();
  if (season && !season->is_last()) return;
  const auto add = [&](MailKind kind) {
    mail.add({kind, order.buyer, id.hex(), season ? season->name : order.ticket.title,
              season ? season->total : order.total(), order.places()});
  };
  const bool is_reachable = !order_of_guest(order.buyer) || !guests_address(order).empty();
  if (!is_reachable || order.is_free()) return;
  const bool is_news = !before || guests_address(*before) != guests_address(order) ||
                       before->deadline != order.deadline ||
                       amount_due(*before) != amount_due(order);
  if (!order.has_ended() && is_news) add(MailKind::reservation);
  for (const Order::Event& event : events) {
    if (std::holds_alternative<Order::BuyerReminded>(event)) add(MailKind::payment_reminder);
    if (const auto* ended = std::get_if<Order::Cancelled>(&event);
        ended && ended->reason == Order::Reason::expired)
      add(MailKind::reservation_lapsed);
  }
}

// Whoever has no ticket left and paid by card learns of it from the refund.
void tell_of_cancellation(MailBatch& mail, const Order::State& before, const Order::State& order) {
  const std::string show = order.show->id.hex();
  if (keeps_a_ticket(before) || has_cash_to_collect(order)) mail.add(cancellation_notice(order));
  const bool was_undone = (!before.returns.empty() && before.returns.front().to_reseller) ||
                          is_forfeiting_resale(before);
  const Order::Payment* paid = before.captured_payment();
  if (order.resale && order.resale->by_payout && paid && paid->books && !was_undone)
    mail.add({MailKind::resale_cancelled, order.resale->reseller, show, order.ticket.title,
              order.total()});
}

// By the rules of release 0.3.0, which do not give the ticket back to its reseller.
bool has_lost_resale_proceeds(const Order::State& order, const Order::Payment& payment) {
  if (!order.resale || !order.resale->by_payout || &payment != order.captured_payment())
    return false;
  return order.is_called_off || is_forfeiting_resale(order);
}

// A payment without books is older than cluster version 13, which these kinds of mail need.
void tell_at_opening(MailBatch& mail, const OrderId& id, const Order::State& before,
                     const Order::State& order) {
  const auto add = [&](MailRequest request) {
    request.is_late = true;
    mail.add(std::move(request));
  };
  const std::string& title = order.ticket.title;
  for (const Order::Payment& payment : order.payments) {
    const Order::Payment* earlier = before.find_payment(payment.id);
    if (!earlier || earlier->books || !payment.books) continue;
    if (has_lost_resale_proceeds(order, payment))
      add({MailKind::resale_undone, order.resale.value().reseller, order.ticket.id.hex(), title});
    Money bounced;
    for (const Refund& refund : payment.refunds)
      if (refund.has_bounced()) bounced.minor += refund.amount.minor;
    if (const Money owed = std::min(bounced, unsent_debt(order, payment)); owed != Money{})
      add({MailKind::refund_returned, order.buyer, id.hex(), title, owed});
  }
}

// The buyer hears of each decision about a dispute, also if that payment bought nothing. The payee
// hears of proceeds that cover an earlier sale, and of the reversal of a direct transfer. A
// cancellation changes those for all orders, so it does not mail each one.
void tell_of_money_taken_back(MailBatch& mail, const OrderId& id, const Order::State& before,
                              const Order::State& order, const Order::Payment& payment) {
  if (!payment.books) return;
  const Order::Payment* told = before.find_payment(payment.id);
  const bool is_opening = told != nullptr && !told->books;
  if (is_opening) told = nullptr;
  const auto add = [&](MailKind kind, const UserId& to, Money amount) {
    MailRequest request{kind, to, id.hex(), order.ticket.title, amount};
    if (is_opening) request.is_late = true;
    mail.add(std::move(request));
  };
  for (const Dispute& dispute : payment.disputes) {
    const Dispute* known = told ? told->find_dispute(dispute.reference) : nullptr;
    if (known && known->status == dispute.status) continue;
    if (dispute.status == Dispute::Status::lost)
      add(MailKind::charged_back, order.buyer, dispute.amount);
    if (dispute.status == Dispute::Status::won && !is_opening)
      add(MailKind::chargeback_reversed, order.buyer, dispute.amount);
  }
  if (order.is_called_off || &payment != order.captured_payment()) return;
  // A resale whose own payment has gone back has no proceeds to release.
  if (withheld_of(order) != withheld_of(before) && proceeds_of(order) > Money{})
    add(MailKind::proceeds_withheld, payment.books->payee, withheld_of(order));
  const Money taken = taken_back_unasked(order, payment, told);
  if (taken > Money{}) add(MailKind::payout_reversed, payment.books->payee, taken);
}

void tell_new_address(MailBatch& mail, const OrderId& id, const std::string& former,
                      const Order::State& order) {
  const std::string& title = order.ticket.title;
  MailRequest again{MailKind::confirmation, order.buyer,   id.hex(), title,
                    order.total(),          order.places()};
  again.is_repeat = true;
  if (!former.empty() && mailbox_name(former) != mailbox_name(guests_address(order)) &&
      keeps_a_ticket(order))
    mail.add({MailKind::tickets_redirected, order.buyer, id.hex(), title}, former);
  if (order.gift_card)
    tell_of_purchase(mail, id, order);
  else if (order.is_called_off)
    mail.add(cancellation_notice(order));
  else if (keeps_a_ticket(order))
    mail.add(std::move(again));
}

void tell_holders(MailBatch& mail, const OrderId& id, const std::string& title,
                  const Order::Event& event) {
  if (const auto* changed = std::get_if<Order::ShowChanged>(&event))
    mail.add({MailKind::show_changed, changed->holder, id.hex(), title});
  if (const auto* sent = std::get_if<Order::MessageSent>(&event))
    mail.add({MailKind::message, sent->message.holder, id.hex(), title, {}, sent->message.number});
  const auto* moved = std::get_if<Order::SeatsMoved>(&event);
  if (!moved) return;
  std::set<UserId> told;
  for (const SeatMove& move : moved->moves)
    if (told.insert(move.holder).second)
      mail.add({MailKind::seats_moved, move.holder, id.hex(), title});
}

}  // namespace

std::optional<ReminderKey> Hosted<Order>::clears_reminder(const Order::Event& event) {
  const auto* resold = std::get_if<Order::TicketResold>(&event);
  if (!resold) return std::nullopt;
  return ReminderKey{resold->resale.at, stream_of(resold->resale.ticket),
                     static_cast<std::uint8_t>(ReminderName::pay_reseller)};
}

void Hosted<Order>::attach(const AttachContext& context, const OrderId& id,
                           const Order::State* before, const std::vector<Order::Event>& events,
                           const Order::State& order, Derived& out) {
  // A reservation that is paid by card may be disputed, of which its seller is told.
  const Order::Payment* sale = order.captured_payment();
  if ((sale ? counter_tender(*sale).has_value() : order.is_from_box_office()) && !order.basket &&
      order_of_guest(order.buyer) && guests_address(order).empty())
    return;
  MailBatch mail{context, out, id};
  if (order.pay_later()) tell_of_reservation(mail, id, before, events, order);
  const std::uint64_t quantity = order.places();
  const std::string& title = order.ticket.title;
  bool is_undone = false;  // the order is about to learn that its tickets are void
  for (const Order::Event& event : events) {
    const auto* adopted = std::get_if<Order::PaymentAdopted>(&event);
    if (adopted && adopted->lost) tell_of_loss(mail, id, *adopted->lost, adopted->books.payee);
    if (adopted && order.status == Order::Status::cancelled && order.resale)
      mail.add({lost_resale_mail(order.resale->by_payout), order.resale->reseller,
                order.ticket.id.hex(), title});
    if (adopted && adopted->is_undone) is_undone = true;
  }
  for (const Order::Event& event : events) {
    const auto* changed = std::get_if<Order::DisputeChanged>(&event);
    if (!changed) continue;
    // An adopted payment may come with disputes.
    const bool is_known = before && before->find_payment(changed->payment);
    const Order::State& holder = is_known ? *before : order;
    if (const UserId* payee = payee_of(holder, changed->payment))
      tell_of_dispute(mail, id, holder, *payee, changed->dispute);
  }
  if (!before) {
    if (order.is_lost) tell_of_money_taken_back(mail, id, {}, order, order.payments.front());
    if (order.show && order.show->is_offer)
      mail.add({MailKind::waiting_list_offer, order.buyer, id.hex(), title, order.total(), quantity,
                order.deadline});
    return;
  }
  std::uint64_t voided = 0;
  for (const Order::Event& event : events) {
    if (const auto* settled = std::get_if<Order::OperatorSettled>(&event))
      tell_of_verdict(mail, id, *before, *settled);
    if (const auto* gone = std::get_if<Order::TicketReturned>(&event);
        gone && gone->returned.void_reason && !gone->returned.relisted)
      ++voided;
    if (std::holds_alternative<Order::Paid>(event) && !order.is_called_off && !is_undone)
      tell_of_purchase(mail, id, order);
    if (std::holds_alternative<Order::Paid>(event) && order.resale && !order.is_called_off)
      mail.add({MailKind::sale, order.resale->reseller, id.hex(), title, order.total()});
    if (std::holds_alternative<Order::CalledOff>(event) && order.show)
      tell_of_cancellation(mail, *before, order);
    tell_holders(mail, id, title, event);
    if (const auto* ended = std::get_if<Order::Cancelled>(&event)) {
      MailRequest request{MailKind::hold_ended, order.buyer, id.hex(), title, {}, quantity};
      if (ended->reason == Order::Reason::by_operator) request.by_operator = true;
      const bool was_announced =
          order.has_tickets() && (order.pay_later() || !order.is_from_box_office());
      if (was_announced && (request.by_operator || ended->reason == Order::Reason::by_seller))
        mail.add(std::move(request));
    }
  }
  tell_new_payee(mail, id, *before, order);
  tell_at_opening(mail, id, *before, order);
  for (const Order::Payment& payment : order.payments)
    tell_of_money_taken_back(mail, id, *before, order, payment);
  if (before->captured_payment() && !guests_address(order).empty() &&
      guests_address(*before) != guests_address(order))
    tell_new_address(mail, id, guests_address(*before), order);
  if (before->buyer != order.buyer && !guests_address(*before).empty())
    mail.add({MailKind::order_claimed, order.buyer, id.hex(), title}, guests_address(*before));
  if (voided > 0) mail.add({MailKind::voided, order.buyer, id.hex(), title, {}, voided});
  tell_of_refunds(mail, id, *before, order);
}

std::vector<ViewRow> Hosted<Order>::rows(const OrderId& id, const Order::State& order) {
  return rows_of(id, order);
}

void Hosted<Order>::perform(const Outbox& outbox, const OrderId& id, const Order::Effect& effect) {
  if (const auto* tell = std::get_if<Order::TellTicket>(&effect))
    return outbox.tell<Ticket>(tell->ticket, ticket_command(id, *tell));
  if (const auto* tell = std::get_if<Order::TellSeats>(&effect)) {
    // A payer sends the same before it is answered (CafOrders::with_ticket), or else the reminder.
    const auto is_sale = [](const Order::TellTicket& seat) {
      return seat.sold && !seat.relist && !seat.voids;
    };
    if (outbox.ends_a_wait() && std::ranges::all_of(tell->tickets, is_sale)) return;
    return outbox.tell_here<Allocator>({tell->show}, Allocator::Settle{id, *tell});
  }
  if (const auto* due = std::get_if<Order::AskClearing>(&effect))
    return outbox.tell_here<Allocator>({due->clearer}, Allocator::Clear{id});
  if (const auto* check = std::get_if<Order::CheckHolder>(&effect))
    return static_cast<const MarketGauges&>(outbox.runtime().gauges)
        .check_holder(id, check->holder);
  if (const auto* tell = std::get_if<Order::TellVoucher>(&effect))
    return outbox.tell<Voucher>(tell->voucher, Voucher::Settle{tell->attempt, tell->is_used});
  const auto& hooks = static_cast<const MarketGauges&>(outbox.runtime().gauges);
  if (std::holds_alternative<Order::TellParts>(effect)) return hooks.tell_parts(id);
  if (std::holds_alternative<Order::FollowBaskets>(effect)) return hooks.follow_baskets(id);
  if (const auto* season = std::get_if<Order::DropSeason>(&effect)) {
    for (const OrderId& night : season->nights) outbox.tell<Order>(night, Order::DropNight{});
    return;
  }
  AskGateway ask{std::get<Order::GatewayCall>(effect)};
  ask.call.order = id;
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
  return !refund || refund->status != Refund::Status::requested || refund->awaits_cover;
}

void explain_decline(Refusal& refusal, const Order::Payment& payment) {
  if (!payment.has_charge()) refusal.detail = payment.detail;
  refusal.code = payment.code;
}

template struct Compiled<Order>;

}  // namespace usher
