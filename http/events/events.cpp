// The feed: /api/events, as a stream or as an array to poll.
#include <algorithm>
#include <iterator>
#include <utility>

#include "actors/market/domain/events/subject.hpp"
#include "http/admission/access.hpp"
#include "http/core/context.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/form.hpp"
#include "http/core/listing.hpp"
#include "http/core/partial_node.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/events/feed_view.hpp"
#include "http/events/services.hpp"
#include "http/events/unknown_subject.hpp"
#include "http/front/accept.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/front/public_event.hpp"
#include "http/front/stream_answer.hpp"
#include "service/cluster/cluster_feed.hpp"
#include "service/cluster/feed_names.hpp"

namespace usher::http {
namespace {

bool wants_array(const Request& request) {
  const auto accept = request.headers.joined("Accept").value_or("");
  return accept_names(accept, "application/json") && !accept_names(accept, "text/event-stream");
}

// Who asks, and until when that is proved.
struct Asking {
  StreamFilter filter;
  std::optional<std::int64_t> ends_in_ms = {};
  std::function<bool()> has_ended = {};
};

// ?subject=: patterns with commas between them, of which one has to fit. A service sees what its
// token reaches.
std::optional<Complaint> narrow(StreamFilter& filter, const Request& request,
                                const std::vector<std::string>& granted) {
  std::vector<std::string> wanted;
  if (auto rest = request.query_param("subject")) {
    for (auto comma = rest->find(','); comma != std::string_view::npos; comma = rest->find(',')) {
      wanted.emplace_back(rest->substr(0, comma));
      rest->remove_prefix(comma + 1);
    }
    wanted.emplace_back(*rest);
    // Every event is matched against this list. Without repeats it is short.
    std::sort(wanted.begin(), wanted.end());
    wanted.erase(std::unique(wanted.begin(), wanted.end()), wanted.end());
  }
  for (const auto& subject : wanted) {
    if (!is_pattern(subject))
      return complaint_of(code::invalid_parameter, unknown_subject(subject), "subject");
    if (!covers(granted, subject))
      return complaint_of(code::invalid_parameter,
                          phrase("The token does not grant access to {0}", subject), "subject");
  }
  if (wanted.empty() && granted != std::vector<std::string>{"*"}) wanted = granted;
  if (!wanted.empty())
    filter.subject = [wanted = std::move(wanted)](std::string_view subject) {
      return covers(wanted, subject);
    };
  return std::nullopt;
}

RouteTask<Asking> asking_of(Context& context, const Request& request) {
  Asking asking;
  asking.filter.all = is_operator(context.options.auth, request);
  const auto service = co_await service_of(context, request, Scope::events);
  if (service) {
    asking.filter.all = true;
    asking.ends_in_ms = service->grant.expires_at - context.market.now();
    asking.has_ended = end_of_token(context, *service);
  }
  const auto granted = service ? service->grant.subjects : std::vector<std::string>{"*"};
  if (auto fault = narrow(asking.filter, request, granted))
    co_return std::unexpected{problem(Complaints{*std::move(fault)})};
  if (service) co_return asking;
  const auto session = co_await current_session(context, request);
  if (!session) co_return asking;
  asking.filter.user = session->user.text;
  if (session->ends_at) asking.ends_in_ms = *session->ends_at - context.market.now();
  asking.has_ended = end_of_session(context, *session);
  co_return asking;
}

// ?after=: a cursor of ours, or a plain seq.
Validated<std::optional<FeedCursor>> read_cursor(const Request& request) {
  const auto text = request.query_param("after");
  if (!text) return std::optional<FeedCursor>{};
  const auto cursor = parse_cursor(*text);
  if (!cursor)
    return std::unexpected{Complaints{complaint_of(
        code::invalid_cursor,
        phrase("After must be the id of an event, or a cursor from a Link header"), "after")}};
  return cursor;
}

// Up to `limit` events that the filter lets through, and how far that looked.
struct Poll {
  std::vector<PublicEvent> events;
  FeedCursor looked_up_to;
  bool other_history = false;
  std::string name = {};  // of that place, where there are other nodes
};

// What is asked of a poll.
struct Wanted {
  StreamFilter filter;
  std::size_t limit;
  std::string client;
};

RouteTask<Poll> poll(Context& context, Wanted wanted, FeedCursor after) {
  const auto& [filter, limit, client] = wanted;
  const auto& limits = context.options.feed;
  Poll poll{{}, after};
  FeedSeq read_up_to = feed_after(after);
  for (std::size_t scanned = 0; scanned < limits.records_scanned_max;) {
    const Piece piece{read_up_to, limits.records_per_read, client};
    const auto entries = co_await context.market.feed.read(piece);
    if (scanned == 0 && !proves(after, entries)) poll.other_history = true;
    if (poll.other_history || entries.empty()) break;
    for (const auto& entry : entries) {
      for (auto& event : public_events(entry, context.event_style())) {
        if (event.seq <= poll.looked_up_to.seq || !may_see(filter, event)) continue;
        if (poll.events.size() == limit) co_return poll;
        poll.looked_up_to = {event.seq, event.mark};
        poll.events.push_back(std::move(event));
      }
      if (behind(entry).seq >= poll.looked_up_to.seq) poll.looked_up_to = behind(entry);
    }
    read_up_to = entries.back().seq;
    scanned += entries.size();
    if (entries.size() < limits.records_per_read) break;
  }
  co_return poll;
}

// ---- among other nodes: each numbers the feed for itself, so a cursor says how much of each shard

// What a client goes on from: a place that some node has named, or a number of this node's feed.
struct Start {
  std::optional<std::string> name = {};
  std::optional<FeedCursor> number = {};
};

Task<std::optional<ShardPlaces>> places_of(FeedNames& names, Start start, std::string client) {
  if (start.name) return answered<std::optional<ShardPlaces>>(names.places_in(*start.name));
  return from_callback<std::optional<ShardPlaces>>(
      [&names, seq = feed_after(start.number.value_or(FeedCursor{})), client = std::move(client)](
          auto done) mutable { names.places_at(seq, std::move(client), std::move(done)); });
}

Task<std::optional<FeedNames::Unread>> unread(FeedNames& names, ShardPlaces seen, std::size_t limit,
                                              std::string client) {
  return from_callback<std::optional<FeedNames::Unread>>(
      [&names, limit, seen = std::move(seen), client = std::move(client)](auto done) mutable {
        names.unread(std::move(seen), limit, std::move(client), std::move(done));
      });
}

// Exactly what the client has not seen, in this node's order. An entry that shows as two events is
// not taken apart: then there is one more than was wanted.
RouteTask<Poll> poll_by_places(Context& context, Wanted wanted, Start start) {
  const auto& limits = context.options.feed;
  constexpr std::size_t rounds_per_read = 5;  // so a hundred at most, by default
  FeedNames& names = *context.services.feed_names;
  const PublicSeq seen_number = start.number ? start.number->seq : 0;
  Poll poll;
  // A number is of one node's feed, and another one has something else there.
  if (start.number) {
    const Piece piece{feed_after(*start.number), 1, wanted.client};
    const auto first = co_await context.market.feed.read(piece);
    poll.other_history = !proves(*start.number, first);
    if (poll.other_history) co_return poll;
  }
  auto places = co_await places_of(names, std::move(start), wanted.client);
  poll.other_history = !places;
  for (std::size_t scanned = 0; !poll.other_history && scanned < limits.records_scanned_max;) {
    const auto found = co_await unread(names, *places, limits.records_per_read, wanted.client);
    poll.other_history = !found;
    if (poll.other_history || found->empty()) break;
    const auto& next = *found;
    std::size_t neighbours = 1;
    while (neighbours < next.size() && next[neighbours].seq == next.front().seq + neighbours)
      ++neighbours;
    const Piece piece{next.front().seq - 1, neighbours, wanted.client};
    const auto entries = co_await context.market.feed.read(piece);
    for (std::size_t i = 0; i < entries.size(); ++i) {
      auto events = public_events(entries[i], context.event_style());
      std::erase_if(events, [&](const PublicEvent& event) {
        return event.seq <= seen_number || !may_see(wanted.filter, event);
      });
      if (!events.empty() && poll.events.size() >= wanted.limit) {
        poll.name = names.name_of(*places);
        co_return poll;
      }
      std::move(events.begin(), events.end(), std::back_inserter(poll.events));
      ++(*places)[next[i].shard];
    }
    // A cursor that lacks only every other record has more looked at than it reads.
    scanned += std::max(neighbours, limits.records_per_read / rounds_per_read);
    if (next.size() < limits.records_per_read && neighbours == next.size()) break;  // that was all
  }
  if (!poll.other_history) poll.name = names.name_of(*places);
  co_return poll;
}

Task<std::optional<FeedNames::Gaps>> gaps_in(FeedNames& names, ShardPlaces seen,
                                             std::string client) {
  return from_callback<std::optional<FeedNames::Gaps>>(
      [&names, seen = std::move(seen), client = std::move(client)](auto done) mutable {
        names.gaps_in(std::move(seen), std::move(client), std::move(done));
      });
}

ReplayPage page_of(const FeedNames::Missed& missed, const EventStyle& style) {
  ReplayPage page{{}, behind(missed.through)};
  for (const FeedRecord& record : missed.records)
    std::ranges::move(public_events(feed_entry(record), style), std::back_inserter(page.events));
  name_events(page.events, [&](std::span<const FeedSeq> seqs) {
    std::vector<std::string> names;
    for (const FeedSeq seq : seqs) {
      const auto next = std::ranges::upper_bound(missed.records, seq, {}, &FeedRecord::seq);
      names.push_back(missed.names[static_cast<std::size_t>(next - missed.records.begin())]);
    }
    return names;
  });
  return page;
}

// A stream goes on in the order of this node's feed. Where that has come as a copy, shard by shard,
// nearly all of it lies behind the first event that the client lacks.
void go_on_behind(OpenStream& stream, Context& context, ShardPlaces seen, FeedNames::Gaps gaps) {
  stream.after = behind(gaps.from);
  if (gaps.until == gaps.from) return;
  ReadAfter read = [&context, seen = std::move(seen), until = gaps.until](
                       FeedCursor after, std::size_t limit, const std::string& client, auto done) {
    // One more: the entry at the cursor may come again.
    context.services.feed_names->missed(
        seen, {feed_after(after), until}, limit + 1, client,
        [style = context.event_style(), done](const Answered<FeedNames::Missed>& missed) {
          done(missed ? std::optional{page_of(*missed, style)} : std::nullopt);
        });
  };
  if (const auto& cluster = context.services.cluster_feed)
    read = cluster->while_local(std::move(read));
  stream.own_past =
      std::make_shared<const OwnPast>(OwnPast{behind(gaps.until).seq, std::move(read)});
}

// ---- with partial replication: the shards' logs are merged

RouteTask<Poll> poll_cluster(Context& context, Wanted wanted, Start start) {
  const auto& limits = context.options.feed;
  ClusterFeed& cluster = *context.services.cluster_feed;
  auto position =
      cluster.position_of(start.name.value_or(text_of(start.number.value_or(FeedCursor{}))));
  Poll poll;
  poll.other_history = !position;
  if (poll.other_history) co_return poll;
  bool goes_on = true;
  for (std::size_t scanned = 0; goes_on && scanned < limits.records_scanned_max;) {
    const auto page = co_await attempt(from_callback<LogPage>([&](Callback<LogPage> done) {
      cluster.read(*position, limits.records_per_read, wanted.client, std::move(done));
    }));
    poll.other_history = !page && is(page.error(), Rejection::not_found);
    if (poll.other_history) co_return poll;
    if (!page) co_return std::unexpected{problem(page.error())};
    goes_on = page->has_more;
    scanned += page->records.size();
    for (const FeedRecord& each : page->records) {
      auto events = public_events(feed_entry(each), context.event_style());
      std::erase_if(events,
                    [&](const PublicEvent& event) { return !may_see(wanted.filter, event); });
      if (!events.empty() && poll.events.size() >= wanted.limit) {
        goes_on = false;
        break;
      }
      ++(*position)[each.record.shard];
      cluster.note_polled(events, *position);
      std::move(events.begin(), events.end(), std::back_inserter(poll.events));
    }
  }
  poll.name = cluster.name_of(*position);
  co_return poll;
}

// A read of the local feed is discarded if the node has lost a shard meanwhile.
RouteTask<Poll> poll_among_nodes(Context& context, Wanted wanted, Start start) {
  if (!is_partial(context)) {
    auto polled = co_await attempt(poll_by_places(context, wanted, start));
    if (!is_partial(context)) co_return polled;
  }
  co_return co_await poll_cluster(context, std::move(wanted), std::move(start));
}

Reply seek_in_cluster(Context& context, const Request& request, Response response) {
  auto stream = co_await from_callback<OpenStream>([&](Callback<OpenStream> done) {
    context.services.cluster_feed->seek(*response.stream, stream_cursor_in(request),
                                        std::move(done));
  });
  response.stream = std::move(stream);
  co_return response;
}

// ----

// The cursor that a stream's client, or `after`, names.
std::optional<std::string> name_in(const Request& request, bool is_polled) {
  const auto id = is_polled ? std::nullopt : request.headers.find("Last-Event-ID");
  std::string text;
  if (id && !id->empty())
    text = *id;
  else if (const auto after = request.query_param("after"))
    text = *after;
  return text.find('.') == std::string::npos ? std::nullopt : std::optional{std::move(text)};
}

Reply answer_poll(Context& context, const Request& request, Start start) {
  const auto& limits = context.options.feed;
  const auto limit =
      co_await read_number(request, "limit", 1, limits.events_max, limits.events_default);
  auto asking = co_await asking_of(context, request);
  Wanted wanted{std::move(asking.filter), static_cast<std::size_t>(limit),
                client_key(request.client)};
  const bool is_by_number = start.number.has_value();
  auto polling = context.services.feed_names
                     ? poll_among_nodes(context, std::move(wanted), std::move(start))
                     : poll(context, std::move(wanted), start.number.value_or(FeedCursor{}));
  const auto polled = co_await std::move(polling);
  if (polled.other_history && is_by_number && is_partial(context))
    co_return error_response(
        410, code::history_gone,
        phrase(
            "This seq is no longer a valid cursor: follow the Link header, or start again from 0"));
  if (polled.other_history) co_return history_gone();
  auto response = json_response(
      200, json_of([&](JsonWriter& json) { json.array(polled.events, write_event); }));
  response.header(
      "Link",
      next_link("/api/events",
                {{"limit", std::to_string(limit)},
                 {"after", polled.name.empty() ? text_of(polled.looked_up_to) : polled.name},
                 {"subject", std::string{request.query_param("subject").value_or("")}}}));
  response.header("Cache-Control", "private, no-cache");
  response.header("Vary", "Accept");
  co_return response;
}

// GET /api/events?after&limit&subject  ->  a stream | 200 | 400 | 410 | 503
Reply get_events(Context& context, const Request& request) {
  const bool is_polled = wants_array(request);
  Start start{.name = name_in(request, is_polled)};
  // Of a cluster, and this node is alone: as after a restore.
  const bool is_lost =
      !context.services.feed_names && start.name && parse_place(*start.name).has_value();
  if (is_lost && is_polled) co_return history_gone();
  if (!context.services.feed_names) start.name.reset();
  if (!start.name && !is_lost) start.number = co_await read_cursor(request);
  if (is_polled || start.name || start.number)
    co_await context.market.admission.refresh_takedowns();
  if (is_polled) co_return co_await answer_poll(context, request, std::move(start));
  if (const auto why = context.not_ready_because()) co_return not_ready(*why);
  auto asking = co_await asking_of(context, request);
  OpenStream stream{std::move(asking.filter), start.number};
  stream.ends_in_ms = asking.ends_in_ms;
  stream.has_ended = std::move(asking.has_ended);
  end_when_not_ready(context, stream);
  stream.is_lost = is_lost;
  if (context.services.cluster_feed) context.services.cluster_feed->attach(stream);
  auto response = stream_answer(request, std::move(stream));
  if (!is_partial(context)) {
    if (!start.name) co_return response;
    response.stream->after.reset();
    response.stream->is_lost = true;
    auto seen = context.services.feed_names->places_in(*start.name);
    if (!seen) co_return response;
    const auto gaps =
        co_await attempt(gaps_in(*context.services.feed_names, *seen, client_key(request.client)));
    if (!is_partial(context)) {
      if (!gaps) co_return problem(gaps.error());
      response.stream->is_lost = !*gaps;
      if (*gaps) go_on_behind(*response.stream, context, *std::move(seen), **gaps);
      co_return response;
    }
  }
  co_return co_await seek_in_cluster(context, request, std::move(response));
}

}  // namespace

void add_event_routes(Routes& routes) { routes.on("GET", "/api/events", takes_only(), get_events); }

}  // namespace usher::http
