// What the words on the nodes of a cluster (founding.hpp) mean for the members of its shards, and
// how far the shards have come with them. Pure functions.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/membership/founding.hpp"
#include "actors/runtime/placement/members.hpp"

namespace usher {

// Of each node, by number - 1: what the leaders of all shards are to bring about.
[[nodiscard]] Replicas replicas_of(const Standing& standing);

// By number - 1: in how many shards a node votes, as those nodes show it that are connected.
[[nodiscard]] std::vector<std::size_t> votes_in_all(const std::vector<NodeFigures>& shown,
                                                    const std::vector<bool>& are_connected);

// Every shard has a majority of its votes at connected nodes other than that one.
[[nodiscard]] bool can_be_spared(NodeNumber node, const std::vector<std::size_t>& votes,
                                 const std::vector<bool>& are_connected, ShardNumber shard_count);

// Why that node can't be told to leave now, in words; nullopt: as far as `votes` say, it can.
[[nodiscard]] std::optional<std::string> why_not_remove(const Standing& standing, NodeNumber node,
                                                        const std::vector<std::size_t>& votes,
                                                        bool is_connected);

// Who was joining a cluster of one, and is away; 0: nobody. Nothing counts on it yet but the shards
// that have given it a vote: of two, each is needed.
[[nodiscard]] NodeNumber missing_second(const Standing& standing,
                                        const std::vector<bool>& are_connected);

}  // namespace usher
