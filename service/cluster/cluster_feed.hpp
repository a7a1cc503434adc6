// An application's event feed under partial replication. Pages merge the shards' logs, live events
// come from the log tail, and cursors are positions (feed_names.hpp). Any thread may call.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/runtime/queries/log_tail.hpp"
#include "http/front/event_streams.hpp"

namespace usher {

struct FeedFormat {
  // The events of the record with seq n are numbered from n * numbers_per_record on.
  std::function<std::vector<http::PublicEvent>(const FeedRecord&)> events_of;
  std::uint64_t numbers_per_record = 1;
};

// Plain seqs as cursors. Two polls may order the same records differently, so a number is resolved
// only if every poll that returned it meant the same position. Not thread-safe.
class PolledNumbers {
 public:
  static constexpr std::size_t kept_max = 4'096;

  // Numbers below `first` may have been returned before, with unknown positions.
  explicit PolledNumbers(http::PublicSeq first) : first_(first) {}
  // An empty position: the number is not a usable cursor.
  void add(http::PublicSeq number, const LogPosition& position);
  [[nodiscard]] std::optional<LogPosition> find(http::PublicSeq number) const;

 private:
  http::PublicSeq first_;
  std::map<http::PublicSeq, LogPosition> positions_;
};

class ClusterFeed {
 public:
  // `history`: as for FeedNames. This object must outlive the node's actors.
  ClusterFeed(LogTail& tail, std::function<std::uint32_t()> history, FeedFormat format);

  // False while the application uses the node's local feed.
  [[nodiscard]] bool is_active() const { return tail_.is_active(); }
  [[nodiscard]] LogTail& tail() const { return tail_; }

  // Once, before the node starts. The arguments are those of EventStreams for the local feed, whose
  // events the application publishes through LogTail::pass_local.
  [[nodiscard]] std::shared_ptr<http::EventStreams> open_streams(http::EventStreamOptions options,
                                                                 http::FeedCursor end,
                                                                 http::ReadAfter read_local);
  // Fails a read of the local feed that ends after this feed has become active.
  [[nodiscard]] http::ReadAfter while_local(http::ReadAfter read) const;

  [[nodiscard]] std::string name_of(const LogPosition& position) const;
  // Of a name, of 0, or of a number from a recent poll. nullopt: the cursor is unknown.
  [[nodiscard]] std::optional<LogPosition> position_of(std::string_view cursor) const;

  // Linearizable. not_found: the position belongs to another history.
  void read(LogPosition after, std::size_t limit, const std::string& client,
            Callback<LogPage> done);
  // Call after read() with the events that a poll returns for the record before `position`.
  void note_polled(const std::vector<http::PublicEvent>& events, const LogPosition& position);

  // Call for every stream, before is_active() decides how to open it. The stream then continues
  // when the feed becomes active, and ends while a shard is unreachable.
  void attach(http::OpenStream& stream) const;
  // Positions an attached stream of an active feed after the cursor, or at the end if that is
  // empty.
  void seek(http::OpenStream stream, const std::string& cursor,
            Callback<http::OpenStream> done) const;

 private:
  [[nodiscard]] http::FeedCursor cursor_after(FeedSeq records) const;
  [[nodiscard]] FeedSeq records_through(const http::FeedCursor& cursor) const;
  [[nodiscard]] http::ReplayPage page_of(LogPosition position,
                                         const std::vector<FeedRecord>& records) const;
  [[nodiscard]] http::ReadAfter replay_between(LogPosition after, LogPosition until) const;

  LogTail& tail_;
  const std::function<std::uint32_t()> history_;
  const FeedFormat format_;
  mutable std::mutex mutex_;             // guards polled_
  std::optional<PolledNumbers> polled_;  // from the first read() on
};

// Last-Event-ID, or else the parameter `after`; empty if the request has neither.
[[nodiscard]] std::string stream_cursor_in(const http::Request& request);

}  // namespace usher
