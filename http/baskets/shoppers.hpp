// Who orders a season or a gift card: an account, a guest, or the box office for a guest.
#pragma once

#include <optional>
#include <string>

#include "actors/market/domain/sales/contact.hpp"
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
RouteTask<Shopper> shopper_of(Context& context, const JsonValue& body, Principal caller,
                              UserId seller);
// The token of a new order's link. It is empty unless the shopper is its guest.
RouteTask<std::string> token_for(Context& context, const Shopper& shopper, OrderId order);

// Whether the request comes from somebody who may sell at this seller's counter.
RouteTask<bool> is_staff_of(Context& context, const Request& request, UserId seller);

}  // namespace usher::http
