// The recent events of one lane, as they go out. No socket, no thread: event_streams.hpp has those.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "http/front/message.hpp"
#include "http/front/public_event.hpp"

namespace usher::http {

// One event as it goes out.
struct SentEvent {
  PublicSeq seq = 0;
  std::string_view subject;  // of static duration
  std::optional<std::string> audience;
  std::string bytes;
  std::uint32_t mark = 0;
};
using SentEventPtr = std::shared_ptr<const SentEvent>;

// "id: 7-9f31c07a\nevent: ticket:created\ndata: {...}\n\n"
[[nodiscard]] SentEventPtr as_sent(const PublicEvent& event);

// Has every event behind floor(), up to and with through(); not every seq is an event. One thread.
class EventRing {
 public:
  // Empty, and complete up to `through`.
  EventRing(std::size_t events_max, FeedCursor through);

  [[nodiscard]] PublicSeq floor() const { return floor_; }
  [[nodiscard]] const FeedCursor& through() const { return through_; }
  // Whether the event of this cursor is there, with its mark.
  [[nodiscard]] bool proves(const FeedCursor& cursor) const;
  // Whether it could have all that is behind `after`, which is below floor(), and forget nothing.
  [[nodiscard]] bool has_room_back_to(PublicSeq after) const;

  // All events behind through(), up to and with `through`. The oldest ones give way.
  void append(std::span<const SentEventPtr> events, FeedCursor through);
  // `events`: all that are behind `after`, up to floor() at least; later ones are left out.
  // False, and nothing changes: there is no room, or they are not below floor().
  [[nodiscard]] bool prepend(PublicSeq after, std::span<const PublicEvent> events);

  // Offers each event behind `cursor`, which is not below floor(), until `take` says false. Moves
  // the cursor behind those that were taken, and gives their number.
  template <class Take>
  std::size_t read_on(PublicSeq& cursor, Take take) const {
    std::size_t taken = 0;
    for (auto next = first_behind(cursor); next != events_.end(); ++next, ++taken) {
      if (!take(*next)) return taken;
      cursor = (*next)->seq;
    }
    cursor = through_.seq;
    return taken;
  }

 private:
  using Events = std::deque<SentEventPtr>;

  [[nodiscard]] Events::const_iterator first_behind(PublicSeq cursor) const;

  std::size_t events_max_;
  Events events_;
  PublicSeq floor_;
  FeedCursor through_;
};

}  // namespace usher::http
