#include "actors/market/domain/shows/waiter.hpp"

#include "actors/market/domain/rejection.hpp"

namespace usher {

Waiter::Decision Waiter::decide(const State* state, const Command& command, TimeMs) {
  Accepted<Event, Effect> accepted;
  if (const auto* join = std::get_if<Join>(&command)) {
    if (state) return reject(Rejection::already_exists);
    accepted.events.emplace_back(Joined{join->wish});
    return accepted;
  }
  if (!state) return reject(Rejection::not_found);
  if (state->status == Status::waiting)
    accepted.events.emplace_back(Ended{std::get<End>(command).status});
  return accepted;
}

Waiter::State Waiter::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  if (const auto* joined = std::get_if<Joined>(&event)) next.wish = joined->wish;
  if (const auto* ended = std::get_if<Ended>(&event)) next.status = ended->status;
  return next;
}

}  // namespace usher
