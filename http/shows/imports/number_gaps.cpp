#include "http/shows/imports/number_gaps.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <cstdlib>

namespace usher::http {
namespace number_gaps {
namespace {

std::optional<std::uint32_t> whole_number(std::string_view text) {
  std::uint32_t value = 0;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, value);
  return read.ec == std::errc{} && read.ptr == end ? std::optional{value} : std::nullopt;
}

// "L12a" has the prefix "L" and the value 12.
struct Number {
  std::string_view prefix;
  std::int64_t value = 0;
};

std::optional<Number> number_of(std::string_view label) {
  constexpr std::string_view digits = "0123456789";
  label = label.substr(0, label.find_last_of(digits) + 1);
  const std::size_t start = label.find_last_not_of(digits) + 1;
  const auto value = whole_number(label.substr(start));
  if (!value) return std::nullopt;
  return Number{label.substr(0, start), *value};
}

class RowNumbers {
 public:
  RowNumbers(const SeatPlan& plan, const SeatPlan::Row& row)
      : steps_(row.count + 1), changes_prefix_(row.count) {
    for (std::size_t i = 0; i < row.count; ++i) {
      const SeatPlan::Seat& seat = plan.seats[row.first + i];
      const auto number = number_of(seat.label);
      const auto previous =
          seat.joins_previous ? number_of(plan.seats[row.first + i - 1].label) : std::nullopt;
      values_.push_back(number ? number->value : -1);
      if (!number || !previous) continue;
      steps_[i] = number->value - previous->value;
      changes_prefix_[i] = number->prefix != previous->prefix;
    }
    sorted_ = values_;
    std::sort(sorted_.begin(), sorted_.end());
    counts_by_one_ = count_steps(1) + count_steps(-1) > count_steps(2) + count_steps(-2);
    is_regular_ = row.count > 2 && count_steps(steps_[1]) == row.count - 1;
  }

  // Between the seats i - 1 and i.
  [[nodiscard]] bool has_gap(std::size_t i, bool has_positions) const {
    // L1, L2, R1, R2 is in two pieces, but 4, W5, 6 is not.
    const bool goes_on = std::abs(steps_[i]) == 1 && steps_[i - 1] != -steps_[i];
    if (changes_prefix_[i]) return !has_positions && !goes_on;
    return is_jump(i) && (!has_positions || lacks_numbers_between(i));
  }

 private:
  [[nodiscard]] std::size_t count_steps(std::int64_t step) const {
    return static_cast<std::size_t>(std::count(steps_.begin(), steps_.end(), step));
  }

  [[nodiscard]] bool is_jump(std::size_t i) const {
    const std::int64_t before = steps_[i - 1], step = steps_[i], after = steps_[i + 1];
    if (std::abs(step) <= 1 || is_regular_) return false;
    // Odd or even numbers, unless one seat is missing from 1, 2, 4, 5.
    if (std::abs(step) == 2)
      return counts_by_one_ && before != step && after != step &&
             (before == step / 2 || after == step / 2);
    // The odd and the even half meet, and one has a seat more: 5, 7, 9, 6, 4.
    return std::abs(step) != 3 || std::abs(before) != 2 || after != -before;
  }

  [[nodiscard]] bool lacks_numbers_between(std::size_t i) const {
    const auto [low, high] = std::minmax(values_[i - 1], values_[i]);
    return *std::upper_bound(sorted_.begin(), sorted_.end(), low) == high;
  }

  std::vector<std::int64_t> values_;  // -1 for a seat without a number
  std::vector<std::int64_t> sorted_;
  std::vector<std::int64_t>
      steps_;  // from the previous seat; 0 unless they are numbered neighbours
  std::vector<bool> changes_prefix_;
  bool counts_by_one_ = false;
  bool is_regular_ = false;  // as in 10, 20, 30
};

}  // namespace
}  // namespace number_gaps

std::vector<SeatIndex> find_number_gaps(const SeatPlan& plan, bool has_positions) {
  std::vector<SeatIndex> gaps;
  for (const SeatPlan::Row& row : plan.rows) {
    const number_gaps::RowNumbers numbers{plan, row};
    for (SeatIndex i = 1; i < row.count; ++i)
      if (numbers.has_gap(i, has_positions)) gaps.push_back(row.first + i);
  }
  return gaps;
}

std::optional<AisleChoice> read_aisle_choice(std::string_view text) {
  AisleChoice choice{text == "all"};
  if (choice.is_all || text.empty()) return choice;
  for (std::size_t start = 0; start <= text.size();) {
    const std::size_t end = std::min(text.find(',', start), text.size());
    const auto gap = number_gaps::whole_number(text.substr(start, end - start));
    if (!gap || choice.gaps.size() == AisleChoice::listed_max) return std::nullopt;
    choice.gaps.push_back(*gap);
    start = end + 1;
  }
  std::sort(choice.gaps.begin(), choice.gaps.end());
  return choice;
}

}  // namespace usher::http
