// Whose allowance a caller uses (docs/reference/allowances.md).
#pragma once

#include <cstdint>

#include "actors/market/domain/ids.hpp"

namespace usher {

struct CallerStanding {
  enum class Kind : std::uint8_t {
    unjudged,  // the shop has no limits on buyers
    unproved,  // a visitor, a guest or an unconfirmed account
    proved,    // an account with a confirmed address
  };
  Kind kind = Kind::unjudged;
  UserId pool;   // a keyed hash of the network if unproved, and of the mailbox if proved
  UserId payer;  // the account or the visitor whose earlier payment also counts as proof

  [[nodiscard]] bool is_unproved() const { return kind == Kind::unproved; }
  [[nodiscard]] bool is_proved() const { return kind == Kind::proved; }
};

}  // namespace usher
