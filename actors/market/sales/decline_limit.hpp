// Enforces the limits on declined payments; decline_guard.hpp has the rules. Any thread may call.
#pragma once

#include <mutex>
#include <string>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/sales/decline_guard.hpp"

namespace usher {

class DeclineLimit {
 public:
  // `tell` passes news to hear() on the other nodes.
  DeclineLimit(const Clock& clock, MarketGauges& gauges, const DeclineLimits& limits,
               DeclineGuard::Tell tell)
      : clock_(clock), gauges_(gauges), is_off_(limits.is_off()), guard_(limits, std::move(tell)) {}

  // After a success, end_attempt() must follow. Rejection: too_many_declines, with the time to
  // wait.
  [[nodiscard]] Answered<void> begin_attempt(const PaymentId& payment, const UserId& buyer,
                                             const std::string& address);
  // An order without a state means that the payment was not tried.
  void end_attempt(const PaymentId& payment, const UserId& buyer,
                   const Answered<Seen<Order>>& order);
  void note_refusal() const { ++gauges_.payments_limited; }

  // Covers outcomes on other nodes, and those that come after their request was answered.
  void see(const Record& record);
  void hear(const std::string& news);

 private:
  const Clock& clock_;
  MarketGauges& gauges_;
  const bool is_off_;
  std::mutex mutex_;  // guards guard_, which is cheaper than three messages for each payment
  DeclineGuard guard_;
};

}  // namespace usher
