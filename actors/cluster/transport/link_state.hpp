// What links share with those who use them from other threads. (Private to this folder.)
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "actors/cluster/transport/line.hpp"
#include "actors/cluster/transport/links.hpp"

namespace usher {

struct LinkState {
  struct Peer {
    explicit Peer(const SendLimits& limits) : line(limits) {}
    Line line;
    std::atomic<bool> is_courier_called{false};
    std::atomic<bool> is_node{false};  // that this one wants a session with, or this one
    std::atomic<bool> counts{false};   // towards a majority: it is not leaving
    std::atomic<bool> has_session{false};
    std::atomic<std::uint16_t> version{0};
    std::atomic<PeerView> view{0};
    std::atomic<std::uint64_t> sessions{0}, received_bytes{0};
    std::atomic<std::int64_t> ping_us{0};
    std::string refusal;  // the last one since there was a session; guarded by `mutex`
    Settings settings;    // likewise
  };

  LinkState(NodeNumber own, const SendLimits& limits) : self(own) {
    for (NodeNumber i = 0; i < nodes_max; ++i) peers.push_back(std::make_unique<Peer>(limits));
  }
  [[nodiscard]] Peer& of(NodeNumber node) const { return *peers[node - 1u]; }
  // By number - 1, this node among them.
  [[nodiscard]] std::vector<bool> are_connected() const {
    std::vector<bool> are_here;
    for (const auto& peer : peers) are_here.push_back(peer->has_session.load());
    are_here[self - 1u] = true;
    return are_here;
  }
  [[nodiscard]] ClusterFacts facts();

  const NodeNumber self;
  std::vector<std::unique_ptr<Peer>> peers;  // by number - 1, this node among them
  std::atomic<bool> is_woken{false};         // the switchboard knows that something waits
  std::atomic<bool> is_founded{false};
  std::atomic<bool> has_failed{false};
  std::atomic<bool> has_begun{false};  // the switchboard, and what stands here is what it knows
  std::atomic<bool> has_ended{false};  // the switchboard, in whatever way
  std::atomic<bool> is_removed{false};
  std::atomic<NodeNumber> missed_by{0};  // of a cluster that exists, so it helps to found none
  std::atomic<bool> is_bootstrap_held{false};
  std::atomic<std::uint64_t> strangers{0};
  std::atomic<std::uint64_t> cuts{0};   // sessions behind whose end no majority was left
  std::atomic<bool> is_cut_off{false};  // since the last of them
  std::atomic<NodeNumber> metadata_leader{0};
  std::atomic<bool> has_new_report{false};
  std::mutex mutex;
  Standing standing;  // of this node; this and the next guarded by `mutex`
  std::vector<std::string> addresses, newcomers;  // by number - 1; of who knocks and is no node yet
  // These are guarded by `mutex` too.
  std::shared_ptr<const ShardDirectory::View> shards;  // null until the node has started
  decltype(ClusterFacts::reports) reports;
  std::map<NodeNumber, Standing> proposals;  // the newest of each sender
};

}  // namespace usher
