#include "actors/market/shows/seating/seat_picker.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <optional>

namespace usher {
namespace {

// Longer runs suit every party alike, so they share one entry of the index.
std::uint32_t indexed_length(std::uint32_t length) {
  return std::min(length, SeatPicker::party_max + 2);
}

// In half seats.
std::uint32_t off_middle(SeatIndex first, std::uint32_t count, SeatIndex row_middle_twice) {
  const SeatIndex middle_twice = 2 * first + count - 1;
  return std::max(middle_twice, row_middle_twice) - std::min(middle_twice, row_middle_twice);
}

}  // namespace

SeatPicker::SeatPicker(const SeatPlan& plan)
    : free_(plan.seats.size(), true), block_of_(plan.seats.size()), pools_(plan.categories.size()) {
  std::vector<std::pair<SeatIndex, std::uint32_t>> lines;
  for (const SeatPlan::Row& row : plan.rows) {
    lines.clear();
    for (SeatIndex i = row.first; i < row.first + row.count; ++i) {
      if (i == row.first || !plan.seats[i].joins_previous ||
          plan.seats[i].category != plan.seats[i - 1].category)
        lines.emplace_back(i, 0);
      ++lines.back().second;
    }
    const SeatIndex middle = 2 * row.first + row.count - 1;
    std::sort(lines.begin(), lines.end(), [middle](const auto& a, const auto& b) {
      return std::pair{off_middle(a.first, a.second, middle), a.first} <
             std::pair{off_middle(b.first, b.second, middle), b.first};
    });
    for (const auto& [first, length] : lines) {
      const auto block = static_cast<std::uint32_t>(blocks_.size());
      blocks_.push_back({plan.seats[first].category, middle, {}});
      std::fill_n(block_of_.begin() + first, length, block);
      add_run(block, first, length);
    }
  }
}

std::size_t SeatPicker::free_in(std::size_t category) const {
  return category < pools_.size() ? pools_[category].free : 0;
}

void SeatPicker::add_run(std::uint32_t block, SeatIndex first, std::uint32_t length) {
  if (length == 0) return;
  blocks_[block].runs.emplace(first, length);
  Pool& pool = pools_[blocks_[block].category];
  pool.by_length[indexed_length(length)].emplace(block, first);
  pool.free += length;
}

std::uint32_t SeatPicker::remove_run(std::uint32_t block, SeatIndex first) {
  const std::uint32_t length = blocks_[block].runs.extract(first).mapped();
  Pool& pool = pools_[blocks_[block].category];
  const auto alike = pool.by_length.find(indexed_length(length));
  alike->second.erase({block, first});
  if (alike->second.empty()) pool.by_length.erase(alike);
  pool.free -= length;
  return length;
}

void SeatPicker::take_range(SeatIndex first, std::uint32_t count) {
  const std::uint32_t block = block_of_[first];
  const SeatIndex begin = std::prev(blocks_[block].runs.upper_bound(first))->first;
  const SeatIndex end = begin + remove_run(block, begin);
  add_run(block, begin, first - begin);
  add_run(block, first + count, end - first - count);
  std::fill_n(free_.begin() + first, count, false);
}

void SeatPicker::take(SeatIndex seat) {
  if (free_[seat]) take_range(seat, 1);
}

void SeatPicker::release(SeatIndex seat) {
  if (free_[seat]) return;
  free_[seat] = true;
  const std::uint32_t block = block_of_[seat];
  const auto& runs = blocks_[block].runs;
  SeatIndex first = seat;
  std::uint32_t length = 1;
  if (runs.contains(seat + 1)) length += remove_run(block, seat + 1);
  if (seat > 0 && free_[seat - 1] && block_of_[seat - 1] == block) {
    first = std::prev(runs.upper_bound(seat))->first;
    length += remove_run(block, first);
  }
  add_run(block, first, length);
}

std::vector<SeatIndex> SeatPicker::take_together(std::size_t category, std::size_t count) {
  if (count == 0 || count > party_max || count > free_in(category)) return {};
  const auto party = static_cast<std::uint32_t>(count);
  const auto& by_length = pools_[category].by_length;
  std::optional<std::pair<bool, RunKey>> best;
  for (auto runs = by_length.lower_bound(party); runs != by_length.end(); ++runs) {
    const bool leaves_single_seat = runs->first == party + 1;
    const std::pair candidate{leaves_single_seat, *runs->second.begin()};
    if (!best || candidate < *best) best = candidate;
  }
  if (!best) return {};

  const Block& block = blocks_[best->second.first];
  const SeatIndex left = best->second.second, right = left + block.runs.at(left) - party;
  const SeatIndex middle = block.row_middle_twice;
  const SeatIndex first =
      off_middle(right, party, middle) < off_middle(left, party, middle) ? right : left;
  take_range(first, party);
  std::vector<SeatIndex> seats(count);
  std::iota(seats.begin(), seats.end(), first);
  return seats;
}

std::vector<SeatIndex> SeatPicker::take_any(std::size_t category, std::size_t count) {
  std::vector<SeatIndex> seats;
  if (count > party_max || count > free_in(category)) return seats;
  while (seats.size() < count) {
    const std::size_t longest = pools_[category].by_length.rbegin()->first;
    const auto group = take_together(category, std::min(longest, count - seats.size()));
    seats.insert(seats.end(), group.begin(), group.end());
  }
  return seats;
}

}  // namespace usher
