#include "actors/market/organisations/organisation_hosting.hpp"

#include "actors/market/core/answers.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/outbox/mail_batch.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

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
                                  const Organisation::State*,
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
