#include "service/cluster/cluster_feed.hpp"

#include <algorithm>
#include <utility>

#include "service/cluster/feed_names.hpp"

namespace usher {

void PolledNumbers::add(http::PublicSeq number, const LogPosition& position) {
  if (number < first_) return;
  LogPosition& known = positions_.try_emplace(number, position).first->second;
  if (known != position) known.clear();
  if (positions_.size() <= kept_max) return;
  first_ = positions_.begin()->first + 1;
  positions_.erase(positions_.begin());
}

std::optional<LogPosition> PolledNumbers::find(http::PublicSeq number) const {
  const auto found = positions_.find(number);
  if (found == positions_.end() || found->second.empty()) return std::nullopt;
  return found->second;
}

ClusterFeed::ClusterFeed(LogTail& tail, std::function<std::uint32_t()> history, FeedFormat format)
    : tail_(tail), history_(std::move(history)), format_(std::move(format)) {}

// ---- cursors

std::string ClusterFeed::name_of(const LogPosition& position) const {
  return usher::name_of(history_(), position);
}

std::optional<LogPosition> ClusterFeed::position_of(std::string_view cursor) const {
  LogPosition start = tail_.log().start();
  if (auto named = parse_place(cursor)) {
    if (named->history != history_() || named->places.size() != start.size()) return std::nullopt;
    return std::move(named->places);
  }
  const auto number = http::parse_cursor(cursor);
  if (number && number->seq < format_.numbers_per_record) return start;
  const std::lock_guard lock{mutex_};
  if (!number || number->mark || !polled_) return std::nullopt;
  return polled_->find(number->seq);
}

http::FeedCursor ClusterFeed::cursor_after(FeedSeq records) const {
  return {records == 0 ? 0 : (records + 1) * format_.numbers_per_record - 1};
}

// The records whose events are all at or before the cursor.
FeedSeq ClusterFeed::records_through(const http::FeedCursor& cursor) const {
  return std::max<FeedSeq>((cursor.seq + 1) / format_.numbers_per_record, 1) - 1;
}

std::string stream_cursor_in(const http::Request& request) {
  if (const auto id = request.headers.find("Last-Event-ID"); id && !id->empty())
    return std::string{*id};
  return std::string{request.query_param("after").value_or("")};
}

// ---- polls

void ClusterFeed::read(LogPosition after, std::size_t limit, const std::string& client,
                       Callback<LogPage> done) {
  auto check = [this, after, done = std::move(done)](Answered<LogPage> page) {
    if (page && !is_at_or_before(after, page->ends))
      return done(std::unexpected(Refusal{rejections::not_found, 0, {}}));
    if (page) {
      const std::lock_guard lock{mutex_};
      if (!polled_) polled_.emplace(records_before(page->ends) * format_.numbers_per_record);
    }
    done(std::move(page));
  };
  tail_.log().read({std::move(after), {}, limit}, ClusterLog::Mode::fenced, client,
                   std::move(check));
}

void ClusterFeed::note_polled(const std::vector<http::PublicEvent>& events,
                              const LogPosition& position) {
  const LogPosition inside_a_record;
  const std::lock_guard lock{mutex_};
  for (const http::PublicEvent& event : events)
    polled_->add(event.seq, &event == &events.back() ? position : inside_a_record);
}

// ---- streams

// Only a record's last event moves the cursor past it.
http::ReplayPage ClusterFeed::page_of(LogPosition position,
                                      const std::vector<FeedRecord>& records) const {
  http::ReplayPage page{{}, cursor_after(records_before(position) + records.size())};
  for (const FeedRecord& each : records) {
    auto events = format_.events_of(each);
    for (std::size_t i = 0; i + 1 < events.size(); ++i) events[i].id = name_of(position);
    ++position[each.record.shard];
    if (!events.empty()) events.back().id = name_of(position);
    for (auto& event : events) page.events.push_back(std::move(event));
  }
  return page;
}

http::ReadAfter ClusterFeed::while_local(http::ReadAfter read) const {
  return [this, read = std::move(read)](http::FeedCursor after, std::size_t limit,
                                        const std::string& client, auto done) {
    read(after, limit, client, [this, done](std::optional<http::ReplayPage> page) {
      if (is_active()) page.reset();
      done(std::move(page));
    });
  };
}

std::shared_ptr<http::EventStreams> ClusterFeed::open_streams(http::EventStreamOptions options,
                                                              http::FeedCursor end,
                                                              http::ReadAfter read_local) {
  options.end_id = [this, is_always_named = bool{options.end_id}] {
    const LogPosition position = tail_.position();
    if (is_always_named || is_active()) return name_of(position);
    return http::text_of(cursor_after(records_before(position)));
  };
  // A stream that has fallen behind the tail's memory ends, and its client resumes by position.
  auto replay = [this, local = while_local(std::move(read_local))](
                    http::FeedCursor after, std::size_t limit, const std::string& client,
                    auto done) {
    if (!is_active()) return local(after, limit, client, std::move(done));
    const auto recent = tail_.recent(records_through(after), limit);
    if (!recent || after.mark) return done(std::nullopt);
    done(page_of(recent->before, recent->records));
  };
  auto streams = std::make_shared<http::EventStreams>(std::move(options), end, std::move(replay));
  tail_.set_listener(
      [this, streams](const LogPosition& before, const std::vector<FeedRecord>& records) {
        streams->publish(cursor_after(records_before(before) + records.size()),
                         [&] { return page_of(before, records).events; });
      });
  return streams;
}

void ClusterFeed::attach(http::OpenStream& stream) const {
  stream.has_ended = [&log_tail = tail_, lease = tail_.lease(),
                      has_ended = std::move(stream.has_ended)] {
    return !log_tail.keep_running() || (has_ended && has_ended());
  };
}

// Any order of the records between two positions ends at the same seq. A stream can therefore read
// its past in an order of its own, and then join the tail.
void ClusterFeed::seek(http::OpenStream stream, const std::string& cursor,
                       Callback<http::OpenStream> done) const {
  tail_.catch_up([this, stream = std::move(stream), cursor,
                  done = std::move(done)](const Answered<LogPosition>& end) mutable {
    if (!end) return done(std::unexpected(end.error()));
    const auto seen = position_of(cursor);
    const bool resumes = seen && is_at_or_before(*seen, *end);
    stream.after.reset();
    stream.is_lost = !cursor.empty() && !resumes;
    if (resumes) {
      stream.after = cursor_after(records_before(*seen));
      stream.own_past = std::make_shared<const http::OwnPast>(
          http::OwnPast{cursor_after(records_before(*end)).seq, replay_between(*seen, *end)});
    }
    done(std::move(stream));
  });
}

// A stream reads one page at a time, and may take only the beginning of it.
http::ReadAfter ClusterFeed::replay_between(LogPosition after, LogPosition until) const {
  struct LastPage {
    LogPosition before;
    std::vector<ShardNumber> shards;  // of its records
  };
  return [this, until = std::move(until),
          last = std::make_shared<LastPage>(LastPage{std::move(after), {}})](
             http::FeedCursor cursor, std::size_t limit, const std::string& client,
             std::function<void(std::optional<http::ReplayPage>)> done) {
    const FeedSeq taken = records_through(cursor) - records_before(last->before);
    if (taken > last->shards.size()) return done(std::nullopt);
    for (FeedSeq i = 0; i < taken; ++i) ++last->before[last->shards[i]];
    last->shards.clear();
    tail_.log().read({last->before, until, limit}, ClusterLog::Mode::unfenced, client,
                     [this, last, done](const Answered<LogPage>& page) {
                       if (!page) return done(std::nullopt);
                       for (const FeedRecord& each : page->records)
                         last->shards.push_back(each.record.shard);
                       done(page_of(last->before, page->records));
                     });
  };
}

}  // namespace usher
