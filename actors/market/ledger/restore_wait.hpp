// The wait of a restored shop, which does not know what it paid after its backup.
#pragma once

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Rejected as awaits_reconciliation from a restore until a reconciliation has caught up.
// A shop with the sandbox gateway never waits.
Task<> require_reconciled(Invocation call);

}  // namespace usher
