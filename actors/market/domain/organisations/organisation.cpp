#include "actors/market/domain/organisations/organisation.hpp"

#include <algorithm>
#include <utility>

#include "base/text.hpp"

namespace usher {
namespace organisation_rules {
namespace {

using Org = Organisation;

// Records events, and ends a decision with the erasure that they call for (G3).
class Change {
 public:
  Change(Org::State state, TimeMs now) : state_(std::move(state)), now_(now) {}

  [[nodiscard]] const Org::State& state() const { return state_; }
  Change& record(Org::Event event) {
    state_ = Org::evolve(&state_, event);
    accepted_.events.push_back(std::move(event));
    return *this;
  }
  template <class Predicate>
  Change& end_invitations(Predicate is_ended) {
    for (const Org::Invitation& each : std::vector{state_.invitations}) {
      if (!is_ended(each)) continue;
      record(Org::InvitationEnded{each.id});
      erases_ = true;
    }
    return *this;
  }
  Change& end_grants_of(const UserId& user) {  // G2
    for (const Org::ApiKey& key : std::vector{state_.keys})
      if (key.by == user) record(Org::KeyRevoked{key.id});
    return end_invitations([&](const Org::Invitation& each) { return each.by == user; });
  }
  Change& erase_ended() {
    if (!std::exchange(erases_, false)) return *this;
    const std::vector<Org::Invitation> open = state_.invitations;
    record(Org::AddressesErased{now_});
    for (const Org::Invitation& each : open) record(Org::AddressSet{each.id, each.email});
    return *this;
  }
  [[nodiscard]] Org::Decision finish() { return std::move(erase_ended().accepted_); }

 private:
  Org::State state_;
  TimeMs now_;
  bool erases_ = false;
  Accepted<Org::Event, Org::Effect> accepted_;
};

Org::Decision unchanged() { return Accepted<Org::Event, Org::Effect>{}; }

std::optional<Rejection> why_not_managed(const Org::State& org, const UserId& by) {
  const Org::Member* member = org.member(by);
  if (!member || member->is_blocked || org.standing.is_dissolved) return Rejection::not_owner;
  if (org.is_blocked()) return Rejection::organisation_blocked;
  Principal caller{by};
  caller.membership = SellerRole{org.seller, member->role};
  if (!may(caller, Action::manage_members, org.seller)) return Rejection::role_forbids;
  return std::nullopt;
}

Org::Decision handle(const Org::State& org, const Org::Found& found, TimeMs) {
  if (!org.member(found.founder)) return reject(Rejection::already_exists);
  return unchanged();
}

Org::Decision handle(const Org::State& org, const Org::Rename& rename, TimeMs now) {
  if (const auto why = why_not_managed(org, rename.by)) return reject(*why);
  if (rename.name == org.name) return unchanged();
  Change change{org, now};
  change.record(Org::Renamed{rename.name});
  if (rename.keeps_approval) change.record(Org::StandingChanged{org.standing});
  return change.finish();
}

Org::Decision handle(const Org::State& org, const Org::Invite& invite, TimeMs now) {
  constexpr DurationMs day_ms = 86'400'000;
  if (const auto why = why_not_managed(org, invite.by)) return reject(*why);
  if (org.invitation(invite.id)) return unchanged();
  Change change{org, now};
  const std::string mailbox = mailbox_name(invite.email);
  change.end_invitations(
      [&](const Org::Invitation& each) { return mailbox_name(each.email) == mailbox; });
  const bool has_sent_enough = org.invited_at.size() >= Org::invitations_per_day_max &&
                               now - org.invited_at.front() < day_ms;
  if (has_sent_enough || org.members.size() + change.state().invitations.size() >= Org::members_max)
    return reject(Rejection::organisation_limit);
  return change.erase_ended()
      .record(Org::Invited{{invite.id, invite.role, invite.by, now + Org::invitation_ms}})
      .record(Org::AddressSet{invite.id, invite.email})
      .finish();
}

Org::Decision handle(const Org::State& org, const Org::Disinvite& ended, TimeMs now) {
  if (const auto why = why_not_managed(org, ended.by)) return reject(*why);
  if (!org.invitation(ended.id)) return reject(Rejection::not_found);
  return Change{org, now}
      .end_invitations([&](const Org::Invitation& each) { return each.id == ended.id; })
      .finish();
}

Org::Decision handle(const Org::State& org, const Org::Join& join, TimeMs now) {
  if (org.member(join.user)) return unchanged();
  const Org::Invitation* invitation = org.invitation(join.invitation);
  if (!invitation || now >= invitation->until || org.has_blocked(invitation->by))
    return reject(Rejection::invalid_invitation);
  if (org.is_blocked()) return reject(Rejection::organisation_blocked);
  if (join.address && mailbox_name(*join.address) != mailbox_name(invitation->email))
    return reject(Rejection::invitation_for_another);
  return Change{org, now}
      .record(Org::MemberSet{{join.user, invitation->role, now}})
      .end_invitations([&](const Org::Invitation& each) { return each.id == join.invitation; })
      .finish();
}

Org::Decision handle(const Org::State& org, const Org::SetRole& set, TimeMs now) {
  if (const auto why = why_not_managed(org, set.by)) return reject(*why);
  const Org::Member* member = org.member(set.user);
  if (!member) return reject(Rejection::not_found);
  if (member->role == set.role) return unchanged();
  if (org.depends_on(set.user)) return reject(Rejection::last_owner);  // G1
  return Change{org, now}
      .record(Org::MemberSet{{set.user, set.role, member->since, member->is_blocked}})
      .end_grants_of(set.user)
      .finish();
}

Org::Decision handle(const Org::State& org, const Org::Remove& remove, TimeMs now) {
  const bool leaves = remove.by == remove.user && org.member(remove.user) != nullptr;
  if (const auto why = leaves ? std::nullopt : why_not_managed(org, remove.by)) return reject(*why);
  if (!org.member(remove.user)) return reject(Rejection::not_found);
  if (org.depends_on(remove.user) && !org.standing.is_dissolved)
    return reject(Rejection::last_owner);  // G1
  return Change{org, now}
      .record(Org::MemberRemoved{remove.user})
      .end_grants_of(remove.user)
      .finish();
}

Org::Decision handle(const Org::State& org, const Org::AddKey& add, TimeMs now) {
  if (const auto why = why_not_managed(org, add.key.by)) return reject(*why);
  if (std::ranges::contains(org.keys, add.key.id, &Org::ApiKey::id)) return unchanged();
  if (org.keys.size() >= Org::keys_max) return reject(Rejection::organisation_limit);
  return Change{org, now}.record(Org::KeyAdded{add.key}).finish();
}

Org::Decision handle(const Org::State& org, const Org::RevokeKey& revoke, TimeMs now) {
  if (const auto why = why_not_managed(org, revoke.by)) return reject(*why);
  if (!std::ranges::contains(org.keys, revoke.id, &Org::ApiKey::id))
    return reject(Rejection::not_found);
  return Change{org, now}.record(Org::KeyRevoked{revoke.id}).finish();
}

Org::Standing standing_after(Org::Standing standing, Org::Ruling ruling) {
  using enum Org::Ruling;
  if (ruling == approve) standing.is_approved = true;
  if (ruling == block || ruling == unblock) standing.is_blocked = ruling == block;
  if (ruling == unblock) standing.is_owner_blocked = false;
  if (ruling == dissolve) standing.is_dissolved = true;
  return standing;
}

Org::Decision handle(const Org::State& org, const Org::Rule& rule, TimeMs now) {
  const Org::Standing standing = standing_after(org.standing, rule.ruling);
  if (standing == org.standing) return unchanged();
  Change change{org, now};
  change.record(Org::StandingChanged{standing});
  if (rule.ruling != Org::Ruling::dissolve) return change.finish();
  for (const Org::Member& member : org.members) {
    if (!org.depends_on(member.user)) change.record(Org::MemberRemoved{member.user});
    change.end_grants_of(member.user);
  }
  return change.finish();
}

Org::Decision handle(const Org::State& org, const Org::NoteBlock& note, TimeMs now) {
  const Org::Member* member = org.member(note.user);
  if (!member) return unchanged();
  Change change{org, now};
  if (member->is_blocked != note.is_blocked)
    change.record(Org::MemberSet{{note.user, member->role, member->since, note.is_blocked}});
  Org::Standing standing = org.standing;
  if (org.depends_on(note.user)) standing.is_owner_blocked = note.is_blocked;
  if (standing != org.standing) change.record(Org::StandingChanged{standing});
  return change.finish();
}

Org::Decision handle(const Org::State& org, const Org::Remind&, TimeMs now) {
  return Change{org, now}
      .end_invitations([now](const Org::Invitation& each) { return now >= each.until; })
      .finish();
}

Org::Decision handle(const Org::State& org, const Org::RequireSecondFactor& require, TimeMs now) {
  if (const auto why = why_not_managed(org, require.by)) return reject(*why);
  if (require.is_required == org.needs_second_factor.has_value()) return unchanged();
  return Change{org, now}.record(Org::RequirementSet{require.is_required}).finish();
}

Org::Decision handle(const Org::State& org, const Org::Distrust& distrust, TimeMs now) {
  Change change{org, now};
  change.end_invitations([&](const Org::Invitation& each) { return each.by == distrust.user; });
  if (!distrust.has_changed_hands) return change.finish();
  change.end_grants_of(distrust.user);
  for (const Org::Member& member : org.members)
    if (org.seller == distrust.user && member.user != distrust.user)
      change.record(Org::MemberRemoved{member.user}).end_grants_of(member.user);
  return change.finish();
}

Org::Decision handle(const Org::State& org, const Org::GiveBack& give, TimeMs now) {
  if (org.standing.is_dissolved) return reject(Rejection::not_found);
  if (org.is_personal && give.user != org.seller) return reject(Rejection::last_owner);  // G1
  Change change{org, now};
  const Org::Member* known = org.member(give.user);
  if (!known || known->role != MemberRole::owner)
    change.record(Org::MemberSet{{give.user, MemberRole::owner, known ? known->since : now}});
  for (const Org::Member& member : org.members) {
    if (member.role == MemberRole::owner && member.user != give.user)
      change.record(Org::MemberRemoved{member.user});
    change.end_grants_of(member.user);
  }
  Org::Standing standing = org.standing;
  if (std::exchange(standing.is_owner_blocked, false))
    change.record(Org::StandingChanged{standing});
  return change.finish();
}

void fold(Org::State& org, const Org::RequirementSet& event) {
  org.needs_second_factor.reset();
  if (event.needs_second_factor) org.needs_second_factor = true;
}
void fold(Org::State& org, const Org::Founded& event) {
  org.seller = event.seller;
  org.name = event.name;
  org.created_at = event.at;
}
void fold(Org::State& org, const Org::Renamed& event) {
  org.name = event.name;
  org.standing.is_approved = false;
}
void fold(Org::State& org, const Org::MemberSet& event) {
  const auto known = std::ranges::find(org.members, event.member.user, &Org::Member::user);
  (known == org.members.end() ? org.members.emplace_back() : *known) = event.member;
  org.is_personal = org.is_personal || event.member.user == org.seller;
}
void fold(Org::State& org, const Org::MemberRemoved& event) {
  std::erase_if(org.members, [&](const Org::Member& each) { return each.user == event.user; });
}
void fold(Org::State& org, const Org::Invited& event) {
  org.invitations.push_back(event.invitation);
  org.invited_at.push_back(event.invitation.until - Org::invitation_ms);
  if (org.invited_at.size() > Org::invitations_per_day_max)
    org.invited_at.erase(org.invited_at.begin());
}
void fold(Org::State& org, const Org::InvitationEnded& event) {
  std::erase_if(org.invitations, [&](const Org::Invitation& each) { return each.id == event.id; });
}
void fold(Org::State& org, const Org::AddressSet& event) {
  for (Org::Invitation& each : org.invitations)
    if (each.id == event.invitation) each.email = event.email;
}
void fold(Org::State& org, const Org::AddressesErased&) {
  for (Org::Invitation& each : org.invitations) each.email.clear();
}
void fold(Org::State& org, const Org::KeyAdded& event) { org.keys.push_back(event.key); }
void fold(Org::State& org, const Org::KeyRevoked& event) {
  std::erase_if(org.keys, [&](const Org::ApiKey& each) { return each.id == event.id; });
}
void fold(Org::State& org, const Org::StandingChanged& event) { org.standing = event.standing; }

}  // namespace
}  // namespace organisation_rules

const Organisation::Member* Organisation::State::member(const UserId& user) const {
  const auto found = std::ranges::find(members, user, &Member::user);
  return found == members.end() ? nullptr : &*found;
}

const Organisation::Invitation* Organisation::State::invitation(const InvitationId& id) const {
  const auto found = std::ranges::find(invitations, id, &Invitation::id);
  return found == invitations.end() ? nullptr : &*found;
}

bool Organisation::State::has_blocked(const UserId& user) const {
  const Member* found = member(user);
  return found && found->is_blocked;
}

bool Organisation::State::depends_on(const UserId& user) const {
  if (is_personal) return user == seller;
  const Member* own = member(user);
  return own && own->role == MemberRole::owner &&
         std::ranges::none_of(members, [&](const Member& other) {
           return other.user != user && other.role == MemberRole::owner && !other.is_blocked;
         });
}

Organisation::Decision Organisation::decide(const State* state, const Command& command,
                                            TimeMs now) {
  if (state)
    return std::visit(
        [&](const auto& each) { return organisation_rules::handle(*state, each, now); }, command);
  const auto* found = std::get_if<Found>(&command);
  if (!found) return reject(Rejection::not_found);
  return Accepted<Event, Effect>{{Founded{found->seller, found->name, now},
                                  MemberSet{{found->founder, MemberRole::owner, now}}},
                                 {}};
}

Organisation::State Organisation::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  std::visit([&](const auto& each) { organisation_rules::fold(next, each); }, event);
  return next;
}

std::vector<Reminder> Organisation::reminders(const State& state) {
  if (state.invitations.empty()) return {};
  return {{ReminderName::invitation, state.invitations.front().until}};
}

}  // namespace usher
