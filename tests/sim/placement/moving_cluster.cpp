#include "tests/sim/placement/moving_cluster.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "actors/cluster/membership/revisions.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "consensus/factory.hpp"
#include "tests/sim/disk_checks.hpp"
#include "tests/sim/standings.hpp"
#include "tests/support/built_files.hpp"

namespace usher::sim {

MovingCluster::MovingCluster(Seed seed, NodeNumber founders, MoveMutant mutant,
                             std::optional<Tenant> tenant)
    : dice(seed),
      oracle(findings, shard_count, founders),
      founders_(founders),
      mutant_(mutant),
      has_lazy_disks_(seed % 2 == 1),
      gateway_(tenant ? *tenant->gateway : own_gateway_),
      options_(tenant ? tenant->options : MarketOptions{}) {
  options_.simulated = true;
  options_.shard_count = shard_count;
  if (seed % 4 < 2) {  // snapshots arrive in parts
    options_.replicated_log_bytes_max = 16'000;
    options_.copy_piece_bytes = tenant ? 8'000 : 400;
  }
  own_gateway_.steady_ms = [this] { return now_ms_; };
  oracle.on_stage = [this](MoveStage stage, ShardNumber shard, NodeNumber node) {
    if (on_stage) on_stage(stage, shard, node);
  };
  newest_.phase = Phase::founded;
  newest_.version = link_version;
  newest_.layout.replicas = replicas_min;
  for (NodeNumber node = 1; node <= founders; ++node) newest_.stores.push_back(dice.bits());
  await("the first revision", [this] { return newest_.layout.revision > 0; });
  has_load_ = !tenant;
  pass(2'000);
}

MovingCluster::~MovingCluster() {
  for (const NodeNumber node : nodes_in(running())) stop(node);
}

// ---- nodes

// Gives each store of the metadata a machine, and takes away those of nodes that have left.
void MovingCluster::provision(NodeNumber node) {
  Machine& machine = machines_[node];
  const StoreId store = store_at(newest_, node);
  if (machine.member && machine.member->standing.store != store) {
    stop(node);
    machine = {};
  }
  if (machine.member || store == 0 || store == machine.destroyed) return;
  machine = {};
  machine.member = std::make_unique<Member>(trace_, network_, node);
  machine.member->standing = newest_;
  machine.member->standing.store = store;
  machine.member->world.pass(now_ms_);
  machine.member->world.jump(jumped_ms_);
  machine.member->watch();
}

void MovingCluster::start(Member& member) {
  member.open_store(has_lazy_disks_);
  JournalOptions journal_options;
  journal_options.application = TicketShop::application();
  journal_options.shard_count = shard_count;
  journal_options.clock_us = [&member] { return member.world.clock().now_us(); };
  auto journal = Journal::open(*member.store, std::move(journal_options));
  if (!journal) return findings.report("P2", name_of(member) + ": " + journal.error());
  member.journal = *std::move(journal);
  mutate_start(mutant_, member);
  consensus::CoreConfig config;
  config.seed = dice.bits();
  NodeParts parts{.clock = member.world.clock(),
                  .journal = *member.journal,
                  .gateway = gateway_,
                  .options = options_,
                  .scrypt = {.n = 16, .r = 1, .p = 1},
                  .id_seed = dice.bits(),
                  .on_committed = {},
                  .log = {}};
  parts.core = consensus::make_core(consensus::CoreKind::cluster, config,
                                    usher::testing::built::raft_for_simulations)
                   .value();
  parts.cluster = {member.number, founders_, &member.peers};
  member.node = std::make_unique<Node>(member.world.actors(), std::move(parts));
  member.listener = member.node->listener();
  NodeStores stores;
  stores.cluster = member.standing.stores.front();
  stores.replicas = [&member] { return replicas_of(member.standing); };
  stores.homes = [&member] { return member.standing.leads.homes; };
  stores.keep_past = [&member](const StorePast& newer) { member.past = newer; };
  stores.condemn = [this](const std::string& why) { findings.report("P2", why); };
  stores.placement = [this, &member] {
    PlacementMap map = placement_map_of(member.standing);
    mutate_map(mutant_, member, map);
    return map;
  };
  Replicator& replicator = *member.node->runtime().replicator;
  member.past = replicator.begin_start(member.past, dice.bits(), std::move(stores)).value();
  member.node->start();
}

void MovingCluster::stop(NodeNumber node) {
  if (!running()[node]) return;
  Machine& machine = machines_[node];
  Member& member = at(node);
  member.world.crash();
  member.node.reset();
  member.journal.reset();
  member.lose_store();
  member.fail_next.reset();
  machine.log = {};
  machine.proposal.reset();
  machine.inbox.clear();
  connect();
}

ReplicaSet MovingCluster::running() const {
  ReplicaSet nodes;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    nodes[node] = machines_[node].member && at(node).node;
  return nodes;
}

NodeNumber MovingCluster::leader_of(ShardNumber shard) const {
  for (const NodeNumber node : nodes_in(running()))
    if (at(node).node->runtime().leaders[shard] == node) return node;
  return 0;
}

void MovingCluster::connect() {
  const ReplicaSet up = running();
  for (NodeNumber one = 1; one <= nodes_max; ++one)
    for (NodeNumber other = 1; other < one; ++other) {
      const Network::Pair pair{other, one};
      const bool is_open = up[one] && up[other] && side_[one] == side_[other];
      if (is_open ? !network_.sessions.insert(pair).second : network_.sessions.erase(pair) == 0)
        continue;
      std::erase_if(network_.frames, [&](const auto& frame) {
        return Network::ordered({frame.from, frame.to}) == pair;
      });
      const auto version = is_open ? link_version : std::uint16_t{0};
      if (up[one]) at(one).listener.on_session(other, version);
      if (up[other]) at(other).listener.on_session(one, version);
    }
}

// ---- time

void MovingCluster::pass(DurationMs ms) {
  for (; ms > 0 && !findings.any(); ms -= tick_ms) tick();
}

void MovingCluster::jump(DurationMs ms) {
  jumped_ms_ += ms;
  for (Machine& machine : machines_)
    if (machine.member) machine.member->world.jump(ms);
}

TimeMs MovingCluster::now() const {
  for (const Machine& machine : machines_)
    if (machine.member) return machine.member->world.clock().now_ms();
  return 0;
}

Market* MovingCluster::market() {
  const auto serving = nodes_in(running() & remaining_nodes(newest_));
  if (serving.empty()) return nullptr;
  Node& node = *at(dice.any_of(serving)).node;
  return node.runtime().replicator->is_open() ? &node.market() : nullptr;
}

void MovingCluster::tick() {
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    provision(node);
    if (!machines_[node].member) continue;
    Member& member = at(node);
    if (!member.node && now_ms_ >= machines_[node].back_at_ms) start(member);
    member.flush_now_and_then();
    member.world.pass(tick_ms);
  }
  now_ms_ += tick_ms;
  connect();
  for (const NodeNumber node : nodes_in(running()))
    if (dice.one_in(4)) administer(node);
  // A load balancer sends nothing to a node that is leaving or not yet ready.
  const auto serving = nodes_in(running() & remaining_nodes(newest_));
  if (has_load_ && !serving.empty() && dice.one_in(2))
    if (Node& node = *at(dice.any_of(serving)).node; node.runtime().replicator->is_open())
      clients.act(node.market());
  run();
}

// Now and then a tick ends with work in flight, so that requests overlap the steps of a move.
void MovingCluster::run() {
  std::size_t rounds = dice.one_in(4) ? 10 + dice.below(40) : 100'000;
  for (bool is_busy = true; std::exchange(is_busy, false) && rounds > 0 && !findings.any();
       --rounds) {
    for (NodeNumber node = 1; node <= nodes_max; ++node) {
      if (crashing_.any())
        for (const NodeNumber victim : nodes_in(std::exchange(crashing_, {}))) stop(victim);
      Member* member = machines_[node].member.get();
      if (!member || !member->node || !member->world.run_one(dice)) continue;
      is_busy = true;
      if (!member->has_failed()) {
        oracle.observe(*member);
        continue;
      }
      if (!clients.tolerates_failures || member->node->gauges().actor_failed)
        findings.report("availability", name_of(*member) + " has failed");
      stop(node);
    }
    for (auto left = 1 + dice.below(8); left > 0 && !network_.frames.empty(); --left) {
      Network::Frame frame = std::move(network_.frames.front());
      network_.frames.pop_front();
      deliver(std::move(frame));
      is_busy = true;
    }
  }
}

void MovingCluster::deliver(Network::Frame frame) {
  static const char report_tag = encode_frame(LeaderReport{}).front();
  static const char piece_tag = encode_frame(CopyPiece{}).front();
  if (frame.kind == FrameKind::raft && frame.bytes.front() == report_tag) {
    auto& reports = machines_[frame.from].reports;
    if (reports.empty() || reports.back() != frame.bytes) reports.push_back(frame.bytes);
    if (with_old_reports_[frame.to]) frame.bytes = dice.any_of(reports);
  }
  if (frame.kind == FrameKind::raft && frame.bytes.front() == piece_tag) {
    const auto piece = std::get<CopyPiece>(parse_frame(frame.bytes).value());
    if (piece.from > 0) oracle.on_stage(MoveStage::copying, piece.shard, frame.to);
  }
  mutate_frame(mutant_, at(frame.to), frame);
  at(frame.to).listener.on_frame(frame.from, frame.kind, std::move(frame.bytes));
}

void MovingCluster::await(const std::string& what, const std::function<bool()>& is_done) {
  constexpr DurationMs patience_ms = 120'000;
  for (const DurationMs end = now_ms_ + patience_ms; !findings.any() && !is_done();
       pass(4 * tick_ms))
    if (now_ms_ > end)
      findings.report("progress", "timed out waiting for " + what +
                                      "; last refusal: " + last_refusal_ + describe_shards());
}

std::string MovingCluster::describe_shards() const {
  const auto list = [](const auto& ids) {
    std::string text;
    for (const ReplicaId id : ids) text += " " + std::to_string(node_of(id));
    return text;
  };
  std::string text;
  for (ShardNumber shard = 0; shard < shard_count; ++shard) {
    const consensus::Members& members = oracle.config(shard).members;
    text += "\ntarget" + list(nodes_in(target_of(newest_, shard))) + ", voters" +
            list(members.voters) + ", learners" + list(members.learners);
    for (const NodeNumber node : nodes_in(running()))
      if (at(node).journal->holds(shard)) text += "\n  " + describe_log(at(node), shard);
  }
  return text;
}

bool MovingCluster::is_settled() const {
  if (running() != remaining_nodes(newest_)) return false;
  for (const Placement& place : newest_.places)
    if (place.role == Role::leaving || (place.is_joining && place.role != Role::gone)) return false;
  for (const NodeNumber node : nodes_in(running())) {
    const auto view = at(node).node->runtime().directory.view();
    const Journal& journal = *at(node).journal;
    for (ShardNumber shard = 0; shard < shard_count; ++shard) {
      const ShardStatus& status = view->shards[shard];
      const ReplicaSet target = target_of(newest_, shard);
      if (status.leader == 0 || !status.is_settled() || status.current != target ||
          status.map_version != newest_.layout.revision || journal.is_purging(shard) ||
          journal.holds(shard) != target[node])
        return false;
    }
  }
  return true;
}

void MovingCluster::settle() {
  await("the moves to end", [this] { return is_settled(); });
}

void MovingCluster::finish() {
  heal();
  on_stage = nullptr;
  await("all commands to end", [this] {
    return std::ranges::none_of(machines_,
                                [](const Machine& one) { return one.proposal.has_value(); });
  });
  pass(1'000);
  settle();
  has_load_ = false;
  await("the last answers", [this] { return clients.waiting == 0; });
  pass(1'000);
  if (findings.any()) return;
  clients.tolerates_failures = false;
  clients.list_everything(at(dice.any_of(nodes_in(running()))).node->market());
  await("the final lists", [this] { return clients.waiting == 0; });
  for (const NodeNumber node : nodes_in(running())) {
    oracle.check_holdings(at(node));
    at(node).leave_no_tear();
    stop(node);
    check_disk(at(node).disk, findings);
  }
}

// ---- metadata

ClusterFacts MovingCluster::facts_at(NodeNumber node) const {
  const auto view = at(node).node->runtime().directory.view();
  ClusterFacts facts{view->shards};
  facts.stored = view->stored;
  facts.connected = running() & (side_[node] ? side_ : ~side_);
  for (const NodeNumber peer : nodes_in(facts.connected)) facts.reports[peer].emplace();
  return facts;
}

void MovingCluster::adopt(Member& member, const Standing& committed) {
  if (committed.layout.revision <= member.standing.layout.revision) return;
  oracle.see_revision(committed);
  member.standing = with_committed(member.standing, committed);
  newest_ = with_committed(newest_, committed);
}

void MovingCluster::administer(NodeNumber node) {
  Machine& machine = machines_[node];
  Member& member = at(node);
  const Runtime& runtime = member.node->runtime();
  const ClusterFacts facts = facts_at(node);
  if (!without_metadata_[node])
    for (const NodeNumber peer : nodes_in(facts.connected)) adopt(member, at(peer).standing);
  const auto proposals = std::exchange(machine.inbox, {});
  if (const auto committed = machine.log.step(runtime, member.standing, facts, proposals))
    adopt(member, *committed);
  if (!machine.proposal) return;

  NodesSeen seen{node, facts.are_connected(), {}, {}, newcomers_};
  for (NodeNumber each = 1; each <= nodes_max; ++each) {
    seen.addresses.push_back(Standings::address_of(member.standing, each));
    seen.returning.push_back(machines_[each].spare_disk);
  }
  const auto next = machine.proposal->next(member.standing, seen, facts, now_ms_);
  const NodeNumber leader = runtime.leaders[metadata_shard];
  if (next.send && facts.connected[leader]) machines_[leader].inbox.push_back(*next.send);
  if (!next.outcome) return;
  machine.proposal.reset();
  machine.was_accepted = next.outcome->has_value();
  if (!machine.was_accepted) last_refusal_ = next.outcome->error().detail;
}

void MovingCluster::submit(NodeNumber node, NodeChange change) {
  machines_[node].was_accepted = false;
  machines_[node].proposal.emplace(std::move(change), dice.bits() | 1, now_ms_);
}

void MovingCluster::command(const NodeChange& change) {
  NodeNumber asked = 0;
  await("a command", [&] {
    if (machines_[asked].proposal || machines_[asked].was_accepted)
      return machines_[asked].was_accepted;
    const auto nodes = nodes_in(running() & remaining_nodes(newest_) & ~without_metadata_);
    if (!nodes.empty()) submit(asked = dice.any_of(nodes), change);
    return false;
  });
}

NodeChange MovingCluster::new_node() {
  const std::string address = "new-" + std::to_string(newcomers_.size()) + ":1";
  newcomers_[address] = dice.bits();
  return {NodeChange::What::add, 0, address};
}

// ---- faults

void MovingCluster::crash(ReplicaSet nodes, DurationMs down_ms) {
  clients.tolerates_failures = true;
  crashing_ |= nodes;
  for (const NodeNumber node : nodes_in(nodes)) machines_[node].back_at_ms = now_ms_ + down_ms;
}

void MovingCluster::destroy(NodeNumber node) {
  clients.tolerates_failures = true;
  stop(node);
  machines_[node] = {};
  machines_[node].destroyed = store_at(newest_, node);
  machines_[node].spare_disk = dice.bits();
}

void MovingCluster::fail_next_write(NodeNumber node) {
  clients.tolerates_failures = true;
  at(node).fail_next = dice.one_in(2) ? MemoryDisk::Outcome::kept : MemoryDisk::Outcome::lost;
}

void MovingCluster::pause_purges(NodeNumber node) { at(node).disk->pause_purges(true); }

void MovingCluster::partition(ReplicaSet side) {
  clients.tolerates_failures = true;
  side_ = side;
}

void MovingCluster::lose_frames(std::size_t one_in) {
  clients.tolerates_failures = true;
  network_.losses = one_in;
}

void MovingCluster::withhold_metadata(ReplicaSet nodes) {
  clients.tolerates_failures = true;
  without_metadata_ = nodes;
}

void MovingCluster::replay_old_reports(ReplicaSet nodes) {
  clients.tolerates_failures = true;
  with_old_reports_ = nodes;
}

void MovingCluster::heal() {
  side_ = without_metadata_ = with_old_reports_ = {};
  network_.losses = 0;
  for (Machine& machine : machines_) {
    machine.back_at_ms = 0;
    if (!machine.member) continue;
    machine.member->fail_next.reset();
    machine.member->disk->pause_purges(false);
  }
}

}  // namespace usher::sim
