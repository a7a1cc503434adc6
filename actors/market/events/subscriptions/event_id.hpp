// An event's own name, the same in every delivery: its shard, and its place there. Services drop
// what they have had, so no name may ever mean another event. So it is
//   "12-345"
//   "128:12-345"        where there are not 64 shards (`usher rebuild --shards`)
//   "12-345-9f31c07a"   with the record's mark, of what happened after a backup was restored: what
//                       that has lost stood at the same places
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "actors/market/events/subscriptions/dispatcher.hpp"
#include "base/hex.hpp"
#include "persistence/journal/after_restore.hpp"
#include "persistence/record_mark.hpp"

namespace usher {

// Without its mark.
[[nodiscard]] inline std::string place_name(std::size_t shards, std::uint64_t shard, Place place) {
  constexpr std::size_t unsaid = 64;
  return (shards == unsaid ? "" : std::to_string(shards) + ':') + std::to_string(shard) + '-' +
         std::to_string(place);
}

[[nodiscard]] inline std::string event_id(std::size_t shards, const LoggedEvent& event) {
  const auto name = place_name(shards, event.shard, event.place);
  if (!event.record || !is_after_restore(event.record->epoch)) return name;
  return name + '-' + to_hex(mark_of(*event.record));
}

}  // namespace usher
