// What the orders of accounts and of guests share.
#pragma once

#include "actors/market/sales/checkout.hpp"
#include "http/core/context.hpp"
#include "http/core/form.hpp"

namespace usher::http {

// {termsVersion?}. An ID that is malformed names no terms.
extern const Form<std::optional<ShopFileId>> terms_form;

// The request's `termsVersion`, or nullopt if it has none; 400 if the shop never had these terms.
RouteTask<std::optional<ShopFileId>> terms_in(Context& context, const Body& body);
// Adds the request's place in the queue, its code, its terms and its standing, and places the
// order.
RouteTask<PlacedOrder> place_as(Context& context, const Request& request, const Body& body,
                                UserId caller, Checkout checkout);

// A fingerprint is stored for good, so answers and the contact enter it only as keyed hashes.
[[nodiscard]] std::vector<std::string> order_fingerprint(const Context& context,
                                                         const OrderRequest& wanted);
[[nodiscard]] std::vector<std::string> order_fingerprint(const Context& context,
                                                         const OrderRequest& wanted,
                                                         const Contact& contact);

// The part of place_as() that reads the request.
RouteTask<> complete_checkout(Context& context, const Request& request, const Body& body,
                              const UserId& caller, Checkout& checkout);
// For a request with a visitor's token. Without the network, which complete_checkout() adds.
[[nodiscard]] GuestDetails guest_details(const Context& context, const Request& request,
                                         const ShowId& show, const Contact& contact);
// 429 if the seller's box office has entered too many addresses, each of which is sent mail.
RouteTask<> refuse_address(Context& context, const UserId& seller, const Contact& contact);

}  // namespace usher::http
