#include "actors/market/baskets/seasons.hpp"

#include <algorithm>
#include <format>
#include <limits>
#include <utility>

#include "actors/market/baskets/basket_plan.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/shows/allocation/order_terms.hpp"
#include "actors/market/shows/allocation/show_on_sale.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/market/venues/venue_records.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {
namespace seasons {
namespace {

Phrase night_name(const Show::State& show) {
  return phrase("{0}, {1}", show.details.title,
                time_phrase(show.details.starts_at, show.details.time_zone));
}

std::unexpected<Refusal> invalid(const Phrase& why, const std::string& field) {
  return at_field(rejected_as(Rejection::invalid_season, why).error(), field);
}

// A renamed category keeps its price in the season.
std::optional<std::size_t> category_in(const Show::State& show, const std::string& name) {
  const auto found = show.category_once_named(name);
  return found && !show.categories[*found].extra ? found : std::nullopt;
}

Answered<void> check_night(const Show::State& show, const Show::State& first,
                           const Season& season) {
  const Phrase name = night_name(show);
  if (!show.is_listed())
    return invalid(phrase("{0} is not published, or is cancelled", name), "showIds");
  if (show.plan.root() != first.plan.root())
    return invalid(phrase("{0} has another seating plan than {1}", name, night_name(first)),
                   "showIds");
  for (std::size_t i = 0; i < season.prices.size(); ++i)
    if (!category_in(show, season.prices[i].category))
      return invalid(phrase("{0} has no category \"{1}\"", name, season.prices[i].category),
                     std::format("prices[{}].category", i));
  return {};
}

Task<std::vector<Seen<Show>>> shows_of(const Invocation& call, const Season& season,
                                       bool is_current) {
  std::vector<Task<Seen<Show>>> reads;
  reads.reserve(season.shows.size());
  for (const ShowId& id : season.shows)
    reads.push_back(is_current ? call.market.shows.get(id, call.deadline())
                               : call.market.shows.get_cached(id));
  return values_of(std::move(reads));
}

// Each item gets the name that its category has in the season.
Answered<Money> price_items(const SeasonDates& dates, std::vector<WantedItem>& items) {
  const std::vector<CategoryPrice>& prices = dates.season.prices;
  Money total;
  for (WantedItem& item : items) {
    if (item.category.empty() && prices.size() == 1) item.category = prices.front().category;
    const auto is_its = [&](const CategoryPrice& each) {
      return std::ranges::any_of(dates.shows, [&](const Seen<Show>& show) {
        const auto own = category_in(*show.state, each.category);
        return own && own == category_in(*show.state, item.category);
      });
    };
    const auto price = std::ranges::find_if(prices, is_its);
    if (price == prices.end()) {
      const Phrase why = item.category.empty()
                             ? phrase("Each item must name a category")
                             : phrase("The season has no price for \"{0}\"", item.category);
      return at_field(rejected_as(Rejection::invalid_order, why).error(), "items");
    }
    item.category = price->category;
    total.minor += price->price.minor * static_cast<std::int64_t>(item.ticket ? 1 : item.quantity);
  }
  return total;
}

// The checkout of one night, with the same places and its share of the prices.
Checkout night_of(const SeasonDates& dates, const SeasonOrder& wanted, const SeasonNight& night) {
  const ShowId& id = dates.season.shows[night.position];
  const Show::State& show = *dates.shows[night.position].state;
  const auto name_here = [&](const std::string& category) {
    const auto own = category_in(show, category);
    return own ? show.categories[*own].name : category;
  };
  Checkout checkout = wanted.checkout;
  checkout.id = night.nights[night.position];
  checkout.wanted.show = id;
  if (checkout.guest) checkout.guest->counted_as = wanted.counted_as.at(night.position);
  for (WantedItem& item : checkout.wanted.items) {
    item.category = name_here(item.category);
    if (item.ticket)
      item.ticket =
          ticket_at(id, place_of(show_of(*item.ticket), *item.ticket).value_or(Show::places_max));
  }
  OrderAdditions& additions = checkout.wanted.additions;
  additions.basket_terms = BasketTerms{wanted.counter.has_value(), night};
  for (const CategoryPrice& each : dates.season.prices) {
    std::vector<Money> weights = single_prices(dates, each.category);
    if (std::ranges::count(weights, Money{}) == std::ssize(weights))
      weights.assign(weights.size(), Money{1});
    additions.season_prices.push_back(
        {name_here(each.category), spread(each.price, weights)[night.position]});
  }
  const auto asked = show.details.questions.value_or(std::vector<Question>{});
  std::erase_if(additions.answers.given, [&](const GivenAnswer& answer) {
    return !std::ranges::contains(asked, answer.question, &Question::id);
  });
  return checkout;
}

Task<Seen<Order>> hold_night(Invocation call, Checkout checkout, SeasonOrder wanted,
                             bool is_counted) {
  if (is_counted && wanted.is_repeat) {
    const auto earlier = co_await attempt(current_order(call, checkout.id.value()));
    is_counted = !earlier;
  }
  auto placing = wanted.counter ? sell_at_counter(call, std::move(checkout), *wanted.counter)
                 : is_counted   ? place_order(call, std::move(checkout))
                                : hold_places(call, std::move(checkout));
  const auto placed = co_await std::move(placing);
  const auto& order = std::get<Seen<Order>>(placed.order);
  if (order.state->status == Order::Status::cancelled)
    co_return rejected_as(Rejection::order_cancelled, phrase("The seats are no longer reserved"));
  co_return order;
}

// The seats that the first night has picked are chosen on all others.
void choose_same_seats(std::vector<WantedItem>& items, const OrderedShow& first,
                       const SeasonDates& dates) {
  if (std::ranges::all_of(first.seats, [](const OrderedSeat& seat) { return seat.number.empty(); }))
    return;
  items.clear();
  for (const OrderedSeat& seat : first.seats)
    items.push_back(
        {seat.category, 1, false, seat.number.empty() ? std::nullopt : std::optional{seat.ticket}});
  static_cast<void>(price_items(dates, items));
}

// The plans may have changed apart since the season was saved.
bool has_same_seats(const OrderedShow& a, const OrderedShow& b) {
  return std::ranges::is_permutation(
      a.seats, b.seats, [](const OrderedSeat& x, const OrderedSeat& y) {
        return x.section == y.section && x.row == y.row && x.number == y.number;
      });
}

// Its counts are those of the fullest night.
Task<SeasonSeats> free_on_each_night(Invocation call, SeasonDates dates) {
  std::vector<Task<ShowOnSale>> reads;
  reads.reserve(dates.season.shows.size());
  for (const ShowId& id : dates.season.shows)
    reads.push_back(show_on_sale(call, id, /*with_seats=*/true));
  const auto nights = co_await values_of(std::move(reads));
  const std::vector<CategoryPrice>& prices = dates.season.prices;
  SeasonSeats free{{}, std::vector(prices.size(), std::numeric_limits<std::uint64_t>::max())};
  for (const ShowOnSale& night : nights) {
    if (!night.availability) co_return failed_with(night.failure.value_or(Failure::unavailable));
    const std::string& own = night.availability->free_seats;
    if (&night == &nights.front()) free.free_seats = own;
    for (std::size_t i = 0; i < free.free_seats.size(); ++i)
      free.free_seats[i] = static_cast<char>(i < own.size() ? free.free_seats[i] & own[i] : 0);
    for (std::size_t i = 0; i < prices.size(); ++i) {
      const auto category = category_in(*night.show.state, prices[i].category);
      const auto& counts = night.availability->categories;
      free.available[i] = std::min(
          free.available[i], category < counts.size() && category ? counts[*category].free : 0);
    }
  }
  co_return free;
}

// For each category of the show, how many of its own seats are in the bitmap.
std::vector<std::uint64_t> count_seats(const Show::State& show, const SeatPlan& plan,
                                       const std::string& bitmap) {
  std::vector<std::uint64_t> in_plan(plan.categories.size()), counts(show.categories.size());
  for (SeatIndex seat = 0; seat < plan.seats.size(); ++seat)
    if (has_seat(bitmap, plan.place_of(seat))) ++in_plan[plan.seats[seat].category];
  const Show::CategoryIndex index{show.categories};
  for (std::size_t i = 0; i < in_plan.size(); ++i)
    if (const auto found = index.find(show.plan.category_for(plan.categories[i])))
      counts[*found] += in_plan[i];
  return counts;
}

Task<> drop_nights(Invocation call, std::vector<OrderId> nights) {
  std::vector<Task<Seen<Order>>> drops;
  drops.reserve(nights.size());
  for (const OrderId& id : nights)
    drops.push_back(call.market.orders.ask(id, Order::DropNight{}, call.ask_options()));
  co_await usher::all_of(std::move(drops));
  co_return {};
}

}  // namespace
}  // namespace seasons

std::vector<OrderId> night_ids(const Season& season, const OrderId& purchase) {
  std::vector<OrderId> ids;
  ids.reserve(season.shows.size());
  for (const ShowId& show : season.shows)
    ids.push_back(
        OrderId::mint(purchase.made_at(), show.slot(),
                      std::hash<OrderId>{}(id_from_hash<OrderId>(purchase.hex(), show.hex()))));
  return ids;
}

Task<Season> save_season(Invocation call, UserId seller, Season season) {
  std::ranges::sort(season.shows);
  const auto shows = co_await attempt(seasons::shows_of(call, season, /*is_current=*/true));
  if (!shows && !is(shows.error(), Rejection::not_found)) co_return std::unexpected{shows.error()};
  const auto is_own = [&seller](const Seen<Show>& show) { return show.state->seller == seller; };
  if (!shows || !std::ranges::all_of(*shows, is_own))
    co_return seasons::invalid(phrase("A season can only have your own shows"), "showIds");
  for (const Seen<Show>& show : *shows)
    co_await seasons::check_night(*show.state, *shows->front().state, season);
  const Venue::Command save = Venue::SaveSeason{season};
  auto saved = co_await attempt(change_venue(call, seller, save));
  if (!saved && is(saved.error(), Rejection::invalid_show))
    co_return seasons::invalid(message_of(saved.error()), "name");
  if (!saved) co_return std::unexpected{saved.error()};
  co_return season;
}

Task<SeasonDates> read_season(Invocation call, UserId seller, SeasonId id) {
  const auto venue = co_await read_venue(call, seller);
  const Season* season = venue.season(id);
  if (!season) co_return rejected_as(Rejection::not_found);
  if (!season->is_on_sale) {
    const auto allowed = co_await attempt(authorise(call, Action::view_sale, seller));
    if (!allowed && std::holds_alternative<Failure>(allowed.error().why))
      co_return std::unexpected{allowed.error()};
    if (!allowed) co_return rejected_as(Rejection::not_found);
  }
  auto shows = co_await seasons::shows_of(call, *season, /*is_current=*/false);
  co_return SeasonDates{seller, *season, std::move(shows)};
}

std::vector<Money> single_prices(const SeasonDates& dates, const std::string& category) {
  std::vector<Money> prices;
  for (const Seen<Show>& show : dates.shows) {
    const auto own = seasons::category_in(*show.state, category);
    prices.push_back(
        own ? price_ticket(show.state->categories[*own].price, show.state->details.pricing(), {})
                  .total
            : Money{});
  }
  return prices;
}

Task<SeasonSeats> free_in_season(Invocation call, SeasonDates dates) {
  auto free = co_await seasons::free_on_each_night(call, dates);
  if (free.free_seats.empty()) co_return free;
  const Seen<Show> first = dates.shows.front();
  const auto bytes =
      co_await call.market.shows.plan_bytes(dates.season.shows.front(), first.state->plan);
  const auto counts = std::make_shared<std::vector<std::uint64_t>>();
  const std::function<void()> count = [counts, first, bytes, seats = free.free_seats] {
    *counts = seasons::count_seats(*first.state, decode_plan(bytes).value_or(SeatPlan{}), seats);
  };
  co_await call.market.shows.compute(dates.seller.text, count);
  const auto quotas = first.state->quotas();
  for (std::size_t i = 0; i < free.available.size(); ++i)
    if (const auto own = seasons::category_in(*first.state, dates.season.prices[i].category))
      if (const std::size_t quota = quotas[*own].owner; !first.state->categories[quota].capacity)
        free.available[i] = std::min(free.available[i], (*counts)[quota]);
  co_return free;
}

// Rivals take their nights in the same order, so one of them gets all. After a failure the holds
// stay for a repeat, and otherwise expire.
Task<OrderRow> order_season(Invocation call, SeasonDates dates, SeasonOrder wanted) {
  std::vector<WantedItem>& items = wanted.checkout.wanted.items;
  const Money total = co_await seasons::price_items(dates, items);
  SeasonNight night{dates.season.id, dates.season.name, total,
                    night_ids(dates.season, wanted.purchase)};
  const auto is_chosen = [](const WantedItem& item) { return item.ticket.has_value(); };
  std::string& pickable = wanted.checkout.wanted.additions.season_seats;
  if (dates.shows.front().state->plan.seats() > 0 && !std::ranges::all_of(items, is_chosen)) {
    auto free = co_await seasons::free_on_each_night(call, dates);
    pickable = std::move(free.free_seats);
  }
  Seen<Order> first, last;
  for (; night.position < night.nights.size(); ++night.position) {
    const Checkout checkout = seasons::night_of(dates, wanted, night);
    auto held = co_await attempt(seasons::hold_night(call, checkout, wanted, night.position == 0));
    const bool is_placed = held.has_value();
    if (held && first.state &&
        !seasons::has_same_seats(first.state->show.value(), held->state->show.value()))
      held = rejected_as(Rejection::ticket_reserved,
                         phrase("Its seating plan has other names for these seats"));
    if (held && !first.state) {
      first = *held;
      pickable.clear();
      seasons::choose_same_seats(items, first.state->show.value(), dates);
    }
    if (held) {
      last = *held;
      continue;
    }
    Refusal refusal = held.error();
    if (std::holds_alternative<Failure>(refusal.why)) co_return std::unexpected{refusal};
    night.nights.resize(night.position + (is_placed ? 1 : 0));
    co_await attempt(seasons::drop_nights(call, night.nights));
    const Phrase name = seasons::night_name(*dates.shows[night.position].state);
    if (is(refusal, Rejection::waiting_room)) refusal = season_has_waiting_room().error();
    if (is(refusal, Rejection::account_required) && message_of(refusal).empty())
      set_message(
          refusal,
          phrase("These tickets are only sold to accounts with a confirmed e-mail address"));
    if (const Phrase why = message_of(refusal);
        !why.empty() && !is(refusal, Rejection::invalid_answer))
      set_message(refusal, phrase("{0}: {1}", name, why));
    co_return std::unexpected{refusal};
  }
  co_return OrderRow{night.nights.back(), last.version, *last.state};
}

}  // namespace usher
