// What a data directory is fixed to besides its shards (Journal's label): the currency of its
// prices. A thousand in it are ten dollars or a thousand yen.
#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "base/currency.hpp"
#include "base/hundredths.hpp"
#include "persistence/journal.hpp"

namespace usher::cli {

inline constexpr std::string_view label_prefix = "currency ";
inline constexpr std::string_view hundredths_suffix = " (payments.hundredths)";

[[nodiscard]] inline std::string label_of(const Currency& currency) {
  return std::string{label_prefix}
      .append(currency.code)
      .append(has_iso_decimals(currency) ? "" : hundredths_suffix);
}

// A directory from before there was a label was written in cents. Null: not one of ours.
[[nodiscard]] inline const Currency* currency_of_label(std::string_view label) {
  if (label.empty()) return &usd;
  if (!label.starts_with(label_prefix)) return nullptr;
  const bool has_suffix = label.ends_with(hundredths_suffix);
  if (has_suffix) label.remove_suffix(hundredths_suffix.size());
  const Currency* currency = find_currency(label.substr(label.find(' ') + 1));
  return currency && has_suffix ? &in_hundredths(*currency) : currency;
}

// Whether the store counts in hundredths although ISO 4217 gives `currency` another unit. Release
// 0.1.0 wrote no label and always counted in hundredths.
[[nodiscard]] inline std::expected<bool, std::string> needs_hundredths(const Store& store,
                                                                       const Currency& currency) {
  if (has_iso_decimals(in_hundredths(currency))) return false;
  const auto shards = Journal::stored_shard_count(store);
  if (!shards) return std::unexpected{shards.error()};
  const auto label = Journal::stored_label(store);
  if (!label) return std::unexpected{label.error()};
  return label->empty() ? shards->has_value() : *label == label_of(in_hundredths(currency));
}

}  // namespace usher::cli
