// Finding the account of an address, and opening one. An address has at most one open account.
#pragma once

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Rejected as not_found unless an open account has the address.
Task<AccountRow> find_account(Invocation call, Email address);

// The user's id must have the slot of the address. Rejected as email_in_use if that is taken.
Task<Seen<Account>> open_account(Invocation call, Email address, Account::SignUp sign_up);

// The keys that a user's account may have, the most likely first.
[[nodiscard]] std::vector<AccountKey> keys_of(const UserId& user, const std::vector<Email>& names);

// The caller has proof that the user reads the new address's mail. It ends all sessions.
Task<Seen<Account>> change_address(Invocation call, AccountRow account, Email address,
                                   std::string email);
Task<> close_aliases(Invocation call, Account::State account);

}  // namespace usher
