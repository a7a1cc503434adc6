#include "actors/market/mail/basket_mail.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/mail/letter.hpp"
#include "actors/market/mail/recipient.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/parts.hpp"

namespace usher {
namespace basket_mail {
namespace {

class BasketLetter : Letter {
 public:
  using Letter::Letter;

  [[nodiscard]] MailText confirmation() const {
    const BasketNow& basket = details_.basket;
    std::string body = line(
        "Your order is confirmed: {count, plural, one {# ticket} other {# tickets}}, total "
        "{amount}.");
    if (basket.is_exchange)
      body += line("The tickets that you gave in exchange are no longer valid.");
    if (!basket.credit.empty()) body += line("They were credited with {text}.", basket.credit);
    if (!basket.fee.empty())
      body += line("The exchange fee of {text} is already deducted.", basket.fee);
    if (!basket.from_gift_cards.empty())
      body += line("Gift cards have paid {text} of it.", basket.from_gift_cards);
    if (!basket.remainder.empty() && (basket.is_exchange || !basket.from_gift_cards.empty()))
      body += line("You have paid the remaining {text}.", basket.remainder);
    if (!basket.excess.empty())
      body +=
          request_.is_counter_money
              ? line("The box office pays you back the difference of {text}.", basket.excess)
              : line("The difference of {text} goes back the way that you paid.", basket.excess);
    if (details_.has_pdf)
      body +=
          line("Show the code in the attached PDF at the door, and keep it private until then.");
    for (const BasketNow::Order& order : basket.orders) body += '\n' + lines_of(order);
    if (!details_.guest_page.empty())
      body += '\n' + line("These links open your orders without an account. Keep them private.");
    return {say("{count, plural, one {Your ticket} other {Your tickets}}: {title}"), body};
  }

  [[nodiscard]] MailText gift_card() const {
    const BasketNow& basket = details_.basket;
    std::string origin;
    if (basket.is_exchange)
      origin =
          line("This gift card is for the tickets that you returned, which are no longer valid.");
    if (!basket.fee.empty())
      origin += line("The return fee of {text} is already deducted.", basket.fee);
    return {
        say("Your gift card for {amount}"),
        line("Your gift card for {amount} is attached. Whoever has its code can spend it, so "
             "keep it private. It does not expire, and can be spent in parts.") +
            origin + line("The link shows its code and its balance:") +
            url(details_.guest_page.empty() ? "/orders/" + request_.about : details_.guest_page)};
  }

 private:
  [[nodiscard]] std::string lines_of(const BasketNow::Order& order) const {
    const Occasion& show = order.occasion;
    std::string text =
        one_line(show.title) + '\n' +
        line("When: {text}", language_.time_at_venue(show.starts_at, show.time_zone));
    if (!show.venue.empty()) text += line("Where: {text}", one_line(show.place()));
    for (const std::string& seat : order.seats) text += "- " + one_line(seat) + '\n';
    if (order.is_cancelled)
      text += line("The show is cancelled, and its tickets are no longer valid.");
    return text + line("The order number is {text}.", OrderNumber::of(order.id).text()) + '\n' +
           details_.public_url + order.page + '\n';
  }
};

Task<Seen<Order>> paid_order(Invocation call, OrderId id) {
  auto order = co_await call.market.orders.get(id, call.deadline());
  if (order.state->has_ended()) co_return order;
  co_await follow_baskets(call, id);
  co_return co_await call.market.orders.get(id, call.deadline());
}

// Its page, or empty if the order is no longer the recipient's.
Task<std::string> page_of(Invocation call, MailRequest request, Email recipient, OrderId id,
                          UserId buyer) {
  if (!order_of_guest(buyer) && buyer == request.to) co_return "/orders/" + id.hex();
  request.to = std::move(buyer);
  const auto own = co_await attempt(recipient_of(call, request, std::nullopt));
  if (!own && !is(own.error(), Rejection::not_found)) co_return std::unexpected{own.error()};
  if (!own || own->name != recipient) co_return std::string{};
  co_return own->guest_page.empty() ? "/orders/" + id.hex() : own->guest_page;
}

BasketNow sums_of(const Basket& basket, const Currency& currency, const Language& language) {
  const auto unless_zero = [&](Money sum) {
    return sum == Money{} ? "" : language.amount(sum, currency);
  };
  return {{},
          basket.for_orders.exchanges > 0,
          unless_zero(basket.sum_of(BasketPart::Kind::gift_card)),
          unless_zero(basket.excess()),
          unless_zero(basket.sum_of(BasketPart::Kind::tickets)),
          unless_zero(basket.remainder())};
}

}  // namespace
}  // namespace basket_mail

Task<std::string> fee_text(Invocation call, OrderId basket, Currency currency, Language language) {
  const auto paid = co_await call.market.orders.get(basket, call.deadline());
  Money fee;
  for (const BasketPart& part : paid.state->basket.value().parts) {
    if (part.kind != BasketPart::Kind::tickets) continue;
    const auto old = co_await call.market.orders.get(part.order, call.deadline());
    if (const Contribution* given = find_contribution(*old.state, basket))
      fee.minor += given->fee.minor;
  }
  co_return fee == Money{} ? "" : language.amount(fee, currency);
}

Task<MailFacts> facts_of_basket(Invocation call, MailRequest request, Seen<Order> paid,
                                Currency currency, Language language) {
  const Basket& basket = paid.state->basket.value();
  const auto recipient = co_await recipient_of(call, request, std::nullopt);
  MailFacts facts;
  facts.basket = basket_mail::sums_of(basket, currency, language);
  if (facts.basket.is_exchange)
    facts.basket.fee =
        co_await fee_text(call, OrderId::parse(request.about).value(), currency, language);
  facts.order.is_test = books_of(basket.mode) != PaymentMode::live;
  facts.order.is_at_counter = basket.for_orders.counter.has_value();
  for (const BasketPart& part : basket.parts) {
    if (part.kind != BasketPart::Kind::order) continue;
    const auto order = co_await basket_mail::paid_order(call, part.order);
    auto page = co_await basket_mail::page_of(call, request, recipient.name, part.order,
                                              order.state->buyer);
    if (page.empty()) continue;
    const auto show = co_await show_summary(call, order.state->clearer());
    facts.basket.orders.push_back({part.order, show.occasion, seats_of(*order.state, language),
                                   std::move(page), show.is_cancelled});
    if (basket.tickets > mailed_basket_tickets_max || show.is_cancelled) continue;
    const Invocation as_buyer{call.market, order.state->buyer, call.step_ms};
    const auto pages =
        co_await attempt(printable_tickets(as_buyer, part.order, currency, language));
    if (!pages && std::holds_alternative<Failure>(pages.error().why))
      co_return std::unexpected{pages.error()};
    if (pages) facts.tickets.insert(facts.tickets.end(), pages->begin(), pages->end());
  }
  std::ranges::stable_sort(facts.basket.orders, {},
                           [](const BasketNow::Order& each) { return each.occasion.starts_at; });
  std::ranges::stable_sort(facts.tickets, {}, &PrintedTicket::day);
  co_return facts;
}

MailText basket_text(const MailRequest& request, const MailDetails& details) {
  const basket_mail::BasketLetter letter{request, details};
  return request.kind == MailKind::gift_card ? letter.gift_card() : letter.confirmation();
}

}  // namespace usher
