// What an operator asks of a node's part in a cluster, and what it shows him.
#include <algorithm>

#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "actors/cluster/membership/small_file.hpp"
#include "actors/cluster/membership/zones.hpp"
#include "base/json_writer.hpp"
#include "base/log/log.hpp"
#include "http/front/json.hpp"
#include "service/cluster.hpp"

namespace usher {
namespace {

// Twice the longest pause between two dials: whoever runs, and can be reached, was by then.
constexpr std::int64_t alone_seconds_min = 10;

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

// The voters that still have to confirm the removal of a leaving node.
void write_awaited(JsonWriter& json, const Standing& standing, const Placement& leaving) {
  json.key("waitingFor").begin_array();
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (stays(standing, node) && !has_let_go(leaving, node)) json.value(node);
  json.end_array();
}

std::string what_may_be_lost(NodeNumber self, const Journal& journal) {
  const std::string newest = ", the newest from " + http::iso_time(journal.newest_stamp() / 1'000);
  return name_of(self) + " has " + std::to_string(journal.feed_end()) + " records" +
         (journal.feed_end() > 0 ? newest : "") +
         ". Any later writes that other nodes acknowledged will be lost";
}

}  // namespace

std::optional<std::string> ClusterPart::why_not_change(const NodeChange& change) const {
  using Kind = NodeChange::What;
  const Standing standing = links_->standing();
  const std::vector<bool> are_there = links_->are_connected();
  const NodeNumber node = change.node;
  // The ballot refuses unknown nodes and a missing quorum.
  if (!stays(standing, node) || !is_majority(standing, are_there)) return std::nullopt;
  if (change.what != Kind::remove && change.what != Kind::drain) return std::nullopt;
  if (const auto link = link_bridged_by(node, standing, links_->views()))
    return "the link between " + name_of(link->first) + " and " + name_of(link->second) +
           " is down, so the cluster depends on " + name_of(node) + ": repair the link first";
  if (change.what == Kind::drain) return std::nullopt;
  return why_not_remove(standing, node, votes_in_all(), are_there[node - 1u]);
}

void ClusterPart::change(const NodeChange& change, Links::Done done) {
  if (auto why = why_not_change(change))
    return done(tl::unexpected(Refusal{Failure::unavailable, 0, *std::move(why)}));
  links_->change(change, [this, what = change.what, done = std::move(done)](auto changed) {
    if (changed && what == NodeChange::What::replace) {  // what was shown was of the lost disk
      const std::lock_guard lock{mutex_};
      shown_.clear();
    }
    done(std::move(changed));
  });
}

StoreId ClusterPart::member_store(NodeNumber node) const {
  return node == 0 || node > nodes_max ? 0 : store_at(links_->standing(), node);
}

ClusterWorries ClusterPart::worries() const {
  const Standing standing = links_->standing();
  ClusterWorries worries{comparison_->unlike(), vital_zones(standing).size()};
  // Beside the node that has most: a shard that has just changed its leader is counted for nobody.
  const auto votes = votes_in_all();
  const auto votes_most = std::ranges::max(votes);
  const Role role = place_at(standing, self_).role;
  if (role == Role::member || role == Role::drained)
    worries.votes_missing = votes_most - votes[self_ - 1u];
  std::vector<bool> can_vote = links_->are_connected();
  for (std::size_t i = 0; i < votes.size(); ++i)
    can_vote[i] = can_vote[i] && votes[i] == votes_most;
  const PeerViews views = links_->views();
  std::size_t bridges = 0;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (counts(standing, node) && link_bridged_by(node, standing, views)) ++bridges;
  worries.vital_nodes = std::max(bridges, vital_nodes(standing, std::move(can_vote)));
  const std::lock_guard lock{mutex_};
  if (shown_.size() < self_) return worries;
  const auto most = std::ranges::max(shown_, {}, &NodeFigures::applied).applied;
  worries.entries_behind = most - shown_[self_ - 1u].applied;
  return worries;
}

std::optional<std::string> ClusterPart::why_not_force(const Runtime& runtime) const {
  const Standing standing = links_->standing();
  const std::vector<bool> are_there = links_->are_connected();
  if (standing.phase != Phase::founded) return "the cluster is not bootstrapped yet";
  if (is_majority(standing, are_there) && shards_without_leader(runtime) == 0)
    return "the cluster has a quorum, so force is not needed: remove or replace the missing nodes";
  if (const NodeNumber other = node_with_quorum(standing, links_->views());
      other != 0 && other != self_ && !is_majority(standing, are_there))
    return name_of(other) + " still reaches a quorum: repair this node's links instead";
  if (standing.version < link_version_of_placement)
    return "the cluster was not upgraded to version " + std::to_string(link_version_of_placement) +
           ": back up this node and restore the backup on all nodes";
  if (steady_us_of_machine() - had_majority_us_ < alone_seconds_min * 1'000'000)
    return "the other nodes may reconnect: retry when they have been unreachable for " +
           std::to_string(alone_seconds_min) + " seconds";
  const std::lock_guard lock{mutex_};
  if (shown_.empty()) return "this node is still starting: retry shortly";
  for (NodeNumber node = 1; node <= shown_.size(); ++node)
    if (are_there[node - 1u] && shown_[node - 1u].applied > shown_[self_ - 1u].applied)
      return name_of(node) + " is connected and has more data: force that node instead";
  return std::nullopt;
}

tl::expected<std::string, std::string> ClusterPart::force_bootstrap(std::string loss,
                                                                    bool accepts_loss) {
  if (const NodeNumber caller = links_->missed_by())
    return tl::unexpected(name_of(caller) +
                          " of the previous cluster has contacted this node: stop all previous "
                          "nodes and restart this one first");
  if (!accepts_loss)
    return tl::unexpected(loss +
                          ". If all other nodes of the previous cluster are permanently stopped, "
                          "confirm with --accept-loss");
  log::warn("an operator allowed a smaller cluster to bootstrap from this data", {{"loss", loss}});
  links_->allow_bootstrap();
  return loss;
}

tl::expected<std::string, std::string> ClusterPart::force(const Runtime& runtime,
                                                          bool accepts_loss) {
  const std::lock_guard lock{forcing_};
  const std::string loss = what_may_be_lost(self_, runtime.journal);
  if (is_forced_) return loss;
  if (links_->is_bootstrap_held()) return force_bootstrap(loss, accepts_loss);
  if (auto why = why_not_force(runtime)) return tl::unexpected(*std::move(why));
  if (!accepts_loss)
    return tl::unexpected(loss +
                          ". If those nodes are still running, two clusters will sell the same "
                          "tickets. If they are permanently gone, confirm with --accept-loss");
  const Membership alone{name_, self_, forced(links_->standing(), self_, new_store_id)};
  if (auto kept = write_membership(data_, alone, Belonging::forced); !kept) {
    // It may be there all the same, and the next start would obey it, whenever that is.
    const auto note = membership_file(data_, Belonging::forced);
    (void)remove_file(note);
    if (std::error_code unknown; !std::filesystem::exists(note, unknown) && !unknown)
      return tl::unexpected(std::move(kept.error()));
  }
  log::warn("an operator forced this node to continue without its peers", {{"loss", loss}});
  is_forced_ = true;
  return loss;
}

std::string ClusterPart::status(const Runtime& runtime) const {
  std::vector<NodeFigures> shown;
  std::vector<std::uint32_t> starts;
  std::uint64_t most_earlier = 0;
  {
    const std::lock_guard lock{mutex_};
    shown = shown_;
    starts = starts_;
    most_earlier = most_applied_.front();
  }
  shown.resize(nodes_max);
  starts.resize(nodes_max);
  const auto votes = votes_in_all();
  const Standing standing = links_->standing();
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
    json.begin_object().field("node", i + 1).field("address", addresses[i]);
    if (!place.zone.empty()) json.field("zone", place.zone);
    json.field("state", state_of(standing, place, votes[i] < whole))
        .field("isConnected", static_cast<bool>(is_there[i]));
    json.field("leads", leads[i + 1]).field("votesIn", std::min(votes[i], runtime.leaders.size()));
    // A peer's report is up to a second old, so it is compared with what was applied before then.
    const std::uint64_t expected = is_there[i] && i + 1 != self_ ? most_earlier : most;
    const bool is_current = leads[i + 1] == runtime.leaders.size() || shown[i].applied >= expected;
    json.field("applied", shown[i].applied)
        .field("behind", is_current ? 0 : expected - shown[i].applied);
    if (place.role == Role::leaving) write_awaited(json, standing, place);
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
  write_links(json, standing, links_->views());
  json.end_object();
  return text;
}

}  // namespace usher
