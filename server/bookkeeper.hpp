// The ledger's periodic work, which one node does for the whole cluster. A round reads the figures
// for the metrics, opens the books of an earlier release, and pays out when that is due. A node's
// first rounds also send the late notices that belong to no paid order, and record whether the shop
// is a venue. It writes nothing in a shop that has no such work.
#pragma once

#include <chrono>
#include <memory>
#include <vector>

#include "actors/market/market.hpp"
#include "config/config.hpp"
#include "http/front/metrics.hpp"

namespace usher::cli {

class Bookkeeper {
 public:
  using Time = std::chrono::steady_clock::time_point;

  static constexpr DurationMs round_every_ms = 60'000;  // or payments.payout_every, if that is less
  static constexpr DurationMs retry_after_ms = 5'000;   // likewise

  // A round may outlive this object, but not the market.
  Bookkeeper(Market& market, const Config& config);

  // Starts a round if one is due and none is running. It does not block. Call it often, from one
  // thread. A node that is not in charge forgets its figures.
  void look(bool is_in_charge, bool was_restored, Time now);
  // A running round takes no further step.
  void stop();

  [[nodiscard]] bool is_running() const;
  void add_figures(std::vector<http::Figure>& figures) const;  // any thread

 private:
  struct Work;
  const std::shared_ptr<Work> work_;
};

}  // namespace usher::cli
