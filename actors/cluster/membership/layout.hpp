// The part of the cluster metadata that exists from cluster version 12 on, and what nodes report
// about themselves. Both with their encodings.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "actors/runtime/shard_directory.hpp"

namespace usher {

class ByteReader;
class ByteWriter;

inline constexpr std::uint8_t replicas_all = 0;
inline constexpr std::uint8_t replicas_min = 3;

struct Layout {
  // Counts the commits of the metadata row in shard 0. 0: there is no row yet.
  std::uint64_t revision = 0;
  std::uint64_t placed_at = 0;  // the last revision that changed a target, store or role
  std::uint8_t replicas = replicas_all;
  ReplicaMap targets = {};  // as PlacementMap::targets
  // By node number - 1: the ID of its last committed proposal, which tells it the outcome.
  std::array<std::uint64_t, nodes_max> proposals = {};

  [[nodiscard]] bool is_placed() const { return !targets.empty(); }
  bool operator==(const Layout&) const = default;
};

// Sent to all peers once a second, and with a join request.
struct NodeReport {
  std::string zone = {};
  std::uint64_t used_bytes = 0;      // by the data directory
  std::uint64_t free_bytes = 0;      // on its volume
  std::uint64_t reserve_bytes = 0;   // that moves must leave free
  std::vector<Offset> records = {};  // by shard; empty in a join request
  bool operator==(const NodeReport&) const = default;
};

void write_layout(ByteWriter& out, const Layout& layout);
void write_report(ByteWriter& out, const NodeReport& report);
// Malformed input fails the reader.
[[nodiscard]] Layout read_layout(ByteReader& in);
[[nodiscard]] NodeReport read_report(ByteReader& in);

}  // namespace usher
