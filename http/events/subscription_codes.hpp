// The codes of errors about subscriptions and service tokens, beside the shop's other ones
// (error_codes.hpp, whose words hold here).
#pragma once

#include "http/front/error_codes.hpp"

namespace usher::http::code {

inline constexpr ErrorCode invalid_subscription{"invalid_subscription"};
inline constexpr ErrorCode invalid_grant{"invalid_grant"};
inline constexpr ErrorCode scope_missing{"scope_missing"};
inline constexpr ErrorCode too_many_subscriptions{"too_many_subscriptions"};
inline constexpr ErrorCode subscription_differs{"subscription_differs"};
inline constexpr ErrorCode lease_ended{"lease_ended"};

}  // namespace usher::http::code
