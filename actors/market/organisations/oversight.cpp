#include "actors/market/organisations/oversight.hpp"

#include <utility>
#include <vector>

#include "actors/market/accounts/audit_log.hpp"
#include "actors/market/organisations/founding.hpp"
#include "actors/market/outbox/mail_outbox.hpp"

namespace usher {

Task<> log_action(Invocation call, MemberAction action, std::string target,
                  std::optional<OnceKey> key) {
  const Slot slot = OrganisationId::parse(action.seller.text).value().slot();
  const MadeOnce once{std::move(key), call.deadline()};
  const auto claimed =
      co_await claim(call.market, once, call.market.ids.new_order_id(slot).bytes());
  const AuditId id{claimed.id};
  const AuditEntry::Command record = AuditEntry::Record{
      {AuditAction::by_member, std::move(target), {}, {}, call.market.now(), std::move(action)}};
  co_await call.market.ask<AuditEntry>(id, record, call.ask_options());
  co_return {};
}

Task<> notify_owners(Invocation call, OwnerNotice notice) {
  const auto record = co_await attempt(read_organisation(call, notice.seller));
  if (!record && !is(record.error(), Rejection::not_found))
    co_return std::unexpected{record.error()};
  std::vector<Organisation::Member> members(1, {notice.seller, MemberRole::owner});
  if (record) members = record->state->members;
  const Slot slot = OrganisationId::parse(notice.seller.text).value_or(OrganisationId{}).slot();
  for (const Organisation::Member& member : members) {
    if (member.role != MemberRole::owner) continue;
    const Mail::Command queue = Mail::Queue{{.kind = MailKind::organisation_notice,
                                             .to = member.user,
                                             .title = record ? record->state->name : "",
                                             .notice = notice}};
    const MailId id{call.market.ids.new_order_id(slot).bytes()};
    co_await call.market.outbox.ask(id, queue, call.ask_options());
  }
  co_return {};
}

Task<> distrust_member(Invocation call, UserId user, bool has_changed_hands) {
  const auto all = co_await organisations_of(call, user);
  const Organisation::Command distrust = Organisation::Distrust{user, has_changed_hands};
  for (const OrganisationRow& row : all)
    co_await change_organisation(call, row.state.seller, distrust);
  co_return {};
}

}  // namespace usher
