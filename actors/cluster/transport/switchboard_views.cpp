// Shares which peers this node reaches, and learns where peers have moved to.
#include <algorithm>

#include "actors/cluster/transport/switchboard_parts.hpp"
#include "base/host_port.hpp"

namespace usher::links {

std::string Switchboard::standing_frame() const {
  return encode(
      StandingTold{founding_.own(), is_listening_, state_->of(options_.self).view.load()});
}

void Switchboard::share_view() {
  PeerView view = view_bit(options_.self);
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (is_heard(node)) view |= view_bit(node);
  const bool has_changed = state_->of(options_.self).view.exchange(view) != view;
  if (has_changed) tell_standing();
}

// From the node itself, or from a peer that is connected to it now. Stored addresses of other peers
// are ignored, so an outdated one never spreads. Empty: no report.
std::string Switchboard::reported_address(NodeNumber node) const {
  if (node == options_.self) return options_.address;
  if (const auto& session = peers_[node - 1u].session) return session->address;
  for (NodeNumber other = 1; other <= nodes_max; ++other) {
    if (!is_heard(other) || (state_->of(other).view.load() & view_bit(node)) == 0) continue;
    const Placement place = place_at(peers_[other - 1u].told, node);
    if (place.store == store_at(founding_.own(), node)) return place.address;
  }
  return {};
}

std::optional<Standing> Switchboard::with_reported_addresses() const {
  const Standing& own = founding_.own();
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (store_at(own, node) == 0) continue;
    std::string known = place_at(own, node).address;
    if (known.empty() && node <= options_.nodes.size()) known = options_.nodes[node - 1u];
    const std::string reported = reported_address(node);
    // The membership file separates its fields by white space.
    const bool is_valid =
        host_port(reported) && reported.find_first_of(" \t\r\n") == std::string::npos;
    if (is_valid && reported != known) return with_new_address(own, node, reported);
  }
  return std::nullopt;
}

void Switchboard::follow_moves(const Standing& before) {
  if (before.phase != Phase::founded) return;
  each_other([&](NodeNumber node, Peer& them) {
    const std::string address = place_at(founding_.own(), node).address;
    if (them.session || address == place_at(before, node).address) return;
    them.address = address;
    them.is_told_address = true;
    them.pause_ms = 0;
  });
}

// The settings and the stored address can each be outdated, so both are tried in turn.
std::string Switchboard::address_to_dial(NodeNumber node) {
  Peer& them = peer(node);
  if (std::exchange(them.is_told_address, false) && !them.address.empty()) return them.address;
  std::vector<std::string> candidates{address_of(node)};
  const auto consider = [&](const std::string& address) {
    if (!address.empty() && !std::ranges::contains(addresses_, address))
      candidates.push_back(address);
  };
  consider(place_at(founding_.own(), node).address);
  // If all nodes moved at once, only an updated cluster.join leads to one of them.
  if (state_->of(options_.self).view.load() == view_bit(options_.self))
    for (const std::string& seed : options_.seeds) consider(seed);
  them.next_address = them.dials / candidates.size();
  return candidates[them.dials++ % candidates.size()];
}

}  // namespace usher::links
