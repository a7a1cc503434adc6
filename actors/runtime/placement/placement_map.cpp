#include "actors/runtime/placement/placement_map.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace usher {
namespace {

// One shard as its leader sees it.
class MovePlanner {
 public:
  MovePlanner(const consensus::Progress& progress, const PlacementMap& map, ReplicaId leader)
      : peers_(progress.peers), map_(map), leader_(leader) {
    for (const Peer& peer : peers_) {
      (peer.is_learner ? members_.learners : members_.voters).push_back(peer.replica);
      if (!peer.is_learner && peer.is_active) ++active_voters_;
      if (peer.replica == leader) log_end_ = peer.match;
    }
    target_ = target_replicas(map, progress.group, members_);
    for (const Replica& replica : target_) target_voters_ += replica.has_vote() ? 1u : 0u;
  }

  [[nodiscard]] NextChange next(ReplicaSet down) const {
    if (members_.voters.empty() || target_voters_ == 0) return {};
    if (is_on_target(members_, target_)) return {.change = {}, .is_done = true};
    for (const Peer& peer : peers_)
      if (!is_wanted(peer) && (peer.is_learner || (is_lost(peer, down) && keeps_quorum(peer))))
        return change(Kind::remove_member, peer.replica);
    return members_.voters.size() > target_voters_ ? shrink() : grow(down);
  }

 private:
  using Peer = consensus::Progress::Peer;
  using Kind = consensus::EntryKind;

  [[nodiscard]] NextChange shrink() const {
    for (const Peer& peer : peers_)
      if (!is_wanted(peer) && !peer.is_active && keeps_quorum(peer))
        return change(Kind::remove_member, peer.replica);
    if (active_voters_ <= target_voters_) return {};
    // From the zone that now has a voter too many, or it would keep that during the next copy.
    const Peer& voter = *std::ranges::max_element(peers_, {}, [this](const Peer& peer) {
      return std::tuple{!is_wanted(peer), voters_in_zone_of(peer.replica), peer.replica != leader_};
    });
    if (keeps_quorum(voter)) return change(Kind::remove_member, voter.replica);
    return {.change = {}, .needs_other_leader = voter.replica == leader_};
  }

  // A target that is down does not hold up the others.
  [[nodiscard]] NextChange grow(ReplicaSet down) const {
    bool is_copying = false;
    for (const Peer& peer : peers_) {
      if (!peer.is_learner || !target_of(peer.replica).has_vote()) continue;
      if (has_caught_up(peer, log_end_)) return change(Kind::add_voter, peer.replica);
      is_copying = is_copying || !down[node_of(peer.replica)];
    }
    if (is_copying) return {};
    for (const Replica& replica : target_)
      if (replica.is_there() && !members_.contains(replica.id) && !down[node_of(replica.id)])
        return change(Kind::add_learner, replica.id);
    return {};
  }

  [[nodiscard]] Replica target_of(ReplicaId replica) const {
    const auto found = std::ranges::find(target_, replica, &Replica::id);
    return found == target_.end() ? Replica{} : *found;
  }
  [[nodiscard]] bool is_wanted(const Peer& peer) const {
    const Replica replica = target_of(peer.replica);
    return peer.is_learner ? replica.is_there() : replica.has_vote();
  }
  [[nodiscard]] std::ptrdiff_t voters_in_zone_of(ReplicaId replica) const {
    const auto zone_of = [this](ReplicaId id) {
      return node_of(id) <= map_.zones.size() ? map_.zones[node_of(id) - 1u] : std::string{};
    };
    return std::ranges::count(members_.voters, zone_of(replica), zone_of);
  }
  // It is not expected back, so it need not wait for its replacement.
  [[nodiscard]] bool is_lost(const Peer& voter, ReplicaSet down) const {
    if (voter.is_active) return false;
    if (!generation_of(voter.replica, map_)) return true;
    const NodeNumber node = node_of(voter.replica);
    return down[node] && !map_.nodes[node - 1u].has_vote();
  }
  [[nodiscard]] bool keeps_quorum(const Peer& removed) const {
    const std::size_t others = active_voters_ - (removed.is_active ? 1 : 0);
    return removed.replica != leader_ && 2 * others > members_.voters.size() - 1;
  }
  [[nodiscard]] NextChange change(Kind kind, ReplicaId replica) const {
    MemberChange made{kind, replica, members_, map_.version};
    made.after.apply(kind, replica);
    return {std::move(made)};
  }

  const std::vector<Peer>& peers_;
  const PlacementMap& map_;
  const ReplicaId leader_;
  consensus::Members members_;
  Replicas target_;
  consensus::Index log_end_ = 0;
  std::size_t active_voters_ = 0, target_voters_ = 0;
};

}  // namespace

std::optional<std::uint64_t> generation_of(ReplicaId replica, const PlacementMap& map) {
  const NodeNumber node = node_of(replica);
  if (node == 0 || node > map.nodes.size()) return std::nullopt;
  const ReplicaId store = map.nodes[node - 1u].id;
  if (!is_on_store(replica, store, map.version)) return std::nullopt;
  return generation_in(store, replica);
}

ReplicaId member_on_store(const consensus::Members& members, ReplicaId store,
                          std::uint64_t generation_max) {
  for (const auto* replicas : {&members.voters, &members.learners})
    for (const ReplicaId replica : *replicas)
      if (is_on_store(replica, store, generation_max)) return replica;
  return 0;
}

Replicas target_replicas(const PlacementMap& map, ShardNumber shard,
                         const consensus::Members& members) {
  Replicas target(map.nodes.size());
  for (std::size_t i = 0; i < target.size(); ++i) {
    const Replica& node = map.nodes[i];
    if (!node.is_there() || !map.targets[shard][i + 1]) continue;
    const ReplicaId member = member_on_store(members, node.id, map.version);
    target[i] = {member != 0 ? member : replica_in(node.id, map.version), node.role};
  }
  return target;
}

bool is_on_target(const consensus::Members& members, const Replicas& target) {
  std::size_t count = 0;
  for (const Replica& replica : target) {
    if (!replica.is_there()) continue;
    if (!std::ranges::contains(replica.has_vote() ? members.voters : members.learners, replica.id))
      return false;
    ++count;
  }
  return count == members.voters.size() + members.learners.size();
}

NextChange next_move(const consensus::Progress& progress, const PlacementMap& map, ReplicaId leader,
                     ReplicaSet down) {
  return MovePlanner{progress, map, leader}.next(down);
}

}  // namespace usher
