// Reads what HoldCounts start from: the recent orders that were not paid, and the open wishes on
// waiting lists, which become orders without a request.
#pragma once

#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/tickets/hold_counts.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;

void define_stored_holds(RemoteQueries& queries);

// For the holders whose home shard has an epoch in `epochs`. It reads the end of each shard's
// journal, one page at a time, and fails if a shard is down.
Task<std::vector<CountedHold>> stored_holds(RemoteQueries& queries, std::vector<Epoch> epochs,
                                            TimeMs since);

}  // namespace usher
