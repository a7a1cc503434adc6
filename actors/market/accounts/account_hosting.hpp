// How the runtime hosts accounts and audit entries.
#pragma once

#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Account> : HostedPlainly<Account> {
  // The second sign-up of an account is refused.
  static bool is_repeatable(const Account::Command& command);
  // Queues its mail.
  static void attach(const AttachContext& context, const Email&, const Account::State*,
                     const std::vector<Account::Event>& events, const Account::State& after,
                     Derived& out);
};

template <>
struct Hosted<AuditEntry> : HostedPlainly<AuditEntry> {
  static std::vector<ViewRow> rows(const AuditId& id, const AuditEntry::State& entry);
};

}  // namespace usher
