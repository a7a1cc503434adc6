// All actors of the runtime on one node, over one journal. An application puts its own beside them
// (actors/market/wiring/node.cpp).
//
// Two phases: the constructor wires, and nothing is set going; the application spawns what its
// effects need and gives it to outside(); then start(). Until start() the journal is not written,
// nothing is called, and every ask is refused as unavailable.
#pragma once

#include <caf/actor.hpp>
#include <caf/fwd.hpp>
#include <functional>
#include <memory>
#include <vector>

#include "actors/runtime/entities/audit.hpp"
#include "actors/runtime/entities/copied.hpp"
#include "actors/runtime/entities/shard_actor.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "actors/runtime/runtime.hpp"
#include "consensus/consensus_core.hpp"

namespace usher {

struct RuntimeParts {
  const Clock& clock;
  Journal& journal;  // the node is its only writer
  RuntimeOptions options;
  std::vector<ReminderRule> reminder_rules;
  Gauges& gauges;
  // Called after each commit, by one thread at a time, in feed order. May be empty.
  std::function<void(std::vector<FeedRecord>)> on_committed;
  std::function<void(const std::string&)> log = {};  // warnings; any thread; may be empty
  // Decides what is committed; null: that of a node that is alone.
  std::shared_ptr<consensus::ConsensusCore> core = nullptr;
  Cluster cluster = {};  // with a core that has the same members
  // Answers what an application's door asks the one on another node (Door::question). May be empty.
  Forwarding::OnQuestion on_question = {};
  // What an application tells its like on the other nodes (Forwarding::tell_others). May be empty.
  Forwarding::OnNews on_news = {};
};

// What the runtime calls of an application.
struct Hosting {
  caf::actor (*spawn_shard)(caf::actor_system&, const Runtime&, ShardNumber);
  // Only wanted among others: by which they reach its aggregates, what follows from records that
  // came from them, and whether what is stored still follows from those that are here.
  Forwarding::AskHere ask_here = nullptr;
  decltype(Runtime::derive_copied) derive_copied = {};
  decltype(Runtime::is_derived_wrongly) is_derived_wrongly = nullptr;
};
template <class App>
Hosting hosting_of() {
  return {spawn_shard_actor<App>, ask_here<App>, derive_copied<App>, is_derived_wrongly<App>};
}

class RuntimeNode {
 public:
  // `hosting`: hosting_of<App>(). `system` and what `parts` refers to must outlive it.
  RuntimeNode(caf::actor_system& system, RuntimeParts parts, Hosting hosting);
  ~RuntimeNode();
  RuntimeNode(const RuntimeNode&) = delete;
  RuntimeNode& operator=(const RuntimeNode&) = delete;

  [[nodiscard]] const Runtime& runtime() const { return runtime_; }

  // Before start(): who takes what aggregates send outside. Takes Stop.
  void outside(caf::actor actor) { runtime_.outside = std::move(actor); }

  // Once. Every shard begins; overdue reminders fire. Among others each begins where it is led,
  // when a majority of the nodes has started.
  void start();

  // What the links hand on (PeerListener), from the constructor's end to the destructor.
  void hear(NodeNumber from, FrameKind kind, std::string frame);
  void on_session(NodeNumber node, std::uint16_t version);
  [[nodiscard]] PeerListener listener();  // that calls these two

  // Lets what is in flight finish, closes the shards, `others`, and at last the journal actor.
  // Blocks the calling (foreign) thread for at most `limit_ms`; false: not everything had finished.
  bool stop(DurationMs limit_ms, const std::vector<caf::actor>& others);

  // Simulation: every actor vanishes without a word, as by kill -9.
  void kill();

 private:
  caf::actor_system& system_;
  Runtime runtime_;
  caf::actor list_readers_;  // behind runtime_.lists
  caf::actor forwarding_;    // null: the node is alone
};

}  // namespace usher
