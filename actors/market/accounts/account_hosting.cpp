#include "actors/market/accounts/account_hosting.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/outbox/mail_batch.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

std::vector<ViewRow> Hosted<AuditEntry>::rows(const AuditId& id, const AuditEntry::State&) {
  ByteWriter key;
  put(key, id.by_time());
  return {{View::audit_log, key.take()}};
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

bool Hosted<Account>::is_repeatable(const Account::Command& command) {
  return std::holds_alternative<Account::SignOut>(command);
}

template struct Compiled<Account>;
template struct Compiled<AuditEntry>;

}  // namespace usher
