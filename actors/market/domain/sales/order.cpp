// The rules of an order, with one overload for each command. order_events.cpp applies its events.
#include "actors/market/domain/sales/order.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/permission.hpp"
#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/domain/sales/handbacks.hpp"
#include "actors/market/domain/sales/order_calls.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

using Status = Order::Status;
using PaymentStatus = Order::PaymentStatus;

Order::Decision accept(std::vector<Order::Event> events, std::vector<Order::Effect> effects = {}) {
  return Accepted<Order::Event, Order::Effect>{std::move(events), std::move(effects)};
}

bool is_expired(const Order::State& order, TimeMs now) { return now >= order.deadline; }

Order::Cancelled cancelled(const Order::State& order, Order::Reason reason, TimeMs now) {
  return {order.buyer, order.ticket.id, reason, now};
}

// ---- StartPayment

// What a repeated request is answered: what became of the attempt it names.
Order::Decision outcome_of(const Order::Payment& payment) {
  switch (payment.status) {
    case PaymentStatus::started:
    case PaymentStatus::captured:
      return accept({});
    case PaymentStatus::declined:
    case PaymentStatus::refund_due:  // declined first; the money that came later goes back
    case PaymentStatus::refunded:
    case PaymentStatus::refund_refused:
    case PaymentStatus::written_off:
    case PaymentStatus::unapplied:
      break;
  }
  return reject(Rejection::payment_declined);
}

Order::Decision begin_payment(const Order::State& order, const Order::StartPayment& start,
                              TimeMs now) {
  const bool is_by_basket = start.books && start.books->basket;
  if (!is_by_basket && (order.is_free() || (start.books && start.books->counter)))
    return accept(paid_without_gateway(order.buyer, start, now));
  // A node of release 0.5.0 may still ask for a charge, which nobody would make.
  PaymentTerms terms = start.terms;
  if (!is_by_basket && terms.mode != PaymentMode::unrecorded) terms.uses_intent = true;
  return accept({Order::PaymentStarted{order.buyer, start.payment, start.token, now,
                                       std::move(terms), start.books}});
}

Order::Decision handle(const Order::State& order, const Order::StartPayment& start, TimeMs now) {
  if (!may(start.payer, Action::pay_order, order.buyer)) return reject(Rejection::not_owner);
  if (const auto* known = order.find_payment(start.payment)) return outcome_of(*known);
  switch (order.status) {
    case Status::cancelled:
      return reject(Rejection::order_cancelled);
    case Status::complete:
      return reject(Rejection::order_complete);
    case Status::awaiting_payment:
      return reject(Rejection::payment_in_flight);
    case Status::created:
      break;
  }
  if (is_expired(order, now)) return reject(Rejection::order_expired);  // O2
  if (order.payments.size() >= Order::payments_max) return reject(Rejection::too_many_payments);
  if (order.awaits_proof() && !start.has_proof) return reject(Rejection::address_unconfirmed);
  if (const auto why = why_not_paid_so(order, start)) return reject(*why);
  return begin_payment(order, order.basket ? as_payment_of(*order.basket, start) : start, now);
}

// ---- SettlePayment: by the status of the payment it names, because outcomes come late and twice

Order::Decision handle(const Order::State& order, const Order::SettlePayment& answer, TimeMs now) {
  const auto* payment = order.find_payment(answer.payment);
  if (!payment) return reject(Rejection::not_found);
  return std::visit(
      [&](const auto& outcome) { return settle_payment(order, *payment, outcome, now); },
      answer.outcome);
}

Order::Decision handle(const Order::State& order, const Order::SettleRefund& settled, TimeMs now) {
  const auto* payment = order.find_payment(settled.payment);
  if (!payment) return accept({});
  const bool is_due = payment->status == PaymentStatus::refund_due;
  const bool is_refused = payment->status == PaymentStatus::refund_refused;
  if (settled.refusal && is_due)
    return accept({Order::RefundRefused{order.buyer, payment->id, *settled.refusal, now}});
  // It was asked for twice, and the second answer is better: nobody has to give it back by hand.
  if (!settled.refusal && (is_due || is_refused))
    return accept({Order::Refunded{order.buyer, payment->id}});
  return accept({});
}

// ---- SettleByOperator

Order::Decision settle_charge(const Order::State& order, const Order::SettleByOperator& settle,
                              const Order::OperatorSettled& word, TimeMs now) {
  if (settle.verdict == Order::Verdict::captured)
    return accept({word, Order::Paid{order.buyer, settle.payment, settle.charge, now}});
  // As when the gateway refuses: expiry has waited (O2).
  if (is_expired(order, now)) return accept({word, cancelled(order, Order::Reason::expired, now)});
  return accept({word});
}

Order::Decision follow_verdict(const Order::State& order, const Order::SettleByOperator& settle,
                               TimeMs now) {
  const auto* payment = order.find_payment(settle.payment);
  if (!payment) return reject(Rejection::not_found);
  if (payment->basket()) return reject(Rejection::payment_settled);  // its basket has the money
  const Order::OperatorSettled word{order.buyer, payment->id, settle.verdict, settle.note, now};
  const bool about_refund = settle.verdict == Order::Verdict::refunded;
  // A retry names the charge that is known. Another one is money that was taken twice, which nobody
  // would give back if it were taken for the same.
  if (settle.verdict == Order::Verdict::captured && payment->has_charge())
    return settle.charge == payment->detail ? accept({}) : reject(Rejection::payment_settled);
  // The buyer could still pass the challenge, and so pay a second time.
  const bool has_secret = payment->intent.phase == Intent::Phase::challenged ||
                          payment->intent.phase == Intent::Phase::cancelling;
  if (settle.verdict == Order::Verdict::captured && has_secret &&
      payment->status != PaymentStatus::written_off)
    return reject(Rejection::payment_in_flight);
  switch (payment->status) {
    case PaymentStatus::started:
      if (about_refund) break;
      return settle_charge(order, settle, word, now);
    case PaymentStatus::refund_due:
    case PaymentStatus::refund_refused:
      if (!about_refund) break;
      return accept({word, Order::Refunded{order.buyer, payment->id}});
    // The order may have gone on since: this money goes back, as it does when the gateway reports
    // it.
    case PaymentStatus::declined:
    case PaymentStatus::written_off:
      if (settle.verdict == Order::Verdict::not_charged) return accept({});  // no news
      if (about_refund) break;
      return accept({word, Order::RefundDue{order.buyer, payment->id, settle.charge, now}});
    case PaymentStatus::refunded:
      if (about_refund) return accept({});  // a retry
      break;
    case PaymentStatus::captured:
      if (about_refund) return settle_owed_refund(order, word);
      break;
    case PaymentStatus::unapplied:
      break;
  }
  return reject(Rejection::payment_settled);
}

// While a dispute is undecided, the buyer's bank may return the same money.
Order::Decision handle(const Order::State& order, const Order::SettleByOperator& settle,
                       TimeMs now) {
  auto decided = follow_verdict(order, settle, now);
  if (!decided || decided->events.empty() || settle.verdict != Order::Verdict::refunded ||
      settle.despite_dispute)
    return decided;
  const Order::Payment& payment = *order.find_payment(settle.payment);
  const bool is_undecided = payment.has_dispute_in(Dispute::Status::open) ||
                            payment.has_dispute_in(Dispute::Status::inquiry);
  if (payment.books && is_undecided) return reject(Rejection::payment_disputed);
  return decided;
}

// Paying again could charge twice, so the order ends with it.
Order::Decision handle(const Order::State& order, const Order::LetGo& let_go, TimeMs now) {
  const auto* payment = order.find_payment(let_go.payment);
  const bool is_in_flight = payment && payment->status == PaymentStatus::started;
  if (!is_in_flight || !(let_go.at_once || now >= order.hold_until())) return accept({});
  return accept({cancelled(order, Order::Reason::payment_unclear, now)});
}

Order::Decision cancel_for(Order::Reason reason, const Order::State& order, TimeMs now) {
  switch (order.status) {
    case Status::cancelled:
      return accept({});  // a retry
    case Status::complete:
      return reject(Rejection::order_complete);
    case Status::awaiting_payment:
      if (const auto* challenged = order.challenged_payment())  // O6
        return accept({Order::PaymentDeclined{order.buyer, challenged->id,
                                              std::string{Order::written_off_reason},
                                              std::string{decline::authentication_required}},
                       cancelled(order, reason, now)});
      return reject(Rejection::payment_in_flight);  // O2
    case Status::created:
      break;
  }
  return accept({cancelled(order, reason, now)});
}

Order::Decision handle(const Order::State& order, const Order::Cancel& cancel, TimeMs now) {
  if (!may(cancel.by, Action::cancel_order, order.buyer)) return reject(Rejection::not_owner);
  return cancel_for(Order::Reason::by_buyer, order, now);
}

Order::Decision handle(const Order::State& order, const Order::LeaveChallenge& leave, TimeMs now) {
  if (!may(leave.by, Action::pay_order, order.buyer)) return reject(Rejection::not_owner);
  return leave_challenge(order, leave.payment, now);
}

Order::Decision handle(const Order::State& order, const Order::EndHold& end, TimeMs now) {
  return cancel_for(end.by_operator ? Order::Reason::by_operator : Order::Reason::by_seller, order,
                    now);
}

Order::Decision handle(const Order::State& order, const Order::LimitDeadline& limit, TimeMs) {
  const bool follows_show = order.resale || (order.show && order.show->is_offer) ||
                            (order.pay_later() && !order.pay_later()->by_staff);
  if (!follows_show || order.has_ended() || order.deadline <= limit.latest) return accept({});
  return accept({Order::DeadlineMoved{order.buyer, limit.latest}});
}

Order::Decision handle(const Order::State& order, const Order::TellOfChange& tell, TimeMs) {
  if (order.status == Status::cancelled || order.is_called_off || order.placed_at > tell.changed_at)
    return accept({});
  if (const auto& told = order.told;
      told && told->changed_at >= tell.changed_at &&
      std::count(told->holders.begin(), told->holders.end(), tell.holder) > 0)
    return accept({});
  return accept({Order::ShowChanged{order.buyer, tell.changed_at, tell.holder}});
}

Order::Decision handle(const Order::State& order, const Order::Observe& observed, TimeMs now) {
  if (!order.find_payment(observed.payment)) return reject(Rejection::not_found);
  OrderChange change{order, observed.payment, now};
  if (observed.endpoint <= GatewayEndpoint::cancel_intent)
    observe_intent(change, observed);
  else if (observed.endpoint == GatewayEndpoint::charges)
    observe_charge(change, observed.report);
  else
    observe_returns(change, observed);
  return change.finish();
}

Order::Decision handle(const Order::State& order, const Order::RequestRefund& request, TimeMs now) {
  return request_refund(order, request, now);
}

Order::Decision handle(const Order::State& order, const Order::ChargeNotFound& missing,
                       TimeMs now) {
  const auto* payment = order.find_payment(missing.payment);
  if (!payment) return reject(Rejection::not_found);
  const Order::Refused refused{std::string{Order::written_off_reason},
                               std::string{decline::payment_not_charged}};
  auto decided = settle_payment(order, *payment, refused, now);
  if (!decided->events.empty())
    decided->events.emplace_back(
        Order::RecheckScheduled{order.buyer, payment->id, now + missing.interval_ms_min});
  return decided;
}

Order::Decision handle(const Order::State&, const Order::Place&, TimeMs) {
  return reject(Rejection::already_exists);
}

Order::Decision handle(const Order::State& order, const Order::NoteResale& resale, TimeMs now) {
  return note_resale(order, resale, now);
}

Order::Decision handle(const Order::State& order, const Order::CallOff&, TimeMs) {
  if (order.is_called_off || order.status == Status::cancelled) return accept({});
  return accept({Order::CalledOff{order.buyer}});
}

template <class Command>
Order::Decision handle(const Order::State& order, const Command& command, TimeMs now) {
  if constexpr (requires { decide_records(order, command, now); })
    return decide_records(order, command, now);
  else if constexpr (requires { decide_later(order, command, now); })
    return decide_later(order, command, now);
  else if constexpr (requires { decide_basket(order, command, now); })
    return decide_basket(order, command, now);
  else
    return decide_books(order, command, now);
}

using Effects = std::vector<Order::Effect>;

// ---- Remind: a reminder may be late or come twice, so each asks whether it still matters

Order::Decision expire(const Order::State& order, TimeMs now) {
  if (order.status != Status::created || !is_expired(order, now)) return accept({});
  return accept({cancelled(order, Order::Reason::expired, now)});
}

Order::Decision remind_or_expire(const Order::State& order, TimeMs now) {
  const auto due = reminder_to_pay_at(order);
  if (is_expired(order, now) || !due || now < *due) return expire(order, now);
  return accept({Order::BuyerReminded{order.buyer}});
}

Order::Decision tell_ticket(const Order::State& order) {
  if (!order.has_ended()) return accept({});
  return accept({}, {Order::outcome_for_ticket(order)});
}

Order::Decision check_holders(const Order::State& order) {
  Effects effects;
  for (const Handback& each : unchecked_handbacks(order))
    effects.emplace_back(Order::CheckHolder{each.holder});
  return accept({}, std::move(effects));
}

Order::Decision on_reminder(const Order::State& order, ReminderName name, TimeMs now) {
  switch (name) {
    case ReminderName::expire:
      return expire(order, now);
    case ReminderName::pay_later:
      return remind_or_expire(order, now);
    case ReminderName::erase_answers:
      return erase_old_answers(order, now);
    case ReminderName::tell_ticket:
      return tell_ticket(order);
    case ReminderName::clear:
    case ReminderName::release:
      return accept({}, {Order::AskClearing{order.clearer()}});
    case ReminderName::check_holders:
      return check_holders(order);
    case ReminderName::follow_baskets:
      return accept({}, {Order::FollowBaskets{}});
    default:
      return accept({});
  }
}

Order::Decision handle(const Order::State& order, const Order::Remind& remind, TimeMs now) {
  auto decided = on_reminder(order, remind.name, now);
  if (remind.name != ReminderName::tell_ticket) add_retries(order, now, decided->effects);
  return decided;
}

// ---- what an event sets off at once, and its reminder again until the answer is recorded

void set_off(const Order::State& order, const Order::Paid& e, Effects& out) {
  out.emplace_back(Order::TellTicket{order.ticket.id, /*sold=*/true, e.at});
  tell_voucher(order, /*is_used=*/true, out);
}

void set_off(const Order::State& order, const Order::Cancelled& e, Effects& out) {
  out.emplace_back(Order::TellTicket{order.ticket.id, /*sold=*/false, e.at});
  tell_voucher(order, /*is_used=*/false, out);
}

void set_off(const Order::State& order, const Order::OperatorSettled& e, Effects& out) {
  const auto* payment = order.find_payment(e.payment);
  // The verdict closes the intent on record. If it is not what was paid, it must not stay payable.
  if (payment && e.verdict == Order::Verdict::captured && payment->has_open_intent() &&
      !payment->intent.id.empty())
    out.emplace_back(gateway_call(GatewayEndpoint::cancel_intent, order, *payment));
}

void set_off(const Order::State&, const Order::TicketReturned& e, Effects& out) {
  if (!e.returned.to_reseller && !e.is_undone) out.emplace_back(outcome_of_return(e.returned));
}

template <class Event>
void set_off(const Order::State&, const Event&, Effects&) {}

// When the payment wants the reminder, if it does.
std::optional<TimeMs> due_for(const Order::State& order, const Order::Payment& payment,
                              ReminderName kind) {
  if (kind == ReminderName::recheck)
    return payment.recheck_at == 0 ? std::nullopt : std::optional{payment.recheck_at};
  const bool is_reading = kind == ReminderName::poll || kind == ReminderName::refund;
  if (only_awaits_funds(order, payment) && (is_reading || kind == ReminderName::await_funds))
    return is_reading ? std::nullopt : std::optional{payment.refunds.back().at};
  const bool is_polled = payment.is_challenged() ||
                         has_refund_in(payment, Refund::Status::pending) ||
                         (payment.status == PaymentStatus::declined && payment.has_open_intent());
  if (!(kind == ReminderName::poll ? is_polled : order.is_unsettled(payment, kind)))
    return std::nullopt;
  TimeMs since = payment.at;
  for (const Refund& refund : payment.refunds) since = std::max(since, refund.at);
  for (const Dispute& dispute : payment.disputes) since = std::max(since, dispute.changed_at);
  return since;
}

// One reminder for all payments that it is about, at the earliest.
std::optional<TimeMs> earliest(const Order::State& order, ReminderName kind) {
  std::optional<TimeMs> at;
  for (const auto& payment : order.payments)
    if (const auto due = due_for(order, payment, kind)) at = std::min(at.value_or(*due), *due);
  return at;
}

}  // namespace

Order::Decision settle_payment(const Order::State& order, const Order::Payment& payment,
                               const Order::Captured& captured, TimeMs now) {
  if (payment.status == PaymentStatus::started)
    return accept({Order::Paid{order.buyer, payment.id, captured.charge, now}});
  // O3: it was settled as declined, so the order may have gone on without this money.
  if (payment.status == PaymentStatus::declined || payment.status == PaymentStatus::written_off)
    return accept({Order::RefundDue{order.buyer, payment.id, captured.charge, now}});
  return accept({});
}

Order::Decision settle_payment(const Order::State& order, const Order::Payment& payment,
                               const Order::Refused& refused, TimeMs now) {
  const Order::PaymentDeclined declined{order.buyer, payment.id, refused.reason, refused.code};
  if (payment.status == PaymentStatus::written_off) return accept({declined});  // certain now
  if (payment.status != PaymentStatus::started) return accept({});
  // Expiry waited for this outcome (O2). Without this there would be no further try, only a lock.
  if (is_expired(order, now))
    return accept({declined, cancelled(order, Order::Reason::expired, now)});
  return accept({declined});
}

const Order::Payment& payment_in_flight(const Order::State& order) {
  const auto started = std::find_if(
      order.payments.begin(), order.payments.end(),
      [](const Order::Payment& payment) { return payment.status == PaymentStatus::started; });
  INVARIANT(started != order.payments.end());
  return *started;
}

bool Order::Payment::has_charge() const {
  switch (status) {
    case PaymentStatus::started:
    case PaymentStatus::declined:
    case PaymentStatus::written_off:
      return false;
    case PaymentStatus::captured:
    case PaymentStatus::refund_due:
    case PaymentStatus::refunded:
    case PaymentStatus::refund_refused:
    case PaymentStatus::unapplied:
      break;
  }
  return true;
}

bool Order::Payment::is_in_doubt(ReminderName kind) const {
  switch (kind) {
    case ReminderName::settle:
      return status == PaymentStatus::started;
    case ReminderName::refund:
      return status == PaymentStatus::refund_due || status == PaymentStatus::refund_refused;
    case ReminderName::look_up:
      return status == PaymentStatus::written_off;
    default:
      return false;
  }
}

const Order::Payment* Order::State::find_payment(const PaymentId& id) const {
  const auto found = std::find_if(payments.begin(), payments.end(),
                                  [&](const Payment& payment) { return payment.id == id; });
  return found == payments.end() ? nullptr : &*found;
}

Order::Decision Order::decide(const State* state, const Command& command, TimeMs now) {
  if (const auto* place = std::get_if<Place>(&command); place && !state)
    return place_order(*place, now);
  if (const auto* open = std::get_if<Open>(&command); open && !state) return open_order(*open, now);
  if (const auto* adopt = std::get_if<AdoptPayment>(&command); adopt && adopt->lost && !state) {
    const State lost = state_of_lost(*adopt->lost);
    return decide(&lost, command, now);
  }
  if (!state) return reject(Rejection::not_found);
  auto decided = std::visit([&](const auto& c) { return handle(*state, c, now); }, command);
  if (!decided) return decided;
  const auto* observed = std::get_if<Observe>(&command);
  const PaymentId* listed = observed && observed->endpoint == GatewayEndpoint::list_refunds
                                ? &observed->payment
                                : nullptr;
  if (decided->events.empty() && !listed && !std::holds_alternative<Remind>(command)) {
    tell_seats_together(*state, decided->effects);
    return decided;
  }
  State after = *state;
  const auto take = [&](Event& event) {
    std::visit([&](const auto& e) { set_off(*state, e, decided->effects); }, event);
    apply_and_post(after, event, now);
  };
  for (auto& event : decided->events) take(event);
  if (!decided->events.empty())
    for (auto& event : after.basket ? end_declined_basket(after, now) : follow_call_off(after, now))
      take(decided->events.emplace_back(std::move(event)));
  const auto* request = std::get_if<RequestRefund>(&command);
  const bool needs_clearing =
      !decided->events.empty() && !(request && request->is_cleared) && changes_chain(*state, after);
  for (auto& event : follow_books(after, needs_clearing, listed, now))
    take(decided->events.emplace_back(std::move(event)));
  if (!observed || observed->endpoint != GatewayEndpoint::reverse_transfer)
    for (auto& event : doubt_dropped_reversals(*state, after, now))
      take(decided->events.emplace_back(std::move(event)));
  if (after.awaits_clearing() && !state->awaits_clearing())
    decided->effects.emplace_back(AskClearing{after.clearer()});
  add_new_writes(*state, after, now, decided->effects);
  tell_seats_together(after, decided->effects);
  tell_other_orders(*state, command, after, decided->effects);
  return decided;
}

std::vector<Reminder> Order::reminders(const State& state) {
  std::vector<Reminder> wanted;
  switch (state.status) {
    case Status::created:
      if (state.pay_later())  // `expire` comes early if the clock is set back
        wanted.push_back(
            {ReminderName::pay_later, reminder_to_pay_at(state).value_or(state.deadline)});
      else
        wanted.push_back({ReminderName::expire, state.deadline});
      break;
    case Status::awaiting_payment:
      if (state.challenged_payment())
        wanted.push_back({ReminderName::expire, state.hold_until()});
      else if (!payment_in_flight(state).basket())
        wanted.push_back({ReminderName::settle, payment_in_flight(state).at});
      break;
    case Status::complete:
    case Status::cancelled:
      add_ticket_reminders(state, wanted);
      break;
  }
  // A refund that was refused has nothing more to set off, but it is still owed: its reminder keeps
  // it in the operator's list.
  for (const auto name : {ReminderName::refund, ReminderName::look_up, ReminderName::poll,
                          ReminderName::recheck, ReminderName::await_funds})
    if (const auto since = earliest(state, name)) wanted.push_back({name, *since});
  if (const Payment* paid = state.captured_payment(); paid && paid->books && paid->books->clear_at)
    wanted.push_back({ReminderName::clear, *paid->books->clear_at});
  if (const auto due = state.release_at()) wanted.push_back({ReminderName::release, *due});
  if (const auto due = state.answers ? state.answers->erase_at() : std::nullopt)
    wanted.push_back({ReminderName::erase_answers, *due});
  if (const auto unchecked = unchecked_handbacks(state); !unchecked.empty())
    wanted.push_back({ReminderName::check_holders, unchecked.front().at});
  if (const auto since = waits_for_other_orders_since(state))
    wanted.push_back({ReminderName::follow_baskets, *since});
  return wanted;
}

Order::TellTicket Order::outcome_for_ticket(const State& state) {
  if (const auto* returned = state.find_return(state.ticket.id); returned && !returned->to_reseller)
    return outcome_of_return(*returned);
  return {state.ticket.id, state.status == Status::complete, state.ended_at};
}

}  // namespace usher
