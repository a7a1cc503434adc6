// Runs reconciliations (reconciliation_run.hpp) in the background, one at a time.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <thread>

#include "actors/market/ledger/reconciliation_report.hpp"
#include "actors/market/market.hpp"
#include "actors/market/payments/payment_gateway.hpp"

namespace usher {

struct ReconcilerOptions {
  Currency currency = usd;
  DurationMs window_ms = 0;  // how far back a run looks
  DurationMs every_ms = 0;   // 0: only on request
};

struct ReconciliationGauges {
  std::atomic<std::size_t> differences{0};  // that the last complete run could not repair
  std::atomic<TimeMs> completed_at{0};
  std::atomic<std::uint64_t> failures{0};
};

// Any thread. The market and the gateway outlive it.
class Reconciler {
 public:
  Reconciler(Market& market, PaymentGateway& gateway, const ReconcilerOptions& options);
  ~Reconciler() { stop(); }
  Reconciler(const Reconciler&) = delete;
  Reconciler& operator=(const Reconciler&) = delete;

  // Starts no second run while one is in progress. But if that one leaves a restore pending, a run
  // that may recover more follows it at once.
  void start(RunStarter starter = RunStarter::schedule);
  void stop();  // abandons a run; none starts afterwards

  // Makes a run due soon. All requests until it starts share it.
  void request_early_run(TimeMs now);
  // `is_scheduler`: this node does the cluster's periodic runs.
  [[nodiscard]] bool is_due(TimeMs now, bool is_scheduler) const;

  [[nodiscard]] ReconciliationStatus status() const;
  [[nodiscard]] const ReconciliationGauges& gauges() const { return gauges_; }

 private:
  void run();
  void publish(ReconciliationStatus outcome);

  Market& market_;
  PaymentGateway& gateway_;
  const ReconcilerOptions options_;
  ReconciliationGauges gauges_;
  std::atomic<TimeMs> due_at_;
  std::atomic<TimeMs> early_run_at_{0};  // 0: none is requested
  std::atomic<bool> stopping_{false};
  mutable std::mutex mutex_;  // guards the members below
  RunStarter starter_ = RunStarter::schedule;
  ReconciliationStatus status_;
  std::thread thread_;
};

}  // namespace usher
