// Runs reconciliations in the background, one at a time. A run reads the gateway and the journal,
// lists their differences, and makes each order that differs read the gateway again.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "actors/market/market.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/reconciliation.hpp"

namespace usher {

struct ReconcilerOptions {
  Currency currency = usd;
  DurationMs window_ms = 0;  // how far back a run looks
  DurationMs every_ms = 0;   // 0: only on request
};

struct ReconciliationStatus {
  enum class State { idle, running, done, failed };
  State state = State::idle;
  std::size_t gateway_objects = 0;  // read so far
  std::size_t gateway_payments = 0;
  std::size_t orders = 0;
  std::vector<PaymentDifference> differences;
  std::string error;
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

  void start();  // does nothing while a run is in progress
  void stop();   // abandons a run; none starts afterwards

  // Makes a run due soon. All requests until it starts share it.
  void request_early_run(TimeMs now);
  // `is_scheduler`: this node does the cluster's periodic runs.
  [[nodiscard]] bool is_due(TimeMs now, bool is_scheduler) const;

  [[nodiscard]] ReconciliationStatus status() const;
  [[nodiscard]] const ReconciliationGauges& gauges() const { return gauges_; }

 private:
  using Differences = std::vector<PaymentDifference>;
  template <class T>
  using Step = tl::expected<T, std::string>;

  void run();
  Step<Differences> find_differences();
  Step<GatewayLedger> read_gateway();
  Step<std::vector<Differences>> compare_orders(GatewayLedger& ledger);
  Step<Differences> compare_again(GatewayLedger& ledger, const OrderId& id);
  Step<Differences> confirm_and_repair(GatewayLedger& ledger, const Differences& suspected);
  [[nodiscard]] TimeMs deadline() const;

  Market& market_;
  PaymentGateway& gateway_;
  const ReconcilerOptions options_;
  ReconciliationGauges gauges_;
  std::atomic<TimeMs> due_at_;
  std::atomic<TimeMs> early_run_at_{0};  // 0: none is requested
  std::atomic<bool> stopping_{false};
  mutable std::mutex mutex_;  // guards status_ and thread_
  ReconciliationStatus status_;
  std::thread thread_;
};

}  // namespace usher
