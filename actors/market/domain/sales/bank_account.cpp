#include "actors/market/domain/sales/bank_account.hpp"

#include <algorithm>

#include "actors/market/domain/sales/order_number.hpp"

namespace usher {
namespace bank_rules {
namespace {

bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }
bool is_figure(char c) { return c >= '0' && c <= '9'; }

// Empty if it has anything but letters, digits and blanks.
std::string compact(std::string_view text) {
  std::string kept;
  for (; !text.empty(); text.remove_prefix(1)) {
    const char c = text.front();
    if (text.starts_with("\u00a0"))
      text.remove_prefix(1);
    else if (c >= 'a' && c <= 'z')
      kept += static_cast<char>(c - 'a' + 'A');
    else if (is_capital(c) || is_figure(c))
      kept += c;
    else if (c != ' ')
      return {};
  }
  return kept;
}

// ISO 7064, MOD 97-10. The first four characters count last.
int remainder_of(const std::string& text) {
  int rest = 0;
  for (const char c : text.substr(4) + text.substr(0, 4))
    rest = (is_figure(c) ? rest * 10 + (c - '0') : rest * 100 + (c - 'A' + 10)) % 97;
  return rest;
}

}  // namespace
}  // namespace bank_rules

std::optional<std::string> parse_iban(std::string_view text) {
  using namespace bank_rules;
  constexpr std::size_t length_min = 15, length_max = 34;
  std::string iban = compact(text);
  if (iban.size() < length_min || iban.size() > length_max || !is_capital(iban[0]) ||
      !is_capital(iban[1]) || !is_figure(iban[2]) || !is_figure(iban[3]) || remainder_of(iban) != 1)
    return std::nullopt;
  return iban;
}

std::optional<std::string> parse_bic(std::string_view text) {
  std::string bic = bank_rules::compact(text);
  if ((bic.size() != 8 && bic.size() != 11) ||
      !std::ranges::all_of(bic.substr(4, 2), bank_rules::is_capital))
    return std::nullopt;
  return bic;
}

std::string payment_reference(const OrderId& order) {
  std::string reference = "RF00" + OrderNumber::of(order).text();
  std::erase(reference, '-');
  const int check = 98 - bank_rules::remainder_of(reference);
  reference[2] = static_cast<char>('0' + check / 10);
  reference[3] = static_cast<char>('0' + check % 10);
  return reference;
}

std::string in_groups_of_four(std::string_view text) {
  std::string grouped;
  for (std::size_t at = 0; at < text.size(); at += 4)
    grouped.append(at == 0 ? "" : " ").append(text.substr(at, 4));
  return grouped;
}

}  // namespace usher
