#include "http/front/event_streams.hpp"

#include <algorithm>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <utility>

namespace usher::http {

namespace {

constexpr std::size_t names_of_crowd = 4;
constexpr std::size_t events_for_write = 32;  // take as long as a write does

// A data field ends with its line, so a line end inside it begins another one.
void append_data(std::string& out, std::string_view data) {
  while (true) {
    const auto end = data.find_first_of("\r\n");
    out.append("data: ").append(data.substr(0, end)).append("\n");
    if (end == std::string_view::npos) return;
    const bool pair = data[end] == '\r' && end + 1 < data.size() && data[end + 1] == '\n';
    data.remove_prefix(end + (pair ? 2 : 1));
  }
}

std::shared_ptr<const SentBatch> as_batch(const std::vector<PublicEvent>& events) {
  auto batch = std::make_shared<SentBatch>();
  batch->reserve(events.size());
  for (const PublicEvent& event : events) batch->push_back(as_sent(event));
  return batch;
}

}  // namespace

SentEventPtr as_sent(const PublicEvent& event) {
  std::string bytes =
      "id: " + (event.id.empty() ? text_of({event.seq, event.mark}) : event.id) + "\nevent: ";
  bytes.append(event.subject).append("\n");
  append_data(bytes, event.data);
  bytes.append("\n");
  return std::make_shared<const SentEvent>(
      SentEvent{event.seq, event.subject, event.audience, std::move(bytes), event.mark});
}

// EventStream

EventStream::EventStream(const EventStreamOptions& options, OpenStream opened)
    : options_(&options),
      filter_(std::move(opened.filter)),
      client_(std::move(opened.client)),
      is_lost_(opened.is_lost),
      is_new_(!opened.after && !opened.is_lost) {
  if (!opened.after) return;
  cursor_ = opened.after->seq;
  mark_ = opened.after->mark;
  is_unproved_ = *cursor_ > 0 && mark_.has_value();  // every history begins at 0
}

EventStream::~EventStream() {
  if (const auto lane = lane_.lock()) lane->remove(*this);
}

bool EventStream::may_see(const SentEvent& event) const {
  if (filter_.subject && !filter_.subject(event.subject)) return false;
  return !event.audience || filter_.all || filter_.user == event.audience;
}

void EventStream::push(const SentEventPtr& event) {
  queue_.push_back(event);
  waiting_bytes_ += event->bytes.size();
}

bool EventStream::has_room_for(const SentEvent& event) const {
  return waiting() < options_->stream_buffer_events_max &&
         waiting_bytes_ + event.bytes.size() <= options_->stream_buffer_bytes_max;
}

void EventStream::push_line(std::string bytes) {
  push(std::make_shared<const SentEvent>(SentEvent{0, {}, std::nullopt, std::move(bytes), 0}));
}

void EventStream::pop() {
  waiting_bytes_ -= queue_[written_]->bytes.size();
  queue_[written_].reset();
  if (++written_ < queue_.size()) return;
  constexpr std::size_t capacity_kept = 16;  // ten thousand streams must be small while they wait
  queue_.clear();
  if (queue_.capacity() > capacity_kept) queue_.shrink_to_fit();
  written_ = 0;
}

// StreamLane

StreamLane::StreamLane(EventStreamOptions options, FeedCursor through, ReadAfter read_after,
                       asio::any_io_executor executor)
    : options_(options),
      read_after_(std::move(read_after)),
      executor_(std::move(executor)),
      floor_(through.seq),
      through_(through),
      published_(through) {}

void StreamLane::open(EventStream& stream) {
  if (everyone_.empty()) start_listening();  // before anything below looks at through_
  stream.lane_ = weak_from_this();
  stream.place_ = everyone_.size();
  everyone_.push_back(&stream);
  if (!stream.cursor_) stream.cursor_ = through_.seq;
  // It may still be right: another lane, or a reader of the journal, can be ahead of this one.
  if (*stream.cursor_ > through_.seq) stream.is_unproved_ = true;
}

// What was published before that place may still be on its way to this lane, but in front of
// `then`.
template <class Then>
void StreamLane::with_end_id(const std::shared_ptr<EventStream>& stream, Then then) const {
  asio::post(executor_,
             [id = options_.end_id(), waiting = std::weak_ptr{stream}, then = std::move(then)] {
               const auto still_open = waiting.lock();
               if (!still_open) return;
               then(*still_open, id);
               still_open->on_ready();
             });
}

std::string StreamLane::line_of_place(const std::shared_ptr<EventStream>& stream) const {
  if (!stream->is_new_) return {};
  if (!options_.end_id) return "id: " + text_of(through_) + "\n";
  with_end_id(stream, [lane = shared_from_this()](EventStream& open, const std::string& id) {
    // Never in front of an event that is before it. Who still lacks some gets a place with them.
    (void)lane->give_news(open);
    if (*open.cursor_ >= lane->through_.seq) open.push_line("id: " + id + "\n\n");
  });
  return {};
}

// Nothing that its client has seen counts any more: it is told so, with the place it goes on from.
void StreamLane::begin_anew(const std::shared_ptr<EventStream>& stream) {
  stream->is_lost_ = false;
  if (!options_.end_id) return go_on_from_here(*stream, text_of(through_));
  stream->reading_ = true;
  with_end_id(stream, [lane = shared_from_this()](EventStream& open, const std::string& id) {
    open.reading_ = false;
    lane->go_on_from_here(open, id);
  });
}

void StreamLane::go_on_from_here(EventStream& stream, const std::string& id) const {
  stream.is_unproved_ = false;
  stream.cursor_ = through_.seq;
  stream.push_line("id: " + id + "\nevent: reset\ndata: {}\n\n");
}

// What was published meanwhile is not in the ring, so the lane begins behind it.
void StreamLane::start_listening() {
  const std::lock_guard lock(mutex_);
  listening_ = true;
  ring_.clear();
  through_ = published_;
  floor_ = through_.seq;
}

void StreamLane::stop_listening() {
  const std::lock_guard lock(mutex_);
  listening_ = false;
}

bool StreamLane::must_deliver(FeedCursor through) {
  const std::lock_guard lock(mutex_);
  published_ = through;
  return listening_;
}

void StreamLane::advance(const std::shared_ptr<EventStream>& stream) {
  using State = EventStream::State;
  while (stream->state_ == State::replaying && !stream->reading_ && stream->waiting() == 0) {
    if (stream->is_lost_) {
      begin_anew(stream);
      continue;
    }
    if (FeedCursor{*stream->cursor_, stream->mark_} == through_) stream->is_unproved_ = false;
    if (!stream->is_unproved_ && *stream->cursor_ >= through_.seq) {
      // From here on rounds give it what comes: everything up to through_ is behind it.
      stream->state_ = State::live;
    } else if (is_in_ring(*stream)) {
      if (!std::exchange(stream->has_turn_, false)) return go_round();
      replay_from_ring(*stream);
    } else if (stream->ring_wait_ == EventStream::RingWait::now) {
      return;
    } else if (may_wait_for_ring(*stream)) {
      wait_for_ring(*stream);
    } else {
      replay_from_journal(stream);
    }
  }
}

void StreamLane::remove(EventStream& stream) {
  if (stream.lane_.lock().get() != this) return;
  stream.lane_.reset();
  everyone_[stream.place_] = everyone_.back();
  everyone_[stream.place_]->place_ = stream.place_;
  everyone_.pop_back();
  if (everyone_.empty()) stop_listening();
}

// What comes behind its cursor is there, and if the cursor is still to be proved, so is its event.
bool StreamLane::is_in_ring(const EventStream& stream) const {
  if (*stream.cursor_ < floor_) return false;
  if (!stream.is_unproved_) return true;
  const auto before = [](const SentEventPtr& event, PublicSeq seq) { return event->seq < seq; };
  const auto at = std::lower_bound(ring_.begin(), ring_.end(), *stream.cursor_, before);
  return at != ring_.end() && (*at)->seq == *stream.cursor_ && (*at)->mark == stream.mark_;
}

StreamLane::Ring::const_iterator StreamLane::first_behind(PublicSeq cursor) const {
  const auto is_behind = [](PublicSeq seq, const SentEventPtr& event) { return seq < event->seq; };
  return std::upper_bound(ring_.begin(), ring_.end(), cursor, is_behind);
}

void StreamLane::replay_from_ring(EventStream& stream) {
  stream.is_unproved_ = false;
  auto next = first_behind(*stream.cursor_);
  std::size_t looked_at = 0;
  for (; next != ring_.end() && looked_at < options_.replay_page_events; ++next, ++looked_at) {
    stream.cursor_ = (*next)->seq;
    if (stream.may_see(**next)) stream.push(*next);
  }
  if (next == ring_.end()) stream.cursor_ = through_.seq;
}

void StreamLane::replay_from_journal(const std::shared_ptr<EventStream>& stream) {
  stream->reading_ = true;
  ++pages_awaited_;
  const std::weak_ptr<EventStream> waiting = stream;
  // The page comes on another thread, and may come when the stream is gone.
  auto on_read = [lane = shared_from_this(), waiting](std::optional<ReplayPage> page) {
    asio::post(lane->executor_, [lane, waiting, page = std::move(page)]() mutable {
      --lane->pages_awaited_;
      if (const auto still_open = waiting.lock()) lane->on_page(still_open, std::move(page));
    });
  };
  const FeedCursor after{*stream->cursor_, stream->is_unproved_ ? stream->mark_ : std::nullopt};
  read_after_(after, options_.replay_page_events, reader_for(*stream), std::move(on_read));
}

// Clients take turns at the readers, so thousands that are behind would leave a list one turn in
// thousands. A crowd shares a few names; one who spoils his own spoils it for a part of the others
// only (McKenney, Stochastic fairness queueing, 1990).
std::string StreamLane::reader_for(const EventStream& stream) const {
  if (pages_awaited_ <= names_of_crowd) return stream.client_;
  return "streams " + std::to_string(std::hash<std::string>{}(stream.client_) % names_of_crowd);
}

void StreamLane::on_page(const std::shared_ptr<EventStream>& stream,
                         std::optional<ReplayPage> page) {
  stream->reading_ = false;
  if (page && page->other_history) {
    begin_anew(stream);
    return stream->on_ready();
  }
  // A page that does not go on would be asked for for ever; one that proves the cursor does go on.
  const bool has_proved = std::exchange(stream->is_unproved_, false);
  if (!page || (page->through.seq <= *stream->cursor_ && !has_proved)) {
    stream->state_ = EventStream::State::replay_failed;
    return stream->on_ready();
  }
  PublicSeq through = page->through.seq;
  for (const PublicEvent& event : page->events) {
    if (event.seq <= *stream->cursor_ || event.seq > through) continue;
    if (!http::may_see(stream->filter_, event)) continue;
    stream->push(as_sent(event));
    if (!stream->may_keep(stream->waiting_bytes_)) through = event.seq;  // the rest is read later
  }
  stream->cursor_ = std::max(*stream->cursor_, through);
  advance(stream);
  if (stream->waiting() > 0) stream->on_ready();
}

// When a node has ended all its clients come back at once, and from about the same place. Each
// would have the same pages read, and lists would wait behind them. So who is not the only one
// waits until the ring has its past, if there is room for that.
bool StreamLane::may_wait_for_ring(const EventStream& stream) const {
  return stream.ring_wait_ == EventStream::RingWait::not_yet &&
         (pages_awaited_ > 0 || wanted_floor_) && stream.past_needed() < floor_ &&
         ring_.size() + (floor_ - stream.past_needed()) <= options_.ring_events;
}

void StreamLane::wait_for_ring(EventStream& stream) {
  stream.ring_wait_ = EventStream::RingWait::now;
  const bool is_being_read = wanted_floor_.has_value();
  wanted_floor_ = std::min(wanted_floor_.value_or(floor_), stream.past_needed());
  if (!is_being_read) read_before_ring();
}

// In nobody's name, as it is for all. If it fails, each reads for itself.
void StreamLane::read_before_ring() {
  const PublicSeq after =
      floor_ - std::min<PublicSeq>(floor_ - *wanted_floor_, options_.replay_page_events);
  auto on_read = [lane = shared_from_this(), after](std::optional<ReplayPage> page) {
    asio::post(lane->executor_, [lane, after, page = std::move(page)] {
      const PublicSeq wanted = *std::exchange(lane->wanted_floor_, std::nullopt);
      lane->go_round();  // first: whatever fails below, nobody waits for ever
      if (!page || !lane->put_before_ring(after, *page) || after <= wanted) return;
      lane->wanted_floor_ = wanted;
      lane->read_before_ring();
    });
  };
  read_after_({after, std::nullopt}, options_.replay_page_events, {}, std::move(on_read));
}

// False: the ring has moved on meanwhile.
bool StreamLane::put_before_ring(PublicSeq after, const ReplayPage& page) {
  if (page.other_history || after >= floor_ || page.through.seq < floor_) return false;
  SentBatch before;
  for (const PublicEvent& event : page.events)
    if (event.seq > after && event.seq <= floor_) before.push_back(as_sent(event));
  if (ring_.size() + before.size() > options_.ring_events) return false;
  ring_.insert(ring_.begin(), before.begin(), before.end());
  floor_ = after;
  return true;
}

void StreamLane::keep_in_ring(const SentEventPtr& event) {
  ring_.push_back(event);
  if (ring_.size() <= options_.ring_events) return;
  floor_ = ring_.front()->seq;
  ring_.pop_front();
}

void StreamLane::deliver(std::span<const SentEventPtr> events, FeedCursor through) {
  // It was posted to streams that have gone since, and the lane has begun anew behind it.
  if (through.seq <= through_.seq) return;
  for (const SentEventPtr& event : events) keep_in_ring(event);
  through_ = through;
  if (round_) return go_round();
  round_ = Round{everyone_.size()};
  step();
}

// Later: who calls may be a stream that is writing.
void StreamLane::go_round() {
  if (round_) return void(round_->is_followed = true);
  round_ = Round{everyone_.size()};
  asio::post(executor_, [lane = shared_from_this()] { lane->step(); });
}

// From the end of the list: who is moved to the place of one that has gone has had its turn.
void StreamLane::step() {
  for (std::size_t work = 0; work < options_.step_writes * events_for_write;) {
    round_->left = std::min(round_->left, everyone_.size());
    if (round_->left == 0) return rest();
    try {
      work += visit(*everyone_[--round_->left]);
    } catch (...) {
      step_later();  // it costs that stream its turn, and no other one anything
      throw;
    }
  }
  step_later();
}

void StreamLane::step_later() {
  ++round_->steps;
  asio::post(executor_, [lane = shared_from_this()] { lane->step(); });
}

void StreamLane::rest() {
  if (round_->steps == 0) return end_round();
  // Not a member: a lane may outlive its executor.
  const auto timer = std::make_shared<asio::steady_timer>(
      executor_, std::chrono::milliseconds(round_->steps * options_.step_rest_ms));
  timer->async_wait([timer, lane = shared_from_this()](asio::error_code) { lane->end_round(); });
}

void StreamLane::end_round() {
  if (std::exchange(round_, std::nullopt)->is_followed) go_round();
}

// Gives what that has cost, in events. on_ready() may close its own stream, never another.
std::size_t StreamLane::visit(EventStream& stream) const {
  if (stream.state_ == EventStream::State::replaying) {
    using RingWait = EventStream::RingWait;
    if (stream.ring_wait_ == RingWait::now && !wanted_floor_) stream.ring_wait_ = RingWait::over;
    if (stream.ring_wait_ == RingWait::now || stream.reading_ || stream.waiting() > 0) return 1;
    stream.has_turn_ = true;
    stream.on_ready();
    return events_for_write + options_.replay_page_events;
  }
  if (stream.state_ != EventStream::State::live) return 1;
  const std::size_t before = stream.waiting();
  const std::size_t looked_at = give_news(stream);
  if (stream.state_ == EventStream::State::live && stream.waiting() == before) return 1 + looked_at;
  stream.on_ready();
  return events_for_write + looked_at;
}

// Gives how many events it has looked at. One that has read all it got is not to blame if there is
// too much at once: it takes the rest as one that has come late does.
std::size_t StreamLane::give_news(EventStream& stream) const {
  using State = EventStream::State;
  if (*stream.cursor_ >= through_.seq) return 0;
  const State if_too_much = stream.waiting() == 0 ? State::replaying : State::overflowed;
  if (*stream.cursor_ < floor_) {
    stream.state_ = State::replaying;
    return 0;
  }
  std::size_t looked_at = 0;
  for (auto next = first_behind(*stream.cursor_); next != ring_.end(); ++next, ++looked_at) {
    if (stream.may_see(**next)) {
      if (!stream.has_room_for(**next)) {
        stream.state_ = if_too_much;
        return looked_at;
      }
      stream.push(*next);
    }
    stream.cursor_ = (*next)->seq;
  }
  stream.cursor_ = through_.seq;
  return looked_at;
}

// EventStreams

EventStreams::EventStreams(EventStreamOptions options, FeedCursor through, ReadAfter read_after)
    : options_(options), read_after_(std::move(read_after)), through_(through) {}

void EventStreams::publish(FeedCursor through, const MakeEvents& make_events) {
  const std::lock_guard lock(mutex_);
  through_ = through;
  std::vector<std::shared_ptr<StreamLane>> listening;
  for (const auto& lane : lanes_)
    if (lane->must_deliver(through)) listening.push_back(lane);
  if (listening.empty()) return;
  const auto batch = as_batch(make_events());
  for (const auto& lane : listening)
    asio::post(lane->executor_, [lane, batch, through] { lane->deliver(*batch, through); });
}

std::shared_ptr<StreamLane> EventStreams::add_lane(asio::any_io_executor executor) {
  const std::lock_guard lock(mutex_);
  lanes_.push_back(
      std::make_shared<StreamLane>(options_, through_, read_after_, std::move(executor)));
  return lanes_.back();
}

void EventStreams::remove_lanes() {
  const std::lock_guard lock(mutex_);
  lanes_.clear();
}

}  // namespace usher::http
