#include "http/views/occasion_view.hpp"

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

void write_occasion(JsonWriter& json, const std::optional<ShowId>& id, const Occasions& shows) {
  const auto found = id ? shows.find(*id) : shows.end();
  if (found == shows.end()) return;
  const Occasion& show = found->second;
  json.key("show").begin_object().field("id", id->hex()).field("title", show.title);
  json.field("venue", show.venue).field("address", show.address).field("timeZone", show.time_zone);
  json.field("when", readable_time(show.starts_at, show.time_zone));
  write_show_time(json, "startsAt", show.starts_at, show.time_zone);
  write_show_time(json, "doorsAt", show.doors_at, show.time_zone);
  write_show_time(json, "endsAt", show.end(), show.time_zone);
  json.end_object();
}

}  // namespace usher::http
