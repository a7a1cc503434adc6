// Everything that the shop stores under one user id, as JSON.
#include <memory>
#include <utility>

#include "actors/market/shows/show_control.hpp"
#include "http/core/json_views.hpp"
#include "http/customers/access.hpp"
#include "http/front/json.hpp"
#include "http/sales/sale_view.hpp"
#include "http/shows/occasions.hpp"

namespace usher::http {
namespace {

// Owns its input, because the worker may outlive the request.
struct DocumentJob {
  AccountDocument document;
  Occasions shows;
  Currency currency;
  TimeMs now = 0;
  std::string text = {};

  void render() {
    const Holdings& holdings = document.holdings;
    JsonWriter json{text};
    json.begin_object();
    if (document.account) {
      write_account_fields(json.key("account").begin_object(), *document.account);
      json.end_object();
    }
    json.key("orders").raw(json_array(holdings.orders, now, currency, false, shows));
    json.key("payments").begin_array();
    for (const OrderRow& order : holdings.orders)
      if (!order.state.payments.empty()) write_sale(json, order.id, order.state, {}, currency);
    for (const OrderRow& card : holdings.gift_cards)
      write_sale(json, card.id, card.state, {}, currency);
    json.end_array();
    json.key("listings").raw(json_array(holdings.listings, currency));
    json.key("receivedTickets").raw(json_array(holdings.received, currency));
    json.key("shows").array(holdings.shows, [](JsonWriter& one, const ShowSummary& show) {
      one.begin_object().field("id", show.id.hex()).field("title", show.occasion.title);
      one.field("description", show.description).field("venue", show.occasion.venue);
      one.field("address", show.occasion.address).field("timeZone", show.occasion.time_zone);
      one.field("startsAtUtc", iso_time(show.occasion.starts_at));
      one.field("status", show.status).end_object();
    });
    json.field("truncated", holdings.next.has_value());
    if (document.payout_account) json.field("payoutAccount", *document.payout_account);
    json.end_object();
  }
};

}  // namespace

Reply document_response(Context& context, const Request& request, AccountDocument document) {
  Occasions shows = co_await occasions_for(context, document.holdings.orders);
  const auto job = std::make_shared<DocumentJob>(DocumentJob{
      std::move(document), std::move(shows), context.options.currency(), context.market.now()});
  const std::function<void()> render = [job] { job->render(); };
  co_await compute_on_worker(context.market, client_key(request.client), render);
  co_return private_json(200, std::move(job->text));
}

}  // namespace usher::http
