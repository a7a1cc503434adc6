// How the runtime hosts accounts and audit entries.
#pragma once

#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

// The prefix of a slot's rows in View::accounts_by_slot.
[[nodiscard]] std::string slot_prefix(Slot slot);

template <>
struct Hosted<Account> : HostedPlainly<Account> {
  // The second sign-up of an account is refused.
  static bool is_repeatable(const Account::Command& command);
  static std::vector<ViewRow> rows(const AccountKey& key, const Account::State& account);
  // Claims the place of a sign-up (Account::Registration).
  static void derive_births(const AccountKey& key, Version, const Account::Event& event,
                            Derived& out);
  // Queues its mail.
  static void attach(const AttachContext& context, const AccountKey&, const Account::State* before,
                     const std::vector<Account::Event>& events, const Account::State& after,
                     Derived& out);
  static void perform(const Outbox& outbox, const AccountKey& key, const Account::Effect&);
  static void explain(Refusal& refusal, const Account::State* account, const Account::Command&);
};

template <>
struct Hosted<AuditEntry> : HostedPlainly<AuditEntry> {
  static std::vector<ViewRow> rows(const AuditId& id, const AuditEntry::State& entry);
};

}  // namespace usher
