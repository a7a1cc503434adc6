#include "actors/market/baskets/basket_plan.hpp"

#include <algorithm>
#include <format>
#include <set>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/restore_wait.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/parts.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "actors/runtime/tasks/task_group.hpp"
#include "base/text.hpp"

namespace usher {
namespace basket_plan {
namespace {

using Kind = BasketPart::Kind;

constexpr std::size_t title_bytes_max = 200;

struct Member {
  OrderId id;
  Seen<Order> order;
  std::uint64_t position = 0;
};

std::unexpected<Refusal> refused(const Phrase& why, Kind kind, std::uint64_t position) {
  return at_field(rejected_as(Rejection::basket_refused, why).error(),
                  field_of({.kind = kind, .order = {}, .amount = {}, .position = position}));
}

std::string order_field(std::uint64_t position) { return std::format("orders[{}]", position); }

Task<Member> read_member(Invocation call, OrderId id, std::uint64_t position) {
  const auto order = co_await attempt(current_order(call, id));
  if (!order) co_return at_field(order.error(), order_field(position));
  co_return Member{id, *order, position};
}

Task<std::vector<Member>> named_orders(Invocation call, BasketRequest request) {
  std::vector<Task<Member>> reads;
  reads.reserve(request.orders.size());
  for (const NamedOrder& named : request.orders)
    reads.push_back(read_member(call, named.id, reads.size()));
  auto members = co_await values_of(std::move(reads));
  for (const Member& member : members) {
    const Order::State& order = *member.order.state;
    const auto owned = check_buyer(call.caller, request.orders[member.position], order);
    if (!owned && !request.counter) co_return at_field(owned.error(), order_field(member.position));
    if (request.counter && member.position == 0) {
      const UserId seller = order.show ? order.show->seller : UserId{};
      co_await authorise(call, Action::sell_at_counter, seller);
    }
  }
  co_return members;
}

// A night whose show was cancelled is left out, so that the rest of its season can be paid.
Task<std::vector<Member>> with_other_nights(Invocation call, std::vector<Member> members) {
  std::set<OrderId> known;
  std::erase_if(members, [&](const Member& each) { return !known.insert(each.id).second; });
  std::vector<Task<Member>> reads;
  for (const Member& member : members)
    if (const SeasonNight* season = member.order.state->season())
      for (const OrderId& night : season->nights)
        if (known.insert(night).second) reads.push_back(read_member(call, night, member.position));
  if (known.size() > Basket::orders_max)
    co_return at_field(
        rejected_as(Rejection::basket_refused,
                    phrase("A basket can have at most {0} shows", Basket::orders_max))
            .error(),
        "orders");
  const auto nights = co_await values_of(std::move(reads));
  members.insert(members.end(), nights.begin(), nights.end());
  const auto is_called_off = [](const Member& each) {
    return each.order.state->season() && each.order.state->is_called_off;
  };
  if (!std::ranges::all_of(members, is_called_off)) std::erase_if(members, is_called_off);
  co_return members;
}

// It was sold at the box office to somebody who gave no address.
bool is_anonymous(const Order::State& order) {
  return order_of_guest(order.buyer) && order.contact.value_or(Contact{}).email.empty();
}

// A guest is one buyer by the address, to which all links are mailed.
bool has_same_buyer(const Order::State& a, const Order::State& b) {
  if (!order_of_guest(a.buyer) || !order_of_guest(b.buyer)) return a.buyer == b.buyer;
  return mailbox_name(a.contact.value_or(Contact{}).email) ==
         mailbox_name(b.contact.value_or(Contact{}).email);
}

Phrase why_not_joined(const Order::State& order, const Order::State& first, bool is_alone) {
  if (!order.show || order.resale) return phrase("A resold or single ticket must be paid alone");
  if (order.show->seller != first.show.value().seller)
    return phrase("A basket can only have shows of one seller");
  if (!has_same_buyer(order, first) && !is_anonymous(order))
    return phrase("The orders of a basket must have one account or one e-mail address");
  if (!is_alone && order.basket_terms() && order.basket_terms()->replaces)
    return phrase("An exchange must be paid alone");
  if (amount_due(order) != order.total())
    return phrase("A part of this order is paid already, so it cannot join a basket");
  return {};
}

void add_title(std::string& titles, const std::string& title) {
  if (titles.empty())
    titles = title;
  else if (!titles.contains(title) && titles.size() + title.size() < title_bytes_max)
    titles += ", " + title;
}

// An order that awaits payment passes, because the next attempt may end an open challenge.
Task<BasketPlan> with_orders(Invocation call, std::vector<Member> members) {
  const Order::State& first = *members.front().order.state;
  BasketPlan plan = empty_plan(call, first);
  plan.title.clear();
  for (const Member& member : members) {
    const Order::State& order = *member.order.state;
    if (const Phrase why = why_not_joined(order, first, members.size() == 1); !why.empty())
      co_return refused(why, Kind::order, member.position);
    if (order.has_ended()) {
      const Refusal ended = rejected_as(order.captured_payment() ? Rejection::order_complete
                                                                 : Rejection::order_cancelled)
                                .error();
      const Refusal why = co_await explained(call, member.order, ended);
      co_return at_field(why, order_field(member.position));
    }
    plan.basket.parts.push_back(
        {Kind::order, member.id, order.total(), order.buyer, {}, member.position});
    plan.basket.tickets += order.places();
    add_title(plan.title, order.season() ? order.season()->name : order.ticket.title);
  }
  co_return plan;
}

Task<Seen<Order>> usable_card(Invocation call, OrderId id, Basket basket) {
  const auto card = co_await current_order(call, id);
  const Order::Payment* payment = card.state->captured_payment();
  if (!card.state->gift_card || !payment) co_return rejected_as(Rejection::unknown_gift_card);
  Phrase why;
  if (card.state->gift_card->seller != basket.seller)
    why = phrase("This gift card is for another seller");
  else if (call.market.payments.payout_rules().pays_out)
    why = phrase("Gift cards need a shop without payouts");
  else if (books_of(payment->mode()) != books_of(basket.mode))
    why = phrase("A purchase cannot mix test and live money");
  else if (is_disputed(*payment))
    why = phrase("The payment behind it is disputed or was charged back");
  else if (free_value_of(*card.state) == Money{})
    why = phrase("This gift card is empty");
  else if (contributions_of(*payment).size() >= GiftCard::uses_max)
    why = phrase("A gift card can be used at most {0} times", GiftCard::uses_max);
  if (!why.empty())
    co_return rejected_as(
        is_disputed(*payment) ? Rejection::payment_disputed : Rejection::basket_refused, why);
  co_await require_reconciled(call);
  co_await require_undisputed_sources(call, card);
  co_return card;
}

Task<BasketPlan> with_gift_cards(Invocation call, BasketPlan plan,
                                 std::vector<NamedGiftCard> cards) {
  std::set<OrderId> used;
  for (const NamedGiftCard& named : cards) {
    BasketPart part{
        .kind = Kind::gift_card, .order = named.id, .amount = {}, .position = plan.balances.size()};
    if (!used.insert(named.id).second)
      co_return refused(phrase("This gift card is listed twice"), part.kind, part.position);
    const auto card = co_await attempt(usable_card(call, named.id, plan.basket));
    if (!card) co_return at_field(card.error(), field_of(part));
    const Money balance = plan.balances.emplace_back(free_value_of(*card->state));
    part.amount = std::min({balance, named.most.value_or(balance), plan.basket.remainder()});
    if (part.amount != Money{}) plan.basket.parts.push_back(part);
  }
  co_return plan;
}

// The remainder decides whose money the orders are paid with, unless exchanged tickets have.
Answered<BasketPlan> with_remainder(const Invocation& call, BasketPlan plan,
                                    std::optional<Tender> counter) {
  Basket& basket = plan.basket;
  const PayoutRules payouts = call.market.payments.payout_rules();
  const bool has_credit = basket.sum_of(Kind::tickets) != Money{};
  const auto refuse = [](const Phrase& why) {
    return at_field(rejected_as(Rejection::basket_refused, why).error(), "due");
  };
  const Money due = basket.remainder();
  if (has_credit && due == Money{}) return plan;
  const bool is_held = payouts.pays_out && !counter;
  if (has_credit && basket.is_held != is_held)
    return refuse(
        counter
            ? phrase("These tickets were paid online, so the difference must be paid online too")
            : phrase("The difference for these tickets must be paid at the box office"));
  basket.is_held = is_held;
  basket.for_orders.counter = counter;
  return plan;
}

}  // namespace
}  // namespace basket_plan

Answered<void> check_buyer(const Principal& caller, const NamedOrder& named,
                           const Order::State& order) {
  const bool has_link =
      order.guest && order.guest->link_at == named.link_at && order.buyer == guest_of(named.id);
  if (has_link || caller.user == order.buyer) return {};
  return rejected_as(Rejection::not_owner);
}

std::string field_of(const BasketPart& part) {
  if (part.kind != BasketPart::Kind::gift_card) return basket_plan::order_field(part.position);
  return std::format("giftCards[{}]", part.position);
}

Task<Phrase> name_of_show(Invocation call, ShowId show, std::string title) {
  const auto summary = co_await attempt(show_summary(call, show));
  if (!summary) co_return phrase("{0}", title);
  const Occasion& occasion = summary->occasion;
  co_return phrase("{0}, {1}", occasion.title, time_phrase(occasion.starts_at, occasion.time_zone));
}

Task<Refusal> explained(Invocation call, Seen<Order> order, Refusal refusal) {
  const Order::State& state = *order.state;
  if (!state.show || !std::holds_alternative<Rejection>(refusal.why)) co_return refusal;
  const Phrase name = co_await name_of_show(call, state.show->id, state.ticket.title);
  if (state.is_called_off)
    set_message(refusal, phrase("{0} is cancelled", name));
  else if (is(refusal, Rejection::order_complete))
    set_message(refusal, phrase("The order for {0} is paid already", name));
  else if (is(refusal, Rejection::order_cancelled) || is(refusal, Rejection::order_expired))
    set_message(refusal, phrase("The seats for {0} are no longer reserved", name));
  else if (is(refusal, Rejection::payment_in_flight))
    set_message(refusal, phrase("A payment for {0} is being processed", name));
  else if (const Phrase why = message_of(refusal); !why.empty())
    set_message(refusal, phrase("{0}: {1}", name, why));
  co_return refusal;
}

BasketPlan empty_plan(const Invocation& call, const Order::State& order) {
  Basket basket{
      order.show ? order.show->seller : UserId{}, {}, call.market.ledger.gateway().mode()};
  basket.for_orders.charged_at = call.market.now();
  return {std::move(basket), order.buyer, order.ticket.title};
}

Task<BasketPlan> with_tickets(Invocation call, BasketPlan plan, SurrenderedTickets tickets) {
  co_await require_reconciled(call);
  const auto old = co_await current_order(call, tickets.order);
  const Allocator::Command trial = Allocator::Offer{{}, tickets, std::nullopt};
  const auto offered = co_await attempt(
      call.market.allocation.allocate(old.state->clearer(), trial, call.deadline()));
  if (!offered) {
    Refusal why = offered.error();
    if (is(why, Rejection::payment_disputed))
      set_message(why, phrase("The payment behind it is disputed or was charged back"));
    why = co_await explained(call, old, why);
    co_return std::unexpected{why};
  }
  co_await require_undisputed_sources(call, old);
  const Order::State& order = offered->state->order.value();
  const Order::Payment& payment = *order.captured_payment();
  const Contribution& given = contributions_of(payment).back();
  Basket& basket = plan.basket;
  if (order.show.value().seller != basket.seller)
    co_return rejected_as(Rejection::basket_refused,
                          phrase("A basket can only have shows of one seller"));
  if (given.amount != Money{} && books_of(payment.mode()) != books_of(basket.mode))
    co_return rejected_as(Rejection::basket_refused,
                          phrase("A purchase cannot mix test and live money"));

  const BasketPayment earlier = payment.basket()
                                    ? *payment.basket()
                                    : BasketPayment{.basket = {}, .charged_at = order.ended_at};
  basket.is_held = pays_out(payment);
  basket.for_orders = {
      {}, counter_tender(payment), earlier.charged_at, earlier.exchanges + 1, earlier.is_season};
  basket.parts.push_back({BasketPart::Kind::tickets, tickets.order, given.amount, {}, tickets});
  plan.fee.minor += given.fee.minor;
  plan.given_tickets += given.lines.size();
  co_return plan;
}

Task<BasketPlan> plan_basket(Invocation call, BasketRequest request) {
  auto members = co_await basket_plan::named_orders(call, request);
  // The first order's buyer gets the mail.
  if (request.counter)
    std::ranges::stable_partition(members, [](const basket_plan::Member& each) {
      return !basket_plan::is_anonymous(*each.order.state);
    });
  const UserId buyer = members.front().order.state->buyer;
  members = co_await basket_plan::with_other_nights(call, std::move(members));
  auto plan = co_await basket_plan::with_orders(call, members);
  plan.buyer = buyer;
  if (const BasketTerms* terms = members.front().order.state->basket_terms();
      terms && terms->replaces) {
    auto exchange = co_await attempt(with_tickets(call, plan, *terms->replaces));
    if (!exchange) co_return at_field(exchange.error(), basket_plan::order_field(0));
    plan = *std::move(exchange);
  }
  plan = co_await basket_plan::with_gift_cards(call, std::move(plan), request.gift_cards);
  co_return basket_plan::with_remainder(call, std::move(plan), request.counter);
}

}  // namespace usher
