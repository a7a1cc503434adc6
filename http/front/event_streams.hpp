// Server-Sent Events to many sockets. The journal's thread publishes; each event is formatted once
// and handed once to every io thread that has a stream; there a lane keeps it in a ring, and goes
// round to give each stream what is new for it. While no stream is open nothing is even formatted.
// A stream that starts behind is brought up first: from the ring of recent events, and before that
// from the journal. It sees every event behind its cursor once, in order. A cursor of another
// history is told so.
#pragma once

#include <asio/any_io_executor.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "http/front/message.hpp"
#include "http/front/public_event.hpp"
#include "http/front/sse/event_ring.hpp"
#include "http/front/sse/paced_rounds.hpp"

namespace usher::http {

// Events behind a cursor: complete up to and with `through`, which may be above the last event
// (not every seq is an event) but never below the cursor.
struct ReplayPage {
  std::vector<PublicEvent> events;  // by increasing seq
  FeedCursor through;
  // The cursor that was asked for is of another history: its mark is not what stands there, or
  // nothing stands there yet. Then there is nothing else in the page.
  bool other_history = false;
};

// Reads up to about `limit` events behind `after` for `client`: clients take turns. `done` is
// called exactly once, on any thread; nullopt when they could not be read.
using ReadAfter = std::function<void(FeedCursor after, std::size_t limit, const std::string& client,
                                     std::function<void(std::optional<ReplayPage>)> done)>;

// Of a client that has seen some of what is behind its cursor, at another node: up to that event it
// is brought up by a reader of its own, which leaves these out.
struct OwnPast {
  PublicSeq until = 0;
  ReadAfter read_after;
};

struct EventStreamOptions {
  std::size_t ring_events = 16'384;  // recent events kept in memory
  // Of one stream that reads slower than events come; past it the stream is closed, and its client
  // resumes from the last id that it has seen.
  std::size_t stream_buffer_bytes_max = 256 * 1024;
  std::size_t stream_buffer_events_max = 4'096;
  std::size_t replay_page_events = 500;
  // Of one step of a lane's round, and the rest for it: about as long as these take.
  std::size_t step_writes = 128;
  std::size_t step_rest_ms = 1;
  std::int64_t heartbeat_ms = 15'000;  // a comment, when nothing else was sent
  std::int64_t retry_ms = 2'000;       // when a client may connect again
  // A stream of the feed is finished after half of it to all of it, so that a balancer deals it out
  // anew. 0: never.
  std::int64_t time_ms_max = 0;
  // Where events have ids of their own (PublicEvent::id): that of a place that all publish() had
  // said is behind by then, for who begins anew there. Any thread.
  std::function<std::string()> end_id = {};
  // The least pause after a round. Events that arrive meanwhile share one write per stream.
  std::size_t round_rest_ms = 0;
};

class StreamLane;

// One open stream: what waits to be written. Lives on its lane's thread.
class EventStream {
 public:
  EventStream(const EventStreamOptions& options, OpenStream opened);
  virtual ~EventStream();
  EventStream(const EventStream&) = delete;
  EventStream& operator=(const EventStream&) = delete;

  enum class State { replaying, live, overflowed, replay_failed };
  [[nodiscard]] State state() const { return state_; }

  // The events that wait, oldest first; written ones are taken off with pop().
  [[nodiscard]] std::size_t waiting() const { return queue_.size() - written_; }
  [[nodiscard]] const SentEventPtr& waiting_at(std::size_t i) const { return queue_[written_ + i]; }
  void pop();
  // Behind what waits, past the limits: comments and hints, which are few.
  void push_line(std::string bytes);

 protected:
  // Called on the lane's thread when there is something to write, or it has overflowed or lost its
  // replay.
  virtual void on_ready() = 0;
  // Whether it may keep so much of its past until that is read; events that happen now are shared.
  [[nodiscard]] virtual bool may_keep(std::size_t /*bytes*/) { return true; }

 private:
  friend class StreamLane;
  // While it replays, before it gets more.
  enum class Awaits : std::uint8_t {
    nothing,
    round,   // it gets one page of the ring at once, and then one in each round
    answer,  // a page of the journal, or the place where it begins anew
    ring,    // until that is read back to its cursor, or can't be
  };

  [[nodiscard]] FeedCursor place() const { return {*cursor_, mark_}; }
  // It replays, has written all it got, and nothing is being read for it.
  [[nodiscard]] bool is_ready_for_more() const;
  [[nodiscard]] bool may_see(const SentEvent& event) const;
  // It needs the events behind this: also the one by which its cursor is proved.
  [[nodiscard]] PublicSeq past_needed() const { return *cursor_ - (is_unproved_ ? 1 : 0); }
  void push(const SentEventPtr& event);
  [[nodiscard]] bool has_room_for(const SentEvent& event) const;

  const EventStreamOptions* options_;
  const StreamFilter filter_;
  const std::string client_;
  std::shared_ptr<const OwnPast> own_past_;  // until it is behind that
  std::optional<PublicSeq> cursor_;          // seen through; nullopt: live only
  std::optional<std::uint32_t> mark_;        // of the cursor that its client came with
  bool is_unproved_ = false;                 // that cursor may be of another history
  bool is_lost_ = false;                     // and this one is
  const bool is_new_;                        // its client came without any
  State state_ = State::replaying;
  Awaits awaits_ = Awaits::nothing;
  bool has_waited_for_ring_ = false;  // it does so once
  std::vector<SentEventPtr> queue_;
  std::size_t written_ = 0;  // at the front of queue_
  std::size_t waiting_bytes_ = 0;

  std::weak_ptr<StreamLane> lane_;  // while it is open there
  std::size_t index_ = 0;           // in the lane's list of all open streams
};

// The streams of one io thread. All calls on that thread, except must_deliver().
//
// A write costs as much for one event as for thirty, and thousands of streams take longer than
// events are apart. So they are written in rounds (paced_rounds.hpp), each with all that the ring
// has behind its cursor: however many watch, they get more at once and later.
class StreamLane : public std::enable_shared_from_this<StreamLane> {
 public:
  StreamLane(EventStreamOptions options, FeedCursor through, ReadAfter read_after,
             asio::any_io_executor executor);

  [[nodiscard]] const EventStreamOptions& options() const { return options_; }
  // What is published from here on reaches the stream: to be called before its client can know
  // that it is open.
  void open(EventStream& stream);
  // For a client that came without a cursor: the line that tells it what to come back with, until
  // it has seen an event. Else whatever happens while it comes back would be missing. Empty where
  // that follows by itself (EventStreamOptions::end_id), or the client has a cursor.
  [[nodiscard]] std::string line_of_place(const std::shared_ptr<EventStream>& stream) const;
  // Starts the replay, or goes on with it: to be called again when all that waited has been
  // written. Reads ahead no further than one page, and may leave that to a later on_ready().
  void advance(const std::shared_ptr<EventStream>& stream);
  void remove(EventStream& stream);  // idempotent
  void deliver(std::span<const SentEventPtr> events, FeedCursor through);
  // By publish(), for each batch: whether deliver() must follow. False while no stream is open.
  [[nodiscard]] bool must_deliver(FeedCursor through);

  [[nodiscard]] std::size_t open_streams() const { return everyone_.size(); }

 private:
  friend class EventStreams;
  using State = EventStream::State;
  using Awaits = EventStream::Awaits;

  void start_listening();
  void stop_listening();
  template <class Then>
  void with_end_id(const std::shared_ptr<EventStream>& stream, Then then) const;
  void begin_anew(const std::shared_ptr<EventStream>& stream);
  void go_on_from_here(EventStream& stream, const std::string& id) const;
  [[nodiscard]] bool is_in_ring(const EventStream& stream) const;
  void replay_from_ring(EventStream& stream) const;
  void replay_from_journal(const std::shared_ptr<EventStream>& stream);
  [[nodiscard]] std::string reader_for(const EventStream& stream) const;
  void on_page(const std::shared_ptr<EventStream>& stream, std::optional<ReplayPage> page);
  [[nodiscard]] bool may_wait_for_ring(const EventStream& stream) const;
  void wait_for_ring(EventStream& stream);
  void read_before_ring();
  void on_page_before_ring(PublicSeq after, const std::optional<ReplayPage>& page);
  std::size_t visit(EventStream& stream) const;
  std::size_t give_news(EventStream& stream) const;

  const EventStreamOptions options_;
  const ReadAfter read_after_;
  const asio::any_io_executor executor_;
  EventRing ring_;
  const std::shared_ptr<PacedRounds> rounds_;  // of everyone_
  std::optional<PublicSeq> wanted_floor_;      // while the ring is read back to it
  std::size_t pages_awaited_ = 0;              // by single streams
  std::vector<EventStream*> everyone_;

  // Each batch is asked for either before the lane listens: then published_, where the lane begins,
  // is behind it, and the journal has it. Or while it listens: then it is delivered, and so are all
  // that follow until the last stream is gone. None is missed, and none is in both.
  std::mutex mutex_;
  bool listening_ = false;
  FeedCursor published_;
};

// The events of a batch, by increasing seq.
using MakeEvents = std::function<std::vector<PublicEvent>()>;

class EventStreams {
 public:
  // `through`: the cursor behind all events that were published before this process.
  EventStreams(EventStreamOptions options, FeedCursor through, ReadAfter read_after);

  // The next events, complete up to and with `through`; the journal has them already. They are made
  // only when a stream is open. From one thread.
  void publish(FeedCursor through, const MakeEvents& make_events);
  // A higher number says that past events now read differently, so cached ones are dropped.
  void set_revision(std::size_t revision);

  // For each io thread, by the front; the executor must stay usable until remove_lanes().
  [[nodiscard]] std::shared_ptr<StreamLane> add_lane(asio::any_io_executor executor);
  void remove_lanes();

 private:
  const EventStreamOptions options_;
  const ReadAfter read_after_;
  std::mutex mutex_;  // publish() against add_lane() and remove_lanes()
  FeedCursor through_;
  std::size_t revision_ = 0;
  std::vector<std::shared_ptr<StreamLane>> lanes_;
};

}  // namespace usher::http
