// The members of a subscription that wait for events, in the order in which they are served.
//
// Members are normally served in order of arrival. But a frozen client looks like a patient one,
// and a queue of them would use up all deliveries of an event. So an expired lease starts a
// liveness check: idle long polls get an empty response, which only a live client follows with a
// new request. New polls and streams that acknowledged their last event then move to the front.
//
// A stream proves itself only by answering a lease. One that lets a lease expire is passed over for
// a while, as long as any other member is there. Streams that have proved nothing yet cannot be
// told apart, so they all get an expired event at once, under one lease.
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
  static constexpr DurationMs passed_over_ms = 300'000;
  static constexpr std::size_t remembered_leases_max = 1'024;

  void note_request(const WaitingMember& member);
  // It was acknowledged, returned or extended.
  void note_acknowledged(const LeaseId& lease);
  void note_shared(const LeaseId& lease) { remember(shared_, lease); }

  // Removes and returns the idle long polls.
  [[nodiscard]] Members start(Members& members, const std::vector<LeaseId>& expired,
                              DurationMs ack_wait_ms, TimeMs now);
  // Ends a running check by reordering the members. False while it still waits for a new poll.
  [[nodiscard]] bool finish(Members& members, TimeMs now);

  [[nodiscard]] bool passes_over(const WaitingMember& member, const Members& members,
                                 TimeMs now) const;
  [[nodiscard]] bool is_unproved_stream(const WaitingMember& member) const;
  [[nodiscard]] bool follows_expiry(const LeaseId& lease) const;

 private:
  enum class Health { responsive, unknown, unresponsive };
  [[nodiscard]] Health health_of(const WaitingMember& member) const;
  static void remember(std::deque<LeaseId>& leases, const LeaseId& lease);

  std::deque<LeaseId> expired_, acknowledged_, shared_;
  std::deque<TimeMs> expired_at_;  // for each of expired_
  DurationMs ack_wait_ms_ = 0;
  bool is_running_ = false;
  TimeMs last_poll_at_ = 0;
  TimeMs idle_since_ = 0;  // a poll that is newer proves that its client is alive
  TimeMs ends_at_ = 0;
};

}  // namespace usher
