// How far a subscription got, as one row that is overwritten (docs/decisions/0025). What is below a
// shard's mark was settled, or nobody wanted it, or is of an aggregate in the list. Of such an
// aggregate everything from its place up to the mark is still to come. A row that is lost makes
// events come again; none is left out.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/events/subscription.hpp"

namespace usher {

// Persisted: never renumber.
enum class Stage : std::uint8_t {
  open = 1,     // with a member, or to be handed out
  settled = 2,  // what comes next of its aggregate is looked for
  dying = 3,    // delivered too often: its dead letter is to be written
  dead = 4,     // it is written, and its aggregate waits until somebody has dealt with it
};
constexpr Stage last_of(Stage) { return Stage::dead; }

struct Unsettled {
  std::uint64_t shard = 0;
  Place place = 0;
  std::uint64_t delivery = 1;  // that is under way or comes next
  Stage stage = Stage::open;
  std::uint64_t rests_ms = 0;  // from `written_at` on; nobody gets it before
  bool operator==(const Unsettled&) const = default;
};

struct Position {
  std::uint64_t generation = 0;    // of the subscription
  std::uint64_t incarnation = 0;   // of who handed out last
  bool is_hushed = false;          // members may still have what the generation before handed out
  DurationMs longest_wait_ms = 0;  // that a lease may still have
  Places marks;                    // one for each shard
  std::vector<Unsettled> unsettled;
  TimeMs oldest_at = 0;                // when the oldest of these happened; 0: there is none
  TimeMs written_at = 0;               // by the shop's clock
  std::vector<Unsettled> resent = {};  // dead letters that are to be handed out again
  bool operator==(const Position&) const = default;

  [[nodiscard]] bool may_be_with_members() const {
    return is_hushed || !unsettled.empty() || !resent.empty();
  }
};

[[nodiscard]] std::string encode(const Position& position);
// nullopt: damaged, or another program's. Then all comes again.
[[nodiscard]] std::optional<Position> decode_position(std::string_view bytes);

// The rests that are left at `now`: none is longer than it was, wherever the clock is.
void pass_rests(Position& position, TimeMs now);

// Where a generation begins; `last`: the row that is there, of it or of one before.
[[nodiscard]] Position position_of(const Subscription::State& subscription,
                                   const std::optional<Position>& last, std::size_t shards);

}  // namespace usher
