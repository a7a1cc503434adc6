// What a caller is to a seller. A role is read for every request, so a removal counts at once. A
// user who acts for their own id needs no read. Other features need no Organisation type for this.
#pragma once

#include <string>
#include <string_view>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Rejected as second_factor_missing unless the caller's account has one. Every session of such an
// account began with a code.
Task<> require_second_factor(Invocation call);

// The caller, with the role that they have at this seller, if any. A member is rejected if the
// organisation is blocked, or requires a second factor that the member lacks.
Task<Principal> caller_at(Invocation call, UserId seller);
// Likewise, if may() then allows the action. A member is rejected as role_forbids, or as
// organisation_blocked, and anybody else as not_owner.
Task<Principal> authorise(Invocation call, Action action, UserId seller);
[[nodiscard]] std::unexpected<Refusal> refusal_for(const Principal& caller, const UserId& seller);

// `key` is JWT_KEY. Its signature only admits a large upload, before the organisation is read.
[[nodiscard]] std::string api_key_token(std::string_view key, const UserId& seller,
                                        std::string_view secret);
[[nodiscard]] bool was_issued_as_api_key(std::string_view key, std::string_view token);
[[nodiscard]] std::string api_key_digest(std::string_view token);
[[nodiscard]] bool is_api_key(std::string_view token);  // by its form
// Rejected as not_owner if the key is unknown or revoked.
Task<Principal> holder_of_api_key(Invocation call, std::string token);

// With ShopRules::sellers_need_approval, rejected as seller_not_approved unless the operator has
// approved the seller, and `organizer` is empty or the approved name. A venue may name any.
Task<> require_approval(Invocation call, UserId seller, std::string organizer);
[[nodiscard]] std::unexpected<Refusal> not_the_venue();
// Empty if the seller has no name.
Task<std::string> name_of_seller(Invocation call, UserId seller);

enum class SellerStatus { active, blocked, closed };
// Of an organisation, or else of the account. A seller without either is active.
Task<SellerStatus> status_of_seller(Invocation call, UserId seller);

}  // namespace usher
