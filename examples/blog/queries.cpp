#include "examples/blog/queries.hpp"

#include <algorithm>
#include <utility>

#include "actors/runtime/projections/page_of_rows.hpp"
#include "base/hex.hpp"
#include "examples/blog/blog.hpp"
#include "http/front/public_event.hpp"

namespace usher {
namespace {

std::unexpected<Refusal> refuse(decltype(Refusal::why) why) {
  return std::unexpected(Refusal{why, 0, {}});
}

RowQuery rows_behind(std::string prefix, std::optional<std::string> after) {
  return {static_cast<std::uint8_t>(View::posts_with_comments), std::move(prefix), std::move(after),
          Direction::ascending};
}

// A cursor is the last row's place, in hex: its moment and its id.
std::optional<std::string> place_in(const After& cursor) {
  auto place = from_hex(*cursor);
  return place && place->size() == post_prefix({}, 0).size() ? place : std::nullopt;
}

// Whether an answer of so many entries, and so much text, has room for another entry.
bool is_full(const ListLimits& limits, const auto& entries, std::size_t text_bytes) {
  return entries.size() == limits.rows_max || text_bytes > limits.text_bytes_max;
}

ShownComment shown(const CommentId& id, const std::string& content, Status status) {
  return {own_part(id).hex(), content, std::string{name_of(status)}};
}

Json comment_json(const ShownComment& comment) {
  return {{"id", comment.id}, {"content", comment.content}, {"status", comment.status}};
}

Json comments_json(const std::vector<ShownComment>& comments) {
  Json all = Json::array();
  for (const ShownComment& comment : comments) all.push_back(comment_json(comment));
  return all;
}

// ---- events: one overload for each aggregate

Json event_of(const PostId& id, const Post::Event& event) {
  const auto& created = std::get<Post::Created>(event);
  return {{"type", "PostCreated"}, {"data", {{"id", id.hex()}, {"title", created.title}}}};
}

Json event_of(const CommentId& id, const Comment::Event& event) {
  const auto json = [&](std::string_view type, const std::string& content, Status status) {
    Json data = comment_json(shown(id, content, status));
    data["postId"] = post_of(id).hex();
    return Json{{"type", type}, {"data", std::move(data)}};
  };
  if (const auto* created = std::get_if<Comment::Created>(&event))
    return json("CommentCreated", created->content, Status::pending);
  if (const auto* moderated = std::get_if<Comment::Moderated>(&event))
    return json("CommentModerated", moderated->content, moderated->verdict);
  const auto& updated = std::get<Comment::Updated>(event);
  return json("CommentUpdated", updated.content, updated.status);
}

Json event_of(const OutsideId&, const OutsideEvents::Event& event) {
  const auto& kept = std::get<OutsideEvents::Kept>(event);
  return {{"type", kept.type}, {"data", Json::parse(kept.data, nullptr, false)}};
}

Json event_of(const RequestKeyId&, const RequestKey::Event&) { return nullptr; }  // it has none

}  // namespace

Json event_of(const Record& record) {
  Json json;
  with_aggregate_of(AllAggregates<Blog>{}, record.stream, [&]<class A>(std::type_identity<A>) {
    const auto key = key_of<A>(record.stream);
    const auto event = decode_event<A>(record.type, record.schema, record.payload);
    if (key && event) json = event_of(*key, *event);
  });
  return json;
}

// One walk over neighbouring rows: a post, its comments, the next post. The comments beyond the
// first ones of a post are stepped over, by a walk that begins behind them.
Answered<Page<ShownPost>> read_posts(const Journal& journal, ListLimits limits, const After& after,
                                     const ShardScan& scan) {
  // A replica's result needs room for one more post with all its comments.
  if (scan.is_partial())
    limits.text_bytes_max = std::min(scan.share_of(limits.text_bytes_max, journal.shard_count()),
                                     query_result_bytes_max / 4);
  auto last = after ? place_in(after) : std::string{};  // what all rows of the last post begin with
  if (!last) return refuse(rejections::not_found);
  std::vector<ShownPost> posts;
  std::vector<ShownComment>* comments = nullptr;  // of the last post
  std::size_t bytes = 0;
  bool is_readable = true, is_more = false, steps_over = false;
  const auto visit = [&](const Row& row, const Journal::SnapshotAt& snapshot_at) {
    if (!scan.covers(row.shard)) return true;
    if (key_of<Post>(row.value)) {
      is_more = is_full(limits, posts, bytes);
      if (is_more) return false;
      const auto post = state_of<Post>(row, journal, snapshot_at);
      if (!post) return is_readable = false;
      last = post_prefix(post->key, post->state.at_us);
      scan.add_entry(*last);
      posts.push_back({post->key.hex(), post->state.title});
      comments = &posts.back().comments;
      bytes += row.key.size() + post->state.title.size();
      return true;
    }
    steps_over = comments && comments->size() == limits.rows_max;
    if (steps_over) return false;
    const auto comment = state_of<Comment>(row, journal, snapshot_at);
    if (!comment || !comments) return is_readable = false;  // a walk begins at a post
    comments->push_back(shown(comment->key, comment->state.content, comment->state.status));
    bytes += row.key.size() + comment->state.content.size();
    return true;
  };
  do {
    steps_over = false;
    const auto behind = last->empty() ? After{} : After{*last + behind_a_post};
    if (!journal.scan_rows(rows_behind({}, behind), visit) || !is_readable)
      return refuse(Failure::unavailable);
  } while (steps_over);
  return Page<ShownPost>{std::move(posts), is_more ? After{to_hex(*last)} : std::nullopt};
}

Answered<Page<ShownComment>> read_comments(const Journal& journal, const ListLimits& limits,
                                           const CommentsOf& wanted, const ShardScan& scan) {
  const auto place = wanted.after ? place_in(wanted.after) : std::string{};
  if (!place) return refuse(rejections::not_found);
  const auto prefix = comments_prefix(wanted.post, wanted.post_at_us);
  const auto behind = wanted.after ? After{prefix + *place} : std::nullopt;
  std::vector<ShownComment> comments;
  std::size_t bytes = 0;
  const auto last = read_page_of<Comment>(
      journal, rows_behind(prefix, behind), [&] { return is_full(limits, comments, bytes); },
      [&](const Row& row, const RowState<Comment>& comment) {
        const bool is_new = comment.key == wanted.just_written;
        scan.add_entry(row.key.substr(prefix.size()));
        comments.push_back(shown(comment.key, comment.state.content,
                                 is_new ? Status::pending : comment.state.status));
        bytes += row.key.size() + comment.state.content.size();
      });
  if (!last) return refuse(Failure::unavailable);
  return Page<ShownComment>{std::move(comments),
                            *last ? After{to_hex((*last)->substr(prefix.size()))} : After{}};
}

Answered<Listing> listing_of(const Answered<Page<ShownPost>>& page) {
  if (!page) return std::unexpected(page.error());
  Json posts = Json::object();
  for (const ShownPost& post : page->rows)
    posts[post.id] = {
        {"id", post.id}, {"title", post.title}, {"comments", comments_json(post.comments)}};
  return Listing{posts.dump(), page->next};
}

Answered<Listing> listing_of(const Answered<Page<ShownComment>>& page) {
  if (!page) return std::unexpected(page.error());
  return Listing{comments_json(page->rows).dump(), page->next};
}

Answered<Listing> list_events(const Journal& journal, const ListLimits& limits,
                              const After& after) {
  const auto from = after ? http::parse_cursor(*after) : http::FeedCursor{};
  if (!from) return refuse(rejections::not_found);
  const auto records = journal.read_feed(from->seq, limits.rows_max);
  if (!records) return refuse(Failure::unavailable);
  Json events = Json::array();
  FeedSeq through = from->seq;
  std::size_t bytes = 0;
  for (const auto& fed : *records) {
    if (is_full(limits, events, bytes)) break;
    events.push_back(event_of(fed.record));
    bytes += fed.record.payload.size();
    through = fed.seq;
  }
  const bool is_more = through < journal.feed_end();
  return Listing{events.dump(), is_more ? After{std::to_string(through)} : std::nullopt};
}

}  // namespace usher
