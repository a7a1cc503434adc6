// All actors of one node of the shop over one journal, and the market door in front of them: the
// runtime (actors/runtime/runtime_node.hpp), the payment gateway and the password workers.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "actors/market/accounts/password.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/mail/mail_limits.hpp"
#include "actors/market/market.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/decline_guard.hpp"
#include "actors/market/shows/waiting_room/waiting_rooms.hpp"
#include "actors/runtime/runtime.hpp"
#include "actors/runtime/scheduling/actor_threads.hpp"
#include "base/clock.hpp"
#include "persistence/journal.hpp"

namespace caf {
class actor_system;
}

namespace usher {
namespace consensus {
class ConsensusCore;
}

class LogTail;
class RemoteQueries;

struct NodeParts {
  const Clock& clock;
  Journal& journal;  // the node is its only writer
  PaymentGateway& gateway;
  MarketOptions options;
  ScryptParameters scrypt;
  std::size_t live_per_buyer_max = 0;  // live orders that one buyer may have; 0: any number
  std::uint64_t id_seed = 0;           // where new ids' random bits start; production draws it
  // Called after each commit, by one thread at a time, in feed order. May be empty.
  std::function<void(std::vector<FeedRecord>)> on_committed;
  std::function<void(const std::string&)> log;  // warnings; may be empty
  // What tell_others() was given on another node. Any thread; must not block; may be empty.
  std::function<void(const std::string&)> on_news = {};
  // Decides what is committed; null: that of a node that is alone.
  std::shared_ptr<consensus::ConsensusCore> core = nullptr;
  Cluster cluster = {};  // with a core that has the same members
  DeclineLimits declines = {};
  WaitingRoomOptions waiting_rooms = {};
  std::vector<std::string> data_keys = {};  // see KeyRing
  MailAllowances mail = {};
  std::filesystem::path totals_folder = {};  // see RunningTotals
};

class Node {
 public:
  // Wires everything and sets nothing going: until start() the journal is not written, nothing is
  // called, and every ask is refused as unavailable. `system` and what `parts` refers to must
  // outlive the node.
  Node(caf::actor_system& system, NodeParts parts);
  ~Node();
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  // Once. Every shard begins; commands are taken at once (they wait until their shard is open), and
  // overdue reminders fire: what the callbacks of `parts` use must be there by now.
  void start();

  // What the links to the other nodes hand on; as long as this node is there.
  [[nodiscard]] PeerListener listener();

  [[nodiscard]] Market& market();
  [[nodiscard]] RemoteQueries& queries();
  [[nodiscard]] LogTail& tail();
  [[nodiscard]] MarketGauges& gauges() const;
  [[nodiscard]] const Runtime& runtime() const;

  // A hint for on_news of all other nodes that are there; it may be lost.
  void tell_others(const std::string& news);

  // Refuses new commands, lets what is in flight finish, closes the shards and the journal actor.
  // Blocks the calling (foreign) thread for at most `limit_ms`; false: not everything had finished.
  bool stop(DurationMs limit_ms);

  // Simulation: every actor vanishes without a word, as by kill -9.
  void kill();

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace usher
