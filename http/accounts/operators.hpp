// Requests that an account makes as an operator.
#pragma once

#include <string_view>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/accounts/sealed_tokens.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// With `Usher-Role: operator`, a session acts as an operator. Without it, the same session is an
// ordinary buyer's or seller's.
inline constexpr std::string_view role_header = "Usher-Role";

// Sets Request::verified_as; otherwise 400, 401, 403 or 503.
RouteTask<> admit_operator(Context& context, const Request& request);

// Does what the link stands for, once it has signed this account in. Gives the account as it is
// then.
RouteTask<AccountRow> follow_operator_link(Context& context, const Request& request,
                                           OperatorLink link, AccountRow account);

}  // namespace usher::http
