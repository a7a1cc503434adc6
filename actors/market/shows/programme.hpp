// Lists in which a production has one row, however many dates it has.
#pragma once

#include <cstddef>
#include <functional>

#include "actors/market/core/answers.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct ProgrammeRow {
  ShowRow lead;  // the earliest of the dates that were read, among those of most use to a buyer
  bool has_other_dates = false;
};

struct DateSource {
  std::function<Task<Page<ShowRow>>(PageRequest)> read;
  bool is_newest_first = false;     // otherwise by start
  bool is_sorted_per_read = false;  // each read looks at all of its shows, however few it gives
};

// Each page reads the source from its beginning, to know which productions it has listed before.
// After this many shows it begins anew, so a production may then appear a second time.
inline constexpr std::size_t grouped_shows_max = 5'000;

// A production stands where its first date does. A foreign cursor is rejected as not_found.
Task<Page<ProgrammeRow>> programme_of(DateSource source, PageRequest page, TimeMs now);

}  // namespace usher
