// Prices in sentences, as people write them.
#pragma once

#include <string>

#include "actors/market/domain/money.hpp"
#include "base/phrase.hpp"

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

// The same for a message, where the reader's language chooses the decimal separator.
[[nodiscard]] inline Phrase price_phrase(Money price, const Currency& currency) {
  const std::string text = price_text(price, currency);
  const auto point = text.find('.');
  if (point == std::string::npos) return phrase("{0}", text);
  return phrase("{0}.{1}", text.substr(0, point), text.substr(point + 1));
}

}  // namespace usher
