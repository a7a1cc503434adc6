#include "actors/market/domain/events/subscription.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "actors/market/domain/events/subject.hpp"
#include "base/bytes.hpp"

namespace usher {
namespace {

using Event = Subscription::Event;
using Decision = Subscription::Decision;
using State = Subscription::State;

bool is_there(const State* subscription) { return subscription && !subscription->is_deleted; }

Decision accept(Event event) {
  return Accepted<Event, Subscription::Effect>{{std::move(event)}, {Subscription::TellDelivery{}}};
}
Decision already_so() { return Accepted<Event, Subscription::Effect>{}; }

// Whatever their order, and however often one is there.
bool are_the_same(const std::vector<std::string>& some, const std::vector<std::string>& others) {
  return std::set(some.begin(), some.end()) == std::set(others.begin(), others.end());
}

Decision handle(const State* subscription, const Subscription::Put& put, TimeMs now) {
  if (!is_there(subscription)) return accept(Subscription::Made{put.definition, put.start, now});
  if (!subscription->may_begin(put.start.from)) return reject(Rejection::already_exists);
  auto wanted = put.definition;
  const auto& subjects = subscription->definition.subjects;
  if (are_the_same(wanted.subjects, subjects)) wanted.subjects = subjects;
  if (wanted == subscription->definition && subscription->stopped.empty()) return already_so();
  if (wanted.subjects != subjects && subscription->former.size() == Subscription::changes_max)
    return reject(Rejection::already_exists);
  return accept(Subscription::Changed{std::move(wanted), put.end});
}

Decision handle(const State* subscription, const Subscription::Delete&, TimeMs now) {
  if (!is_there(subscription)) return reject(Rejection::not_found);
  return accept(Subscription::Deleted{now});
}

Decision handle(const State* subscription, const Subscription::Replay& replay, TimeMs now) {
  if (!is_there(subscription)) return reject(Rejection::not_found);
  return accept(Subscription::Replayed{replay.start, now});
}

Decision handle(const State* subscription, const Subscription::Bury& bury, TimeMs) {
  if (!is_there(subscription) || bury.generation != subscription->generation)
    return reject(Rejection::not_found);
  if (subscription->find_letter(bury.letter.shard, bury.letter.place)) return already_so();  // S4
  if (subscription->letters.size() >= Subscription::letters_max)
    return reject(Rejection::already_exists);
  return accept(Subscription::Buried{bury.letter});
}

Decision handle(const State* subscription, const Subscription::Settle& settle, TimeMs) {
  if (!is_there(subscription) || !subscription->find_letter(settle.shard, settle.place))
    return reject(Rejection::not_found);
  return accept(Subscription::Settled{settle.shard, settle.place});
}

struct FormerSecret {
  std::string secret;
  TimeMs until = 0;
};

// Those that still hold. There may be several: whoever replaces a secret twice has perhaps not got
// the answer that told the first new one, and then the oldest is in use. A state has room for one
// former secret, so several are one text, longer than any secret.
std::vector<FormerSecret> former_secrets(const State& subscription, TimeMs now) {
  std::vector<FormerSecret> all;
  if (subscription.former_secret.size() <= subscription.secret.size()) {
    all.push_back({subscription.former_secret, subscription.former_until});
  } else {
    for (ByteReader in{subscription.former_secret}; !in.rest().empty();) {
      std::string secret{in.text()};
      all.push_back({std::move(secret), in.i64()});
    }
  }
  std::erase_if(all, [now](const FormerSecret& former) {
    return former.secret.empty() || now >= former.until;
  });
  return all;
}

Decision handle(const State* subscription, const Subscription::Rotate& rotate, TimeMs now) {
  if (!is_there(subscription)) return reject(Rejection::not_found);
  const TimeMs until = now + rotate.overlap_ms;
  const Subscription::Rotated rotated{rotate.secret, until};
  const auto former = former_secrets(*subscription, now);
  if (rotate.overlap_ms == 0 || former.empty()) return accept(rotated);
  if (former.size() + 2 > Subscription::secrets_max) return reject(Rejection::already_exists);
  ByteWriter all;
  all.text(subscription->secret).i64(until);
  for (const auto& each : former) all.text(each.secret).i64(each.until);
  return Accepted<Event, Subscription::Effect>{{Subscription::Rotated{all.take(), until}, rotated},
                                               {Subscription::TellDelivery{}}};
}

Decision handle(const State* subscription, const Subscription::Stop& stop, TimeMs now) {
  if (!is_there(subscription) || stop.generation != subscription->generation)
    return reject(Rejection::not_found);
  if (!subscription->stopped.empty()) return already_so();
  return accept(Subscription::Stopped{stop.why, now});
}

void begin(State& subscription, Subscription::Start start, bool is_replay) {  // S2
  subscription.start = std::move(start);
  subscription.is_replay = is_replay;
  ++subscription.generation;
  subscription.former.clear();
  subscription.letters.clear();
}

void apply(State& subscription, const Subscription::Made& e) {
  begin(subscription, e.start, false);
  subscription.definition = e.definition;
  subscription.is_deleted = false;
  subscription.made_at = e.at;
}
void apply(State& subscription, const Subscription::Changed& e) {
  if (e.definition.subjects != subscription.definition.subjects)
    subscription.former.push_back({subscription.definition.subjects, e.end});
  subscription.definition = e.definition;
  subscription.stopped.clear();
}
void apply(State& subscription, const Subscription::Deleted&) {
  subscription.is_deleted = true;
  subscription.secret.clear();
  subscription.former_secret.clear();
  subscription.stopped.clear();
  subscription.former.clear();
  subscription.letters.clear();
}
void apply(State& subscription, const Subscription::Replayed& e) {
  begin(subscription, e.start, true);
}
void apply(State& subscription, const Subscription::Buried& e) {
  subscription.letters.push_back(e.letter);
}
void apply(State& subscription, const Subscription::Settled& e) {
  std::erase_if(subscription.letters, [&](const Subscription::Letter& letter) {
    return letter.shard == e.shard && letter.place == e.place;
  });
}

void apply(State& subscription, const Subscription::Rotated& e) {
  subscription.former_secret = std::exchange(subscription.secret, e.secret);
  subscription.former_until = e.former_until;
}
void apply(State& subscription, const Subscription::Stopped& e) { subscription.stopped = e.why; }

}  // namespace

bool Subscription::State::wants(std::string_view subject, std::uint64_t shard,
                                Place place) const {  // S3
  const auto held = std::find_if(former.begin(), former.end(), [&](const Former& each) {
    return shard < each.until.size() && place < each.until[shard];
  });
  return covers(held == former.end() ? definition.subjects : held->subjects, subject);
}

const Subscription::Letter* Subscription::State::find_letter(std::uint64_t shard,
                                                             Place place) const {
  const auto found = std::find_if(letters.begin(), letters.end(), [&](const Letter& letter) {
    return letter.shard == shard && letter.place == place;
  });
  return found == letters.end() ? nullptr : &*found;
}

std::vector<std::string> Subscription::State::secrets_at(TimeMs now) const {
  std::vector<std::string> all{secret};
  for (auto& earlier : former_secrets(*this, now)) all.push_back(std::move(earlier.secret));
  return all;
}

Subscription::Decision Subscription::decide(const State* state, const Command& command,
                                            TimeMs now) {
  return std::visit([&](const auto& c) { return handle(state, c, now); }, command);
}

Subscription::State Subscription::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  std::visit([&](const auto& e) { apply(next, e); }, event);
  return next;
}

}  // namespace usher
