// Where a buyer transfers money, and the reference that tells the seller which order it pays.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/ids.hpp"

namespace usher {

struct BankAccount {
  std::string holder;
  std::string iban;  // in capitals, without blanks
  std::string bic;   // may be empty
  bool operator==(const BankAccount&) const = default;
};

// These ignore blanks and letter case. nullopt: the form or the check digits are wrong.
[[nodiscard]] std::optional<std::string> parse_iban(std::string_view text);
[[nodiscard]] std::optional<std::string> parse_bic(std::string_view text);

// The order's number as a creditor reference (ISO 11649), such as "RF894821390571".
[[nodiscard]] std::string payment_reference(const OrderId& order);
// An IBAN or a reference as it is printed: "RF89 4821 3905 71".
[[nodiscard]] std::string in_groups_of_four(std::string_view text);

}  // namespace usher
