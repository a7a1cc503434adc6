// The parts of signing in that other account routes share.
#pragma once

#include <string>

#include "http/core/context.hpp"

namespace usher::http {

// Failures count as failed sign-ins. `field` is named in the error.
RouteTask<> refuse_wrong_password(Context& context, const Request& request, Email name,
                                  std::string hash, Credentials typed, std::string field);

// Sets the session cookie, unless the account is blocked. The caller has checked its second factor.
[[nodiscard]] Response begin_session(const Context& context, int status,
                                     const Account::State& account);
// `issued_at` is when its user has last shown a password or a link.
void set_session_cookie(const Context& context, Response& response, const Account::State& account,
                        TimeMs issued_at);
[[nodiscard]] Response account_blocked();

}  // namespace usher::http
