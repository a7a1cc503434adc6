// Commands and reads of accounts.
#pragma once

#include <memory>
#include <optional>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/accounts/account.hpp"

namespace usher {

class RemoteQueries;

using AccountRow = AggregateRow<Account>;

// Normalised. Empty for a closed account that is named by its id.
[[nodiscard]] inline Email address_of(const AccountRow& account) {
  return {account.id.id() ? account.state.address.value_or("") : account.id.text};
}

// Of the accounts that are named by their id.
struct AddressHolder {
  std::optional<AccountRow> account;  // the open one with the address
  std::uint64_t accounts_in_slot = 0;
};

class AccountService {
 public:
  virtual ~AccountService() = default;

  virtual void ask(AccountKey id, Account::Command command, AskOptions options,
                   Callback<Seen<Account>> done) = 0;
  virtual void get(AccountKey id, TimeMs deadline, Callback<Seen<Account>> done) = 0;
  // May miss writes of the last `lag_ms_max`, and usually activates no actor.
  virtual void get_recent(AccountKey id, DurationMs lag_ms_max, TimeMs deadline,
                          Callback<Seen<Account>> done) = 0;
  // Also finds a closed account. For one that is named by its address, or an unknown user, it scans
  // the account names of one shard.
  virtual void account_of(UserId user, Callback<AccountRow> done) = 0;
  // Reads the accounts of the address's slot. Use find_account() of registration.hpp instead.
  virtual void holder_of(Email address, Callback<AddressHolder> done) = 0;
};

[[nodiscard]] std::unique_ptr<AccountService> make_account_service(RemoteQueries& queries);

}  // namespace usher
