// When the next turn of a leader begins. Each costs every node a sync and four wake-ups, whatever
// it holds, so appends that come gather for it:
// - while other nodes store the last turn. But where those are far away, or a shard is stuck, turns
//   follow each other;
// - behind a turn of many, until most of them are back. Clients ask again when they are answered,
//   and a request with a key has a second step: without this they go in two groups by turns, for
//   ever. (PostgreSQL's commit_delay and commit_siblings; docs/decisions/0046.)
//
// Times are microseconds of a steady clock. Belongs to the journal's actor. One thread.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace usher {

class Gathering {
 public:
  static constexpr std::int64_t wait_us_max = 5'000;
  // Where others have answered within that time lately, they are near. A turn that takes longer
  // there waits for processors, and further turns would only take more of these.
  static constexpr std::int64_t near_wait_us_max = 20'000, near_for_us = 1'000'000;
  static constexpr std::size_t many = 5;  // appends

  // A majority has answered something, after so long.
  void note_answer(std::int64_t now, std::int64_t took) {
    if (took < wait_us_max) near_until_ = now + near_for_us;
  }

  struct Turn {
    std::int64_t began = 0;
    std::size_t appends = 0;
  };
  // All its appends are answered. `gathered`: those that wait for the next one.
  void end_turn(std::int64_t now, const Turn& turn, std::size_t gathered) {
    const std::int64_t took = now - turn.began;
    note_answer(now, took);
    expected_ = turn.appends < many ? 0 : gathered + turn.appends * 7 / 8;
    expected_until_ = now + std::min(took, wait_us_max);
  }

  // So many appends wait until then, which may have passed. `under_way_since`: when the oldest turn
  // began that has not ended.
  [[nodiscard]] std::int64_t ends(std::size_t gathered,
                                  std::optional<std::int64_t> under_way_since) const {
    if (!under_way_since) return gathered < expected_ ? expected_until_ : 0;
    return *under_way_since + (*under_way_since < near_until_ ? near_wait_us_max : wait_us_max);
  }

 private:
  std::int64_t near_until_ = 0;
  std::size_t expected_ = 0;  // appends
  std::int64_t expected_until_ = 0;
};

}  // namespace usher
