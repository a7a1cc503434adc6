#include "tests/subscriptions/simulation.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "actors/market/events/subscriptions/dispatcher.hpp"

namespace usher::test {
namespace {

constexpr std::size_t shards = 2;
constexpr std::size_t streams = 4;           // those with an even number in shard 0
constexpr DurationMs answer_ms_max = 1'000;  // longer than members assume no answer takes
constexpr DurationMs lease_ms_max = 60'000;
constexpr std::uint64_t deliveries_max = 3;
constexpr std::array<std::string_view, 2> subjects = {"ticket:created", "order:created"};

using Spot = std::pair<std::uint64_t, Place>;

std::string shown(Spot spot) {
  return "event " + std::to_string(spot.first) + "/" + std::to_string(spot.second);
}

// What an event was through in this generation.
struct Fate {
  bool is_acknowledged = false;  // the owner took it
  bool is_told = false;          // and said so
  int letters = 0;
  bool is_letter_old = false;  // settled, or of before the row was lost
  std::uint64_t deliveries = 0;
  std::size_t newest = 0;  // of those that were given: its number, from 1
};

// A lease, as one member sees it.
struct Held {
  Lease lease;
  TimeMs given_at = 0;
  TimeMs believed_until = 0;  // 0: its answer is still under way
  bool is_done = false, is_dismissed = false;
};
// What a member has said, and nobody has heard yet.
struct Said {
  enum Word { done, cannot, longer } word = done;
  std::size_t held = 0;
  TimeMs at = 0;
};
struct Telling {
  Dispatcher::Revision revision = 0;
  Spot spot;
};

class Simulation {
 public:
  Simulation(Seed seed, Defect defect) : dice_(seed), defect_(defect) {
    log_.resize(shards);
    put({"*"}, dice_.between(2, 6) * 1'000, "start");
    start();
  }

  Run run() {
    constexpr int steps = 700;
    for (int i = 0; i < steps && run_.finding.empty(); ++i) step();
    if (run_.finding.empty()) settle_all();
    return run_;
  }

 private:
  void find(std::string what) {
    if (run_.finding.empty()) run_.finding = std::move(what);
  }
  [[nodiscard]] bool is(Defect defect) const { return defect_ == defect; }

  // ---- the log

  void append() {
    const auto stream = dice_.below(streams);
    const std::size_t shard = stream % shards;
    auto record = std::make_shared<Record>();
    record->shard = static_cast<ShardNumber>(shard);
    record->offset = log_[shard].size();
    record->stream = "t" + std::to_string(stream);
    record->version = ++versions_[stream];
    record->type = static_cast<std::uint16_t>(dice_.one_in(4) ? 1 : 0);  // its subject
    log_[shard].push_back(std::move(record));
    ++run_.events;
  }
  [[nodiscard]] Places ends() const {
    Places ends;
    for (const auto& shard : log_) ends.push_back(2 * shard.size());
    return ends;
  }
  [[nodiscard]] bool wants(const Record& record) const {
    const auto& state = *subscription_;
    const auto subject = subjects[record.type];
    if (is(Defect::subjects_below_the_put))
      return std::any_of(state.definition.subjects.begin(), state.definition.subjects.end(),
                         [&](const auto& wanted) { return wanted == "*" || wanted == subject; });
    return state.wants(subject, record.shard, 2 * record.offset);
  }
  // As it should be, whatever the defect.
  [[nodiscard]] bool is_due(const Record& record) const {
    const auto& start = subscription_->start.places;
    const Place place = 2 * record.offset;
    return (record.shard >= start.size() || place >= start[record.shard]) &&
           subscription_->wants(subjects[record.type], record.shard, place);
  }
  static LoggedEvent logged(const std::shared_ptr<const Record>& record) {
    return {record->shard, 2 * record->offset, record};
  }

  // ---- the operator

  void tell(const Subscription::Command& command) {
    const auto* state = subscription_ ? &*subscription_ : nullptr;
    const auto decided = Subscription::decide(state, command, now_);
    if (!decided) return;
    for (const auto& event : decided->events)
      subscription_ = Subscription::evolve(subscription_ ? &*subscription_ : nullptr, event);
  }
  void put(std::vector<std::string> wanted, DurationMs ack_wait_ms, const std::string& from) {
    Subscription::Definition definition;
    definition.subjects = std::move(wanted);
    definition.ack_wait_ms = ack_wait_ms;
    definition.in_flight_max = dice_.one_in(2) ? 2 : 100;
    definition.deliveries_max = deliveries_max;
    definition.waits_behind_letters = dice_.one_in(3);
    tell(Subscription::Put{definition, {from, {}}, ends()});
  }

  void operate() {
    const auto generation = subscription_->generation;
    const auto choice = dice_.below(7);
    if (choice == 0) {
      Places from(shards, 0);
      for (std::size_t shard = 0; shard < shards; ++shard)
        from[shard] = 2 * dice_.below(log_[shard].size() + 1);
      tell(Subscription::Replay{{"a place", from}});
      ++run_.replays;
    } else if (choice == 2) {
      tell(Subscription::Delete{});
      put({"*"}, 2'000, "start");
      dismiss();
    } else if (choice == 1 && !subscription_->letters.empty()) {
      settle(dice_.any_of(subscription_->letters));
    } else {
      put(dice_.one_in(3)   ? std::vector<std::string>{"ticket:*"}
          : dice_.one_in(2) ? std::vector<std::string>{"order:created"}
                            : std::vector<std::string>{"*"},
          dice_.between(2, 6) * 1'000, subscription_->start.from);
    }
    if (subscription_->generation != generation) {
      // What was believed of the events before a replay goes on; the rest begins anew.
      fates_.clear();
      tellings_.clear();
      crashes_ = 0;
      lose_owner();
      start();
    } else {
      dispatcher_->redefine(subscription_->definition);
      look_at_letters();
    }
  }
  void settle(Subscription::Letter letter) {
    tell(Subscription::Settle{letter.shard, letter.place});
    fates_[{letter.shard, letter.place}].is_letter_old = true;
  }
  // Whoever has an event of it is told that there is no such subscription, and says no more.
  void dismiss() {
    for (auto& held : held_) held.is_done = held.is_dismissed = true;
  }
  void look_at_letters() {
    dispatcher_->look_at_letters([this](std::uint64_t shard, Place place) {
      return subscription_->find_letter(shard, place) != nullptr;
    });
  }

  // ---- the owner's life

  void start() {
    auto last = row_;
    if (last && is(Defect::no_wait_after_crash)) last->longest_wait_ms = 0;
    if (last && is(Defect::no_incarnation)) last->incarnation = 0;
    if (last && is(Defect::count_not_in_row))
      for (auto& each : last->unsettled) each.delivery = 1;
    if (last && is(Defect::dying_not_in_row))
      for (auto& each : last->unsettled)
        if (each.stage == Stage::dying) each.stage = Stage::open;
    auto position = position_of(*subscription_, last, shards);
    if (is(Defect::replay_without_wait)) position.is_hushed = false;
    if (is(Defect::lost_row_skips) && !last) position.marks = ends();
    std::vector<LoggedEvent> events;
    for (const auto& each : position.unsettled)
      events.push_back(logged(log_[each.shard][each.place / 2]));
    dispatcher_ = std::make_unique<Dispatcher>(subscription_->definition, std::move(position),
                                               std::move(events), now_);
    look_at_letters();
  }

  void lose_owner() {
    dispatcher_.reset();
    if (writing_ && dice_.one_in(2)) store(*writing_);  // nobody was told
    writing_.reset();
    halves_.reset();
    asked_.clear();
    buried_.clear();
    // What nobody was told may be in the row or not.
    for (const auto& telling : std::exchange(tellings_, {}))
      if (!is_settled(telling.spot)) fates_[telling.spot].is_acknowledged = false;
  }

  void crash() {
    ++run_.crashes;
    ++crashes_;
    lose_owner();
    if (dice_.one_in(20)) lose_row();
    start();
  }
  // All comes again, also to who has it still: that is what may happen then, and no more.
  void lose_row() {
    row_.reset();
    fates_.clear();
    for (const auto& letter : subscription_->letters) {
      auto& fate = fates_[{letter.shard, letter.place}];
      fate.letters = 1;
      fate.is_letter_old = true;
    }
    dismiss();
    said_.clear();
  }

  // ---- what it reads

  void read() {
    const auto shard = dice_.below(shards);
    for (auto count = dice_.below(4); count > 0; --count) {
      const Place mark = dispatcher_->marks()[shard];
      if (mark / 2 >= log_[shard].size()) return;
      const auto& record = log_[shard][mark / 2];
      if (!wants(*record))
        dispatcher_->pass_to(shard, mark + 2);
      else if (!dispatcher_->pass(logged(record)))
        return;
      else
        dispatcher_->pass_to(shard, mark + 2);
    }
  }

  void ask_what_is_next() {
    for (auto& question : dispatcher_->questions()) asked_.push_back(std::move(question));
    if (asked_.empty()) return;
    const auto question = asked_.front();
    asked_.erase(asked_.begin());
    const Place below =
        is(Defect::looked_above_the_mark) ? std::numeric_limits<Place>::max() : question.below;
    std::optional<LoggedEvent> next;
    int found = 0;
    for (const auto& record : log_[question.shard]) {
      const Place place = 2 * record->offset;
      if (record->stream != question.stream || place <= question.place || place >= below ||
          !wants(*record))
        continue;
      next = logged(record);
      if (++found == 2 || !is(Defect::next_but_one)) break;
    }
    dispatcher_->answer(question.stream, next);
  }

  void bury() {
    for (const auto& letter : dispatcher_->letters()) buried_.push_back(letter);
    if (buried_.empty()) return;
    const auto letter = buried_.front();
    buried_.erase(buried_.begin());
    auto& fate = fates_[{letter.shard, letter.place}];
    const bool is_new = !subscription_->find_letter(letter.shard, letter.place);
    tell(Subscription::Bury{subscription_->generation, letter});
    if (is_new || is(Defect::letter_without_key)) {
      ++run_.letters;
      // Settled before the row knew of it, it comes once more after a crash.
      if (++fate.letters > 1 && !fate.is_letter_old)
        find("two letters of " + shown({letter.shard, letter.place}));
    }
    if (fate.is_acknowledged)
      find(shown({letter.shard, letter.place}) + " was acknowledged, and has a letter");
    // The power may go between the letter and the row.
    if (dice_.one_in(5)) return crash();
    dispatcher_->buried(letter.shard, letter.place, true);
  }

  // ---- the disk

  void store(Position position) {
    if (is(Defect::hole) && !position.unsettled.empty()) position.unsettled.pop_back();
    if (is(Defect::shorter_wait_forgets))
      position.longest_wait_ms = subscription_->definition.ack_wait_ms;
    if (is(Defect::marks_before_list) && row_ && row_->generation == position.generation &&
        !halves_) {
      halves_ = position;
      position.unsettled = row_->unsettled;
    }
    row_ = std::move(position);
    check_row();
  }

  void write() {
    if (halves_) {
      row_ = std::exchange(halves_, std::nullopt);
      return finish_write();
    }
    if (!writing_) {
      writing_ = dispatcher_->write(now_);
      if (writing_ && is(Defect::handed_out_before_durable)) dispatcher_->written();
      return;
    }
    store(*std::exchange(writing_, std::nullopt));
    if (!halves_) finish_write();
  }
  void finish_write() {
    if (!is(Defect::handed_out_before_durable)) dispatcher_->written();
    for (auto telling = tellings_.begin(); telling != tellings_.end();) {
      if (telling->revision > dispatcher_->durable()) {
        ++telling;
        continue;
      }
      fates_[telling->spot].is_told = true;
      telling = tellings_.erase(telling);
    }
  }

  // What the row says of an event.
  [[nodiscard]] bool is_settled(Spot spot) const {
    if (!row_ || spot.second >= row_->marks[spot.first]) return false;
    const auto& stream = log_[spot.first][spot.second / 2]->stream;
    return std::none_of(row_->unsettled.begin(), row_->unsettled.end(), [&](const auto& each) {
      return log_[each.shard][each.place / 2]->stream == stream &&
             (spot.second > each.place ||
              (spot.second == each.place && each.stage != Stage::settled));
    });
  }

  // Nothing is passed that nobody has dealt with.
  void check_row() {
    if (!row_ || row_->generation != subscription_->generation) return;
    for (std::size_t shard = 0; shard < shards; ++shard)
      for (const auto& record : log_[shard]) {
        const Place place = 2 * record->offset;
        if (!is_due(*record) || !is_settled({shard, place})) continue;
        const auto& fate = fates_[{shard, place}];
        if (!fate.is_acknowledged && fate.letters == 0)
          find("the row passes " + shown({shard, place}) + ", with which nobody has dealt");
      }
  }

  // ---- members

  void hand_out() {
    for (auto& lease : dispatcher_->take(1 + dice_.below(3), now_)) {
      const Spot spot{lease.event.shard, lease.event.place};
      auto& fate = fates_[spot];
      ++run_.deliveries;
      if (fate.is_told) find(shown(spot) + " comes again after its acknowledgement was answered");
      if (fate.letters > 0 && !fate.is_letter_old)
        find(shown(spot) + " is handed out, and has a letter");
      if (!is_due(*lease.event.record)) find(shown(spot) + " is handed out, and nobody wants it");
      if (++fate.deliveries > deliveries_max + crashes_)
        find(shown(spot) + " comes too often: " + std::to_string(fate.deliveries) + " times with " +
             std::to_string(crashes_) + " crashes");
      for (const auto& record : log_[spot.first]) {
        const Place place = 2 * record->offset;
        if (place >= spot.second) break;
        if (record->stream != lease.event.record->stream || !is_due(*record)) continue;
        const auto& earlier = fates_[{spot.first, place}];
        if (!earlier.is_acknowledged && earlier.letters == 0)
          find(shown(spot) + " is handed out before " + shown({spot.first, place}));
      }
      held_.push_back({std::move(lease), now_});
      fate.newest = held_.size();
    }
  }

  // Who believes that an event is his alone? Of an aggregate, at most one.
  void check_beliefs() {
    std::map<std::string, const Held*> by;
    for (const auto& held : held_) {
      if (held.is_done || held.believed_until <= now_) continue;
      const auto [other, is_first] = by.emplace(held.lease.event.record->stream, &held);
      if (!is_first)
        find("two members at once have " + shown({held.lease.event.shard, held.lease.event.place}) +
             " and " + shown({other->second->lease.event.shard, other->second->lease.event.place}));
    }
  }

  void act_as_member() {
    if (held_.empty()) return;
    const auto which = held_.size() - 1 - dice_.below(std::min<std::size_t>(held_.size(), 6));
    auto& held = held_[which];
    if (held.is_dismissed) return;
    if (held.believed_until == 0) {
      if (now_ - held.given_at <= answer_ms_max)
        held.believed_until = now_ + held.lease.wait_ms - answer_ms_max;
      return;
    }
    if (dice_.one_in(4)) return;  // slow, or dead
    const auto word = dice_.one_in(6) ? Said::cannot : dice_.one_in(4) ? Said::longer : Said::done;
    if (word != Said::longer) held.is_done = true;  // whatever becomes of it, he works no more
    said_.push_back({word, which, now_});
    if (dice_.one_in(5)) said_.push_back({word, which, now_});  // he has not heard the answer
  }

  void hear() {
    if (said_.empty()) return;
    const auto at = dice_.one_in(2) ? 0 : dice_.below(said_.size());
    const Said said = said_[at];
    said_.erase(said_.begin() + static_cast<std::ptrdiff_t>(at));
    auto& held = held_[said.held];
    LeaseId id = held.lease.id;
    const Spot spot{id.shard, id.place};
    if (is(Defect::no_generation)) id.generation = subscription_->generation;
    if (said.word == Said::longer) {
      // He counts from the moment at which he asked.
      const auto wait_ms = dispatcher_->extend(id, lease_ms_max, now_);
      if (wait_ms) held.believed_until = std::max(held.believed_until, said.at + *wait_ms);
      return;
    }
    if (said.word == Said::cannot) {
      static_cast<void>(dispatcher_->refuse(id, dice_.one_in(2) ? 0 : 3'000, now_));
      return;
    }
    const auto revision = dispatcher_->acknowledge(id);
    if (!revision) return static_cast<void>(++run_.stale);
    auto& fate = fates_[spot];
    if (fate.newest != said.held + 1) find("an old lease of " + shown(spot) + " is taken");
    fate.is_acknowledged = true;
    ++run_.acknowledged;
    if (is(Defect::acked_before_durable))
      fate.is_told = true;
    else
      tellings_.push_back({*revision, spot});
  }

  // ---- time

  void pass_time(DurationMs ms) {
    now_ += ms;
    dispatcher_->pass_time(now_ + (is(Defect::early_expiry) ? 2'000 : 0));
  }

  void step() {
    switch (dice_.below(24)) {
      case 0:
        if (dice_.one_in(4)) crash();
        break;
      case 1:
        if (dice_.one_in(8)) operate();
        break;
      case 2:
      case 3:
        append();
        break;
      case 4:
      case 5:
      case 6:
        pass_time(dice_.between(1, dice_.one_in(5) ? 5'000 : 500));
        break;
      case 7:
      case 8:
      case 9:
        read();
        break;
      case 10:
      case 11:
        ask_what_is_next();
        break;
      case 12:
        bury();
        break;
      case 13:
      case 14:
      case 15:
      case 16:
        write();
        break;
      case 17:
      case 18:
        hand_out();
        break;
      case 19:
      case 20:
      case 21:
        act_as_member();
        break;
      default:
        hear();
    }
    check_beliefs();
  }

  // Nobody dies any more, and all is dealt with.
  void settle_all() {
    constexpr int rounds_max = 3'000;
    for (int round = 0; round < rounds_max && run_.finding.empty(); ++round) {
      read();
      ask_what_is_next();
      bury();
      while (!subscription_->letters.empty()) settle(subscription_->letters.front());
      look_at_letters();
      write();
      write();
      const auto before = held_.size();
      hand_out();
      for (auto i = before; i < held_.size(); ++i) said_.push_back({Said::done, i, now_});
      while (!said_.empty()) hear();
      pass_time(300);
      if (!first_left()) return;
    }
    if (const auto left = first_left()) find(shown(*left) + " is never dealt with");
  }
  std::optional<Spot> first_left() {
    for (std::size_t shard = 0; shard < shards; ++shard)
      for (const auto& record : log_[shard]) {
        const Spot spot{shard, 2 * record->offset};
        const auto& fate = fates_[spot];
        if (is_due(*record) && !fate.is_acknowledged && fate.letters == 0) return spot;
      }
    return std::nullopt;
  }

  Dice dice_;
  const Defect defect_;
  Run run_;
  TimeMs now_ = 1'000'000;
  std::vector<std::vector<std::shared_ptr<const Record>>> log_;
  std::map<std::size_t, Version> versions_;
  std::optional<Subscription::State> subscription_;
  std::optional<Position> row_, writing_, halves_;
  std::unique_ptr<Dispatcher> dispatcher_;
  std::vector<Dispatcher::Question> asked_;
  std::vector<Subscription::Letter> buried_;
  std::vector<Held> held_;
  std::vector<Said> said_;
  std::vector<Telling> tellings_;
  std::map<Spot, Fate> fates_;
  std::uint64_t crashes_ = 0;  // in this generation
};

}  // namespace

std::string_view name_of(Defect defect) {
  static constexpr std::array<std::string_view, defect_count + 1> names = {
      "none",
      "acked_before_durable",
      "handed_out_before_durable",
      "hole",
      "marks_before_list",
      "no_wait_after_crash",
      "no_incarnation",
      "no_generation",
      "next_but_one",
      "looked_above_the_mark",
      "early_expiry",
      "dying_not_in_row",
      "letter_without_key",
      "replay_without_wait",
      "shorter_wait_forgets",
      "subjects_below_the_put",
      "count_not_in_row",
      "lost_row_skips",
  };
  return names.at(static_cast<std::size_t>(defect));
}

Run simulate_subscription(Seed seed, Defect defect) { return Simulation{seed, defect}.run(); }

}  // namespace usher::test
