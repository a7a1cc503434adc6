// Closing an account. Its sessions end at once, and its address is erased when no ticket needs it.
#pragma once

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Ends the account's resales, withdraws its listings and leaves its waiting lists first, so an
// interrupted call can be repeated. Rejections: account_in_use while other people depend on the
// account, and not_owner if its password has changed since `account` was read. After `grace_ms`, a
// reminder calls finish_closing() until that succeeds.
Task<Seen<Account>> close_account(Invocation call, AccountRow account, DurationMs grace_ms);

// For the operator. Stops what the account's last requests have started, and erases its address.
// Rejected as account_in_use while a payment is in flight or a ticket has yet to be mailed. Call it
// within the grace period only if no node accepts the account's sessions any more.
Task<Seen<Account>> finish_closing(Invocation call, AccountKey key);

// Tells the order whether the holder of a ticket that came back has closed the account.
Task<Seen<Order>> check_holder(Invocation call, OrderId order, UserId holder);

}  // namespace usher
