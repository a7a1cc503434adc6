#include "service/cluster.hpp"

#include <algorithm>
#include <cctype>
#include <format>
#include <random>
#include <set>
#include <thread>
#include <utility>

#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/membership/past_file.hpp"
#include "actors/cluster/membership/revisions.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "actors/cluster/membership/small_file.hpp"
#include "actors/cluster/transport/addresses.hpp"
#include "actors/cluster/transport/knock.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/replication/replicator.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "base/host_port.hpp"
#include "base/log/kept_lines.hpp"
#include "base/log/log.hpp"
#include "consensus/factory.hpp"
#include "persistence/checksum.hpp"
#include "persistence/journal/after_restore.hpp"

namespace usher {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds knock_pause{500};  // at each node

// Who dials again within so long finds a node that has just come back.
constexpr DurationMs pause_ms_on_one_machine = 1'000;
constexpr DurationMs pause_ms_between_machines = 5'000;

std::expected<NodeNumber, std::string> own_place(const ClusterOptions& cluster,
                                                 const fs::path& data) {
  if (cluster.node != 0) return static_cast<NodeNumber>(cluster.node);
  auto found = find_own_place(cluster.first_nodes, cluster.listen);
  if (found) return found;
  // When all machines start at once, the names of the nodes may come last. The cluster knows this
  // one by its store anyway.
  const auto stored = read_membership(data);
  const bool is_known = stored && *stored && (*stored)->standing.phase == Phase::founded &&
                        (*stored)->node <= cluster.first_nodes.size();
  return is_known ? (*stored)->node : found;
}

bool are_on_one_machine(const std::vector<std::string>& nodes) {
  return std::all_of(nodes.begin(), nodes.end(), [](const std::string& node) {
    const auto addresses = resolve(node, Names::not_looked_up);
    return addresses && addresses->front().is_loopback();
  });
}

// As Debian's installer has it: /etc/hosts leads a machine's own name to 127.0.1.1. A node that
// listened there was never found by the others.
bool hides_from_others(const ClusterOptions& cluster, NodeNumber self) {
  const auto is_on_loopback = [](const std::string& node, bool if_unknown) {
    const auto addresses = resolve(node, Names::looked_up);
    return addresses ? addresses->front().is_loopback() : if_unknown;
  };
  const auto& nodes = cluster.first_nodes;
  return cluster.listen.empty() && is_on_loopback(nodes[self - 1u], false) &&
         !std::all_of(nodes.begin(), nodes.end(),
                      [&](const std::string& node) { return is_on_loopback(node, true); });
}

// Tells stores with other data apart, by where their shards end: the last record of each has the
// hash of all before it. Empty: nothing is in it.
std::string contents_of(const Journal& journal) {
  bool is_empty = true;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    is_empty = is_empty && journal.log_end(shard).index == 0 && journal.shard_end(shard) == 0;
  if (is_empty) return {};
  ByteWriter ends;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    const LogPlace log = journal.log_end(shard);
    const Offset next = journal.shard_end(shard);
    ends.u64(next).u64(log.index).u64(log.term);
    if (next == 0) continue;
    const auto last = journal.read_shard(shard, next - 1, 1);
    if (!last || last->empty()) continue;
    const Record& record = last->front();
    for (const std::uint8_t byte : record.previous_hash) ends.u8(byte);
    ends.text(record.stream).u64(record.version).text(record.payload);
  }
  std::string contents;
  for (const std::uint8_t byte : hash_of(ends.view())) append_hex(contents, byte);
  return contents;
}

// As clouds and Kubernetes name them; or none.
bool is_zone_name(std::string_view name) {
  constexpr std::size_t characters_max = 64;
  const auto is_plain = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; };
  const auto is_allowed = [&](char c) { return is_plain(c) || c == '.' || c == '_' || c == '-'; };
  return name.empty() || (name.size() <= characters_max && is_plain(name.front()) &&
                          std::all_of(name.begin(), name.end(), is_allowed));
}

bool is_removed(const Membership& membership) {
  return membership.node != 0 && place_at(membership.standing, membership.node).role == Role::gone;
}

// Left by a node that has ended because a read failed.
fs::path mark_of_damage(const fs::path& data) { return data / "damaged"; }

// Left by one that has heard of more of its store than it has.
fs::path mark_of_old_copy(const fs::path& data) { return data / "old-copy"; }

std::expected<void, std::string> check_is_no_old_copy(const fs::path& data) {
  const fs::path mark = mark_of_old_copy(data);
  if (std::error_code ignored; !fs::exists(mark, ignored)) return {};
  return std::unexpected(
      "an earlier start found that this data directory is an old copy. Keep a copy of it first: "
      "it may hold writes that exist nowhere else. Start with an empty one and "
      "run `usher cluster replace`. If the current data was put back, or this is the best "
      "remaining copy and all other nodes are stopped, remove " +
      mark.string());
}

// Else it would lead again, fail again and end again, as often as it is started.
std::expected<void, std::string> check_is_mended(const fs::path& data, const Store& store) {
  const fs::path mark = mark_of_damage(data);
  if (std::error_code ignored; !fs::exists(mark, ignored)) return {};
  const auto damage = store.damage();
  if (!damage) return remove_file(mark);
  return std::unexpected("the data of this node is damaged: " + *damage +
                         ". Start it with an empty data directory and run `usher cluster replace`. "
                         "If the quorum depends on this node, remove " +
                         mark.string() + " to serve the data that is still readable");
}

// As the directory has it; a directory that has none is new to clusters.
std::expected<Membership, std::string> membership_of(const fs::path& data, const std::string& name,
                                                     NodeNumber self, std::size_t nodes) {
  const auto stored = read_membership(data);
  if (!stored) return std::unexpected(stored.error());
  Membership membership{name, self, {new_store_id(), Phase::unfounded, {}, {}}};
  if (!*stored) return membership;
  if (is_removed(**stored)) return std::unexpected(words_for_removed((*stored)->node));
  const bool is_free = (*stored)->standing.phase == Phase::unfounded;
  if (!is_free && ((*stored)->cluster != name || (*stored)->node != self ||
                   (*stored)->standing.stores.size() != nodes))
    return std::unexpected(std::format(
        "this data directory belongs to node {} of {} of the cluster {}, but [cluster] configures "
        "node {} of {} of {}. cluster.first_nodes must keep listing the initial nodes, even after "
        "membership changes",
        (*stored)->node, (*stored)->standing.stores.size(), (*stored)->cluster, self, nodes, name));
  membership.standing = (*stored)->standing;
  return membership;
}

std::uint16_t version_of(const ClusterOptions& cluster) {
  return cluster.version_max == 0 ? newest_link_version() : cluster.version_max;
}

std::string own_address(const ClusterOptions& cluster) {
  return cluster.advertise.empty() ? cluster.listen : cluster.advertise;
}

NodeReport first_report(const ClusterOptions& cluster, const fs::path& data) {
  return {.zone = cluster.zone,
          .free_bytes = free_disk_bytes(data),
          .reserve_bytes = cluster.disk_reserve_bytes};
}

// The default costs a new cluster none of the fault tolerance that its node count suggests.
std::uint8_t founding_replicas(const ClusterOptions& cluster) {
  if (!cluster.supports_partial) return replicas_all;
  return cluster.replicas.value_or(
      std::max(replicas_min, static_cast<std::uint8_t>(cluster.first_nodes.size())));
}

// Legitimate behind NAT or a proxy, so this is not an error.
void warn_of_unadvertised_port(const ClusterOptions& cluster, NodeNumber self) {
  if (!cluster.advertise.empty() || self > cluster.first_nodes.size()) return;
  const auto listen = host_port(cluster.listen), listed = host_port(cluster.first_nodes[self - 1u]);
  if (listen && listed && listen->port != listed->port)
    log::warn(
        "peers dial the address in cluster.first_nodes, not cluster.listen; if this node has "
        "moved, set cluster.advertise");
}

// Of a node that comes into a cluster that runs: waits until an operator has added it.
std::expected<Membership, std::string> join(const ClusterOptions& cluster, const fs::path& data,
                                            const std::string& contents,
                                            const std::vector<Agreement>& agreements) {
  const auto stored = read_membership(data);
  if (!stored) return std::unexpected(stored.error());
  if (*stored && (*stored)->standing.phase == Phase::founded) {
    if (is_removed(**stored)) return std::unexpected(words_for_removed((*stored)->node));
    if ((*stored)->cluster == cluster.name) return **stored;
    return std::unexpected("this data directory belongs to the cluster " + (*stored)->cluster +
                           ", but cluster.name is " + cluster.name);
  }
  if (!contents.empty())
    return std::unexpected(std::string{
        "this data directory holds data, but a joining node must start with an empty one"});
  const StoreId store = *stored ? (*stored)->standing.store : new_store_id();
  Membership membership{cluster.name, 0, {store, Phase::unfounded, {}, {}}};
  // Before anybody hears of this store.
  if (const auto kept = write_membership(data, membership); !kept)
    return std::unexpected(kept.error());
  Knock asked{{}, cluster.key, {}};
  asked.greeting.version = version_of(cluster);
  asked.greeting.cluster = cluster.name;
  asked.greeting.is_knock = true;
  asked.greeting.agreements = agreements;
  asked.greeting.standing = membership.standing;
  asked.greeting.address = own_address(cluster);
  std::vector<std::string> nodes = cluster.join;
  asked.hear_of = [&](const std::string& address) {
    if (address != asked.greeting.address && std::ranges::find(nodes, address) == nodes.end())
      nodes.push_back(address);
  };
  std::set<std::string> said;
  for (std::size_t turn = 0;; ++turn) {
    asked.at = nodes[turn % nodes.size()];
    asked.greeting.report = first_report(cluster, data);
    const auto answer = knock(asked);
    if (answer) {
      membership.node = answer->wanted;
      membership.standing = answer->standing;
      membership.standing.store = store;
      membership.standing.contents.clear();
      log::info("this node was added to the cluster", {{"node", membership.node}});
      return membership;
    }
    if (said.insert(answer.error()).second) log::warn(answer.error());
    const auto pause = knock_pause / static_cast<int>(nodes.size());
    if (cluster.is_over && cluster.is_over(pause)) return std::unexpected(std::string{});
    if (!cluster.is_over) std::this_thread::sleep_for(pause);
  }
}

// The same on all nodes, and of no other cluster.
std::uint32_t history_of(const Standing& standing) {
  if (standing.phase != Phase::founded) return 0;
  ByteWriter stores;
  for (const StoreId store : standing.stores) stores.u64(store);
  return std::max<std::uint32_t>(crc32c(stores.view()), 1);
}

std::expected<std::shared_ptr<consensus::ConsensusCore>, std::string> make_core(
    const ClusterOptions& cluster) {
  consensus::CoreConfig options;
  std::random_device device;
  options.seed = (std::uint64_t{device()} << 32) | device();
  options.heartbeat_ticks = static_cast<std::uint32_t>(cluster.heartbeat_ms / core_tick_ms);
  options.election_ticks = static_cast<std::uint32_t>(cluster.election_ms / core_tick_ms);
  options.on_failure = [](std::string_view why) {
    log::error("exiting after a failure of the consensus library", {{"why", why}});
    log::stop();
  };
  auto core = consensus::make_core(consensus::CoreKind::cluster, std::move(options));
  if (!core) return std::unexpected(core.error());
  return std::shared_ptr{*std::move(core)};
}

}  // namespace

std::vector<ClusterFault> faults_of(const ClusterOptions& cluster, const fs::path& data) {
  std::vector<ClusterFault> faults;
  if (!cluster.is_on()) return faults;
  if (version_of(cluster) < link_version_min || version_of(cluster) > newest_link_version())
    faults.push_back(
        {"version_max", std::to_string(cluster.version_max),
         std::format("this release supports protocol versions {} to {}; 0 selects the newest",
                     link_version_min, newest_link_version())});
  if (cluster.replicas && *cluster.replicas != replicas_all && *cluster.replicas < replicas_min)
    faults.push_back({"replicas", std::to_string(*cluster.replicas), "at least 3, or all"});
  if (!is_zone_name(cluster.zone))
    faults.push_back({"zone", cluster.zone,
                      "at most 64 letters, digits, and . _ -, beginning with a letter or digit"});
  if (!cluster.join.empty()) {
    const std::string at = own_address(cluster);
    const auto numbers = resolve(at, Names::not_looked_up);
    if (at.empty() || (numbers && numbers->front().is_any()))
      faults.push_back(
          {cluster.advertise.empty() ? "listen" : "advertise", at,
           "must be an address that peers can reach; otherwise set cluster.advertise"});
    return faults;
  }
  const auto nodes = cluster.first_nodes.size();
  if (nodes > nodes_max)
    faults.push_back({"first_nodes", std::format("{} nodes", nodes), "at most 9"});
  if (std::set<std::string>{cluster.first_nodes.begin(), cluster.first_nodes.end()}.size() != nodes)
    faults.push_back({"first_nodes", cluster.first_nodes.front() + ", ...",
                      "each address may appear only once"});
  if (cluster.node > nodes)
    faults.push_back(
        {"node", std::to_string(cluster.node), "exceeds the length of cluster.first_nodes"});
  const auto stored = read_membership(data);
  const bool is_founded = stored && *stored && (*stored)->standing.phase == Phase::founded;
  // Who says which node it is can wait for the names of the others: those of containers are there
  // when these have started. Until then the log says of whom nothing is found.
  if (!is_founded && cluster.node == 0)
    for (const std::string& node : cluster.first_nodes)
      if (const auto found = resolve(node, Names::looked_up); !found)
        faults.push_back({"first_nodes", node, found.error()});
  if (!faults.empty()) return faults;
  const auto self = own_place(cluster, data);
  if (!self)
    faults.push_back(
        {"node", "0",
         "cannot find this node in cluster.first_nodes, so set its position: " + self.error()});
  if (self && hides_from_others(cluster, *self)) {
    const std::string& own = cluster.first_nodes[*self - 1u];
    faults.push_back(
        {"listen", "",
         own + " resolves to loopback (check /etc/hosts), which peers cannot reach: use " +
             HostPort{"0.0.0.0", host_port(own).value_or(HostPort{}).port}.text()});
  }
  return faults;
}

std::optional<std::string> why_not_alone(const fs::path& data) {
  const auto stored = read_membership(data);
  if (!stored) return stored.error();
  if (!*stored || (*stored)->standing.phase == Phase::unfounded) return std::nullopt;
  return std::format(
      "this data directory belongs to node {} of the cluster {}: start it with that cluster's "
      "settings. A standalone node would accept writes that its peers never see. To leave the "
      "cluster, restore a backup into a new directory",
      (*stored)->node, (*stored)->cluster);
}

std::expected<std::unique_ptr<ClusterPart>, std::string> ClusterPart::open(
    caf::actor_system& system, const ClusterOptions& cluster, const fs::path& data,
    const Journal& journal, std::vector<Agreement> agreements) {
  auto usable =
      check_is_no_old_copy(data).and_then([&] { return check_is_mended(data, journal.store()); });
  if (!usable) return std::unexpected(std::move(usable.error()));
  std::unique_ptr<ClusterPart> part{new ClusterPart};
  auto core = make_core(cluster);  // before an operator adds a node that can't take part
  if (!core) return std::unexpected(core.error());
  part->core_ = *std::move(core);
  const std::string contents = contents_of(journal);
  agreements.push_back({"journal.shard_count", std::to_string(journal.shard_count())});
  std::expected<Membership, std::string> membership;
  if (cluster.join.empty()) {
    const auto self = own_place(cluster, data);
    if (!self) return std::unexpected(self.error());
    membership = membership_of(data, cluster.name, *self, cluster.first_nodes.size());
  } else {
    membership = join(cluster, data, contents, agreements);
  }
  if (!membership) return std::unexpected(membership.error());
  part->version_ = version_of(cluster);
  part->processor_use_ = ProcessorUse{cluster.processors};
  if (auto why = why_too_old(name_of(membership->node), part->version_, membership->standing))
    return std::unexpected(*std::move(why));
  cluster_version = membership->standing.version;
  part->self_ = membership->node;
  part->first_nodes_ = static_cast<NodeNumber>(
      cluster.join.empty() ? cluster.first_nodes.size() : membership->standing.stores.size());
  part->data_ = data;
  part->backups_ = cluster.backups;
  part->name_ = cluster.name;
  part->supports_partial_ = cluster.supports_partial;
  part->comparison_.emplace(cluster.compare_every_ms);
  // Before anybody hears of this store.
  if (const auto kept = write_membership(data, *membership); !kept)
    return std::unexpected(kept.error());

  part->history_ = history_of(membership->standing);

  log::keep_lines();  // the others may ask for them
  LinkOptions options;
  options.cluster = cluster.name;
  options.self = part->self_;
  options.nodes = cluster.first_nodes;
  options.seeds = cluster.join;
  options.replicas = founding_replicas(cluster);
  options.report = part->report_ = first_report(cluster, data);
  // The nodes that this bootstrap leaves out could form a quorum of their own. Only node 1 can
  // start a bootstrap, so holding it back is enough.
  options.holds_bootstrap =
      part->self_ == 1 && membership->standing.phase == Phase::unfounded &&
      std::max(recorded_voters(journal.store(), journal.shard_count()),
               recorded_placed_nodes(journal)) > 2 * cluster.first_nodes.size();
  warn_of_unadvertised_port(cluster, part->self_);
  options.listen = cluster.listen;
  options.address = cluster.join.empty() ? cluster.advertise : own_address(cluster);
  options.secret = cluster.key;
  options.agreements = std::move(agreements);
  options.settings = part->settings_ = cluster.settings;
  options.version = part->version_;
  // Who is so slow that elections are to wait for it is not to lose its links.
  options.session_silence_ms =
      std::max<DurationMs>(options.session_silence_ms, 3 * cluster.election_ms);
  options.standing = membership->standing;
  options.standing.contents = contents;
  options.keep = [data, membership = *membership, clock = cluster.clock,
                  &part = *part](const Standing& standing) mutable {
    membership.standing = standing;
    for (const Placement& place : standing.places)
      if (clock && place.role == Role::gone) clock->forget(place.node);
    const auto kept = write_membership(data, membership);
    part.history_ = history_of(standing);
    if (kept) return true;
    log::error("failed to persist cluster membership", {{"why", kept.error()}});
    part.has_failed_.store(true);
    return false;
  };
  options.speak = [](std::uint16_t version) { cluster_version = version; };
  options.condemn = [&part = *part](const std::string& why) {
    log::error("exiting because another process or cluster is active under this node's identity",
               {{"why", why}});
    const std::lock_guard lock{part.mutex_};
    part.objection_ = why;
    part.has_failed_.store(true);
  };
  if (cluster.clock) cluster.clock->was_at(journal.newest_stamp());
  options.clock_us = [] { return WallClock{}.now_us(); };
  options.hear_clock = [clock = cluster.clock, &journal](NodeNumber node, std::int64_t now_us) {
    if (!clock) return;
    clock->has_come_to(journal.newest_stamp());
    clock->hear(node, now_us);
  };
  options.inform = [](const std::string& text) { log::info(text); };
  options.warn = [](const std::string& text) { log::warn(text); };
  const auto& others = cluster.join.empty() ? cluster.first_nodes : cluster.join;
  options.pause_ms_max =
      are_on_one_machine(others) ? pause_ms_on_one_machine : pause_ms_between_machines;
  auto links = Links::open(system, std::move(options));
  if (!links) return std::unexpected(links.error() + " (cluster.listen, cluster.first_nodes)");
  part->links_ = *std::move(links);
  return part;
}

Cluster ClusterPart::members() const { return {self_, first_nodes_, links_.get()}; }

bool ClusterPart::has(const std::expected<void, std::string>& kept) {
  if (kept) return true;
  log::error("failed to persist cluster state", {{"why", kept.error()}});
  has_failed_.store(true);
  return false;
}

void ClusterPart::keep_past() {
  std::optional<StorePast> newer;
  std::string objection;
  {
    const std::lock_guard lock{mutex_};
    newer.swap(newer_past_);
    objection.swap(objection_);
  }
  if (newer) (void)has(write_past(data_, *newer));
  if (!objection.empty()) (void)has(replace_file(mark_of_old_copy(data_), objection + '\n'));
}

void ClusterPart::close() {
  links_->close();
  keep_past();
}

bool ClusterPart::begin_start(const Runtime& runtime) {
  has_started_ = true;
  auto past = read_past(data_);
  if (!past) return has(std::unexpected(past.error()));
  NodeStores stores;
  stores.cluster = links_->standing().stores.front();
  stores.replicas = [links = links_.get()] { return replicas_of(links->standing()); };
  stores.placement = [links = links_.get()] { return placement_map_of(links->standing()); };
  stores.homes = [links = links_.get()] { return links->standing().leads.homes; };
  stores.busy = [this] { return processor_use_.percent(); };
  stores.keep_past = [this](const StorePast& newer) {
    const std::lock_guard lock{mutex_};
    newer_past_ = newer;
  };
  stores.condemn = [this](const std::string& why) {
    const std::lock_guard lock{mutex_};
    objection_ = why;
  };
  stores.show = [this](const Witnesses& witnesses) {
    const std::lock_guard lock{mutex_};
    shown_ = witnesses.figures();
    most_applied_ = {most_applied_[1], most_applied_[2],
                     std::ranges::max(shown_, {}, &NodeFigures::applied).applied};
    starts_.clear();
    for (NodeNumber node = 1; node <= nodes_max; ++node)
      starts_.push_back(witnesses.seen(node).place.start);
  };
  const auto begun = runtime.replicator->begin_start(*std::move(past), new_store_id(),
                                                     std::move(stores));  // as random as that
  if (!begun) has_failed_.store(true);
  return begun && has(write_past(data_, *begun));
}

void ClusterPart::tell_when_joined(const Runtime& runtime) {
  const std::uint64_t now = links_->cuts() + 1;
  if (not_ready_because(runtime)) return;
  told_ = now;
  log::info("this node has caught up with its cluster", {{"node", self_}});
}

// Also while nobody asks: once it is cut off it can't find out how old its stale reads are.
void ClusterPart::know_lag(const Runtime& runtime) {
  constexpr DurationMs lag_ms_wanted = 4'000;  // a round every two seconds
  (void)runtime.freshness.is_within(lag_ms_wanted, runtime.forwarding->steady_ms(), runtime.fence);
}

// Most nodes may be there, and yet not most of those who vote: one of them has a new disk.
void ClusterPart::note_majority(const Runtime& runtime) {
  const bool are_most_there = !links_->not_joined_because();
  const bool have_just_come = !std::exchange(were_most_there_, are_most_there);
  if (are_most_there && (have_just_come || !has_started_ || shards_without_leader(runtime) == 0))
    had_majority_us_ = steady_us_of_machine();
}

std::ptrdiff_t ClusterPart::shards_without_leader(const Runtime& runtime) {
  return std::count_if(runtime.leaders.begin(), runtime.leaders.end(), [](const auto& leader) {
    return leader.load(std::memory_order_relaxed) == 0;
  });
}

// While it leads, its shards fail through every node, though the others have all of them whole.
void ClusterPart::stand_aside_if_damaged(const Journal& journal) {
  const FailedReads failed = journal.store().failed_reads();
  if (failed.count == 0) return;
  const bool ends_anyway = journal.store().failure().has_value();  // a merge of tables has found it
  const Standing standing = links_->standing();
  const bool is_spare =
      standing.layout.is_placed()
          ? is_dispensable(self_, shard_health(standing, links_->facts()))
          : can_be_spared(self_, votes_in_all(), links_->are_connected(), journal.shard_count());
  if (!ends_anyway && !is_spare) return;
  if (!ends_anyway && link_bridged_by(self_, links_->standing(), links_->views())) return;
  log::error("exiting after a disk read error; peers will take over", {{"why", failed.first}});
  (void)has(replace_file(mark_of_damage(data_), failed.first + '\n'));
  has_failed_.store(true);
}

void ClusterPart::log_removal() {
  if (links_->is_removed() && !std::exchange(is_removal_told_, true))
    log::warn(words_for_removed(self_) + ". Exiting");
}

std::vector<std::size_t> ClusterPart::votes_in_all() const {
  if (links_->standing().layout.is_placed()) {
    std::vector<std::size_t> votes(nodes_max);
    const ClusterFacts facts = links_->facts();
    for (const ShardStatus& shard : facts.shards)
      for (const NodeNumber node : nodes_in(shard.voters)) ++votes[node - 1u];
    return votes;
  }
  const std::vector<bool> are_there = links_->are_connected();
  const std::lock_guard lock{mutex_};
  return usher::votes_in_all(shown_, are_there);
}

std::expected<NodePlace, std::string> take_place(const ClusterOptions& options,
                                                 std::size_t scheduler_threads,
                                                 const fs::path& data, const Journal& journal,
                                                 std::vector<Agreement> agreements) {
  if (const auto stored = read_membership(data);
      !journal.holds_all() && stored && (!*stored || (*stored)->standing.phase != Phase::founded))
    return std::unexpected(std::string{
        "this data directory holds only some shards and has lost its cluster membership: start "
        "with an empty one and run `usher cluster replace`, or restore a backup"});
  if (!options.is_on()) {
    if (auto why = why_not_alone(data)) return std::unexpected(*std::move(why));
    return NodePlace{std::make_unique<ActorThreads>(scheduler_threads), nullptr};
  }
  if (options.key.empty())
    return std::unexpected(std::string{"JWT_KEY must be set to the same value on all nodes"});
  if (const auto faults = faults_of(options, data); !faults.empty())
    return std::unexpected(std::string{faults.front().option} + " = " + faults.front().value +
                           ": " + faults.front().why);
  NodePlace place{std::make_unique<ActorThreads>(scheduler_threads, load_links), nullptr};
  auto part = ClusterPart::open(place.system(), options, data, journal, std::move(agreements));
  if (!part) return std::unexpected(std::move(part.error()));
  place.cluster = *std::move(part);
  return place;
}

bool was_restored(const Runtime& runtime) {
  return is_after_restore(runtime.replicator->newest_epoch());
}

}  // namespace usher
