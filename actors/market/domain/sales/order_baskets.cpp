// O11 and O12: the rules of a basket, of its parts, and of a gift card.
#include <algorithm>
#include <utility>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace basket_rules {
namespace {

Order::Decision unchanged() { return Accepted<Order::Event, Order::Effect>{}; }

void raise(AddedField<std::vector<ReturnTotal>>& totals, const ReturnTotal& total) {
  if (total.amount <= Money{}) return;
  if (!totals) totals.emplace();
  const auto known = std::ranges::find(*totals, total.order, &ReturnTotal::order);
  if (known == totals->end()) return totals->push_back(total);
  known->amount = std::max(known->amount, total.amount);
}

// The tickets of a commit go back on sale. After an abort, a chargeback may take them.
Order::Decision settle_contribution(const Order::State& order, const OrderId& basket, bool is_paid,
                                    Money returned, TimeMs now) {
  OrderChange change{order, order.captured_payment()->id, now};
  edit_books(change, [&](Books& books) {
    auto& all = books.contributions.value();
    const auto given = std::ranges::find(all, basket, &Contribution::basket);
    if (is_paid) {
      given->is_committed = true;
      given->returned = std::clamp(returned, given->returned, given->amount);
    } else if (!given->is_committed) {
      all.erase(given);
    }
    if (all.empty()) books.contributions.reset();
  });
  take_back_tickets(change);
  return change.finish();
}

}  // namespace
}  // namespace basket_rules

Order::Decision open_order(const Order::Open& open, TimeMs now) {
  INVARIANT(open.basket.has_value() != open.gift_card.has_value());
  INVARIANT(!open.basket || open.total == open.basket->remainder());
  Order::Placed placed{{TicketId{open.id.bytes()}, open.title, open.total, /*version=*/1},
                       open.buyer,
                       now,
                       open.deadline};
  placed.basket = open.basket;
  placed.gift_card = open.gift_card;
  Accepted<Order::Event, Order::Effect> accepted;
  accepted.events.emplace_back(std::move(placed));
  if (open.gift_card && open.contact != Contact{})
    accepted.events.emplace_back(
        Order::ContactSet{open.buyer, open.gift_card->seller, open.contact});
  if (open.guest) accepted.events.emplace_back(Order::GuestSet{open.buyer, *open.guest});
  return accepted;
}

// The commission and the release of held money belong to the orders that a basket pays.
Order::StartPayment as_payment_of(const Basket& basket, Order::StartPayment start) {
  if (!start.books) start.books.emplace();
  start.books->payee = basket.seller;
  start.books->hold.reset();
  if (basket.is_held) start.books->hold = PayoutHold{.is_released = true};
  start.terms.fee = {};
  return start;
}

std::optional<Rejection> why_not_paid_so(const Order::State& order,
                                         const Order::StartPayment& start) {
  const bool is_by_basket = start.books && start.books->basket;
  const bool is_allowed = order.basket ? start.has_parts_prepared && start.terms.destination.empty()
                          : is_by_basket ? !order.resale && amount_due(order) == order.total()
                                         : !order.basket_terms();
  return is_allowed ? std::nullopt : std::optional{Rejection::basket_refused};
}

Order::Decision decide_basket(const Order::State& order, const Order::Open& open, TimeMs) {
  const bool is_repeat = order.basket.has_value() == open.basket.has_value() &&
                         order.gift_card.has_value() == open.gift_card.has_value();
  return is_repeat ? basket_rules::unchanged() : reject(Rejection::already_exists);
}

Order::Decision decide_basket(const Order::State& order, const Order::Contribute& offer,
                              TimeMs now) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || !payment->books) return reject(Rejection::order_not_paid);
  Contribution offered = offer.contribution;
  if (find_contribution(order, offered.basket)) return basket_rules::unchanged();
  if (is_disputed(*payment)) return reject(Rejection::payment_disputed);
  const auto& hold = payment->books->hold;
  if (order.basket || order.is_called_off || payment->books->needs_review ||
      !payment->terms.destination.empty() || (hold && hold->is_released) ||
      offered.lines.empty() != order.gift_card.has_value() ||
      contributions_of(*payment).size() >= GiftCard::uses_max)
    return reject(Rejection::basket_refused);
  if (offered.amount < Money{} || offered.amount > free_value_of(order))
    return reject(Rejection::refund_too_large);
  offered.at = now;
  offered.is_committed = false;
  OrderChange change{order, payment->id, now};
  edit_books(change, [&](Books& books) {
    if (!books.contributions) books.contributions.emplace();
    books.contributions->push_back(std::move(offered));
  });
  return change.finish();
}

Order::Decision decide_basket(const Order::State& order, const Order::Conclude& decision,
                              TimeMs now) {
  if (find_contribution(order, decision.basket))
    return basket_rules::settle_contribution(order, decision.basket, decision.is_paid, {}, now);
  for (const Order::Payment& payment : order.payments) {
    if (!payment.basket() || payment.basket()->basket != decision.basket) continue;
    if (payment.status == Order::PaymentStatus::captured) return basket_rules::unchanged();
    if (payment.status != Order::PaymentStatus::started) break;
    if (decision.is_paid)
      return settle_payment(order, payment, Order::Captured{std::string{Order::basket_charge}},
                            now);
    return settle_payment(order, payment,
                          Order::Refused{std::string{Order::basket_unpaid_reason},
                                         std::string{decline::payment_not_charged}},
                          now);
  }
  return decision.is_paid ? reject(Rejection::not_found) : basket_rules::unchanged();
}

// Only a paid basket returns anything, so this also commits a source that is still prepared.
Order::Decision decide_basket(const Order::State& order, const Order::NoteReturn& note,
                              TimeMs now) {
  const ReturnTotal& from = note.from;
  if (find_contribution(order, from.order))
    return basket_rules::settle_contribution(order, from.order, /*is_paid=*/true, from.amount, now);
  if (!order.basket) return reject(Rejection::not_found);
  const auto& parts = order.basket->parts;
  const auto part = std::ranges::find(parts, from.order, &BasketPart::order);
  if (part == parts.end() || part->kind != BasketPart::Kind::order)
    return reject(Rejection::not_found);
  if (!order.captured_payment()) return reject(Rejection::order_not_paid);
  OrderChange change{order, order.captured_payment()->id, now};
  edit_books(change, [&](Books& books) {
    basket_rules::raise(books.claims, {from.order, std::min(from.amount, part->amount)});
  });
  return change.finish();
}

Order::Decision decide_basket(const Order::State& order, const Order::ConfirmReturn& confirm,
                              TimeMs now) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || !payment->books) return reject(Rejection::order_not_paid);
  OrderChange change{order, payment->id, now};
  edit_books(change, [&](Books& books) { basket_rules::raise(books.confirmed, confirm.to); });
  return change.finish();
}

Order::Decision decide_basket(const Order::State& order, const Order::DropNight&, TimeMs now) {
  OrderChange change{order, {}, now};
  if (order.season() && order.status == Order::Status::created)
    change.record(
        Order::Event{Order::Cancelled{order.buyer, order.ticket.id, Order::Reason::by_buyer, now}});
  return change.finish();
}

std::vector<Order::Event> end_declined_basket(const Order::State& order, TimeMs now) {
  if (!order.basket || order.status != Order::Status::created || order.payments.empty()) return {};
  return {Order::Cancelled{order.buyer, order.ticket.id, Order::Reason::by_buyer, now}};
}

void tell_other_orders(const Order::State& before, const Order::Command& command,
                       const Order::State& after, std::vector<Order::Effect>& effects) {
  const bool has_ended = after.has_ended() && !before.has_ended();
  if (has_ended && after.basket) effects.emplace_back(Order::TellParts{});
  if (const auto due = unconfirmed_returns(after);
      !due.empty() && !std::holds_alternative<Order::ConfirmReturn>(command) &&
      due != unconfirmed_returns(before))
    effects.emplace_back(Order::FollowBaskets{});
  const bool is_dropped = std::holds_alternative<Order::Cancel>(command) ||
                          std::holds_alternative<Order::EndHold>(command);
  if (has_ended && is_dropped && after.season())
    effects.emplace_back(Order::DropSeason{after.season()->nights});
}

std::optional<TimeMs> waits_for_other_orders_since(const Order::State& order) {
  if (awaited_baskets(order).empty() && unconfirmed_returns(order).empty()) return std::nullopt;
  TimeMs since = 0;
  for (const Order::Payment& payment : order.payments) {
    since = std::max(since, payment.at);
    for (const Refund& refund : payment.refunds) since = std::max(since, refund.at);
    for (const Contribution& each : contributions_of(payment)) since = std::max(since, each.at);
  }
  return since;
}

}  // namespace usher
