// Settles with payees: their debts are paid from their payable balance or by reversing a transfer,
// and what is left is transferred. The payee's actor decides each step and records it first, so
// these use cases can be interrupted, repeated and run concurrently.
#pragma once

#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/ledger/totals/month_totals.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Over all months, in one mode.
Task<LedgerSums> sums_of(Invocation call, std::optional<UserId> payee, PaymentMode mode);

// Takes steps until none is left. `is_asked`: see PayeeStanding.
Task<> settle_with(Invocation call, UserId payee, bool is_asked);
// With every payee who may need it. One payee's failure does not stop it, and is the answer.
Task<> settle_with_all(Invocation call);
// Posts the payee's transfers and reversals that the gateway has and the ledger lacks.
Task<Seen<Seller>> record_transfers(Invocation call, UserId payee);

}  // namespace usher
