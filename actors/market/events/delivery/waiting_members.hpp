// The members of a subscription that wait for events, in the order in which they are served.
//
// Members are normally served in order of arrival. But a frozen client looks like a patient one,
// and a queue of them would use up all deliveries of an event. So an expired lease starts a
// liveness check: idle long polls get an empty response, which only a live client follows with a
// new request. New polls and streams that acknowledged their last event then move to the front.
#pragma once

#include <cstddef>
#include <deque>
#include <list>
#include <vector>

#include "actors/market/events/delivery/subscription_hosting.hpp"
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

  // How long deliveries wait for a dismissed client to poll again, and at most for a client that
  // pauses between its polls.
  static constexpr DurationMs grace_ms = 250, pause_ms_max = 5'000;
  static constexpr std::size_t remembered_leases_max = 1'024;

  void note_request(const WaitingMember& member);
  void note_acknowledged(const LeaseId& lease) { remember(acknowledged_, lease); }

  // Removes and returns the idle long polls.
  [[nodiscard]] Members start(Members& members, const std::vector<LeaseId>& expired,
                              DurationMs ack_wait_ms, TimeMs now);
  // Ends a running check by reordering the members. False while it still waits for a new poll.
  [[nodiscard]] bool finish(Members& members, TimeMs now);

 private:
  enum class Health { responsive, unknown, unresponsive };
  [[nodiscard]] Health health_of(const WaitingMember& member) const;
  static void remember(std::deque<LeaseId>& leases, const LeaseId& lease);

  std::deque<LeaseId> expired_, acknowledged_;
  bool is_running_ = false;
  TimeMs last_poll_at_ = 0;
  TimeMs idle_since_ = 0;  // a poll that is newer proves that its client is alive
  TimeMs ends_at_ = 0;
};

}  // namespace usher
