// The stored form of accounts and audit entries.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"

namespace usher {

using AccountStateV1 = FirstMembers<Account::State, 4>;  // before signing out everywhere
using AccountStateV2 = FirstMembers<Account::State, 5>;  // before confirming, blocking and closing

template <>
struct Earlier<Account::State> : EarlierForms<AccountStateV1, AccountStateV2> {};

static auto fields(As<Account::Remind> auto&) { return std::tie(); }
static auto unlisted(As<Account::Remind> auto& x) { return std::tie(x.name); }

USHER_CODEC(Account)

USHER_CODEC(AuditEntry)

}  // namespace usher
