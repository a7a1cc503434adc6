// An event of the log as members and webhooks get it.
#pragma once

#include <cstddef>
#include <string>

#include "actors/market/events/subscriptions/dispatcher.hpp"
#include "http/events/event_style.hpp"
#include "http/front/public_event.hpp"

namespace usher::http {

// As GET /api/events shows it, without its place in the feed.
[[nodiscard]] PublicEvent public_event(const LoggedEvent& event, const EventStyle& style);

// {"id","subject","data","at"}: the same bytes in every attempt. `shards`: how many there are.
[[nodiscard]] std::string webhook_body(const LoggedEvent& event, const EventStyle& style,
                                       std::size_t shards);

}  // namespace usher::http
