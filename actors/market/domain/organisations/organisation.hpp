// A seller with members. Its shows, orders and money are stored under its id, like those of a user.
// A user's own organisation has the user's id, and needs no record until it gets a name.
// decide() keeps these invariants:
//   G1  It has an owner until it is dissolved. A user is always an owner of their own one.
//   G2  Invitations and API keys last only as long as the member who made them is an owner. They
//       do not work while that member's account is blocked.
//   G3  An invited address is stored only in erasable events, and only while the invitation is
//       open.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/permission.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/reminder_name.hpp"
#include "actors/runtime/model/decision.hpp"

namespace usher {

using InvitationId = Id<struct InvitationTag>;
using ApiKeyId = Id<struct ApiKeyTag>;

struct Organisation {
  using Key = OrganisationId;

  static constexpr std::size_t members_max = 100;  // with the open invitations
  static constexpr std::size_t invitations_per_day_max = 100;
  static constexpr std::size_t keys_max = 50;
  static constexpr DurationMs invitation_ms = DurationMs{7} * 86'400'000;

  struct Member {
    UserId user;
    MemberRole role = MemberRole::door;
    TimeMs since = 0;
    bool is_blocked = false;  // the account
    bool operator==(const Member&) const = default;
  };
  struct Invitation {
    InvitationId id;
    MemberRole role = MemberRole::door;
    UserId by;
    TimeMs until = 0;
    std::string email = {};
    bool operator==(const Invitation&) const = default;
  };
  struct ApiKey {
    ApiKeyId id;
    MemberRole role = MemberRole::door;
    UserId by;
    std::string label;
    std::string digest;  // of its token
    TimeMs created_at = 0;
    bool operator==(const ApiKey&) const = default;
  };
  struct Standing {
    bool is_approved = false;  // under its present name
    bool is_blocked = false;
    bool is_owner_blocked = false;  // the account that it depends on
    bool is_dissolved = false;
    bool operator==(const Standing&) const = default;
  };
  // Persisted: never renumber.
  enum class Ruling : std::uint8_t {
    approve = 1,
    block,
    unblock,
    dissolve,  // removes every member on whom it does not depend
  };

  struct Found {  // for a user's own organisation, `seller` is the founder
    UserId seller;
    UserId founder;
    std::string name;
    bool operator==(const Found&) const = default;
  };
  struct Rename {
    UserId by;
    std::string name;
    AddedField<bool> keeps_approval = {};  // true or empty
    bool operator==(const Rename&) const = default;
  };
  struct Invite {  // replaces an open invitation to the same address
    UserId by;
    InvitationId id;
    MemberRole role = MemberRole::door;
    std::string email;
    bool operator==(const Invite&) const = default;
  };
  struct Disinvite {
    UserId by;
    InvitationId id;
    bool operator==(const Disinvite&) const = default;
  };
  struct Join {  // it changes nothing for somebody who is a member already
    UserId user;
    InvitationId invitation;
    AddedField<std::string> address = {};  // the user's, if it must be the invited one
    bool operator==(const Join&) const = default;
  };
  struct SetRole {
    UserId by;
    UserId user;
    MemberRole role = MemberRole::door;
    bool operator==(const SetRole&) const = default;
  };
  struct Remove {  // by an owner, or by the member
    UserId by;
    UserId user;
    bool operator==(const Remove&) const = default;
  };
  struct AddKey {
    ApiKey key;
    bool operator==(const AddKey&) const = default;
  };
  struct RevokeKey {
    UserId by;
    ApiKeyId id;
    bool operator==(const RevokeKey&) const = default;
  };
  struct Rule {  // by the operator, or because of what happens to an account
    Ruling ruling = Ruling::approve;
    bool operator==(const Rule&) const = default;
  };
  struct NoteBlock {  // a member's account was blocked or unblocked
    UserId user;
    bool is_blocked = false;
    bool operator==(const NoteBlock&) const = default;
  };
  struct Remind {
    ReminderName name = ReminderName::invitation;
    bool operator==(const Remind&) const = default;
  };
  struct RequireSecondFactor {
    UserId by;
    bool is_required = false;
    bool operator==(const RequireSecondFactor&) const = default;
  };
  // Somebody else may have used the account, so its open invitations end. If it has changed hands,
  // so do its API keys, and the other members of its own organisation are removed.
  struct Distrust {
    UserId user;
    bool has_changed_hands = false;
    bool operator==(const Distrust&) const = default;
  };
  struct GiveBack {  // by the operator: the user replaces all owners, and every key and invitation
                     // ends
    UserId user;
    bool operator==(const GiveBack&) const = default;
  };
  using Command =
      std::variant<Found, Rename, Invite, Disinvite, Join, SetRole, Remove, AddKey, RevokeKey, Rule,
                   NoteBlock, Remind, RequireSecondFactor, Distrust, GiveBack>;

  struct Founded {
    UserId seller;
    std::string name;
    TimeMs at = 0;
    bool operator==(const Founded&) const = default;
  };
  struct Renamed {
    std::string name;
    bool operator==(const Renamed&) const = default;
  };
  struct MemberSet {
    Member member;
    bool operator==(const MemberSet&) const = default;
  };
  struct MemberRemoved {
    UserId user;
    bool operator==(const MemberRemoved&) const = default;
  };
  struct Invited {
    Invitation invitation;  // without its address
    bool operator==(const Invited&) const = default;
  };
  struct InvitationEnded {
    InvitationId id;
    bool operator==(const InvitationEnded&) const = default;
  };
  struct AddressSet {
    static constexpr bool is_erasable = true;
    InvitationId invitation;
    std::string email;
    bool operator==(const AddressSet&) const = default;
  };
  struct AddressesErased {  // those that are still needed are set again after it
    static constexpr bool is_erasing = true;
    TimeMs at = 0;
    bool operator==(const AddressesErased&) const = default;
  };
  struct KeyAdded {
    ApiKey key;
    bool operator==(const KeyAdded&) const = default;
  };
  struct KeyRevoked {
    ApiKeyId id;
    bool operator==(const KeyRevoked&) const = default;
  };
  struct StandingChanged {
    Standing standing;
    bool operator==(const StandingChanged&) const = default;
  };
  struct RequirementSet {
    bool needs_second_factor = false;
    bool operator==(const RequirementSet&) const = default;
  };
  using Event =
      std::variant<Founded, Renamed, MemberSet, MemberRemoved, Invited, InvitationEnded, AddressSet,
                   AddressesErased, KeyAdded, KeyRevoked, StandingChanged, RequirementSet>;

  struct State {
    UserId seller;
    std::string name;
    TimeMs created_at = 0;
    std::vector<Member> members;  // the longest-standing first
    std::vector<Invitation> invitations;
    std::vector<TimeMs> invited_at;  // of the last invitations_per_day_max
    std::vector<ApiKey> keys;
    Standing standing;
    bool is_personal = false;                   // a user's own
    AddedField<bool> needs_second_factor = {};  // true or empty
    bool operator==(const State&) const = default;

    [[nodiscard]] const Member* member(const UserId& user) const;
    [[nodiscard]] const Invitation* invitation(const InvitationId& id) const;
    [[nodiscard]] bool has_blocked(const UserId& user) const;  // a member with a blocked account
    // It is the user's own, or has no other owner whose account is not blocked. It is then blocked
    // and closed with the account.
    [[nodiscard]] bool depends_on(const UserId& user) const;
    [[nodiscard]] bool is_blocked() const {
      return standing.is_blocked || standing.is_owner_blocked;
    }
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State& state);
};

constexpr Organisation::Ruling last_of(Organisation::Ruling) {
  return Organisation::Ruling::dissolve;
}

}  // namespace usher
