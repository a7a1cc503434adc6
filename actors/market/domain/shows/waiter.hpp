// One buyer's place on the waiting list of a show. It ends once, by an offer or by leaving.
// Only the show's allocator writes it. The offer is an order whose id has the waiter's bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/runtime/model/added_field.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

using WaiterId = Id<struct WaiterTag>;

struct Waiter {
  using Key = WaiterId;

  enum class Status : std::uint8_t { waiting = 1, offered = 2, left = 3 };
  struct Wish {
    ShowId show;
    UserId buyer;
    std::optional<std::uint64_t> category;  // nullopt: any
    std::uint64_t quantity = 1;
    std::uint64_t rank = 0;  // unique among those who wait; the lowest is served first
    AddedField<TimeMs> joined_at = {};
    bool operator==(const Wish&) const = default;
  };

  struct Join {
    Wish wish;
  };
  struct End {
    Status status = Status::left;
  };
  using Command = std::variant<Join, End>;

  struct Joined {
    Wish wish;
    bool operator==(const Joined&) const = default;
  };
  struct Ended {
    Status status = Status::left;
    bool operator==(const Ended&) const = default;
  };
  using Event = std::variant<Joined, Ended>;

  struct State {
    Wish wish;
    Status status = Status::waiting;
    bool operator==(const State&) const = default;
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher
