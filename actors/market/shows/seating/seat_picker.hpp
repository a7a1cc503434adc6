// Tracks the free seats of a plan and picks the best for a party. Pure. It indexes runs of free
// neighbours by length, so no operation scans the hall, however full it is.
//
// A block is a maximal line of neighbours of one category. Blocks rank by row, then by distance
// from the middle of the row. A party gets the first run of the best block that leaves no single
// seat over, or else the first that fits, and sits at the end nearer to the middle of the row.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "actors/market/shows/seating/seat_plan.hpp"

namespace usher {

class SeatPicker {
 public:
  static constexpr std::uint32_t party_max = 100;

  SeatPicker() = default;
  // All seats are free. Keeps no reference to the plan.
  explicit SeatPicker(const SeatPlan& plan);

  [[nodiscard]] bool is_free(SeatIndex seat) const { return free_[seat]; }
  [[nodiscard]] std::size_t free_in(std::size_t category) const;
  // Both do nothing if the seat is in that state already.
  void take(SeatIndex seat);
  void release(SeatIndex seat);

  // Takes `count` neighbours. Returns nothing and takes nothing if there are none.
  std::vector<SeatIndex> take_together(std::size_t category, std::size_t count);
  // Likewise, but splits the party into as few groups as possible if it must.
  std::vector<SeatIndex> take_any(std::size_t category, std::size_t count);

 private:
  struct Block {
    std::uint32_t category = 0;
    SeatIndex row_middle_twice = 0;           // first plus last seat of the row
    std::map<SeatIndex, std::uint32_t> runs;  // first seat to length
  };
  using RunKey = std::pair<std::uint32_t, SeatIndex>;  // block, first seat
  struct Pool {
    std::map<std::uint32_t, std::set<RunKey>> by_length;  // no set is empty
    std::size_t free = 0;
  };

  void add_run(std::uint32_t block, SeatIndex first, std::uint32_t length);
  std::uint32_t remove_run(std::uint32_t block, SeatIndex first);  // returns its length
  void take_range(SeatIndex first, std::uint32_t count);

  std::vector<bool> free_;
  std::vector<std::uint32_t> block_of_;
  std::vector<Block> blocks_;  // best first
  std::vector<Pool> pools_;    // by category
};

}  // namespace usher
