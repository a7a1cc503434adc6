// Use cases that limit or stop a seller's shows. Like show_summary.hpp, it needs no Show types.
#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Rejected as too_many_shows if `more` would take the caller over ShopRules::shows_per_account_max
// drafts and upcoming shows. Concurrent creations are not counted.
Task<> require_show_quota(Invocation call, std::size_t more = 1);

// ShowService::compute, for callers that do not know shows.
Task<> compute_on_worker(Market& market, std::string client, std::function<void()> work);

// As the operator.
Task<> stop_sale(Invocation call, ShowId id);

}  // namespace usher
