// The signed-in user's place on a show's waiting list: /api/shows/:id/waiting-list.
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "http/front/json.hpp"
#include "http/front/json_body.hpp"
#include "http/requests/order_request.hpp"
#include "http/routes/sales/payment_access.hpp"
#include "http/routes/sessions.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/routes/shows/waiting_room.hpp"

namespace usher::http {
namespace {

void write_waiting_place(JsonWriter& json, const WaitingPlace& place) {
  json.begin_object();
  if (place.offer) {
    json.field("status", "offered").field("orderId", place.offer->hex());
    json.field("expiresAt", iso_time(place.offer_until));
  } else if (place.position > 0) {
    json.field("status", "waiting").field("position", place.position);
  } else {
    json.field("status", "none");
  }
  if (place.quantity > 0) json.field("quantity", place.quantity);
  if (!place.category.empty()) json.field("category", place.category);
  json.end_object();
}

RouteTask<Seen<Allocator>> ask_waiting_list(Context& context, const Request& request,
                                            const ShowId& show, const UserId& user) {
  if (request.method == "POST") {
    const BodyRules rules{};
    co_await parse_body(request, rules);
    const auto wish = co_await read_wish(request.body);
    co_return co_await join_waiting_list(context.call_by(user), show, wish.category, wish.quantity,
                                         queue_token(request, show));
  }
  Allocator::Command command = Allocator::ReadPlace{user};
  if (request.method == "DELETE") command = Allocator::LeaveList{user};
  co_return co_await context.market.allocation.allocate(show, std::move(command),
                                                        context.deadline());
}

// GET -> 200, POST {category?, quantity?} -> 201 | 400, DELETE -> 204; all 401 | 404 | 503
Reply use_waiting_list(Context& context, const Request& request) {
  const auto session = co_await signed_in(context, request);
  const auto show = co_await visible_show(context, request);
  const bool joins = request.method == "POST";
  const auto answer = co_await ask_waiting_list(context, request, show.id, session.user);

  if (request.method == "DELETE") co_return no_content();
  auto body = json_of([&](JsonWriter& json) { write_waiting_place(json, answer.state->place); });
  co_return private_json(joins ? 201 : 200, std::move(body));
}

Reply replay_joining(Context& context, const Request& request) {
  Request read = request;
  read.method = "GET";
  co_return co_await use_waiting_list(context, read);
}

}  // namespace

void add_waiting_list_routes(Routes& routes) {
  routes.on("GET", "/api/shows/:id/waiting-list", use_waiting_list)
      .on("POST", "/api/shows/:id/waiting-list", use_waiting_list, replayed_by(replay_joining))
      .on("DELETE", "/api/shows/:id/waiting-list", use_waiting_list);
}

}  // namespace usher::http
