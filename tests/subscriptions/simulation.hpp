// One subscription by seed: a log that grows, an owner that crashes, a disk that loses what was not
// synced, members that are slow, die, say things twice or too late, and an operator who replays,
// deletes and changes. What the dispatcher may rely on is done as its owner does it
// (actors/market/events/delivery/delivery_host.cpp); a defect sits between the two, as the product
// has no hook.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "tests/support/dice.hpp"

namespace usher::test {

enum class Defect : int {
  none = 0,
  acked_before_durable = 1,       // 200, and then the power goes
  handed_out_before_durable = 2,  // the row that lists an event is not synced yet
  hole = 3,                       // the row passes an event that nobody has dealt with
  marks_before_list = 4,          // two writes where one has to be
  no_wait_after_crash = 5,        // what members may still have is handed out at once
  no_incarnation = 6,             // leases of before a crash look like those of after it
  no_generation = 7,              // leases of before a replay are taken
  next_but_one = 8,               // of an aggregate an event is left for later
  looked_above_the_mark = 9,      // what is next comes from where nobody has looked yet
  early_expiry = 10,              // two members at once
  dying_not_in_row = 11,          // an acknowledgement after a crash, and a letter
  letter_without_key = 12,        // two letters of one event
  replay_without_wait = 13,       // what members have is handed out again
  shorter_wait_forgets = 14,      // a crash after the wait was made shorter
  subjects_below_the_put = 15,    // new subjects hold for what was there before
  count_not_in_row = 16,          // a poisoned event comes for ever, if its members kill the owner
  lost_row_skips = 17,            // without a row it begins at the end
};
inline constexpr int defect_count = 17;
[[nodiscard]] std::string_view name_of(Defect defect);

struct Run {
  std::string finding;  // empty: all was well
  std::uint64_t events = 0, deliveries = 0, acknowledged = 0, letters = 0, crashes = 0, replays = 0,
                expired = 0, stale = 0;
};

[[nodiscard]] Run simulate_subscription(Seed seed, Defect defect = Defect::none);

}  // namespace usher::test
