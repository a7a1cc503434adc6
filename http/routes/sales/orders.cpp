// Reservations and purchases of the signed-in user: /api/orders.
#include <algorithm>
#include <utility>

#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/front/json_body.hpp"
#include "http/requests/idempotency.hpp"
#include "http/requests/order_request.hpp"
#include "http/requests/validation.hpp"
#include "http/routes/context.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/occasions.hpp"
#include "http/routes/partial_lists.hpp"
#include "http/routes/preconditions.hpp"
#include "http/routes/sales/placing.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/conditional.hpp"
#include "http/views/json_views.hpp"
#include "http/views/problem.hpp"
#include "service/ask.hpp"

namespace usher::http {
namespace {

// The time that is left runs on: an order must not be taken from a cache by itself.
constexpr const char* never_stored = "private, no-store";

asio::awaitable<Response> order_response(Context& context, int status, OrderId id,
                                         const Seen<Order>& seen) {
  const Order::State& order = *seen.state;
  const Version version = seen.version;
  auto reading = occasions_for(context, order);
  const Occasions shows = co_await std::move(reading);
  auto response = json_response(
      status, json_of([&](JsonWriter& json) {
        write_order(json, id, version, order, context.market.now(), context.options.currency(),
                    context.options.marks_test_orders(), /*lists_tickets=*/status == 201, shows);
      }));
  if (status == 201) response.header("Location", "/api/orders/" + id.hex());
  response.header("ETag", order_etag(version, order));
  response.header("Cache-Control", never_stored);
  co_return response;
}

// GET /api/orders?limit&after  ->  200 | 400 | 401 | 503
asio::awaitable<Response> list_orders(Context& context, const Request& request) {
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto& limits = context.options.pages;
  const auto scope = scope_of(context.history(), request, "/api/orders", session->user.text);
  auto page_request = read_page(request, limits, scope);
  if (!page_request) co_return list_problem(page_request.error());
  page_request->may_be_partial = prefers_partial(request);
  auto reading = result_of(context.market.orders, &OrderService::orders_of, session->user,
                           std::move(*page_request));
  const auto page = co_await std::move(reading);
  if (!page) co_return list_problem(page.error());
  auto dating = occasions_for(context, page->rows);
  const Occasions shows = co_await std::move(dating);
  auto response =
      json_response(200, json_array(page->rows, context.market.now(), context.options.currency(),
                                    context.options.marks_test_orders(), shows));
  response.header("ETag", list_etag(*page));
  response.header("Cache-Control", never_stored);
  add_next_link(response, request, "/api/orders", scope, page->next, limits);
  co_return response;
}

// Clients that send ticketId may send other fields, which have always been ignored.
Validated<OrderRequest> wanted_by(const JsonBody& body, const Request& request) {
  if (body.find("ticketId") ||
      !(body.find("showId") || body.find("ticketIds") || body.find("items")))
    return validate_order(body).map([](const TicketId& id) {
      return OrderRequest{std::nullopt, {WantedItem{{}, 1, false, id}}};
    });
  return read_order_request(request.body).map_error([](const Complaint& complaint) {
    return Complaints{complaint};
  });
}

// POST /api/orders {ticketId} | {ticketIds, code?} | {showId, items, code?}
//   ->  201 | 400 | 401 | 403 | 404 | 422 | 503
asio::awaitable<Response> post_order(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  auto wanted = wanted_by(*body, request);
  if (!wanted) co_return problem(wanted.error());
  auto key = key_of(request, context.options.idempotency_key_length_max);
  if (!key) co_return problem(Complaints{key.error()});

  const auto once = scoped_to(wanted->show_id().slot(), *key,
                              once_of(*key, request, session->user.text, "POST /api/orders",
                                      order_fingerprint(*wanted), context.deadline()));
  Checkout checkout{*std::move(wanted), context.options.order_lifetime_ms, once};
  checkout.wants_whole_order = !body->find("ticketId");  // the answer must have `tickets`
  auto placing = place_as(context, request, *body, session->user, std::move(checkout));
  const auto placed = co_await std::move(placing);
  if (!placed) co_return placed.error();
  if (const auto* order = std::get_if<Seen<Order>>(&placed->order)) {
    auto answering = order_response(context, 201, placed->id, *order);
    co_return co_await std::move(answering);
  }
  const auto* reserved = std::get_if<Reservation>(&placed->order);
  // A repeated request may find a deadline from before the clock was set back.
  const TimeMs now =
      std::max(context.market.now(), reserved->deadline - context.options.order_lifetime_ms);
  auto response =
      json_response(201, json_of([&](JsonWriter& json) {
                      write_reservation(json, *reserved, now, context.options.currency());
                    }));
  response.header("ETag", "W/" + version_etag(1));  // the time that is left runs on
  response.header("Cache-Control", never_stored);
  response.header("Location", "/api/orders/" + reserved->order.hex());
  co_return response;
}

// GET /api/orders/:id  ->  200 | 401 | 404 | 503
asio::awaitable<Response> get_order(Context& context, const Request& request) {
  auto asking_who = user_or_guest(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto asking = result_of(read_own_order(context.call_by(session->user), *id));
  const auto order = co_await std::move(asking);
  if (!order) co_return problem(order.error());

  auto answering = order_response(context, 200, *id, *order);
  co_return co_await std::move(answering);
}

// GET /api/orders/:id/history?limit&after  ->  200 | 400 | 401 | 404 | 503
asio::awaitable<Response> get_order_history(Context& context, const Request& request) {
  Market& market = context.market;
  auto asking_who = user_or_guest(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto page = read_history_page(request, context.options.pages);
  if (!page) co_return problem(page.error());
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto asking = result_of(read_own_order(context.call_by(session->user), *id));
  const auto order = co_await std::move(asking);
  if (!order) co_return problem(order.error());

  auto reading = history<Order>(market.orders, *id,
                                Piece{page->after, page->limit, client_key(request.client)});
  const auto entries = co_await std::move(reading);
  if (!entries) co_return problem(entries.error());
  const TimeMs now = market.now();
  const auto write_one = [&](JsonWriter& json, const HistoryEntry<Order>& entry) {
    write_entry(json, *id, entry, now, context.options.currency());
  };
  auto response =
      json_response(200, json_of([&](JsonWriter& json) { json.array(*entries, write_one); }));
  response.header(
      "ETag", "W/\"" + std::to_string(page->after) + '+' + std::to_string(entries->size()) + '"');
  response.header("Cache-Control", never_stored);
  if (entries->size() == page->limit)
    response.header("Link",
                    next_link("/api/orders/" + id->hex() + "/history",
                              {{"limit", std::to_string(page->limit)},
                               {"after", std::to_string(outside(entries->back().version))}}));
  co_return response;
}

asio::awaitable<bool> is_cancelled(Context& context, OrderId id, UserId buyer) {
  auto asking = result_of(read_own_order(context.call_by(std::move(buyer)), id));
  const auto order = co_await std::move(asking);
  co_return order && order->state->status == Order::Status::cancelled;
}

// DELETE /api/orders/:id  ->  204 | 400 | 401 | 404 | 412 | 503
asio::awaitable<Response> delete_order(Context& context, const Request& request) {
  auto asking_who = user_or_guest(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto conditions = conditions_of(request, context.history());
  if (!conditions) co_return problem(Complaints{conditions.error()});
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto judging = version_to_write<Order>(context, context.market.orders, *id, *conditions);
  const auto version = co_await std::move(judging);
  std::optional<Response> refusal;
  if (version) {
    Order::Command command = Order::Cancel{session->user};
    const AskOptions options{.deadline = context.deadline(), .if_version = *version};
    auto asking = ask<Order>(context.market.orders, *id, std::move(command), options);
    const auto order = co_await std::move(asking);
    if (!order) refusal = problem(order.error());
  } else {
    refusal = version.error();
  }
  // Whoever asks again, because the answer was lost, names the version that was (RFC 9110, section
  // 13.1.1). It is as they want it.
  if (refusal && refusal->status == 412 && conditions->if_match) {
    auto looking = is_cancelled(context, *id, session->user);
    if (co_await std::move(looking)) refusal.reset();
  }
  if (refusal) co_return *std::move(refusal);
  co_return no_content();
}

}  // namespace

void add_order_routes(Routes& routes) {
  routes.on("GET", "/api/orders", marking_partial_answers(list_orders))
      .on("POST", "/api/orders", post_order, claims_key)
      .on("GET", "/api/orders/:id", get_order)
      .on("DELETE", "/api/orders/:id", delete_order, Conditions::judged)
      .on("GET", "/api/orders/:id/history", get_order_history);
}

}  // namespace usher::http
