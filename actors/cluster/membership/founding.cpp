#include "actors/cluster/membership/founding.hpp"

#include <algorithm>
#include <format>
#include <tuple>
#include <utility>

#include "actors/cluster/membership/migration.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

constexpr NodeNumber first_node = 1;

bool has(const Standing& member, NodeNumber node, StoreId store) {
  return store_at(member, node) == store;
}

const Placement* word_on(const Standing& member, NodeNumber node) {
  const auto found = std::find_if(member.places.begin(), member.places.end(),
                                  [&](const Placement& one) { return one.node == node; });
  return found == member.places.end() ? nullptr : &*found;
}

std::tuple<std::uint32_t, Role, StoreId> rank(const Placement& word) {
  return {word.count, word.role, word.store};
}

// With what the other one knows, if it is of the same cluster.
Standing together(Standing member, const Standing& theirs) {
  if (theirs.phase != Phase::founded || theirs.stores != member.stores) return member;
  member.version = std::max(member.version, theirs.version);
  if (member.layout.revision > 0 || theirs.layout.revision > 0)
    return with_committed(std::move(member), theirs);
  member.layout.replicas = std::max(member.layout.replicas, theirs.layout.replicas);
  merge_ballot_records(member, theirs);
  return member;
}

// A new disk, which nothing was ever written to, and which was given a place.
bool may_join(NodeNumber self, const Standing& own, const Standing& theirs) {
  const Placement* place = word_on(theirs, self);
  return own.phase == Phase::unfounded && own.contents.empty() && theirs.phase == Phase::founded &&
         place && place->store == own.store;
}

bool is_removed(const Standing& member, NodeNumber node, StoreId store) {
  const Placement* place = word_on(member, node);
  return place && place->role == Role::gone && place->store == store;
}

std::string another_store(NodeNumber node) {
  return std::format(
      "the store of node {0} is not the one that the cluster knows: its disk was lost, replaced or "
      "restored, or it uses the wrong data directory. If the data is lost, start that node with an "
      "empty data directory and run `usher cluster replace {0}`",
      node);
}

std::string two_clusters(NodeNumber one, NodeNumber other) {
  return name_of(one) + " and " + name_of(other) +
         " belong to two clusters with the same name: one was forced or bootstrapped without the "
         "other, and both may sell the same tickets. Stop the nodes of the cluster you want to "
         "discard; they can rejoin with empty data directories";
}

std::string copied(NodeNumber one, NodeNumber other) {
  return name_of(one) + " and " + name_of(other) +
         " have the same store ID: a data directory was copied. Restore a backup on each node "
         "instead";
}

bool is_quorum_of_all_targets(const Standing& cluster, const std::vector<bool>& nodes) {
  if (!cluster.layout.is_placed()) return false;
  ReplicaSet available;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    available.set(node, nodes[node - 1u] && counts(cluster, node));
  const ReplicaMap& targets = cluster.layout.targets;
  return std::all_of(targets.begin(), targets.end(), [&](ReplicaSet target) {
    return 2 * (target & available).count() > target.count();
  });
}

}  // namespace

Placement place_at(const Standing& member, NodeNumber node) {
  if (const Placement* place = word_on(member, node)) return *place;
  Placement first;
  first.node = node;
  if (node > 0 && node <= member.stores.size()) first.store = member.stores[node - 1u];
  return first;
}

StoreId store_at(const Standing& member, NodeNumber node) {
  const Placement place = place_at(member, node);
  return place.role == Role::gone ? 0 : place.store;
}

bool stays(const Standing& member, NodeNumber node) {
  const Placement place = place_at(member, node);
  return place.store != 0 && has_vote(place.role);
}

bool counts(const Standing& member, NodeNumber node) {
  return stays(member, node) && !place_at(member, node).is_joining;
}

bool is_majority(const Standing& cluster, const std::vector<bool>& nodes, NodeNumber but_for) {
  // Who is among them counts for, and who is not counts against it.
  int of_those_who_stay = 0, of_those_who_leave = 0;
  int leaving = 0, joining = 0, joining_here = 0;
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (store_at(cluster, node) == 0 || node == but_for) continue;
    const Placement place = place_at(cluster, node);
    if (place.role == Role::learner) continue;
    const bool is_there = nodes[node - 1u];
    if (place.is_joining) {
      ++joining;
      joining_here += is_there ? 1 : 0;
      continue;
    }
    const bool is_leaving = !stays(cluster, node);
    leaving += is_leaving ? 1 : 0;
    (is_leaving ? of_those_who_leave : of_those_who_stay) += is_there ? 1 : -1;
  }
  if (of_those_who_stay > 0 || is_quorum_of_all_targets(cluster, nodes)) return true;
  if (of_those_who_stay < 0) return false;
  return leaving > 0 ? of_those_who_leave > 0 : joining == 1 && joining_here == 1;
}

NodeNumber node_of_store(const Standing& member, StoreId store) {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (store != 0 && store_at(member, node) == store) return node;
  return 0;
}

void merge_place(std::vector<Placement>& places, const Placement& one) {
  const auto place =
      std::lower_bound(places.begin(), places.end(), one.node,
                       [](const Placement& each, NodeNumber node) { return each.node < node; });
  if (place == places.end() || place->node != one.node) return void(places.insert(place, one));
  // Who has gone has ended, whatever was said of him meanwhile.
  const bool has_gone =
      place->store == one.store && (place->role == Role::gone || one.role == Role::gone);
  if (rank(*place) < rank(one)) *place = one;
  if (has_gone) place->role = Role::gone, place->is_joining = false;
  if (rank(*place) != rank(one)) return;
  place->let_go_by |= one.let_go_by;
  if (place->address.empty()) place->address = one.address;
}

Standing with_word(Standing member, Placement word) {
  word.count = std::max(member.ballot, 1u);
  for (const Placement& place : member.places) word.count = std::max(word.count, place.count + 1);
  merge_place(member.places, word);
  return member;
}

Standing with_word(Standing member, WantedHomes homes) {
  member.leads = {member.ballot, std::move(homes)};
  return member;
}

Standing with_address(Standing member, NodeNumber node, const std::string& address) {
  Placement known = place_at(member, node);
  if (known.address.empty()) known.address = address;
  merge_place(member.places, known);
  return member;
}

Standing with_new_address(Standing member, NodeNumber node, const std::string& address) {
  merge_place(member.places, place_at(member, node));
  for (Placement& place : member.places)
    if (place.node == node) place.address = address;
  return member;
}

Standing with_committed(Standing member, const Standing& committed) {
  if (committed.layout.revision <= member.layout.revision) return member;
  member.version = std::max(member.version, committed.version);
  member.leads = committed.leads;
  member.layout = committed.layout;
  // Addresses change outside the log, so the revision may have older ones.
  for (const Placement& known : std::exchange(member.places, committed.places))
    if (!known.address.empty() && store_at(member, known.node) == known.store)
      member = with_new_address(std::move(member), known.node, known.address);
  return member;
}

std::string name_of(NodeNumber node) { return std::format("node {}", node); }

std::string words_for_removed(NodeNumber node) {
  return name_of(node) +
         " was removed from its cluster, and its data directory cannot be reused. To rejoin, start "
         "it with an empty data directory and cluster.join, then run `usher cluster add`";
}

Founding::Founding(NodeNumber self, NodeNumber nodes, Standing own)
    : self_(self), nodes_(nodes), own_(std::move(own)), heard_(nodes) {
  INVARIANT(self >= first_node && self <= nodes_max && own_.store != 0);
  INVARIANT(own_.phase == Phase::unfounded || own_.stores.size() == nodes);
}

std::optional<std::string> Founding::refusal(NodeNumber node, const Standing& theirs) const {
  if (is_founded() && theirs.phase == Phase::founded && theirs.stores != own_.stores)
    return two_clusters(std::min(self_, node), std::max(self_, node));
  if (is_founded() && place_at(together(own_, theirs), node).store == 0)
    return name_of(node) + " is not a member of this cluster";
  if (is_founded())
    if (const auto all = together(own_, theirs); !has(all, node, theirs.store))
      return place_at(all, node).role == Role::gone ? words_for_removed(node) : another_store(node);
  if (theirs.phase == Phase::founded) {
    if (const auto all = together(theirs, own_); !has(all, self_, own_.store))
      return place_at(all, self_).role == Role::gone ? words_for_removed(self_)
                                                     : another_store(self_);
    if (may_join(self_, own_, theirs)) return std::nullopt;
    // It was founded when all held its list on their disks. (The other way round nothing follows:
    // what they said of their own may be older than the founding.)
    if (own_.stores != theirs.stores)
      return "the data directory of " + name_of(self_) +
             " is an old copy from before the cluster was bootstrapped";
  }
  if (theirs.store == own_.store) return copied(std::min(self_, node), std::max(self_, node));
  for (std::size_t i = 0; i < heard_.size(); ++i) {
    const auto other = static_cast<NodeNumber>(i + 1);
    if (other != node && heard_[i] && heard_[i]->store == theirs.store)
      return copied(std::min(other, node), std::max(other, node));
  }
  const bool is_founding = own_.phase != Phase::founded && theirs.phase != Phase::founded;
  if (is_founding && theirs.contents != own_.contents)
    return name_of(std::min(self_, node)) + " and " + name_of(std::max(self_, node)) +
           " do not hold the same data and cannot bootstrap a cluster: start all nodes with empty "
           "data directories, or restore the same backup on each";
  return std::nullopt;
}

void Founding::hear(NodeNumber node, Standing theirs) {
  if (node > heard_.size()) heard_.resize(node);
  heard_[node - 1u] = std::move(theirs);
}

void Founding::lose(NodeNumber node) {
  if (node <= heard_.size()) heard_[node - 1u].reset();
}

bool Founding::is_member(NodeNumber node) const {
  if (!is_founded() || node > heard_.size()) return false;
  const auto& theirs = heard_[node - 1u];
  return theirs && theirs->phase == Phase::founded && theirs->stores == own_.stores;
}

std::optional<Standing> Founding::next() const {
  if (is_founded()) return next_of_founded();
  for (const auto& theirs : heard_)
    if (theirs && may_join(self_, own_, *theirs)) {
      Standing joined = *theirs;
      joined.store = own_.store;
      joined.contents = own_.contents;
      return joined;
    }
  for (const auto& theirs : heard_)
    if (own_.phase == Phase::offered && theirs && theirs->phase == Phase::founded &&
        theirs->stores == own_.stores)
      return Standing{own_.store, Phase::founded, own_.stores, own_.contents, {}};
  if (self_ == first_node) return next_of_first();
  // The first node's newest offer, if it is for this store.
  const auto& offer = heard_[first_node - 1];
  if (!offer || offer->phase != Phase::offered || offer->stores == own_.stores ||
      self_ > offer->stores.size() || offer->stores[self_ - 1u] != own_.store)
    return std::nullopt;
  return Standing{own_.store, Phase::offered, offer->stores, own_.contents, {}};
}

std::optional<Standing> Founding::next_of_founded() const {
  Standing all = own_;
  for (const auto& theirs : heard_)
    if (theirs) all = together(std::move(all), *theirs);
  if (all.layout.revision == 0) finish_ballot_removals(all);
  return all == own_ ? std::nullopt : std::optional{std::move(all)};
}

std::optional<Standing> Founding::farewell(const Standing& theirs) const {
  if (!is_founded() || is_removed(own_, self_, own_.store)) return std::nullopt;
  Standing all = together(own_, theirs);
  return is_removed(all, self_, own_.store) ? std::optional{std::move(all)} : std::nullopt;
}

std::optional<Standing> Founding::next_of_first() const {
  std::vector<StoreId> stores{own_.store};
  bool all_hold_it = true;
  for (std::size_t i = 1; i < nodes_; ++i) {
    const auto& theirs = heard_[i];
    if (!theirs || theirs->phase == Phase::founded) return std::nullopt;
    stores.push_back(theirs->store);
    all_hold_it = all_hold_it && theirs->phase == Phase::offered && theirs->stores == own_.stores;
  }
  if (own_.phase == Phase::unfounded || own_.stores != stores)
    return Standing{own_.store, Phase::offered, std::move(stores), own_.contents, {}};
  if (all_hold_it) return Standing{own_.store, Phase::founded, own_.stores, own_.contents, {}};
  return std::nullopt;
}

}  // namespace usher
