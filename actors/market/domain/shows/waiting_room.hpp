// The protocol of a show's waiting room. The room lives in memory at the show's leader and writes
// nothing: visitors carry their places in sealed tokens, from which a new leader rebuilds the line.
// The rules are in actors/market/shows/waiting_room/visitor_line.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>

#include "actors/runtime/model/added_field.hpp"
#include "base/ids.hpp"

namespace usher {

using RoomId = Id<struct RoomTag>;  // has the bytes of its show's id

struct WaitingRoom {
  using Key = RoomId;

  // How long a token is valid, and how long an absent visitor's place is remembered.
  static constexpr DurationMs place_kept_ms = 15 * 60'000;

  enum class Stage : std::uint8_t { outside = 1, waiting, shopping, ordered };
  enum class Action : std::uint8_t {
    join = 1,  // take a place, or keep it
    check,     // keep a place, but take none
    finish,    // an order was placed
    leave,
  };

  struct Rules {
    std::uint64_t shoppers_max = 0;
    std::uint64_t per_second = 1;  // admissions
    DurationMs grace_ms = 0;       // how late a poll may be
    DurationMs admission_ms = 0;
    TimeMs created_at = 0;  // of the show
    TimeMs opens_at = 0;
    bool is_selling = true;
    bool operator==(const Rules&) const = default;
  };
  struct Place {
    Stage stage = Stage::outside;
    std::uint64_t arrival = 0;  // grows with time; 0 for all who came before the opening
    TimeMs until = 0;           // when the admission expires; 0: not admitted yet
    bool operator==(const Place&) const = default;
    [[nodiscard]] bool may_order() const {
      return stage == Stage::shopping || stage == Stage::ordered;
    }
  };
  // Visitors who count together: the unproved ones of a network, or those with one mailbox.
  struct Pool {
    std::uint64_t id = 0;  // a keyed hash
    bool is_network = false;
    bool operator==(const Pool&) const = default;
  };
  struct Visit {
    Action action = Action::check;
    // A keyed hash of show and user. It breaks ties in `arrival`, which shuffles the early visitors
    // and gives the same result however often they ask.
    std::uint64_t visitor = 0;
    std::optional<Place> claimed;  // from a token; used only if the room does not know the visitor
    Rules rules;
    AddedField<Pool> pool = {};
    bool operator==(const Visit&) const = default;
  };
  using Command = std::variant<Visit>;

  // The reply to a visit.
  struct State {
    Place place;
    std::uint64_t position = 0;  // from 1; 0 before the opening and when not waiting
    DurationMs wait_ms = 0;
    DurationMs poll_ms = 0;
    std::uint64_t waiting = 0;
    std::uint64_t shopping = 0;
    // True or empty: the visitor's pool has its share of the line, so the visitor waits outside it.
    AddedField<bool> is_on_standby = {};
    AddedField<std::uint64_t> all_on_standby = {};  // they are not in `waiting`; never 0
    bool operator==(const State&) const = default;
  };
};

constexpr WaitingRoom::Stage last_of(WaitingRoom::Stage) { return WaitingRoom::Stage::ordered; }
constexpr WaitingRoom::Action last_of(WaitingRoom::Action) { return WaitingRoom::Action::leave; }

}  // namespace usher
