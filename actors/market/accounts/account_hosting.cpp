#include "actors/market/accounts/account_hosting.hpp"

#include <algorithm>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/outbox/mail_batch.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/outbox.hpp"

namespace usher {

std::vector<ViewRow> Hosted<AuditEntry>::rows(const AuditId& id, const AuditEntry::State& entry) {
  ByteWriter key;
  if (entry.member) key.text(entry.member->seller.text);
  put(key, id.by_time());
  return {{entry.member ? View::organisation_log : View::audit_log, key.take()}};
}

std::string slot_prefix(Slot slot) { return ByteWriter{}.u16(slot).take(); }

// What a sign-up claims (Account::Registration).
static RequestKeyId sign_up_place(Slot slot, std::uint64_t number) {
  const std::string name = ByteWriter{}.u16(slot).raw("signup").u64(number).take();
  RequestKeyId place;
  std::copy_n(name.begin(), place.bytes.size(), place.bytes.begin());
  return place;
}

std::vector<ViewRow> Hosted<Account>::rows(const AccountKey& key, const Account::State&) {
  if (!key.id()) return {};
  return {{View::accounts_by_slot, slot_prefix(slot_of(key)) + key.text}};
}

// The journal refuses the whole append if the claim's stream exists already.
void Hosted<Account>::derive_births(const AccountKey& key, Version, const Account::Event& event,
                                    Derived& out) {
  const auto* signed_up = std::get_if<Account::SignedUp>(&event);
  if (!signed_up || !signed_up->place) return;
  const RequestKeyId place = sign_up_place(slot_of(key), *signed_up->place);
  const RequestKey::Event claimed =
      RequestKey::Claimed{{}, key.id().value_or(OrderId{}).bytes(), signed_up->at};
  out.births.push_back(
      {stream_of(place), 0, {encode(claimed)}, encode_state(RequestKey::evolve(nullptr, claimed))});
}

void Hosted<Account>::attach(const AttachContext& context, const AccountKey&,
                             const Account::State* before,
                             const std::vector<Account::Event>& events, const Account::State& after,
                             Derived& out) {
  constexpr DurationMs confirmation_link_ms = 7 * 86'400'000;
  // So whoever uses up an address's requests still leaves its owner a valid link.
  constexpr DurationMs reset_link_ms = Account::links_window_ms;
  if (after.alias_of) return;
  MailBatch mail{context, out};
  for (const Account::Event& event : events) {
    const auto is = [updated = std::get_if<Account::Updated>(&event)](Account::Change change) {
      return updated && updated->change == change;
    };
    if ((std::holds_alternative<Account::SignedUp>(event) && !after.is_proved) ||
        is(Account::Change::request_confirmation))
      mail.add({.kind = MailKind::confirm_address,
                .to = after.user,
                .until = context.now + confirmation_link_ms});
    if (is(Account::Change::request_reset))
      mail.add({.kind = MailKind::reset_password,
                .to = after.user,
                .until = context.now + reset_link_ms});
    if (is(Account::Change::set_password) && after.has_password())
      mail.add({.kind = MailKind::password_changed, .to = after.user});
  }
  if (!before || after.closed) return;
  const auto secret_of = [](const Account::State& account) {
    return account.second_factor.value_or(SecondFactor{}).sealed_secret;
  };
  if (secret_of(*before) != secret_of(after))
    mail.add({after.second_factor ? MailKind::second_factor_set : MailKind::second_factor_removed,
              after.user});
}

void Hosted<Account>::perform(const Outbox& outbox, const AccountKey& key, const Account::Effect&) {
  static_cast<const MarketGauges&>(outbox.runtime().gauges).check_closing(key);
}

void Hosted<Account>::explain(Refusal& refusal, const Account::State* account,
                              const Account::Command&) {
  if (!is(refusal, Rejection::second_factor_paused)) return;
  const SecondFactor& factor = account->second_factor.value();
  refusal.retry_after_ms = factor.pause_ms(factor.attempted_at);
}

bool Hosted<Account>::is_repeatable(const Account::Command& command) {
  return std::holds_alternative<Account::SignOut>(command);
}

template struct Compiled<Account>;
template struct Compiled<AuditEntry>;

}  // namespace usher
