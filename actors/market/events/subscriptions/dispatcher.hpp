// Who has which event of a subscription. It decides and does nothing: its owner reads the log,
// writes the row, tells the dead letters, and says when that is done. Pure; one thread.
//
// Its rules were explored exhaustively (docs/decisions/0025). In short:
//   D1  An event is handed out when the row that lists it is durable; again when its number is.
//   D2  Of an aggregate one event at a time, in the order of the log.
//   D3  One member at a time has an event: until its lease ends, or it says that it is done.
//   D4  An acknowledgement counts when the row without the event is durable.
//   D5  Whoever begins anew knows no lease: what was below the marks then waits until all that may
//       live have ended.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/market/events/subscriptions/position.hpp"
#include "persistence/journal.hpp"

namespace usher {

// An event that the subscription wants, as the log has it.
struct LoggedEvent {
  std::uint64_t shard = 0;
  Place place = 0;
  std::shared_ptr<const Record> record;
};

// The right of one member to deal with an event, for a time.
struct LeaseId {
  std::uint64_t generation = 0, incarnation = 0, shard = 0, place = 0, delivery = 0, serial = 0;
  bool operator==(const LeaseId&) const = default;
};
[[nodiscard]] std::string text_of(const LeaseId& id);
[[nodiscard]] std::optional<LeaseId> parse_lease(std::string_view text);

struct Lease {
  LeaseId id;
  LoggedEvent event;
  DurationMs wait_ms = 0;  // it ends then, if nobody says a word
};

class Dispatcher {
 public:
  using Revision = std::uint64_t;  // of the row

  // Events in the list: more than may be in flight, as some wait behind dead letters.
  static constexpr std::size_t waiting_max = Subscription::letters_max;
  // So often at most a row is written of which only the marks have moved.
  static constexpr DurationMs move_write_ms = 1'000;
  // How long an event rests at least for whose letter there is no room.
  static constexpr DurationMs spare_rest_ms = 60'000;
  // What a webhook's server did not take rests for up to a day, and the server may be well again
  // much sooner. So one of these events goes before its time: if it is taken, none has to rest any
  // more; if not, that is no delivery. The more there are the likelier it was the server's fault,
  // and the more often one goes. Likewise when the list is full of events that rest, as others wait
  // for it.
  static constexpr DurationMs probe_ms = 300'000;             // at most so often
  static constexpr DurationMs probe_each_ms = 6 * 3'600'000;  // each of them

  // `last`: where it begins (position_of), and the events of its list. Times are of any one clock
  // that does not jump. `incarnation_min`: what no incarnation has had that a restored backup knows
  // nothing of; or its members' leases would be those of other events.
  Dispatcher(Subscription::Definition definition, Position last, std::vector<LoggedEvent> events,
             TimeMs now, std::uint64_t incarnation_min = 0);

  void redefine(Subscription::Definition definition);
  // What a webhook's server did not take waits no longer: another one is to get it.
  void end_rests();

  // ---- the log

  [[nodiscard]] const Places& marks() const { return marks_; }
  // The next one behind the mark. False: the list is full, and the mark stays before it.
  [[nodiscard]] bool pass(const LoggedEvent& event);
  // Nobody wants what comes before that place.
  void pass_to(std::uint64_t shard, Place place);

  // What comes next of an aggregate whose event was settled: the first that is wanted behind
  // `place` and below `below`. Each question comes once, and is to be answered.
  struct Question {
    std::string stream;
    std::uint64_t shard = 0;
    Version version = 0;  // of the record at `place`
    Place place = 0;
    Place below = 0;
  };
  [[nodiscard]] std::vector<Question> questions();
  void answer(const std::string& stream, const std::optional<LoggedEvent>& next);

  // ---- the row

  // Anything to write, and nothing is being written.
  [[nodiscard]] std::optional<Position> write(TimeMs now);
  void written();
  // Everything decided until then is durable.
  [[nodiscard]] Revision durable() const { return durable_; }
  // Nothing is handed out any more. If no lease lives the next row says so, and whoever begins next
  // needs not wait (D5): a member that asks seldom would always find it waiting.
  void close();
  // A row that is written behind this moment, though nothing in it has changed.
  [[nodiscard]] Revision touch() { return ++revision_; }

  // ---- members

  // At most `limit` events that may be handed out now. `has_others`: their member still has some of
  // before, and what goes alone waits until they are done.
  [[nodiscard]] std::vector<Lease> take(std::size_t limit, TimeMs now, bool has_others = false);
  // Which of them have ended, by their places there.
  [[nodiscard]] std::vector<std::size_t> ended(const std::vector<LeaseId>& given);
  // How many more could be, if they were in the list.
  [[nodiscard]] std::size_t wants(std::size_t limit, TimeMs now) const;
  // The member is done. It may be told when that revision is durable; nullopt: its lease is not the
  // newest, and nothing has changed.
  [[nodiscard]] std::optional<Revision> acknowledge(const LeaseId& id);
  // The member can't deal with it; it comes again after the pause. False: its lease has ended.
  [[nodiscard]] bool refuse(const LeaseId& id, DurationMs pause_ms, TimeMs now);
  // It lasts for another wait from now on, but no longer than `lease_ms_max` in all; how long is
  // told. nullopt: it has ended, or has had all that.
  [[nodiscard]] std::optional<DurationMs> extend(const LeaseId& id, DurationMs lease_ms_max,
                                                 TimeMs now);
  // It never reached its member, and does not count.
  void take_back(const LeaseId& id);

  // ---- dead letters

  // To be written; each comes once, until somebody says what became of it.
  [[nodiscard]] std::vector<Subscription::Letter> letters();
  void buried(std::uint64_t shard, Place place, bool is_written);
  // There are as many as there may be: its event is handed out on, after a while, and becomes one
  // when there is room. Else all that nobody could deal with would take the list from the others.
  void spare(std::uint64_t shard, Place place, TimeMs now);
  // Hands a letter out again, once and beside all others; it stays one unless its member is done.
  // `deliveries`: which it has had. That holds when the revision is durable.
  Revision send_again(LoggedEvent letter, std::uint64_t deliveries);
  // Those that members have dealt with since the last call: to be settled.
  [[nodiscard]] std::vector<LoggedEvent> take_settled_letters() {
    return std::exchange(settled_letters_, {});
  }
  // What waits behind a letter goes on if it is dealt with, or if nothing is to wait any more.
  // `is_there`: whether the letter still waits for that.
  void look_at_letters(const std::function<bool(std::uint64_t shard, Place place)>& is_there);

  // ---- time

  // Returns the leases that expired.
  std::vector<LeaseId> pass_time(TimeMs now);
  // Something will happen as time passes.
  [[nodiscard]] bool needs_time(TimeMs now) const {
    return has_moved_ || knows_more_than_its_row(now);
  }
  // Whoever begins anew would not know who has which event, and would wait all over again. And
  // nobody might begin when a rest is over, or for a letter that is to be sent again.
  [[nodiscard]] bool knows_more_than_its_row(TimeMs now) const {
    return leased_ > 0 || is_quiet_ || !letters_.empty() || now < last_rest_ends_;
  }

  [[nodiscard]] std::size_t in_flight() const { return leased_; }

 private:
  struct Entry {
    LoggedEvent event;
    std::uint64_t delivery = 1;
    Stage stage = Stage::open;
    Revision since = 0;        // it stands so in the row from that one on
    bool has_more = false;     // the mark may have passed others of its aggregate
    bool is_asked = false;     // what is next, or for its letter
    bool is_letter = false;    // that is sent again
    std::uint64_t serial = 0;  // of its newest lease; 0: none was given
    bool is_leased = false;
    bool is_probe = false;  // its newest lease is, before its time
    TimeMs leased_at = 0, ends_at = 0, rests_until = 0;
    DurationMs wait_ms = 0;
  };
  using Entries = std::list<Entry>;
  using Spot = std::pair<std::uint64_t, Place>;
  static Spot spot_of(const Entry& entry) { return {entry.event.shard, entry.event.place}; }

  [[nodiscard]] Entry* find(const LeaseId& id);
  [[nodiscard]] Entry* find_leased(const LeaseId& id);
  [[nodiscard]] bool is_full() const {
    return entries_.size() >= definition_.in_flight_max + waiting_max;
  }
  [[nodiscard]] bool may_go(const Entry& entry, TimeMs now) const;
  [[nodiscard]] Entry* find_probe(TimeMs now);
  [[nodiscard]] LeaseId lease_of(const Entry& entry) const;
  void end_lease(Entry& entry);
  void end_delivery(Entry& entry);
  void settle(Entry& entry);
  void remove(const Entry& entry);
  Lease lease(Entry& entry, TimeMs now);

  Subscription::Definition definition_;
  std::uint64_t generation_, incarnation_, former_incarnation_;
  Places marks_;
  Entries entries_;  // whose turn it is: the first ones first
  std::unordered_map<std::string, Entries::iterator> by_stream_;
  std::map<Spot, Entries::iterator> by_spot_;
  Entries letters_;  // that are sent again
  std::vector<LoggedEvent> settled_letters_;

  Revision revision_ = 1, writing_ = 0, durable_ = 0;
  bool is_writing_ = false;
  bool has_moved_ = false;
  TimeMs wrote_at_ = 0;
  DurationMs longest_writing_ms_ = 0, longest_durable_ms_ = 0;

  bool is_closed_ = false;
  bool is_quiet_ = false, is_hushed_ = false;
  TimeMs quiet_until_ = 0;
  DurationMs quiet_ms_ = 0;
  Places first_marks_;  // as this one has found them

  std::size_t leased_ = 0;
  std::uint64_t serials_ = 0;
  TimeMs last_rest_ends_ = 0;  // of all events that were refused for a while
  TimeMs probed_at_ = 0;
};

}  // namespace usher
