#include "tests/sim/standings.hpp"

#include <utility>

#include "actors/cluster/membership/shard_members.hpp"

namespace usher::sim {

// The cluster is known by the first node's store.
Standing Standings::first(NodeNumber node, ClusterId cluster) const {
  Standing standing{cluster + node - 1u, Phase::founded, {}, {}};
  for (NodeNumber each = 0; each < nodes_; ++each) standing.stores.push_back(cluster + each);
  standing.version = link_version;
  return standing;
}

void Standings::keep(Member& member, Standing standing) {
  member.standing = std::move(standing);
  ++member.standings;
  member.founding->stored(member.standing);
  for (const Placement& place : member.standing.places)
    if (place.role == Role::gone) member.clock->forget(place.node);
}

void Standings::look_at_sessions(Members& members, DurationMs now_ms,
                                 const SetSession& set_session) {
  constexpr DurationMs silence_ms = 1'000;
  for (auto& one : members)
    for (auto& other : members) {
      if (one->number >= other->number || !one->node || !other->node) continue;
      const Network::Pair pair{one->number, other->number};
      const bool is_open = network_.sessions.contains(pair);
      if (!network_.is_cut(one->number, other->number)) {
        silent_since_.erase(pair);
        const bool is_accepted = is_open ? tell(*one, *other) : greet(*one, *other);
        set_session(*one, *other, is_accepted);
        if (!is_accepted) continue;
        // A new session discards the old report, and the next one follows the node's standing.
        const auto report_of = [is_open](const Member& from) {
          return is_open ? std::optional{NodeReport{from.zone}} : std::nullopt;
        };
        one->metadata.reports[other->number] = report_of(*other);
        other->metadata.reports[one->number] = report_of(*one);
      } else if (is_open &&
                 now_ms - silent_since_.try_emplace(pair, now_ms).first->second >= silence_ms) {
        silent_since_.erase(pair);
        set_session(*one, *other, false);
      }
    }
}

bool Standings::greet(Member& one, Member& other) {
  const auto refuses = [](const Member& us, const Member& them) {
    return us.founding->refusal(them.number, them.standing).has_value();
  };
  if (!refuses(one, other) && !refuses(other, one)) return true;
  auto ours = one.founding->farewell(other.standing);
  auto theirs = other.founding->farewell(one.standing);
  if (ours) keep(one, *std::move(ours));
  if (theirs) keep(other, *std::move(theirs));
  return false;
}

bool Standings::tell(Member& one, Member& other) {
  const auto has_heard = [](const Member& by, const Member& from) {
    return by.founding->is_member(from.number) && by.heard[from.number - 1u] == from.standings;
  };
  if (has_heard(one, other) && has_heard(other, one)) return true;
  if (!greet(one, other)) return false;
  hear(one, other);
  hear(other, one);
  hear(one, other);  // that it has it
  return true;
}

void Standings::hear(Member& member, const Member& other) {
  member.founding->hear(other.number, other.standing);
  member.heard[other.number - 1u] = other.standings;
  while (auto next = member.founding->next()) keep(member, *std::move(next));
}

bool Standings::is_connected(const Member& at, NodeNumber node) const {
  return node == at.number || network_.sessions.contains(Network::ordered({at.number, node}));
}

std::string Standings::address_of(const Standing& standing, NodeNumber node) {
  if (store_at(standing, node) == 0) return {};
  const std::string told = place_at(standing, node).address;
  return told.empty() ? "first-" + std::to_string(node) : told;
}

std::vector<std::size_t> Standings::votes(const Member& at) const {
  std::vector<bool> are_connected;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    are_connected.push_back(is_connected(at, node));
  return votes_in_all(at.shown, are_connected);
}

NodesSeen Standings::seen_by(const Member& at, const std::vector<Newcomer>& newcomers) const {
  NodesSeen seen{at.number, {}, {}, std::vector<StoreId>(nodes_max), {}};
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    seen.are_connected.push_back(node == at.number ||
                                 (is_connected(at, node) && at.founding->is_member(node)));
    seen.addresses.push_back(address_of(at.standing, node));
  }
  for (const Newcomer& one : newcomers) {
    seen.join_reports[one.store] = {one.zone};
    if (one.node != 0)
      seen.returning[one.node - 1u] = one.store;
    else
      seen.newcomers[one.address] = one.store;
  }
  return seen;
}

ClusterFacts Standings::facts(const Member& at) const {
  const auto view = at.node->runtime().directory.view();
  ClusterFacts known{.shards = view->shards, .stored = view->stored};
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (store_at(at.standing, node) == 0) continue;
    known.connected.set(node, is_connected(at, node));
    known.reports[node] = node == at.number ? NodeReport{at.zone} : at.metadata.reports[node];
  }
  return known;
}

bool Standings::step_log(Member& member, const ClusterFacts& facts) {
  std::vector<Standing> proposals;
  for (auto& [sender, proposed] : std::exchange(member.metadata.proposals, {}))
    proposals.push_back(std::move(proposed));
  const auto committed =
      member.metadata.log.step(member.node->runtime(), member.standing, facts, proposals);
  if (committed) keep(member, with_committed(member.standing, *committed));
  return committed.has_value();
}

std::optional<Answered<NodeNumber>> Standings::propose(Proposal& proposal, const Member& at,
                                                       Members& members,
                                                       const std::vector<Newcomer>& newcomers,
                                                       DurationMs now_ms, Dice& dice) const {
  constexpr std::size_t lost = 4;  // one in so many
  const NodesSeen seen = seen_by(at, newcomers);
  auto [send, outcome] = proposal.next(at.standing, seen, facts(at), now_ms);
  const NodeNumber leader = at.node->runtime().leaders[metadata_shard];
  if (send && leader != 0 && seen.are_connected[leader - 1u] &&
      !network_.cuts.contains({at.number, leader}) && !dice.one_in(lost))
    members[leader - 1u]->metadata.proposals[at.number] = *std::move(send);
  return outcome;
}

}  // namespace usher::sim
