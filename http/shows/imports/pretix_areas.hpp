// The shapes and texts of a pretix seating plan.
#pragma once

#include <expected>
#include <vector>

#include "actors/market/shows/seating/seat_plan.hpp"
#include "base/phrase.hpp"
#include "http/front/json_value.hpp"

namespace usher::http {

// In the coordinates of its zone. A text that stands apart from the middle of its shape becomes a
// label of its own. A shape without a size gives nothing. The error has no line number.
[[nodiscard]] std::expected<std::vector<PlanArea<double>>, Phrase> areas_in(const JsonValue& area);

}  // namespace usher::http
