// Keeps the whole cluster within the gateway's rate limits.
//
// Every node holds a copy of the same leaky buckets (GCRA), one per endpoint and one for the
// account, and announces each call to the others. Announcements take time, so a node also spaces
// its own calls to its share: an equal part of the rate, or all that the others left unused in the
// last second. A lost announcement costs at most a 429. Thread-safe; reads no clock.
#pragma once

#include <array>
#include <chrono>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <string_view>

#include "actors/market/payments/payment_gateway.hpp"

namespace usher {

inline constexpr std::size_t gateway_endpoint_count =
    static_cast<std::size_t>(last_of(GatewayEndpoint{}));
[[nodiscard]] constexpr std::size_t endpoint_index(GatewayEndpoint endpoint) {
  return static_cast<std::size_t>(endpoint) - 1;
}

class GatewayPacer {
 public:
  using Instant = std::chrono::steady_clock::time_point;
  using Announce = std::function<void(const std::string&)>;

  static constexpr std::int64_t used_percent = 94;  // the rest absorbs jitter
  static constexpr std::chrono::milliseconds back_off_time{250};

  explicit GatewayPacer(GatewayRates rates, std::uint8_t node = 1, Announce announce = {});

  // The earliest time for the next call.
  [[nodiscard]] Instant ready_at(GatewayEndpoint endpoint) const;
  // `requests`: how many HTTP requests the call makes, each to a different path.
  void note_call(GatewayEndpoint endpoint, std::uint8_t requests, Instant now);
  // After a 429.
  void back_off(GatewayEndpoint endpoint, Instant now);
  // Returns false if the message is not an announcement.
  bool hear(std::string_view message, Instant now);

 private:
  struct HeardCall {
    Instant at;
    std::uint8_t node = 0;
    std::uint8_t requests = 0;
  };
  struct Bucket {
    std::int64_t rate = 0;
    Instant empty_at = {};      // by all nodes' calls
    Instant own_empty_at = {};  // by this node's calls, at its share
    Instant paused_until = {};
    std::deque<HeardCall> heard = {};  // in the last second

    [[nodiscard]] Instant::duration interval() const;
    [[nodiscard]] std::int64_t other_nodes() const;
    [[nodiscard]] Instant::duration own_interval() const;
    [[nodiscard]] Instant ready_at() const;
    void add(std::uint8_t requests, Instant now);
    void add_own(std::uint8_t requests, Instant now);
    void add_heard(const HeardCall& call);
  };

  std::uint8_t node_;
  Announce announce_;
  mutable std::mutex mutex_;
  std::array<Bucket, gateway_endpoint_count> endpoints_;
  Bucket account_;
};

}  // namespace usher
