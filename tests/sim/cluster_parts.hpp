// What a simulated cluster consists of: nodes, each with a machine and a disk of its own, and the
// links between them.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/cluster/membership/founding.hpp"
#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/metadata_log.hpp"
#include "actors/market/wiring/node.hpp"
#include "actors/runtime/common_clock.hpp"
#include "actors/runtime/peers.hpp"
#include "actors/runtime/placement/members.hpp"
#include "actors/runtime/placement/witnesses.hpp"
#include "actors/runtime/roles.hpp"
#include "persistence/journal.hpp"
#include "tests/sim/clients.hpp"
#include "tests/sim/describe.hpp"
#include "tests/sim/trace.hpp"
#include "tests/sim/world.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/memory_store.hpp"

namespace usher::sim {

class Network {
 public:
  using Pair = std::pair<NodeNumber, NodeNumber>;
  struct Frame {
    NodeNumber from = 0, to = 0;
    FrameKind kind = FrameKind::raft;
    std::string bytes;
    std::uint64_t due = 0;  // step
  };

  explicit Network(Dice& dice) : dice_(dice) {}

  [[nodiscard]] bool has_session(NodeNumber node) const {
    return std::any_of(sessions.begin(), sessions.end(),
                       [&](const Pair& pair) { return pair.first == node || pair.second == node; });
  }

  // In the order in which it was sent, like all of its kind between two nodes. False: there is no
  // session.
  bool send(Frame frame) {
    const Pair pair{frame.from, frame.to};
    if (!sessions.contains(ordered(pair))) return false;
    if (cuts.contains(pair) || (losses > 0 && dice_.one_in(losses))) {
      ++lost;
      return true;
    }
    std::uint64_t& last = last_due_[{pair, frame.kind}];
    frame.due = last = std::max(last, step + dice_.below(is_calm ? 3 : 12));
    frames.push_back(std::move(frame));
    return true;
  }
  static Pair ordered(Pair pair) { return std::minmax(pair.first, pair.second); }
  // Also if it is only in one direction.
  [[nodiscard]] bool is_cut(NodeNumber one, NodeNumber other) const {
    return cuts.contains({one, other}) || cuts.contains({other, one});
  }

  std::set<Pair> sessions;  // each once, the lower number first
  std::set<Pair> cuts;      // from, to
  std::deque<Frame> frames;
  std::size_t losses = 0;
  std::uint64_t lost = 0;
  std::uint64_t step = 0;
  bool is_calm = false;

 private:
  Dice& dice_;
  std::map<std::pair<Pair, FrameKind>, std::uint64_t> last_due_;
};

class SimulatedPeers final : public Peers {
 public:
  SimulatedPeers(Network& network, NodeNumber self) : network_(network), self_(self) {}
  bool send(NodeNumber to, FrameKind kind, std::string frame) override {
    return network_.send({self_, to, kind, std::move(frame), 0});
  }

 private:
  Network& network_;
  const NodeNumber self_;
};

struct Member {
  Member(Trace& trace, Network& network, NodeNumber nr)
      : number(nr), world(trace, describe), peers(network, nr) {}

  static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();

  // `is_lazy`: what is applied from now on is flushed only now and then (MemoryDisk).
  void open_store(bool is_lazy) {
    has_lazy_disk = is_lazy;
    if (is_lazy) disk->flush();
    store = std::make_unique<MemoryStore>(disk);
  }
  // Its process was killed.
  void lose_store() {
    store.reset();
    metadata = {};
    // Without the dice, so that the seeds which have found something stay what they were.
    const std::uint64_t batches = disk->batches_written();
    const std::size_t caught = may_tear && batches % 2 == 1 ? batches % 101 : 0;
    if (!has_lazy_disk) return;
    disk->forget_unflushed(caught);
    was_torn = was_torn || caught > 0;
  }
  void flush_now_and_then() {
    if (has_lazy_disk && disk->batches_written() % 50 == 0) disk->flush();
  }
  // For its last end: only a start makes a torn flush whole, and no further one follows. A
  // flush since the tear proves nothing: its entries may still have waited for a majority then.
  void leave_no_tear() {
    may_tear = false;
    if (has_lazy_disk && was_torn) disk->flush();
  }

  // The next write fails, if that is wanted.
  void watch() {
    disk->on_write([this](const WriteBatch&) { return std::exchange(fail_next, std::nullopt); });
  }
  [[nodiscard]] bool has_failed() const {
    return node->gauges().journal_failed || node->gauges().actor_failed;
  }

  const NodeNumber number;
  World world;
  SimulatedPeers peers;
  std::shared_ptr<MemoryDisk> disk = std::make_shared<MemoryDisk>();
  StorePast past;
  // A disk that is not in its place: a copy that was taken some time ago; the right one, while such
  // a copy is there.
  struct Saved {
    std::shared_ptr<MemoryDisk> disk;  // null: there is none
    StorePast past;
    Standing standing;
  };
  Saved copy, right_disk;
  std::optional<MemoryDisk::Outcome> fail_next;
  std::unique_ptr<CommonClock> clock;
  bool has_lazy_disk = false;
  bool may_tear = true;   // a flush, as it is killed
  bool was_torn = false;  // one of its flushes may have been
  std::unique_ptr<MemoryStore> store;
  std::unique_ptr<Journal> journal;
  std::unique_ptr<Node> node;  // null: it is down
  PeerListener listener;
  std::uint64_t lives = 0;
  std::uint64_t back_at = 0;    // step; never: by whoever is at work there
  std::uint64_t paused_to = 0;  // likewise; 0: it is not
  FeedSeq observed = 0;         // of this life
  FeedSeq published = 0;

  // Where operators are at work (operators.hpp).
  Standing standing;                 // what it knows of who belongs to the cluster; on the disk
  std::uint64_t standings = 0;       // how many it has had
  std::optional<Founding> founding;  // of this life: what was told in sessions
  std::array<std::uint64_t, nodes_max> heard{};  // by number - 1: which of their standings
  std::vector<NodeFigures> shown;                // by number - 1: what each node says of itself
  std::vector<std::uint32_t> starts;             // likewise
  // In memory, so a crash loses it.
  struct Metadata {
    MetadataLog log;
    std::map<NodeNumber, Standing> proposals;  // the newest of each sender
    decltype(ClusterFacts::reports) reports;   // of the other nodes
  };
  Metadata metadata;
  std::string zone;
  std::uint16_t version = link_version;
  bool has_left = false;  // the cluster, for ever
  // In percent: leads are together, then spread, then together again.
  [[nodiscard]] std::uint8_t busy(std::uint64_t step) const {
    return static_cast<std::uint8_t>((step / 4'000 * 37 + number * 53ULL) % 101);
  }
  void see(const Witnesses& witnesses) {
    shown = witnesses.figures();
    starts.clear();
    for (NodeNumber each = 1; each <= nodes_max; ++each)
      starts.push_back(witnesses.seen(each).place.start);
  }
};

using Members = std::vector<std::unique_ptr<Member>>;
// In whose place an old copy of its disk runs; null: nobody.
[[nodiscard]] inline Member* with_old_disk(const Members& members) {
  for (const auto& member : members)
    if (member->right_disk.disk) return member.get();
  return nullptr;
}

inline std::string name_of(const Member& member) { return "node " + std::to_string(member.number); }

inline void tell_time(const Member& from, Member& to) {
  to.clock->hear(from.number, from.world.clock().now_us());
}

inline Clients::Options lagging(Clients::Options options, bool sells_on) {
  options.reads_lag = true;
  options.sells_on = sells_on;
  return options;
}

inline std::string describe_log(const Member& member, ShardNumber shard) {
  const LogPlace end = member.journal->log_end(shard);
  return name_of(member) + ": shard " + std::to_string(shard) + " applied " +
         std::to_string(member.journal->applied_end(shard).index) + " of " +
         std::to_string(end.index) + " in term " + std::to_string(end.term) + ", led by " +
         std::to_string(member.node->runtime().leaders[shard]);
}

// Who was the only one asks nobody at its start, and goes on until somebody who has come since
// tells it.
inline bool knows_others(const Standing& standing, NodeNumber self) {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (node != self && stays(standing, node)) return true;
  return false;
}

}  // namespace usher::sim
