// The theatre's accounts, nights and seasons.
#include <algorithm>

#include "actors/market/baskets/seasons.hpp"
#include "actors/market/venues/venue_records.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

constexpr std::size_t night_count = 5;
constexpr std::ptrdiff_t cancelled_nights_max = 2;
constexpr DurationMs cancels_after_ms = 14'000;
constexpr DurationMs starts_after_ms = 80'000;  // after the trading, and before the first audit

Task<Venue::State> offer_gift_cards(Invocation call) {
  return change_venue(call, call.user(), Venue::OfferGiftCards{true});
}

Person new_person(Shop& shop, const std::string& name) {
  const Email email{name + "@example.com"};
  return {{shop.new_id<OrderId>(slot_of_text(email.text)).hex()}, email};
}

Story welcome(Shop& shop, Channel channel) {
  const Person person = new_person(shop, "patron" + std::to_string(shop.theatre.patrons.size()));
  shop.theatre.patrons.push_back({channel, person.id, person.email});
  if (channel == Channel::account) co_await sign_up(shop, person);
  co_return Done{};
}

std::vector<Show::Command> steps_to_publish(const Theatre& theatre, const Night& night) {
  Show::Details details;
  details.title = details.venue = "Play";
  details.time_zone = "UTC";
  details.starts_at = theatre.ends_at - 500;
  details.ends_at = theatre.ends_at;
  details.tax = SalesTax{tax_percent * 1'000, false};
  details.returns = Show::ReturnTerms{0, {return_fee}};
  details.exchanges = Show::ReturnTerms{0, {exchange_fee}};
  const std::vector<Show::Category> categories{{standing, {night.prices.at(standing)}, 60, ""},
                                               {seated, {night.prices.at(seated)}, {}, ""}};
  const std::vector<Show::SeatGroup> groups(1, Show::SeatGroup{seated, seat_count, {}});
  return {Show::Create{theatre.seller, details, categories},
          Show::StorePlanPiece{theatre.seller, "plan", groups, 0, 1, encode_plan(hall())},
          Show::MoveTo{theatre.seller, Show::Stage::published}};
}

Story publish(Shop& shop, const Night& night) {
  for (const Show::Command& step : steps_to_publish(shop.theatre, night)) {
    const auto changed = co_await attempt(
        shop.client.call(shop.theatre.seller, request::change_show, night.id, step));
    shop.expect(changed.has_value(), "shows", "a night could not be published");
  }
  co_return Done{};
}

// The two seasons have one night in common.
Story offer_season(Shop& shop, std::size_t first_night) {
  Theatre& theatre = shop.theatre;
  usher::Season season{shop.new_id<SeasonId>(), "Season " + std::to_string(first_night)};
  for (std::size_t i = 0; i < 3; ++i) season.shows.push_back(theatre.nights[first_night + i].id);
  std::ranges::sort(season.shows);
  season.prices.push_back({seated, {shop.dice.between(4'000, 5'000)}});
  const auto saved =
      co_await attempt(shop.client.call(theatre.seller, save_season, theatre.seller, season));
  shop.expect(saved.has_value(), "seasons", "a season was refused");
  if (saved) theatre.seasons.push_back(season);
  co_return Done{};
}

// No fault has begun yet, so a season that is refused must have freed its other nights at once.
Story try_season_with_taken_seat(Shop& shop) {
  Patron& patron = shop.theatre.patrons.front();
  const usher::Season& season = shop.theatre.seasons.front();
  Wish wish;
  wish.wanted.show = season.shows.back();
  wish.wanted.items.push_back({seated, 1, false, ticket_at(season.shows.back(), 0)});
  std::vector<Purchase*> orders;
  co_await order(shop, patron, wish, orders);
  wish.season = season;
  co_await order(shop, patron, wish, orders);
  shop.expect(orders.size() == 1, "seasons", "a season got a seat that was taken on one night");
  co_await drop(shop, orders);
  co_await shop.client.sleep(300);
  const Allocator::Command count = Allocator::ReadAvailability{};
  for (const ShowId& show : season.shows) {
    const auto counted =
        co_await attempt(shop.client.call(the_operator, request::allocate, show, count));
    shop.expect(counted.value().state->availability.total.held == 0, "seasons",
                "a season that was refused still holds a seat");
  }
  co_return Done{};
}

}  // namespace

Story open_theatre(Shop& shop) {
  using enum Channel;
  Theatre& theatre = shop.theatre;
  const Person seller = new_person(shop, "theatre");
  theatre.seller = seller.id;
  theatre.cancels_from = shop.now() + cancels_after_ms;
  theatre.ends_at = shop.now() + starts_after_ms;
  co_await sign_up(shop, seller);
  co_await enter_invoice_details_of(shop, seller.id);
  co_await attempt(shop.client.call(seller.id, offer_gift_cards));
  for (const Channel channel : {account, account, account, account, account, guest, box_office})
    shop.client.start(welcome(shop, channel));
  for (std::size_t i = 0; i < night_count; ++i) {
    Night& night = theatre.nights.emplace_back();
    night.id = aligned_show_id(shop.new_id<ShowId>(static_cast<Slot>(shop.dice.bits())).bytes());
    night.prices[standing] = shop.dice.between(700, 1'500);
    night.prices[seated] = shop.dice.between(1'500, 2'900);
    co_await publish(shop, night);
  }
  co_await offer_season(shop, 0);
  co_await offer_season(shop, 2);
  if (!theatre.seasons.empty()) co_await try_season_with_taken_seat(shop);
  co_return Done{};
}

Story cancel_night(Shop& shop, Night& night) {
  const Theatre& theatre = shop.theatre;
  if (shop.now() < theatre.cancels_from || night.is_cancelled ||
      std::ranges::count(theatre.nights, true, &Night::is_cancelled) == cancelled_nights_max)
    co_return Done{};
  night.is_cancelled = true;
  shop.count("night cancelled");
  const Show::Command cancel = Show::MoveTo{theatre.seller, Show::Stage::cancelled};
  const auto cancelled =
      co_await attempt(shop.client.call(theatre.seller, request::change_show, night.id, cancel));
  shop.expect(cancelled.has_value(), "shows", "the cancellation of a night was rejected");
  co_return Done{};
}

Story cancel_any_night(Shop& shop) {
  return cancel_night(shop, shop.theatre.nights[shop.dice.below(night_count)]);
}

}  // namespace usher::sim::shop::theatre
