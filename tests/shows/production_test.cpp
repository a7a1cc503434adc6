#include "actors/market/domain/shows/production.hpp"

#include <doctest/doctest.h>

#include "actors/market/core/codec.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace usher::test::productions {
namespace {

constexpr TimeMs night = 1'000'000;
const UserId seller{"seller"};

ShowId show_number(std::uint64_t number) {
  return aligned_show_id(ShowId::mint(0, static_cast<Slot>(number), 0).bytes());
}

std::vector<Production::Date> dates(std::uint64_t first, std::uint64_t count) {
  std::vector<Production::Date> all;
  for (std::uint64_t i = first; i < first + count; ++i) all.push_back({show_number(i), night});
  return all;
}

template <class A>
bool apply_to(std::optional<typename A::State>& state, const typename A::Command& command,
              TimeMs now) {
  const auto decided = A::decide(state ? &*state : nullptr, command, now);
  if (!decided) return false;
  for (const auto& event : decided->events) state = A::evolve(state ? &*state : nullptr, event);
  return true;
}

// A production with one date.
struct Season {
  std::optional<Production::State> production;
  std::optional<Show::State> date;
  TimeMs now = 1'000;

  Season() {
    Show::Details details;
    details.title = "Hamlet";
    details.starts_at = Production::model_start;
    details.doors_at = details.starts_at - 500;
    const Show::Create model{
        seller, details, {{"Floor", {500}, 3, ""}, {"Child", {100}, {}, "Floor"}}};
    REQUIRE(run(Production::Create{model, dates(0, 1)}));
    REQUIRE(on_date(production->first_draft({}, production->dates[0])));
    follow();
  }

  bool run(const Production::Command& command) {
    return apply_to<Production>(production, command, now);
  }
  bool on_date(const Show::Command& command) { return apply_to<Show>(date, command, now); }
  [[nodiscard]] Show::Follow following() const {
    return {production->revision, production->model(), production->dates[0].move};
  }
  void follow() { REQUIRE(on_date(following())); }
  void for_all(const Show::Command& command) {
    REQUIRE(run(Production::Change{command}));
    follow();
  }
  static Show::Edit edit_of(const Show::State& show) {
    return {seller, show.details, show.categories};
  }
};

TEST_CASE_FIXTURE(Season, "a date takes a change for all, except where it has a value of its own") {
  CHECK(date->details.doors_at == night - 500);
  Show::Edit own = edit_of(*date);
  own.categories[0].price = {900};
  REQUIRE(on_date(own));
  Show::Edit common = edit_of(production->show);
  common.details.title = "Macbeth";
  common.categories[0].price = {600};
  common.categories[1].price = {200};
  for_all(common);
  CHECK(date->details.title == "Macbeth");
  CHECK(date->categories[0].price == Money{900});
  CHECK(date->categories[1].price == Money{200});
}

TEST_CASE_FIXTURE(Season, "a date that misses several renames still keeps its categories") {
  for_all(Show::MoveTo{seller});
  for (const char* name : {"Stalls", "Parterre"}) {
    Show::Edit edit = edit_of(production->show);
    edit.renames = std::vector<Show::Rename>{{edit.categories[0].name, name}};
    edit.categories[0].name = edit.categories[1].shares = name;
    REQUIRE(run(Production::Change{edit}));
  }
  follow();
  CHECK(date->categories == production->show.categories);
  CHECK(date->origin->problem.empty());
}

TEST_CASE_FIXTURE(Season, "a late repeat does not undo what the seller did to a date since") {
  for_all(Show::MoveTo{seller});
  const Show::Follow late = following();
  REQUIRE(on_date(Show::MoveTo{seller, Show::Stage::stopped}));
  REQUIRE(on_date(late));
  Show::Edit edit = edit_of(production->show);
  edit.details.description = "New";
  for_all(edit);
  CHECK(date->details.description == "New");
  CHECK(date->stage == Show::Stage::stopped);
}

TEST_CASE_FIXTURE(Season, "a date that cannot follow says why, and is not published") {
  Show::Edit edit = edit_of(production->show);
  edit.details.sale_opens_at = night + 1;
  for_all(edit);
  for_all(Show::MoveTo{seller});
  CHECK(date->origin->problem ==
        "The sale must open before the show starts, unless it has its own end");
  CHECK(date->stage == Show::Stage::draft);
}

TEST_CASE_FIXTURE(Season, "a date that is over is neither changed nor cancelled") {
  for_all(Show::MoveTo{seller});
  now = night;
  const Show::State before = *date;
  for_all(Show::MoveTo{seller, Show::Stage::cancelled});
  CHECK((*date == before));
}

TEST_CASE_FIXTURE(Season, "the reminder stays until every date has followed the latest change") {
  const std::uint64_t first = production->revision;
  REQUIRE(run(Production::Change{Show::MoveTo{seller}}));
  REQUIRE(run(Production::FinishDate{show_number(0), first}));
  CHECK(Production::decide(&*production, Production::Remind{}, now)->effects.size() == 1);
  REQUIRE(run(Production::FinishDate{show_number(0), production->revision}));
  CHECK(Production::reminders(*production).empty());
}

TEST_CASE_FIXTURE(Season, "the dates, and the copies of the plan, are limited") {
  REQUIRE(run(Production::AddDates{seller, dates(0, Production::dates_max)}));
  CHECK(production->dates.size() == Production::dates_max);
  CHECK_FALSE(run(Production::AddDates{seller, dates(Production::dates_max, 1)}));
  const std::uint64_t pieces_max = Production::copied_pieces_max / Production::dates_max;
  CHECK(run(Production::Change{Show::StorePlanPiece{seller, "a", {}, 0, pieces_max, "x"}}));
  CHECK_FALSE(
      run(Production::Change{Show::StorePlanPiece{seller, "b", {}, 0, pieces_max + 1, "x"}}));
}

TEST_CASE_FIXTURE(Season, "the runs of marked seats are limited") {
  REQUIRE(on_date(Show::StorePlanPiece{seller, "a", {{"Stalls", 9'000, Money{1}}}, 0, 1, "x"}));
  Show::MarkSeats hold{seller, {}, true, {}};
  for (std::uint64_t run = 0; run < marked_ranges_max; ++run) hold.seats.push_back(2 * run);
  CHECK(on_date(hold));
  CHECK_FALSE(on_date(Show::MarkSeats{seller, {8'000}, true, {}}));
  CHECK_FALSE(on_date(Show::MarkSeats{seller, {9'000}, false, {}}));
}

TEST_CASE_FIXTURE(Season, "the stored form of a production matches its golden files") {
  const auto folder = testing::source_folder() / "tests/shows/golden_productions";
  std::set<std::string> read;
  production->show.details.doors_at.reset();  // added fields have their own tests
  check_golden_state<Production>(folder, "state", *production, read);
  const Show::Moved moved{Show::Stage::published, now};
  check_golden_event<Production>(folder, "changed", Production::Changed{moved, now}, read);
  check_golden_event<Production>(folder, "dates_added", Production::DatesAdded{dates(1, 1), now},
                                 read);
  check_golden_event<Production>(folder, "date_finished",
                                 Production::DateFinished{show_number(1), 2}, read);
  check_all_read(folder, read);
}

}  // namespace
}  // namespace usher::test::productions
