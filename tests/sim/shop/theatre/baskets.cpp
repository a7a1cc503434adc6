// Buying: baskets, seasons and gift cards.
#include "actors/market/baskets/gift_cards.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

Night& any_night(Shop& shop) {
  return shop.theatre.nights[shop.dice.below(shop.theatre.nights.size())];
}

Bill any_bill(Shop& shop, const Patron& patron, std::vector<Purchase*> orders) {
  Bill bill{std::move(orders)};
  bill.is_at_counter = patron.channel == Channel::box_office || shop.dice.one_in(10);
  bill.token = any_token(shop.dice);
  add_gift_cards(shop, bill);
  return bill;
}

// The same token is a second click, and another one ends the challenge.
Story pay_in_another_tab(Shop& shop, std::vector<Purchase*> orders) {
  Bill bill{std::move(orders)};
  if (shop.dice.one_in(2)) bill.token = "pm_challenge";
  shop.count("second basket during a challenge");
  return pay(shop, std::move(bill));
}

Story meanwhile(Shop& shop, const std::vector<Purchase*>& orders) {
  const std::size_t choice = shop.dice.below(6);
  if (choice < 2) return pay_in_another_tab(shop, orders);
  if (choice == 2) return drop(shop, orders);
  if (choice == 3 && shop.dice.one_in(2)) return cancel_night(shop, *orders.back()->night);
  return shop.client.sleep(0);
}

// The second attempt may leave an order out.
Story check_out(Shop& shop, const Patron& patron, std::vector<Purchase*> orders) {
  for (int tries = 0; tries < 2 && !orders.empty() && !orders.front()->is_paid(); ++tries) {
    if (tries > 0 && orders.size() > 1 && orders.back()->season.empty() && shop.dice.one_in(2))
      orders.pop_back();
    Bill bill = any_bill(shop, patron, orders);
    bill.during_challenge = [&shop, &orders] { return meanwhile(shop, orders); };
    co_await pay(shop, bill);
  }
  if (!orders.empty() && orders.front()->is_paid() && !orders.front()->season.empty())
    shop.count("season sold");
  co_return Done{};
}

Wish any_season(Shop& shop, Channel channel) {
  Wish wish{channel};
  wish.season = shop.dice.any_of(shop.theatre.seasons);
  const ShowId show = wish.season->shows.front();
  wish.wanted.items.push_back({seated, 1, false});
  if (shop.dice.one_in(2))
    wish.wanted.items[0].ticket = ticket_at(show, shop.dice.below(seat_count));
  return wish;
}

Story spend(Shop& shop, Patron& patron, Purchase& card) {
  std::vector<Purchase*> orders;
  const Wish wish = any_wish(shop, patron.channel, any_night(shop));
  co_await order(shop, patron, wish, orders);
  if (orders.empty()) co_return Done{};
  Bill bill{orders};
  bill.sources.push_back({&card, card.total * 2 / 3});
  bill.is_at_counter = patron.channel == Channel::box_office;
  co_return co_await pay(shop, bill);
}

// The card covers only one of them. Nobody else has its code yet, and nothing is refunded.
Story spend_thrice_at_once(Shop& shop, Patron& patron, Purchase& card) {
  co_await shop.client.both(spend(shop, patron, card),
                            shop.client.both(spend(shop, patron, card), spend(shop, patron, card)));
  shop.count("gift card raced");
  expect(shop, shop.theatre.balance(card) >= 0, "gift cards", card, "gave more than it holds");
  co_return Done{};
}

GiftCardOrder card_for(Shop& shop, const Patron& patron, Cents value) {
  GiftCardOrder wanted{shop.theatre.seller, {value}, shop.new_id<OrderId>().hex(), hold_ms};
  if (patron.channel == Channel::account) wanted.buyer = patron.id;
  wanted.contact = {.name = "Patron", .email = patron.email.text};
  return wanted;
}

}  // namespace

Story buy_basket(Shop& shop, Patron& patron) {
  std::vector<Purchase*> orders;
  for (std::size_t left = 1 + shop.dice.below(3); left > 0; --left) {
    const Wish wish = any_wish(shop, patron.channel, any_night(shop));
    co_await order(shop, patron, wish, orders);
  }
  co_return co_await check_out(shop, patron, orders);
}

Story buy_alone(Shop& shop, Patron& patron) {
  Wish wish = any_wish(shop, patron.channel, any_night(shop));
  wish.is_paid_at_once = patron.channel == Channel::box_office;
  std::vector<Purchase*> orders;
  co_await order(shop, patron, wish, orders);
  if (orders.empty()) co_return Done{};
  Purchase& placed = *orders.front();
  placed.is_at_counter = wish.is_paid_at_once;
  const auto finish = placed.is_at_counter ? await_end : pay_alone;
  co_return co_await finish(shop, placed);
}

Story buy_season(Shop& shop, Patron& patron) {
  if (shop.theatre.seasons.empty()) co_return Done{};
  const Wish wish = any_season(shop, patron.channel);
  std::vector<Purchase*> orders;
  co_await order(shop, patron, wish, orders);
  if (!orders.empty() && shop.dice.one_in(6)) {
    co_await pay_alone(shop, *orders.back());
    expect(shop, !orders.back()->is_paid(), "seasons", *orders.back(), "was paid alone");
  }
  co_return co_await check_out(shop, patron, orders);
}

// The patron and the box office ask for the same seat, in one season or in two that share a night.
Story race_for_season(Shop& shop, Patron& patron) {
  if (shop.theatre.seasons.empty()) co_return Done{};
  Wish own = any_season(shop, patron.channel);
  own.wanted.items[0].ticket = ticket_at(own.season->shows.front(), shop.dice.below(seat_count));
  Wish rival = own;
  rival.channel = Channel::box_office;
  rival.season = shop.dice.any_of(shop.theatre.seasons);
  std::vector<Purchase*> orders;
  std::vector<Purchase*> rivals;
  co_await shop.client.both(order(shop, patron, own, orders), order(shop, patron, rival, rivals));
  shop.count("season raced");
  co_await check_out(shop, patron, orders);
  Bill bill{rivals};
  bill.is_at_counter = true;
  if (rivals.empty()) co_return Done{};
  co_await pay(shop, bill);
  expect(shop, orders.empty() || !orders.front()->is_paid() || !rivals.front()->is_paid(),
         "seasons", *rivals.front(), "has the seat of its rival");
  co_return Done{};
}

Story buy_gift_card(Shop& shop, Patron& patron) {
  const bool is_raced = shop.dice.one_in(2);
  const Cents value = is_raced ? shop.dice.between(300, 1'000) : shop.dice.between(1'000, 9'000);
  const GiftCardOrder wanted = card_for(shop, patron, value);
  const bool is_at_counter = patron.channel == Channel::box_office;
  auto ordering = is_at_counter
                      ? shop.client.call(wanted.seller, sell_gift_card, wanted, Tender::cash)
                      : shop.client.call(patron.id, order_gift_card, wanted);
  const auto placed = co_await attempt(std::move(ordering));
  if (!placed) co_return Done{};
  shop.expect(shop.books.mode == PayoutMode::off, "gift cards", "a shop with payouts sold one");
  Purchase& card = enter(shop, patron, Purchase::Kind::gift_card, placed->id);
  card.buyer = placed->state.buyer;
  card.total = value;
  card.is_at_counter = is_at_counter;
  const auto finish = is_at_counter ? await_end : pay_alone;
  co_await finish(shop, card);
  if (!card.is_paid()) co_return Done{};
  if (is_raced) co_await spend_thrice_at_once(shop, patron, card);
  shop.theatre.shared_cards.push_back(&card);
  co_return Done{};
}

}  // namespace usher::sim::shop::theatre
