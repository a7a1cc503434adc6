#include "http/front/sse/event_ring.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

namespace usher::http {

namespace {

// A data field ends with its line, so a line end inside it begins another one.
void append_data(std::string& out, std::string_view data) {
  while (true) {
    const auto end = std::min(data.find('\r'), data.find('\n'));
    out.append("data: ").append(data.substr(0, end)).append("\n");
    if (end == std::string_view::npos) return;
    const bool pair = data[end] == '\r' && end + 1 < data.size() && data[end + 1] == '\n';
    data.remove_prefix(end + (pair ? 2 : 1));
  }
}

}  // namespace

SentEventPtr as_sent(const PublicEvent& event) {
  constexpr std::size_t framing_bytes = 48;  // with a usual cursor
  std::string bytes;
  bytes.reserve(framing_bytes + event.id.size() + event.subject.size() + event.data.size());
  bytes.append("id: ").append(event.id.empty() ? text_of({event.seq, event.mark}) : event.id);
  bytes.append("\nevent: ").append(event.subject).append("\n");
  append_data(bytes, event.data);
  bytes.append("\n");
  return std::make_shared<const SentEvent>(
      SentEvent{event.seq, event.subject, event.audience, std::move(bytes), event.mark});
}

EventRing::EventRing(std::size_t events_max, FeedCursor through)
    : events_max_(events_max), floor_(through.seq), through_(through) {}

bool EventRing::proves(const FeedCursor& cursor) const {
  const auto behind = first_behind(cursor.seq);
  if (behind == events_.begin()) return false;
  const SentEvent& event = **std::prev(behind);
  return event.seq == cursor.seq && event.mark == cursor.mark;
}

bool EventRing::has_room_back_to(PublicSeq after) const {
  return events_.size() + (floor_ - after) <= events_max_;
}

void EventRing::append(std::span<const SentEventPtr> events, FeedCursor through) {
  events_.insert(events_.end(), events.begin(), events.end());
  through_ = through;
  for (; events_.size() > events_max_; events_.pop_front()) floor_ = events_.front()->seq;
}

bool EventRing::prepend(PublicSeq after, std::span<const PublicEvent> events) {
  if (after >= floor_) return false;
  std::vector<SentEventPtr> before;
  for (const PublicEvent& event : events)
    if (event.seq > after && event.seq <= floor_) before.push_back(as_sent(event));
  if (events_.size() + before.size() > events_max_) return false;
  events_.insert(events_.begin(), before.begin(), before.end());
  floor_ = after;
  return true;
}

EventRing::Events::const_iterator EventRing::first_behind(PublicSeq cursor) const {
  const auto is_behind = [](PublicSeq seq, const SentEventPtr& event) { return seq < event->seq; };
  return std::upper_bound(events_.begin(), events_.end(), cursor, is_behind);
}

}  // namespace usher::http
