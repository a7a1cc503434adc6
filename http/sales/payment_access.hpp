// What the payment, refund and seller routes share.
#pragma once

#include <optional>
#include <utility>

#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "http/core/context.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {

[[nodiscard]] inline TimeMs gateway_deadline(const Context& context) {
  return context.market.now() + context.options.payment_wait_ms;
}

Task<Seen<Order>> sync_payment(Context& context, PaymentLocation payment, SyncTopic topic);

struct SaleAccess : OrderSale {
  OrderId id;
  Principal caller;
  SaleViewer viewer;
};
// The order in the path, for its buyer, its seller or the operator; otherwise 401, 404 or 503.
RouteTask<SaleAccess> access_sale(Context& context, const Request& request);

Reply render_sale(Context& context, OrderId id, Seen<Order> order, SaleViewer viewer);
// The sale in the path as it is now. It answers repeated writes.
Reply replay_sale(Context& context, const Request& request);

// The answer to a request about payouts in a shop that makes none.
[[nodiscard]] Response without_connect();

// With payouts on: 400 or 503 unless the seller can be paid.
RouteTask<> refuse_unready_seller(Context& context, UserId seller);

}  // namespace usher::http
