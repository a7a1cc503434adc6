#include "actors/cluster/membership/past_file.hpp"

#include <sstream>

#include "actors/cluster/membership/small_file.hpp"

namespace usher {
namespace {

namespace fs = std::filesystem;

constexpr const char* past_heading = "usher past 1";
constexpr const char* start_word = "start";
constexpr const char* seen_word = "seen";

std::ostream& operator<<(std::ostream& out, const StorePlace& place) {
  return out << place.start << ' ' << place.id << ' ' << place.record << '\n';
}
std::istream& operator>>(std::istream& in, StorePlace& place) {
  return in >> place.start >> place.id >> place.record;
}

}  // namespace

std::expected<StorePast, std::string> read_past(const fs::path& data) {
  const auto text = read_small_file(data / "past");
  if (!text) return std::unexpected(text.error());
  StorePast past;
  if (!*text) return past;
  std::istringstream lines{**text};
  std::string word;
  bool is_right = std::getline(lines, word) && word == past_heading;
  while (is_right && lines >> word) {
    if (word == start_word) {
      lines >> past.starts.emplace_back();
    } else {
      Sighting& sighting = past.seen.emplace_back();
      lines >> sighting.node >> sighting.replica >> sighting.place;
    }
    is_right = !lines.fail() && (word == start_word || word == seen_word);
  }
  if (!is_right) return std::unexpected((data / "past").string() + " has an unsupported format");
  return past;
}

std::expected<void, std::string> write_past(const fs::path& data, const StorePast& past) {
  std::ostringstream lines;
  lines << past_heading << '\n';
  for (const StorePlace& start : past.starts) lines << start_word << ' ' << start;
  for (const Sighting& sighting : past.seen)
    lines << seen_word << ' ' << sighting.node << ' ' << sighting.replica << ' ' << sighting.place;
  return write_small_file(data / "past", lines.str());
}

}  // namespace usher
