// The periodic jobs of the ledger and the invoices, which one node does for the whole cluster.
// Their runs may outlive the runner, but not the market.
#pragma once

#include <cstdint>
#include <functional>

#include "actors/market/market.hpp"
#include "config/config.hpp"
#include "server/jobs.hpp"

namespace usher::cli {

// payments.payout_every replaces either one if it is less.
inline constexpr DurationMs ledger_round_every_ms = 60'000;
inline constexpr DurationMs ledger_retry_ms = 5'000;

// A round reads the figures for the metrics, migrates the data of earlier releases, and pays out
// when that is due. A node's first round also records whether the shop is a venue. It writes
// nothing in a shop that has no such work. A node that is not in charge forgets its figures.
void add_ledger_job(JobRunner& jobs, Market& market, const Config& config,
                    std::function<bool()> is_in_charge, std::function<bool()> was_restored);

// Issues invoices and credit notes shortly after their sales and refunds. For `history`, see
// issue_documents().
void add_invoice_job(JobRunner& jobs, Market& market, const Config& config,
                     std::function<bool()> is_in_charge, std::function<std::uint64_t()> history);

}  // namespace usher::cli
