// The stored form of accounts and audit entries.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"

namespace usher {

using AccountStateV1 = FirstMembers<Account::State, 4>;  // before signing out everywhere
using AccountStateV2 = FirstMembers<Account::State, 5>;  // before confirming, blocking and closing

template <>
struct Earlier<Account::State> : EarlierForms<AccountStateV1, AccountStateV2> {};

// This node may learn of an upgrade after another has sent it an Update, which must not be lost.
static std::uint8_t put_schema(ByteWriter& out, const Account::State& state) {
  if (all_nodes_read_customer_records()) return put_declared_schema(out, state);
  const AccountStateV2 old{
      {state.user, state.email, state.password_hash, state.created_at, state.session_version}};
  if (old.value != state) return put_declared_schema(out, state);
  put(out, old);
  return 2;
}

static auto fields(As<Account::Remind> auto&) { return std::tie(); }
static auto unlisted(As<Account::Remind> auto& x) { return std::tie(x.name); }

USHER_CODEC(Account)

USHER_CODEC(AuditEntry)

}  // namespace usher
