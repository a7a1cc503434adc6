// Placing orders with an account, as a guest and at the box office, and paying one alone.
#include <algorithm>

#include "actors/market/baskets/seasons.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

struct Ordering {
  Wish wish;
  UserId seller;
  Contact contact;
  OnceKey key;
  OrderId purchase;  // of a season
};

Task<OrderId> place_season(Invocation call, Ordering ordering, SeasonOrder wanted) {
  const auto dates =
      co_await usher::read_season(call, ordering.seller, ordering.wish.season.value().id);
  wanted.checkout.once.key.reset();
  wanted.counted_as.assign(dates.shows.size(), UserId{ordering.contact.email});
  const auto last = co_await order_season(call, dates, wanted);
  co_return last.id;
}

// As the routes do.
Task<OrderId> place(Invocation call, Ordering ordering) {
  const Wish& wish = ordering.wish;
  Checkout checkout{wish.wanted, hold_ms, {ordering.key, call.deadline()}};
  std::optional<AtCounter> counter;
  if (wish.channel == Channel::guest) {
    checkout.guest = GuestDetails{ordering.contact, {"de", {"theatre"}}, {ordering.contact.email}};
    checkout.standing = {CallerStanding::Kind::unproved, {"theatre"}, call.user()};
  } else if (wish.channel == Channel::box_office) {
    counter = AtCounter{{Tender::cash, call.user()}, PaymentMode::live, ordering.contact};
    if (!wish.is_paid_at_once) checkout.wanted.additions.basket_terms = BasketTerms{true};
  }
  if (wish.season) {
    const SeasonOrder wanted{ordering.purchase, /*is_repeat=*/true, checkout, {}, counter};
    co_return co_await place_season(call, ordering, wanted);
  }
  if (wish.exchange) {
    const auto exchange = co_await as_exchange(call, checkout, *wish.exchange);
    checkout = exchange.checkout;
    if (counter) counter->contact = exchange.contact;
  }
  auto placing = counter ? sell_at_counter(call, checkout, *counter) : place_order(call, checkout);
  const auto placed = co_await std::move(placing);
  co_return placed.id;
}

Principal orderer(Shop& shop, const Patron& patron, Channel channel) {
  if (channel == Channel::box_office) return shop.theatre.seller;
  if (channel == Channel::account) return patron.id;
  return UserId{std::string{visitor_prefix} + shop.new_id<OrderId>().hex()};
}

Night& night_of(Theatre& theatre, const ShowId& show) {
  return *std::ranges::find(theatre.nights, show, &Night::id);
}

// The season's price is spread in proportion to the single prices, in the order of the shows' IDs.
Cents price_in(Theatre& theatre, const usher::Season& season, const Night& night) {
  Cents before = 0;
  Cents all = 0;
  for (const ShowId& show : season.shows) {
    if (show == night.id) before = all;
    all += night_of(theatre, show).prices.at(seated);
  }
  const Cents price = season.prices.front().price.minor;
  return price * (before + night.prices.at(seated)) / all - price * before / all;
}

// The shop chooses the places. Their prices are the ones that the seller set.
Purchase& enter_tickets(Shop& shop, Patron& patron, const Wish& wish, const OrderId& id,
                        const Order::State& placed) {
  Purchase& order = enter(shop, patron, Purchase::Kind::tickets, id);
  order.buyer = placed.buyer;
  if (placed.guest) order.link_at = placed.guest->link_at;
  order.night = &night_of(shop.theatre, placed.show.value().id);
  std::string text = "placed with";
  for (const OrderedSeat& seat : placed.show.value().seats) {
    const Cents price = wish.season ? price_in(shop.theatre, *wish.season, *order.night)
                                    : order.night->prices.at(seat.category);
    order.places.push_back({seat.ticket, price});
    order.total += price;
    text += " " + std::to_string(price) + " for " + seat.ticket.hex();
  }
  note(shop, order, text);
  return order;
}

std::set<std::uint64_t> seats_in(const Purchase& order) {
  std::set<std::uint64_t> seats;
  for (const Place& each : order.places)
    seats.insert(place_of(order.night->id, each.ticket).value());
  return seats;
}

void join_nights(Shop& shop, const usher::Season& season, const std::vector<Purchase*>& nights) {
  for (Purchase* night : nights) {
    night->season = nights;
    expect(shop, nights.size() == season.shows.size() && seats_in(*night) == seats_in(*nights[0]),
           "seasons", *night, "is not one of the same seats on every night");
  }
}

}  // namespace

Purchase& enter(Shop& shop, Patron& patron, Purchase::Kind kind, const OrderId& id) {
  const Purchase purchase{kind, id, &patron, patron.id, shop.theatre.seller};
  return *patron.purchases.emplace_back(
      &shop.theatre.purchases.emplace(id, purchase).first->second);
}

Wish any_wish(Shop& shop, Channel channel, const Night& night) {
  const WantedItem item{shop.dice.one_in(3) ? seated : standing, 1 + shop.dice.below(2), false};
  return {channel, {night.id, {item}}};
}

Story order(Shop& shop, Patron& patron, Wish wish, std::vector<Purchase*>& orders) {
  const Ordering ordering{wish, shop.theatre.seller,
                          Contact{.name = "Patron", .email = patron.email.text}, shop.new_key(),
                          shop.new_id<OrderId>()};
  const Principal caller = orderer(shop, patron, wish.channel);
  const auto id = co_await attempt(shop.client.call(caller, place, ordering));
  if (!id) co_return Done{};
  const auto last = co_await attempt(read(shop, *id));
  const SeasonNight* season = last.value().state->season();
  std::vector<Purchase*> placed;
  for (std::size_t i = 0; season && i + 1 < season->nights.size(); ++i) {
    const auto night = co_await attempt(read(shop, season->nights[i]));
    placed.push_back(&enter_tickets(shop, patron, wish, season->nights[i], *night.value().state));
  }
  placed.push_back(&enter_tickets(shop, patron, wish, *id, *last->state));
  if (wish.season) join_nights(shop, *wish.season, placed);
  orders.insert(orders.end(), placed.begin(), placed.end());
  co_return Done{};
}

Story await_end(Shop& shop, Purchase& purchase) {
  auto order = co_await attempt(read(shop, purchase.id));
  while (order && !order->state->has_ended()) {
    co_await shop.client.sleep(400);
    order = co_await attempt(read(shop, purchase.id));
  }
  const Order::Payment* paid = order ? order->state->captured_payment() : nullptr;
  purchase.has_own_payment = paid && !paid->basket();
  purchase.charge.reset();
  if (!purchase.has_own_payment) co_return Done{};
  if (!shop.restored) purchase.paid_at = shop.now();
  if (shop.bank.captured_at.contains(paid->id)) purchase.charge = paid->id;
  const Cents charged = purchase.charge ? shop.bank.ledger.at(paid->id).intent.amount.minor : 0;
  note(shop, purchase, "paid, with a charge of " + std::to_string(charged));
  expect(shop, charged == (purchase.is_at_counter ? 0 : purchase.total), "charges", purchase,
         "was not charged " + std::to_string(purchase.total));
  co_return Done{};
}

Story drop(Shop& shop, std::vector<Purchase*> orders) {
  for (const Purchase* each : orders) {
    const Order::Command cancel = Order::Cancel{each->buyer};
    co_await attempt(shop.client.call(each->buyer, request::change_order, each->id, cancel));
  }
  co_return Done{};
}

Story pay_alone(Shop& shop, Purchase& purchase) {
  const PaymentAttempt wanted{purchase.id, shop.new_id<PaymentId>(purchase.id.slot()), "pm_visa",
                              purchase.buyer.text, Client::step_ms};
  const std::optional<OnceKey> no_key;
  const std::vector<Purchase*> itself(1, &purchase);
  const auto paid = co_await attempt(shop.client.call(purchase.buyer, pay_once, wanted, no_key));
  if (!paid) co_await drop(shop, itself);
  co_return co_await await_end(shop, purchase);
}

}  // namespace usher::sim::shop::theatre
