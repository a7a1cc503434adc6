#include "http/routes/customers/holdings.hpp"

#include <utility>

#include "http/front/json.hpp"
#include "http/views/json_views.hpp"
#include "http/views/sale_view.hpp"

namespace usher::http {

void write_holdings_fields(JsonWriter& json, const Context& context, const Holdings& holdings) {
  const Currency& currency = context.options.currency();
  const TimeMs now = context.market.now();
  json.key("orders").raw(json_array(holdings.orders, now, currency));
  json.key("payments").begin_array();
  for (const OrderRow& order : holdings.orders)
    if (!order.state.payments.empty()) write_sale(json, order.id, order.state, {}, currency);
  json.end_array();
  json.key("listings").raw(json_array(holdings.listings, currency));
  json.key("receivedTickets").raw(json_array(holdings.received, currency));
  json.key("shows").array(holdings.shows, [](JsonWriter& one, const ShowSummary& show) {
    one.begin_object().field("id", show.id.hex()).field("title", show.title);
    one.field("description", show.description).field("venue", show.venue);
    one.field("startsAtUtc", iso_time(show.starts_at));
    one.field("status", show.status).end_object();
  });
  json.field("truncated", holdings.is_truncated);
}

}  // namespace usher::http
