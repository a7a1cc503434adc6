#include "http/routes/shows/waiting_room.hpp"

#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/shows/local_time.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace room_routes {
namespace {

using RoomAction = WaitingRoom::Action;

constexpr std::string_view token_header = "Usher-Queue-Token";

std::string cookie_of(const ShowId& show) { return "queue-" + show.hex(); }

WaitingRoom::Rules rules_of(WaitingRoom::Rules rules, const Show::State& show) {
  rules.shoppers_max = show.details.waiting_room;
  rules.created_at = show.created_at;
  rules.opens_at = show.details.sale_opens_at.value_or(0);
  rules.is_selling = show.stage == Show::Stage::published;
  return rules;
}

bool has_room(const Show::State& show, TimeMs now) {
  const Show::Status status = show.status(now);
  return show.details.waiting_room > 0 && status != Show::Status::ended &&
         status != Show::Status::cancelled;
}

struct Visited {
  std::shared_ptr<const Show::State> show;
  std::shared_ptr<const WaitingRoom::State> room = {};  // null: the show has none
  std::uint64_t visitor = 0;
};

asio::awaitable<Answered<Visited>> visit_room(Context& context, const Request& request, ShowId id,
                                              UserId user, RoomAction action) {
  auto reading = call_service<Seen<Show>>(customers(context), &CustomerService::recent_show, id,
                                          context.deadline());
  const auto show = co_await std::move(reading);
  if (!show) co_return tl::unexpected{show.error()};
  Visited visited{show->state};
  const TimeMs now = context.market.now();
  if (!has_room(*show->state, now)) co_return visited;
  const Refusal unpublished{Rejection::not_found, 0, {}};
  if (!show->state->was_published) co_return tl::unexpected{unpublished};

  const RoomId room{id.bytes()};
  const std::string& key = context.options.auth.key;
  visited.visitor = visitor_id(key, room, user);
  WaitingRoom::Visit visit{
      action, visited.visitor, {}, rules_of(context.services.customers->room_rules, *show->state)};
  auto tokens = cookies(request, cookie_of(id));
  if (const auto header = request.headers.find(token_header)) tokens.assign(1, *header);
  if (!tokens.empty()) visit.claimed = read_place_token(key, visit.visitor, tokens.front(), now);
  auto asking = ask<WaitingRoom>(customers(context), room, visit, context.ask_options());
  const auto reply = co_await std::move(asking);
  if (!reply) co_return tl::unexpected{reply.error()};
  visited.room = reply->state;
  co_return visited;
}

Response place_response(const Context& context, const ShowId& id, const Visited& visited) {
  if (!visited.room) return private_json(200, R"({"status":"open"})");
  const WaitingRoom::State& room = *visited.room;
  const bool is_waiting = room.place.stage == WaitingRoom::Stage::waiting;
  std::string token;
  if (room.place.stage != WaitingRoom::Stage::outside)
    token =
        place_token(context.options.auth.key, visited.visitor, room.place, context.market.now());
  auto text = json_of([&](JsonWriter& json) {
    const std::string_view status = is_waiting ? "waiting" : token.empty() ? "outside" : "admitted";
    json.begin_object().field("status", status);
    if (room.position > 0)
      json.field("position", room.position).field("estimatedWaitMs", room.wait_ms);
    if (is_waiting && room.position == 0) json.field("opensInMs", room.wait_ms);
    if (room.place.may_order()) json.field("expiresAt", iso_time(room.place.until));
    if (!token.empty()) json.field("token", token).field("pollInMs", room.poll_ms);
    json.field("waiting", room.waiting).field("shopping", room.shopping).end_object();
  });
  auto response = private_json(200, std::move(text));
  const DurationMs age_s = token.empty() ? 0 : WaitingRoom::place_kept_ms / 1'000;
  response.header("Set-Cookie", cookie_of(id) + "=" + token + "; path=/api; max-age=" +
                                    std::to_string(age_s) + "; httponly; samesite=lax" +
                                    (context.options.auth.cookie_secure ? "; secure" : ""));
  return response;
}

// POST (join), GET (poll) and DELETE (leave) /api/shows/:id/queue  ->  200 | 401 | 404 | 503
asio::awaitable<Response> queue(RoomAction action, Context& context, const Request& request) {
  auto asking = signed_in(context, request);
  const auto session = co_await std::move(asking);
  if (!session) co_return session.error();
  const auto id = ShowId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto visiting = visit_room(context, request, *id, session->user, action);
  const auto visited = co_await std::move(visiting);
  if (!visited) co_return problem(visited.error());
  co_return place_response(context, *id, *visited);
}

}  // namespace
}  // namespace room_routes

asio::awaitable<std::optional<Response>> refuse_unless_admitted(Context& context,
                                                                const Request& request, ShowId show,
                                                                UserId user) {
  if (!context.services.customers) co_return std::nullopt;
  auto visiting =
      room_routes::visit_room(context, request, show, std::move(user), WaitingRoom::Action::check);
  const auto visited = co_await std::move(visiting);
  if (!visited) co_return problem(visited.error());
  if (!visited->room || visited->room->place.may_order()) co_return std::nullopt;
  std::string message = "This show has a waiting room. Join its queue and wait for your turn";
  const Show::Details& details = visited->show->details;
  if (context.market.now() < details.sale_opens_at.value_or(0))
    message += ". The sale opens on " + readable_time(*details.sale_opens_at, details.time_zone);
  co_return error_response(403, code::waiting_room, message);
}

// If this is lost, the slot is freed when the user stops polling.
void note_order_placed(Context& context, ShowId show, const UserId& user) {
  const CustomerParts* parts = context.services.customers;
  if (!parts) return;
  auto finish = [parts, room = RoomId{show.bytes()}, user, key = context.options.auth.key,
                 options = context.ask_options()](const Answered<Seen<Show>>& seen) {
    if (!seen || seen->state->details.waiting_room == 0) return;
    const WaitingRoom::Visit visit{WaitingRoom::Action::finish,
                                   visitor_id(key, room, user),
                                   {},
                                   room_routes::rules_of(parts->room_rules, *seen->state)};
    parts->service.ask(room, visit, options, [](const Answered<Seen<WaitingRoom>>&) {});
  };
  parts->service.recent_show(show, context.deadline(), std::move(finish));
}

void add_waiting_room_routes(Routes& routes) {
  const auto route = [](WaitingRoom::Action action) {
    return with_customers(std::bind_front(room_routes::queue, action));
  };
  routes.on("POST", "/api/shows/:id/queue", route(WaitingRoom::Action::join))
      .on("GET", "/api/shows/:id/queue", route(WaitingRoom::Action::check))
      .on("DELETE", "/api/shows/:id/queue", route(WaitingRoom::Action::leave));
}

}  // namespace usher::http
