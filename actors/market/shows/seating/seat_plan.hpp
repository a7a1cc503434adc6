// The seats of a hall. A seat's index is its place in the show. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace usher {

using SeatIndex = std::uint32_t;

struct SeatPlan {
  static constexpr std::int32_t pitch = 10;  // typical distance between neighbours

  struct Row {
    std::uint32_t section = 0;
    std::string label;
    SeatIndex first = 0;
    std::uint32_t count = 0;
    bool operator==(const Row&) const = default;
  };
  struct Seat {
    std::string label;
    std::uint32_t row = 0;
    std::uint32_t category = 0;
    std::int32_t x = 0;
    std::int32_t y = 0;
    bool joins_previous = false;  // false at the start of a row and after an aisle
    bool operator==(const Seat&) const = default;
  };

  std::vector<std::string> categories;
  std::vector<std::string> sections;
  std::vector<Row> rows;    // best first
  std::vector<Seat> seats;  // row by row, in physical order
  bool operator==(const SeatPlan&) const = default;

  [[nodiscard]] const Row& row_of(SeatIndex seat) const { return rows[seats[seat].row]; }
  [[nodiscard]] const std::string& section_of(SeatIndex seat) const {
    return sections[row_of(seat).section];
  }
};

// The stored form.
[[nodiscard]] std::string encode_plan(const SeatPlan& plan);
[[nodiscard]] std::optional<SeatPlan> decode_plan(std::string_view bytes);

}  // namespace usher
