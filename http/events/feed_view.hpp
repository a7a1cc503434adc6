// The market's feed as the public events of docs/reference/api.md: subject, JSON, and who may
// see them.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "actors/market/events/feed.hpp"
#include "http/events/event_style.hpp"
#include "http/front/event_streams.hpp"
#include "http/front/public_event.hpp"

namespace usher::http {

// An entry may show as two events: 2 * its seq, and one more. Usually it is one, none for what is
// nobody's business, two for an expiry.
[[nodiscard]] std::vector<PublicEvent> public_events(const FeedEntry& entry,
                                                     const EventStyle& style);

// Where to read the feed for what comes behind a public cursor: from the entry at the cursor on,
// because that may have a second event, and because it proves the cursor.
constexpr FeedSeq feed_after(const FeedCursor& after) {
  return after.seq < 2 ? 0 : after.seq / 2 - 1;
}
// The cursor behind all that an entry can show; 0 of the empty feed.
[[nodiscard]] inline FeedCursor behind(FeedSeq entry) { return {entry == 0 ? 0 : 2 * entry + 1}; }
[[nodiscard]] inline FeedCursor behind(const FeedEntry& entry) {
  return {behind(entry.seq).seq, entry.mark};
}

// Gives events, by increasing seq, the names of their places as ids
// (service/cluster/feed_names.hpp). An entry that shows as two is passed with the second: who has
// seen the first alone gets both again. `names_of`: of places behind entries; none: they are not
// known.
using NamesOf = std::function<std::vector<std::string>(std::span<const FeedSeq>)>;
void name_events(std::vector<PublicEvent>& events, const NamesOf& names_of);

// `entries` were read from feed_after(after). False: the cursor is of another history, because
// nothing stands there, or something else.
[[nodiscard]] bool proves(const FeedCursor& after, const std::vector<FeedEntry>& entries);
// What an event stream is brought up with.
[[nodiscard]] ReplayPage replay_page(const FeedCursor& after, const std::vector<FeedEntry>& entries,
                                     const EventStyle& style);

}  // namespace usher::http
