// Prices in sentences, as people write them.
#pragma once

#include <string>

#include "actors/market/domain/money.hpp"

namespace usher {

// "0.50", and "20".
[[nodiscard]] inline std::string price_text(Money price, const Currency& currency) {
  std::string text = to_decimal(price, currency);
  const auto point = text.find('.');
  if (point != std::string::npos)
    text.resize(point + 1 + static_cast<std::size_t>(currency.decimals), '0');
  return text;
}

// "12.50 EUR"
[[nodiscard]] inline std::string amount_with_currency(Money amount, const Currency& currency) {
  std::string text = price_text(amount, currency);
  if (currency.decimals > 0 && text.find('.') == std::string::npos)
    text.append(".").append(static_cast<std::size_t>(currency.decimals), '0');
  text += ' ';
  for (const char letter : currency.code) text += static_cast<char>(letter - 'a' + 'A');
  return text;
}

}  // namespace usher
