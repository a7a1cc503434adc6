#include "tests/sim/shop/restored_node.hpp"

#include <utility>

#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/market/wiring/restored_shop.hpp"
#include "base/invariant.hpp"
#include "persistence/journal/shard_sources.hpp"
#include "tests/sim/disk_checks.hpp"

namespace usher::sim::shop {

std::shared_ptr<MemoryDisk> restore_until(const MovingCluster& cluster, TimeMs until) {
  const auto nodes = nodes_in(cluster.running());
  // The commits of one simulated millisecond are a microsecond apart.
  const CommitStamp last_us = until * 1'000 + 999;
  ShardSources sources(MovingCluster::shard_count);
  for (ShardNumber shard = 0; shard < MovingCluster::shard_count; ++shard) {
    for (const NodeNumber node : nodes)
      if (const Journal& journal = *cluster.at(node).journal; journal.holds(shard))
        keep_most_advanced(sources[shard], local_source(journal, shard));
    sources[shard] = cut_after(last_us, shard, sources[shard].value(), {}).value();
  }
  auto disk = std::make_shared<MemoryDisk>();
  MemoryStore store{disk};
  const auto restored =
      collect_shards(store, sources, *cluster.at(nodes.front()).journal, derive_shop_records, [] {
        return std::string{};
      }).and_then([&] { return begin_restored_shop(store); });
  INVARIANT(restored.has_value());
  return disk;
}

RestoredNode::RestoredNode(Seed seed, std::shared_ptr<MemoryDisk> disk,
                           const MovingCluster::Tenant& tenant, TimeMs now)
    : dice_(seed) {
  member_.disk = std::move(disk);
  jump(now - this->now());
  member_.open_store(/*is_lazy=*/false);
  JournalOptions journal_options;
  journal_options.application = TicketShop::application();
  journal_options.shard_count = MovingCluster::shard_count;
  journal_options.clock_us = [this] { return member_.world.clock().now_us(); };
  member_.journal = Journal::open(*member_.store, std::move(journal_options)).value();
  NodeParts parts{.clock = member_.world.clock(),
                  .journal = *member_.journal,
                  .gateway = *tenant.gateway,
                  .options = tenant.options,
                  .scrypt = {.n = 16, .r = 1, .p = 1},
                  .id_seed = dice_.bits(),
                  .on_committed = {},
                  .log = {}};
  parts.options.simulated = true;
  parts.options.shard_count = MovingCluster::shard_count;
  member_.node = std::make_unique<Node>(member_.world.actors(), std::move(parts));
  member_.node->start();
}

void RestoredNode::pass(DurationMs ms) {
  member_.world.pass(ms);
  while (member_.world.run_one(dice_)) continue;
}

void RestoredNode::stop() {
  if (!member_.node) return;
  member_.world.crash();
  member_.node.reset();
  member_.journal.reset();
  member_.lose_store();
}

void RestoredNode::stop_and_verify(Findings& findings) {
  stop();
  check_disk(member_.disk, findings);
}

}  // namespace usher::sim::shop
