// One action of the operator, with its reason, or of an organisation's member. It is written once
// and never changes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/permission.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

using AuditId = Id<struct AuditTag>;

// Persisted: never renumber.
enum class AuditAction : std::uint8_t {
  view_order = 1,
  view_account,
  block,
  unblock,
  take_down,
  cancel_show,
  take_down_show,
  end_hold,
  pay_debt,
  release_payout,
  accept_opening,
  close_account,
  approve_organisation,
  refund,
  void_tickets,
  relist,
  correct_address,
  resend_tickets,
  erase_contact,
  search_orders,
  change_identity,
  remove_second_factor,
  give_back_organisation,
  by_member,  // see MemberAction
  add_operator,
  remove_operator,
  operator_link,  // signed in somebody who was an operator already
};
constexpr AuditAction last_of(AuditAction) { return AuditAction::operator_link; }

// An entry of an organisation's own log.
struct MemberAction {
  UserId seller;
  std::string name;                     // such as "cancel_show"
  UserId user;                          // empty for an API key and for the operator
  std::string key = {};                 // the API key's id
  std::optional<MemberRole> role = {};  // that the action grants
  bool operator==(const MemberAction&) const = default;
};

struct AuditEntry {
  using Key = AuditId;

  struct State {
    AuditAction action = AuditAction::view_order;
    std::string target;  // an id, never an e-mail address
    std::string reason;
    std::string client;  // the operator's network address
    TimeMs at = 0;
    AddedField<MemberAction> member = {};
    AddedField<UserId> by = {};  // the operator's account; empty for the token
    bool operator==(const State&) const = default;
  };
  struct Record {
    State entry;
    bool operator==(const Record&) const = default;
  };
  struct Recorded {
    State entry;
    bool operator==(const Recorded&) const = default;
  };
  using Command = std::variant<Record>;
  using Event = std::variant<Recorded>;
  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs) {
    if (state) return reject(rejections::already_exists);
    return Accepted<Event, Effect>{{Recorded{std::get<Record>(command).entry}}, {}};
  }
  static State evolve(const State*, const Event& event) { return std::get<Recorded>(event).entry; }
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher
