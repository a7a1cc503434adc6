#include "server/totals_keeper.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <thread>

namespace usher::cli {
namespace totals_keeper {
namespace {

using Saving = RunningTotals::Saving;

constexpr DurationMs round_every_ms = 10'000;  // or journal.erase_delay, if that is less

// Returns the number of shards that failed.
std::uint64_t save_all(RunningTotals& totals, Saving saving,
                       const std::function<bool()>& must_end) {
  std::uint64_t failures = 0;
  for (ShardNumber shard = 0; shard < totals.shard_count() && !must_end();) {
    const auto saved = totals.save(shard, saving);
    if (saved == RunningTotals::Saved::failed) ++failures;
    if (saved == RunningTotals::Saved::still_behind)
      std::this_thread::sleep_for(std::chrono::milliseconds{1});  // lets a waiting reader in
    else
      ++shard;
  }
  return failures;
}

struct State {
  void run_round(const JobRun& run) {
    const bool erases = run.started + pause > erase_by;  // the next round would be too late
    if (erases) erase_by = run.started + erase_delay;
    failures += save_all(totals, erases ? Saving::with_erased_names : Saving::due,
                         [&run] { return run.stop.stop_requested(); });
  }

  void add_figures(std::vector<http::Figure>& figures) const {
    figures.push_back({"usher_ledger_totals_bytes",
                       "Estimated memory of this node's running totals",
                       static_cast<double>(totals.bytes())});
    figures.push_back({"usher_ledger_totals_records_total",
                       "Records that this node has read for its running totals",
                       static_cast<double>(totals.records_read()), http::Figure::Kind::counter});
    figures.push_back({"usher_ledger_totals_failures_total",
                       "Times that a shard's running totals could not be updated or stored",
                       static_cast<double>(failures.load()), http::Figure::Kind::counter});
  }

  RunningTotals& totals;
  const std::chrono::milliseconds pause;
  const std::chrono::milliseconds erase_delay;
  JobTime erase_by = {};
  std::atomic<std::uint64_t> failures{0};
};

}  // namespace
}  // namespace totals_keeper

void add_totals_job(JobRunner& jobs, RunningTotals& totals, const Config& config) {
  using std::chrono::milliseconds;
  const DurationMs erase_delay_ms = config.journal.erase_delay_ms;
  const DurationMs every_ms = std::min(totals_keeper::round_every_ms, erase_delay_ms);
  const auto state = std::make_shared<totals_keeper::State>(totals, milliseconds{every_ms},
                                                            milliseconds{erase_delay_ms});
  Job job{.name = "totals", .every_ms = every_ms, .delay_ms = every_ms};
  job.add_figures = [state](std::vector<http::Figure>& figures, JobCounts) {
    state->add_figures(figures);
  };
  jobs.add_thread(std::move(job), [state](const JobRun& run) { state->run_round(run); });
}

void save_changed_totals(RunningTotals& totals, DurationMs limit_ms) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds{limit_ms};
  totals_keeper::save_all(totals, RunningTotals::Saving::changed,
                          [end] { return std::chrono::steady_clock::now() >= end; });
}

}  // namespace usher::cli
