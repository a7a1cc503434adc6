// A show's date and venue, for wherever its title stands.
#pragma once

#include <optional>
#include <string>

#include "actors/market/shows/show_summary.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

// Writes `name` as the venue's local time and `name` + "Utc", or null for both.
void write_show_time(JsonWriter& json, const std::string& name, std::optional<TimeMs> time,
                     const std::string& zone);
// The field `show`. Nothing if there is no id, or it is not among `shows`.
void write_occasion(JsonWriter& json, const std::optional<ShowId>& id, const Occasions& shows);

}  // namespace usher::http
