// Everything that the shop stores under one user id, as JSON.
#pragma once

#include <optional>
#include <string>

#include "actors/market/customers/customer.hpp"
#include "http/accounts/access.hpp"

namespace usher::http {

struct AccountDocument {
  std::optional<Account::State> account;
  Holdings holdings;
  std::optional<std::string> payout_account = {};
};

// Renders on a worker, because it may be megabytes long.
Reply document_response(Context& context, const Request& request, AccountDocument document);

}  // namespace usher::http
