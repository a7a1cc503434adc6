// How an organisation's owners learn what is done in its name.
#pragma once

#include <optional>
#include <string>

#include "actors/market/core/once.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// The seller must have an organisation's record. `target` is an id, or empty. Calls with the same
// `key` write one entry.
Task<> log_action(Invocation call, MemberAction action, std::string target,
                  std::optional<OnceKey> key = {});

// For what changes no organisation's record, whose own changes are mailed with their commit.
Task<> notify_owners(Invocation call, OwnerNotice notice);

// Sends Organisation::Distrust to each organisation of the user.
Task<> distrust_member(Invocation call, UserId user, bool has_changed_hands);

}  // namespace usher
