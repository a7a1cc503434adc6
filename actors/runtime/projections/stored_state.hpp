// One aggregate as the journal has it: its snapshot, which is always of its newest version; or,
// where there is none that can be read, all of its events.
#pragma once

#include <algorithm>
#include <limits>
#include <memory>
#include <optional>
#include <utility>

#include "actors/runtime/answers.hpp"
#include "actors/runtime/codec/codec.hpp"
#include "actors/runtime/compiled.hpp"
#include "persistence/journal.hpp"

namespace usher {

inline constexpr std::size_t replay_page_records = 512;

// False for a resident without events.
template <class A>
concept EventSourced = requires(const typename A::State* state, const typename A::Event& event) {
  A::evolve(state, event);
};

struct StateReader {
  AnyState (*decode)(std::string_view snapshot);
  AnyState (*evolve)(const void* before, const Record& record);
  // For an aggregate whose snapshot leaves out what only its rules need: reads that from the events
  // up to `version`. It gives null if they do not fit the snapshot. Only the reader of a
  // ResidentKind has it, from Hosted<A>::complete_state, so lists and other typed reads see the
  // snapshot as it is.
  std::expected<AnyState, StorageError> (*complete)(const Journal& journal, ShardNumber shard,
                                                    std::string_view stream, Version version,
                                                    const AnyState& stored, Reach reach) = nullptr;
};
template <class A>
inline constexpr StateReader state_reader{Compiled<A>::decode, Compiled<A>::evolve};

// Takes the place of `A` in code that serves all aggregates.
struct AnyAggregate {
  struct Key {
    const StateReader* reader = nullptr;
    std::string stream;
  };
  using State = void;
};
using AnySeen = Seen<AnyAggregate>;

template <class A>
const typename A::State* state_as(const void* state) {
  return static_cast<const typename A::State*>(state);
}
template <class A>
Seen<A> seen_as(AnySeen seen) {
  return {seen.version, std::static_pointer_cast<const typename A::State>(std::move(seen.state))};
}
template <class A, class Error>
std::expected<Seen<A>, Error> seen_as(std::expected<AnySeen, Error>&& seen) {
  if (!seen) return std::unexpected(std::move(seen.error()));
  return seen_as<A>(*std::move(seen));
}
template <class A>
AnyState next_state(const void* before, const typename A::Event& event) {
  return std::make_shared<const typename A::State>(A::evolve(state_as<A>(before), event));
}

template <class A>
AnyState Compiled<A>::decode(std::string_view snapshot) {
  auto state = decode_state<A>(snapshot);
  return state ? std::make_shared<const typename A::State>(*std::move(state)) : nullptr;
}
template <class A>
AnyState Compiled<A>::evolve(const void* before, const Record& record) {
  if constexpr (EventSourced<A>)
    if (const auto event = decode_event<A>(record.type, record.schema, record.payload))
      return next_state<A>(before, *event);
  return nullptr;
}

std::expected<AnySeen, StorageError> replay_stream(const Journal& journal, ShardNumber shard,
                                                   const AnyAggregate::Key& key, Reach reach,
                                                   Version last);
std::expected<AnySeen, StorageError> stored_stream(const Journal& journal, ShardNumber shard,
                                                   const AnyAggregate::Key& key, Reach reach);

// version 0 and no state: the stream does not exist. `last`: no event behind it is looked at.
template <class A>
std::expected<Seen<A>, StorageError> replay_aggregate(
    const Journal& journal, ShardNumber shard, const typename A::Key& key,
    Reach reach = Reach::disk, Version last = std::numeric_limits<Version>::max()) {
  return seen_as<A>(replay_stream(journal, shard, {&state_reader<A>, stream_of(key)}, reach, last));
}

template <class A>
std::expected<Seen<A>, StorageError> stored_aggregate(const Journal& journal, ShardNumber shard,
                                                      const typename A::Key& key,
                                                      Reach reach = Reach::disk) {
  if constexpr (std::is_same_v<A, AnyAggregate>)
    return stored_stream(journal, shard, key, reach);
  else
    return seen_as<A>(stored_stream(journal, shard, {&state_reader<A>, stream_of(key)}, reach));
}

// Never blocks. nullopt if the snapshot is not in memory, or a commit is only partly applied.
template <class A>
std::optional<Seen<A>> snapshot_in_memory(const Journal& journal, ShardNumber shard,
                                          const typename A::Key& key) {
  const auto snapshot = journal.read_snapshot(shard, stream_of(key), Reach::memory);
  if (!snapshot || !*snapshot || journal.is_applying()) return std::nullopt;
  auto state = Compiled<A>::decode((*snapshot)->state);
  if (!state) return std::nullopt;
  return seen_as<A>(AnySeen{(*snapshot)->version, std::move(state)});
}

}  // namespace usher
