// The ledger's metrics. Amounts, disputes and held money are those of the gateway's present mode,
// so test money never counts in a live shop.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "http/front/metrics.hpp"
#include "http/ledger/ledger_view.hpp"

namespace usher::cli {

struct LedgerFigures {
  Money owed;
  Money debts;
  Money unfunded;
  std::size_t open_disputes = 0;
  std::optional<TimeMs> dispute_deadline;  // the next one
  DurationMs oldest_held_ms = 0;
  std::size_t held_near_limit = 0;
  std::size_t stranded_tickets = 0;
  std::size_t under_review = 0;
  std::size_t unopened = 0;
  bool awaits_reconciliation = false;
};

Task<LedgerFigures> read_ledger_figures(Invocation call, http::HoldingLimit limit,
                                        bool was_restored);
// The payees whose last transfer or reversal the gateway refused.
Task<std::size_t> count_refused_payees(Invocation call);

void add_ledger_figures(std::vector<http::Figure>& figures, const LedgerFigures& ledger,
                        http::HoldingLimit limit, const Currency& currency);

}  // namespace usher::cli
