// One type of aggregate or resident, as the runtime's untyped code uses it. typed_kind.hpp
// implements it.
#pragma once

#include <atomic>
#include <span>

#include "actors/runtime/application.hpp"
#include "actors/runtime/entities/any_request.hpp"

namespace usher {

// Specialize it to give a resident its own actor (aggregate_actor.hpp).
template <class A>
class AggregateHost {};

// Where an aggregate lives. `shard_actor` hears of its end; `reminders` is for AppendRequest.
struct HostPlace {
  const Runtime* runtime;
  AnyAggregate::Key key;
  ShardNumber shard;
  Epoch epoch;
  caf::actor shard_actor;
  caf::actor reminders;
  // How many requests the actor had received when it was last idle. If that is all that the shard
  // has sent, the shard may reuse the actor by sending it a request for another key. Null if the
  // actor keeps state that is not in the journal.
  std::shared_ptr<std::atomic<std::uint64_t>> finished = {};
};

// The untyped forms of Leaving<A>, Gone<A> and Watch<A>.
struct HostLeaving {
  std::string stream;
};
struct HostGone {
  std::string stream;
  std::list<RequestPtr> unheard;
  std::vector<RequestPtr> watching;
};
struct HostWatch {
  RequestPtr watcher;
};
using ShardMessage = std::variant<std::monostate, RequestPtr, HostLeaving, HostGone>;

// The commands of one aggregate that go into one append. The subclass holds the events and effects.
struct CommandBatch {
  // A command that was decided; its answer waits for the append.
  struct Pending {
    RequestPtr ask;
    Answered<AnySeen> outcome;
    bool answered = false;  // early, because the journal stalled
  };

  virtual ~CommandBatch();
  // Advances `after` if the command is accepted.
  virtual Answered<AnySeen> decide(AnyRequest& request, TimeMs now) = 0;
  // Adds the events and the snapshot to `part`, and returns what follows from them.
  virtual Derived write(const Runtime& runtime, const void* before, StreamAppend& part) = 0;
  virtual void perform(const Outbox& outbox) const = 0;

  std::vector<Pending> decisions;
  AnySeen after;
  bool has_events = false;
  bool gave_birth = false;
  std::vector<RequestPtr> gets;  // that the journal would have answered with it already
};

struct ResidentKind {
  std::string name;
  char letter = 0;  // stream_kind
  // Moves a typed message out of `content`. Returns monostate if it belongs to another kind.
  ShardMessage (*adopt)(caf::type_erased_tuple& content) = nullptr;
  // Exactly one of these two is set, depending on whether AggregateHost is specialized.
  caf::actor (*spawn)(caf::event_based_actor* parent, HostPlace&, AnyRequest& first) = nullptr;
  std::unique_ptr<CommandBatch> (*new_batch)() = nullptr;

  // The rest is set only for aggregates.
  bool born_elsewhere = false;
  StateReader reader = {};
  std::string (*encode)(const void* state) = nullptr;
  std::optional<std::vector<ViewRow>> (*rows)(std::string_view stream, const void* state) = nullptr;
  // Returns the state after the record, or null if the record cannot be decoded.
  AnyState (*apply)(const void* before, const Record& record, Derived& out) = nullptr;
  // Null if the aggregate has no reminders. `handled` may be null.
  RequestPtr (*remind)(const Due& due, TimeMs now, SharedCallback handled) = nullptr;
};
using ResidentKinds = std::span<const ResidentKind* const>;

template <class... As>
ResidentKinds kinds_of(AggregateList<As...>) {
  static const ResidentKind* const kinds[] = {&Compiled<As>::kind()...};
  return kinds;
}

inline const ResidentKind* find_kind(ResidentKinds kinds, std::string_view stream) {
  for (const ResidentKind* kind : kinds)
    if (stream.starts_with(kind->letter)) return kind;
  return nullptr;
}

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::HostLeaving)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::HostGone)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::HostWatch)
