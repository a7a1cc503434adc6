// One reconciliation. It reads the gateway and the journal, lists their differences, and records
// what the journal lacks. It blocks, so it needs a thread of its own.
#pragma once

#include <atomic>
#include <expected>
#include <functional>
#include <string>

#include "actors/market/ledger/reconciliation_report.hpp"
#include "actors/market/market.hpp"

namespace usher {

class PaymentGateway;

struct ReconciliationRun {
  Market& market;
  PaymentGateway& gateway;
  Currency currency = usd;
  DurationMs window_ms = 0;  // how far back it looks, from now or from a restored backup
  RunStarter starter = RunStarter::schedule;
  const std::atomic<bool>& stopping;
  std::function<void(const ReconciliationStatus&)> on_progress;
  std::function<void()> advance = {};  // of a simulation: called in place of each wait
};

// The status is `done` or `failed`.
[[nodiscard]] ReconciliationStatus reconcile(const ReconciliationRun& run);

}  // namespace usher
