#include "actors/market/domain/shows/sale_progress.hpp"

namespace usher {

SaleProgress::Decision SaleProgress::decide(const State* state, const Command& command, TimeMs) {
  const State before = state ? *state : State{};
  const auto& [show, after] = std::get<Record>(command);
  Accepted<Event, Effect> accepted;
  if (after.is_sold_out != before.is_sold_out)
    accepted.events.emplace_back(SoldOutChanged{after.is_sold_out});
  if (after.followed_up_at > before.followed_up_at)
    accepted.events.emplace_back(FollowedUp{show, after.followed_up_at});
  return accepted;
}

SaleProgress::State SaleProgress::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  if (const auto* changed = std::get_if<SoldOutChanged>(&event))
    next.is_sold_out = changed->is_sold_out;
  if (const auto* followed = std::get_if<FollowedUp>(&event)) next.followed_up_at = followed->at;
  return next;
}

}  // namespace usher
