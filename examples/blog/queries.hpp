// The query side: what is shown is read from rows and snapshots that follow from the events, so it
// can be thrown away and made again from them. Blocks on the disk: for the runtime's readers.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "actors/runtime/queries/list_query.hpp"
#include "examples/blog/codec.hpp"
#include "persistence/journal.hpp"

namespace usher {

struct ListLimits {
  std::size_t rows_max = 1'000;          // posts, comments of one post, events
  std::size_t text_bytes_max = 4 << 20;  // of one answer: past it the list ends, to go on later
};

// A list as it goes out; `next` continues it, where there may be more. A cursor that is none of
// ours is refused as not_found.
struct Listing {
  std::string json;
  std::optional<std::string> next;
};
using After = std::optional<std::string>;

struct ShownComment {
  std::string id, content, status;
};
struct ShownPost {
  std::string id, title;
  std::vector<ShownComment> comments = {};  // the first ones
};
auto fields(As<ShownComment> auto& x) { return std::tie(x.id, x.content, x.status); }
auto fields(As<ShownPost> auto& x) { return std::tie(x.id, x.title, x.comments); }
auto fields(As<ListLimits> auto& x) { return std::tie(x.rows_max, x.text_bytes_max); }

struct CommentsOf {
  PostId post;
  std::int64_t post_at_us = 0;
  After after = std::nullopt;
  // Shown as it was written, however quick the moderator was.
  std::optional<CommentId> just_written = std::nullopt;
};
auto fields(As<PostId> auto& x) { return std::tie(x.bytes); }
auto fields(As<CommentId> auto& x) { return std::tie(x.bytes); }
auto fields(As<CommentsOf> auto& x) {
  return std::tie(x.post, x.post_at_us, x.after, x.just_written);
}

[[nodiscard]] Answered<Page<ShownPost>> read_posts(const Journal& journal, ListLimits limits,
                                                   const After& after, const ShardScan& scan = {});
[[nodiscard]] Answered<Page<ShownComment>> read_comments(const Journal& journal,
                                                         const ListLimits& limits,
                                                         const CommentsOf& wanted,
                                                         const ShardScan& scan = {});

// The two lists as queries, which run on the nodes that hold the shards.
struct PostsQuery {
  static constexpr QueryId id = 1;
  using Item = ShownPost;
  std::string client;
  ListLimits limits;
  After after;

  ListPlan plan(const Runtime& node) const { return {node.lists, client, limits.rows_max}; }
  Answered<Page<Item>> read(const Runtime& node, const ShardScan& scan) const {
    return read_posts(node.journal, limits, after, scan);
  }
};
auto fields(As<PostsQuery> auto& x) { return std::tie(x.client, x.limits, x.after); }

struct CommentsQuery {
  static constexpr QueryId id = 2;
  using Item = ShownComment;
  std::string client;
  ListLimits limits;
  CommentsOf wanted;

  ListPlan plan(const Runtime& node) const {
    return {node.lists, client, limits.rows_max, keys_ascending,
            node.shards.shard_of(slot_of(wanted.post))};
  }
  Answered<Page<Item>> read(const Runtime& node, const ShardScan& scan) const {
    return read_comments(node.journal, limits, wanted, scan);
  }
};
auto fields(As<CommentsQuery> auto& x) { return std::tie(x.client, x.limits, x.wanted); }

// {id: {id,title,comments}}
[[nodiscard]] Answered<Listing> listing_of(const Answered<Page<ShownPost>>& page);
// [{id,content,status}]
[[nodiscard]] Answered<Listing> listing_of(const Answered<Page<ShownComment>>& page);
// [{type,data}], from the feed of a node that holds every shard.
[[nodiscard]] Answered<Listing> list_events(const Journal& journal, const ListLimits& limits,
                                            const After& after);

using Json = nlohmann::ordered_json;
// {type,data}: what a record of the journal is as an event of the blog.
[[nodiscard]] Json event_of(const Record& record);

}  // namespace usher
