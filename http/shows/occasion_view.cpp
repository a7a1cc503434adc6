#include "http/shows/occasion_view.hpp"

#include <vector>

#include "actors/market/shows/local_time.hpp"
#include "http/front/json.hpp"

namespace usher::http {

void write_show_time(JsonWriter& json, const std::string& name, std::optional<TimeMs> time,
                     const std::string& zone) {
  if (time)
    json.field(name, local_time_text(*time, zone)).field(name + "Utc", iso_time(*time));
  else
    json.key(name).null().key(name + "Utc").null();
}

namespace {

void write_occasion_object(JsonWriter& json, const ShowId& id, const Occasion& show) {
  json.begin_object().field("id", id.hex()).field("title", show.title);
  json.field("venue", show.venue).field("address", show.address).field("timeZone", show.time_zone);
  json.field("when", readable_time(show.starts_at, show.time_zone));
  write_show_time(json, "startsAt", show.starts_at, show.time_zone);
  write_show_time(json, "doorsAt", show.doors_at, show.time_zone);
  write_show_time(json, "endsAt", show.end(), show.time_zone);
  json.end_object();
}

// Local times are slow to format, and in a rush most orders are for a few shows. So each thread
// keeps the last text for each group of slots, until the show differs.
const std::string& occasion_json(const ShowId& id, const Occasion& show) {
  constexpr std::size_t kept_max = 64;
  struct Rendered {
    ShowId id;
    Occasion show;
    std::string json;
  };
  thread_local std::vector<Rendered> kept(kept_max);
  Rendered& last = kept[id.slot() % kept_max];
  if (last.json.empty() || last.id != id || last.show != show)
    last = {id, show, json_of([&](JsonWriter& json) { write_occasion_object(json, id, show); })};
  return last.json;
}

}  // namespace

void write_occasion(JsonWriter& json, const std::optional<ShowId>& id, const Occasions& shows) {
  const auto found = id ? shows.find(*id) : shows.end();
  if (found != shows.end()) json.key("show").raw(occasion_json(found->first, found->second));
}

}  // namespace usher::http
