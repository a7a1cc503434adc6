#include "actors/market/domain/shows/show.hpp"

#include <doctest/doctest.h>

#include "actors/market/core/codec.hpp"
#include "actors/market/shows/allocation/waiting_list.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "actors/market/shows/shared_reads.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace usher::test::show {
namespace {

const UserId seller{"seller"};
const Show::Details details{"Title", "About", "Hall", "Club", "UTC",  9'000,
                            2'000,   8'000,   4,      50,     60'000, 120};
const Show::Create create{seller, details, {{"Floor", {500}, 3, ""}, {"Child", {0}, {}, "Floor"}}};

Show::StorePlanPiece piece(const std::string& digest, std::uint64_t index, std::uint64_t count) {
  return {seller, digest, {{"Stalls", 10 * count, Money{900}}}, index, count, "bytes"};
}

Show::Edit with_capacity(const Show::State& state, std::uint64_t capacity) {
  Show::Edit edit{seller, details, state.categories};
  edit.categories[0].capacity = capacity;
  return edit;
}

struct Life {
  std::vector<Show::Command> commands{create};
  std::vector<Show::Event> events = Show::decide(nullptr, create, 1)->events;
  Show::State state = Show::evolve(nullptr, events.front());

  bool run(const Show::Command& command) {
    const auto decided = Show::decide(&state, command, 1'000);
    if (!decided) return false;
    commands.push_back(command);
    for (const auto& event : decided->events)
      state = Show::evolve(&state, events.emplace_back(event));
    return true;
  }
};

TEST_CASE_FIXTURE(Life, "an interrupted import keeps the old plan, and two imports never mix") {
  REQUIRE(run(piece("old", 0, 1)));
  REQUIRE(run(piece("a", 0, 2)));
  CHECK(state.plan.seats() == 10);
  REQUIRE(run(piece("b", 0, 2)));
  CHECK_FALSE(run(piece("a", 1, 2)));
  REQUIRE(run(piece("b", 0, 2)));
  REQUIRE(run(piece("b", 1, 2)));
  CHECK(state.plan.pieces == std::vector<Version>{5, 6});
  CHECK(state.plan.seats() == 20);
  CHECK_FALSE(run(piece("c", 0, Show::plan_pieces_max + 1)));
}

TEST_CASE("a full waiting list has room only for its own buyers, until one leaves") {
  WaitingList list;
  const auto join = [&list](const UserId& buyer) {
    list.add({WaiterId{}, {ShowId{}, buyer, std::nullopt, 1, list.next_rank()}});
  };
  for (std::size_t i = 1; i < Allocator::waiters_max; ++i) join(UserId{std::to_string(i)});
  const UserId last{"last"}, late{"late"};
  CHECK(list.has_room_for(last));
  join(last);
  CHECK_FALSE(list.has_room_for(late));
  CHECK(list.has_room_for(last));
  list.remove(last);
  CHECK(list.has_room_for(late));
}

TEST_CASE_FIXTURE(Life, "the sale window includes its start and excludes its end") {
  REQUIRE(run(Show::MoveTo{seller}));
  CHECK(state.status(1'999) == Show::Status::scheduled);
  CHECK(state.status(2'000) == Show::Status::on_sale);
  CHECK(state.status(7'999) == Show::Status::on_sale);
  CHECK(state.status(8'000) == Show::Status::ended);
}

TEST_CASE_FIXTURE(Life, "places keep their numbers when a capacity changes") {
  REQUIRE(run(piece("a", 0, 1)));
  REQUIRE(run(Show::MoveTo{seller}));
  REQUIRE(run(with_capacity(state, 5)));
  REQUIRE(run(with_capacity(state, 1)));
  CHECK(state.standing == std::vector<Show::StandingRange>{{0, 10, 3}, {0, 13, 2}});
  CHECK(state.quotas()[1].capacity == 1);
  CHECK_FALSE(run(with_capacity(state, Show::places_max - 9)));
  CHECK(run(with_capacity(state, Show::places_max - 10)));
}

TEST_CASE_FIXTURE(Life, "a capacity can be raised a limited number of times") {
  REQUIRE(run(Show::MoveTo{seller}));
  for (std::uint64_t capacity = 4; run(with_capacity(state, capacity));) ++capacity;
  CHECK(state.standing.size() == Show::standing_ranges_max);
}

TEST_CASE_FIXTURE(Life, "a cancellation is resumed until it has finished") {
  REQUIRE(run(Show::MoveTo{seller}));
  CHECK_FALSE(run(Show::MoveTo{UserId{"other"}, Show::Stage::cancelled}));
  REQUIRE(run(Show::MoveTo{seller, Show::Stage::cancelled}));
  CHECK(Show::reminders(state).size() == 1);
  CHECK(Show::decide(&state, Show::Remind{}, 0)->effects.size() == 1);
  REQUIRE(run(Show::FinishCancellation{}));
  CHECK(Show::reminders(state).empty());
  CHECK_FALSE(run(Show::MoveTo{seller}));
}

TEST_CASE_FIXTURE(Life, "the stored form of a show matches its golden files") {
  REQUIRE(run(with_capacity(state, 4)));
  REQUIRE(run(piece("a", 0, 1)));
  REQUIRE(run(Show::MoveTo{seller}));
  const auto folder = testing::source_folder() / "tests/shows/golden";
  std::set<std::string> read;
  check_golden_state<Show>(folder, "state", state, read);
  const SeatMarks marks{{1, 2, {SeatKind::wheelchair, true}}};
  const Show::Model model{details, state.categories, {0, 1, 2}, state.plan, marks};
  events.insert(events.end(),
                {Show::CancellationFinished{}, Show::TakenDown{1'000}, Show::SeatsMarked{marks},
                 Show::Followed{{ProductionId{}, 2, model, "Why"}}});
  commands.insert(commands.end(),
                  {Show::FinishCancellation{}, Show::Remind{}, Show::TakeDown{},
                   Show::MarkSeats{seller, {1, 2}, true, SeatKind::companion},
                   Show::Follow{2, model, Show::CommonMove{Show::Stage::published, 2}}});
  const std::array event_names{"created",      "edited",       "plan_piece_stored",
                               "plan_adopted", "moved",        "cancellation_finished",
                               "taken_down",   "seats_marked", "followed"};
  const std::array command_names{
      "create", "edit",      "store_plan_piece", "move_to", "finish_cancellation",
      "remind", "take_down", "mark_seats",       "follow"};
  for (const auto& event : events)
    check_golden_event<Show>(folder, event_names.at(event.index()), event, read);
  for (const auto& command : commands)
    check_golden_command<Show>(folder, command_names.at(command.index()), command, read);

  const SeatPlan plan{{"A", "B"},
                      {"Stalls"},
                      {{0, "1", 0, 2}},
                      {{"7", 0, 0, 300, 5, false}, {"5", 0, 1, 290, 5, true}}};
  check_golden(folder / "plan_v1.hex", to_lines(encode_plan(plan)));
  CHECK(decode_plan(encode_plan(plan)) == plan);
  read.insert("plan_v1.hex");
  check_all_read(folder, read);
}

TEST_CASE_FIXTURE(Life, "only an edit that concerns sold tickets is followed up") {
  REQUIRE(run(Show::MoveTo{seller}));
  Show::Edit edit{seller, details, state.categories, /*follows_up=*/true};
  edit.details.description = "Another text";
  REQUIRE(run(edit));
  CHECK(Show::reminders(state).empty());

  edit.details.resale_cap_percent = 100;
  REQUIRE(run(edit));
  const TimeMs first = Show::reminders(state).at(0).due;
  CHECK_FALSE(state.notice.has_value());

  edit.details.starts_at += 500;
  REQUIRE(run(edit));
  CHECK(Show::reminders(state).at(0).due > first);  // though the clock has not moved
  REQUIRE(state.notice.has_value());
  CHECK(state.notice->before.starts_at == details.starts_at);
}

TEST_CASE_FIXTURE(Life,
                  "a missed edit is announced with its own time, also after another follow-up") {
  REQUIRE(run(Show::MoveTo{seller}));
  REQUIRE(run(Show::MoveTo{seller, Show::Stage::stopped, /*follows_up=*/true}));
  const Show::State stopped = state;

  const Show::CatchUp missed{Show::MissedEdit{5, details.moved_to(7).occasion()}};
  REQUIRE(run(missed));
  CHECK(state.details == stopped.details);
  CHECK(state.notice.value().at > stopped.follow_up_at.value());
  CHECK(state.notice.value().edited_at.value() == 5);
}

TEST_CASE_FIXTURE(Life, "a show ends after it starts, and its doors open no later than that") {
  Show::Edit edit{seller, details, state.categories};
  edit.details.ends_at = details.starts_at;
  CHECK_FALSE(run(edit));
  edit.details.ends_at = details.starts_at + 1;
  edit.details.doors_at = details.starts_at + 1;
  CHECK_FALSE(run(edit));
  edit.details.doors_at = details.starts_at;
  CHECK(run(edit));
}

TEST_CASE_FIXTURE(Life, "a takedown cancels the show and removes its text, once") {
  REQUIRE(run(Show::MoveTo{seller}));
  REQUIRE(run(Show::TakeDown{}));
  CHECK(state.stage == Show::Stage::cancelled);
  CHECK(state.details.title == Show::removed_title);
  CHECK(state.details.description + state.details.venue + state.details.organizer == "");
  CHECK(Show::decide(&state, Show::TakeDown{}, 2'000)->events.empty());
}

TEST_CASE("visitors share one read until it is too old or is evicted") {
  struct Reading {
    static std::size_t bytes() { return 10; }
  };
  using Cache = SharedReads<Reading>;
  const auto cache = std::make_shared<Cache>(500, 15);
  std::vector<Callback<Cache::Value>> reads;
  int served = 0;
  const auto visit = [&](const std::string& key, TimeMs now) {
    cache->get(
        key, now, [&](const auto&, auto done) { reads.push_back(done); },
        [&](const auto& answer) { served += answer.has_value(); });
  };
  const auto finish = [&] { reads.back()(std::make_shared<const Reading>()); };
  visit("a", 0);
  visit("a", 1);
  finish();
  visit("a", 499);
  CHECK(reads.size() == 1);
  CHECK(served == 3);
  for (const char* key : {"a", "b", "a"}) {
    visit(key, 500);
    finish();
  }
  CHECK(reads.size() == 4);
}

}  // namespace
}  // namespace usher::test::show
