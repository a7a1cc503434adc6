// The signed-in user's place on a show's waiting list: /api/shows/:id/waiting-list.
#include "http/front/json.hpp"
#include "http/front/json_body.hpp"
#include "http/requests/order_request.hpp"
#include "http/routes/allocation.hpp"
#include "http/routes/shows/waiting_room.hpp"
#include "http/routes/sales/payment_access.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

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

tl::expected<Allocator::Command, Response> waiting_list_command(Context& context,
                                                                const Request& request,
                                                                const ShowId& show,
                                                                const UserId& user) {
  if (request.method == "DELETE") return Allocator::LeaveList{user};
  if (request.method != "POST") return Allocator::ReadPlace{user};
  if (const auto body = parse_body(request, {}); !body)
    return tl::unexpected{problem(body.error())};
  const auto wish = read_wish(request.body);
  if (!wish) return tl::unexpected{problem(Complaints{wish.error()})};
  const WaiterId id{context.market.new_order_id(show.slot()).bytes()};
  return Allocator::JoinList{id, user, wish->category, wish->quantity};
}

// GET -> 200, POST {category?, quantity?} -> 201 | 400, DELETE -> 204; all 401 | 404 | 503
asio::awaitable<Response> use_waiting_list(Context& context, const Request& request) {
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto show = ShowId::parse(request.path_param("id"));
  if (!show) co_return not_found();
  const auto command = waiting_list_command(context, request, *show, session->user);
  if (!command) co_return command.error();
  const bool joins = request.method == "POST";
  if (joins) {  // the list must not be a way past the waiting room
    auto admitting = refuse_unless_admitted(context, request, *show, session->user);
    auto refusal = co_await std::move(admitting);
    if (refusal) co_return *std::move(refusal);
  }
  auto asking = await_allocation(context, *show, *command);
  const auto answer = co_await std::move(asking);
  if (!answer) co_return problem(answer.error());
  if (joins) note_order_placed(context, *show, session->user);
  Response response;
  response.status = 204;
  if (request.method == "DELETE") co_return response;
  auto body = json_of([&](JsonWriter& json) { write_waiting_place(json, answer->state->place); });
  co_return private_json(joins ? 201 : 200, std::move(body));
}

}  // namespace

void add_waiting_list_routes(Routes& routes) {
  routes.on("GET", "/api/shows/:id/waiting-list", use_waiting_list)
      .on("POST", "/api/shows/:id/waiting-list", use_waiting_list)
      .on("DELETE", "/api/shows/:id/waiting-list", use_waiting_list);
}

}  // namespace usher::http
