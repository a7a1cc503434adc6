// Slows down card testing: limits the declined payments of a buyer, and of a client address, in a
// sliding window. Every node counts a buyer's declines from the journal. Only the node that took
// the request knows the address, and it tells the others. The counts are kept in memory.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "actors/market/domain/ids.hpp"

namespace usher {

struct DeclineLimits {
  std::size_t per_buyer_max = 0;  // 0: no limit
  std::size_t per_address_max = 0;
  DurationMs window_ms = 3'600'000;
  std::size_t remembered_max = 100'000;  // declines, and attempts; the oldest are dropped

  [[nodiscard]] bool is_off() const { return per_buyer_max == 0 && per_address_max == 0; }
};

[[nodiscard]] bool is_decline_news(std::string_view news);

// The state of decline_limit.hpp.
class DeclineGuard {
 public:
  using Tell = std::function<void(const std::string& news)>;  // may be empty
  DeclineGuard(const DeclineLimits& limits, Tell tell) : limits_(limits), tell_(std::move(tell)) {}

  // nullopt: admitted, and end_attempt must follow. Otherwise the seconds to wait. Open challenges
  // count as declines. Once a buyer or an address has either, its requests in flight count too.
  [[nodiscard]] std::optional<int> begin_attempt(const PaymentId& payment, const UserId& buyer,
                                                 const std::string& address, TimeMs now);
  enum class Outcome { settled, challenged, unknown };
  void end_attempt(const PaymentId& payment, Outcome outcome, TimeMs now);
  // The payment is paid or declined. For a decline, call count() first.
  void settle(const PaymentId& payment);
  // Whether an attempt has ended without being settled.
  [[nodiscard]] bool awaits_outcomes() const { return open_.size() > in_flight_; }

  // Counts a payment once, and only if `code` blames the card.
  void count(const PaymentId& payment, const UserId& buyer, std::string_view code, TimeMs at);
  void hear(std::string_view news, TimeMs now);

 private:
  // Recent payments by buyer or by address.
  class Window {
   public:
    void add(const std::string& key, const PaymentId& payment, TimeMs at);
    void remove(const std::string& key, const PaymentId& payment);
    void trim(TimeMs expired_at, std::size_t size_max);
    [[nodiscard]] std::multiset<TimeMs> times_of(const std::string& key) const;

   private:
    using Entry = std::pair<std::string, PaymentId>;
    std::map<Entry, TimeMs> times_;
    std::multimap<TimeMs, Entry> by_time_;
  };

  // One of the two limits.
  struct Tally {
    Window declined, challenged;
    std::unordered_map<std::string, std::size_t> in_flight;  // never 0

    [[nodiscard]] DurationMs wait_ms(const std::string& key, std::size_t max,
                                     TimeMs expired_at) const;
    void end(const std::string& key, const PaymentId& payment, Outcome outcome, TimeMs now);
  };
  struct Attempt {
    std::string buyer, address;
    bool is_in_flight = true;
  };

  void trim(TimeMs now);
  void land(Attempt& attempt);

  const DeclineLimits limits_;
  const Tell tell_;
  Tally buyers_, addresses_;
  std::map<PaymentId, Attempt> open_;
  std::size_t in_flight_ = 0;  // of open_
};

}  // namespace usher
