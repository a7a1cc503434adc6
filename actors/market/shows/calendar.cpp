#include "actors/market/shows/calendar.hpp"

#include "actors/market/shows/local_time.hpp"
#include "base/utf8.hpp"

namespace usher {
namespace {

// In UTC, which needs no VTIMEZONE component.
std::string calendar_time(TimeMs time) {
  std::string text = offset_time_text(time, "UTC");
  text.resize(text.find('+'));
  std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
  return text + 'Z';
}

std::string calendar_text(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (c == '\\' || c == ';' || c == ',' || c == '\n') escaped += '\\';
    if (c != '\r') escaped += c == '\n' ? 'n' : c;
  }
  return escaped;
}

// Folds at 75 bytes, never inside a UTF-8 sequence.
void add_calendar_line(std::string& out, std::string_view line) {
  constexpr std::size_t bytes_max = 74;
  while (line.size() > bytes_max) {
    const std::size_t cut = utf8_prefix(line, bytes_max).size();
    out.append(line.substr(0, cut)).append("\r\n ");
    line.remove_prefix(cut);
  }
  out.append(line).append("\r\n");
}

}  // namespace

std::string calendar_of(const ShowSummary& show, std::string_view url,
                        std::string_view description) {
  std::string out =
      "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Usher//Shows//EN\r\nBEGIN:VEVENT\r\n";
  const auto add = [&out](std::string name, std::string_view value) {
    if (!value.empty()) add_calendar_line(out, name.append(":").append(value));
  };
  add("UID", "usher-show-" + show.id.hex());
  add("SEQUENCE", std::to_string(show.version));
  add("DTSTAMP", calendar_time(show.changed_at));
  const Occasion& occasion = show.occasion;
  add("DTSTART", calendar_time(occasion.starts_at));
  add("DTEND", calendar_time(occasion.end()));
  add("SUMMARY", calendar_text(occasion.title));
  add("LOCATION", calendar_text(occasion.place()));
  add("DESCRIPTION", calendar_text(description));
  add("URL", url);
  add("STATUS", show.is_cancelled ? "CANCELLED" : "CONFIRMED");
  return out + "END:VEVENT\r\nEND:VCALENDAR\r\n";
}

}  // namespace usher
