// Who a buyer is, as far as an account does not say. An order keeps it in erasable events.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/ids.hpp"
#include "actors/runtime/model/added_field.hpp"

namespace usher {

// Each field may be empty.
struct Contact {
  std::string name = {};
  std::string address = {};  // postal, for the invoice; it may have several lines
  std::string tax_id = {};
  std::string email = {};                // only of a guest
  AddedField<std::string> country = {};  // of the address: ISO 3166-1 alpha-2, never empty
  bool operator==(const Contact&) const = default;
};

// What an order keeps of a guest who placed it online, also after it has joined an account.
struct OnlineGuest {
  std::string language = {};
  UserId network = {};  // its pool for the limits on unpaid orders; usually its network address
  TimeMs link_at = 0;   // when its link was last replaced
  bool operator==(const OnlineGuest&) const = default;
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

// Before there is an order, a guest queues and asks as a visitor with a random id.
inline constexpr std::string_view visitor_prefix = "visitor:";

[[nodiscard]] inline bool is_visitor(const UserId& user) {
  return user.text.starts_with(visitor_prefix);
}

}  // namespace usher
