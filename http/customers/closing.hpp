// Closing an account, for its user or for the operator.
#pragma once

#include "http/accounts/access.hpp"

namespace usher::http {

Task<Seen<Account>> close_as(Context& context, Principal caller, AccountRow account);

}  // namespace usher::http
