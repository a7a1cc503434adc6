// The members of a subscription that wait for events, in the order in which they are served.
//
// Members are normally served in order of arrival. But a frozen client looks like a patient one,
// and a queue of them would use up all deliveries of an event. So an expired lease starts a
// liveness check: idle long polls get an empty response, which only a live client follows with a
// new request, and the member that was heard from last moves to the front.
#pragma once

#include <cstddef>
#include <deque>
#include <list>
#include <vector>

#include "actors/market/delivery/subscription_hosting.hpp"
#include "actors/runtime/messages.hpp"

namespace usher {

struct WaitingMember {
  Ask<Delivery> ask;
  std::size_t room = 0;         // events it can take in addition to those it holds
  TimeMs since = 0, until = 0;  // steady clock
  TimeMs heard_at = 0;          // wall clock: when the client itself sent its request
};

class LivenessCheck {
 public:
  using Members = std::list<WaitingMember>;

  // How long deliveries wait for a client to poll again.
  static constexpr DurationMs grace_ms = 250;
  static constexpr std::size_t expired_leases_max = 1'024;

  // Removes and returns the long polls that have waited since `idle_since` or longer.
  [[nodiscard]] Members start(Members& members, const std::vector<LeaseId>& expired,
                              TimeMs idle_since, TimeMs now);
  // Ends a running check by reordering the members. False while it still waits for a new poll.
  [[nodiscard]] bool finish(Members& members, TimeMs now);

 private:
  [[nodiscard]] bool holds_expired_lease(const WaitingMember& member) const;

  std::deque<LeaseId> expired_;
  bool is_running_ = false;
  TimeMs started_at_ = 0, ends_at_ = 0;
};

}  // namespace usher
