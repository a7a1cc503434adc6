#include "tests/consensus/fleet.hpp"

namespace usher::consensus::sim {
namespace {

Plan sized(Plan plan, const Layout& layout, const Placement& placement) {
  plan.nodes = layout.nodes;
  plan.groups = static_cast<GroupNr>(placement.size());
  plan.heartbeat_ticks = heartbeat_ms / tick_ms;
  plan.election_ticks = election_ms / tick_ms;
  return plan;
}

bool is_of_an_election(MessageType type) {
  return type == MessageType::pre_vote || type == MessageType::pre_vote_answer ||
         type == MessageType::vote || type == MessageType::vote_answer;
}

}  // namespace

Fleet::Fleet(Plan wanted, const Layout& layout, const Placement& placement, const Delays& delays)
    : Cluster(sized(std::move(wanted), layout, placement)), layout_(layout), delays_(delays) {
  for (GroupNr group = 0; group < plan.groups; ++group) found_on(group, placement[group]);
  for (int nr = 1; nr <= plan.nodes; ++nr) node(nr).start();
  for (GroupNr group = 0; group < plan.groups; ++group)
    node(placement[group].front()).in.campaign(group);
}

void Fleet::carry(const Packet& packet) {
  Sent& by_node = sent[packet.from];
  ++by_node.messages;
  by_node.votes += is_of_an_election(packet.type) ? 1 : 0;
  by_node.bytes += packet.bytes.size();
  if (std::exchange(by_node.last_to[packet.to], now) != now) ++by_node.frames;
  const bool is_near = layout_.number_of(Domain::region, packet.from) ==
                       layout_.number_of(Domain::region, packet.to);
  in_flight_[now + (is_near ? delays_.near_ms : delays_.far_ms)].push_back(packet);
}

void Fleet::sync_begins(Node& one) { syncs_.emplace_back(now + delays_.sync_ms, &one); }

void Fleet::end_syncs() {
  for (; !syncs_.empty() && syncs_.front().first <= now; syncs_.pop_front())
    if (Node& one = *syncs_.front().second; one.is_up()) one.sync();
}

void Fleet::deliver() {
  const auto due = in_flight_.extract(now);
  if (!due) return;
  for (const Packet& packet : due.mapped())
    if (Node& to = node(packet.to); to.is_up()) to.receive(packet);
}

void Fleet::step() {
  ++now;
  end_syncs();
  deliver();
  for (int nr = 1; nr <= plan.nodes; ++nr) {
    Node& one = node(nr);
    if (!one.is_up()) continue;
    // Machines do not tick together.
    if (now % tick_ms == mix(mix(0, plan.seed), static_cast<u64>(nr)) % tick_ms) one.tick();
    if (!one.in.empty()) one.turn();
  }
}

Node* Fleet::leader_of(GroupNr group) {
  const auto& by_term = truth[group].leader;
  if (by_term.empty()) return nullptr;
  Node& newest = node_of(by_term.rbegin()->second);
  return newest.leads(group) ? &newest : nullptr;
}

}  // namespace usher::consensus::sim
