// Who a buyer is, as far as an account does not say. An order keeps it in erasable events.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/ids.hpp"

namespace usher {

// Each field may be empty.
struct Contact {
  std::string name = {};
  std::string address = {};  // postal, for the invoice; it may have several lines
  std::string tax_id = {};
  std::string email = {};  // only of a guest
  bool operator==(const Contact&) const = default;
};

// A buyer without an account is a guest, who is named after the order.
inline constexpr std::string_view guest_prefix = "guest:";

[[nodiscard]] inline UserId guest_of(const OrderId& order) {
  return {std::string{guest_prefix} + order.hex()};
}
[[nodiscard]] inline std::optional<OrderId> order_of_guest(const UserId& user) {
  if (!user.text.starts_with(guest_prefix)) return std::nullopt;
  return OrderId::parse(std::string_view{user.text}.substr(guest_prefix.size()));
}

}  // namespace usher
