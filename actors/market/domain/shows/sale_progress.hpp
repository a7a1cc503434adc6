// What a show's allocator records for itself and for lists. It is apart from the show, so that the
// show's version changes only when somebody edits it. Its id has the show's bytes.
#pragma once

#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

using SaleProgressId = Id<struct SaleProgressTag>;

struct SaleProgress {
  using Key = SaleProgressId;

  struct State {
    bool is_sold_out = false;   // no place is free, though some may only be held
    TimeMs followed_up_at = 0;  // the latest Show::State::follow_up_at that is done
    bool operator==(const State&) const = default;
  };

  struct Record {
    ShowId show;
    State progress;
    bool operator==(const Record&) const = default;
  };
  using Command = std::variant<Record>;

  struct SoldOutChanged {
    bool is_sold_out = false;
    bool operator==(const SoldOutChanged&) const = default;
  };
  struct FollowedUp {
    ShowId show;
    TimeMs at = 0;
    bool operator==(const FollowedUp&) const = default;
  };
  using Event = std::variant<SoldOutChanged, FollowedUp>;

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher
