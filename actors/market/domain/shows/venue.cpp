#include "actors/market/domain/shows/venue.hpp"

#include <algorithm>

#include "base/text.hpp"

namespace usher {

const Venue::Hall* Venue::State::hall(const HallId& id) const {
  const auto found = std::ranges::find(halls, id, &Hall::id);
  return found == halls.end() ? nullptr : &*found;
}

Phrase Venue::objection(const State* state, const Command& command) {
  if (const auto* set = std::get_if<SetSites>(&command); set && set->sites.size() > sites_max)
    return phrase("At most {0} sites can show the programme", sites_max);
  const auto* save = std::get_if<SaveHall>(&command);
  if (!save || !state) return {};
  if (!state->hall(save->hall.id) && state->halls.size() >= halls_max)
    return phrase("At most {0} halls can be saved. Delete one first", halls_max);
  const std::string name = folded(save->hall.name);
  for (const Hall& other : state->halls)
    if (other.id != save->hall.id && folded(other.name) == name)
      return phrase("There is a hall named \"{0}\" already", other.name);
  return {};
}

Venue::Decision Venue::decide(const State* state, const Command& command, TimeMs) {
  if (!objection(state, command).empty()) return reject(Rejection::invalid_show);
  State next = state ? *state : State{};
  if (const auto* save = std::get_if<SaveHall>(&command)) {
    const auto known = std::ranges::find(next.halls, save->hall.id, &Hall::id);
    if (known == next.halls.end())
      next.halls.push_back(save->hall);
    else if (*known == save->hall || save->replaces.value_or(known->file) == known->file)
      *known = save->hall;
    else
      return reject(Rejection::stale_version);
  } else if (const auto* remove = std::get_if<RemoveHall>(&command)) {
    if (std::erase_if(next.halls, [&](const Hall& each) { return each.id == remove->id; }) == 0)
      return reject(Rejection::not_found);
  } else {
    next.sites = std::get<SetSites>(command).sites;
  }
  if (state && next == *state) return Accepted<Event, Effect>{};
  return Accepted<Event, Effect>{{Changed{std::move(next)}}, {}};
}

}  // namespace usher
