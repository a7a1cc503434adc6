// The links with which a seller's staff check tickets in. Only digests of their secrets are stored.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/tickets/ticket.hpp"

namespace usher {

using DoorStaffId = Id<struct DoorStaffTag>;  // a digest of the seller's id
using StaffLinkId = Id<struct StaffLinkTag>;

struct StaffLink {
  StaffLinkId id;
  std::string label;
  Ticket::Staff staff;
  std::string digest;
  TimeMs created_at = 0;
  // The link ends when this user may no longer make one.
  AddedField<UserId, 15, UntilUpgrade::omitted> by = {};
  bool operator==(const StaffLink&) const = default;

  // A link that does not name its maker may be from anybody who had the right by then.
  [[nodiscard]] bool may_be_from(const UserId& user, TimeMs entitled_since) const {
    return by ? *by == user : entitled_since <= created_at;
  }
};

struct DoorStaff {
  using Key = DoorStaffId;

  static constexpr std::size_t links_max = 100;

  struct Grant {
    StaffLink link;
    bool operator==(const Grant&) const = default;
  };
  struct Revoke {
    StaffLinkId link;
    bool operator==(const Revoke&) const = default;
  };
  using Command = std::variant<Grant, Revoke>;

  struct Granted {
    StaffLink link;
    bool operator==(const Granted&) const = default;
  };
  struct Revoked {
    StaffLinkId link;
    bool operator==(const Revoked&) const = default;
  };
  using Event = std::variant<Granted, Revoked>;

  struct State {
    std::vector<StaffLink> links;
    bool operator==(const State&) const = default;
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher
