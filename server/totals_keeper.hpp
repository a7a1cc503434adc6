// Keeps the running totals of all replicas on this node up to date and stored, on a thread of its
// own. So neither a start nor a failover has much of the log to read.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <thread>
#include <vector>

#include "actors/market/ledger/totals/running_totals.hpp"
#include "config/config.hpp"
#include "http/front/metrics.hpp"

namespace usher::cli {

class TotalsKeeper {
 public:
  static constexpr DurationMs round_every_ms = 10'000;  // or journal.erase_delay, if that is less

  // `totals` must outlive this object.
  TotalsKeeper(RunningTotals& totals, const Config& config);

  void start();
  // Stores what has changed, as far as the time allows.
  void stop(DurationMs limit_ms);

  void add_figures(std::vector<http::Figure>& figures) const;  // any thread

 private:
  void run(const std::stop_token& stop);
  void save_all(RunningTotals::Saving saving, const std::function<bool()>& must_end);

  RunningTotals& totals_;
  const DurationMs erase_delay_ms_;
  std::atomic<std::uint64_t> failures_{0};
  std::jthread thread_;
};

}  // namespace usher::cli
