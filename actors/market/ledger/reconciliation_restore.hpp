// Recovers the payments that a restore has lost. Another shop may share the gateway's account, and
// a backup may be tried out while its shop runs elsewhere. Their payments must not be touched.
#pragma once

#include <string>
#include <vector>

#include "actors/market/ledger/reconciliation.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct RestoreTimes {
  TimeMs backup_at = 0;  // the backup is at least this new
  TimeMs restored_at = 0;
  TimeMs backup_end = restored_at;  // the time of the backup's last record

  // Moves backup_at to the order's latest time up to backup_end.
  void note(const Order::State& order);
  // A resale that was waiting for the bank in the backup can time out before it learns that it was
  // paid. Its reseller had been told of the sale.
  [[nodiscard]] bool has_undone_resale(const Order::State& order) const;
};

struct RecoveryPlan {
  // The charge of a later sale that shows that the original shop is still running. Then nothing
  // is recovered.
  std::string sold_elsewhere = {};
  std::vector<UnknownPayment> lost = {};
};

// Pure. `unknown` has been through identify_payment.
[[nodiscard]] RecoveryPlan plan_recovery(const RestoreTimes& times,
                                         const std::vector<UnknownPayment>& unknown);

// Sets what the journal knows of the payment's order, buyer and payee.
Task<UnknownPayment> identify_payment(Invocation call, UnknownPayment unknown);

// Gives the payment to its order, which is made again if it is lost too, or cancels its intent. The
// answer says which, and is not `repaired` if that was refused. It can be repeated. Without
// `may_refund`, the adoption fails if the order can no longer use the payment.
Task<PaymentDifference> recover_payment(Invocation call, ReconciliationScope scope,
                                        UnknownPayment lost, bool may_refund);

}  // namespace usher
