// Commands and reads of accounts.
#pragma once

#include <memory>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/accounts/account.hpp"

namespace usher {

class RemoteQueries;

using AccountRow = AggregateRow<Account>;

class AccountService {
 public:
  virtual ~AccountService() = default;

  virtual void ask(Email id, Account::Command command, AskOptions options,
                   Callback<Seen<Account>> done) = 0;
  virtual void get(Email id, TimeMs deadline, Callback<Seen<Account>> done) = 0;
  // May miss writes of the last `lag_ms_max`, and usually activates no actor.
  virtual void get_recent(Email id, DurationMs lag_ms_max, TimeMs deadline,
                          Callback<Seen<Account>> done) = 0;
  // Also finds a closed account. It scans the account names of one shard, so it is not for hot
  // paths.
  virtual void account_of(UserId user, Callback<AccountRow> done) = 0;
};

[[nodiscard]] std::unique_ptr<AccountService> make_account_service(RemoteQueries& queries);

}  // namespace usher
