#include "actors/market/accounts/customer_hosting.hpp"

#include "actors/market/core/hosting.hpp"
#include "actors/market/outbox/mail_batch.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Mail>::rows(const MailId& id, const Mail::State& mail) {
  if (mail.outcome) return {};
  ByteWriter key;
  key.raw(outbox_lane(is_urgent(mail.request.kind))).sorted_i64(mail.due);
  put(key, id);
  return {{views::outbox, key.take()}};
}

std::vector<ViewRow> Hosted<AuditEntry>::rows(const AuditId& id, const AuditEntry::State&) {
  ByteWriter key;
  put(key, id.by_time());
  return {{views::audit_log, key.take()}};
}

void Hosted<Account>::attach(const AttachContext& context, const Email&, const Account::State*,
                             const std::vector<Account::Event>& events, const Account::State& after,
                             Derived& out) {
  constexpr DurationMs confirmation_link_ms = 7 * 86'400'000;
  // So whoever uses up an address's requests still leaves its owner a valid link.
  constexpr DurationMs reset_link_ms = Account::links_window_ms;
  MailBatch mail{context, out};
  for (const Account::Event& event : events) {
    const auto is = [updated = std::get_if<Account::Updated>(&event)](Account::Change change) {
      return updated && updated->change == change;
    };
    if (std::holds_alternative<Account::SignedUp>(event) ||
        is(Account::Change::request_confirmation))
      mail.add({.kind = MailKind::confirm_address,
                .to = after.user,
                .until = context.now + confirmation_link_ms});
    if (is(Account::Change::request_reset))
      mail.add({.kind = MailKind::reset_password,
                .to = after.user,
                .until = context.now + reset_link_ms});
    if (is(Account::Change::set_password))
      mail.add({.kind = MailKind::password_changed, .to = after.user});
  }
}

}  // namespace usher
