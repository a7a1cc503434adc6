// The seller changes the production's plan during the sale.
#include <algorithm>
#include <utility>

#include "actors/market/shows/productions/dates.hpp"
#include "actors/market/shows/productions/redrawing.hpp"
#include "actors/market/shows/show_service.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

// The front row is the best, so buyers race the seller for its seats.
Task<> draw_front_row(Invocation call, ProductionId id, std::vector<std::string> labels,
                      bool keeps_places) {
  const auto production = co_await call.market.get<Production>(id, call.deadline());
  const auto model = model_in(production).state;
  const auto bytes = co_await model_plan_bytes(call, id, model->plan);
  const SeatPlan former = decode_plan(bytes).value();
  const SeatPlan rest = hall();
  const auto width = static_cast<std::uint32_t>(labels.size());
  SeatPlan plan{rest.categories, rest.sections, {{0, "Front", 0, width}}, {}};
  for (SeatIndex seat = 0; seat < width; ++seat) {
    plan.seats.push_back({labels[seat], 0, 0, 0, 0, seat > 0});
    const bool was_there = keeps_places && seat + seat_count < former.seats.size();
    plan.places.push_back(was_there ? former.place_of(seat) : no_seat);
  }
  for (SeatPlan::Row row : rest.rows) {
    row.first += width;
    plan.rows.push_back(std::move(row));
  }
  for (SeatPlan::Seat seat : rest.seats) {
    ++seat.row;
    plan.seats.push_back(std::move(seat));
    plan.places.push_back(no_seat);
  }
  const std::vector<Show::SeatGroup> groups(1, Show::SeatGroup{"Adult", plan.seats.size(), {}});
  const Drawing drawing{plan, groups, {}};
  co_return co_await redraw_production(call, id, model, drawing);
}

Task<SeatPlan> read_present_plan(Invocation call, ShowId id) {
  const auto show = co_await call.market.shows.get(id, call.deadline());
  const auto bytes = co_await call.market.shows.plan_bytes(id, show.state->plan);
  co_return decode_plan(bytes).value();
}

}  // namespace

SeatPlan hall() {
  constexpr std::uint32_t width = 6;
  SeatPlan plan{{"Adult"}, {"Stalls"}, {}, {}};
  for (std::uint32_t row = 0; row < seat_count / width; ++row) {
    plan.rows.push_back({0, std::to_string(row), row * width, width});
    for (std::uint32_t seat = 0; seat < width; ++seat)
      plan.seats.push_back({std::to_string(seat), row, 0, 0, 0, seat > 0});
  }
  return plan;
}

Story redraw_hall(Shop& shop) {
  if (!std::exchange(shop.season.is_ready, false)) co_return Done{};
  std::vector<std::string> labels(1 + shop.dice.below(3));
  const std::size_t first = shop.dice.below(2);
  for (std::size_t i = 0; i < labels.size(); ++i) labels[i] = std::to_string(first + i);
  const bool keeps_places = shop.dice.one_in(2);
  const auto drawn = co_await attempt(
      shop.client.call(shop.people[0].id, draw_front_row, shop.season.id, labels, keeps_places));
  shop.count(drawn ? "hall redrawn" : "sold seat kept");
  shop.season.is_ready = true;
  co_return Done{};
}

Story compare_hall(Shop& shop) {
  const ShowId show = shop.books.shows.front().id;
  const auto plan = co_await attempt(shop.client.call(the_operator, read_present_plan, show));
  const std::vector<SeatIndex> by_place = plan.value().seats_by_place();
  for (const Seat& sold : shop.books.seats) {
    const auto place = place_of(show, sold.ticket);
    if (!place || !JudgesBooks::admits(sold)) continue;
    const auto ticket =
        co_await attempt(shop.client.call(the_operator, request::read_ticket, sold.ticket));
    const Ticket::Seat& printed = ticket.value().state->seat;
    const SeatIndex seat = *place < by_place.size() ? by_place[*place] : no_seat;
    const std::string on_map =
        seat == no_seat ? "" : plan->row_of(seat).label + plan->seats[seat].label;
    shop.expect(on_map == printed.row + printed.number, "places",
                "the plan has changed the sold seat " + sold.ticket.hex());
    if (printed.row == "Front") shop.count("added seat sold");
  }
  co_return Done{};
}

}  // namespace usher::sim::shop
