// The messages between actors. They stay inside the process, as callbacks are not data. What
// crosses to other nodes is the key, the command and the wait in them, which are plain values
// (ask_frames.hpp, docs/decisions/0006).
#pragma once

#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/message.hpp>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/hosting.hpp"
#include "actors/runtime/peers.hpp"
#include "base/trace.hpp"
#include "persistence/journal.hpp"

namespace usher {

// To an aggregate, through its shard: decide, and answer when durable.
template <class A>
struct Ask {
  typename A::Key key;
  typename A::Command command;
  AskOptions options;
  // Set: an accepted command is answered when this holds, or at the deadline (Failure::unknown).
  std::optional<typename Hosted<A>::Wait> until;
  Callback<Seen<A>> done;
  Trace trace = current_trace();  // of whoever asks; its effects go on with it
  // Of the shard's lead under which the command is true: any other refuses it. 0: any.
  Epoch epoch = 0;
  TimeMs not_before = 0;  // the command is decided at this time if the clock is behind it
};

// To an aggregate, through its shard: what is durable now.
template <class A>
struct Get {
  typename A::Key key;
  TimeMs deadline = 0;
  Callback<Seen<A>> done;
};

template <class A>
TimeMs deadline_of(const Ask<A>& ask) {
  return ask.options.deadline;
}
template <class A>
TimeMs deadline_of(const Get<A>& get) {
  return get.deadline;
}

// A caller whose command was accepted and who waits for the state to become something. Host ->
// shard, and to the host's successor, while the aggregate is not in memory.
template <class A>
struct Watch {
  typename Hosted<A>::Wait until;
  TimeMs deadline = 0;
  Callback<Seen<A>> done;
};

// How an aggregate goes. Shard -> aggregate: Passivate, leave when nothing is in flight; until then
// it is asked as before. Aggregate -> shard: Leaving, I look at nothing more. Shard -> aggregate:
// Farewell, behind which it sends nothing. Aggregate -> shard: Gone, with what came in between,
// which goes to its successor first: so messages never overtake each other.
struct Passivate {};
template <class A>
struct Leaving {
  typename A::Key key;
};
struct Farewell {};
template <class A>
struct Gone {
  typename A::Key key;
  std::list<std::variant<Ask<A>, Get<A>>> unheard;
  std::vector<Watch<A>> watching;
};

// Shard -> aggregate, when the journal has stalled: answer what waits past its deadline.
struct Overdue {
  TimeMs now = 0;
};

// Journal actor -> shard -> aggregate: another node may lead the shard by now. Nothing is decided
// any more; what is in flight stays so.
struct Deposed {};

// What an aggregate hears of its shard. One type, as each that an actor takes costs 48 bytes of
// every one that is in memory.
using Notice = std::variant<Passivate, Farewell, Overdue, Deposed>;

// Host -> journal actor, answered with AppendAnswer.
struct AppendRequest {
  Append append;
  caf::actor reminders = {};  // gets RemindersChanged after the commit
};
struct AppendAnswer {
  std::expected<Appended, StorageError> outcome;
};

// Host -> journal actor, of a node that is not alone: is what is applied of this shard still the
// newest that there is? Answered when a majority has said so, or not.
struct ReadRequest {
  ShardNumber shard = 0;
};
struct ReadAnswer {
  bool is_fresh = false;
};
// Door -> journal actor: the same for all shards, whoever leads them.
struct ReadAllRequest {
  std::function<void(bool is_fresh)> done;
  std::vector<ShardNumber> shards = {};  // empty: all that are readable here
};

// Links -> journal actor: what another node's replicator has sent; or there is no session with that
// node any more.
struct PeerFrame {
  NodeNumber from = 0;
  std::string bytes;
};
struct PeerLost {
  NodeNumber node = 0;
};

// To a worker pool: runs on one of its threads; the message it gives is the response.
struct Job {
  std::function<caf::message()> run;
  // Of a line in front of a pool (fair_line.hpp): who asks, and what is called with an estimate
  // when the job is refused.
  std::string client = {};
  std::function<void(DurationMs wait_ms)> refused = {};
  // Called by the pool, for whoever does not wait for the response, when `run` does not come back:
  // it may still be running.
  std::function<void()> abandoned = {};
  Trace trace = current_trace();  // the worker goes on with it
};

// Journal actor -> the shard's reminder actor, in the order of the commits that changed them.
struct RemindersChanged {
  std::vector<ReminderChange> changes;
};
struct RemindersRead {
  std::expected<std::vector<ReminderKey>, StorageError> reminders;
};
// Reminder actor -> shard -> the aggregate that wanted it.
struct Due {
  ReminderKey reminder;
  TimeMs not_before = 0;  // its due time, if ReminderRule::delay_ms_max makes it fire before that
  std::uint64_t ends_batch = 0;  // if not 0, send BatchHandled when the aggregate has answered
};
struct BatchHandled {
  std::uint64_t batch = 0;
};

// The outcome is a message, so that recovery can await it.
template <class A>
struct Recovered {
  std::expected<Seen<A>, StorageError> outcome;  // version 0: does not exist
  bool is_late = false;  // nobody waits for it any more, so nothing was read
};

// Node -> shard, when everything is wired: begin, under this epoch, which is committed. Journal
// actor
// -> shard: it is led here again.
struct Start {
  Epoch epoch = 0;
};
// Node -> journal actor, once, behind the start; then to itself: time passes.
struct CoreTick {};
// Node -> journal actor, among others, before the end: give all leads away. Answered with Stopped
// when that is done, or has taken too long.
struct HandOver {};
struct Tick {};
struct Flush {};
struct Stop {};
struct Stopped {};

}  // namespace usher

template <class A>
struct caf::allowed_unsafe_message_type<usher::Ask<A>> : std::true_type {};
template <class A>
struct caf::allowed_unsafe_message_type<usher::Get<A>> : std::true_type {};
template <class A>
struct caf::allowed_unsafe_message_type<usher::Leaving<A>> : std::true_type {};
template <class A>
struct caf::allowed_unsafe_message_type<usher::Watch<A>> : std::true_type {};
template <class A>
struct caf::allowed_unsafe_message_type<usher::Gone<A>> : std::true_type {};
template <class A>
struct caf::allowed_unsafe_message_type<usher::Recovered<A>> : std::true_type {};
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Notice)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::AppendRequest)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::AppendAnswer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::ReadRequest)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::ReadAnswer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::ReadAllRequest)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::PeerFrame)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::PeerLost)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Job)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::RemindersChanged)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::RemindersRead)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Due)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::BatchHandled)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Start)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Deposed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::CoreTick)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::HandOver)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Tick)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Flush)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Stop)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Stopped)
