#include "actors/market/ledger/reconciler.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/ledger/reconciliation_run.hpp"
#include "base/log/log.hpp"

namespace usher {
namespace {

// Before the first scheduled run, and after one that failed.
constexpr DurationMs reconcile_delay_ms = 30 * 60'000;

}  // namespace

Reconciler::Reconciler(Market& market, PaymentGateway& gateway, const ReconcilerOptions& options)
    : market_(market),
      gateway_(gateway),
      options_(options),
      due_at_(market.now() + std::min(options.every_ms, reconcile_delay_ms)) {}

void Reconciler::start(RunStarter starter) {
  const std::lock_guard lock{mutex_};
  starter_ = std::max(starter_, starter);
  if (stopping_ || status_.state == ReconciliationStatus::State::running) return;
  if (thread_.joinable()) thread_.join();  // it has published its result and takes no more locks
  early_run_at_ = 0;
  thread_ = std::thread{[this] { run(); }};
  status_ = {};
  status_.state = ReconciliationStatus::State::running;
}

void Reconciler::request_early_run(TimeMs now) {
  constexpr DurationMs early_run_delay_ms = 10 * 60'000;
  TimeMs none = 0;
  early_run_at_.compare_exchange_strong(none, now + early_run_delay_ms);
}

bool Reconciler::is_due(TimeMs now, bool is_scheduler) const {
  if (options_.every_ms == 0) return false;
  if (const TimeMs early = early_run_at_; early != 0 && now >= early) return true;
  // A node that reports differences runs again, so that its alert can clear.
  return (is_scheduler || gauges_.differences > 0) && now >= due_at_;
}

void Reconciler::stop() {
  std::unique_lock lock{mutex_};
  stopping_ = true;
  std::thread running = std::move(thread_);
  lock.unlock();
  if (running.joinable()) running.join();
}

ReconciliationStatus Reconciler::status() const {
  const std::lock_guard lock{mutex_};
  return status_;
}

void Reconciler::run() {
  const auto show_progress = [this](const ReconciliationStatus& progress) {
    const std::lock_guard lock{mutex_};
    status_.gateway_objects = progress.gateway_objects;
    status_.gateway_payments = progress.gateway_payments;
    status_.orders = progress.orders;
  };
  std::unique_lock lock{mutex_};
  for (;;) {
    const RunStarter starter = starter_;
    lock.unlock();
    ReconciliationStatus outcome =
        reconcile({market_, gateway_, options_.currency, options_.window_ms, starter, stopping_,
                   show_progress});
    lock.lock();
    if (outcome.restore_pending && starter_ > starter) continue;
    starter_ = RunStarter::schedule;
    return publish(std::move(outcome));
  }
}

void Reconciler::publish(ReconciliationStatus outcome) {
  status_ = std::move(outcome);
  if (status_.state == ReconciliationStatus::State::failed) {
    if (!stopping_) log::warn("payment reconciliation failed", {{"why", status_.error}});
    ++gauges_.failures;
    due_at_ = market_.now() + std::min(options_.every_ms, reconcile_delay_ms);
    return;
  }
  const auto& found = status_.differences;
  const auto left =
      std::count_if(found.begin(), found.end(), [](const auto& each) { return !each.repaired; });
  (left > 0 ? log::warn : log::info)("payment reconciliation finished",
                                     {{"differences", found.size()}, {"unrepaired", left}});
  if (status_.restore_pending)
    log::warn("refunds and payouts wait after the restore: run `usher payments reconcile`");
  gauges_.differences = static_cast<std::size_t>(left);
  gauges_.completed_at = market_.now();
  due_at_ = market_.now() + options_.every_ms;
}

}  // namespace usher
