#include "actors/market/domain/venues/venue.hpp"

#include <algorithm>

#include "base/text.hpp"

namespace usher {
namespace venue_rules {
namespace {

struct Change {
  using Refused = std::optional<Rejection>;
  Venue::State& venue;
  TimeMs now;

  template <class Item, class AnId>
  static Refused remove(std::vector<Item>& items, const AnId& id) {
    if (std::erase_if(items, [&](const Item& each) { return each.id == id; }) > 0) return {};
    return Rejection::not_found;
  }
  Refused operator()(const Venue::SaveHall& save) const {
    const auto known = std::ranges::find(venue.halls, save.hall.id, &Venue::Hall::id);
    if (known == venue.halls.end())
      venue.halls.push_back(save.hall);
    else if (*known == save.hall || save.replaces.value_or(known->file) == known->file)
      *known = save.hall;
    else
      return Rejection::stale_version;
    return {};
  }
  Refused operator()(const Venue::RemoveHall& hall) const { return remove(venue.halls, hall.id); }
  Refused operator()(const Venue::SetSites& set) const {
    venue.sites = set.sites;
    return {};
  }
  Refused operator()(const Venue::SaveSeason& save) const {
    const auto known = std::ranges::find(venue.seasons, save.season.id, &Season::id);
    Season& season = known == venue.seasons.end() ? venue.seasons.emplace_back() : *known;
    const TimeMs opened_at = season.renewals_opened_at;
    season = save.season;
    season.renewals_opened_at = opened_at;
    return {};
  }
  Refused operator()(const Venue::RemoveSeason& season) const {
    return remove(venue.seasons, season.id);
  }
  Refused operator()(const Venue::OpenRenewals& open) const {
    const auto season = std::ranges::find(venue.seasons, open.id, &Season::id);
    if (season == venue.seasons.end()) return Rejection::not_found;
    if (season->renewals_opened_at == 0) season->renewals_opened_at = now;
    return {};
  }
  Refused operator()(const Venue::OfferGiftCards& offer) const {
    venue.sells_gift_cards = offer.is_on;
    venue.has_sold_gift_cards |= offer.is_on;
    return {};
  }
};

}  // namespace
}  // namespace venue_rules

const Season* Venue::State::season(const SeasonId& id) const {
  const auto found = std::ranges::find(seasons, id, &Season::id);
  return found == seasons.end() ? nullptr : &*found;
}

const Venue::Hall* Venue::State::hall(const HallId& id) const {
  const auto found = std::ranges::find(halls, id, &Hall::id);
  return found == halls.end() ? nullptr : &*found;
}

Phrase Venue::objection(const State* state, const Command& command) {
  if (const auto* set = std::get_if<SetSites>(&command); set && set->sites.size() > sites_max)
    return phrase("At most {0} sites can show the programme", sites_max);
  if (const auto* added = std::get_if<SaveSeason>(&command);
      added && state && !state->season(added->season.id) && state->seasons.size() >= seasons_max)
    return phrase("At most {0} seasons can be saved. Delete one first", seasons_max);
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

Venue::Decision Venue::decide(const State* state, const Command& command, TimeMs now) {
  if (!objection(state, command).empty()) return reject(Rejection::invalid_show);
  State next = state ? *state : State{};
  if (const auto why = std::visit(venue_rules::Change{next, now}, command)) return reject(*why);
  if (state && next == *state) return Accepted<Event, Effect>{};
  return Accepted<Event, Effect>{{Changed{std::move(next)}}, {}};
}

}  // namespace usher
