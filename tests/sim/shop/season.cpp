// The seated show is one date of a production, and its seller holds seats.
#include <limits>
#include <utility>

#include "actors/market/shows/productions/dates.hpp"
#include "actors/market/shows/show_service.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

constexpr DurationMs far_ahead_ms = DurationMs{100} * 86'400'000;
constexpr std::uint64_t row_length = 6;

Task<Seen<Production>> read_season(Invocation call, ProductionId id) {
  return call.market.get<Production>(id, call.deadline());
}

Task<Page<ShowRow>> shows_of_caller(Invocation call) {
  return call.market.shows.shows_of(call.user(), PageRequest{1'000, {}});
}

Task<PictureFiles> read_picture(Invocation call, StoredPicture picture) {
  return call.market.shows.picture_files(std::move(picture));
}

Story change_season(Shop& shop, Production::Command command) {
  const auto changed = co_await attempt(
      shop.client.call(shop.people[0].id, change_production, shop.season.id, command));
  shop.expect(changed.has_value(), "season", "a change of the production was rejected");
  if (changed && !Production::reminders(*changed->state).empty())
    shop.count("dates left to the reminder");
  co_return Done{};
}

Story await_dates(Shop& shop) {
  for (;;) {
    const auto season =
        co_await attempt(shop.client.call(the_operator, read_season, shop.season.id));
    if (Production::reminders(*season.value().state).empty()) co_return Done{};
    co_await shop.client.sleep(100);
  }
}

Production::Date new_date(Shop& shop) {
  const auto number = static_cast<TimeMs>(shop.season.other_dates.size());
  const std::vector<TimeMs> starts(1, shop.now() + far_ahead_ms + number);
  const Production::Date date = dates_at(starts, shop.season.id.bytes()).front();
  shop.season.other_dates.insert(date.show);
  return date;
}

Production::Command any_change(Shop& shop, const Show::State& model) {
  Season& season = shop.season;
  const std::size_t choice = shop.dice.below(4);
  if (choice == 0) return Production::AddDates{model.seller, {new_date(shop)}};
  if (choice == 1) {
    Show::Edit edit{model.seller, model.details, model.categories};
    edit.details.description = season.description += "More. ";
    return Production::Change{edit};
  }
  if (choice == 2) {
    season.picture += 'p';
    const StoredPicture picture{season.picture, ShowId{season.id.bytes()}, true};
    return Production::Change{Show::SetPicture{model.seller, picture, {season.picture, "small"}}};
  }
  // The last row, because the date on sale has holds of its own in the first.
  const std::uint64_t seat = seat_count - 1 - shop.dice.below(2);
  const bool holds = season.held_seats.erase(seat) == 0;
  if (holds) season.held_seats.insert(seat);
  return Production::Change{Show::MarkSeats{model.seller, {seat}, holds, {}}};
}

std::set<std::uint64_t> held_seats_of(const Show::State& show) {
  std::set<std::uint64_t> held;
  for (std::uint64_t seat = 0; seat < seat_count; ++seat)
    if (mark_at(show.seat_marks(), seat).is_held) held.insert(seat);
  return held;
}

}  // namespace

Story open_season(Shop& shop, ShowFacts& show, Show::Create create, Show::StorePlanPiece plan) {
  shop.season.id = ProductionId{show.id.bytes()};
  std::vector<Production::Date> dates =
      dates_at(std::vector<TimeMs>(1, create.details.starts_at), show.id.bytes());
  show.id = dates.front().show;
  dates.push_back(new_date(shop));
  create.details = create.details.moved_to(Production::model_start);
  const std::vector<Production::Command> steps{Production::Create{create, dates},
                                               Production::Change{plan},
                                               Production::Change{Show::MoveTo{show.seller}}};
  for (const Production::Command& step : steps) co_await change_season(shop, step);
  co_await await_dates(shop);
  shop.season.is_ready = true;
  co_return Done{};
}

Story manage_season(Shop& shop) {
  if (!std::exchange(shop.season.is_ready, false)) co_return Done{};
  const auto season = co_await attempt(shop.client.call(the_operator, read_season, shop.season.id));
  const Production::Command change = any_change(shop, season.value().state->show);
  co_await change_season(shop, change);
  shop.count("production changed");
  shop.season.is_ready = true;
  co_return Done{};
}

Story hold_seat(Shop& shop) {
  constexpr TimeMs never = std::numeric_limits<TimeMs>::max();
  ShowFacts& show = shop.books.shows.front();
  const std::uint64_t seat = shop.dice.below(row_length);
  const TicketId ticket = ticket_at(show.id, seat);
  for (const auto& [held, from, until] : show.holds)
    if (held == ticket) co_return Done{};
  const std::size_t index = show.holds.size();
  show.holds.emplace_back(ticket, never, never);
  Show::Command mark = Show::MarkSeats{show.seller, {seat}, true, {}};
  const auto held =
      co_await attempt(shop.client.call(show.seller, request::change_show, show.id, mark));
  if (!held) co_return Done{};
  std::get<1>(show.holds[index]) = shop.now();
  shop.count("seat held");
  co_await shop.client.sleep(shop.dice.between(1'000, 5'000));
  std::get<2>(show.holds[index]) = shop.now();
  std::get<Show::MarkSeats>(mark).is_held = false;
  co_await attempt(shop.client.call(show.seller, request::change_show, show.id, mark));
  co_return Done{};
}

Story compare_season(Shop& shop) {
  co_await await_dates(shop);
  const auto shows = co_await attempt(shop.client.call(shop.people[0].id, shows_of_caller));
  const auto season = co_await attempt(shop.client.call(the_operator, read_season, shop.season.id));
  const std::uint64_t seats = season.value().state->show.plan.seats();
  std::set<ShowId> found;
  for (const ShowRow& row : shows.value().rows) {
    if (row.id == shop.books.shows.front().id) continue;
    found.insert(row.id);
    const Show::State& show = row.state;
    shop.expect(show.details.description == shop.season.description && show.plan.seats() == seats &&
                    held_seats_of(show) == shop.season.held_seats,
                "season", "date " + row.id.hex() + " has not followed its production");
    Answered<PictureFiles> files;
    if (show.details.picture)
      files = co_await attempt(shop.client.call(the_operator, read_picture, *show.details.picture));
    shop.expect(files.value().large == shop.season.picture, "season", "a date has another picture");
    if (show.details.picture) shop.count("picture");
  }
  shop.expect(found == shop.season.other_dates, "season", "a date is missing, or exists twice");
  co_return co_await compare_hall(shop);
}

}  // namespace usher::sim::shop
