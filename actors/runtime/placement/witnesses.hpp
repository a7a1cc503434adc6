// Notices that an old copy of a data directory was put back while others run. Such a store has
// forgotten votes and entries that others count on, so what it says could cost acknowledged data.
//
// The past of a store is a chain of starts: each has an id, drawn at random, and begins behind a
// record of its log. What a node says to another names its start and the last record that was
// synced, and the other one keeps the newest of that, over its own starts as well. Nodes greet each
// other before anything else passes between them, and tell what they have seen of everybody. Who
// hears of a record of its own store that is not in its past ends.
//
// After a start a node takes part when it has greeted all others, or, after some time, with those
// that answer. So an old copy is believed only if nobody who saw more is there for so long.
//
// Belongs to a replicator. One thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/peers.hpp"
#include "persistence/store.hpp"

namespace usher {

// Of a node's replicas of all shards, for as long as it has its disk (consensus/types.hpp). Of
// those that a cluster was founded with it is the node's number.
using ReplicaId = std::uint64_t;

struct StorePlace {
  std::uint32_t start = 0;  // how many there were; 0: the store keeps no past
  std::uint64_t id = 0;     // of that start
  RedoNumber record = 0;
  bool operator==(const StorePlace&) const = default;
};

// How far a node's store was synced, as far as somebody knows.
struct Sighting {
  NodeNumber node = 0;
  ReplicaId replica = 0;
  StorePlace place;
  bool operator==(const Sighting&) const = default;
};

// What a node keeps beside its store, and what must be copied, or lost, together with that.
struct StorePast {
  static constexpr std::size_t starts_max = 64;
  std::vector<StorePlace> starts;  // each with the last record before it; the oldest are forgotten
  std::vector<Sighting> seen;      // of others
  bool operator==(const StorePast&) const = default;

  void begin(std::uint64_t id, RedoNumber last);
  // False: whoever saw this saw another store, or this one before it lost something. `last`: its
  // last record now. What was before the starts that are kept is believed.
  [[nodiscard]] bool has(const StorePlace& place, RedoNumber last) const;
};

// What a node shows of itself; for people.
struct NodeFigures {
  std::uint64_t applied = 0;         // entries, of all shards
  std::vector<std::uint16_t> votes;  // by number - 1: in how many of the shards that it leads
  bool operator==(const NodeFigures&) const = default;
};

// The first that replicators say to each other, and then each second.
struct Hello {
  // Who speaks has not been greeted yet: what it says of itself counts when it has heard what is
  // known of it.
  bool wants_answer = false;
  std::uint64_t answers = 0;   // the start that has asked; so no answer is older than that
  std::vector<Sighting> seen;  // who speaks among them
  NodeFigures figures;
};

struct WitnessOptions {
  NodeNumber self = 1;
  NodeNumber nodes = 1;               // the first ones; know() tells of others
  std::uint64_t patience = 100;       // ticks; then those that do not answer are not waited for
  std::uint64_t keep_interval = 200;  // ticks between two times that the past is kept, mostly
};

class Witnesses {
 public:
  struct Letter {
    NodeNumber to = 0;
    Hello hello;
  };

  explicit Witnesses(const WitnessOptions& options);

  // Before anything else: with the start that has just begun. Without a past nothing is noticed.
  void begin(StorePast past);
  // Which replica is each node's, by number - 1; 0: there is no such node. What was seen of others
  // is of no interest.
  void know(const std::vector<ReplicaId>& replicas);

  void hear(NodeNumber from, const Hello& hello);
  // In whatever else that node says.
  void note(NodeNumber from, const StorePlace& place);
  // What is new is to be kept at once.
  void hurry() { is_urgent_ = is_new_; }
  void synced(RedoNumber record) { own().place.record = record; }
  void show(NodeFigures figures) { figures_[options_.self - 1u] = std::move(figures); }
  void tick();

  // Whether this node and that one have greeted since this start; nothing else passes before.
  [[nodiscard]] bool knows(NodeNumber node) const { return is_known_[node - 1u]; }
  [[nodiscard]] bool are_heard() const;
  // That this node must end, in words for its operator; empty: it need not.
  [[nodiscard]] const std::string& objection() const { return objection_; }

  [[nodiscard]] const StorePlace& place() const { return seen_[options_.self - 1u].place; }
  [[nodiscard]] const Sighting& seen(NodeNumber node) const { return seen_[node - 1u]; }
  [[nodiscard]] const std::vector<NodeFigures>& figures() const { return figures_; }
  [[nodiscard]] std::vector<Letter> take_letters() { return std::exchange(letters_, {}); }
  // If it is time to keep it.
  [[nodiscard]] std::optional<StorePast> take_past();

 private:
  [[nodiscard]] Sighting& own() { return seen_[options_.self - 1u]; }
  [[nodiscard]] bool is_there(NodeNumber node) const { return seen(node).replica != 0; }
  void note(const Sighting& sighting);
  void greet(NodeNumber node, std::uint64_t answers = 0);

  const WitnessOptions options_;
  StorePast past_;
  std::vector<Sighting> seen_;  // by number - 1, this node's own among them
  std::vector<bool> is_known_;  // likewise
  std::vector<NodeFigures> figures_;
  std::uint64_t ticks_ = 0;
  std::uint64_t kept_ = 0;  // tick
  bool is_new_ = false;     // something that was not kept yet
  bool is_urgent_ = false;
  std::string objection_;
  std::vector<Letter> letters_;
};

}  // namespace usher
