#include "actors/market/domain/admission/door_staff.hpp"

#include <algorithm>

namespace usher {

DoorStaff::Decision DoorStaff::decide(const State* state, const Command& command, TimeMs) {
  using Done = Accepted<Event, Effect>;
  if (const auto* grant = std::get_if<Grant>(&command)) {
    const auto is_same = [grant](const StaffLink& link) {
      return link.id == grant->link.id && link.digest == grant->link.digest;
    };
    if (state && std::any_of(state->links.begin(), state->links.end(), is_same))
      return Done{};  // a retry
    if (state && state->links.size() >= links_max) return reject(Rejection::too_many_staff_links);
    return Done{{Granted{grant->link}}, {}};
  }
  if (state)
    for (const StaffLink& link : state->links)
      if (link.id == std::get<Revoke>(command).link) return Done{{Revoked{link.id}}, {}};
  return reject(Rejection::not_found);
}

DoorStaff::State DoorStaff::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  if (const auto* revoked = std::get_if<Revoked>(&event))
    std::erase_if(next.links, [&](const StaffLink& link) { return link.id == revoked->link; });
  else
    next.links.push_back(std::get<Granted>(event).link);
  return next;
}

}  // namespace usher
