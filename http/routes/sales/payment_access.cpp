#include "http/routes/sales/payment_access.hpp"

#include "actors/market/ledger/books.hpp"
#include "http/front/json.hpp"
#include "http/routes/inputs.hpp"
#include "http/routes/occasions.hpp"
#include "http/routes/sessions.hpp"

namespace usher::http {

Task<Seen<Order>> sync_payment(Context& context, PaymentLocation payment, SyncTopic topic) {
  const Invocation call{context.market, Principal::the_operator(), context.options.payment_wait_ms};
  return sync_order(call, payment, topic);
}

RouteTask<SaleAccess> access_sale(Context& context, const Request& request) {
  Principal caller = co_await any_caller(context, request);
  const auto id = co_await path_id<OrderId>(context, request);
  const auto sale = co_await view_sale(context.call_by(caller), id);
  const bool is_buyer = may(caller, Action::view_order, sale.order.state->buyer);
  const SaleViewer viewer{.is_buyer = is_buyer,
                          .is_seller = !is_buyer || may(caller, Action::view_sale, sale.seller),
                          .is_operator = caller.is_operator};
  SaleAccess access{sale, id, std::move(caller), viewer};
  co_return access;
}

Reply render_sale(Context& context, OrderId id, Seen<Order> order, SaleViewer viewer) {
  const Occasions shows = co_await occasions_for(context, *order.state);
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_sale(json, id, *order.state, viewer, context.options.currency(),
                                      shows);
                         }));
}

Reply replay_sale(Context& context, const Request& request) {
  const auto sale = co_await access_sale(context, request);
  co_return co_await render_sale(context, sale.id, sale.order, sale.viewer);
}

}  // namespace usher::http
