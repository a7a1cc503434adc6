#include "http/events/delivery_view.hpp"

#include <utility>

#include "actors/market/events/feed.hpp"
#include "base/invariant.hpp"
#include "http/events/feed_view.hpp"
#include "http/events/subscription_forms.hpp"
#include "http/front/json.hpp"

namespace usher::http {

PublicEvent public_event(const LoggedEvent& event, const EventStyle& style) {
  auto events = public_events(feed_entry(FeedRecord{0, *event.record}), style);
  const auto part = event.place % 2;
  INVARIANT(part < events.size());
  return std::move(events[part]);
}

std::string webhook_body(const LoggedEvent& event, const EventStyle& style, std::size_t shards) {
  const auto shown = public_event(event, style);
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("id", event_id(shards, event));
    json.field("subject", shown.subject).key("data").raw(shown.data);
    json.field("at", iso_time(event.record->time / 1'000)).end_object();
  });
}

}  // namespace usher::http
