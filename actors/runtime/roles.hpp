// How many nodes there can be, and what each is there for.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>

#include "actors/runtime/peers.hpp"
#include "persistence/journal.hpp"

namespace usher {

// Every pair of nodes has a connection, and node sets travel as 16-bit masks.
inline constexpr NodeNumber nodes_max = 9;

// The numbers are on the wire and on disks: never reuse one.
enum class Role : std::uint8_t {
  member = 0,   // votes, and leads its share
  drained = 1,  // votes, and leads nothing
  leaving = 2,  // gets everything, and votes no more
  gone = 3,     // it has left, for ever
  learner = 5,  // gets everything, and has no vote for now (4: a member that is joining)
};
constexpr bool has_vote(Role role) { return role <= Role::drained; }

// What an operator wants of who leads (homes.hpp).
struct WantedHomes {
  static constexpr std::size_t moved_max = 256;  // all of them are in a greeting
  bool are_spread = false;                       // each leads its share, also when one could do all
  std::map<ShardNumber, NodeNumber> moved;       // led there, whenever that node can lead
  auto operator<=>(const WantedHomes&) const = default;
};

}  // namespace usher
