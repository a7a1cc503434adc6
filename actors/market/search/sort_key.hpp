// A ticket's position in the lists of tickets for sale. Pure.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/invariant.hpp"

namespace usher::search {

enum class SortBy : std::uint8_t { price, time, id };
inline constexpr std::array all_sorts{SortBy::price, SortBy::time, SortBy::id};

// The ticket's row key in View::for_sale_by_price: price, creation time, Id::by_time. Without the
// price it is the key in View::for_sale_by_time, so searches and plain lists share their cursors.
class SortKey {
 public:
  SortKey() = default;
  explicit SortKey(std::string_view row_key) {
    INVARIANT(row_key.size() == bytes_.size());
    std::copy(row_key.begin(), row_key.end(), bytes_.begin());
  }

  [[nodiscard]] std::string_view by(SortBy sort) const {
    const std::size_t skipped = field_bytes * static_cast<std::size_t>(sort);
    return {bytes_.data() + skipped, bytes_.size() - skipped};
  }

 private:
  static constexpr std::size_t field_bytes = 8, id_bytes = 12;
  std::array<char, 2 * field_bytes + id_bytes> bytes_{};
};

// A part of a sorted list.
struct Window {
  SortBy sort = SortBy::time;
  bool is_descending = false;
  std::optional<std::string> after;  // exclusive, in list order
  std::size_t limit = 1;             // at least 1

  [[nodiscard]] bool precedes(std::string_view a, std::string_view b) const {
    return is_descending ? b < a : a < b;
  }
  [[nodiscard]] bool starts_before(std::string_view key) const {
    return !after || precedes(*after, key);
  }
};

}  // namespace usher::search
