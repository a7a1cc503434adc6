// Commands and reads of accounts.
#pragma once

#include <memory>
#include <optional>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/runtime/tasks/task.hpp"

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

  virtual Task<Seen<Account>> ask(AccountKey id, Account::Command command, AskOptions options) = 0;
  virtual Task<Seen<Account>> get(AccountKey id, TimeMs deadline) = 0;
  // May miss writes of the last `lag_ms_max`, and usually activates no actor.
  virtual Task<Seen<Account>> get_recent(AccountKey id, DurationMs lag_ms_max, TimeMs deadline) = 0;
  // Also finds a closed account. For one that is named by its address, or an unknown user, it scans
  // the account names of one shard.
  virtual Task<AccountRow> account_of(UserId user) = 0;
  // Reads the accounts of the address's slot. Use find_account() of registration.hpp instead.
  virtual Task<AddressHolder> holder_of(Email address) = 0;
};

[[nodiscard]] std::unique_ptr<AccountService> make_account_service(RemoteQueries& queries);

}  // namespace usher
