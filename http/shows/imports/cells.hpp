// Names and prices as people type them. Errors continue a sentence that begins with the field.
#pragma once

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/shows/seat_marks.hpp"
#include "base/phrase.hpp"
#include "http/core/validation.hpp"

namespace usher::http {

inline constexpr std::size_t label_bytes_max = 100;
inline constexpr double coordinate_max = 1e9;

// In quotes, and shortened, for a message.
[[nodiscard]] std::string quoted_cell(std::string_view text);

// The name of a section, row, seat or category: normalized, trimmed, and with single spaces.
[[nodiscard]] std::expected<std::string, Phrase> read_label(std::string_view text);

// A plain decimal that is zero or that the gateway can charge.
[[nodiscard]] std::expected<Money, Phrase> read_show_price(std::string_view text,
                                                           const ValidationLimits& limits);
// Likewise with a decimal comma, thousands separators or the shop's currency: "1.234,50 EUR".
[[nodiscard]] std::expected<Money, Phrase> read_price_cell(std::string_view text,
                                                           const ValidationLimits& limits);

// In any letter case. An empty text is an ordinary seat.
[[nodiscard]] std::optional<SeatKind> read_seat_kind(std::string_view text);

[[nodiscard]] std::optional<double> read_coordinate(std::string_view text);

}  // namespace usher::http
