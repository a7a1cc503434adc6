// What the routes that name somebody's order in their body share.
#pragma once

#include <optional>

#include "actors/market/baskets/basket_plan.hpp"
#include "actors/market/sales/checkout.hpp"
#include "http/baskets/basket_forms.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// A token that the shop has not signed for this order counts as none.
Task<NamedOrder> named_order(Invocation call, OrderWithToken order);

// If the body has `exchange`, makes the checkout that of an exchange, and gives the contact of the
// old order.
RouteTask<std::optional<Contact>> add_exchange(Context& context, const JsonValue& body,
                                               Principal caller, Checkout& checkout,
                                               bool by_staff = false);

}  // namespace usher::http
