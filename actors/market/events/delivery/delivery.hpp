// What members ask of a subscription: events, and what became of them. It is answered by a resident
// of the subscription's shard (actors/market/events/delivery/delivery_host.hpp), asked as an
// aggregate is.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/subscriptions/dispatcher.hpp"

namespace usher {

// Of the resident that hands its events out: any subscription's id is one.
struct DeliveryId : SubscriptionId {
  DeliveryId() = default;
  DeliveryId(SubscriptionId of) : SubscriptionId(std::move(of)) {}
  bool operator==(const DeliveryId&) const = default;
};

struct Delivery {
  using Key = DeliveryId;

  // At most `limit` events, as soon as there is one; none when the wait is over.
  struct Next {
    std::size_t limit = 1;
    DurationMs wait_ms = 0;
    std::size_t members_max = 64;  // that may wait at a time; past it overloaded
    // What its member got before: as long as he has it, it counts towards the limit.
    std::vector<LeaseId> given = {};
    TimeMs stream_opened_at = 0;  // 0: a long poll
  };
  struct Acknowledge {
    std::vector<LeaseId> leases;
  };
  // They come again after the pause, and this delivery counts.
  struct Refuse {
    std::vector<LeaseId> leases;
    DurationMs pause_ms = 0;
  };
  struct Extend {
    std::vector<LeaseId> leases;
    DurationMs lease_ms_max = 0;  // in all
  };
  // Their member never got them.
  struct TakeBack {
    std::vector<LeaseId> leases;
  };
  // A dead letter, once more.
  struct SendAgain {
    std::uint64_t shard = 0;
    Place place = 0;
  };
  struct Attempts {};  // what became of a webhook's last ones
  struct Look {};      // the subscription may have changed
  struct Stay {};      // somebody has something of it: it is not idle
  using Command =
      std::variant<Next, Acknowledge, Refuse, Extend, TakeBack, SendAgain, Attempts, Look, Stay>;

  struct Attempt {
    TimeMs at = 0;
    DurationMs took_ms = 0;
    std::uint64_t shard = 0;
    Place place = 0;
    std::uint64_t delivery = 0;
    std::int64_t status = 0;  // 0: there was no answer
  };

  // The answer.
  struct State {
    std::vector<Lease> leases;         // to Next; and what each of the attempts was about
    DurationMs ack_wait_ms = 0;        // what leases have from now on: to Next and Extend
    std::vector<std::size_t> refused;  // of the leases that were named: those that have ended
    std::vector<Attempt> attempts;     // the newest last
    std::vector<std::string> attempt_errors = {};  // per attempt: why it got no response
  };

  // For an answer that its member never got; nullopt: it gave him nothing.
  static std::optional<Command> taking_back(const State& answer) {
    if (answer.leases.empty() || !answer.attempts.empty()) return std::nullopt;
    TakeBack back;
    for (const Lease& lease : answer.leases) back.leases.push_back(lease.id);
    return back;
  }
};

}  // namespace usher

template <>
struct std::hash<usher::DeliveryId> : std::hash<usher::SubscriptionId> {};
