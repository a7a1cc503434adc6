#include "server/live_feed.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "http/events/feed_view.hpp"

namespace usher::cli {
namespace {

http::ReadAfter replay_from(Market& market, const http::EventStyle& style, FeedNames* names) {
  return [&market, &style, names](http::FeedCursor after, std::size_t limit,
                                  const std::string& client, auto done) {
    // One more: the first is what proves the cursor.
    market.feed.read_on_worker(
        {http::feed_after(after), limit + 1, client},
        [after, done, &style, names](Answered<std::vector<FeedEntry>> entries) {
          if (!entries) return done(std::nullopt);
          auto page = http::replay_page(after, *entries, style);
          if (names) http::name_events(page.events, [&](auto places) { return names->of(places); });
          done(std::move(page));
        });
  };
}

http::FeedCursor end_of_feed(const Journal& journal) {
  const FeedSeq end = journal.feed_end();
  if (end == 0) return {};
  const auto last = journal.read_feed(end - 1, 1);
  if (!last || last->empty()) return http::behind(end);
  return http::behind(feed_entry(last->front()));
}

void publish_local(http::EventStreams& streams, const std::vector<FeedRecord>& records,
                   const http::EventStyle& style, FeedNames* names) {
  streams.publish(http::behind(feed_entry(records.back())), [&records, &style, names] {
    std::vector<http::PublicEvent> events;
    for (const auto& record : records)
      for (auto& event : http::public_events(feed_entry(record), style))
        events.push_back(std::move(event));
    if (names)
      http::name_events(events, [&](auto places) { return names->of_next(records, places); });
    return events;
  });
  if (names) names->see(records);
}

}  // namespace

std::shared_ptr<http::EventStreams> open_streams(http::EventStreamOptions options,
                                                 const Journal& journal, Market& market,
                                                 const http::EventStyle& style, FeedNames* names,
                                                 ClusterFeed* feed) {
  if (names) options.end_id = [names] { return names->of_end(); };
  auto replay = replay_from(market, style, names);
  if (feed) return feed->open_streams(std::move(options), end_of_feed(journal), std::move(replay));
  return std::make_shared<http::EventStreams>(std::move(options), end_of_feed(journal),
                                              std::move(replay));
}

FeedFormat feed_format(const http::EventStyle& style) {
  return {
      [&style](const FeedRecord& record) { return http::public_events(feed_entry(record), style); },
      2};
}

void publish(http::EventStreams& streams, const std::vector<FeedRecord>& records,
             const http::EventStyle& style, FeedNames* names, ClusterFeed* feed) {
  if (!feed) return publish_local(streams, records, style, names);
  feed->tail().pass_local(records, [&] { publish_local(streams, records, style, names); });
}

}  // namespace usher::cli
