// What the blog answers over HTTP, on one origin (docs/guides/your-own-application.md has the
// contract).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "examples/blog/node.hpp"
#include "examples/blog/queries.hpp"
#include "http/front/event_streams.hpp"
#include "http/front/open_routes.hpp"
#include "http/front/rate_limit.hpp"
#include "service/cluster/cluster_feed.hpp"

namespace usher {

struct BlogLimits {
  std::size_t text_characters_max = 1'000;  // of a title, of a comment
  ListLimits lists;
  std::size_t event_type_letters_max = 64;
  std::size_t event_data_bytes_max = 16 * 1024;  // as compact JSON
  std::size_t event_keys_max = 1'024;  // they keep their order, so each is looked for among all
  http::RateLimit outside_events{.per_second = 20, .burst = 100};  // of one client
  std::size_t rate_limit_clients_max = 65'536;                     // remembered
  std::size_t body_bytes_max = 256 * 1024;  // 16 KiB of data may be escaped to six times as much
  DurationMs ask_deadline_ms = 5'000;       // past it a command is not executed
};

// What the routes share.
struct BlogService {
  BlogNode& node;
  ClusterFeed& feed;
  std::string operator_token;  // empty: there is no operator
  BlogLimits limits = {};
  http::RateLimiter outside_events{limits.outside_events, limits.rate_limit_clients_max};
};

// The node must outlive the router.
void add_blog_routes(http::OpenRoutes& routes, std::shared_ptr<BlogService> blog);

// The live stream: each committed record is one event, numbered as the journal's feed does.
[[nodiscard]] FeedFormat feed_format();
[[nodiscard]] std::shared_ptr<http::EventStreams> live_stream(Door& door, ClusterFeed& feed);
void publish(http::EventStreams& streams, const std::vector<FeedRecord>& records);

}  // namespace usher
