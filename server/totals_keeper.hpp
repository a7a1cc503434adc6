// Keeps the running totals of all replicas on this node up to date and stored, so that neither a
// start nor a failover has much of the log to read.
#pragma once

#include "actors/market/ledger/totals/running_totals.hpp"
#include "config/config.hpp"
#include "server/jobs.hpp"

namespace usher::cli {

// `totals` must outlive the runner.
void add_totals_job(JobRunner& jobs, RunningTotals& totals, const Config& config);

// Stores what has changed, as far as the time allows. Call it after the runner is joined.
void save_changed_totals(RunningTotals& totals, DurationMs limit_ms);

}  // namespace usher::cli
