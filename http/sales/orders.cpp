// Reservations and purchases of the signed-in user: /api/orders.
#include <algorithm>
#include <format>
#include <utility>

#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/parts.hpp"
#include "http/baskets/access.hpp"
#include "http/baskets/basket_forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/conditional.hpp"
#include "http/core/context.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/form.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/json_views.hpp"
#include "http/core/paging.hpp"
#include "http/core/preconditions.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/core/validation.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/sales/order_additions.hpp"
#include "http/sales/order_request.hpp"
#include "http/sales/placing.hpp"
#include "http/shows/occasions.hpp"

namespace usher::http {
namespace {

// The time that is left runs on: an order must not be taken from a cache by itself.
constexpr const char* never_stored = "private, no-store";

Reply order_response(Context& context, int status, OrderId id, const Seen<Order>& seen) {
  const Order::State& order = *seen.state;
  const Version version = seen.version;
  const Occasions shows = co_await occasions_for(context, order);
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
Reply list_orders(Context& context, const Request& request, const Session& session,
                  const Paging& paging) {
  const auto page =
      co_await page_from(context.market.orders.orders_of(session.user, paging.wanted));
  const Occasions shows = co_await occasions_for(context, page.rows);
  auto response =
      json_response(200, json_array(page.rows, context.market.now(), context.options.currency(),
                                    context.options.marks_test_orders(), shows));
  response.header("ETag", list_etag(page));
  response.header("Cache-Control", never_stored);
  paging.link(response, request, page.next);
  co_return response;
}

// `ticketId` may name a standalone ticket, which takes nothing else.
const Form<TicketId> nothing_else_form{
    code::invalid_order, {[](const FormField& form, TicketId&) {
      for (const std::string_view name : form.names())
        if (name != "ticketId" && name != "termsVersion")
          form[name].refuse_if_set(phrase("cannot be used with ticketId. Send ticketIds"));
    }}};

const Form<Contact> only_if_later_form{
    code::invalid_order, {[](const FormField& form, Contact&) {
      if (form["payLater"].text() == "true") return;
      for (const char* name : {"name", "address", "taxId", "country"})
        form[name].refuse_if_set(phrase("can only be given for an order that is paid later"));
    }}};

// The course's contract ignores other fields.
Validated<OrderRequest> wanted_by(const Body& body, const RouteOptions& options) {
  const auto has = [&body](const char* name) { return body[name].is_given(); };
  if (has("ticketId") || !(has("showId") || has("ticketIds") || has("items"))) {
    auto id = single_ticket_form.read(body);
    if (id && !options.pages.any_parameters) id = nothing_else_form.read(body, *id);
    return id.transform([](const TicketId& ticket) {
      return OrderRequest{std::nullopt, {WantedItem{{}, 1, false, ticket}}};
    });
  }
  auto order = order_form.read(body);
  if (!order) return order;
  return only_if_later_form.read(body).and_then(
      [&](const Contact&) { return with_additions(*std::move(order), body); });
}

// POST /api/orders {ticketId} | {ticketIds, code?} | {showId, items, code?}
//   ->  201 | 400 | 401 | 403 | 404 | 422 | 503
Reply post_order(Context& context, const Request& request, const Body& body,
                 const Session& session) {
  auto wanted = co_await wanted_by(body, context.options);
  auto key = co_await key_of(request, context.options.idempotency_key_length_max);

  Checkout checkout{std::move(wanted), context.options.order_lifetime_ms, {}};
  if (body["exchange"].is_given() && !body["ticketId"].is_given())
    co_await add_exchange(context, body, session.user, checkout);
  checkout.once.deadline = context.deadline();
  if (key)
    checkout.once =
        scoped_to(checkout.wanted.show_id().slot(), key,
                  once_of(key, session.user.text, "POST /api/orders",
                          order_fingerprint(context, checkout.wanted), checkout.once.deadline));
  checkout.wants_whole_order = !body["ticketId"].is_given();  // the answer must have `tickets`
  const auto placed = co_await place_as(context, request, body, session.user, std::move(checkout));
  if (const auto* order = std::get_if<Seen<Order>>(&placed.order))
    co_return co_await order_response(context, 201, placed.id, *order);
  const auto* reserved = std::get_if<Reservation>(&placed.order);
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
Reply get_order(Context& context, const Request&, const RequestedOrder<Seen<Order>>& order) {
  co_await own_order(order.user, order.found);
  co_return co_await order_response(context, 200, order.id, order.found);
}

// GET /api/orders/:id/history?limit&after  ->  200 | 400 | 401 | 404 | 503
Reply get_order_history(Context& context, const Request& request, const Session& session,
                        const HistoryPage& page, const OrderId& id) {
  co_await read_own_order(context.call_by(session.user), id);

  const Piece piece{page.after, page.limit, client_key(request.client)};
  const auto entries = co_await context.market.orders.history(id, piece);
  const TimeMs now = context.market.now();
  const auto write_one = [&](JsonWriter& json, const HistoryEntry<Order>& entry) {
    write_entry(json, id, entry, now, context.options.currency());
  };
  auto response =
      json_response(200, json_of([&](JsonWriter& json) { json.array(entries, write_one); }));
  response.header("ETag", std::format("W/\"{}+{}\"", page.after, entries.size()));
  response.header("Cache-Control", never_stored);
  if (entries.size() == page.limit)
    response.header("Link",
                    next_link("/api/orders/" + id.hex() + "/history",
                              {{"limit", std::to_string(page.limit)},
                               {"after", std::to_string(outside(entries.back().version))}}));
  co_return response;
}

RouteTask<bool> is_cancelled(Context& context, OrderId id, UserId buyer) {
  const auto order = co_await attempt(read_own_order(context.call_by(std::move(buyer)), id));
  co_return order && order->state->status == Order::Status::cancelled;
}

// DELETE /api/orders/:id  ->  204 | 400 | 401 | 404 | 412 | 503
Reply delete_order(Context& context, const Request&, const Session& session,
                   const WriteConditions& conditions, const OrderId& id) {
  const auto version =
      co_await attempt(version_to_write<Order>(context, context.market.orders, id, conditions));
  std::optional<Response> refusal;
  if (version) {
    Order::Command command = Order::Cancel{session.user};
    const AskOptions options{.deadline = context.deadline(), .if_version = *version};
    const auto order = co_await attempt(context.market.orders.ask(id, std::move(command), options));
    if (!order) refusal = problem(order.error());
    if (order && order->state->basket) co_await conclude_parts(context.call_by({}), id, *order);
  } else {
    refusal = version.error();
  }
  // Whoever asks again, because the answer was lost, names the version that was (RFC 9110, section
  // 13.1.1). It is as they want it.
  if (refusal && refusal->status == 412 && conditions.if_match) {
    if (co_await is_cancelled(context, id, session.user)) refusal.reset();
  }
  if (refusal) co_return *std::move(refusal);
  co_return no_content();
}

}  // namespace

void add_order_routes(Routes& routes) {
  routes.on("GET", "/api/orders", {list_orders, signed_in, Paged{.may_be_partial = true}})
      .on("POST", "/api/orders",
          takes(single_ticket_form, order_form, extras_form, answers_form, pay_later_form,
                invoice_form, postal_form, terms_form, exchange_form),
          {post_order, json_body, signed_in}, claims_key)
      .on("GET", "/api/orders/:id", {get_order, requested_order})
      .on("DELETE", "/api/orders/:id",
          {delete_order, user_or_guest, write_conditions, path_id<OrderId>}, Conditions::judged)
      .on("GET", "/api/orders/:id/history",
          {get_order_history, user_or_guest, history_page, path_id<OrderId>});
}

}  // namespace usher::http
