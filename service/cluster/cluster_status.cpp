// The cluster's status and warning metrics, as one node sees them.
#include <algorithm>

#include "actors/cluster/membership/shard_health.hpp"
#include "actors/cluster/membership/zones.hpp"
#include "base/json_writer.hpp"
#include "service/cluster.hpp"

namespace usher {
namespace {

// `lacks_votes`: in shards where others have one.
std::string_view state_of(const Standing& standing, const Placement& place, bool lacks_votes) {
  if (place.role == Role::leaving) return "leaving";
  if (place.role == Role::learner) return "learner";
  if (standing.phase != Phase::founded) return "founding";
  if (lacks_votes || place.is_joining) return "joining";
  return place.role == Role::drained ? "drained" : "member";
}

void write_placement(JsonWriter& json, const Standing& standing, const Runtime& runtime) {
  const WantedHomes& homes = standing.leads.homes;
  json.key("leaders").array(runtime.leaders,
                            [](JsonWriter& out, const auto& leader) { out.value(leader.load()); });
  json.field("isBalanced", homes.are_spread);
  json.key("moved").array(homes.moved, [](JsonWriter& out, const auto& one) {
    out.begin_object().field("shard", one.first).field("node", one.second).end_object();
  });
  json.key("vitalZones").array(vital_zones(standing), [](JsonWriter& out, const std::string& zone) {
    out.value(zone);
  });
}

void write_links(JsonWriter& json, const Standing& standing, const PeerViews& views) {
  json.key("brokenLinks").array(broken_links(standing, views), [](JsonWriter& out, PeerLink link) {
    out.begin_array().value(link.first).value(link.second).end_array();
  });
}

void write_nodes(JsonWriter& json, std::string_view key, ReplicaSet nodes) {
  json.key(key).array(nodes_in(nodes), [](JsonWriter& out, NodeNumber node) { out.value(node); });
}

// How far a node is with the shards that it should hold.
struct NodeShare {
  std::size_t assigned = 0;
  std::size_t votes_missing = 0;
  Offset records = 0;  // on its disk, of any shard
  Offset records_behind = 0;
};

// `expected`: by shard, the records that some replica had before the node last reported.
NodeShare share_of(NodeNumber node, const Standing& standing, const ClusterFacts& facts,
                   const std::vector<Offset>& expected) {
  NodeShare share;
  for (ShardNumber shard = 0; shard < facts.shard_count(); ++shard) {
    const Offset records = facts.records(node, shard);
    share.records += records;
    if (!target_of(standing, shard).test(node)) continue;
    ++share.assigned;
    if (stays(standing, node) && !facts.shards[shard].voters.test(node)) ++share.votes_missing;
    if (shard < expected.size() && records < expected[shard])
      share.records_behind += expected[shard] - records;
  }
  return share;
}

std::size_t count_shards(const std::vector<ShardHealth>& shards, bool ShardHealth::* flag) {
  return static_cast<std::size_t>(std::count_if(
      shards.begin(), shards.end(), [flag](const ShardHealth& shard) { return shard.*flag; }));
}

void write_shards(JsonWriter& json, const Standing& standing, const ClusterFacts& facts,
                  const Runtime& runtime) {
  const auto health = shard_health(standing, facts);
  if (standing.layout.replicas == replicas_all)
    json.field("replicas", "all");
  else
    json.field("replicas", std::size_t{standing.layout.replicas});
  json.field("isPlaced", standing.layout.is_placed());
  json.field("metadataVersion", standing.layout.revision);
  json.field("shardsMoving", count_shards(health, &ShardHealth::is_moving));
  json.field("shardsUnderReplicated", count_shards(health, &ShardHealth::is_under_replicated));
  json.key("placement").begin_array();
  for (ShardNumber shard = 0; shard < facts.shard_count(); ++shard) {
    json.begin_object().field("shard", shard).field("leader", runtime.leaders[shard].load());
    write_nodes(json, "target", target_of(standing, shard));
    write_nodes(json, "voters", health[shard].voters);
    write_nodes(json, "learners", facts.shards[shard].learners);
    json.field("isMoving", health[shard].is_moving);
    json.field("isUnderReplicated", health[shard].is_under_replicated).end_object();
  }
  json.end_array();
}

void write_storage(JsonWriter& json, NodeNumber node, const NodeShare& share,
                   const Standing& standing, const ClusterFacts& facts) {
  json.field("assigned", share.assigned);
  json.field("holds", standing.layout.is_placed() ? facts.stored[node] : facts.shard_count());
  const auto& report = facts.reports[node];
  if (!report) return;
  json.field("records", share.records);
  json.field("diskUsedBytes", report->used_bytes).field("diskFreeBytes", report->free_bytes);
}

}  // namespace

ClusterWorries ClusterPart::worries() const {
  const Standing standing = links_->standing();
  ClusterWorries worries{comparison_->unlike(), vital_zones(standing).size()};
  const ClusterFacts facts = links_->facts();
  const auto health = shard_health(standing, facts);
  worries.shards_under_replicated = count_shards(health, &ShardHealth::is_under_replicated);
  worries.shards_moving = count_shards(health, &ShardHealth::is_moving);
  worries.replication_factor = target_of(standing, 0).count();
  const PeerViews views = links_->views();
  std::size_t bridges = 0;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (counts(standing, node) && link_bridged_by(node, standing, views)) ++bridges;
  if (standing.layout.is_placed()) {
    worries.vital_nodes = std::max(bridges, critical_nodes(health).count());
    const std::lock_guard lock{mutex_};
    const NodeShare share = share_of(self_, standing, facts, most_records_.front());
    worries.votes_missing = share.votes_missing;
    worries.entries_behind = share.records_behind;
    return worries;
  }
  // Beside the node that has most: a shard that has just changed its leader is counted for nobody.
  const auto votes = votes_in_all();
  const auto votes_most = std::ranges::max(votes);
  const Role role = place_at(standing, self_).role;
  if (role == Role::member || role == Role::drained)
    worries.votes_missing = votes_most - votes[self_ - 1u];
  std::vector<bool> can_vote = links_->are_connected();
  for (std::size_t i = 0; i < votes.size(); ++i)
    can_vote[i] = can_vote[i] && votes[i] == votes_most;
  worries.vital_nodes = std::max(bridges, vital_nodes(standing, std::move(can_vote)));
  const std::lock_guard lock{mutex_};
  if (shown_.size() < self_) return worries;
  const auto most = std::ranges::max(shown_, {}, &NodeFigures::applied).applied;
  worries.entries_behind = most - shown_[self_ - 1u].applied;
  return worries;
}

std::string ClusterPart::status(const Runtime& runtime) const {
  std::vector<NodeFigures> shown;
  std::vector<std::uint32_t> starts;
  std::uint64_t most_earlier = 0;
  std::vector<Offset> records_earlier;
  {
    const std::lock_guard lock{mutex_};
    shown = shown_;
    starts = starts_;
    most_earlier = most_applied_.front();
    records_earlier = most_records_.front();
  }
  shown.resize(nodes_max);
  starts.resize(nodes_max);
  const auto votes = votes_in_all();
  const Standing standing = links_->standing();
  const bool is_placed = standing.layout.is_placed();
  const ClusterFacts facts = links_->facts();
  const auto addresses = links_->addresses();
  std::uint64_t most = 0;
  for (const NodeFigures& one : shown) most = std::max(most, one.applied);
  std::vector<std::size_t> leads(nodes_max + std::size_t{1});
  for (const auto& leader : runtime.leaders)
    ++leads[std::min<std::size_t>(leader.load(), nodes_max)];
  const std::vector<bool> is_there = links_->are_connected();
  std::vector<std::uint16_t> versions(nodes_max);
  versions[self_ - 1u] = version_;
  for (const auto& peer : links_->figures().peers) versions[peer.node - 1u] = peer.version;
  // A shard that has just changed its leader is counted for nobody.
  const std::size_t whole = *std::max_element(votes.begin(), votes.end());
  std::string text;
  JsonWriter json{text};
  json.begin_object().field("node", self_).field("shards", runtime.leaders.size());
  json.field("version", standing.version);
  if (standing.phase == Phase::founded) json.field("hasMajority", is_majority(standing, is_there));
  json.field("shardsWithoutLeader", leads[0]).key("nodes").begin_array();
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    if (addresses[i].empty()) continue;
    const Placement place = place_at(standing, static_cast<NodeNumber>(i + 1));
    const NodeShare share = share_of(place.node, standing, facts, records_earlier);
    json.begin_object().field("node", i + 1).field("address", addresses[i]);
    if (!place.zone.empty()) json.field("zone", place.zone);
    json.field("state",
               state_of(standing, place,
                        is_placed ? votes[i] == 0 && share.assigned > 0 : votes[i] < whole))
        .field("isConnected", static_cast<bool>(is_there[i]));
    json.field("leads", leads[i + 1]).field("votesIn", std::min(votes[i], runtime.leaders.size()));
    // A peer's report is up to a second old, so it is compared with what was applied before then.
    const std::uint64_t expected = is_there[i] && i + 1 != self_ ? most_earlier : most;
    const bool is_current = leads[i + 1] == runtime.leaders.size() || shown[i].applied >= expected;
    const std::uint64_t entries_behind = is_current ? 0 : expected - shown[i].applied;
    json.field("applied", shown[i].applied)
        .field("behind", is_placed ? share.records_behind : entries_behind);
    write_storage(json, place.node, share, standing, facts);
    if (place.role == Role::leaving)
      write_nodes(json, "waitingFor", removal_awaits(standing, facts, place.node));
    json.field("starts", starts[i]).field("version", versions[i]);
    json.key("otherSettings").begin_object();
    for (const auto& [name, value] :
         other_settings(settings_, links_->settings_of(static_cast<NodeNumber>(i + 1))))
      json.field(name, value);
    json.end_object().end_object();
  }
  json.end_array().key("knocking").begin_array();
  for (const std::string& address : links_->newcomers()) json.value(address);
  write_placement(json.end_array(), standing, runtime);
  write_shards(json, standing, facts, runtime);
  write_links(json, standing, links_->views());
  json.end_object();
  return text;
}

}  // namespace usher
