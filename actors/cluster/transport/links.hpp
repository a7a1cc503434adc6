// The links of a node to the others of its cluster: one session with each, over the I/O of CAF's
// middleman, inside a secure channel. They carry the frames of the runtime
// (actors/runtime/peers.hpp), and found the cluster (founding.hpp) before there are any.
//
// Of two nodes the one with the greater number dials; the other only knocks, which is to ask to be
// dialled. A session ends when nothing has come for a while, whatever the reason, and is dialled
// anew with growing pauses. A peer that does not answer, answers slowly, talks garbage or has
// another key costs the others nothing: nothing here blocks, and all that can wait has a limit.
#pragma once

#include <array>
#include <caf/actor.hpp>
#include <caf/fwd.hpp>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/node_changes.hpp"
#include "actors/cluster/membership/shard_health.hpp"
#include "actors/cluster/transport/frames.hpp"
#include "actors/runtime/answers.hpp"
#include "actors/runtime/peers.hpp"
#include "base/ids.hpp"

namespace usher {

struct LinkState;  // link_state.hpp

struct LinkOptions {
  std::string cluster;  // its name
  NodeNumber self = 0;  // from 1 on
  // HOST:PORT of the first nodes, by number; names are looked up at each dial. Empty for who came
  // later: its standing has them.
  std::vector<std::string> nodes;
  std::vector<std::string> seeds;  // cluster.join: tried when no known address answers
  std::string listen;              // HOST:PORT; empty: as `nodes` says, or else `address`
  std::string address;             // where the others find it; empty: as `nodes` says
  std::string secret;              // that all nodes have, and nobody else
  std::vector<Agreement> agreements;
  Settings settings;                     // that may differ
  std::uint16_t version = link_version;  // no newer one is spoken
  bool holds_bootstrap = false;          // until Links::allow_bootstrap()
  std::uint8_t replicas = replicas_all;  // of a cluster that this node bootstraps
  NodeReport report;                     // until Links::share_report()

  // Of this node's store. `keep` puts a new one on the disk, and false means that it could not:
  // then this node must end. While a cluster is founded the links wait for it.
  Standing standing;
  std::function<bool(const Standing&)> keep;
  // All nodes speak that version: what is written from now on may be in it. The others are told
  // before, and no session with an older program is left. May be empty.
  std::function<void(std::uint16_t version)> speak;
  // Another process takes part as this node, with the same store, and so this one has forgotten
  // what that one promises. Its sessions have ended, and no others begin: it must end. May be
  // empty.
  std::function<void(const std::string& why)> condemn;

  // This node's own clock, for the others; and theirs (actors/runtime/common_clock.hpp). Called by
  // one thread; may be empty.
  std::function<std::int64_t()> clock_us;
  std::function<void(NodeNumber, std::int64_t now_us)> hear_clock;

  // For the log: what happens, and what somebody should look at. Called by one thread; may be
  // empty.
  std::function<void(const std::string&)> inform;
  std::function<void(const std::string&)> warn;

  SendLimits send = {};
  DurationMs ping_ms = 250;
  DurationMs session_silence_ms = 1'000;  // then it has ended
  DurationMs untaken_ms_max = 10'000;     // what was sent, by a peer that does not read
  DurationMs dial_ms_max = 1'000;         // for the first byte of an answer
  DurationMs greeting_ms_max = 5'000;     // from there to a session
  DurationMs pause_ms_min = 50;           // between two dials; doubles
  DurationMs pause_ms_max = 1'000;
  std::size_t strangers_max = 32;  // connections that have proven nothing yet; the oldest goes
};

// Any thread reads them; since the start.
struct LinkFigures {
  struct Peer {
    NodeNumber node = 0;
    bool has_session = false;
    std::uint16_t version = 0;  // that it speaks, or spoke last; 0: it was not there yet
    std::uint64_t sessions = 0;
    std::uint64_t sent_bytes = 0;  // of frames
    std::uint64_t received_bytes = 0;
    std::array<std::uint64_t, SendQueue::kinds> dropped{};  // frames, by FrameKind - 1
    double ping_s = 0;                                      // there and back, the last time
  };
  std::vector<Peer> peers;
  std::uint64_t strangers = 0;  // connections that did not prove the key
};

// To an actor system's configuration, before it is made: what links need of it.
void load_links(caf::actor_system_config& config);

class Links final : public Peers {
 public:
  // Listens, and begins to dial. An error in words when it can't listen. `system` was made with
  // load_links(), and must outlive it.
  static std::expected<std::unique_ptr<Links>, std::string> open(caf::actor_system& system,
                                                                 LinkOptions options);
  ~Links() override;  // as close()
  Links(const Links&) = delete;
  Links& operator=(const Links&) = delete;

  bool send(NodeNumber to, FrameKind kind, std::string frame) override;

  // Once: from now on this node takes part. Sessions begin, for both listeners, when both nodes
  // listen and are of one founded cluster.
  void listen(PeerListener listener);

  [[nodiscard]] bool is_founded() const;
  // As it is on the disk.
  [[nodiscard]] Standing standing() const;
  // Where each node is, as far as this one knows, by number - 1; empty: there is none.
  [[nodiscard]] std::vector<std::string> addresses() const;
  // That node's, as it has told in its last session; empty: none.
  [[nodiscard]] Settings settings_of(NodeNumber node) const;
  // Who knocks and is no node yet: addresses.
  [[nodiscard]] std::vector<std::string> newcomers() const;
  // What an operator says of the nodes: whom it was about, or why not, as Proposal::Next has it.
  // `done` is called by the links' thread, and must not block.
  using Done = Callback<NodeNumber>;
  void change(NodeChange what, Done done);

  // For the metadata log (metadata_log.hpp).
  void share_report(NodeReport report);
  void note_shards(std::shared_ptr<const ShardDirectory::View> shards, NodeNumber metadata_leader);
  [[nodiscard]] ClusterFacts facts() const;
  [[nodiscard]] std::vector<Standing> take_proposals();
  void adopt(Standing committed);  // stores and gossips it

  // This node was removed from its cluster: it has to end, and never comes back.
  [[nodiscard]] bool is_removed() const;
  // By an exception: there are no links any more, and only a new start helps.
  [[nodiscard]] bool has_failed() const;
  // Why this node can't do its part, in words for an operator; nullopt: the cluster is founded, and
  // a majority of its nodes is connected.
  [[nodiscard]] std::optional<std::string> not_joined_because() const;
  // Whose sessions are open, by number - 1; this node's own place is true.
  [[nodiscard]] std::vector<bool> are_connected() const;
  // The views of this node and of the peers that it reaches.
  [[nodiscard]] PeerViews views() const;
  // A member of an existing cluster that contacted this node before it bootstrapped; 0: none.
  [[nodiscard]] NodeNumber missed_by() const;
  [[nodiscard]] bool is_bootstrap_held() const;
  void allow_bootstrap();
  // Grows whenever this node loses its majority, for however short a time: it may have missed
  // something since it was another number.
  [[nodiscard]] std::uint64_t cuts() const;
  [[nodiscard]] bool is_cut_off() const override;
  [[nodiscard]] std::optional<std::int64_t> majority_ping_us() const override;
  [[nodiscard]] LinkFigures figures() const;

  // Ends all sessions. Nobody may send any more when it is called, and nobody is called any more
  // when it returns.
  void close();

 private:
  Links(std::shared_ptr<LinkState> state, caf::actor switchboard);

  std::shared_ptr<LinkState> state_;  // shared with the switchboard
  const caf::actor switchboard_;
  const caf::actor courier_;  // sends asks and answers
  bool is_closed_ = false;
};

}  // namespace usher
