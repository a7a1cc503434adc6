// What follows from records that a replica has got as a copy
// (actors/runtime/replication/copies.hpp): rows, reminders and snapshots, as the live hosts have
// written them where the records were made. One function for all (derivation.hpp), so replicas that
// got entries and those that got copies are alike.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <type_traits>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/runtime/application.hpp"
#include "actors/runtime/projections/derivation.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

namespace detail {

template <class A>
using StatesBefore = std::unordered_map<std::string, Seen<A>>;  // by stream

struct CopyDerivation {
  const Journal& journal;
  ShardNumber shard;
  WriteBatch changes;  // in order: of several of one key the last counts

  // What is stored may be ahead: by a copy that was given up, or an entry that a flush has cut.
  // That does not say that all the rest of it is there, or stays; so no record is passed over.
  template <class A>
  tl::expected<Seen<A>, StorageError> aggregate_at(const typename A::Key& key,
                                                   Version version) const {
    if (version == 0) return Seen<A>{};
    auto stored = stored_aggregate<A>(journal, shard, key);
    if (stored && stored->version == version) return stored;
    return replay_aggregate<A>(journal, shard, key, Reach::disk, version);
  }

  template <class A>
  bool take(const Record& record, StatesBefore<A>& states) {
    const auto key = key_of<A>(record.stream);
    const auto event = decode_event<A>(record.type, record.schema, record.payload);
    if (!key || !event) return false;
    auto known = states.find(record.stream);
    if (known == states.end()) {
      const auto stored = aggregate_at<A>(*key, record.version - 1);
      if (!stored) return false;
      known = states.emplace(record.stream, *stored).first;
    }
    Seen<A>& seen = known->second;
    if (record.version != seen.version + 1) return false;
    auto after = A::evolve(seen.state.get(), *event);
    const Derived derived =
        derive<A>(*key, seen.state.get(), seen.version, std::span{&*event, 1}, after);
    Journal::put_derived(shard, derived.reminders, derived.rows, changes);
    seen = {record.version, std::make_shared<const typename A::State>(std::move(after))};
    return true;
  }

  template <class A>
  void put_snapshots(const StatesBefore<A>& states) {
    for (const auto& [stream, seen] : states)
      changes.put(Family::snapshots, keys::snapshot(shard, stream),
                  keys::snapshot_value(seen.version, encode_state(*seen.state)));
  }
};

}  // namespace detail

// `records` as they are stored, without a gap, from the offset at which the shard ends here, or
// where the parts of the copy do. Any thread. nullopt: one of them can't be read, or what
// was before it.
template <class App>
std::optional<WriteBatch> derive_copied(const Journal& journal, ShardNumber shard, Offset first,
                                        const std::vector<std::string>& records) {
  ForEachAggregate<App, detail::StatesBefore> states;
  detail::CopyDerivation derivation{journal, shard, {}};
  constexpr std::size_t changes_usual = 4;  // of a record
  derivation.changes.puts.reserve(changes_usual * records.size());
  Offset offset = first;
  for (const std::string& bytes : records) {
    const auto record = decode_record(bytes, shard, offset++);
    if (!record) return std::nullopt;
    bool is_taken = false;
    with_aggregate_of(AllAggregates<App>{}, record->stream, [&]<class A>(std::type_identity<A>) {
      is_taken = derivation.template take<A>(*record, std::get<detail::StatesBefore<A>>(states));
    });
    if (!is_taken) return std::nullopt;
  }
  std::apply([&](const auto&... each) { (derivation.put_snapshots(each), ...); }, states);
  return std::move(derivation.changes);
}

}  // namespace usher
