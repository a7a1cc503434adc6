// What a seller keeps apart from any show: saved halls, seasons, whether it sells gift cards, and
// the sites that may embed its programme.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/venues/season.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"
#include "base/phrase.hpp"

namespace usher {

using HallId = Id<struct HallTag>;

struct Venue {
  using Key = Id<struct VenueTag>;

  static constexpr std::size_t halls_max = 100;
  static constexpr std::size_t sites_max = 20;
  static constexpr std::size_t seasons_max = 50;

  struct Hall {
    HallId id;
    std::string name;
    std::uint64_t seats = 0;
    ShopFileId file;
    bool operator==(const Hall&) const = default;
  };
  struct State {
    std::vector<Hall> halls = {};         // oldest first
    std::vector<std::string> sites = {};  // origins, such as "https://theatre.example"
    std::vector<Season> seasons = {};     // oldest first
    bool sells_gift_cards = false;
    bool has_sold_gift_cards = false;  // or has offered them, so that some may exist
    bool operator==(const State&) const = default;
    [[nodiscard]] const Season* season(const SeasonId& id) const;
    [[nodiscard]] const Hall* hall(const HallId& id) const;
  };

  struct SaveHall {
    Hall hall;
    std::optional<ShopFileId> replaces;  // if the hall has another file by now: stale_version
    bool operator==(const SaveHall&) const = default;
  };
  struct RemoveHall {
    HallId id;
    bool operator==(const RemoveHall&) const = default;
  };
  struct SetSites {
    std::vector<std::string> sites;
    bool operator==(const SetSites&) const = default;
  };
  struct SaveSeason {  // the caller has checked its shows
    Season season;
    bool operator==(const SaveSeason&) const = default;
  };
  struct RemoveSeason {
    SeasonId id;
    bool operator==(const RemoveSeason&) const = default;
  };
  struct OpenRenewals {
    SeasonId id;
    bool operator==(const OpenRenewals&) const = default;
  };
  struct OfferGiftCards {
    bool is_on = false;
    bool operator==(const OfferGiftCards&) const = default;
  };
  struct Changed {
    State venue;
    bool operator==(const Changed&) const = default;
  };
  using Command = std::variant<SaveHall, RemoveHall, SetSites, SaveSeason, RemoveSeason,
                               OpenRenewals, OfferGiftCards>;
  using Event = std::variant<Changed>;
  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State*, const Event& event) { return std::get<Changed>(event).venue; }
  static std::vector<Reminder> reminders(const State&) { return {}; }
  // Why decide() answers invalid_show, for the seller. Empty if it does not.
  static Phrase objection(const State* state, const Command& command);
};

}  // namespace usher
