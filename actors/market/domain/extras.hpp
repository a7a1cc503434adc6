// What a show sells besides tickets. An extra is a category whose places admit nobody, so it is
// held, sold and refunded by the same rules as a ticket.
#pragma once

#include <cstdint>
#include <optional>

#include "actors/market/domain/ids.hpp"

namespace usher {

struct ExtraTerms {
  bool is_donation = false;  // the buyer chooses its amount, and it is never discounted or taxed
  // In a category, nullopt stands for the show's rate. In an order, it stands for no tax.
  std::optional<std::uint64_t> tax_rate = {};
  bool operator==(const ExtraTerms&) const = default;
};

// The places of a show's extras are numbered from here, above those of its tickets.
inline constexpr std::uint64_t first_extra_place = std::uint64_t{1} << 18U;

// Only for an ID that belongs to a show.
[[nodiscard]] inline bool is_extra(const TicketId& id) {
  const auto& bytes = id.bytes();
  return ((bytes[9] & 0x0FU) << 16U | unsigned{bytes[10]} << 8U | bytes[11]) > first_extra_place;
}

}  // namespace usher
