// Visits thousands, on a thread that has other things to do. A round is made in steps, between
// which the thread does those; a round of several steps is followed by as long a rest; and whatever
// asks for a round meanwhile gets the same next one. So however many there are, they are visited
// less often, and leave half of the thread to others (docs/decisions/0037).
#pragma once

#include <asio/any_io_executor.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>

namespace usher::http {

// All calls on the executor's thread. Owned by a shared_ptr; a round ends with the last owner.
class PacedRounds : public std::enable_shared_from_this<PacedRounds> {
 public:
  struct Pace {
    std::size_t step_work = 1;              // in the units of `visit`
    std::chrono::milliseconds step_rest{};  // about as long as that work takes
    std::chrono::milliseconds rest_min{};   // after a round, unless go_soon() waits
  };
  // A list, which is gone through from its end: a place that is given up may be filled with the
  // last one at any time, as that has had its turn.
  struct Members {
    std::function<std::size_t()> count;
    // Gives how much work that was. What it throws costs this one its turn, and no other one.
    std::function<std::size_t(std::size_t place)> visit;
  };

  PacedRounds(Pace pace, Members members, asio::any_io_executor executor);

  // Each who is in the list now is visited after this call; or in it, if no round is under way.
  void go_now();
  // The same, but never in this call: for those who may be in a visit's way.
  void go_soon();

 private:
  struct Round {
    std::size_t left = 0;  // members, at the front of the list
    std::size_t steps = 0;
    bool is_followed = false;  // by another one
    bool is_urgent = false;    // go_soon() has asked for that one
  };

  [[nodiscard]] bool begin();
  void step();
  void step_later();
  void rest();
  void end();

  const Pace pace_;
  const Members members_;
  const asio::any_io_executor executor_;
  std::optional<Round> round_;  // under way, or resting
};

}  // namespace usher::http
