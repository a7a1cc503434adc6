// The signed-in user's place on a show's waiting list: /api/shows/:id/waiting-list.
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "http/core/form.hpp"
#include "http/core/inputs.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/front/json.hpp"
#include "http/sales/order_request.hpp"
#include "http/sales/payment_access.hpp"
#include "http/shows/show_access.hpp"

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

Response waiting_place_response(int status, const Seen<Allocator>& answer) {
  return private_json(
      status, json_of([&](JsonWriter& json) { write_waiting_place(json, answer.state->place); }));
}

// GET  ->  200 | 401 | 404 | 503
Reply get_waiting_place(Context& context, const Request&, const Session& session,
                        const FoundShow& show) {
  const Allocator::Command read = Allocator::ReadPlace{session.user};
  const auto answer =
      co_await context.market.allocation.allocate(show.id, read, context.deadline());
  co_return waiting_place_response(200, answer);
}

// POST {category?, quantity?}  ->  201 | 400 | 401 | 404 | 503
Reply post_waiting_place(Context& context, const Request& request, const Session& session,
                         const FoundShow& show, const Body& body) {
  const auto wish = co_await wish_form.read(body);
  const auto standing = co_await standing_of(context, request, session.user);
  const WantedPlace wanted{show.id,       wish.category,
                           wish.quantity, queue_token(request, show.id),
                           standing,      queued_visitor(context, request)};
  const auto answer = co_await join_waiting_list(context.call_by(session.user), wanted);
  co_return waiting_place_response(201, answer);
}

// DELETE  ->  204 | 401 | 404 | 503
Reply delete_waiting_place(Context& context, const Request&, const Session& session,
                           const FoundShow& show) {
  const Allocator::Command leave = Allocator::LeaveList{session.user};
  co_await context.market.allocation.allocate(show.id, leave, context.deadline());
  co_return no_content();
}

}  // namespace

void add_waiting_list_routes(Routes& routes) {
  constexpr std::string_view path = "/api/shows/:id/waiting-list";
  const Route read{get_waiting_place, signed_in, visible_show};
  routes.on("GET", path, read)
      .on("POST", path, takes(wish_form),
          {post_waiting_place, signed_in, visible_show, strict_body}, replayed_by(read))
      .on("DELETE", path, {delete_waiting_place, signed_in, visible_show});
}

}  // namespace usher::http
