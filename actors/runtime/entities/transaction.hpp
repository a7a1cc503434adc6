// Changes several aggregates of one slot in one atomic append (docs/decisions/0062).
//
// The coordinator, a resident of the shard, calls include() and acquire() one or more times, then
// stage() for each command, and ends with commit() or abort(). It runs the aggregates' own
// decide(), so no actor is started for them. It must keep the transaction until each callback has
// been called; a callback may destroy it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/runtime/outbox.hpp"
#include "actors/runtime/projections/derivation.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "base/invariant.hpp"

namespace usher {

class Transaction {
 public:
  struct Site {
    caf::event_based_actor* coordinator;
    const Runtime* runtime;
    Slot slot;
    Epoch epoch;
    caf::actor reminders;
  };
  using Done = std::function<void(std::optional<Failure>)>;

  explicit Transaction(Site site);

  // `is_new` saves the read. If the aggregate does exist, a commit that writes it fails.
  template <class A>
  void include(const typename A::Key& key, bool is_new = false) {
    INVARIANT(slot_of(key) == site_.slot);
    add(stream_of(key), is_new ? nullptr : &read<A>);
  }
  // Locks and reads what has been included since the last call. Call abort() after a failure.
  void acquire(Done done);

  // With all staged commands applied. Version 0: it does not exist.
  template <class A>
  [[nodiscard]] Seen<A> seen(const typename A::Key& key) const {
    const Participant& participant = participants_.at(stream_of(key));
    return {participant.version,
            std::static_pointer_cast<const typename A::State>(participant.state)};
  }

  // A rejected command changes nothing.
  template <class A>
  std::expected<void, Rejection> stage(const typename A::Key& key,
                                       const typename A::Command& command, TimeMs now) {
    using State = typename A::State;
    StreamAppend part{stream_of(key), 0, {}};
    Participant& participant = participants_.at(part.stream);
    const auto* before = static_cast<const State*>(participant.state.get());
    auto decided = A::decide(before, command, now);
    if (!decided) return std::unexpected(decided.error());
    for (auto& each : decided->effects)
      effects_.emplace_back([key, effect = std::move(each)](const Outbox& outbox) {
        Hosted<A>::perform(outbox, key, effect);
      });
    auto& events = decided->events;
    if (events.empty()) return {};

    std::shared_ptr<const State> after;
    for (auto& event : events) {
      keep_as_written<A>(event);
      after = std::make_shared<const State>(A::evolve(after ? after.get() : before, event));
      part.records.push_back(encode(event));
    }
    part.expected = participant.version;
    part.state = encode_state(*after);
    Derived derived = derive<A>(key, before, part.expected, events, *after);
    if (site_.runtime->options.attaches)
      Hosted<A>::attach({part.stream, site_.slot, part.expected, now}, key, before, events, *after,
                        derived);
    participant = {part.expected + events.size(), std::move(after)};
    append(std::move(part), std::move(derived));
    return {};
  }

  // Unlocks, performs the effects if the append is durable, and calls `done`. With nothing to
  // write it confirms leadership instead, so that what was read is current.
  void commit(Done done);
  void abort();

 private:
  struct Participant {
    Version version = 0;
    std::shared_ptr<const void> state;
  };
  using Reader = std::optional<Participant> (*)(const Journal&, ShardNumber, const std::string&,
                                                Reach);
  struct Unread {
    std::string stream;
    Reader reader;
    std::optional<Participant> found;
  };

  template <class A>
  static std::optional<Participant> read(const Journal& journal, ShardNumber shard,
                                         const std::string& stream, Reach reach) {
    auto stored = stored_aggregate<A>(journal, shard, *key_of<A>(stream), reach);
    if (!stored) return std::nullopt;
    return Participant{stored->version, std::move(stored->state)};
  }

  void add(std::string stream, Reader reader);
  void read_all(const Done& done);
  void append(StreamAppend&& part, Derived&& derived);
  void finish(std::optional<Failure> failure, const Done& done);

  Site site_;
  std::unordered_map<std::string, Participant> participants_;
  std::vector<std::string> unlocked_;
  std::vector<std::string> locked_;
  std::vector<Unread> unread_;
  Append append_;
  std::vector<std::function<void(const Outbox&)>> effects_;
};

}  // namespace usher
