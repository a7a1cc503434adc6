// The routes of a show's waiting room.
#include <format>
#include <utility>

#include "actors/market/sales/checkout.hpp"
#include "actors/market/shows/waiting_room/waiting_rooms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/json_views.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace room_routes {
namespace {

using RoomAction = WaitingRoom::Action;

constexpr std::string_view token_header = "Usher-Queue-Token";

std::string cookie_of(const ShowId& show) { return "queue-" + show.hex(); }

Response place_response(const Context& context, const ShowId& id, const RoomVisit& visited) {
  if (!visited.room) return private_json(200, R"({"status":"open"})");
  const WaitingRoom::State& room = *visited.room;
  const bool is_waiting = room.place.stage == WaitingRoom::Stage::waiting;
  const std::string& token = visited.token;
  auto text = json_of([&](JsonWriter& json) {
    const std::string_view status = is_waiting ? "waiting" : token.empty() ? "outside" : "admitted";
    json.begin_object().field("status", status);
    if (room.position > 0)
      json.field("position", room.position).field("estimatedWaitMs", room.wait_ms);
    if (is_waiting && room.position == 0) json.field("opensInMs", room.wait_ms);
    if (room.is_on_standby) json.field("standby", true);
    if (room.place.may_order()) json.field("expiresAt", iso_time(room.place.until));
    if (!token.empty()) json.field("token", token).field("pollInMs", room.poll_ms);
    json.field("waiting", room.waiting).field("shopping", room.shopping).end_object();
  });
  auto response = private_json(200, std::move(text));
  const DurationMs age_s = token.empty() ? 0 : WaitingRoom::place_kept_ms / 1'000;
  response.header(
      "Set-Cookie",
      std::format("{}={}; path=/api; max-age={}; httponly; samesite=lax{}", cookie_of(id), token,
                  age_s, context.options.auth.cookie_secure ? "; secure" : ""));
  return response;
}

// POST (join), GET (poll) and DELETE (leave) /api/shows/:id/queue  ->  200 | 401 | 404 | 503
Reply queue(RoomAction action, Context& context, const Request& request, const Session& session,
            const ShowId& id) {
  // An earlier payment counts only on joining.
  const UserId payer = action == RoomAction::join ? session.user : UserId{};
  const auto standing = co_await standing_of(context, request, payer);
  const auto visited = co_await visit_room(context.call_by(session.user), id, action,
                                           queue_token(request, id), standing);
  co_return place_response(context, id, visited);
}

}  // namespace
}  // namespace room_routes

std::string queue_token(const Request& request, const ShowId& show) {
  if (const auto header = request.headers.find(room_routes::token_header))
    return std::string{*header};
  const auto tokens = cookies(request, room_routes::cookie_of(show));
  return tokens.empty() ? std::string{} : std::string{tokens.front()};
}

void add_waiting_room_routes(Routes& routes) {
  const auto route = [](WaitingRoom::Action action) {
    return Route{std::bind_front(room_routes::queue, action), user_or_visitor, path_id<ShowId>};
  };
  routes.on("POST", "/api/shows/:id/queue", route(WaitingRoom::Action::join), harmless_repeats)
      .on("GET", "/api/shows/:id/queue", route(WaitingRoom::Action::check))
      .on("DELETE", "/api/shows/:id/queue", route(WaitingRoom::Action::leave), harmless_repeats);
}

}  // namespace usher::http
