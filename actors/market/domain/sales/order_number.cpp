#include "actors/market/domain/sales/order_number.hpp"

#include <format>

namespace usher {
namespace {

constexpr std::size_t order_number_digits = 10;
constexpr std::uint32_t fractions_per_second = 10'000;

}  // namespace

OrderNumber OrderNumber::of(const OrderId& order) {
  const auto& bytes = order.bytes();
  const auto microseconds =
      static_cast<std::uint32_t>(bytes[6] << 12 | bytes[7] << 4 | bytes[8] >> 4);
  return {static_cast<std::uint32_t>(order.made_at() / 1000 % period_s),
          microseconds / 100 % fractions_per_second};
}

std::optional<OrderNumber> OrderNumber::parse(std::string_view text) {
  std::uint64_t value = 0;
  std::size_t digits = 0;
  if (text.size() > 4 && (text.starts_with("RF") || text.starts_with("rf"))) text.remove_prefix(4);
  while (!text.empty()) {
    std::size_t length = 1;
    if (text.starts_with("\u00a0")) {
      length = 2;
    } else if (text.starts_with("\u2011") || text.starts_with("\u2013")) {
      length = 3;  // the dashes that mail programs put in place of a hyphen
    } else if (text.front() >= '0' && text.front() <= '9' && ++digits <= order_number_digits) {
      value = value * 10 + static_cast<std::uint64_t>(text.front() - '0');
    } else if (std::string_view{" -.#"}.find(text.front()) == std::string_view::npos) {
      return std::nullopt;
    }
    text.remove_prefix(length);
  }
  if (digits != order_number_digits) return std::nullopt;
  return OrderNumber{static_cast<std::uint32_t>(value / fractions_per_second),
                     static_cast<std::uint32_t>(value % fractions_per_second)};
}

std::string OrderNumber::text() const {
  std::string digits = std::format(
      "{:0{}}", std::uint64_t{second} * fractions_per_second + fraction, order_number_digits);
  return digits.insert(order_number_digits / 2, 1, '-');
}

}  // namespace usher
