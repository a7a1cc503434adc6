#include "actors/market/domain/shows/seat_marks.hpp"

#include <algorithm>
#include <array>

namespace usher {

std::string_view name_of(SeatKind kind) {
  constexpr std::array names = {"ordinary", "wheelchair", "companion", "unsold"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(SeatKind::ordinary)));
  return names.at(static_cast<std::size_t>(kind) - 1);
}

SeatMark mark_at(const SeatMarks& marks, std::uint64_t seat) {
  const auto range = std::ranges::partition_point(
      marks, [seat](const MarkedSeats& each) { return each.first + each.count <= seat; });
  return range != marks.end() && range->first <= seat ? range->mark : SeatMark{};
}

std::vector<SeatMark> marks_by_seat(const SeatMarks& marks, std::uint64_t seats) {
  std::vector<SeatMark> by_seat(seats);
  for (const MarkedSeats& range : marks)
    for (auto seat = range.first; seat < std::min(range.first + range.count, seats); ++seat)
      by_seat[seat] = range.mark;
  return by_seat;
}

SeatMarks ranges_of(const std::vector<SeatMark>& by_seat) {
  SeatMarks marks;
  for (std::uint64_t seat = 0; seat < by_seat.size(); ++seat) {
    if (by_seat[seat] == SeatMark{}) continue;
    if (seat > 0 && by_seat[seat - 1] == by_seat[seat])
      ++marks.back().count;
    else
      marks.push_back({seat, 1, by_seat[seat]});
  }
  return marks;
}

}  // namespace usher
