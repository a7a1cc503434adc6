#include "actors/market/shows/local_time.hpp"

#include <cctz/time_zone.h>

#include <array>
#include <fstream>
#include <map>
#include <optional>
#include <sstream>

#include "actors/market/shows/missing_day.hpp"

namespace usher {
namespace local_times {
namespace {

using Instant = cctz::time_point<cctz::seconds>;

constexpr const char* zone_list_path = "/usr/share/zoneinfo/tzdata.zi";
constexpr cctz::year_t year_min = 1980, year_max = 2200;

// From each name and alias to its zone. Only these reach cctz, which would open any path and
// remembers every name that it is asked for.
std::map<std::string, std::string, std::less<>> read_zone_names() {
  std::map<std::string, std::string, std::less<>> names{{"UTC", "UTC"}};
  std::ifstream list{zone_list_path};
  for (std::string line; std::getline(list, line);) {
    if (!line.starts_with("Z ") && !line.starts_with("L ")) continue;
    std::istringstream words{line.substr(2)};
    std::string zone, alias;
    words >> zone >> alias;
    names.emplace(line[0] == 'L' ? alias : zone, zone);
  }
  return names;
}

std::optional<cctz::time_zone> find_zone(std::string_view name) {
  static const auto names = read_zone_names();
  const auto found = names.find(name);
  cctz::time_zone zone;
  if (found == names.end() || !cctz::load_time_zone(found->second, &zone)) return std::nullopt;
  return zone;
}

Instant instant(TimeMs time) { return Instant{cctz::seconds{time / 1000}}; }

// nullopt unless the text has this suffix.
std::optional<Instant> parse_as_utc(std::string text, const std::string& suffix) {
  constexpr std::size_t date_size = 10;
  if (text.size() <= date_size || text.contains('\0')) return std::nullopt;
  if (text[date_size] == ' ') text[date_size] = 'T';
  Instant time;
  for (const char* format : {"%Y-%m-%dT%H:%M", "%Y-%m-%dT%H:%M:%E*S"})
    if (cctz::parse(format + suffix, text, cctz::utc_time_zone(), &time)) return time;
  return std::nullopt;
}

}  // namespace
}  // namespace local_times

bool is_time_zone(std::string_view name) { return local_times::find_zone(name).has_value(); }

std::expected<TimeMs, Phrase> parse_local_time(std::string_view text, std::string_view zone) {
  using Error = std::unexpected<Phrase>;
  const auto rules = local_times::find_zone(zone);
  if (!rules) return Error{phrase("needs a known time zone")};
  const auto absolute = local_times::parse_as_utc(std::string{text}, "%Ez");
  const auto written = absolute ? absolute : local_times::parse_as_utc(std::string{text}, "");
  if (!written && begins_with_missing_day(text))
    return Error{phrase("names a day that does not exist")};
  if (!written) return Error{phrase("must be a date and time such as 2027-06-14T19:30")};
  const cctz::civil_second civil = cctz::convert(*written, cctz::utc_time_zone());
  if (civil.year() < local_times::year_min || civil.year() > local_times::year_max)
    return Error{phrase("must be between the years {0} and {1}", local_times::year_min,
                        local_times::year_max)};
  const auto in_ms = [](local_times::Instant time) {
    return time.time_since_epoch().count() * 1000;
  };
  if (absolute) return in_ms(*absolute);

  const auto found = rules->lookup(civil);
  if (found.kind == cctz::time_zone::civil_lookup::SKIPPED)
    return Error{phrase("does not exist in {0}, because the clocks go forward", zone)};
  if (found.kind == cctz::time_zone::civil_lookup::REPEATED)
    return Error{phrase("occurs twice in {0}, because the clocks go back: write {1} or {2}", zone,
                        local_time_text(in_ms(found.pre), zone),
                        local_time_text(in_ms(found.post), zone))};
  return in_ms(found.pre);
}

bool has_utc_offset(std::string_view text) {
  return local_times::parse_as_utc(std::string{text}, "%Ez").has_value();
}

std::string local_time_text(TimeMs time, std::string_view zone) {
  const auto rules = local_times::find_zone(zone);
  if (!rules) return offset_time_text(time, zone);
  const cctz::civil_second civil = cctz::convert(local_times::instant(time), *rules);
  std::string format = "%Y-%m-%dT%H:%M";
  if (civil.second() != 0) format += ":%S";
  if (rules->lookup(civil).kind != cctz::time_zone::civil_lookup::UNIQUE) format += "%Ez";
  return cctz::format(format, local_times::instant(time), *rules);
}

std::string offset_time_text(TimeMs time, std::string_view zone) {
  return cctz::format("%Y-%m-%dT%H:%M:%S%Ez", local_times::instant(time),
                      local_times::find_zone(zone).value_or(cctz::utc_time_zone()));
}

std::optional<TimeMs> start_of_day(std::string_view date, std::string_view zone, int days_later) {
  constexpr std::size_t date_size = 10;
  const auto rules = local_times::find_zone(zone);
  const auto utc = parse_local_time(std::string{date} + "T00:00", "UTC");
  if (!rules || !utc || date.size() != date_size) return std::nullopt;
  const cctz::civil_day day{cctz::convert(local_times::instant(*utc), cctz::utc_time_zone())};
  return cctz::convert(cctz::civil_second{day + days_later}, *rules).time_since_epoch().count() *
         1000;
}

std::string readable_time(TimeMs time, std::string_view zone) {
  const auto rules = local_times::find_zone(zone);
  return cctz::format("%a %d %b %Y, %H:%M (", local_times::instant(time),
                      rules.value_or(cctz::utc_time_zone())) +
         std::string{rules ? zone : "UTC"} + ')';
}

std::optional<TimeMs> wall_clock_in(std::string_view text) {
  local_times::Instant time;
  if (!cctz::parse("%a %d %b %Y, %H:%M", std::string{text}, cctz::utc_time_zone(), &time))
    return std::nullopt;
  return time.time_since_epoch().count() * 1000;
}

Phrase time_phrase(TimeMs time, std::string_view zone) {
  static const std::array weekdays{phrase("Mon"), phrase("Tue"), phrase("Wed"), phrase("Thu"),
                                   phrase("Fri"), phrase("Sat"), phrase("Sun")};
  static const std::array months{phrase("Jan"), phrase("Feb"), phrase("Mar"), phrase("Apr"),
                                 phrase("May"), phrase("Jun"), phrase("Jul"), phrase("Aug"),
                                 phrase("Sep"), phrase("Oct"), phrase("Nov"), phrase("Dec")};
  const auto found = local_times::find_zone(zone);
  const cctz::time_zone rules = found.value_or(cctz::utc_time_zone());
  const auto instant = local_times::instant(time);
  const cctz::civil_day day{cctz::convert(instant, rules)};
  std::string twelve_hours = cctz::format("%I:%M %p", instant, rules);
  if (twelve_hours.starts_with('0')) twelve_hours.erase(0, 1);
  return phrase(
      "{0} {1} {2} {3}, {4} ({5})", weekdays.at(static_cast<std::size_t>(cctz::get_weekday(day))),
      cctz::format("%d", instant, rules), months.at(static_cast<std::size_t>(day.month() - 1)),
      day.year(), cctz::format("%H:%M", instant, rules), found ? zone : "UTC", twelve_hours);
}

}  // namespace usher
