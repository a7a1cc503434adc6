// The rates at which callers may do things, on one node. docs/reference/allowances.md has the same
// table for operators, and http/core/standing.hpp says who counts as one caller.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>

#include "http/core/options.hpp"
#include "http/front/rate_limit.hpp"

namespace usher::http {

enum class Allowance : std::uint8_t {
  requests,
  sign_ins,
  sign_ups,
  links,
  code_guesses,
  users_code_guesses,
  gift_card_guesses,
  buyers_mails,      // gifts, corrected addresses and repeated confirmations
  guest_addresses,   // that a seller's box office enters; each is sent a mail
  downloads,         // PDFs and exports
  gateway_requests,  // syncs and payout accounts, whose calls share queues with everyone else's
  pictures,          // each stays in the journal
  unapproved_invitations,
  unapproved_bytes,
};

[[nodiscard]] constexpr RateLimit limit_of(Allowance allowance, const RouteOptions& options) {
  switch (allowance) {
    case Allowance::requests:
      return options.requests;
    case Allowance::sign_ins:
      return options.sign_ins;
    case Allowance::sign_ups:
      return options.sign_ups;
    case Allowance::links:
      return options.links;
    case Allowance::code_guesses:
    case Allowance::gift_card_guesses:
      return {.per_second = 1.0 / 10, .burst = 30};
    case Allowance::users_code_guesses:
      return {.per_second = 1.0 / 30, .burst = 10};
    case Allowance::buyers_mails:
      return {.per_second = 1.0 / 60, .burst = 30};
    case Allowance::guest_addresses:
      return {.per_second = 1.0 / 10, .burst = 300};
    case Allowance::downloads:
      return {.per_second = 1, .burst = 30};
    case Allowance::gateway_requests:
      return {.per_second = 1, .burst = 20};
    case Allowance::pictures:
      return {.per_second = 1.0 / 30, .burst = 40};
    case Allowance::unapproved_invitations:
      return options.unapproved_invitations;
    case Allowance::unapproved_bytes:
      break;
  }
  return options.unapproved_bytes;
}

// Any thread. Each allowance remembers at most RouteOptions::rate_limit_clients_max callers.
class Allowances {
 public:
  explicit Allowances(const RouteOptions& options) {
    for (std::size_t i = 0; i <= static_cast<std::size_t>(Allowance::unapproved_bytes); ++i)
      limiters_.emplace_back(limit_of(static_cast<Allowance>(i), options),
                             options.rate_limit_clients_max);
  }

  RateLimiter& operator[](Allowance allowance) {
    return limiters_[static_cast<std::size_t>(allowance)];
  }

 private:
  std::deque<RateLimiter> limiters_;
};

}  // namespace usher::http
