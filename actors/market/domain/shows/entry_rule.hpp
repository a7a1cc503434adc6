// When a category's tickets admit, if that is not once at any time.
#pragma once

#include "base/ids.hpp"

namespace usher {

struct EntryRule {
  // A festival's night belongs to the day before, so a day begins at this local hour.
  static constexpr int day_starts_at_hour = 4;

  bool is_daily = false;           // once on each day of the show; otherwise once within the window
  DurationMs opens_before_ms = 0;  // the start of the show
  DurationMs closes_after_ms = 0;  // likewise
  bool operator==(const EntryRule&) const = default;
};

}  // namespace usher
