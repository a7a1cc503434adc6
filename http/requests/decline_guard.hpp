// Slows down card testing: limits the declined payments of a buyer, and of a client address, in a
// sliding window. Every node counts a buyer's declines from the journal. Only the node that took
// the request knows the address, and it tells the others. The counts are kept in memory.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "actors/market/domain/ids.hpp"

namespace usher::http {

struct DeclineLimits {
  std::size_t per_buyer_max = 0;  // 0: no limit
  std::size_t per_address_max = 0;
  DurationMs window_ms = 3'600'000;
  std::size_t remembered_max = 100'000;  // declines, and attempts; the oldest are dropped
};

// Any thread.
class DeclineGuard {
 public:
  using Tell = std::function<void(const std::string& news)>;  // may be empty
  DeclineGuard(const DeclineLimits& limits, Tell tell) : limits_(limits), tell_(std::move(tell)) {}

  // nullopt: admitted, and end_attempt must follow. Otherwise the seconds to wait. After a buyer's
  // first decline, their attempts in flight count too.
  [[nodiscard]] std::optional<int> begin_attempt(const PaymentId& payment, const UserId& buyer,
                                                 const std::string& address, TimeMs now);
  // `is_open`: the payment can still be declined.
  void end_attempt(const PaymentId& payment, const UserId& buyer, bool is_open);

  // Counts a payment once, and only if `code` blames the card.
  void count(const PaymentId& payment, const UserId& buyer, std::string_view code, TimeMs at);
  void hear(std::string_view news, TimeMs now);

 private:
  // Recent declines by buyer or by address.
  class Window {
   public:
    void add(const std::string& key, const PaymentId& payment, TimeMs at);
    void trim(TimeMs expired_at, std::size_t size_max);
    [[nodiscard]] std::multiset<TimeMs> times_of(const std::string& key) const;

   private:
    using Entry = std::pair<std::string, PaymentId>;
    std::map<Entry, TimeMs> times_;
    std::multimap<TimeMs, Entry> by_time_;
  };

  [[nodiscard]] bool is_off() const {
    return limits_.per_buyer_max == 0 && limits_.per_address_max == 0;
  }
  void trim(TimeMs now);

  const DeclineLimits limits_;
  const Tell tell_;
  std::mutex mutex_;  // guards everything below
  Window buyers_, addresses_;
  std::map<PaymentId, std::string> address_of_;  // of open payments
  std::multiset<UserId> in_flight_;
};

}  // namespace usher::http
