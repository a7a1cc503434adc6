#include "actors/runtime/runtime.hpp"

#include <utility>

#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "consensus/consensus_core.hpp"

namespace usher {
namespace {

// What is held of a copy, as a part of what is kept of logs.
constexpr std::size_t copies_of_log = 64;

}  // namespace

Runtime::Runtime(const Clock& time, const RuntimeOptions& settings, Journal& facts, Gauges& figures,
                 std::shared_ptr<consensus::ConsensusCore> core, const Cluster& others)
    : clock(time),
      options(settings),
      journal(facts),
      replicator(std::make_unique<Replicator>(
          facts, std::move(core),
          ReplicaOptions{
              .self = others.self,
              .nodes = others.peers ? others.nodes : NodeNumber{0},
              .log_bytes_max = settings.replicated_log_bytes_max,
              .spread_leads_at = settings.spread_leads_at,
              .copies = {.held_bytes_max = settings.replicated_log_bytes_max / copies_of_log}})),
      directory(replicator->directory()),
      has_rounds(replicator->needs_ticks()),
      cluster(others),
      gauges(figures) {}

Runtime::~Runtime() = default;

ShardSet Runtime::live_shards() const {
  ShardSet live;
  for (ShardNumber shard = 0; shard < shards.count(); ++shard)
    if (!is_down(shard)) live.push_back(shard);
  if (live.empty()) live.push_back(0);  // a read of nothing must fail, not look like an empty list
  return live;
}

}  // namespace usher
