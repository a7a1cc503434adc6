#include "http/sales/payment_access.hpp"

#include "actors/market/admission/guest_links.hpp"
#include "actors/market/admission/own_answers.hpp"
#include "actors/market/ledger/books.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/parts.hpp"
#include "http/core/inputs.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"
#include "http/shows/occasions.hpp"

namespace usher::http {

namespace payment_access {
namespace {

// A basket that ended longer ago has told its parts.
constexpr DurationMs told_within_ms = 60'000;

// The link to one night opens the others too, as long as they have its address.
Task<std::vector<std::string>> season_tokens(Invocation call, Seen<Order> named) {
  const std::string email = named.state->contact.value_or(Contact{}).email;
  std::vector<std::string> tokens;
  for (const OrderId& id : named.state->season()->nights) {
    const auto night = co_await attempt(current_order(call, id));
    tokens.emplace_back();
    if (!night || night->state->buyer != guest_of(id) || !night->state->guest ||
        night->state->contact.value_or(Contact{}).email != email)
      continue;
    tokens.back() = co_await guest_token(call, {id, night->state->guest->link_at});
  }
  co_return tokens;
}

}  // namespace
}  // namespace payment_access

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
  if (const auto& card = sale.order.state->gift_card; card && card->by_staff && !is_buyer) {
    const auto allowed = co_await attempt(
        authorise(context.call_by(access.caller), Action::sell_at_counter, sale.seller));
    access.viewer.has_sold_card = allowed.has_value();
  }
  co_return access;
}

Reply render_sale(Context& context, OrderId id, Seen<Order> order, SaleViewer viewer) {
  const Order::State& state = *order.state;
  if (state.basket && context.market.now() - state.ended_at < payment_access::told_within_ms)
    co_await conclude_parts(context.call_by({}), id, order);
  if (state.season() && viewer.is_buyer && order_of_guest(state.buyer))
    viewer.season_tokens = co_await payment_access::season_tokens(context.call_by({}), order);
  const Occasions shows = co_await occasions_for(context, *order.state);
  if (state.answers && !viewer.is_buyer) {
    std::vector<OrderRow> rows(1, {id, order.version, state});
    rows = co_await with_own_answers(context.call_by({}), std::move(rows));
    order.state = std::make_shared<const Order::State>(std::move(rows.front().state));
  }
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
