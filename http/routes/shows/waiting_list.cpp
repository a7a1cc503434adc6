// The signed-in user's place on a show's waiting list: /api/shows/:id/waiting-list.
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "http/front/json.hpp"
#include "http/front/json_body.hpp"
#include "http/requests/order_request.hpp"
#include "http/routes/sales/payment_access.hpp"
#include "http/routes/sessions.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/routes/shows/waiting_room.hpp"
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

tl::expected<Task<Seen<Allocator>>, Response> waiting_list_task(Context& context,
                                                                const Request& request,
                                                                const ShowId& show,
                                                                const UserId& user) {
  const auto allocate = [&](Allocator::Command command) {
    return task_of(context.market.allocation, &AllocationService::allocate, show,
                   std::move(command), context.deadline());
  };
  if (request.method == "DELETE") return allocate(Allocator::LeaveList{user});
  if (request.method != "POST") return allocate(Allocator::ReadPlace{user});
  if (const auto body = parse_body(request, {}); !body)
    return tl::unexpected{problem(body.error())};
  const auto wish = read_wish(request.body);
  if (!wish) return tl::unexpected{problem(Complaints{wish.error()})};
  return join_waiting_list(context.call_by(user), show, wish->category, wish->quantity,
                           queue_token(request, show));
}

// GET -> 200, POST {category?, quantity?} -> 201 | 400, DELETE -> 204; all 401 | 404 | 503
asio::awaitable<Response> use_waiting_list(Context& context, const Request& request) {
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  auto finding = visible_show(context, request);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  auto task = waiting_list_task(context, request, show->id, session->user);
  if (!task) co_return task.error();
  const bool joins = request.method == "POST";
  auto asking = result_of(*std::move(task));
  const auto answer = co_await std::move(asking);
  if (!answer) co_return problem(answer.error());

  if (request.method == "DELETE") co_return no_content();
  auto body = json_of([&](JsonWriter& json) { write_waiting_place(json, answer->state->place); });
  co_return private_json(joins ? 201 : 200, std::move(body));
}

asio::awaitable<Response> replay_joining(Context& context, const Request& request) {
  Request read = request;
  read.method = "GET";
  auto reading = use_waiting_list(context, read);
  co_return co_await std::move(reading);
}

}  // namespace

void add_waiting_list_routes(Routes& routes) {
  routes.on("GET", "/api/shows/:id/waiting-list", use_waiting_list)
      .on("POST", "/api/shows/:id/waiting-list", use_waiting_list, replayed_by(replay_joining))
      .on("DELETE", "/api/shows/:id/waiting-list", use_waiting_list);
}

}  // namespace usher::http
