// The calls of one subscription's webhook: how many may begin, what each carries, and what its
// outcome means for the event. The subscription's host takes events from the dispatcher, has
// workers make the calls, and tells the dispatcher what became of them.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>

#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/webhook_pace.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher {

// One call, for a worker.
struct WebhookCall {
  const Runtime* runtime;
  std::shared_ptr<const Subscription::State> subscription;
  Lease lease;
  std::weak_ptr<void> permit;                   // gone: the webhook was changed or deleted
  std::chrono::steady_clock::time_point until;  // later the lease would end under way

  [[nodiscard]] bool may_begin() const {
    return std::chrono::steady_clock::now() <= until && !permit.expired();
  }
  // Blocks until there is an answer, or the time for it is over.
  [[nodiscard]] WebhookOutcome make() const;
};

// Times are the caller's, by a steady clock; one thread.
class WebhookCalls {
 public:
  // `runtime`: of a node of the shop, which outlives it.
  WebhookCalls(const Runtime& runtime, SubscriptionId id) : runtime_(runtime), id_(std::move(id)) {}

  // The subscription with leases that outlast an attempt and as long a wait for a worker, also
  // where the settings give an attempt more time than they did when the webhook was made.
  [[nodiscard]] std::shared_ptr<const Subscription::State> with_time(
      std::shared_ptr<const Subscription::State> stored) const;

  // As it is from now on; null: deleted. Calls that still wait for a worker don't begin.
  void redefine(std::shared_ptr<const Subscription::State> subscription);
  // Whoever handed out the events is gone: nothing under way ends here.
  void forget();

  [[nodiscard]] bool is_on() const;
  [[nodiscard]] std::size_t room(TimeMs now) const;  // calls that may begin now
  [[nodiscard]] WebhookCall begin(const Lease& lease);

  // What the dispatcher is to do with the lease.
  enum class Verdict {
    acknowledge,
    refuse,     // for pause_ms
    take_back,  // nobody was asked, or a server that the webhook has left meanwhile
    stop,       // take it back, and all others: the webhook is not wanted any more
  };
  struct End {
    Verdict verdict = Verdict::take_back;
    DurationMs pause_ms = 0;
  };
  // nullopt: the call was not made. `url`: where it went.
  [[nodiscard]] End end(const std::optional<WebhookOutcome>& outcome, const Lease& lease,
                        TimeMs began, const std::string& url, TimeMs now);

  [[nodiscard]] TimeMs rests_until() const { return std::max(pace_.rests_until(), pauses_until_); }
  // The last ones, as who asks for them is told.
  [[nodiscard]] const Delivery::State& attempts() const { return attempts_; }

 private:
  [[nodiscard]] const DeliveryParts& parts() const { return delivery_parts(runtime_); }
  void remember(const WebhookOutcome& outcome, const Lease& lease, DurationMs took_ms);

  const Runtime& runtime_;
  const SubscriptionId id_;
  std::shared_ptr<const Subscription::State> subscription_;
  WebhookPace pace_;
  TimeMs pauses_until_ = 0;       // until then an event rests
  bool can_sign_ = false;         // its secret can be read
  bool is_unwanted_ = false;      // it has said so; the subscription is about to know
  std::shared_ptr<void> permit_;  // of the calls that wait for a worker
  Delivery::State attempts_;
};

}  // namespace usher
