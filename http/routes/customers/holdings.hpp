// Everything that the shop stores under one user id, as JSON.
#pragma once

#include <cstddef>
#include <vector>

#include "actors/market/customers/customer.hpp"
#include "http/routes/accounts/access.hpp"

namespace usher::http {

void write_holdings_fields(JsonWriter& json, const Context& context, const Holdings& holdings);

}  // namespace usher::http
