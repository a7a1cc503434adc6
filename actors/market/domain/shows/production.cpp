#include "actors/market/domain/shows/production.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/permission.hpp"
#include "actors/market/domain/shows/show_merge.hpp"

namespace usher {
namespace production_rules {
namespace {

using Events = std::vector<Production::Event>;
using State = Production::State;

Production::Decision recording(Events events) {
  return Accepted<Production::Event, Production::Effect>{std::move(events), {}};
}

std::vector<Production::Date> new_dates(const State& state, std::vector<Production::Date> dates) {
  std::erase_if(dates, [&](const Production::Date& date) {
    return std::ranges::contains(state.dates, date.show, &Production::Date::show);
  });
  return dates;
}

// Empty if the command keeps within the limits.
Phrase excess_of(const State* state, const Production::Command& command) {
  std::size_t dates = state ? state->dates.size() : 0;
  std::size_t pieces = state ? state->show.plan.pieces.size() : 0;
  if (const auto* create = std::get_if<Production::Create>(&command)) dates = create->dates.size();
  if (const auto* add = std::get_if<Production::AddDates>(&command); add && state) {
    if (state->show.stage == Show::Stage::cancelled) return phrase("The production is cancelled");
    dates += new_dates(*state, add->dates).size();
  }
  if (const auto* change = std::get_if<Production::Change>(&command))
    if (const auto* piece = std::get_if<Show::StorePlanPiece>(&change->command))
      pieces = std::min<std::size_t>(piece->count, Show::plan_pieces_max);
  if (dates > Production::dates_max)
    return phrase("A production can have at most {0} dates", Production::dates_max);
  if (dates * pieces > Production::copied_pieces_max)
    return phrase("With a seating plan of this size, a production can have at most {0} dates",
                  Production::copied_pieces_max / pieces);
  return {};
}

Production::Decision change_model(const Show::State* show, const Show::Command& command,
                                  TimeMs now) {
  auto decided = Show::decide(show, command, now);
  if (!decided) return reject(decided.error());
  if (const auto* move = std::get_if<Show::MoveTo>(&command); move && decided->events.empty())
    decided->events.emplace_back(Show::Moved{move->stage, now});
  Events events;
  for (Show::Event& event : decided->events)
    events.emplace_back(Production::Changed{std::move(event), now});
  return recording(std::move(events));
}

Production::Decision handle(const State& state, const Production::Create& create, TimeMs now) {
  return change_model(&state.show, create.model, now);
}

Production::Decision handle(const State& state, const Production::Change& change, TimeMs now) {
  if (change.if_revision && *change.if_revision != state.revision)
    return reject(Rejection::stale_version);
  return change_model(&state.show, change.command, now);
}

Production::Decision handle(const State& state, const Production::AddDates& add, TimeMs now) {
  if (!may(add.by, Action::manage_show, state.show.seller)) return reject(Rejection::not_owner);
  auto dates = new_dates(state, add.dates);
  if (dates.empty()) return recording({});
  return recording({Production::DatesAdded{std::move(dates), now}});
}

Production::Decision handle(const State& state, const Production::FinishDate& finish, TimeMs) {
  const auto date = std::ranges::find(state.dates, finish.show, &Production::Date::show);
  if (date == state.dates.end() || date->revision >= finish.revision) return recording({});
  return recording({Production::DateFinished{finish.show, finish.revision}});
}

Production::Decision handle(const State& state, const Production::Remind&, TimeMs) {
  auto decided = recording({});
  if (!Production::reminders(state).empty()) decided->effects.emplace_back();
  return decided;
}

// `former` has the names that the categories had, after any renaming.
void renumber(State& state, const std::vector<Show::Category>& former) {
  const Show::CategoryIndex index{former};
  std::vector<std::uint64_t> numbers;
  for (const Show::Category& category : state.show.categories) {
    const auto found = index.find(category.name);
    numbers.push_back(found ? state.numbers[*found] : state.next_number++);
  }
  state.numbers = std::move(numbers);
}

void fold(State& state, const Production::Changed& event) {
  std::vector<Show::Category> former = state.show.categories;
  if (const auto* edited = std::get_if<Show::Edited>(&event.change); edited && edited->renames)
    for (Show::Category& category : former)
      category.name = renamed(category.name, *edited->renames);
  state.show = Show::evolve(&state.show, event.change);
  if (std::holds_alternative<Show::PlanPieceStored>(event.change)) return;
  renumber(state, former);
  ++state.revision;
  state.changed_at = event.at;
  if (const auto* moved = std::get_if<Show::Moved>(&event.change))
    for (Production::Date& date : state.dates) date.move = {moved->stage, state.revision};
}

void fold(State& state, const Production::DatesAdded& event) {
  ++state.show.version;
  state.dates.insert(state.dates.end(), event.dates.begin(), event.dates.end());
  state.changed_at = event.at;
}

void fold(State& state, const Production::DateFinished& event) {
  ++state.show.version;
  for (Production::Date& date : state.dates)
    if (date.show == event.show) date.revision = event.revision;
}

}  // namespace
}  // namespace production_rules

Show::Model Production::State::model() const {
  return {show.details, show.categories, numbers, show.plan, show.seat_marks()};
}

Show::Create Production::State::first_draft(const ProductionId& id, const Date& date) const {
  Show::Model bare{show.details, show.categories, numbers};
  bare.details.sale_opens_at.reset();
  return {show.seller, bare.details.moved_to(date.starts_at), show.categories,
          Show::Origin{id, 0, bare}};
}

Production::Decision Production::decide(const State* state, const Command& command, TimeMs now) {
  if (!production_rules::excess_of(state, command).empty()) return reject(Rejection::invalid_show);
  if (state)
    return std::visit([&](const auto& each) { return production_rules::handle(*state, each, now); },
                      command);
  const auto* create = std::get_if<Create>(&command);
  if (!create) return reject(Rejection::not_found);
  auto decided = production_rules::change_model(nullptr, create->model, now);
  if (decided) decided->events.emplace_back(DatesAdded{create->dates, now});
  return decided;
}

Production::State Production::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  std::visit([&](const auto& each) { production_rules::fold(next, each); }, event);
  return next;
}

std::vector<Reminder> Production::reminders(const State& state) {
  if (std::ranges::none_of(state.dates, [&](const Date& date) { return state.is_behind(date); }))
    return {};
  return {{ReminderName::update_dates, state.changed_at}};
}

Phrase Production::objection(const State* state, const Command& command) {
  if (Phrase excess = production_rules::excess_of(state, command); !excess.empty()) return excess;
  if (const auto* create = std::get_if<Create>(&command))
    return Show::objection(nullptr, create->model);
  const auto* change = std::get_if<Change>(&command);
  return change && state ? Show::objection(&state->show, change->command) : Phrase{};
}

}  // namespace usher
