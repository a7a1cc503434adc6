// One attempt to pay a basket: the request and its repeats, the challenge, and the outcome.
#include <algorithm>

#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

struct Paying {
  Principal caller;
  BasketRequest request;
  BasketAttempt wanted;
};

Cents left_to_pay(const Bill& bill) {
  Cents left = 0;
  for (const Purchase* each : bill.orders) left += each->total;
  for (const Source& source : bill.sources) left -= source.amount;
  return std::max<Cents>(0, left);
}

// One night names its season. With `due`, no cancelled night is left out, and each gift card gives
// exactly the amount that the judge has chosen.
Paying request_for(const Shop& shop, const Purchase& basket, const Bill& bill) {
  Paying paying{
      bill.is_at_counter ? shop.theatre.seller : basket.buyer, {}, {basket.id, /*is_repeat=*/true}};
  paying.wanted.card = {{}, {}, bill.token, basket.buyer.text, Client::step_ms};
  if (bill.is_at_counter) paying.request.counter = Tender::cash;
  for (const Purchase* each : bill.orders) {
    if (each->season.empty() || each == each->season.front() || bill.orders.size() == 1)
      paying.request.orders.push_back({each->id, each->link_at});
    if (!each->season.empty()) paying.wanted.due = Money{basket.total};
  }
  for (const Source& source : bill.sources) {
    if (source.from->night) continue;
    paying.request.gift_cards.push_back({source.from->id, Money{source.amount}});
    paying.wanted.due = Money{basket.total};
  }
  return paying;
}

// Its sender does not repeat it after a failure.
Task<Done> pay_impatiently(Invocation call, BasketRequest request, BasketAttempt wanted) {
  co_await attempt(pay_basket(call, request, wanted));
  co_return Done{};
}

Story click(Shop& shop, Paying paying) {
  co_await attempt(shop.client.call(paying.caller, pay_impatiently, paying.request, paying.wanted));
  co_return Done{};
}

Story click_twice(Shop& shop, Paying paying) {
  shop.count("basket sent twice at once");
  co_await shop.client.both(click(shop, paying), click(shop, paying));
  co_await shop.client.sleep(Client::step_ms);  // until then a request may still open the basket
  co_return Done{};
}

// The patron passes it, fails it, walks away, or passes it in one tab and cancels in another.
Story meet_challenge(Shop& shop, Purchase& basket, const Bill& bill) {
  const PaymentId payment{basket.id.bytes()};
  note(shop, basket, "challenged");
  if (bill.during_challenge) co_await bill.during_challenge();
  co_await shop.client.sleep(shop.dice.between(0, 1'500));
  const std::size_t choice = shop.dice.below(12);
  if (choice == 0) {
    shop.count("basket abandoned");
    co_return Done{};
  }
  shop.bank.finish_challenge(payment, /*passes=*/choice > 2);
  const std::vector<Purchase*> itself(1, &basket);
  if (choice == 3) co_return co_await drop(shop, itself);
  const std::string reference = payment.hex();
  co_await attempt(
      shop.client.call(basket.buyer, request::webhook, reference, SyncTopic::payment, basket.id));
  co_return Done{};
}

Story expect_complete_orders(Shop& shop, const Purchase& basket) {
  for (const Purchase* each : basket.orders) {
    const auto order = co_await attempt(read(shop, each->id));
    expect(shop, order.value().state->captured_payment() || each->is_cancelled(), "baskets", basket,
           "was answered before its order " + each->id.hex() + " was paid");
  }
  co_return Done{};
}

Story send(Shop& shop, Purchase& basket, const Bill& bill, Paying paying) {
  const auto answer =
      co_await attempt(shop.client.call(paying.caller, pay_basket, paying.request, paying.wanted));
  const bool is_complete = answer && answer->state->status == Order::Status::complete;
  if (is_complete) co_await expect_complete_orders(shop, basket);
  if (answer && answer->state->challenged_payment()) co_await meet_challenge(shop, basket, bill);
  if (!answer) {
    const std::string why{name_of(std::get<Rejection>(answer.error().why))};
    note(shop, basket, "refused as " + why);
    shop.count("basket: " + why);
  }
  co_await await_end(shop, basket);
  expect(shop, basket.has_own_payment ? answer.has_value() : !is_complete, "baskets", basket,
         "has not ended as its buyer was told");
  if (!answer || !shop.dice.one_in(6)) co_return Done{};
  const auto again =
      co_await attempt(shop.client.call(paying.caller, pay_basket, paying.request, paying.wanted));
  expect(shop, again.has_value() == basket.has_own_payment, "baskets", basket,
         "gave a repeat another answer");
  shop.count("basket repeated");
  co_return Done{};
}

void judge_source(Shop& shop, const Purchase& basket, const Source& source) {
  Purchase& from = *source.from;
  if (!from.night) return shop.count("gift card used");
  note(shop, from, "has given " + std::to_string(source.amount) + " to " + basket.id.hex());
  for (const Place& place : from.places) {
    const bool is_gone =
        place.is_used || place.is_refunded || (place.resale && place.resale->is_paid());
    if (std::ranges::contains(source.tickets, place.ticket))
      expect(shop, !is_gone && from.exchange_of(place) == &source, "exchanges", basket,
             "took a ticket that was used or gone");
  }
}

}  // namespace

std::string any_token(Dice& dice) {
  const std::vector<std::string> tokens{"pm_visa",      "pm_visa",      "pm_visa",
                                        "pm_visa",      "pm_declined",  "pm_processing",
                                        "pm_challenge", "pm_challenge", "pm_challenge"};
  return dice.any_of(tokens);
}

// Other patrons may be spending the same cards. They never cover a whole season, for which `due`
// would then be zero with or without a cancelled night.
void add_gift_cards(Shop& shop, Bill& bill) {
  const bool is_season = !bill.orders.front()->season.empty();
  const std::vector<Purchase*>& cards = shop.theatre.shared_cards;
  for (int i = 0; i < 2 && !cards.empty() && !shop.dice.one_in(3); ++i) {
    Purchase* card = shop.dice.any_of(cards);
    const Cents most =
        std::min(shop.theatre.balance(*card), left_to_pay(bill) - (is_season ? 1 : 0));
    if (most <= 0 || std::ranges::contains(bill.sources, card, &Source::from)) continue;
    bill.sources.push_back({card, shop.dice.one_in(3) ? most : shop.dice.between(1, most)});
  }
}

// The remainder decides whose money the orders are paid with, unless exchanged tickets cover them.
Purchase& enter_basket(Shop& shop, Patron& patron, const Bill& bill) {
  const auto id = shop.new_id<OrderId>(static_cast<Slot>(shop.dice.bits()));
  Purchase& basket = enter(shop, patron, Purchase::Kind::basket, id);
  basket.orders = bill.orders;
  basket.sources = bill.sources;
  basket.total = left_to_pay(bill);
  basket.is_at_counter = bill.is_at_counter && basket.total > 0;
  basket.is_counter_money = bill.is_at_counter;
  std::string text = "of " + std::to_string(basket.total) +
                     (bill.is_at_counter ? " in cash" : " with " + bill.token);
  for (Purchase* each : bill.orders) {
    each->baskets.push_back(&basket);
    text += ", for " + each->id.hex();
  }
  for (const Source& source : bill.sources) {
    source.from->baskets.push_back(&basket);
    if (source.from->night && basket.total == 0)
      basket.is_counter_money = source.from->has_counter_money();
    text += ", with " + std::to_string(source.amount) + " from " + source.from->id.hex();
  }
  note(shop, basket, text);
  return basket;
}

std::vector<const Purchase*> disputed_origins(const Purchase& purchase) {
  std::vector<const Purchase*> all = purchase.origins();
  std::erase_if(all, [](const Purchase* each) { return !each->is_disputed; });
  return all;
}

void judge_basket(Shop& shop, Purchase& basket, const std::vector<const Purchase*>& was_disputed) {
  if (!basket.has_own_payment) return;
  expect(shop, std::ranges::none_of(was_disputed, &Purchase::is_disputed), "disputed sources",
         basket, "took value from a charge that is disputed");
  for (Purchase* each : basket.orders) {
    each->paid_at = basket.paid_at;
    expect(shop, !each->has_own_payment && each->paying_basket() == &basket, "baskets", *each,
           "was paid twice");
  }
  for (const Source& source : basket.sources) judge_source(shop, basket, source);
  shop.count(basket.is_at_counter ? "basket paid in cash"
             : basket.charge      ? "basket charged"
                                  : "basket without a charge");
}

Story pay(Shop& shop, Bill bill) {
  Purchase& basket = enter_basket(shop, *bill.orders.front()->patron, bill);
  basket.buyer = bill.orders.front()->buyer;
  const auto was_disputed = disputed_origins(basket);
  const Paying paying = request_for(shop, basket, bill);
  if (bill.token != "pm_challenge" && shop.dice.one_in(6)) {
    co_await click_twice(shop, paying);
    co_await await_end(shop, basket);
  } else {
    co_await send(shop, basket, bill, paying);
  }
  judge_basket(shop, basket, was_disputed);
  co_return Done{};
}

}  // namespace usher::sim::shop::theatre
