// The wait of a restored shop, which does not know what it paid after its backup.
#pragma once

#include <variant>

#include "actors/market/core/task.hpp"
#include "actors/market/market.hpp"

namespace usher {

// False with the sandbox gateway, and in a cluster that has no ledger yet.
[[nodiscard]] bool may_await_reconciliation(const Market& market);
// Rejected as awaits_reconciliation from a restore until a reconciliation has caught up.
Task<std::monostate> require_reconciled(Invocation call);

}  // namespace usher
