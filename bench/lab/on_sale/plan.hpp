// The arrivals of the seated on-sale (docs/lab/on-sale.md). They depend only on the settings that
// describe the crowd, so every strategy meets the same parties at the same times.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

namespace usher::lab::on_sale {

inline constexpr std::uint32_t seats_per_row = 20;

using Seats = std::uint32_t;       // of one row: bit i is seat i
using PartyIndex = std::uint32_t;  // in order of arrival
using Nanoseconds = std::int64_t;

struct Settings {
  double rate = 20'000;  // parties per second, in all shows together
  double seconds = 2;
  std::uint32_t shows = 1;
  std::uint64_t seed = 1;
  std::uint32_t threads = 2;
  Nanoseconds work_ns = 10'000;  // of each decision
  bool is_durable = false;
  // Further parties wait outside, and their latency keeps growing.
  std::uint32_t in_flight_max = 4'096;
  // The run stops as overloaded when a party has waited outside for this long.
  Nanoseconds lag_ns_max = 250'000'000;
};

// It wants all of these adjacent seats, or none.
struct Party {
  Nanoseconds due_ns = 0;  // since the sale opened
  std::uint32_t show = 0;
  std::uint32_t row = 0;
  Seats seats = 0;
  bool operator==(const Party&) const = default;
};

struct Plan {
  Settings settings;
  std::vector<Party> parties = {};
  std::uint32_t rows = 0;  // of each show

  [[nodiscard]] std::size_t all_rows() const { return std::size_t{settings.shows} * rows; }
  // Numbers the rows of all shows, one show after the other.
  [[nodiscard]] std::size_t row_of(const Party& party) const {
    return std::size_t{party.show} * rows + party.row;
  }
};

inline constexpr std::uint32_t any_rows = std::numeric_limits<std::uint32_t>::max();

// The halls are as large as the crowd needs. If that exceeds `rows_max`, the plan ends early.
[[nodiscard]] Plan draw_plan(const Settings& settings, std::uint32_t rows_max = any_rows);

}  // namespace usher::lab::on_sale
