// What a seller says about single seats of a plan.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace usher {

// Persisted: never renumber.
enum class SeatKind : std::uint8_t { ordinary = 1, wheelchair, companion, unsold };
constexpr SeatKind last_of(SeatKind) { return SeatKind::unsold; }
[[nodiscard]] std::string_view name_of(SeatKind kind);

struct SeatMark {
  SeatKind kind = SeatKind::ordinary;
  bool is_held = false;
  bool operator==(const SeatMark&) const = default;

  [[nodiscard]] bool is_off_sale() const { return is_held || kind == SeatKind::unsold; }
  // A buyer can choose it, but never gets it by asking for a number of seats.
  [[nodiscard]] bool is_accessible() const {
    return kind == SeatKind::wheelchair || kind == SeatKind::companion;
  }
};

// Consecutive seats of the plan.
struct MarkedSeats {
  std::uint64_t first = 0;
  std::uint64_t count = 0;
  SeatMark mark;
  bool operator==(const MarkedSeats&) const = default;
};
// Ascending, and without the seats that have the default mark.
using SeatMarks = std::vector<MarkedSeats>;
inline constexpr std::size_t marked_ranges_max = 2'000;

[[nodiscard]] SeatMark mark_at(const SeatMarks& marks, std::uint64_t seat);
// One mark for each seat, and the inverse.
[[nodiscard]] std::vector<SeatMark> marks_by_seat(const SeatMarks& marks, std::uint64_t seats);
[[nodiscard]] SeatMarks ranges_of(const std::vector<SeatMark>& by_seat);

}  // namespace usher
