#include "tests/sim/placement/move_mutants.hpp"

#include <algorithm>
#include <variant>

#include "actors/cluster/membership/shard_health.hpp"
#include "actors/runtime/queries/query_frames.hpp"
#include "actors/runtime/replication/replica_frames.hpp"
#include "actors/runtime/routing/ask_frames.hpp"
#include "base/invariant.hpp"

namespace usher::sim {
namespace {

void mutate_report(MoveMutant mutant, const Member& receiver, std::string& bytes) {
  auto frame = parse_frame(bytes);
  auto* report = frame ? std::get_if<LeaderReport>(&*frame) : nullptr;
  if (!report) return;
  for (ShardReport& one : report->shards) {
    if (target_of(receiver.standing, one.shard)[receiver.number]) continue;
    one.is_confirmed = true;
    if (mutant != MoveMutant::early_drop) continue;
    one.config.map_version = receiver.standing.layout.revision;
    std::erase_if(one.config.members.voters,
                  [&](ReplicaId voter) { return node_of(voter) == receiver.number; });
  }
  bytes = encode_frame(*report);
}

void mutate_query(MoveMutant mutant, const ShardDirectory& directory, std::string& bytes) {
  auto ask = parse_ask(bytes);
  if (!ask || ask->what != AskFrame::What::query) return;
  QueryRequest query = parse_query_request(ask->body).value();
  if (mutant == MoveMutant::absent_as_empty)
    std::erase_if(query.shards, [&](ShardNumber shard) { return !directory.is_readable(shard); });
  else if (directory.are_readable(query.shards))
    query.shards = directory.readable();
  if (query.shards.empty()) return;
  ask->body = encode(query);
  bytes = encode(*ask);
}

}  // namespace

void mutate_start(MoveMutant mutant, Member& member) {
  if (mutant != MoveMutant::reused_id) return;
  WriteBatch forgotten;
  for (ShardNumber shard = 0; shard < member.journal->shard_count(); ++shard)
    if (!member.journal->holds(shard)) put_replica_id(forgotten, shard, 0, ClusterId{0});
  const auto written = member.journal->host_shards({}, std::move(forgotten));
  INVARIANT(written.has_value());
}

void mutate_map(MoveMutant mutant, const Member& member, PlacementMap& map) {
  if (mutant != MoveMutant::stale_map || !map.is_placed()) return;
  for (const ShardNumber shard : member.journal->held_shards())
    if (const auto config =
            read_config(*member.store, shard, member.standing.stores.front()).value())
      map.version = std::max(map.version, config->map_version);
}

void mutate_frame(MoveMutant mutant, const Member& receiver, Network::Frame& frame) {
  const bool is_of_drops =
      mutant == MoveMutant::early_drop || mutant == MoveMutant::unconfirmed_drop;
  const bool is_of_queries =
      mutant == MoveMutant::unfiltered_scan || mutant == MoveMutant::absent_as_empty;
  if (is_of_drops && frame.kind == FrameKind::raft) mutate_report(mutant, receiver, frame.bytes);
  if (is_of_queries && frame.kind == FrameKind::ask)
    mutate_query(mutant, receiver.node->runtime().directory, frame.bytes);
}

}  // namespace usher::sim
