// A cluster that the product can't be yet, with a part of the shards on each node
// (docs/lab/scale.md): it idles, is written to, loses a node, a rack or a region for good, and is
// repaired. The checks of tests/consensus/cluster.hpp run throughout. All times are simulated.
#pragma once

#include <filesystem>
#include <iosfwd>

#include "tests/consensus/fleet.hpp"

namespace usher::consensus::sim {

struct Study {
  u64 seed = 1;
  Layout layout{};
  GroupNr shards = 4'096;
  std::size_t replicas = 3;
  Domain apart = Domain::region;
  Domain lost = Domain::rack;  // that of node 1
  Delays delays{};
  u64 writes_per_second = 1'000;  // of all shards together
  int moves_at_once = 8;          // to one node
  std::filesystem::path library{};
};

struct Range {  // over the nodes that are up
  u64 least = 0, mean = 0, most = 0;
  bool operator==(const Range&) const = default;
};

struct Shares {
  Range replicas, leads;
  u64 whole = 0;  // groups with all their voters, each of which is up and has what is acknowledged
  u64 at_risk_of_rack = 0, at_risk_of_region = 0;  // groups that such a loss would stop
  bool operator==(const Shares&) const = default;
};

struct Traffic {  // sent by a node in a second
  Range messages, frames, bytes;
  Range links;        // nodes that it has sent to
  u64 elections = 0;  // in the whole cluster
  bool operator==(const Traffic&) const = default;
};

// From the loss until a group has acknowledged a write that was asked for after it.
struct Waits {
  u64 groups = 0;
  u64 median_ms = 0, p99_ms = 0, longest_ms = 0;
  bool operator==(const Waits&) const = default;
};

struct Outage {
  u64 nodes = 0, replicas = 0;  // lost
  Waits leader_lost, leader_kept;
  u64 stopped = 0;  // groups that did not commit again
  u64 elections = 0, vote_messages = 0;
  u64 messages = 0, ms = 0;  // of any kind until the last group was back, and how long that was
  bool operator==(const Outage&) const = default;
};

struct Repaired {
  u64 moves = 0, changes = 0, elections = 0, messages = 0, ms = 0;
  bool operator==(const Repaired&) const = default;
};

struct Figures {
  Shares before, after;
  Traffic idle, written;
  Outage outage;
  Repaired repair;
  u64 acknowledged = 0;
  u64 trace = 0;
  bool operator==(const Figures&) const = default;
};

// Throws a Finding. Loads the library of the core, so the process must not fork afterwards.
[[nodiscard]] Figures measure(const Study& study);

void print(std::ostream& out, const Figures& figures);

}  // namespace usher::consensus::sim
