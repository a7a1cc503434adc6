#include "actors/market/shows/waiting_room/waiting_rooms.hpp"

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/domain/permission.hpp"
#include "actors/market/domain/sales/contact.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/market/shows/waiting_room/room_host.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {

namespace {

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

}  // namespace

struct WaitingRooms::Visited {
  std::shared_ptr<const Show::State> show;
  std::shared_ptr<const WaitingRoom::State> room = {};  // null: the show has none
  PlaceKey key = {};                                    // empty for `finish`, which has no token
};

auto WaitingRooms::enter(Invocation call, ShowId id, WaitingRoom::Action action, std::string token,
                         CallerStanding standing) const -> Task<Visited> {
  const auto show = co_await call.market.shows.get_cached(id);
  Visited visited{show.state};
  const TimeMs now = call.market.now();
  if (show.state->is_taken_down) co_return rejected_as(Rejection::not_found);
  const bool is_draft = !show.state->was_published;
  if (is_draft && !may(call.caller, Action::view_draft, show.state->seller))
    co_return rejected_as(Rejection::not_found);
  if (show.state->details.needs_account && is_visitor(call.user()))
    co_return rejected_as(Rejection::account_required);
  if (!has_room(*show.state, now)) co_return visited;
  if (is_draft) co_return rejected_as(Rejection::not_found);

  const RoomId room{id.bytes()};
  const std::uint64_t visitor = visitor_id(options_.token_key, room, call.user());
  WaitingRoom::Visit command{action, visitor, {}, rules_of(options_.rules, *show.state)};
  if (standing.kind != CallerStanding::Kind::unjudged)
    command.pool = WaitingRoom::Pool{visitor_id(options_.token_key, room, standing.pool),
                                     standing.is_unproved()};
  if (action != WaitingRoom::Action::finish) visited.key = place_key(options_.token_key, visitor);
  if (!token.empty()) command.claimed = read_place_token(visited.key, token, now);
  const auto reply = co_await usher::ask<WaitingRoom>(door_, room, command, call.ask_options());
  visited.room = reply.state;
  co_return visited;
}

Task<RoomVisit> WaitingRooms::visit(Invocation call, ShowId id, WaitingRoom::Action action,
                                    std::string token, CallerStanding standing) const {
  const auto visited = co_await enter(call, id, action, std::move(token), std::move(standing));
  RoomVisit result{visited.room, {}};
  if (result.room && result.room->place.stage != WaitingRoom::Stage::outside)
    result.token = place_token(visited.key, result.room->place, call.market.now());
  co_return result;
}

Task<bool> WaitingRooms::require_admission(Invocation call, ShowId id, std::string token) const {
  const CallerStanding unjudged;
  const auto visited =
      co_await enter(call, id, WaitingRoom::Action::check, std::move(token), unjudged);
  if (!visited.room || visited.room->place.may_order()) co_return visited.room != nullptr;
  Phrase message = phrase("This show has a waiting room. Join its queue and wait for your turn");
  const Show::Details& details = visited.show->details;
  if (call.market.now() < details.sale_opens_at.value_or(0))
    message = phrase("{0}. The sale opens on {1}", message,
                     time_phrase(*details.sale_opens_at, details.time_zone));
  co_return rejected_as(Rejection::waiting_room, message);
}

// If this is lost, the slot is freed when the user stops polling.
void WaitingRooms::note_order_placed(const Invocation& call, ShowId id) const {
  enter(call, id, WaitingRoom::Action::finish, {}, {}).start([](const Answered<Visited>&) {});
}

}  // namespace usher
