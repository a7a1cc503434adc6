#include "actors/market/shows/seating/seat_picker.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>
#include <numeric>
#include <tuple>

#include "tests/support/dice.hpp"
#include "tests/support/long_run.hpp"

namespace usher::test::seat_picker {
namespace {

using Seats = std::vector<SeatIndex>;

SeatPlan random_hall(Dice& dice) {
  SeatPlan plan{{"A", "B"}, {""}, {}, {}};
  const bool has_long_rows = dice.one_in(10);
  const std::size_t block_length = has_long_rows ? 400 : 12;
  for (auto rows = 1 + dice.below(5); rows > 0; --rows) {
    const auto row = static_cast<std::uint32_t>(plan.rows.size());
    const auto count = static_cast<std::uint32_t>(1 + dice.below(has_long_rows ? 130 : 20));
    plan.rows.push_back({0, "", static_cast<SeatIndex>(plan.seats.size()), count});
    for (std::uint32_t i = 0, category = row % 2; i < count; ++i) {
      if (dice.one_in(block_length)) category = 1 - category;
      plan.seats.push_back({"", row, category, 0, 0, i > 0 && !dice.one_in(block_length)});
    }
  }
  return plan;
}

// Scores every possible position of the party.
struct BruteForce {
  const SeatPlan& plan;
  std::vector<bool> free = std::vector<bool>(plan.seats.size(), true);

  [[nodiscard]] std::pair<SeatIndex, SeatIndex> stretch(SeatIndex seat, bool only_free) const {
    const auto joins = [&](SeatIndex i) {
      return i < free.size() && plan.seats[i].joins_previous &&
             plan.seats[i].category == plan.seats[i - 1].category &&
             (!only_free || (free[i] && free[i - 1]));
    };
    SeatIndex begin = seat, end = seat + 1;
    while (joins(begin)) --begin;
    while (joins(end)) ++end;
    return {begin, end};
  }

  [[nodiscard]] Seats best(std::size_t category, SeatIndex party) const {
    std::vector<std::tuple<int, std::uint32_t, long, SeatIndex, bool, long, SeatIndex>> scores;
    for (SeatIndex first = 0; first < free.size(); ++first) {
      if (!free[first] || plan.seats[first].category != category) continue;
      const auto run = stretch(first, true), block = stretch(first, false);
      if (first + party > run.second) continue;
      const auto& row = plan.row_of(first);
      const auto off_middle = [&](long begin, long end) {
        return std::labs(begin + end - 2L * row.first - row.count);
      };
      const SeatIndex left = first - run.first, right = run.second - first - party;
      scores.emplace_back((left == 1) + (right == 1), plan.seats[first].row,
                          off_middle(block.first, block.second), run.first, left > 0 && right > 0,
                          off_middle(first, first + party), first);
    }
    if (scores.empty()) return {};
    Seats seats(party);
    std::iota(seats.begin(), seats.end(),
              std::get<6>(*std::min_element(scores.begin(), scores.end())));
    return seats;
  }

  [[nodiscard]] std::size_t free_in(std::size_t category) const {
    std::size_t count = 0;
    for (std::size_t i = 0; i < free.size(); ++i)
      count += free[i] && plan.seats[i].category == category;
    return count;
  }
};

TEST_CASE("the picker agrees with brute force through sales and returns") {
  const Seed seeds = testing::quick_or_long(100U, 5'000U);
  for (Seed seed = 1; seed <= seeds; ++seed) {
    CAPTURE(seed);
    Dice dice{seed};
    const SeatPlan plan = random_hall(dice);
    SeatPicker picker{plan};
    BruteForce model{plan};
    for (int step = 0; step < 100; ++step) {
      const std::size_t category = dice.below(2);
      const auto seat = static_cast<SeatIndex>(dice.below(plan.seats.size()));
      const auto party =
          static_cast<SeatIndex>(1 + dice.below(dice.one_in(8) ? SeatPicker::party_max : 6));
      Seats taken;
      if (dice.one_in(4)) {
        taken = picker.take_together(category, party);
        REQUIRE(taken == model.best(category, party));
      } else if (dice.one_in(15)) {
        taken = picker.take_any(category, party);
        REQUIRE(taken.size() == (model.free_in(category) >= party ? party : 0));
      } else {
        model.free[seat] = !dice.one_in(5);
        model.free[seat] ? picker.release(seat) : picker.take(seat);
      }
      for (const SeatIndex each : taken) {
        REQUIRE((model.free[each] && plan.seats[each].category == category));
        model.free[each] = false;
      }
      REQUIRE(picker.free_in(category) == model.free_in(category));
      REQUIRE((picker.is_free(seat) == model.free[seat]));
    }
  }
}

TEST_CASE("a party leaves a single seat only when it has no choice") {
  SeatPlan plan{{"A"}, {""}, {{0, "1", 0, 3}, {0, "2", 3, 2}}, {}};
  for (SeatIndex i = 0; i < 5; ++i) plan.seats.push_back({"", i / 3, 0, 0, 0, i % 3 != 0});
  SeatPicker picker{plan};
  CHECK(picker.take_together(0, 2) == Seats{3, 4});
  CHECK(picker.take_together(0, 2) == Seats{0, 1});
  CHECK(picker.take_together(0, 2).empty());
  CHECK(picker.take_together(7, 1).empty());
}

}  // namespace
}  // namespace usher::test::seat_picker
