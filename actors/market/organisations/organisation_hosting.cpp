#include "actors/market/organisations/organisation_hosting.hpp"

#include "actors/market/core/answers.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/outbox/mail_batch.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

namespace owner_notices {
namespace {

// `before` is the organisation before the event's batch.
std::optional<OwnerNotice> notice_of(const Organisation::State& before,
                                     const Organisation::Event& event) {
  using What = OwnerNotice::What;
  const UserId& seller = before.seller;
  if (const auto* invited = std::get_if<Organisation::Invited>(&event))
    return OwnerNotice{seller, What::invited, invited->invitation.role};
  if (const auto* added = std::get_if<Organisation::KeyAdded>(&event))
    return OwnerNotice{seller, What::key_added, added->key.role};
  if (std::holds_alternative<Organisation::MemberRemoved>(event))
    return OwnerNotice{seller, What::removed};
  if (const auto* set = std::get_if<Organisation::RequirementSet>(&event);
      set && !set->needs_second_factor)
    return OwnerNotice{seller, What::second_factor_optional};
  const auto* set = std::get_if<Organisation::MemberSet>(&event);
  if (!set) return std::nullopt;
  const Organisation::Member* known = before.member(set->member.user);
  if (known && known->role == set->member.role) return std::nullopt;
  return OwnerNotice{seller, known ? What::role_changed : What::joined, set->member.role};
}

// A new owner learns of it, and so does every member whom a new rule may lock out.
void tell_members(MailBatch& mail, const Organisation::State& before,
                  const Organisation::State& after) {
  using What = OwnerNotice::What;
  for (const Organisation::Member& member : after.members) {
    const auto tell = [&](What what) {
      mail.add({.kind = MailKind::organisation_notice,
                .to = member.user,
                .title = after.name,
                .notice = OwnerNotice{after.seller, what}});
    };
    const Organisation::Member* known = before.member(member.user);
    if (member.role == MemberRole::owner && (!known || known->role != MemberRole::owner))
      tell(What::ownership_begun);
    if (after.needs_second_factor && !before.needs_second_factor)
      tell(What::second_factor_required);
  }
}

void tell_owners(MailBatch& mail, const Organisation::State& before,
                 const std::vector<Organisation::Event>& events, const Organisation::State& after) {
  for (const Organisation::Member& owner : before.members) {
    if (owner.role != MemberRole::owner) continue;
    MailRequest request{
        .kind = MailKind::organisation_notice, .to = owner.user, .title = after.name};
    const Organisation::Member* still = after.member(owner.user);
    if (!still || still->role != MemberRole::owner) {
      request.notice = OwnerNotice{after.seller, OwnerNotice::What::ownership_ended};
      mail.add(request);
      continue;
    }
    for (const Organisation::Event& event : events) {
      request.notice = notice_of(before, event);
      if (request.notice) mail.add(request);
    }
  }
}

}  // namespace
}  // namespace owner_notices

std::vector<ViewRow> Hosted<Organisation>::rows(const OrganisationId& id,
                                                const Organisation::State& state) {
  const auto bytes = id.by_time();
  const std::string suffix{bytes.begin(), bytes.end()};
  std::vector<ViewRow> rows;
  if (!state.standing.is_dissolved) rows.push_back({View::organisations, suffix});
  for (const Organisation::Member& member : state.members)
    rows.push_back({View::organisations_by_member, owner_prefix(member.user) + suffix});
  return rows;
}

void Hosted<Organisation>::attach(const AttachContext& context, const OrganisationId&,
                                  const Organisation::State* before,
                                  const std::vector<Organisation::Event>& events,
                                  const Organisation::State& after, Derived& out) {
  MailBatch mail{context, out};
  for (const Organisation::Event& event : events)
    if (const auto* invited = std::get_if<Organisation::Invited>(&event))
      mail.add({.kind = MailKind::invitation,
                .to = after.seller,
                .about = invited->invitation.id.hex(),
                .title = after.name,
                .until = invited->invitation.until});
  if (!before || after.standing.is_dissolved) return;
  owner_notices::tell_owners(mail, *before, events, after);
  owner_notices::tell_members(mail, *before, after);
}

void Hosted<Organisation>::explain(Refusal& refusal, const Organisation::State*,
                                   const Organisation::Command& command) {
  if (!is(refusal, Rejection::organisation_limit)) return;
  if (std::holds_alternative<Organisation::AddKey>(command))
    set_message(refusal, phrase("An organisation can have at most {0} API keys. Revoke one first",
                                Organisation::keys_max));
  else
    set_message(refusal, phrase("An organisation can have at most {0} members and open "
                                "invitations, and can invite {1} people a day",
                                Organisation::members_max, Organisation::invitations_per_day_max));
}

template struct Compiled<Organisation>;

}  // namespace usher
