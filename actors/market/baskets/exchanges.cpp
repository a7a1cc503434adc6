#include "actors/market/baskets/exchanges.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "actors/market/baskets/gift_cards.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/ledger/books.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/parts.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {
namespace exchanges {
namespace {

Task<Seen<Order>> order_to_surrender(Invocation call, WantedSurrender wanted) {
  auto order = co_await current_order(call, wanted.order.id);
  const UserId seller = order.state->show ? order.state->show->seller : UserId{};
  if (wanted.by_staff)
    co_await authorise(call, Action::sell_at_counter, seller);
  else
    co_await check_buyer(call.caller, wanted.order, *order.state);
  if (!order.state->show || !order.state->captured_payment())
    co_return rejected_as(Rejection::not_returnable,
                          phrase("Only a paid order for a show can be exchanged"));
  co_return order;
}

SurrenderedTickets surrender_of(const OrderId& id, const Order::State& order,
                                const WantedSurrender& wanted, Surrender reason) {
  return {id,     order.buyer,     order.guest.value_or(OnlineGuest{}).link_at, wanted.tickets,
          reason, wanted.by_staff, wanted.by_staff && wanted.waives_fee};
}

// The first new ticket takes the answers of the first old one, and so on.
std::vector<GivenAnswer> carried_answers(const Order::State& old,
                                         const std::vector<TicketId>& tickets,
                                         const std::vector<Question>& asked, std::uint64_t places) {
  std::vector<GivenAnswer> carried;
  for (GivenAnswer answer : old.answers.value_or(Answers{}).given) {
    const auto question = std::ranges::find(asked, answer.question, &Question::id);
    if (question == asked.end() || question->is_per_ticket != answer.ticket.has_value() ||
        question->kind != old.answers->find_question(answer.question)->kind ||
        (!question->options.empty() && !std::ranges::contains(question->options, answer.value)))
      continue;
    if (answer.ticket) {
      const auto given =
          std::ranges::find(tickets, old.show.value().seats.at(*answer.ticket).ticket);
      answer.ticket = static_cast<std::uint64_t>(given - tickets.begin());
      if (given == tickets.end() || *answer.ticket >= places) continue;
    }
    carried.push_back(std::move(answer));
  }
  return carried;
}

// A basket may have other orders beside a season, so this starts from the nights.
Task<std::vector<OrderRow>> orders_of_season(Invocation call, OrderId named, Seen<Order> order) {
  const auto first = co_await order_before_exchanges(call, named, order);
  std::vector<OrderRow> orders;
  for (const OrderId& id : first.state.season()->nights) {
    const auto night = co_await current_order(call, id);
    if (!night.state->captured_payment()) continue;
    orders.push_back({id, night.version, *night.state});
    const auto later = co_await replacements_of(call, night);
    orders.insert(orders.end(), later.begin(), later.end());
  }
  co_return orders;
}

bool has_tickets_left(const Order::State& order) {
  return order.show && !order.is_called_off && order.returned_tickets() < order.places();
}

// A guest's link opens one night, but all of them are mailed to one address.
bool is_of_buyer(const Order::State& night, const Order::State& named) {
  if (!order_of_guest(night.buyer) || !order_of_guest(named.buyer))
    return night.buyer == named.buyer;
  return night.contact.value_or(Contact{}).email == named.contact.value_or(Contact{}).email;
}

Task<BasketPlan> plan_return(Invocation call, WantedSurrender wanted, Seen<Order> order) {
  const Order::State& named = *order.state;
  const BasketPayment* paid = named.captured_payment()->basket();
  BasketPlan plan = empty_plan(call, named);
  if (!paid || !paid->is_season || !wanted.tickets.empty()) {
    const auto tickets = surrender_of(wanted.order.id, named, wanted, Surrender::ticket_return);
    co_return co_await with_tickets(call, plan, tickets);
  }
  const auto nights = co_await orders_of_season(call, wanted.order.id, order);
  for (const OrderRow& night : nights) {
    if (const SeasonNight* season = night.state.season()) plan.title = season->name;
    if (!has_tickets_left(night.state)) continue;
    if (!wanted.by_staff && !is_of_buyer(night.state, named))
      co_return rejected_as(Rejection::not_returnable,
                            phrase("A season can only be returned whole"));
    const auto tickets = surrender_of(night.id, night.state, wanted, Surrender::season_return);
    plan = co_await with_tickets(call, plan, tickets);
  }
  if (plan.basket.parts.empty())
    co_return rejected_as(Rejection::not_returnable, phrase("The order has no valid tickets"));
  co_return plan;
}

Task<BasketPlan> with_credit(Invocation call, BasketPlan plan, Seen<Order> order,
                             WantedReturn wanted) {
  const Order::State& old = *order.state;
  if (plan.basket.excess() == Money{})
    co_return rejected_as(Rejection::not_returnable,
                          phrase("Nothing is left of these tickets for a gift card"));
  GiftCardOrder credit{plan.basket.seller, plan.basket.excess(), wanted.card_secret.value(),
                       2 * Basket::preparing_ms_max};
  if (!order_of_guest(old.buyer)) credit.buyer = old.buyer;
  credit.contact = old.contact.value_or(Contact{});
  credit.guest.language = old.guest.value_or(OnlineGuest{}).language;
  // Staff see its code only if they have sold the tickets. Otherwise it is mailed to the buyer.
  credit.by_staff = wanted.from.by_staff && old.is_from_box_office();
  const auto card = co_await order_gift_card(call, credit);
  if (card.state.total() != credit.value)
    co_return rejected_as(Rejection::basket_refused,
                          phrase("The value of your tickets has changed. Nothing was charged"));
  plan.basket.for_orders.is_season = false;
  plan.basket.parts.push_back({BasketPart::Kind::order, card.id, credit.value, card.state.buyer});
  co_return plan;
}

}  // namespace
}  // namespace exchanges

Task<ExchangeCheckout> as_exchange(Invocation call, Checkout checkout, WantedSurrender wanted) {
  const auto order = co_await exchanges::order_to_surrender(call, wanted);
  const Order::State& old = *order.state;
  const auto tickets = exchanges::surrender_of(wanted.order.id, old, wanted, Surrender::exchange);
  OrderRequest& request = checkout.wanted;
  request.show = request.show_id();
  const auto show = co_await show_summary(call, *request.show);
  BasketPlan plan = empty_plan(call, old);
  plan.basket.seller = show.seller;
  co_await with_tickets(call, plan, tickets);

  OrderAdditions& additions = request.additions;
  if (additions.pay_later)
    co_return rejected_as(Rejection::basket_refused, phrase("An exchange must be paid at once"));
  additions.basket_terms = BasketTerms{wanted.by_staff, std::nullopt, tickets};
  if (additions.answers.given.empty())
    additions.answers.given =
        exchanges::carried_answers(old, wanted.tickets, show.questions, request.places());
  if (old.guest) additions.language = old.guest->language;
  ExchangeCheckout exchange{{}, old.contact.value_or(Contact{})};
  if (!order_of_guest(old.buyer)) {
    checkout.buyer = old.buyer;
    additions.contact = exchange.contact;
  }
  exchange.checkout = std::move(checkout);
  co_return exchange;
}

Task<BasketPlan> quote_return(Invocation call, WantedSurrender wanted) {
  const auto order = co_await exchanges::order_to_surrender(call, wanted);
  auto plan = co_await exchanges::plan_return(call, wanted, order);
  co_return plan;
}

Task<Seen<Order>> return_tickets(Invocation call, WantedReturn wanted) {
  const auto order = co_await exchanges::order_to_surrender(call, wanted.from);
  auto basket = co_await earlier_basket(call, wanted.attempt);
  if (!basket) {
    auto plan = co_await exchanges::plan_return(call, wanted.from, order);
    if (wanted.card_secret) plan = co_await exchanges::with_credit(call, plan, order, wanted);
    basket = co_await open_basket(call, wanted.attempt.id, plan);
  }
  co_return co_await run_basket(call, *basket, wanted.attempt);
}

// All orders are tried, also after one has refused.
Task<Seen<Order>> refund_basket(Invocation call, OrderId id, RefundId refund) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  if (!call.caller.is_operator) co_await authorise(call, Action::refund_sale, sale.seller);
  if (!sale.order.state->basket) co_return rejected_as(Rejection::not_found);
  if (!sale.order.state->captured_payment()) co_return rejected_as(Rejection::order_not_paid);
  RefundRequest request{refund, sale.seller, {}, /*relist=*/true};
  if (call.caller.is_operator) request.seller.reset();
  std::optional<Refusal> refusal;
  const auto orders = co_await orders_bought_by(call, id);
  for (const OrderRow& order : orders) {
    const auto refunded = co_await attempt(refund_order(call, order.id, request));
    if (!refunded && !refusal) refusal = refunded.error();
    co_await attempt(follow_baskets(call, order.id));
  }
  if (refusal) co_return std::unexpected{*refusal};
  co_return co_await current_order(call, id);
}

}  // namespace usher
