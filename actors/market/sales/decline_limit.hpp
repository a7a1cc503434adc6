// The actor that enforces the limits on declined payments; decline_guard.hpp has the rules. This
// handle only sends messages, so any thread may call, and calls take effect in order.
#pragma once

#include <caf/actor.hpp>
#include <memory>
#include <string>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/sales/decline_guard.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class DeclineLimit {
 public:
  // `tell` passes news to hear() on the other nodes. Stop actor() with the node's other actors.
  DeclineLimit(caf::actor_system& system, const Runtime& runtime, MarketGauges& gauges,
               const DeclineLimits& limits, DeclineGuard::Tell tell);

  // Null if there are no limits.
  [[nodiscard]] const caf::actor& actor() const { return actor_; }

  // After a success, end_attempt() must follow. Rejection: too_many_declines, with the time to
  // wait.
  Task<> begin_attempt(PaymentId payment, UserId buyer, std::string address, TimeMs now) const;
  // An order without a state means that the payment was not tried.
  void end_attempt(PaymentId payment, UserId buyer, const Answered<Seen<Order>>& order,
                   TimeMs now) const;
  void note_refusal() const { ++gauges_.payments_limited; }

  // Covers outcomes on other nodes, and those that come after their request was answered.
  void see(const Record& record) const;
  void hear(const std::string& news) const;

 private:
  template <class Step>
  void post(Step step) const;

  const Runtime& runtime_;
  MarketGauges& gauges_;
  const std::shared_ptr<DeclineGuard> guard_;  // only the actor uses it
  caf::actor actor_;
};

}  // namespace usher
