#include "examples/blog/routes.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "http/front/accept.hpp"
#include "http/front/ascii.hpp"
#include "http/front/bearer.hpp"
#include "http/front/errors.hpp"
#include "http/front/fields.hpp"
#include "http/front/json.hpp"
#include "http/front/next_link.hpp"
#include "http/front/stream_answer.hpp"
#include "persistence/record_mark.hpp"
#include "service/ask.hpp"
#include "service/refusals.hpp"
#include "service/reply.hpp"

namespace usher {
namespace {

using http::Reply;
using http::Request;
using http::Response;
using Route = Reply (*)(BlogService&, const Request&);

// ---- what routes have in common

AskOptions in_time(const BlogService& blog) {
  const TimeMs now = blog.node.door().runtime().clock.now_ms();
  return {.deadline = now + blog.limits.ask_deadline_ms, .if_version = std::nullopt};
}

Response wrong(http::Complaint complaint) { return http::problem(http::Complaints{complaint}); }

Response no_cursor() {
  return wrong({http::code::bad_request, "After must be a cursor from a Link header", "after"});
}

After after_in(const Request& request) {
  const auto after = request.query_param("after");
  return after ? After{*after} : std::nullopt;
}

Response respond(int status, const std::string& path, Answered<Listing> listing) {
  if (!listing && std::holds_alternative<Rejection>(listing.error().why)) return no_cursor();
  if (!listing) return refused(listing.error());
  auto response = http::json_response(status, std::move(listing->json));
  if (listing->next) response.header("Link", http::next_link(path, {{"after", *listing->next}}));
  return response;
}

template <class Query>
Reply list(BlogService& blog, int status, std::string path, Query query) {
  auto listing = co_await attempt(from_callback<Listing>([&](Callback<Listing> done) {
    run_list(blog.node.queries(), blog.node.runtime(), query,
             [done](const auto& page) { done(listing_of(page)); });
  }));
  co_return respond(status, path, std::move(listing));
}

// ---- posts

// POST /posts {title}  ->  201 {id,title} | 400 | 503
Reply post_post(BlogService& blog, const Request& request) {
  const auto title = co_await http::read_text(request, "title", 1, blog.limits.text_characters_max);
  const auto as_post = [&title](const Draw& drawn) {
    return std::pair{drawn.id, Post::Create{title, drawn.at_us}};
  };
  const auto drawn = co_await create<Post, Draw>(blog.node.door(), in_time(blog), as_post);
  co_return http::json_response(201, Json{{"id", drawn.id.hex()}, {"title", title}}.dump());
}

// GET /posts?after  ->  200 {id: {id,title,comments}} | 400 | 503
Reply get_posts(BlogService& blog, const Request& request) {
  return list(blog, 200, "/posts",
              PostsQuery{request.client, blog.limits.lists, after_in(request)});
}

// ---- comments

Reply comments(BlogService& blog, const Request& request, int status, CommentsOf wanted) {
  const auto path = "/posts/" + wanted.post.hex() + "/comments";
  return list(blog, status, path,
              CommentsQuery{request.client, blog.limits.lists, std::move(wanted)});
}

std::optional<PostId> post_in(const Request& request) {
  return PostId::parse(request.path_param("id"));
}

// Whose comments the path names, if there is such a post. What exists does so for ever: no race.
Task<CommentsOf> find_post(BlogService& blog, std::optional<PostId> id) {
  if (!id) co_return std::unexpected{Refusal{rejections::not_found, 0, {}}};
  const auto post = co_await get<Post>(blog.node.door(), *id, in_time(blog).deadline);
  co_return CommentsOf{*id, post.state->at_us};
}

// GET /posts/:id/comments?after  ->  200 [{id,content,status}] | 400 | 503
Reply get_comments(BlogService& blog, const Request& request) {
  auto wanted = co_await attempt(find_post(blog, post_in(request)));
  const bool is_unknown = !wanted && std::holds_alternative<Rejection>(wanted.error().why);
  if (is_unknown) co_return http::json_response(200, "[]");
  if (!wanted) co_return refused(wanted.error());
  wanted->after = after_in(request);
  co_return co_await comments(blog, request, 200, *std::move(wanted));
}

// POST /posts/:id/comments {content}  ->  201 [{id,content,status}] | 400 | 404 | 503
Reply post_comment(BlogService& blog, const Request& request) {
  const auto content =
      co_await http::read_text(request, "content", 1, blog.limits.text_characters_max);
  auto wanted = co_await find_post(blog, post_in(request));
  const auto as_comment = [&](const Draw& drawn) {
    return std::pair{comment_id(wanted.post, drawn.id),
                     Comment::Write{content, wanted.post_at_us, drawn.at_us}};
  };
  const auto drawn = co_await create<Comment, Draw>(blog.node.door(), in_time(blog), as_comment);
  wanted.just_written = comment_id(wanted.post, drawn.id);
  co_return co_await comments(blog, request, 201, std::move(wanted));
}

// ---- events

Reply stream_events(BlogService& blog, const Request& request) {
  const auto after = after_in(request);
  http::OpenStream stream{{}, http::parse_cursor(after.value_or(""))};
  blog.feed.attach(stream);
  const bool is_local = !blog.feed.is_active();
  if (after && !stream.after && (is_local || !blog.feed.position_of(*after))) co_return no_cursor();
  auto response = http::stream_answer(request, stream);
  if (is_local) co_return response;
  response.stream = co_await from_callback<http::OpenStream>([&](Callback<http::OpenStream> done) {
    blog.feed.seek(stream, stream_cursor_in(request), std::move(done));
  });
  co_return response;
}

// The node's own feed while every node holds every shard, and the merged logs from then on.
Reply page_events(BlogService& blog, const Request& request) {
  const auto after = after_in(request);
  const ListLimits limits = blog.limits.lists;
  if (!blog.feed.is_active()) {
    const auto read = [=](const Journal& journal) { return list_events(journal, limits, after); };
    auto listing = co_await attempt(read_by<Listing>(blog.node.door(), request.client, read));
    if (!blog.feed.is_active()) co_return respond(200, "/events", std::move(listing));
  }
  auto position = blog.feed.position_of(after.value_or("0"));
  if (!position) co_return no_cursor();
  const auto page = co_await attempt(from_callback<LogPage>([&](Callback<LogPage> done) {
    blog.feed.read(*position, limits.rows_max, request.client, std::move(done));
  }));
  if (!page) co_return respond(200, "/events", std::unexpected{page.error()});
  Json events = Json::array();
  for (const FeedRecord& each : page->records) {
    events.push_back(event_of(each.record));
    ++(*position)[each.record.shard];
  }
  Listing listing{events.dump(), {}};
  if (page->has_more) listing.next = blog.feed.name_of(*position);
  co_return respond(200, "/events", std::move(listing));
}

// GET /events?after  ->  200 [{type,data}] | a stream of them | 400 | 503
Reply get_events(BlogService& blog, const Request& request) {
  const auto accept = request.headers.joined("Accept").value_or("");
  if (http::accept_names(accept, "text/event-stream")) return stream_events(blog, request);
  return page_events(blog, request);
}

// POST /events {type,data}  ->  200 {"status":"OK"} | 400 | 429 | 503
Reply post_event(BlogService& blog, const Request& request) {
  const auto& limits = blog.limits;
  const auto now = blog.node.door().runtime().clock.now_ms();
  if (const auto wait_s = blog.outside_events.refuse(request.client, now))
    co_return http::too_many_requests(*wait_s);
  static const auto shape = http::shape_of_names({"type", "data"});
  const auto body = co_await http::parse_body(request, shape, {.keys_max = limits.event_keys_max});
  const auto type = http::text_between(body, "type", 1, limits.event_type_letters_max);
  if (!type || !std::all_of(type->begin(), type->end(), http::is_alpha))
    co_return wrong(http::must_be_between(http::code::bad_request, "type", 1,
                                          limits.event_type_letters_max, "letters"));
  if (!body["data"].is_given())
    co_return wrong({http::code::bad_request, "Data is required", "data"});
  // It has been parsed once, so it is valid, and not too deep; but not all numbers fit a double.
  const auto event = Json::parse(request.body, nullptr, /*allow_exceptions=*/false);
  if (event.is_discarded())
    co_return wrong({http::code::number_out_of_range, "A number is out of range", "data"});
  std::string data = event.at("data").dump();
  if (data.size() > limits.event_data_bytes_max)
    co_return wrong(
        {http::code::bad_request,
         std::format("Data must be at most {} bytes of JSON", limits.event_data_bytes_max),
         "data"});
  OutsideEvents::Keep keep{*type, std::move(data)};
  co_await ask<OutsideEvents>(blog.node.door(), {}, std::move(keep), in_time(blog));
  co_return http::json_response(200, R"({"status":"OK"})");
}

// ---- moderation

// GET /moderation  ->  200 {running}
Reply get_moderation(BlogService& blog, const Request&) {
  co_return http::json_response(200, Json{{"running", blog.node.moderates()}}.dump());
}

// PUT /moderation {running}, by the operator  ->  200 {running} | 400 | 401
Reply put_moderation(BlogService& blog, const Request& request) {
  if (!http::has_bearer(request, blog.operator_token)) co_return http::not_authorized();
  static const auto shape = http::shape_of_names({"running"});
  const auto body = co_await http::parse_body(request, shape);
  if (!body["running"].is_boolean())
    co_return wrong({http::code::bad_request, "Running must be true or false", "running"});
  blog.node.moderate(body["running"].text() == "true");
  co_return co_await get_moderation(blog, request);
}

// A browser's EventSource hands the blog's own to `onmessage`. What came from outside has a name of
// its own there, so that no page takes it for what has happened here.
std::vector<http::PublicEvent> public_events(const std::vector<FeedRecord>& records) {
  std::vector<http::PublicEvent> events;
  for (const auto& fed : records) {
    const bool is_outside = key_of<OutsideEvents>(fed.record.stream).has_value();
    events.push_back({fed.seq, is_outside ? "outside" : "message", event_of(fed.record).dump(),
                      std::nullopt, mark_of(fed.record)});
  }
  return events;
}

// `records`: from the one at the cursor on. It proves that the blog is still the one that was seen:
// not an older copy of it, nor another node, which numbers what happens for itself.
http::ReplayPage page_behind(const http::FeedCursor& after,
                             const std::vector<FeedRecord>& records) {
  if (after.seq > 0) {
    const bool is_there = !records.empty() && records.front().seq == after.seq;
    if (!is_there || (after.mark && *after.mark != mark_of(records.front().record)))
      return {{}, after, /*other_history=*/true};
  }
  return {public_events(records),
          records.empty() ? after : http::FeedCursor{records.back().seq, {}}};
}

}  // namespace

void add_blog_routes(http::OpenRoutes& routes, std::shared_ptr<BlogService> blog) {
  const auto on = [&](std::string_view method, std::string_view path, Route route) {
    const auto reply = [blog, route](const Request& request) { return route(*blog, request); };
    routes.on(method, path, http::handler_of(reply));
  };
  on("GET", "/posts", get_posts);
  on("POST", "/posts", post_post);
  on("POST", "/posts/create", post_post);
  on("GET", "/posts/:id/comments", get_comments);
  on("POST", "/posts/:id/comments", post_comment);
  on("GET", "/events", get_events);
  on("POST", "/events", post_event);
  on("GET", "/moderation", get_moderation);
  on("PUT", "/moderation", put_moderation);
}

void publish(http::EventStreams& streams, const std::vector<FeedRecord>& records) {
  streams.publish({records.back().seq, {}}, [&records] { return public_events(records); });
}

FeedFormat feed_format() {
  return {[](const FeedRecord& record) { return public_events({record}); }};
}

std::shared_ptr<http::EventStreams> live_stream(Door& door, ClusterFeed& feed) {
  auto replay = [&door](http::FeedCursor after, std::size_t limit, const std::string& client,
                        auto done) {
    door.feed({after.seq == 0 ? 0 : after.seq - 1, limit + 1, client},
              [after, done](Answered<std::vector<FeedRecord>> records) {
                if (!records) return done(std::nullopt);
                done(page_behind(after, *records));
              });
  };
  const http::FeedCursor end{door.runtime().journal.feed_end(), {}};
  if (door.runtime().forwarding) return feed.open_streams({}, end, replay);
  return std::make_shared<http::EventStreams>(http::EventStreamOptions{}, end, replay);
}

}  // namespace usher
