// Wall-clock times in IANA time zones.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "base/ids.hpp"
#include "base/phrase.hpp"

namespace usher {

[[nodiscard]] bool is_time_zone(std::string_view name);

// Reads "2027-06-14T19:30", with optional seconds and UTC offset. Without an offset, a time that
// the zone skips or repeats is an error. The error follows the name of the field.
[[nodiscard]] std::expected<TimeMs, Phrase> parse_local_time(std::string_view text,
                                                             std::string_view zone);
[[nodiscard]] bool has_utc_offset(std::string_view text);
// The inverse of parse_local_time(). It adds seconds and the offset only where they are needed.
[[nodiscard]] std::string local_time_text(TimeMs time, std::string_view zone);
// "2027-06-14T19:30:00+02:00"
[[nodiscard]] std::string offset_time_text(TimeMs time, std::string_view zone);
// "2027-06-14"
[[nodiscard]] inline std::string local_date_text(TimeMs time, std::string_view zone) {
  const std::string text = offset_time_text(time, zone);
  return text.substr(0, text.find('T'));
}
// The first moment of the day that is `days_later` after a date such as "2027-06-14".
[[nodiscard]] std::optional<TimeMs> start_of_day(std::string_view date, std::string_view zone,
                                                 int days_later = 0);
// "Mon 14 Jun 2027, 19:30 (Europe/Berlin)"
[[nodiscard]] std::string readable_time(TimeMs time, std::string_view zone);
// Reads that back, without its zone, as a time in UTC.
[[nodiscard]] std::optional<TimeMs> wall_clock_in(std::string_view text);
// The same for a message. Its argument {6} is the time on a clock with twelve hours.
[[nodiscard]] Phrase time_phrase(TimeMs time, std::string_view zone);

}  // namespace usher
