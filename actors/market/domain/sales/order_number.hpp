// An order's short number, such as "48213-90571", which a buyer can read out on the phone.
//
// It is derived from the time in the order's ID, so it needs no counter and older orders have one
// too. Two orders can rarely share a number. It is no secret, and gives no access to anything.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/ids.hpp"

namespace usher {

struct OrderNumber {
  static constexpr std::uint32_t period_s = 1'000'000;

  std::uint32_t second = 0;    // of the Unix time, modulo period_s
  std::uint32_t fraction = 0;  // of that second, in ten-thousandths
  bool operator==(const OrderNumber&) const = default;

  [[nodiscard]] static OrderNumber of(const OrderId& order);
  // Accepts ten digits, also as a payment reference. Spaces, dashes, dots and "#" are ignored.
  [[nodiscard]] static std::optional<OrderNumber> parse(std::string_view text);
  [[nodiscard]] std::string text() const;
};

}  // namespace usher
