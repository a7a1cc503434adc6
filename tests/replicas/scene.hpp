// Three replicators with the real core on one thread; time passes when a test says so.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "actors/runtime/replication/replicator.hpp"
#include "consensus/consensus_core.hpp"
#include "consensus/factory.hpp"
#include "persistence/journal/after_restore.hpp"
#include "persistence/journal/copied_parts.hpp"
#include "persistence/key_layout.hpp"
#include "tests/support/built_files.hpp"
#include "tests/support/counting_store.hpp"
#include "tests/support/memory_store.hpp"

namespace usher::scenes {

inline constexpr ShardNumber shard_count = 4;  // at home on nodes 1, 2, 3, 1
// Each part of a copy writes there where it begins.
inline const std::string row_of_parts = keys::row(1, "part", 0);

class Scene {
 public:
  struct Node {
    explicit Node(std::shared_ptr<MemoryDisk> its) : medium(std::move(its)) {}

    NodeNumber number = 0;
    std::shared_ptr<MemoryDisk> medium;
    MemoryStore disk{medium};
    testing::CountingStore store{disk};
    std::unique_ptr<Journal> journal;
    std::unique_ptr<Replicator> replicator;
    std::map<ShardNumber, Epoch> leads;
    std::shared_ptr<const std::string> record;  // whose sync does not end
    std::size_t copies = 0;                     // that have come
    std::vector<std::string> parts;             // likewise: where each begins
    std::size_t fresh_reads = 0;

    StorePast past;  // that it has kept last

    bool is_away = false;
    bool has_hung_disk = false;
    int sync_ticks = 0, synced_for = 0;  // how long each sync takes; and that of `record` has
    std::string objection;
  };

  explicit Scene(std::size_t log_bytes_max = 1 << 20, bool is_restored = false,
                 ShardNumber shards = shard_count, consensus::CoreConfig config = {})
      : log_bytes_max_(log_bytes_max),
        is_restored_(is_restored),
        shards_(shards),
        config_(std::move(config)) {
    for (NodeNumber number = 1; number <= first_nodes; ++number) make(number);
    for (Node& node : nodes_) take(node, node.replicator->open());
    pass(100);
    for (ShardNumber shard = 0; shard < shards_; ++shard)
      REQUIRE(leader_of(shard) == 1 + shard % nodes_.size());
  }

  // A further node.
  void join() {
    const auto number = static_cast<NodeNumber>(nodes_.size() + 1);
    replicas_[number - 1u] = {replica_of(number, std::uint64_t{77} << node_bits)};
    make(number);
    take(at(number), at(number).replicator->open());
  }

  void give_role(NodeNumber node, Role role) { replicas_[node - 1u].role = role; }

  Node& at(NodeNumber number) { return nodes_[number - 1u]; }
  [[nodiscard]] std::size_t voters_of(ShardNumber shard) {
    const auto members = read_members(at(leader_of(shard)).store, shard, cluster).value();
    return members ? members->voters.size() : first_nodes;
  }
  // 0: nobody, as those see it who are there.
  [[nodiscard]] NodeNumber leader_of(ShardNumber shard) const {
    const auto leader = std::find_if(nodes_.begin(), nodes_.end(), [&](const Node& node) {
      return !node.is_away && node.leads.contains(shard);
    });
    return leader == nodes_.end() ? NodeNumber{0} : leader->number;
  }

  void pass(int ticks) {
    for (; ticks > 0; --ticks) {
      for (Node& node : nodes_) {
        take(node, node.replicator->tick());
        if (node.record && !node.has_hung_disk && ++node.synced_for >= node.sync_ticks)
          end_sync(node);
      }
      deliver();
    }
  }
  // One record each, by who leads.
  void write(ShardNumber shard, int count) {
    for (; count > 0; --count) {
      Node& node = at(leader_of(shard));
      const Append append{shard,
                          node.leads.at(shard),
                          {{"s" + std::to_string(++streams_), 0, {NewRecord{1, 1, "x"}}}},
                          {},
                          {}};
      auto written = node.replicator->write({&append, 1});
      CHECK_FALSE(written.outcomes[0].has_value());  // it waits for the others
      take(node, std::move(written.news));
      deliver();
    }
  }
  // What comes of it without any time passing.
  void turn(NodeNumber number) {
    take(at(number), at(number).replicator->turn());
    deliver();
  }
  void end_session(NodeNumber of, NodeNumber with) {
    at(of).replicator->lose(with);
    turn(of);
  }
  // As behind kill -9: what was being synced is lost.
  void restart_all() {
    for (const Node& killed : std::exchange(nodes_, {}))
      make(killed.number, killed.medium->copy(), killed.past);
    for (Node& node : nodes_) take(node, node.replicator->open());
  }
  void repair_disk(Node& node) {
    node.has_hung_disk = false;
    if (node.record) end_sync(node);
  }
  // What is read for a copy stays on its way.
  void hold_copies_of(ShardNumber shard) { held_shard_ = shard; }
  void release_copies() {
    held_shard_.reset();
    for (Letter& letter : std::exchange(held_, {})) letters_.push_back(std::move(letter));
  }

  static constexpr ClusterId cluster = 5;
  // Whether that frame does not arrive; empty: all do.
  std::function<bool(NodeNumber from, NodeNumber to, std::string_view frame)> loses;

 private:
  static constexpr NodeNumber first_nodes = 3;

  struct Letter {
    NodeNumber from = 0, to = 0;
    std::string frame;
  };

  void make(NodeNumber number, std::shared_ptr<MemoryDisk> disk = std::make_shared<MemoryDisk>(),
            const StorePast& past = {}) {
    Node& node = nodes_.emplace_back(std::move(disk));
    node.number = number;
    JournalOptions journal_options;
    journal_options.shard_count = shards_;
    journal_options.clock_us = [this] { return 1'700'000'000'000'000 + ++now_us_; };
    node.journal = *Journal::open(node.store, journal_options);
    if (is_restored_ && number <= first_nodes) REQUIRE(begin_after_restore(*node.journal));
    consensus::CoreConfig config = config_;
    config.seed = number;
    auto core = *consensus::make_core(consensus::CoreKind::cluster, config,
                                      usher::testing::built::raft_for_simulations);
    ReplicaOptions options;
    options.self = number;
    options.nodes = first_nodes;
    options.log_bytes_max = log_bytes_max_;
    options.copies.held_bytes_max = log_bytes_max_;
    node.replicator =
        std::make_unique<Replicator>(*node.journal, std::shared_ptr{std::move(core)}, options);
    NodeStores stores{cluster,
                      [this] { return replicas_; },
                      [&node](const StorePast& newer) { node.past = newer; },
                      {}};
    REQUIRE(node.replicator->begin_start(past, ++starts_, std::move(stores)).has_value());
  }

  void take(Node& node, Replicator::News news) {
    for (auto& letter : news.letters)
      letters_.push_back({node.number, letter.to, std::move(letter.frame)});
    if (!news.objection.empty()) node.objection = news.objection;
    for (const ShardNumber shard : news.deposed) node.leads.erase(shard);
    for (const LogPlace& led : news.led) node.leads[led.shard] = led.term;
    for (const Rounds::Done& read : news.reads) node.fresh_reads += read.is_fresh ? 1 : 0;
    for (const auto& [by, ask] : news.wanted) {
      const auto records =
          *node.journal->read_bytes(ask.shard, ask.from, ask.until, log_bytes_max_);
      const CopyPiece piece{ask.shard, ask.from, {records.begin(), records.end()}};
      (held_shard_ == ask.shard ? held_ : letters_)
          .push_back({node.number, by, encode_frame(piece)});
    }
    for (const auto& came : news.came) {
      if (came.kept) {
        ++node.copies;
        node.replicator->copied(came.shard, came.number, WriteBatch{});
        continue;
      }
      node.parts.push_back(std::to_string(came.from.next));
      WriteBatch rows;
      rows.put(Family::views, row_of_parts, node.parts.back());
      node.replicator->copied(
          came.shard, came.number,
          part_of_copy(*node.journal, came.shard, came.from, *came.records, rows));
    }
    if (auto record = node.replicator->take_record()) {
      node.record = std::move(record);
      node.synced_for = 0;
      if (!node.has_hung_disk && node.sync_ticks == 0) end_sync(node);
    }
  }

  void end_sync(Node& node) {
    const auto record = std::exchange(node.record, nullptr);
    take(node, node.replicator->synced(node.journal->sync(*record)));
    take(node, node.replicator->turn());
  }

  void deliver() {
    while (!letters_.empty()) {
      const Letter letter = std::move(letters_.front());
      letters_.pop_front();
      Node& to = at(letter.to);
      if (to.is_away || at(letter.from).is_away) continue;
      if (loses && loses(letter.from, letter.to, letter.frame)) continue;
      to.replicator->hear(letter.from, letter.frame);
      take(to, to.replicator->turn());
    }
  }

  const std::size_t log_bytes_max_;
  const bool is_restored_;
  const ShardNumber shards_;
  const consensus::CoreConfig config_;
  Replicas replicas_ = first_replicas(first_nodes);
  std::deque<Node> nodes_;
  std::deque<Letter> letters_, held_;
  std::optional<ShardNumber> held_shard_;
  std::int64_t now_us_ = 0;
  std::uint64_t starts_ = 0;
  int streams_ = 0;
};

}  // namespace usher::scenes
