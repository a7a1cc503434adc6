// The line of one waiting room. Pure: time is an argument. A visit costs O(log visitors).
//   W1  Visitors who are present are admitted in the order of (arrival, visitor).
//   W2  Nobody is admitted while shoppers_max are shopping, or faster than per_second.
//   W3  A visitor who stops polling blocks nobody after the grace time, and may return to the
//       same place. A place whose admission has expired is gone.
//   W4  A pool has a bounded number of visitors in the line or shopping. Its others are on standby,
//       and each joins the end of the line when one of those is done.
#pragma once

#include <cstddef>
#include <cstdint>
#include <ext/pb_ds/assoc_container.hpp>
#include <ext/pb_ds/tree_policy.hpp>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>

#include "actors/market/domain/shows/waiting_room.hpp"

namespace usher {

class VisitorLine {
 public:
  static constexpr std::size_t visitors_max_default = 1'000'000;
  static constexpr std::size_t pool_visitors_max = 2'000;         // also those on standby or absent
  static constexpr std::uint64_t shoppers_per_network_place = 4;  // a network has a quarter
  static constexpr DurationMs poll_ms_min = 2'000;
  static constexpr DurationMs poll_ms_max = 30'000;
  // A new leader admits nobody for this long, or for the grace time if that is shorter, so that the
  // shoppers and the front of the line can present their tokens.
  static constexpr DurationMs rebuild_ms_max = 8'000;

  // `led_since`: when this node became the show's leader.
  explicit VisitorLine(TimeMs led_since, std::size_t visitors_max = visitors_max_default)
      : led_since_(led_since), visitors_max_(visitors_max) {}

  // nullopt: the room is full. `is_backlogged` pauses admissions. `now` must never decrease.
  [[nodiscard]] std::optional<WaitingRoom::State> visit(const WaitingRoom::Visit& visit, TimeMs now,
                                                        bool is_backlogged);

 private:
  using Stage = WaitingRoom::Stage;
  using Rules = WaitingRoom::Rules;
  struct Visitor {
    std::uint64_t id = 0;
    WaitingRoom::Place place = {};
    TimeMs due = 0;  // when it counts as absent or, if it is absent, is forgotten
    std::optional<std::uint64_t> pool = {};
    bool is_on_standby = false;  // its stage is then `waiting`
  };
  using Rank = std::pair<std::uint64_t, std::uint64_t>;
  using RankedSet =
      __gnu_pbds::tree<Rank, __gnu_pbds::null_type, std::less<>, __gnu_pbds::rb_tree_tag,
                       __gnu_pbds::tree_order_statistics_node_update>;
  struct Pool {
    bool is_network = false;
    std::size_t visitors = 0;
    std::uint64_t active = 0;  // in the line or shopping
    std::set<Rank> standby = {};
  };

  [[nodiscard]] bool is_rebuilding(const Rules& rules, TimeMs now) const;
  Visitor& add(const WaitingRoom::Visit& visit, TimeMs now);
  void act(Visitor& visitor, const WaitingRoom::Visit& visit, TimeMs now);
  void move(Visitor& visitor, Stage stage);
  [[nodiscard]] bool is_full(const WaitingRoom::Pool& pool) const;
  [[nodiscard]] bool has_place(const Pool& pool) const;
  void set_pool(Visitor& visitor, const std::optional<WaitingRoom::Pool>& pool);
  void call_from_standby(const Visitor& done, TimeMs now);
  [[nodiscard]] std::uint64_t next_arrival(TimeMs now);
  void schedule(Visitor& visitor, TimeMs due);
  void drop_absent(TimeMs now);
  void admit(const Rules& rules, TimeMs now);
  [[nodiscard]] WaitingRoom::State reply_to(const Visitor& visitor, const Rules& rules,
                                            TimeMs now) const;

  const TimeMs led_since_;
  const std::size_t visitors_max_;
  std::unordered_map<std::uint64_t, Visitor> visitors_;
  std::unordered_map<std::uint64_t, Pool> pools_;
  Rules rules_;  // of the latest visit
  RankedSet waiting_;
  std::set<std::pair<TimeMs, std::uint64_t>> timers_;  // one per visitor
  std::uint64_t shopping_ = 0;
  std::uint64_t on_standby_ = 0;
  std::uint64_t last_arrival_ = 0;
  std::int64_t paced_until_us_ = 0;
  DurationMs mean_stay_ms_ = 120'000;  // from admission to order; a guess until measured
};

}  // namespace usher
