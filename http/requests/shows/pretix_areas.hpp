// The shapes and texts of a pretix seating plan.
#pragma once

#include <vector>

#include "actors/market/shows/seating/seat_plan.hpp"
#include "http/requests/shows/json_tree.hpp"

namespace usher::http {

// In the coordinates of its zone. A text that stands apart from the middle of its shape becomes a
// label of its own. What cannot be read gives nothing, because it only decorates the map.
[[nodiscard]] std::vector<PlanArea<double>> areas_in(const JsonNode& area);

}  // namespace usher::http
