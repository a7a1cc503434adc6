// Derives the physical order of seats, aisles and map coordinates from a file's positions. Seat
// numbers play no part. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "actors/market/shows/seating/seat_plan.hpp"

namespace usher {

struct PlanDraft {
  // A gap of this many typical seat distances is an aisle.
  static constexpr double aisle_ratio = 1.4;

  struct Seat {
    std::string label;
    std::uint32_t category = 0;
    double x = 0;  // finite, in any unit
    double y = 0;
    SeatIndex place = no_seat;  // that a drawing says it had before
  };
  struct Area {
    PlanArea<double> shape;
    std::uint32_t section = 0;  // with which it moves
  };
  struct Row {
    std::uint32_t section = 0;
    std::string label;
    std::vector<Seat> seats;  // at least one
  };

  std::vector<std::string> categories;
  std::vector<std::string> sections;
  std::vector<Row> rows;
  bool counts_seats = false;  // x is in seats, so the typical distance is known to be 1
  bool has_y = false;         // otherwise each row is drawn below the previous one of its section
  // The unit is SeatPlan::pitch, and the seats of a row are in their order. The plan gets the
  // seats' places, with no_seat for new ones.
  bool is_drawn = false;
  std::vector<Area> areas = {};  // they need `has_y`
};

[[nodiscard]] SeatPlan lay_out(PlanDraft draft);

}  // namespace usher
