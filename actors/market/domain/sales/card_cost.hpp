// What a shop without payouts keeps from a reseller's refund to pay for the new buyer's card
// payment. The gateway returns no fee with that refund, so the shop would otherwise pay twice for
// one ticket.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "actors/market/domain/money.hpp"

namespace usher {

// An upper estimate, because the reseller is told the amount before any buyer's card is known.
struct CardCost {
  static constexpr std::int64_t basis_points = 450;

  Money fixed;            // the gateway's smallest charge, which exceeds its fixed fee
  std::int64_t step = 1;  // of the amounts that it can refund
  bool operator==(const CardCost&) const = default;

  // Rounded up.
  [[nodiscard]] Money of(Money price) const {
    const auto share =
        static_cast<std::int64_t>((__int128_t{price.minor} * basis_points + 9'999) / 10'000);
    return {(share + fixed.minor + step - 1) / step * step};
  }
};

// What the seller keeps of a resale that is paid by a refund: the show's fee, or the cost if
// higher.
[[nodiscard]] inline std::optional<Money> resale_fee(Money price, std::optional<Money> of_show,
                                                     const std::optional<CardCost>& cost) {
  if (!cost || price == Money{}) return of_show;
  return std::max(of_show.value_or(Money{}), std::min(cost->of(price), price));
}

}  // namespace usher
