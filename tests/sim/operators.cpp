#include "tests/sim/operators.hpp"

#include <algorithm>
#include <caf/send.hpp>
#include <utility>

#include "actors/cluster/membership/revisions.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "actors/runtime/messages.hpp"

namespace usher::sim {
namespace {

using Kind = OperationKind;
using What = NodeChange::What;

constexpr std::size_t at_once_max = 3;
// In looks, of which there is one in each simulated second of fair weather, or more.
constexpr int patience = 1'000;
constexpr int refusals_max = 30;  // then it stays refused
constexpr int hand_over_max = 20;

// Of two moments, as if families were copied one after the other.
std::shared_ptr<MemoryDisk> torn(const MemoryDisk& older, const MemoryDisk& newer) {
  const MemoryStore before{older.copy()}, after{newer.copy()};
  WriteBatch batch;
  for (std::size_t i = 0; i < family_count; ++i) {
    const auto family = static_cast<Family>(i);
    const bool is_early = family == Family::views || family == Family::snapshots;
    for (auto row = (is_early ? before : after).scan(family, {}); row->valid(); row->next())
      batch.put(family, std::string{row->key()}, std::string{row->value()});
  }
  auto disk = std::make_shared<MemoryDisk>();
  (void)MemoryStore{disk}.write(batch);
  return disk;
}

std::vector<NodeNumber> leading_in(const Standing& standing) {
  std::vector<NodeNumber> leading;
  for (const Replica& replica : replicas_of(standing))
    if (replica.has_leads()) leading.push_back(node_of(replica.id));
  return leading;
}

std::string roles_in(const Standing& standing) {
  std::string text;
  for (const Placement& place : standing.places)
    text += " node " + std::to_string(place.node) + " in role " +
            std::to_string(static_cast<int>(place.role)) + (place.is_joining ? ", joining;" : ";");
  return text;
}

std::string describe_metadata_shard(const Member& member) {
  std::string text = describe_log(member, metadata_shard);
  const auto members = read_members(*member.store, metadata_shard, member.standing.stores.front());
  if (!members || !*members) return text;
  text += ", voters";
  for (const ReplicaId voter : (*members)->voters) text += " " + std::to_string(node_of(voter));
  return text;
}

}  // namespace

// ---- what is said, and to whom

Member* Operators::somebody() {
  std::vector<Member*> there;
  for (auto& member : members_)
    if (member->node && !member->has_left) there.push_back(member.get());
  return there.empty() ? nullptr : dice_.any_of(there);
}

// Repeated until it is taken, as scripts do it; what is refused for long in fair weather stays so.
// Whoever was asked may end before he has answered: then another one is.
bool Operators::say(Operation& operation, const NodeChange& change) {
  const auto has_ended = [&](const Member& asked) {
    return !asked.node || asked.lives != operation.life;
  };
  if (operation.proposal && has_ended(at(operation.asked))) operation.proposal.reset();
  if (!operation.proposal) {
    const Member* asked = somebody();
    operation.waits_for = "nobody is there";
    if (!asked) return false;
    const auto is_there = [&](const Operation& each) {
      return each.proposal && each.asked == asked->number;
    };
    operation.waits_for = "another change is under way there";
    if (std::any_of(operations_.begin(), operations_.end(), is_there)) return false;
    operation.asked = asked->number;
    operation.life = asked->lives;
  }
  Member& asked = at(operation.asked);
  operation.waits_for = "it is not answered";
  const auto outcome = pursue(operation, change);
  if (!outcome) return false;
  operation.proposal.reset();
  operation.is_taken = outcome->has_value();
  if (operation.is_taken && change.what == What::replace) asked.shown.clear();
  trace_.note("say", {asked.number, operation.is_taken}, [&] {
    return "OPERATOR: " + text_of(operation) + ", says " + name_of(asked) + ": " +
           (*outcome ? "yes, by revision " + std::to_string(asked.standing.layout.revision) +
                           " on node " + std::to_string(**outcome)
                     : outcome->error().detail);
  });
  operation.waits_for = *outcome ? "" : outcome->error().detail;
  const bool is_refusal =
      !*outcome && std::get<Failure>(outcome->error().why) == Failure::unavailable;
  if (is_refusal && hands_.is_fair()) operation.is_refused = ++operation.refusals > refusals_max;
  return operation.is_taken;
}

// As in ClusterPart::change(), a removal is checked once, before it is proposed.
std::optional<Answered<NodeNumber>> Operators::pursue(Operation& operation,
                                                      const NodeChange& change) {
  const Member& asked = at(operation.asked);
  if (!operation.proposal) {
    if (change.what == What::remove)
      if (auto why = why_not_remove(asked.standing, change.node, standings_.votes(asked),
                                    standings_.is_connected(asked, change.node)))
        return std::unexpected(Refusal{Failure::unavailable, 0, *std::move(why)});
    operation.proposal.emplace(change, ++proposals_, now_ms_);
  }
  std::vector<Newcomer> newcomers;
  for (const Operation& each : operations_)
    if (each.newcomer.store != 0) newcomers.push_back(each.newcomer);
  return standings_.propose(*operation.proposal, asked, members_, newcomers, now_ms_, dice_);
}

void Operators::supply_metadata(const Member& member, NodeStores& stores) const {
  stores.replicas = [this, &member] { return replicas(member); };
  stores.homes = [this, &member] { return homes(member); };
  stores.placement = [&member] { return placement_map_of(member.standing); };
}

Replicas Operators::replicas(const Member& member) const {
  Replicas replicas = replicas_of(member.standing);
  if (mutation_ == Mutation::forget_drain)
    for (Replica& replica : replicas)
      if (replica.role == Role::drained) replica.role = Role::member;
  return replicas;
}

WantedHomes Operators::homes(const Member& member) const {
  WantedHomes homes = member.standing.leads.homes;
  if (mutation_ == Mutation::forget_move) homes.moved.clear();
  return homes;
}

// Also checks that successive leaders of shard 0 agree on the contents of a revision.
void Operators::tend_metadata(Member& member) {
  if (!member.node || member.has_left) return;
  ClusterFacts facts = standings_.facts(member);
  if (mutation_ == Mutation::keep_leaver)
    for (ShardStatus& shard : facts.shards) shard.is_confirmed = false;
  if (!Standings::step_log(member, facts)) return;
  const Standing& now = member.standing;
  const std::string revision = "revision " + std::to_string(now.layout.revision);
  trace_.note("revision", {member.number, now.layout.revision}, [&] {
    return "METADATA: " + name_of(member) + " has " + revision + ":" + roles_in(now);
  });
  const Standing& first = revisions_.try_emplace(now.layout.revision, now).first->second;
  if (first.layout != now.layout || first.leads != now.leads ||
      placement_map_of(first) != placement_map_of(now))
    findings_.report("operations", revision + " was committed with two different contents");
}

std::string Operators::zone_of(std::size_t turn) const {
  return hands_.has_zones ? std::string{"abc"[turn % 3]} : std::string{};
}

std::optional<Replicas> Operators::agreed() const {
  std::optional<Replicas> all;
  for (const auto& member : members_) {
    if (member->has_left) continue;
    auto own = replicas_of(member->standing);
    if (all && *all != own) return std::nullopt;
    all = std::move(own);
  }
  return all;
}

// ---- what they see

cli::ClusterSeen Operators::status(const Member& asked) const {
  cli::ClusterSeen seen{shard_count_, 0, {}};
  for (const auto& leader : asked.node->runtime().leaders)
    if (leader == 0) ++seen.without_leader;
  const auto votes = standings_.votes(asked);
  for (std::size_t i = 0; i < nodes_max; ++i) {
    const auto node = static_cast<NodeNumber>(i + 1);
    const std::string address = Standings::address_of(asked.standing, node);
    if (address.empty()) continue;
    const Role role = place_at(asked.standing, node).role;
    const char* state = role == Role::leaving   ? "leaving"
                        : role == Role::learner ? "learner"
                                                : "member";
    const bool is_shown = i < asked.shown.size();
    seen.nodes.push_back({node, address, state, standings_.is_connected(asked, node), votes[i],
                          is_shown ? asked.shown[i].applied : 0, is_shown ? asked.starts[i] : 0});
  }
  return seen;
}

std::string Operators::missing(Operation& operation) {
  const Member* asked = somebody();
  return asked ? operation.wholeness.missing(status(*asked)) : "nobody is there";
}

FeedSeq Operators::most_records() const {
  FeedSeq most = 0;
  for (const auto& member : members_)
    if (member->node) most = std::max(most, member->journal->feed_end());
  return most;
}

bool Operators::is_at_work_on(NodeNumber node) const {
  return std::any_of(operations_.begin(), operations_.end(),
                     [&](const Operation& each) { return each.node == node; });
}

bool Operators::is_under_way(OperationKind kind) const {
  return std::any_of(operations_.begin(), operations_.end(),
                     [&](const Operation& each) { return each.kind == kind; });
}

std::string Operators::text_of(const Operation& operation) const {
  std::string text{name_of(operation.kind)};
  if (operation.node != 0) text += " node " + std::to_string(operation.node);
  return text;
}

// ---- what they begin

void Operators::begin() {
  const Member* asked = somebody();
  if (operations_.size() >= at_once_max || !asked) return;
  Operation operation;
  operation.kind = static_cast<Kind>(dice_.below(operation_kinds));
  const bool is_one_at_a_time = operation.kind != Kind::kill && operation.kind != Kind::drain &&
                                operation.kind != Kind::remove;
  if (is_one_at_a_time && is_under_way(operation.kind)) return;

  const Standing& known = asked->standing;
  std::vector<NodeNumber> free, drained;
  std::size_t nodes = 0, voters = 0;
  for (NodeNumber node = 1; node <= members_.size(); ++node) {
    if (at(node).has_left) continue;
    const Role role = place_at(known, node).role;
    ++nodes;
    voters += has_vote(role) ? 1u : 0u;
    if (is_at_work_on(node) || (!has_vote(role) && role != Role::learner)) continue;
    free.push_back(node);
    if (role == Role::drained) drained.push_back(node);
  }
  if (free.empty()) return;
  operation.node = dice_.any_of(free);
  operation.wanted = most_records();
  const bool may_one_go = voters > 2 && !is_under_way(Kind::replace);  // until that one votes
  switch (operation.kind) {
    case Kind::add:
      if (nodes >= most_nodes_) return;
      operation.node = 0;
      operation.newcomer.store = 1'000'000 + (++stores_ << node_bits);
      operation.newcomer.address = "further-" + std::to_string(stores_);
      operation.newcomer.zone = zone_of(known.stores.size() + stores_);
      break;
    case Kind::undrain:
      if (drained.empty()) return;
      operation.node = dice_.any_of(drained);
      break;
    case Kind::remove:
      if (!may_one_go) return;
      break;
    case Kind::kill:
      if (!at(operation.node).node) return;
      hands_.kill(at(operation.node));
      break;
    case Kind::replace: {
      Member& member = at(operation.node);
      // A removal may be in shard 0's log before any node shows it, and a cluster that shrinks to
      // two voters cannot survive a lost disk.
      const auto removals = std::ranges::count(operations_, Kind::remove, &Operation::kind);
      if (std::cmp_less_equal(voters, 2 + removals)) return;
      if (!may_one_go || !member.node || !hands_.can_lose_disk()) return;
      hands_.lose_disk(member);
      operation.newcomer = {operation.node, Standings::address_of(known, operation.node),
                            1'000'000 + (++stores_ << node_bits), member.zone};
      if (operation.node > known.stores.size()) operation.newcomer.node = 0;
      break;
    }
    case Kind::upgrade:
      operation.node = 0;
      // Back again, too: two neighbouring versions run side by side.
      operation.version =
          at(free.front()).version == link_version ? link_version_min : link_version;
      break;
    case Kind::restore:
      if (!backup_) return;
      [[fallthrough]];
    case Kind::backup:
      operation.node = 0;
      break;
    case Kind::balance:
      operation.node = 0;
      operation.of_leads = {dice_.one_in(2) ? What::balance : What::unbalance};
      break;
    case Kind::move:
      operation.of_leads = {What::move, operation.node};
      operation.of_leads.shard = static_cast<ShardNumber>(dice_.below(shard_count_));
      break;
    case Kind::drain:
      break;
  }
  trace_.note("begin", {static_cast<std::uint64_t>(operation.kind), operation.node},
              [&] { return "OPERATOR: " + text_of(operation); });
  operations_.push_back(std::move(operation));
}

// ---- how it goes on

void Operators::look(DurationMs now_ms) {
  now_ms_ = now_ms;
  see_off();
  for (auto& member : members_) tend_metadata(*member);
  const bool is_fair = hands_.is_fair();
  for (std::size_t i = 0; i < operations_.size() && !findings_.any();) {
    Operation& operation = operations_[i];
    std::string before = operation.waits_for;
    std::string now = go_on(operation);
    if (operation.is_refused || now.empty()) {
      trace_.note("end", {static_cast<std::uint64_t>(operation.kind), operation.is_refused}, [&] {
        return "OPERATOR: " + text_of(operation) +
               (operation.is_refused ? " stays refused: " + now : " is done");
      });
      ++(operation.is_refused ? refused_ : done_)[static_cast<std::size_t>(operation.kind)];
      operations_.erase(operations_.begin() + static_cast<std::ptrdiff_t>(i));
      continue;
    }
    operation.looks = now != before ? 0 : operation.looks + (is_fair ? 1 : 0);
    operation.waits_for = std::move(now);
    if (operation.looks > patience) report_unended(operation);
    ++i;
  }
}

void Operators::check_all_done() const {
  if (!operations_.empty()) report_unended(operations_.front());
}

void Operators::report_unended(const Operation& operation) const {
  std::string text = text_of(operation) + " does not end: " + operation.waits_for;
  for (const auto& member : members_) {
    if (operation.node == 0 || member->has_left) continue;
    const Placement place = place_at(member->standing, operation.node);
    text += "; for " + name_of(*member) + " it is in role " +
            std::to_string(static_cast<int>(place.role)) + " with store " +
            std::to_string(place.store) + " in revision " +
            std::to_string(member->standing.layout.revision);
    if (member->node) text += " (" + describe_metadata_shard(*member) + ")";
  }
  findings_.report("operations", text);
}

std::string Operators::go_on(Operation& operation) {
  switch (operation.kind) {
    case Kind::add:
    case Kind::replace:
      return give_place(operation);
    case Kind::drain:
      return change_role(operation, What::drain);
    case Kind::undrain:
      return change_role(operation, What::undrain);
    case Kind::remove:
      return change_role(operation, What::remove);
    case Kind::kill:
      return come_back(operation);
    case Kind::upgrade:
      return upgrade(operation);
    case Kind::backup:
      back_up();
      return {};
    case Kind::restore:
      hands_.restore(*backup_);
      return {};
    case Kind::balance:
    case Kind::move:
      return change_leads(operation);
  }
  return {};
}

// Of a store that knocks, until its node votes in all shards, or has the data as a learner.
std::string Operators::give_place(Operation& operation) {
  const StoreId store = operation.newcomer.store;
  if (store != 0) {
    const bool is_new = operation.kind == Kind::add;
    if (!operation.is_taken || operation.proposal || dice_.one_in(10)) {
      const NodeChange change{is_new ? What::add : What::replace, operation.node,
                              operation.newcomer.address};
      if (!say(operation, change)) return operation.waits_for;
    }
    const Member* asked = somebody();
    const NodeNumber node = asked ? node_of_store(asked->standing, store) : 0;
    if (node == 0) return "it knocks, and is not let in";
    Member& member = is_new ? hands_.bring(node) : at(node);
    member.standing = asked->standing;
    member.standing.store = store;
    member.zone = operation.newcomer.zone;
    member.version = asked->version;
    operation.node = node;
    operation.newcomer = {};
    hands_.start(member);
  }
  const Member* asked = somebody();
  if (!asked) return "nobody is there";
  const Placement place = place_at(asked->standing, operation.node);
  if (place.role == Role::learner) return come_back(operation);
  const std::size_t votes = standings_.votes(*asked)[operation.node - 1u];
  if (votes < shard_count_) return "it votes in " + std::to_string(votes) + " shards";
  return place.is_joining ? "it does not count yet" : "";
}

std::string Operators::change_role(Operation& operation, NodeChange::What what) {
  if (!operation.is_taken) {
    if (!say(operation, {what, operation.node, {}})) return operation.waits_for;
    operation.store = store_at(at(operation.asked).standing, operation.node);
  }
  const Member& member = at(operation.node);
  // As soon as it has gone its number may be another one's.
  if (what == What::remove)
    return member.has_left || member.standing.store != operation.store ? "" : "it has not gone";
  if (!member.node) return what == What::drain ? "" : "it is down";
  const Role wanted = what == What::drain ? Role::drained : Role::member;
  const Role role = place_at(member.standing, member.number).role;
  if (role == Role::learner) return {};  // since
  if (role != wanted) return "it has not heard of it";
  const std::size_t leads = member.node->runtime().replicator->led();
  if (what == What::drain) return leads == 0 ? "" : "it leads " + std::to_string(leads) + " shards";
  const bool may_have_none = std::ranges::count(shares_seen_by(member), member.number) == 0 ||
                             !member.standing.leads.homes.moved.empty();
  // One node may lead all until it is busy (decision 32). Mostly it comes to be so, but not always.
  const bool may_stay_together = operation.looks == patience &&
                                 !member.node->runtime().replicator->are_leads_spread() &&
                                 leading_in(member.standing).at(0) != member.number;
  return leads > 0 || may_have_none || may_stay_together ? "" : "it leads nothing";
}

std::vector<NodeNumber> Operators::shares_seen_by(const Member& member) const {
  const auto leading = leading_in(member.standing);
  if (leading.empty()) return {};
  return deal_shares(shard_count_, member.node->runtime().cluster.nodes, leading);
}

// Until each shard is led where it is wanted, or something else is.
std::string Operators::change_leads(Operation& operation) {
  if (!operation.is_taken) {
    if (!say(operation, operation.of_leads)) return operation.waits_for;
    operation.leads = at(operation.asked).standing.leads;
    operation.revision = at(operation.asked).standing.layout.revision;
  }
  const Member* asked = somebody();
  if (!asked || asked->standing.layout.revision < operation.revision)
    return "not all have heard of it";
  if (asked->standing.leads != operation.leads) return {};
  const auto leading = leading_in(asked->standing);
  const auto shares = shares_seen_by(*asked);
  const WantedHomes& homes = operation.leads.homes;
  for (ShardNumber shard = 0; shard < shard_count_ && !leading.empty(); ++shard) {
    NodeNumber home = homes.are_spread ? shares[shard] : NodeNumber{0};
    if (const auto moved = homes.moved.find(shard); moved != homes.moved.end())
      home = std::count(leading.begin(), leading.end(), moved->second) > 0 ? moved->second : home;
    if (home != 0 && asked->node->runtime().leaders[shard] != home)
      return "not all shards are led where they should be";
  }
  return {};
}

std::string Operators::come_back(const Operation& operation) const {
  const Member& member = at(operation.node);
  if (member.has_left) return {};
  if (!member.node) return "it is down";
  if (!member.node->runtime().replicator->is_open()) return "it does not take part";
  return member.journal->feed_end() >= operation.wanted ? "" : "it lacks records";
}

// As `usher cluster roll`.
std::string Operators::upgrade(Operation& operation) {
  const auto is_old = [&](const auto& member) {
    return !member->has_left && member->version != operation.version;
  };
  if (operation.node != 0 && is_old(members_[operation.node - 1u]))
    return restart_for(operation, at(operation.node));
  operation.node = 0;
  const auto next = std::find_if(members_.begin(), members_.end(), is_old);
  if (next == members_.end()) return {};
  if (auto why = missing(operation); !why.empty()) return why;
  operation.node = (*next)->number;
  operation.handed_over = 0;
  return "its turn has come";
}

std::string Operators::restart_for(Operation& operation, Member& member) {
  if (member.node) {
    if (operation.handed_over++ == 0)
      caf::anon_send(member.node->runtime().journal_actor, HandOver{});
    if (member.node->runtime().replicator->led() > 0 && operation.handed_over < hand_over_max)
      return "it hands over";
    hands_.stop(member);
  }
  member.version = operation.version;
  operation.wholeness = {};
  return "it is restarted";
}

void Operators::back_up() {
  const Member* member = somebody();
  if (!member) return;
  Backup backup{member->number, member->disk->copy(), {}};
  for (ShardNumber shard = 0; shard < shard_count_; ++shard)
    backup.ends.push_back(member->journal->shard_end(shard));
  if (mutation_ == Mutation::torn_backup && backup_)
    backup.disk = torn(*backup_->disk, *backup.disk);
  backup_ = std::move(backup);
}

// Who has gone hears of it, and ends, also if it was down and comes back; or it never does.
void Operators::see_off() {
  for (auto& member : members_) {
    const auto has_gone = [&](const Member& asked) {
      return place_at(asked.standing, member->number).role == Role::gone;
    };
    if (member->has_left) continue;
    const bool comes_back = member->node || member->lives % 2 == 0;
    const auto knows = [&](const auto& other) { return !other->has_left && has_gone(*other); };
    const bool all_know = std::any_of(members_.begin(), members_.end(), knows) &&
                          std::all_of(members_.begin(), members_.end(), [&](const auto& other) {
                            return other == member || other->has_left || has_gone(*other);
                          });
    if (!has_gone(*member) && (comes_back || !all_know)) continue;
    trace_.note("gone", {member->number},
                [&] { return "OPERATOR: " + name_of(*member) + " has left"; });
    if (member->node) hands_.stop(*member);
    member->has_left = true;
    member->right_disk = {};
  }
}

}  // namespace usher::sim
