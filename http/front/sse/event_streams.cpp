#include "http/front/event_streams.hpp"

#include <algorithm>
#include <asio/post.hpp>
#include <chrono>
#include <utility>

namespace usher::http {

namespace {

constexpr std::size_t names_of_crowd = 4;
constexpr std::size_t events_for_write = 32;  // take as long as a write does

using SentBatch = std::vector<SentEventPtr>;

std::shared_ptr<const SentBatch> as_batch(const std::vector<PublicEvent>& events) {
  auto batch = std::make_shared<SentBatch>();
  batch->reserve(events.size());
  for (const PublicEvent& event : events) batch->push_back(as_sent(event));
  return batch;
}

}  // namespace

// EventStream

EventStream::EventStream(const EventStreamOptions& options, OpenStream opened)
    : options_(&options),
      filter_(std::move(opened.filter)),
      client_(std::move(opened.client)),
      own_past_(std::move(opened.own_past)),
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

bool EventStream::is_ready_for_more() const {
  return state_ == State::replaying && waiting() == 0 &&
         (awaits_ == Awaits::nothing || awaits_ == Awaits::round);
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
      ring_(options.ring_events, through),
      rounds_(std::make_shared<PacedRounds>(
          PacedRounds::Pace{options.step_writes * events_for_write,
                            std::chrono::milliseconds(options.step_rest_ms),
                            std::chrono::milliseconds(options.round_rest_ms)},
          PacedRounds::Members{[this] { return everyone_.size(); },
                               [this](std::size_t place) { return visit(*everyone_[place]); }},
          executor_)),
      published_(through) {}

void StreamLane::open(EventStream& stream) {
  if (everyone_.empty()) start_listening();  // before anything below looks at the ring
  stream.lane_ = weak_from_this();
  stream.index_ = everyone_.size();
  everyone_.push_back(&stream);
  if (!stream.cursor_) stream.cursor_ = ring_.through().seq;
  // It may still be right: another lane, or a reader of the journal, can be ahead of this one.
  if (*stream.cursor_ > ring_.through().seq) stream.is_unproved_ = true;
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
  if (!options_.end_id) return "id: " + text_of(ring_.through()) + "\n";
  with_end_id(stream, [lane = shared_from_this()](EventStream& open, const std::string& id) {
    // Never in front of an event that is before it. Who still lacks some gets a place with them.
    (void)lane->give_news(open);
    if (*open.cursor_ >= lane->ring_.through().seq) open.push_line("id: " + id + "\n\n");
  });
  return {};
}

// Nothing that its client has seen counts any more: it is told so, with the place it goes on from.
void StreamLane::begin_anew(const std::shared_ptr<EventStream>& stream) {
  stream->is_lost_ = false;
  if (!options_.end_id) return go_on_from_here(*stream, text_of(ring_.through()));
  stream->awaits_ = Awaits::answer;
  with_end_id(stream, [lane = shared_from_this()](EventStream& open, const std::string& id) {
    open.awaits_ = Awaits::nothing;
    lane->go_on_from_here(open, id);
  });
}

void StreamLane::go_on_from_here(EventStream& stream, const std::string& id) const {
  stream.is_unproved_ = false;
  stream.cursor_ = ring_.through().seq;
  stream.push_line("id: " + id + "\nevent: reset\ndata: {}\n\n");
}

// What was published meanwhile is not in the ring, so the lane begins behind it.
void StreamLane::start_listening() {
  const std::lock_guard lock(mutex_);
  listening_ = true;
  ring_ = EventRing{options_.ring_events, published_};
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
  while (stream->is_ready_for_more()) {
    if (stream->is_lost_) {
      begin_anew(stream);
      continue;
    }
    if (stream->own_past_ && *stream->cursor_ < stream->own_past_->until)
      return replay_from_journal(stream);
    stream->own_past_ = nullptr;
    if (stream->place() == ring_.through()) stream->is_unproved_ = false;
    if (!stream->is_unproved_ && *stream->cursor_ >= ring_.through().seq) {
      // From here on rounds give it what comes.
      stream->state_ = State::live;
    } else if (stream->awaits_ == Awaits::round) {
      return rounds_->go_soon();
    } else if (is_in_ring(*stream)) {
      replay_from_ring(*stream);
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
  everyone_[stream.index_] = everyone_.back();
  everyone_[stream.index_]->index_ = stream.index_;
  everyone_.pop_back();
  if (everyone_.empty()) stop_listening();
}

// What comes behind its cursor is there, and if the cursor is still to be proved, so is its event.
bool StreamLane::is_in_ring(const EventStream& stream) const {
  return stream.is_unproved_ ? ring_.proves(stream.place()) : *stream.cursor_ >= ring_.floor();
}

void StreamLane::replay_from_ring(EventStream& stream) const {
  stream.is_unproved_ = false;
  stream.awaits_ = Awaits::round;
  std::size_t looked_at = 0;
  ring_.read_on(*stream.cursor_, [&](const SentEventPtr& event) {
    if (++looked_at > options_.replay_page_events) return false;
    if (stream.may_see(*event)) stream.push(event);
    return true;
  });
}

void StreamLane::replay_from_journal(const std::shared_ptr<EventStream>& stream) {
  stream->awaits_ = Awaits::answer;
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
  const ReadAfter& read = stream->own_past_ ? stream->own_past_->read_after : read_after_;
  read(after, options_.replay_page_events, reader_for(*stream), std::move(on_read));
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
  stream->awaits_ = Awaits::nothing;
  if (page && page->other_history) {
    begin_anew(stream);
    return stream->on_ready();
  }
  // A page that does not go on would be asked for for ever; one that proves the cursor does go on.
  const bool has_proved = std::exchange(stream->is_unproved_, false);
  if (!page || (page->through.seq <= *stream->cursor_ && !has_proved)) {
    stream->state_ = State::replay_failed;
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
  return !stream.has_waited_for_ring_ && (pages_awaited_ > 0 || wanted_floor_) &&
         stream.past_needed() < ring_.floor() && ring_.has_room_back_to(stream.past_needed());
}

void StreamLane::wait_for_ring(EventStream& stream) {
  stream.awaits_ = Awaits::ring;
  stream.has_waited_for_ring_ = true;
  const bool is_being_read = wanted_floor_.has_value();
  wanted_floor_ = std::min(wanted_floor_.value_or(ring_.floor()), stream.past_needed());
  if (!is_being_read) read_before_ring();
}

// In nobody's name, as it is for all. If it fails, each reads for itself.
void StreamLane::read_before_ring() {
  const PublicSeq floor = ring_.floor();
  const PublicSeq after =
      floor - std::min<PublicSeq>(floor - *wanted_floor_, options_.replay_page_events);
  auto on_read = [lane = shared_from_this(), after](std::optional<ReplayPage> page) {
    asio::post(lane->executor_,
               [lane, after, page = std::move(page)] { lane->on_page_before_ring(after, page); });
  };
  read_after_({after, std::nullopt}, options_.replay_page_events, {}, std::move(on_read));
}

void StreamLane::on_page_before_ring(PublicSeq after, const std::optional<ReplayPage>& page) {
  const PublicSeq wanted = *std::exchange(wanted_floor_, std::nullopt);
  rounds_->go_soon();  // first: whatever fails below, nobody waits for ever
  // The ring may have moved on meanwhile.
  const bool reaches_ring = page && !page->other_history && page->through.seq >= ring_.floor();
  if (!reaches_ring || !ring_.prepend(after, page->events) || after <= wanted) return;
  wanted_floor_ = wanted;
  read_before_ring();
}

void StreamLane::deliver(std::span<const SentEventPtr> events, FeedCursor through) {
  // It was posted to streams that have gone since, and the lane has begun anew behind it.
  if (through.seq <= ring_.through().seq) return;
  ring_.append(events, through);
  rounds_->go_now();
}

// Gives what that has cost, in events. on_ready() may close its own stream, never another.
std::size_t StreamLane::visit(EventStream& stream) const {
  if (stream.awaits_ == Awaits::ring && !wanted_floor_) stream.awaits_ = Awaits::nothing;
  if (stream.is_ready_for_more()) {
    stream.awaits_ = Awaits::nothing;
    stream.on_ready();
    return events_for_write + options_.replay_page_events;
  }
  if (stream.state_ != State::live) return 1;
  const std::size_t before = stream.waiting();
  const std::size_t looked_at = give_news(stream);
  if (stream.state_ == State::live && stream.waiting() == before) return 1 + looked_at;
  stream.on_ready();
  return events_for_write + looked_at;
}

// Gives how many events it has looked at. One that has read all it got is not to blame if there is
// too much at once: it takes the rest as one that has come late does.
std::size_t StreamLane::give_news(EventStream& stream) const {
  if (*stream.cursor_ >= ring_.through().seq) return 0;
  if (*stream.cursor_ < ring_.floor()) {
    stream.state_ = State::replaying;
    return 0;
  }
  const State if_too_much = stream.waiting() == 0 ? State::replaying : State::overflowed;
  return ring_.read_on(*stream.cursor_, [&](const SentEventPtr& event) {
    if (!stream.may_see(*event)) return true;
    if (!stream.has_room_for(*event)) {
      stream.state_ = if_too_much;
      return false;
    }
    stream.push(event);
    return true;
  });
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

void EventStreams::set_revision(std::size_t revision) {
  const std::lock_guard lock(mutex_);
  if (revision <= revision_) return;
  revision_ = revision;
  for (const auto& lane : lanes_)
    asio::post(lane->executor_, [lane] {
      lane->ring_ = EventRing{lane->options_.ring_events, lane->ring_.through()};
    });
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
