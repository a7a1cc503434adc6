// The feed of a node, as its open event streams get it: what is committed from now on, and what a
// stream that starts behind has missed.
#pragma once

#include <memory>
#include <vector>

#include "actors/market/market.hpp"
#include "http/events/event_style.hpp"
#include "http/front/event_streams.hpp"
#include "persistence/journal.hpp"
#include "service/cluster/cluster_feed.hpp"
#include "service/cluster/feed_names.hpp"

namespace usher::cli {

// Streams that are at the feed's end, before the first record of this run. `names` and `feed` are
// null on a standalone node. They and `market` outlive the streams.
[[nodiscard]] std::shared_ptr<http::EventStreams> open_streams(http::EventStreamOptions options,
                                                               const Journal& journal,
                                                               Market& market,
                                                               const http::EventStyle& style,
                                                               FeedNames* names, ClusterFeed* feed);

[[nodiscard]] FeedFormat feed_format(const http::EventStyle& style);

// Gives them the public events of committed records: not empty, the next ones of the feed.
void publish(http::EventStreams& streams, const std::vector<FeedRecord>& records,
             const http::EventStyle& style, FeedNames* names, ClusterFeed* feed);

}  // namespace usher::cli
