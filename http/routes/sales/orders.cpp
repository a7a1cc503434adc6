// Reservations and purchases of the signed-in user: /api/orders.
#include <algorithm>
#include <utility>

#include "actors/market/shows/show_codec.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/front/json_body.hpp"
#include "http/requests/idempotency.hpp"
#include "http/requests/order_request.hpp"
#include "http/requests/validation.hpp"
#include "http/routes/allocation.hpp"
#include "http/routes/context.hpp"
#include "http/routes/shows/waiting_room.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/preconditions.hpp"
#include "http/routes/queries.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/conditional.hpp"
#include "http/views/json_views.hpp"
#include "http/views/problem.hpp"
#include "service/ask.hpp"

namespace usher::http {
namespace {

// The time that is left runs on: an order must not be taken from a cache by itself.
constexpr const char* never_stored = "private, no-store";

Response order_response(const Context& context, int status, const OrderId& id, Version version,
                        const Order::State& order, bool lists_tickets = false) {
  auto response = json_response(status, json_of([&](JsonWriter& json) {
                                  write_order(json, id, version, order, context.market.now(),
                                              context.options.currency(),
                                              context.options.marks_test_orders(), lists_tickets);
                                }));
  response.header("ETag", order_etag(version, order));
  response.header("Cache-Control", never_stored);
  return response;
}

asio::awaitable<Answered<Reservation>> reserve(Market& market, TicketId ticket, UserId buyer,
                                               DurationMs hold_ms, MadeOnce once) {
  auto start = [&market, ticket, buyer = std::move(buyer), hold_ms,
                once = std::move(once)](Callback<Reservation> done) mutable {
    market.reserve(ticket, std::move(buyer), hold_ms, std::move(once), std::move(done));
  };
  return answer_of<Reservation>(std::move(start));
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
  auto reading = orders_of(context.market, session->user, std::move(*page_request));
  const auto page = co_await std::move(reading);
  if (!page) co_return list_problem(page.error());
  auto response =
      json_response(200, json_array(page->rows, context.market.now(), context.options.currency(),
                                    context.options.marks_test_orders()));
  response.header("ETag", list_etag(*page));
  response.header("Cache-Control", never_stored);
  add_next_link(response, request, "/api/orders", scope, page->next, limits);
  co_return response;
}

Response placed_response(const Context& context, const OrderId& id, Version version,
                         const Order::State& order) {
  auto response = order_response(context, 201, id, version, order, /*lists_tickets=*/true);
  response.header("Location", "/api/orders/" + id.hex());
  return response;
}

// The order that an earlier request placed under this key, or else `refusal`. It writes nothing,
// because only a key that is already claimed has version 1.
asio::awaitable<Response> earlier_order_or(Context& context, OnceKey key, UserId buyer,
                                           Response refusal) {
  const RequestKey::Command repeat = RequestKey::Claim{key.fingerprint, {}};
  const AskOptions if_claimed{.deadline = context.deadline(), .if_version = 1};
  auto asking = ask<RequestKey>(context.market, key.id, repeat, if_claimed);
  const auto claim = co_await std::move(asking);
  if (!claim && is(claim.error(), Rejection::stale_version)) co_return refusal;
  if (!claim) co_return problem(claim.error());
  const OrderId id{claim->state->id};
  auto reading = get<Order>(context.market, id, context.deadline());
  const auto order = co_await std::move(reading);
  if (!order && !is(order.error(), Rejection::not_found)) co_return problem(order.error());
  if (!order || order->state->buyer != buyer) co_return refusal;
  co_return placed_response(context, id, order->version, *order->state);
}

asio::awaitable<Response> order_from_show(Context& context, const Request& request, UserId buyer,
                                          OrderRequest wanted, MadeOnce once) {
  const ShowId show = wanted.show ? *wanted.show : show_of(*wanted.items.front().ticket);
  auto admitting = refuse_unless_admitted(context, request, show, buyer);
  auto refusal = co_await std::move(admitting);
  if (refusal && refusal->status == 403 && once.key) {
    auto looking = earlier_order_or(context, *once.key, buyer, *std::move(refusal));
    co_return co_await std::move(looking);
  }
  if (refusal) co_return *std::move(refusal);
  OrderId id = context.market.new_order_id(show.slot());
  if (once.key) {
    auto claiming = claimed(context.market, once, id.bytes());
    const auto claim = co_await std::move(claiming);
    if (!claim) co_return problem(claim.error());
    id = OrderId{claim->id};
  }
  Allocator::Hold hold{id, buyer, std::move(wanted.items), context.options.order_lifetime_ms};
  auto holding = await_allocation(context, show, std::move(hold));
  const auto held = co_await std::move(holding);
  if (!held) co_return problem(held.error());
  note_order_placed(context, show, buyer);
  co_return placed_response(context, id, held->version, *held->state->order);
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

// One ticket named by its id may be standalone or on resale.
bool names_one_ticket(const OrderRequest& wanted) {
  return !wanted.show && wanted.items.size() == 1 && wanted.items.front().category.empty();
}

Parts order_fingerprint(const OrderRequest& wanted) {
  if (names_one_ticket(wanted)) return {wanted.items.front().ticket->hex()};
  Parts parts{wanted.show ? wanted.show->hex() : ""};
  for (const WantedItem& item : wanted.items) {
    parts.push_back(item.category);
    parts.push_back(item.ticket
                        ? item.ticket->hex()
                        : std::to_string(item.quantity) + (item.together ? " together" : ""));
  }
  return parts;
}

// The ticket of a seat that nobody has held yet does not exist.
bool may_be_a_seat(Market& market, const Refusal& refusal) {
  return is(refusal, Rejection::ticket_in_show) ||
         (is(refusal, Rejection::not_found) && market.shows() && all_nodes_read_shows());
}

// POST /api/orders {ticketId} | {ticketIds} | {showId, items}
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

  const auto once = once_of(*key, request, session->user.text, "POST /api/orders",
                            order_fingerprint(*wanted), context.deadline());
  std::optional<Reservation> reserved;
  if (names_one_ticket(*wanted)) {
    auto reserving = reserve(context.market, *wanted->items.front().ticket, session->user,
                             context.options.order_lifetime_ms, once);
    auto answer = co_await std::move(reserving);
    if (!answer && !may_be_a_seat(context.market, answer.error()))
      co_return problem(answer.error());
    if (answer) reserved = *std::move(answer);
  }
  if (!reserved) {
    auto ordering = order_from_show(context, request, session->user, *std::move(wanted), once);
    co_return co_await std::move(ordering);
  }
  if (reserved->is_allocated || !body->find("ticketId")) {  // the answer must have `tickets`
    auto reading = get<Order>(context.market, reserved->order, context.deadline());
    const auto order = co_await std::move(reading);
    if (order) co_return placed_response(context, reserved->order, order->version, *order->state);
    if (reserved->is_allocated) co_return problem(order.error());
  }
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
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto asking = get<Order>(context.market, *id, context.deadline());
  const auto order = co_await std::move(asking);
  if (!order) co_return problem(order.error());
  if (order->state->buyer != session->user) co_return not_authorized();
  co_return order_response(context, 200, *id, order->version, *order->state);
}

// GET /api/orders/:id/history?limit&after  ->  200 | 400 | 401 | 404 | 503
asio::awaitable<Response> get_order_history(Context& context, const Request& request) {
  Market& market = context.market;
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto page = read_history_page(request, context.options.pages);
  if (!page) co_return problem(page.error());
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto asking = get<Order>(market, *id, context.deadline());
  const auto order = co_await std::move(asking);
  if (!order) co_return problem(order.error());
  if (order->state->buyer != session->user) co_return not_authorized();

  auto reading =
      history<Order>(market, *id, Piece{page->after, page->limit, client_key(request.client)});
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
  auto asking = get<Order>(context.market, id, context.deadline());
  const auto order = co_await std::move(asking);
  co_return order && order->state->buyer == buyer &&
      order->state->status == Order::Status::cancelled;
}

// DELETE /api/orders/:id  ->  204 | 400 | 401 | 404 | 412 | 503
asio::awaitable<Response> delete_order(Context& context, const Request& request) {
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto conditions = conditions_of(request, context.history());
  if (!conditions) co_return problem(Complaints{conditions.error()});
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto judging = version_to_write<Order>(context, *id, *conditions);
  const auto version = co_await std::move(judging);
  std::optional<Response> refusal;
  if (version) {
    Order::Command command = Order::Cancel{session->user};
    const AskOptions options{.deadline = context.deadline(), .if_version = *version};
    auto asking = ask<Order>(context.market, *id, std::move(command), options);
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
  Response response;
  response.status = 204;
  co_return response;
}

}  // namespace

void add_order_routes(Routes& routes) {
  routes.on("GET", "/api/orders", list_orders)
      .on("POST", "/api/orders", post_order)
      .on("GET", "/api/orders/:id", get_order)
      .on("DELETE", "/api/orders/:id", delete_order, Conditions::judged)
      .on("GET", "/api/orders/:id/history", get_order_history);
  add_waiting_list_routes(routes);
}

}  // namespace usher::http
