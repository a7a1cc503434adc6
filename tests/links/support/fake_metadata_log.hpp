// Stands in for shard 0 in a cluster that has only links. Node 1 commits every revision.
#pragma once

#include <doctest/doctest.h>

#include <chrono>
#include <future>
#include <memory>
#include <utility>

#include "tests/links/support/link_nodes.hpp"

namespace usher::testing {

class FakeMetadataLog {
 public:
  // The cluster must be bootstrapped.
  explicit FakeMetadataLog(LinkCluster& cluster) : cluster_(cluster) {
    REQUIRE(eventually([&] { return leader().standing().version == link_version; }));
    commit(leader().standing());
  }

  // Asks that node for the change, and commits its proposal.
  Answered<NodeNumber> change(NodeNumber at, const NodeChange& what) {
    REQUIRE(eventually([&] { return revision_at(at) == revision_at(leader_node); }));
    const auto told = std::make_shared<std::promise<Answered<NodeNumber>>>();
    auto answer = told->get_future();
    report();
    cluster_[at].links().change(
        what, [told](const Answered<NodeNumber>& outcome) { told->set_value(outcome); });
    while (answer.wait_for(std::chrono::milliseconds{5}) != std::future_status::ready) {
      report();
      for (Standing& proposed : leader().take_proposals())
        if (proposed.layout.revision == revision_at(leader_node) + 1) commit(std::move(proposed));
    }
    return answer.get();
  }

  void finish_removal(NodeNumber node) {
    Standing next = leader().standing();
    for (Placement& place : next.places)
      if (place.node == node) place.role = Role::gone;
    commit(std::move(next));
  }

 private:
  static constexpr NodeNumber leader_node = 1;

  Links& leader() { return cluster_[leader_node].links(); }
  std::uint64_t revision_at(NodeNumber node) {
    return cluster_[node].links().standing().layout.revision;
  }

  // What a running node does several times a second.
  void report() {
    const auto view = std::make_shared<ShardDirectory::View>();
    view->shards.resize(1);
    for (const auto& node : cluster_.nodes) {
      if (!node) continue;
      node->links().note_shards(view, leader_node);
      node->links().share_report({});
    }
  }

  void commit(Standing next) {
    const std::uint64_t revision = revision_at(leader_node) + 1;
    next.layout.revision = revision;
    leader().adopt(std::move(next));
    REQUIRE(eventually([&] { return revision_at(leader_node) == revision; }));
  }

  LinkCluster& cluster_;
};

}  // namespace usher::testing
