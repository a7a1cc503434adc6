// Brings the payments of earlier releases into the ledger.
#pragma once

#include <cstddef>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Opens the books of the orders that an earlier release took money for. It can be interrupted.
// Answers with their number.
Task<std::size_t> open_old_books(Invocation call);

// Holds the proceeds of each resale that lacks_payout(), and lists it for the operator's review.
Task<> review_unpaid_resales(Invocation call);

}  // namespace usher
