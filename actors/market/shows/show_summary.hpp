// What other features may know of a show. They use this instead of Show::State, so that they do not
// depend on how a show stores its plan, places and sale rules.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/task.hpp"
#include "actors/market/market.hpp"

namespace usher {

struct ShowSummary {
  ShowId id;
  UserId seller;
  std::string title;
  std::string description;
  std::string venue;
  std::string organizer;  // may be empty
  std::string time_zone;
  TimeMs starts_at = 0;
  TimeMs trade_ends_at = 0;  // the start or the end of the sale, whichever is later
  bool is_upcoming = false;  // published, not cancelled, and before trade_ends_at
  std::string_view status;
  std::vector<std::string> categories;
  std::optional<std::uint64_t> resale_cap_percent;
};

Task<ShowSummary> show_summary(Invocation call, ShowId id);
// Rejected as not_owner unless the caller may do this to the show.
Task<ShowSummary> show_summary_for(Invocation call, Action action, ShowId id);
// Newest first.
Task<Page<ShowSummary>> show_summaries_of(Invocation call, UserId seller, PageRequest page);

}  // namespace usher
