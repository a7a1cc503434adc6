// What a user's and the operator's routes about an account share.
#pragma once

#include <optional>
#include <string>

#include "actors/market/customers/customer.hpp"
#include "http/accounts/access.hpp"

namespace usher::http {

// Everything that the shop stores under one user id, as JSON.
struct AccountDocument {
  std::optional<Account::State> account;
  Holdings holdings;
  std::optional<std::string> payout_account = {};
};

// Renders on a worker, because it may be megabytes long.
Reply document_response(Context& context, const Request& request, AccountDocument document);

// Closing an account, for its user or for the operator.
Task<Seen<Account>> close_as(Context& context, Principal caller, AccountRow account);

}  // namespace usher::http
