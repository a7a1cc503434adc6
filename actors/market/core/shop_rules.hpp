// The limits that an operator sets on accounts. Only the course's profile has zero, for no limit.
#pragma once

#include <cstddef>
#include <optional>

#include "actors/market/domain/sales/card_cost.hpp"
#include "base/ids.hpp"

namespace usher {

struct ShopRules {
  std::size_t unpaid_places_max = 0;
  std::size_t repeated_holds_max = 0;  // orders that ended unpaid within the window
  DurationMs repeat_window_ms = 86'400'000;
  std::size_t shows_per_account_max = 0;  // drafts and upcoming shows
  bool sellers_need_approval = false;
  std::size_t guest_places_max = 100;  // unpaid, per network address; 0: no guest checkout
  bool can_prove = false;              // the shop sends mail
  // After the show; 0: until the buyer is erased.
  DurationMs answers_kept_ms = DurationMs{365} * 86'400'000;
  bool is_venue = false;  // only operators found organisations; it implies sellers_need_approval
  std::optional<CardCost> resale_cost = {};  // if the gateway charges fees

  [[nodiscard]] bool limits_holds() const {
    return unpaid_places_max != 0 || repeated_holds_max != 0;
  }
  bool operator==(const ShopRules&) const = default;
};

}  // namespace usher
