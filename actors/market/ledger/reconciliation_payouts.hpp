// Compares the transfers that the gateway made to a payee with those in the ledger.
#pragma once

#include <vector>

#include "actors/market/ledger/reconciliation.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Pure. `payouts` must have been read after the gateway's list.
[[nodiscard]] PaymentDifferences compare_payouts(const ReconciliationScope& scope,
                                                 const UserId& payee, const Payouts& payouts,
                                                 const std::vector<ListedPayout>& listed);

enum class PayeeCheck {
  routine,
  restored,    // reads all of the payee's transfers, whatever their age
  recovering,  // likewise, and records a payout account that the restore has lost
};

struct PayeeReport {
  bool is_known = false;  // the journal has a payout account for the payee
  PaymentDifferences differences = {};
};

// Compares, and posts the transfers and reversals that the ledger lacks.
Task<PayeeReport> reconcile_payee(Invocation call, ReconciliationScope scope, UserId payee,
                                  std::vector<ListedPayout> listed, PayeeCheck check);

}  // namespace usher
