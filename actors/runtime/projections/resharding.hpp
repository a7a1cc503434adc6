// The records of one journal, written into an empty one with another number of shards (`usher
// rebuild --shards`). A shard is a log of its own, with dense offsets and a chain of hashes, so
// each record gets a new place. What follows from them is made afterwards (rebuild_all). Offline
// only.
#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "actors/runtime/application.hpp"
#include "persistence/journal.hpp"

namespace usher {

// Where what somebody knows of the shards of one journal is in the other.
class NewPlaces {
 public:
  // `to` has all records that are older than what is asked about.
  NewPlaces(const Journal& from, const Journal& to) : from_(from), to_(to) {}

  struct Place {
    ShardNumber shard = 0;
    Offset offset = 0;
  };
  [[nodiscard]] std::expected<Place, StorageError> of(Place record) const;
  // What was meant is not in `from`, whose node had lagged behind its cluster: nothing has that
  // place, or something that came behind a restore, and later than what asks.
  [[nodiscard]] bool is_lost(Place record) const;

  // Of each shard the records below this offset were seen (of those that are missing: none). Gives
  // the same for the new ones, which may leave out some that were seen, but counts none that was
  // not.
  [[nodiscard]] std::expected<std::vector<Offset>, StorageError> seen(
      std::vector<Offset> below) const;

 private:
  const Journal& from_;
  const Journal& to_;
};

struct Resharding {
  ShardNumber shards = 0;  // wanted
  ApplicationName application;
  // In the name of a stream; nullopt: it is none of the application's.
  std::function<std::optional<Slot>(std::string_view stream)> slot_in;
  // The event as it reads there: those that name places name others. An error: in words.
  std::function<std::expected<NewRecord, std::string>(const Record&, const NewPlaces&)> moved;
  std::function<void(std::uint64_t done)> progress;
  // Optional. It may give a record another stream of the same slot, another version and another
  // payload, before `moved` sees it. NewPlaces does not find such a record.
  std::function<std::expected<void, std::string>(Record&)> rewrite = {};
};

// All records in the order of the feed, with their versions and their times. Where those of one
// batch would change places in that order, as its shards are divided, the later ones get a time
// that is a microsecond later. So a place in the feed of a node alone stays what it was. After an
// error `into` is of no use.
[[nodiscard]] std::expected<void, std::string> reshard(const Journal& from, Store& into,
                                                       const Resharding& wanted);

template <class App>
std::optional<Slot> slot_in_stream(std::string_view stream) {
  std::optional<Slot> slot;
  with_aggregate_of(AllAggregates<App>{}, stream, [&]<class A>(std::type_identity<A>) {
    if (const auto key = key_of<A>(stream)) slot = slot_of(*key);
  });
  return slot;
}

}  // namespace usher
