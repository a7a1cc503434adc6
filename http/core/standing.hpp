// Who counts as one caller for the limits (docs/reference/allowances.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/standing.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// The pool of the request's network address.
[[nodiscard]] UserId network_pool(const Context& context, const Request& request);
// `caller` may be an account, a visitor or a guest. The last two are proved if the request also
// has the session of a confirmed account. Without a `caller`, the result has no payer.
RouteTask<CallerStanding> standing_of(Context& context, const Request& request, UserId caller);
// See Allocator::Hold::ties.
[[nodiscard]] std::vector<std::uint64_t> ties_of(const Context& context, const Request& request,
                                                 const CallerStanding& standing,
                                                 const std::optional<UserId>& visitor);

// Counts the request towards the allowance of its confirmed mailbox, or else of its network. When
// that is used up, staff have one of their own. Gives the key that was charged, or else 429.
RouteTask<std::string> charge_caller(Context& context, const Request& request, Allowance allowance,
                                     TimeMs now);

// 429 if the seller waits for approval, and the caller has less than `cost` left of this allowance.
RouteTask<> charge_unapproved(Context& context, const Request& request, UserId seller,
                              Allowance allowance, std::size_t cost = 1);

}  // namespace usher::http
