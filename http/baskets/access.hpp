// What the routes of baskets, exchanges, seasons and gift cards share.
#pragma once

#include <optional>
#include <string>

#include "actors/market/baskets/basket_plan.hpp"
#include "actors/market/domain/sales/contact.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/sales/checkout.hpp"
#include "http/baskets/basket_forms.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// A session, a visitor's token or an API key.
RouteTask<Principal> buyer_or_staff(Context& context, const Request& request);

struct Shopper {
  bool is_staff = false;  // the body has `payment`
  std::optional<UserId> account = {};
  Contact contact = {};  // of a guest
};
// It checks staff's role, and the limits on the addresses that guests and staff enter.
RouteTask<Shopper> shopper_of(Context& context, const Body& body, Principal caller, UserId seller);
// The token of a new order's link. It is empty unless the shopper is its guest.
RouteTask<std::string> token_for(Context& context, const Shopper& shopper, OrderId order);

// Whether the request comes from somebody who may sell at this seller's counter.
RouteTask<bool> is_staff_of(Context& context, const Request& request, UserId seller);

// Looks up a gift card's code, within the limits on guessing.
// 400 unknown_gift_card at `field`, or 429.
RouteTask<OrderRow> typed_card(Context& context, const Request& request, std::string code,
                               std::string field);

// A token that the shop has not signed for this order counts as none.
Task<NamedOrder> named_order(Invocation call, OrderWithToken order);

// If the body has `exchange`, makes the checkout that of an exchange, and gives the contact of the
// old order.
RouteTask<std::optional<Contact>> add_exchange(Context& context, const Body& body, Principal caller,
                                               Checkout& checkout, bool by_staff = false);

}  // namespace usher::http
