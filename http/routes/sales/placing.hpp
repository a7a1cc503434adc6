// What the orders of accounts and of guests share.
#pragma once

#include "actors/market/sales/checkout.hpp"
#include "http/front/json_body.hpp"
#include "http/routes/context.hpp"

namespace usher::http {

// The request's `termsVersion`, or nullopt if it has none; 400 if the shop never had these terms.
RouteTask<std::optional<ShopFileId>> terms_in(Context& context, const JsonValue& body);
// Adds the request's place in the queue, its code, its terms and its standing, and places the
// order.
RouteTask<PlacedOrder> place_as(Context& context, const Request& request, const JsonValue& body,
                                UserId caller, Checkout checkout);

// A fingerprint is stored for good, so answers and the contact enter it only as keyed hashes.
[[nodiscard]] std::vector<std::string> order_fingerprint(const Context& context,
                                                         const OrderRequest& wanted);
[[nodiscard]] std::vector<std::string> order_fingerprint(const Context& context,
                                                         const OrderRequest& wanted,
                                                         const Contact& contact);

}  // namespace usher::http
