#include "server/totals_keeper.hpp"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>

namespace usher::cli {

TotalsKeeper::TotalsKeeper(RunningTotals& totals, const Config& config)
    : totals_(totals), erase_delay_ms_(config.journal.erase_delay_ms) {}

void TotalsKeeper::start() {
  thread_ = std::jthread{[this](const std::stop_token& stop) { run(stop); }};
}

void TotalsKeeper::stop(DurationMs limit_ms) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds{limit_ms};
  if (!thread_.request_stop()) return;
  thread_.join();
  save_all(RunningTotals::Saving::changed,
           [end] { return std::chrono::steady_clock::now() >= end; });
}

void TotalsKeeper::run(const std::stop_token& stop) {
  using Saving = RunningTotals::Saving;
  ::pthread_setname_np(::pthread_self(), "totals");
  const std::chrono::milliseconds pause{std::min(round_every_ms, erase_delay_ms_)};
  std::mutex mutex;  // guards nothing, but a wait needs one
  std::unique_lock lock{mutex};
  std::condition_variable_any sleeper;
  const auto is_stopped = [&stop] { return stop.stop_requested(); };
  auto erase_by = std::chrono::steady_clock::now();
  while (!sleeper.wait_for(lock, stop, pause, is_stopped)) {
    const auto now = std::chrono::steady_clock::now();
    const bool erases = now + pause > erase_by;  // the next round would be too late
    if (erases) erase_by = now + std::chrono::milliseconds{erase_delay_ms_};
    save_all(erases ? Saving::with_erased_names : Saving::due, is_stopped);
  }
}

void TotalsKeeper::save_all(RunningTotals::Saving saving, const std::function<bool()>& must_end) {
  for (ShardNumber shard = 0; shard < totals_.shard_count() && !must_end();) {
    const auto saved = totals_.save(shard, saving);
    if (saved == RunningTotals::Saved::failed) ++failures_;
    if (saved == RunningTotals::Saved::still_behind)
      std::this_thread::sleep_for(std::chrono::milliseconds{1});  // lets a waiting reader in
    else
      ++shard;
  }
}

void TotalsKeeper::add_figures(std::vector<http::Figure>& figures) const {
  figures.push_back({"usher_ledger_totals_bytes", "Estimated memory of this node's running totals",
                     static_cast<double>(totals_.bytes())});
  figures.push_back({"usher_ledger_totals_records_total",
                     "Records that this node has read for its running totals",
                     static_cast<double>(totals_.records_read()), http::Figure::Kind::counter});
  figures.push_back({"usher_ledger_totals_failures_total",
                     "Times that a shard's running totals could not be updated or stored",
                     static_cast<double>(failures_.load()), http::Figure::Kind::counter});
}

}  // namespace usher::cli
