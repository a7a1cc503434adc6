// How often the server of a webhook is called, and how many times at once: by how it has answered.
// So one that is slow, or silent, leaves workers for the others. It decides and does nothing. Times
// are the caller's, by a steady clock; one thread.
#pragma once

#include <cstddef>
#include <cstdint>

#include "actors/market/events/delivery/webhook.hpp"

namespace usher {

class WebhookPace {
 public:
  // Attempts that may begin now; `at_once`: so many at a time where answers come quickly.
  [[nodiscard]] std::size_t room(std::size_t at_once, TimeMs now) const;
  void begin() { ++under_way_; }

  // An attempt is over. True: the server was silent, and what still waits for a worker had better
  // not begin. `random` spreads the pauses.
  [[nodiscard]] bool end(const WebhookOutcome& outcome, TimeMs began, TimeMs now,
                         std::uint64_t random);
  // One that says nothing of the server: nobody was asked, or another one.
  void end_in_vain(TimeMs now);

  // None of those under way will end here.
  void forget_attempts() { under_way_ = 0; }
  // It has another server.
  void move() { silences_ = 0, rests_until_ = 0; }

  [[nodiscard]] TimeMs rests_until() const { return rests_until_; }  // before that room() is 0

 private:
  std::size_t under_way_ = 0;
  std::uint64_t silences_ = 0;  // since it has answered
  bool is_quick_ = false;       // its last answer was
  TimeMs rests_until_ = 0;
};

}  // namespace usher
