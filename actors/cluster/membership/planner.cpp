#include "actors/cluster/membership/planner.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace usher {
namespace {

// Shares are counted in fractions of one full copy. Every node count divides this number.
constexpr std::size_t copy_units = 2'520;
static_assert(nodes_max <= 10);

// A bit for each index into PlanRequest::nodes.
using Subset = std::size_t;
constexpr Subset subset_of(std::size_t index) { return Subset{1} << index; }

class Planner {
 public:
  Planner(const PlanRequest& request, const ReplicaMap& held, const ReplicaMap& planned)
      : request_(request), nodes_(request.nodes), shard_count_(request.shard_count) {
    for (const PlannedNode& node : nodes_) {
      const auto first = std::find_if(nodes_.begin(), nodes_.end(),
                                      [&](const auto& other) { return other.zone == node.zone; });
      zones_.push_back(static_cast<std::size_t>(first - nodes_.begin()));
      auto& savings = savings_.emplace_back(shard_count_ + 1);
      for (std::size_t shard = 0; shard < shard_count_; ++shard) {
        const bool is_held = shard < held.size() && held[shard].test(node.node);
        const bool is_planned = shard < planned.size() && planned[shard].test(node.node);
        savings[shard + 1] = savings[shard] + (is_held ? 2u : 0u) + (is_planned ? 1u : 0u);
      }
    }
    deal_shares();
  }

  [[nodiscard]] ReplicaMap plan() const {
    ReplicaMap shards(shard_count_);
    std::size_t units = 0;
    for (const std::size_t index : cheapest_order()) {
      for (auto entry = entry_at(units); entry < entry_at(units + shares_[index]); ++entry)
        shards[entry % shard_count_].set(nodes_[index].node);
      units += shares_[index];
    }
    for (const auto& [shard, node] : request_.pins)
      if (shard < shard_count_) pin(shards, shard, node);
    return shards;
  }

 private:
  // Equal shares, except that a node has at most one copy and a zone at most its limit.
  void deal_shares() {
    const std::size_t copies = std::min(request_.replicas, nodes_.size());
    const std::size_t zone_units_max = replicas_per_zone(nodes_, copies) * copy_units;
    std::vector<std::size_t> zone_units(nodes_.size());
    shares_.resize(nodes_.size());
    std::size_t left = copies * copy_units;
    for (const bool is_drained : {false, true})
      for (std::size_t round = 0; round < copy_units && left > 0; ++round)
        for (std::size_t i = 0; i < nodes_.size() && left > 0; ++i) {
          if (nodes_[i].is_drained != is_drained) continue;
          if (zone_units[zones_[i]] == zone_units_max) continue;
          ++shares_[i];
          ++zone_units[zones_[i]];
          --left;
        }
  }

  [[nodiscard]] std::size_t entry_at(std::size_t units) const {
    return units * shard_count_ / copy_units;
  }

  [[nodiscard]] std::size_t saving_of_run(std::size_t index, std::size_t from_units) const {
    const auto& savings = savings_[index];
    const auto before = [&](std::size_t entry) {
      return entry / shard_count_ * savings.back() + savings[entry % shard_count_];
    };
    return before(entry_at(from_units + shares_[index])) - before(entry_at(from_units));
  }

  // A zone is finished before the next one begins.
  [[nodiscard]] Subset successors(Subset placed, std::size_t last) const {
    Subset rest_of_zone = 0;
    for (std::size_t i = 0; i < nodes_.size(); ++i)
      if (zones_[i] == zones_[last]) rest_of_zone |= subset_of(i) & ~placed;
    return placed != 0 && rest_of_zone != 0 ? rest_of_zone : ~placed;
  }

  // Where a run begins depends only on the set of nodes before it, so subsets suffice.
  [[nodiscard]] std::vector<std::size_t> cheapest_order() const {
    struct Prefix {
      std::size_t saving, units, last;
    };
    const Subset all = subset_of(nodes_.size()) - 1;
    std::vector<std::optional<Prefix>> best(all + 1);
    best[0] = Prefix{0, 0, 0};
    for (Subset placed = 0; placed < all; ++placed) {
      if (!best[placed]) continue;
      const Prefix prefix = *best[placed];
      const Subset candidates = successors(placed, prefix.last);
      for (std::size_t i = 0; i < nodes_.size(); ++i) {
        if ((candidates & subset_of(i)) == 0) continue;
        const std::size_t saving = prefix.saving + saving_of_run(i, prefix.units);
        auto& longer = best[placed | subset_of(i)];
        if (!longer || longer->saving < saving)
          longer = Prefix{saving, prefix.units + shares_[i], i};
      }
    }
    std::vector<std::size_t> order;
    for (Subset placed = all; placed != 0; placed ^= subset_of(order.back()))
      order.push_back(best[placed]->last);
    std::reverse(order.begin(), order.end());
    return order;
  }

  // The node replaces a holder in its own zone if there is one, so the zone limit still holds.
  void pin(ReplicaMap& shards, ShardNumber shard, NodeNumber node) const {
    const auto pinned = std::find_if(nodes_.begin(), nodes_.end(),
                                     [&](const auto& one) { return one.node == node; });
    if (pinned == nodes_.end() || pinned->is_drained || shards[shard].test(node)) return;
    std::pair<bool, std::ptrdiff_t> best{false, 0};
    NodeNumber replaced = 0;
    for (const PlannedNode& holder : nodes_) {
      if (!shards[shard].test(holder.node)) continue;
      const auto load = std::count_if(shards.begin(), shards.end(),
                                      [&](ReplicaSet set) { return set.test(holder.node); });
      const std::pair rank{holder.zone == pinned->zone, load};
      if (rank < best) continue;
      best = rank;
      replaced = holder.node;
    }
    shards[shard].reset(replaced).set(node);
  }

  const PlanRequest& request_;
  const std::vector<PlannedNode>& nodes_;
  const std::size_t shard_count_;
  // These are parallel to nodes_.
  std::vector<std::size_t> zones_;                 // index of the zone's first node
  std::vector<std::size_t> shares_;                // in copy_units
  std::vector<std::vector<std::size_t>> savings_;  // prefix sums of the copying that a shard saves
};

}  // namespace

std::size_t replicas_per_zone(const std::vector<PlannedNode>& nodes, std::size_t replicas) {
  std::map<std::string, std::size_t> sizes;
  for (const PlannedNode& node : nodes) ++sizes[node.zone];
  for (std::size_t limit = (replicas - 1) / 2; limit < replicas; ++limit) {
    std::size_t room = 0;
    for (const auto& [zone, size] : sizes) room += std::min(size, limit);
    if (room >= replicas) return limit;
  }
  return replicas;
}

ReplicaMap plan_placement(const PlanRequest& request, const ReplicaMap& held,
                          const ReplicaMap& planned) {
  return Planner{request, held, planned}.plan();
}

}  // namespace usher
