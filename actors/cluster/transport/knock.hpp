// How a further node comes into a cluster that runs: it has no number yet, so it can't take part in
// sessions. It tells one node after the other its store and its address, and is refused with what
// an operator has to say (node_changes.hpp); from then on the answer has its number, and all that
// the others know of each other.
#pragma once

#include <expected>
#include <functional>
#include <string>

#include "actors/cluster/membership/greeting.hpp"
#include "base/ids.hpp"

namespace usher {

struct Knock {
  std::string at;      // HOST:PORT of a node
  std::string secret;  // that all nodes have
  Greeting greeting;   // of node 0
  DurationMs ms_max = 3'000;
  // Told where each of its nodes is, by a cluster that waits for an operator's word. May be empty.
  std::function<void(const std::string& address)> hear_of = {};
};
// Their greeting, in which `wanted` is this node's number from now on. An error in words: why not,
// or why nobody answers. Blocks.
[[nodiscard]] std::expected<Greeting, std::string> knock(const Knock& knock);

}  // namespace usher
