// Looks up a gift card's code, within the limits on guessing.
#pragma once

#include <string>

#include "actors/market/domain/sales/order.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// 400 unknown_gift_card at `field`, or 429.
RouteTask<OrderRow> typed_card(Context& context, const Request& request, std::string code,
                               std::string field);

}  // namespace usher::http
