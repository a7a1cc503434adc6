// Keeps the whole cluster within the gateway's rate limits, of each endpoint and of the account.
//
// A node that makes calls reports its demand to the others, at most once a second. Every node
// divides each rate among the reported demands in the same way (max-min fairness), and spaces its
// own calls to its share with a leaky bucket (GCRA). A late or lost report costs at most a 429.
// Thread-safe; reads no clock.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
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
  static constexpr std::chrono::milliseconds report_interval{1'000};
  static constexpr std::chrono::milliseconds report_lifetime{1'500};

  // `announce` sends a report to all other nodes.
  explicit GatewayPacer(GatewayRates rates, std::uint8_t node = 1, Announce announce = {});

  // The earliest time for the next call.
  [[nodiscard]] Instant ready_at(GatewayEndpoint endpoint) const;
  // `requests`: how many HTTP requests the call makes, each to a different path.
  void note_call(GatewayEndpoint endpoint, std::uint8_t requests, Instant now);
  // After a 429.
  void back_off(GatewayEndpoint endpoint, Instant now);
  // Returns false if the message is not another node's report.
  bool hear(std::string_view message, Instant now);

 private:
  // There is one limit for each endpoint, and then the account's.
  static constexpr std::size_t account = gateway_endpoint_count, limit_count = account + 1;

  struct Bucket {
    std::int64_t rate = 0;  // of the whole cluster, per second; 0: no limit
    Instant empty_at = {};
    Instant paused_until = {};
    // Since this node's last report: its requests, and the time that they take at its share.
    std::int64_t requests = 0;
    Instant::duration busy = {};

    [[nodiscard]] Instant ready_at() const;
    [[nodiscard]] std::uint16_t demand_after(Instant::duration elapsed) const;
    [[nodiscard]] std::uint16_t demand_on_waking() const;
  };
  struct Report {
    Instant at = {};
    std::array<std::uint16_t, limit_count> demands = {};  // requests per second
    bool follows_idleness = false;                        // known only of this node
  };

  [[nodiscard]] std::string new_report(Instant now, bool follows_idleness);
  [[nodiscard]] double own_share(std::size_t limit, Instant now) const;
  void space_after(std::size_t limit, std::uint8_t requests, Instant now);
  void make_up_for_start(Instant now);

  std::uint8_t node_;
  Announce announce_;
  mutable std::mutex mutex_;  // guards the buckets and the reports
  std::array<Bucket, limit_count> buckets_;
  std::map<std::uint8_t, Report> reports_;  // the last of each node, also of this one
};

}  // namespace usher
