#include "http/routes/customers/holdings.hpp"

#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "http/front/json.hpp"
#include "http/routes/queries.hpp"
#include "http/views/json_views.hpp"
#include "http/views/sale_view.hpp"

namespace usher::http {

asio::awaitable<Answered<Holdings>> holdings_of(Context& context, UserId user,
                                                std::size_t rows_max) {
  Market& market = context.market;
  const PageRequest page{rows_max, {}, user.text};
  Holdings holdings;
  std::optional<Refusal> failure;
  const auto take = [&](auto& answer, auto& rows) {
    if (!answer) {
      failure = answer.error();
      return false;
    }
    rows = std::move(answer->rows);
    holdings.is_truncated = holdings.is_truncated || answer->next;
    return true;
  };

  auto reading_orders = orders_of(market, user, page);
  auto orders = co_await std::move(reading_orders);
  if (!take(orders, holdings.orders)) co_return tl::unexpected{*failure};
  auto reading_listings = tickets_of(market, user, page);
  auto listings = co_await std::move(reading_listings);
  if (!take(listings, holdings.listings)) co_return tl::unexpected{*failure};
  const TicketSelection gifts{TicketSelection::Kind::received_by, user};
  auto reading_gifts =
      call_service<Page<TicketRow>>(*market.admission(), &AdmissionService::tickets, gifts, page);
  auto received = co_await std::move(reading_gifts);
  if (!take(received, holdings.received)) co_return tl::unexpected{*failure};
  auto reading_shows =
      call_service<Page<ShowRow>>(*market.shows(), &ShowService::shows_of, user, page);
  auto shows = co_await std::move(reading_shows);
  if (!take(shows, holdings.shows)) co_return tl::unexpected{*failure};
  co_return holdings;
}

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
  json.key("shows").array(holdings.shows, [now](JsonWriter& one, const ShowRow& show) {
    const Show::Details& details = show.state.details;
    one.begin_object().field("id", show.id.hex()).field("title", details.title);
    one.field("description", details.description).field("venue", details.venue);
    one.field("startsAtUtc", iso_time(details.starts_at));
    one.field("status", usher::name_of(show.state.status(now))).end_object();
  });
  json.field("truncated", holdings.is_truncated);
}

}  // namespace usher::http
