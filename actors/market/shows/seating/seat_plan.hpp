// The seats and areas of a hall. Pure.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace usher {

using SeatIndex = std::uint32_t;
inline constexpr SeatIndex no_seat = std::numeric_limits<SeatIndex>::max();

// Persisted: never renumber.
enum class AreaKind : std::uint8_t { shape = 1, stage, standing, table, label };
[[nodiscard]] std::string_view name_of(AreaKind kind);

// What a map shows besides seats.
template <class Coordinate>
struct PlanArea {
  struct Corner {
    Coordinate x = 0;
    Coordinate y = 0;
    bool operator==(const Corner&) const = default;
  };
  AreaKind kind = AreaKind::shape;
  std::string text = {};  // a standing area has its category's name, and a table its section's
  bool is_round = false;
  Coordinate x = 0;  // of its middle
  Coordinate y = 0;
  Coordinate width = 0;
  Coordinate height = 0;
  std::uint32_t rotation = 0;        // clockwise around its middle, in degrees
  std::uint32_t capacity = 0;        // that a standing area suggests for its category
  std::vector<Corner> corners = {};  // of a polygon, from its middle
  bool operator==(const PlanArea&) const = default;
};

struct SeatPlan {
  static constexpr std::int32_t pitch = 10;  // typical distance between neighbours
  static constexpr std::size_t areas_max = 1'000;
  static constexpr std::size_t corners_max = 200;  // of an area

  using Area = PlanArea<std::int32_t>;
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
  // The place of each seat in its show. Empty: it is the seat's index.
  std::vector<SeatIndex> places = {};
  std::vector<Area> areas = {};
  bool operator==(const SeatPlan&) const = default;

  [[nodiscard]] SeatIndex place_of(SeatIndex seat) const {
    return places.empty() ? seat : places[seat];
  }
  // The inverse, with no_seat for a place that is no seat. It ends with the last seat's place.
  [[nodiscard]] std::vector<SeatIndex> seats_by_place() const;
  [[nodiscard]] const Row& row_of(SeatIndex seat) const { return rows[seats[seat].row]; }
  [[nodiscard]] const std::string& section_of(SeatIndex seat) const {
    return sections[row_of(seat).section];
  }
};

// The stored form.
[[nodiscard]] std::string encode_plan(const SeatPlan& plan);
[[nodiscard]] std::optional<SeatPlan> decode_plan(std::string_view bytes);

}  // namespace usher
