#include "actors/market/events/delivery/remote_log.hpp"

#include <algorithm>
#include <map>
#include <memory>

#include "actors/market/core/codec.hpp"
#include "actors/runtime/codec/members.hpp"
#include "actors/runtime/queries/query_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

namespace usher {
namespace delivery_query {
namespace {

struct WireEvent {
  LoggedEvent event;
};
void put(ByteWriter& out, const WireEvent& x) {
  put_log_record(out.varint(x.event.place), *x.event.record);
}
void get(ByteReader& in, WireEvent& x) {
  x.event.place = in.varint();
  x.event.record = std::make_shared<const Record>(get_log_record(in));
  x.event.shard = x.event.record->shard;
  if (x.event.place / 2 != x.event.record->offset) in.fail();
}

// The subjects of a subscription, without its secrets and dead letters.
struct Filter {
  Subscription::State state;
};
void put(ByteWriter& out, const Filter& x) {
  Subscription::State subjects;
  subjects.definition.subjects = x.state.definition.subjects;
  subjects.former = x.state.former;
  out.text(encode_state(subjects));
}
void get(ByteReader& in, Filter& x) {
  auto state = decode_state<Subscription>(in.text());
  if (!state) return in.fail();
  x.state = *std::move(state);
}

// A log only grows, so a replica needs a read fence only if it lacks records that a query reads.
struct Header {
  std::string client;
  LogPosition needed;  // 0: the query does not read that shard

  bool need(std::uint64_t shard, Offset end) {
    if (shard < needed.size()) needed[shard] = std::max(needed[shard], end);
    return shard < needed.size();
  }
};

struct Spot {
  std::uint64_t shard = 0;
  Place place = 0;
};

struct Listed {
  static constexpr QueryId id = QueryNumber::listed_events;
  using Item = WireEvent;
  Header header;
  std::vector<Spot> spots = {};

  bool read(const Journal& journal, const ShardSet& shards, std::vector<Item>& out) const {
    for (const Spot& spot : spots) {
      if (!has_shard(shards, spot.shard)) continue;
      const auto events = read_listed(journal, {Unsettled{spot.shard, spot.place}});
      if (!events) return false;
      out.push_back({events->front()});
    }
    return true;
  }
};

struct WireStretch {
  Spot end;
  std::vector<WireEvent> events = {};
};

struct AfterMarks {
  static constexpr QueryId id = QueryNumber::after_marks;
  using Item = WireStretch;
  Header header;
  Filter filter;
  Places marks;
  std::size_t first = 0, limit = 0;

  bool read(const Journal& journal, const ShardSet& shards, std::vector<Item>& out) const {
    if (marks.size() != journal.shard_count()) return false;
    Places own(marks.size(), std::numeric_limits<Place>::max());  // nothing follows in other shards
    for (const ShardNumber shard : shards) own[shard] = marks[shard];
    const auto stretches = read_behind(journal, filter.state, own, first, limit);
    if (!stretches) return false;
    for (const Stretch& stretch : *stretches) {
      out.push_back({{stretch.shard, stretch.end}});
      for (const LoggedEvent& event : stretch.events) out.back().events.push_back({event});
    }
    return true;
  }
};

struct NextInStreams {
  static constexpr QueryId id = QueryNumber::next_in_streams;
  using Item = WireEvent;  // none for a stream without a next event
  Header header;
  Filter filter;
  std::vector<Dispatcher::Question> questions = {};

  bool read(const Journal& journal, const ShardSet& shards, std::vector<Item>& out) const {
    for (const Dispatcher::Question& question : questions) {
      if (!has_shard(shards, question.shard)) continue;
      const auto next = find_next(journal, filter.state, question);
      if (!next) return false;
      if (*next) out.push_back({**next});
    }
    return true;
  }
};

template <class Q>
void define(RemoteQueries& queries) {
  queries.define(
      Q::id,
      [&runtime = queries.runtime()](std::string_view bytes) -> std::optional<RemoteQueries::Task> {
        auto parsed = read_all<Q>(bytes);
        if (!parsed || parsed->header.needed.size() != runtime.shards.count()) return std::nullopt;
        const auto query = std::make_shared<const Q>(*std::move(parsed));
        RemoteQueries::Task task{
            runtime.lists, query->header.client, {}, !has_reached(runtime, query->header.needed)};
        task.read = [&runtime, query](const ShardSet& shards) -> Answered<std::string> {
          std::vector<typename Q::Item> items;
          if (!query->read(runtime.journal, shards, items))
            return failed_with(Failure::unavailable);
          return query_bytes(items);
        };
        return task;
      });
}

template <class Q>
QueryRequest request_of(const Q& query) {
  QueryRequest request{Q::id, {}, query_bytes(query)};
  for (std::size_t shard = 0; shard < query.header.needed.size(); ++shard)
    if (query.header.needed[shard] > 0) add_shard(request.shards, shard);
  return request;
}

}  // namespace
}  // namespace delivery_query

RemoteLog::RemoteLog(const ClusterLog& log, Doorbell& doorbell)
    : log_(log), doorbell_(doorbell), ends_(log.start().size()) {
  delivery_query::define<delivery_query::Listed>(log.queries());
  delivery_query::define<delivery_query::AfterMarks>(log.queries());
  delivery_query::define<delivery_query::NextInStreams>(log.queries());
}

bool RemoteLog::is_needed() const { return !log_.queries().holds_all(); }

// ---- ends

DurationMs RemoteLog::now() const { return log_.queries().runtime().forwarding->steady_ms(); }

bool RemoteLog::Poll::try_begin(DurationMs now, DurationMs every_ms) {
  if (now - began_at < every_ms || is_running.exchange(true)) return false;
  began_at = now;
  return true;
}

void RemoteLog::refresh() {
  if (fenced_.try_begin(now(), verify_every_ms)) verify([this] { fenced_.is_running = false; });
  if (!unfenced_.try_begin(now(), poll_ms)) return;
  log_.read({log_.start()}, ClusterLog::Mode::reachable, "log ends",
            [this](const Answered<LogPage>& page) {
              if (page) raise_ends(page->ends);
              unfenced_.is_running = false;
            });
}

void RemoteLog::verify(std::function<void()> then) {
  log_.read({log_.start()}, ClusterLog::Mode::fenced, "log ends",
            [this, then = std::move(then)](const Answered<LogPage>& page) {
              if (page) raise_ends(page->ends);
              verified_at_ = page ? now() : long_ago;
              then();
            });
}

bool RemoteLog::is_verified() const { return now() - verified_at_ < verified_for_ms; }

void RemoteLog::raise_ends(const LogPosition& found) {
  bool has_moved = false;
  for (std::size_t shard = 0; shard < ends_.size(); ++shard) {
    Offset known = ends_[shard];
    while (known < found[shard] && !ends_[shard].compare_exchange_weak(known, found[shard])) {
    }
    has_moved = has_moved || known < found[shard];
  }
  if (has_moved) doorbell_.ring();
}

Offset RemoteLog::end_of(ShardNumber shard) const {
  const Offset local = log_.queries().runtime().journal.shard_end(shard);
  return is_needed() ? std::max<Offset>(local, ends_[shard]) : local;
}

Places RemoteLog::ends() const {
  Places places;
  for (const ShardNumber shard : log_.queries().all_shards()) places.push_back(2 * end_of(shard));
  return places;
}

// ---- reads

void RemoteLog::read_listed(const std::string& client, std::vector<Unsettled> listed,
                            Callback<std::vector<LoggedEvent>> done) const {
  using delivery_query::WireEvent;
  delivery_query::Listed query{{client, log_.start()}};
  for (const Unsettled& each : listed) {
    if (!query.header.need(each.shard, each.place / 2 + 1))
      return done(failed_with(Failure::unavailable));
    query.spots.push_back({each.shard, each.place});
  }
  auto in_order = [listed = std::move(listed),
                   done = std::move(done)](const Answered<std::vector<WireEvent>>& found) {
    if (!found) return done(std::unexpected(found.error()));
    std::map<std::pair<std::uint64_t, Place>, LoggedEvent> by_spot;
    for (const WireEvent& each : *found) by_spot[{each.event.shard, each.event.place}] = each.event;
    std::vector<LoggedEvent> events;
    for (const Unsettled& each : listed) {
      events.push_back(by_spot[{each.shard, each.place}]);
      if (!events.back().record) return done(failed_with(Failure::unavailable));
    }
    done(std::move(events));
  };
  log_.queries().gather(request_of(query), concatenating<WireEvent>(std::move(in_order)));
}

void RemoteLog::read_behind(const std::string& client, const Subscription::State& subscription,
                            const Places& marks, std::size_t first, std::size_t limit,
                            Callback<std::vector<Stretch>> done) const {
  using delivery_query::WireStretch;
  delivery_query::AfterMarks query{{client, log_.start()}, {subscription}, marks, first, limit};
  for (const ShardNumber shard : log_.queries().all_shards())
    if (marks[shard] / 2 < end_of(shard)) query.header.need(shard, marks[shard] / 2 + 1);
  // As in a local read, the shards take turns from `first` on until there are enough events.
  auto in_turn = [first, limit, count = marks.size(),
                  done = std::move(done)](Answered<std::vector<WireStretch>> found) {
    if (!found) return done(std::unexpected(found.error()));
    std::sort(found->begin(), found->end(), [first](const WireStretch& a, const WireStretch& b) {
      return std::pair{a.end.shard < first, a.end.shard} <
             std::pair{b.end.shard < first, b.end.shard};
    });
    std::vector<Stretch> stretches;
    std::size_t events = 0;
    for (const WireStretch& each : *found) {
      if (each.end.shard >= count) return done(failed_with(Failure::unavailable));
      if (events >= limit) break;
      stretches.push_back({each.end.shard, {}, each.end.place});
      for (const auto& wire : each.events) stretches.back().events.push_back(wire.event);
      events += each.events.size();
    }
    done(std::move(stretches));
  };
  log_.queries().gather_reachable(request_of(query),
                                  concatenating<WireStretch>(std::move(in_turn)));
}

void RemoteLog::find_next(const std::string& client, const Subscription::State& subscription,
                          const std::vector<Dispatcher::Question>& questions,
                          Callback<NextEvents> done) const {
  using delivery_query::WireEvent;
  delivery_query::NextInStreams query{{client, log_.start()}, {subscription}, questions};
  std::map<std::string, std::optional<LoggedEvent>> next;
  for (const Dispatcher::Question& each : questions) {
    if (!query.header.need(each.shard, (each.below + 1) / 2))
      return done(failed_with(Failure::unavailable));
    next.try_emplace(each.stream);
  }
  auto by_stream = [next = std::move(next),
                    done = std::move(done)](const Answered<std::vector<WireEvent>>& found) mutable {
    if (!found) return done(std::unexpected(found.error()));
    for (const WireEvent& each : *found) next[each.event.record->stream] = each.event;
    done(NextEvents(next.begin(), next.end()));
  };
  log_.queries().gather(request_of(query), concatenating<WireEvent>(std::move(by_stream)));
}

}  // namespace usher
