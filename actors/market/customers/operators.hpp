// The accounts that operate the shop.
#pragma once

#include <string>
#include <vector>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Oldest first. Some may be blocked or closed.
Task<std::vector<AccountRow>> operator_accounts(Invocation call);

// Rejected as not_owner unless the account is an operator's, and as second_factor_missing if it has
// no second factor. Every session of an account that has one began with a code.
Task<> require_operator(Invocation call, Account::State account);

// With `must_be_first`, rejected as already_exists if the shop has another operator.
Task<> add_operator(Invocation call, UserId user, bool must_be_first);
Task<> remove_operator(Invocation call, UserId user);

// Mails a failed item of the health list to every operator. However many nodes report it, each
// operator gets one mail for the item on one day. Rejected as not_found if there is no operator.
Task<> mail_health_failure(Invocation call, std::string item, std::string text);
// Tells all operators, and the account that was added or removed.
Task<> mail_operator_change(Invocation call, MailKind kind, UserId concerned);

}  // namespace usher
