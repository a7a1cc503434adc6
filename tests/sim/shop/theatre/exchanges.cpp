// Giving tickets up: for other ones, for money or for a gift card.
#include <algorithm>

#include "actors/market/baskets/gift_card_code.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

WantedSurrender any_surrender(Shop& shop, const Purchase& old) {
  const bool by_staff = old.patron->channel == Channel::box_office || shop.dice.one_in(6);
  return {{old.id, old.link_at}, {}, by_staff, by_staff && shop.dice.one_in(2)};
}

// Without named tickets, it has all that the order has not given up or had refunded.
Source source_of(Purchase& old, const WantedSurrender& wanted, Cents fee) {
  Source source{&old, 0, {}, wanted.waives_fee ? 0 : fee};
  for (const Place& place : old.places) {
    if (wanted.tickets.empty() ? place.is_refunded || old.exchange_of(place)
                               : !std::ranges::contains(wanted.tickets, place.ticket))
      continue;
    source.tickets.push_back(place.ticket);
    source.amount += place.price - source.fee;
  }
  return source;
}

Story cancel_and_wait(Shop& shop, Night& night) {
  const bool was_cancelled = night.is_cancelled;
  co_await cancel_night(shop, night);
  if (night.is_cancelled == was_cancelled) co_return Done{};
  shop.count("cancellation races an exchange");
  co_return co_await shop.client.sleep(700);
}

Story disturb_exchange(Shop& shop, Purchase& old, Place& place) {
  const std::size_t choice = shop.dice.below(6);
  if (choice == 0) return admit(shop, old, place);
  if (choice == 1) return refund(shop, old, place, shop.dice.one_in(2));
  return choice < 5 ? cancel_and_wait(shop, *old.night) : shop.client.sleep(0);
}

Story pay_with_rival(Shop& shop, Bill bill, Purchase& old, Place& place) {
  if (bill.token == "pm_challenge") {
    bill.during_challenge = [&] { return disturb_exchange(shop, old, place); };
    co_return co_await pay(shop, bill);
  }
  if (!shop.dice.one_in(3)) co_return co_await pay(shop, bill);
  Story rival = shop.dice.one_in(2) ? admit(shop, old, place) : refund(shop, old, place, false);
  co_await shop.client.both(pay(shop, bill), std::move(rival));
  shop.count("exchange raced");
  co_return Done{};
}

void count_exchange(Shop& shop, const Purchase& old, const Purchase& replacement, Cents credit) {
  if (!replacement.is_paid()) return;
  shop.count(replacement.total > credit ? "exchanged for a dearer ticket"
                                        : "exchanged for a cheaper ticket");
  const Purchase* earlier = old.paying_basket();
  if (earlier && !earlier->sources.empty() && earlier->sources.front().from->night)
    shop.count("exchanged again");
}

// A season goes back with all its nights, and with what has replaced them.
Bill bill_for_return(const Shop& shop, Purchase& named, const WantedSurrender& wanted) {
  std::vector<Purchase*> orders;
  if (named.season.empty() || !wanted.tickets.empty()) {
    orders.push_back(&named);
  } else {
    for (Purchase* night : named.season) {
      orders.push_back(night);
      for (Purchase* later : night->replacements()) orders.push_back(later);
    }
  }
  Bill bill;
  for (Purchase* each : orders)
    if (Source source = source_of(*each, wanted, return_fee);
        !source.tickets.empty() && each->is_paid() && shop.theatre.returned(*each).lost == 0)
      bill.sources.push_back(std::move(source));
  return bill;
}

// A night is left out if the cancellation of its show has reached it.
Story forget_omitted_nights(Shop& shop, Purchase& basket) {
  const auto opened = co_await attempt(read(shop, basket.id));
  if (!opened) co_return Done{};
  const auto& parts = opened->state->basket.value().parts;
  std::erase_if(basket.sources, [&](const Source& source) {
    return source.from->is_cancelled() &&
           !std::ranges::contains(parts, source.from->id, &BasketPart::order);
  });
  co_return Done{};
}

void enter_credit(Shop& shop, Purchase& basket, const std::string& secret) {
  const OrderId id = gift_card_id(gift_card_code(secret)).value();
  Purchase& card = enter(shop, *basket.patron, Purchase::Kind::gift_card, id);
  for (const Source& source : basket.sources) {
    card.total += source.amount;
    basket.is_counter_money = source.from->has_counter_money();
  }
  card.baskets.push_back(&basket);
  basket.orders.push_back(&card);
  note(shop, card, "of " + std::to_string(card.total) + " as credit");
  if (!card.is_paid()) return;
  shop.theatre.shared_cards.push_back(&card);
  shop.count("returned for credit");
}

}  // namespace

Story exchange(Shop& shop, Patron& patron) {
  Purchase* old = any_valid_order(shop, patron);
  if (!old) co_return co_await buy_basket(shop, patron);
  Place& place = any_valid_place(shop, *old);
  WantedSurrender wanted = any_surrender(shop, *old);
  wanted.tickets.push_back(place.ticket);
  const Source source = source_of(*old, wanted, exchange_fee);
  const Night& night = shop.theatre.nights[shop.dice.below(shop.theatre.nights.size())];
  Wish wish = any_wish(shop, wanted.by_staff ? Channel::box_office : patron.channel, night);
  wish.wanted.items.front().quantity = shop.dice.one_in(4) ? 2 : 1;
  wish.exchange = wanted;
  std::vector<Purchase*> orders;
  co_await order(shop, patron, wish, orders);
  if (orders.empty()) co_return Done{};
  Purchase& replacement = *orders.front();
  replacement.season = old->season;
  note(shop, *old, "offers " + place.ticket.hex());

  Bill bill{orders};
  bill.sources.push_back(source);
  bill.is_at_counter = wanted.by_staff;
  bill.token = shop.dice.one_in(4) ? "pm_challenge" : any_token(shop.dice);
  add_gift_cards(shop, bill);
  co_await pay_with_rival(shop, bill, *old, place);
  expect(shop, !replacement.is_paid() || !(place.is_used || place.is_refunded), "exchanges", *old,
         "has exchanged a ticket that was also used or refunded");
  count_exchange(shop, *old, replacement, source.amount);
  if (replacement.is_paid() && old->charge && shop.dice.one_in(2))
    co_await open_dispute(shop, *old);
  co_return Done{};
}

Story give_tickets_back(Shop& shop, Patron& patron) {
  Purchase* old = any_valid_order(shop, patron);
  if (!old) co_return Done{};
  WantedReturn wanted{any_surrender(shop, *old), {}};
  if (shop.dice.one_in(3)) wanted.from.tickets.push_back(any_valid_place(shop, *old).ticket);
  if (shop.books.mode == PayoutMode::off && !shop.dice.one_in(3))
    wanted.card_secret = shop.new_id<OrderId>().hex();
  Purchase& basket = enter_basket(shop, patron, bill_for_return(shop, *old, wanted.from));
  wanted.attempt = {basket.id, /*is_repeat=*/true};
  const auto was_disputed = disputed_origins(basket);
  const UserId caller = wanted.from.by_staff ? shop.theatre.seller : old->buyer;
  const auto answer = co_await attempt(shop.client.call(caller, return_tickets, wanted));
  co_await await_end(shop, basket);
  co_await forget_omitted_nights(shop, basket);
  expect(shop, answer.has_value() == basket.is_paid(), "baskets", basket,
         "has not ended as its buyer was told");
  if (wanted.card_secret) enter_credit(shop, basket, *wanted.card_secret);
  judge_basket(shop, basket, was_disputed);
  if (!basket.is_paid() || old->season.empty()) co_return Done{};
  expect(shop, wanted.from.tickets.empty() || wanted.from.by_staff, "seasons", *old,
         "was returned without the rest of its season");
  if (wanted.from.tickets.empty()) shop.count("season returned");
  co_return Done{};
}

}  // namespace usher::sim::shop::theatre
