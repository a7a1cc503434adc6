#include "actors/cluster/membership/node_changes.hpp"

#include <algorithm>
#include <format>
#include <optional>
#include <utility>

#include "actors/cluster/membership/zones.hpp"

namespace usher {
namespace {

using Answer = std::expected<Changed, std::string>;

std::unexpected<std::string> no(std::string why) { return std::unexpected(std::move(why)); }

std::string words_for_leaving(NodeNumber node) {
  return name_of(node) + " is being removed: add it again after the removal has finished";
}

// The role that the zones want for that node; nullopt: the one it has, for now. A vote is given up
// only when it counts, and while nobody is missing whose place it may have to fill.
std::optional<Role> wanted_role(const Standing& own, NodeNumber node,
                                const std::vector<bool>& are_connected) {
  const auto voters = wanted_voters(own, are_connected);
  const bool is_wanted = std::binary_search(voters.begin(), voters.end(), node);
  if (is_wanted && place_at(own, node).role == Role::learner) return Role::member;
  if (is_wanted || !counts(own, node)) return std::nullopt;
  for (const NodeNumber voter : voters)
    if (!counts(own, voter) || !are_connected[voter - 1u]) return std::nullopt;
  return Role::learner;
}

// Without what was moved to nodes that have gone.
WantedHomes homes_of_nodes(const Standing& own) {
  WantedHomes homes = own.leads.homes;
  std::erase_if(homes.moved, [&](const auto& one) { return store_at(own, one.second) == 0; });
  return homes;
}

class Changer {
 public:
  Changer(const Standing& own, const NodesSeen& seen) : own_(own), seen_(seen) {}

  [[nodiscard]] Answer add(const std::string& address) const {
    const auto found = seen_.newcomers.find(address);
    for (const NodeNumber node : nodes()) {
      if (!is_at(node, address)) continue;
      const bool is_new = found != seen_.newcomers.end() && store_at(own_, node) != found->second;
      if (!is_new) return once_more(node);
      if (is_connected(node))
        return no(name_of(node) + " already uses that address and is connected");
      if (auto why = minority()) return no(*why);
      Placement word = with_new_disk(node, found->second);
      word.address = address;
      return said(std::move(word));
    }
    if (found == seen_.newcomers.end()) return no(nobody_at(address));
    if (auto why = minority()) return no(*why);
    const NodeNumber node = free_place();
    if (node == 0)
      return no(std::format("a cluster has at most {} nodes: remove one first", nodes_max));
    Placement word{.node = node, .store = found->second, .address = address};
    return said(as_newcomer(std::move(word)));
  }

  [[nodiscard]] Answer replace(NodeNumber node) const {
    if (auto why = nobody(node)) return no(*why);
    if (is_connected(node) && !is_first_store(node)) return once_more(node);
    if (is_connected(node))
      return no(name_of(node) + " is connected and has its data: there is nothing to replace");
    if (auto why = minority()) return no(*why);
    StoreId store = seen_.returning[node - 1u];
    // Who was not there from the first on has no number to knock with.
    for (const auto& [address, knocking] : seen_.newcomers)
      if (store == 0 && is_at(node, address)) store = knocking;
    if (const auto why = refusal_at(address_of(node)); store == 0 && why) return no(*why);
    if (store == 0)
      return no(
          name_of(node) +
          " has not asked to rejoin: start it with an empty data directory, then retry. If it "
          "runs already and has cluster.join, add a running node to that setting, such as " +
          address_of(seen_.self));
    if (store_at(own_, node) == store) return once_more(node);
    return said(with_new_disk(node, store));
  }

  [[nodiscard]] Answer set_role(NodeNumber node, Role role) const {
    Placement word = place_at(own_, node);
    if (word.role == Role::gone && role == Role::leaving) return Changed{node, own_};
    if (auto why = nobody(node)) return no(*why);
    if (word.role == role) return Changed{node, own_};
    if (word.role == Role::leaving) return no(words_for_leaving(node));
    if (word.is_joining && role == Role::drained)
      return no(name_of(node) + " is still joining and leads no shards");
    if (word.role == Role::learner && role != Role::leaving)
      return no(name_of(node) + " is a learner and leads no shards");
    if (auto why = minority()) return no(*why);
    if (role != Role::member)
      if (auto why = too_few_without(node, role)) return no(*why);
    word.role = role;
    word.let_go_by = 0;
    word.is_joining = false;
    return Changed{node, with_word(own_, std::move(word))};
  }

  [[nodiscard]] Answer replicate(std::uint8_t replicas) const {
    if (auto why = minority()) return no(*why);
    Changed changed{0, own_};
    changed.standing.layout.replicas = replicas;
    return changed;
  }

  [[nodiscard]] Answer admit(NodeNumber node) const {
    Placement word = place_at(own_, node);
    if (!word.is_joining) return Changed{node, own_};
    if (auto why = minority()) return no(*why);
    word.is_joining = false;
    return Changed{node, with_word(own_, std::move(word))};
  }

  [[nodiscard]] Answer locate(NodeNumber node, const std::string& zone) const {
    if (auto why = minority()) return no(*why);
    Placement word = place_at(own_, node);
    if (word.zone == zone || word.role == Role::leaving || word.role == Role::gone)
      return Changed{node, own_};
    word.zone = zone;
    return Changed{node, with_word(own_, std::move(word))};
  }

  [[nodiscard]] Answer revote(NodeNumber node) const {
    if (auto why = minority()) return no(*why);
    const auto role = wanted_role(own_, node, seen_.are_connected);
    if (!role) return Changed{node, own_};
    if (role == Role::learner)
      if (auto why = too_few_without(node, *role)) return no(*why);
    Placement word = place_at(own_, node);
    word.role = *role;
    word.is_joining = role == Role::member;
    return Changed{node, with_word(own_, std::move(word))};
  }

  [[nodiscard]] Answer move(ShardNumber shard, NodeNumber node) const {
    if (auto why = nobody(node)) return no(*why);
    if (!counts(own_, node) || place_at(own_, node).role != Role::member)
      return no(
          name_of(node) +
          " cannot lead shards in its current state (see `usher cluster status`): choose a member");
    if (!is_connected(node)) return no(name_of(node) + " is not connected");
    WantedHomes homes = own_.leads.homes;
    homes.moved[shard] = node;
    if (homes.moved.size() > WantedHomes::moved_max)
      return no(
          std::format("at most {} shards can be moved: undo another move, or reset all with `usher "
                      "cluster balance`",
                      WantedHomes::moved_max));
    return lead(std::move(homes), node);
  }

  [[nodiscard]] Answer unmove(ShardNumber shard) const {
    WantedHomes homes = own_.leads.homes;
    homes.moved.erase(shard);
    return lead(std::move(homes));
  }

  [[nodiscard]] Answer lead(WantedHomes homes, NodeNumber about = 0) const {
    if (auto why = minority()) return no(*why);
    if (homes == own_.leads.homes) return Changed{about, own_};
    return Changed{about, with_word(own_, std::move(homes))};
  }

 private:
  [[nodiscard]] std::vector<NodeNumber> nodes() const {
    std::vector<NodeNumber> nodes;
    for (NodeNumber node = 1; node <= nodes_max; ++node)
      if (store_at(own_, node) != 0) nodes.push_back(node);
    return nodes;
  }
  [[nodiscard]] bool is_connected(NodeNumber node) const { return seen_.are_connected[node - 1u]; }
  [[nodiscard]] const std::string& address_of(NodeNumber node) const {
    return seen_.addresses[node - 1u];
  }

  [[nodiscard]] bool is_first_store(NodeNumber node) const {
    return node <= own_.stores.size() && store_at(own_, node) == own_.stores[node - 1u];
  }
  // The settings go on naming the machine of a first node whose number another one has by now.
  [[nodiscard]] bool is_at(NodeNumber node, const std::string& address) const {
    const bool may_be_another =
        node <= own_.stores.size() && !is_first_store(node) && !is_connected(node);
    return address_of(node) == address ||
           (may_be_another && place_at(own_, node).address == address);
  }

  // Of a store that has its place already.
  [[nodiscard]] Answer once_more(NodeNumber node) const {
    if (place_at(own_, node).role == Role::leaving) return no(words_for_leaving(node));
    return Changed{node, own_};
  }

  [[nodiscard]] std::optional<std::string> nobody(NodeNumber node) const {
    if (node != 0 && node <= nodes_max && store_at(own_, node) != 0) return std::nullopt;
    std::string all;
    for (const NodeNumber each : nodes()) all += (all.empty() ? "" : ", ") + std::to_string(each);
    return std::format("there is no node {}: the nodes are {}", node, all);
  }

  [[nodiscard]] std::optional<std::string> minority() const {
    if (is_majority(own_, seen_.are_connected)) return std::nullopt;
    return "too few nodes are connected for a quorum: start the missing nodes. If their data is "
           "permanently lost, `usher cluster force` continues with this node's data";
  }

  // Who stays must be able to go on, and somebody has to lead.
  [[nodiscard]] std::optional<std::string> too_few_without(NodeNumber node, Role role) const {
    std::size_t stay = 0, here = 0, lead = 0;
    for (const NodeNumber other : nodes()) {
      const Role its = place_at(own_, other).role;
      if (other == node || !counts(own_, other)) continue;
      ++stay;
      here += is_connected(other) ? 1u : 0u;
      lead += its == Role::member ? 1u : 0u;
    }
    if (lead == 0)
      return "no node would be left to lead shards: run `usher cluster drain --undo` for another "
             "node, or add one";
    // With a placement, quorum_risk() checks each shard instead.
    if (role == Role::leaving && 2 * here <= stay && !own_.layout.is_placed())
      return std::format("without {} only {} of {} nodes would be connected, which is not a quorum",
                         name_of(node), here, stay);
    return std::nullopt;
  }

  [[nodiscard]] std::optional<std::string> refusal_at(const std::string& address) const {
    const auto found = seen_.refused.find(address);
    if (found == seen_.refused.end()) return std::nullopt;
    return address + " asked to join and was refused: " + found->second;
  }

  [[nodiscard]] std::string nobody_at(const std::string& address) const {
    if (auto why = refusal_at(address)) return *std::move(why);
    std::string others;
    for (const auto& [where, store] : seen_.newcomers)
      others += (others.empty() ? "" : ", ") + where;
    return "no join request from " + address +
           (others.empty()
                ? ": start that node with an empty data directory and cluster.join, then retry"
                : "; pending join requests: " + others);
  }

  // A number is used again only when there is no other.
  [[nodiscard]] NodeNumber free_place() const {
    NodeNumber left = 0;
    for (NodeNumber node = nodes_max; node > 0; --node) {
      if (store_at(own_, node) != 0) continue;
      const bool is_new = place_at(own_, node).store == 0;
      if (left == 0 || is_new || place_at(own_, left).store != 0) left = node;
    }
    return left;
  }

  [[nodiscard]] Placement with_new_disk(NodeNumber node, StoreId store) const {
    Placement word = place_at(own_, node);
    word.store = store;
    word.let_go_by = 0;
    if (word.role == Role::leaving) return as_newcomer(std::move(word));
    if (word.role != Role::learner) word.role = Role::member;
    return word;
  }

  // Nobody counts on it yet. Among zones, whether it is to vote shows when it has said where it is.
  [[nodiscard]] Placement as_newcomer(Placement word) const {
    word.role = has_zones(own_) ? Role::learner : Role::member;
    word.is_joining = word.role == Role::member;
    return word;
  }

  // Who comes later finds the others by what stands there.
  [[nodiscard]] Changed said(Placement word) const {
    const NodeNumber node = word.node;
    Standing now = with_word(own_, std::move(word));
    for (const NodeNumber each : nodes())
      if (!address_of(each).empty()) now = with_address(std::move(now), each, address_of(each));
    return {node, std::move(now)};
  }

  const Standing& own_;
  const NodesSeen& seen_;
};

}  // namespace

std::expected<Changed, std::string> change_nodes(const Standing& own, const NodeChange& change,
                                                 const NodesSeen& seen) {
  const Changer changer{own, seen};
  switch (change.what) {
    case NodeChange::What::add:
      return changer.add(change.address);
    case NodeChange::What::replace:
      return changer.replace(change.node);
    case NodeChange::What::drain:
      return changer.set_role(change.node, Role::drained);
    case NodeChange::What::undrain:
      return changer.set_role(change.node, Role::member);
    case NodeChange::What::remove:
      return changer.set_role(change.node, Role::leaving);
    case NodeChange::What::replicate:
      return changer.replicate(change.replicas);
    case NodeChange::What::admit:
      return changer.admit(change.node);
    case NodeChange::What::locate:
      return changer.locate(change.node, change.zone);
    case NodeChange::What::revote:
      return changer.revote(change.node);
    case NodeChange::What::balance:
      return changer.lead({.are_spread = true, .moved = {}});
    case NodeChange::What::unbalance:
      return changer.lead({});
    case NodeChange::What::move:
      return changer.move(change.shard, change.node);
    case NodeChange::What::forget:
      return changer.lead(homes_of_nodes(own));
    case NodeChange::What::unmove:
      return changer.unmove(change.shard);
  }
  return no("unknown membership change");
}

Standing forced(const Standing& own, NodeNumber self, const std::function<StoreId()>& draw) {
  Standing alone{.phase = Phase::founded, .stores = {}, .contents = {}, .version = own.version};
  alone.layout.replicas = own.layout.replicas;
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    const Placement was = place_at(own, node);
    if (was.store == 0) continue;
    const bool is_leaving = was.role == Role::leaving || was.role == Role::gone;
    const Role role = node == self ? Role::member : is_leaving ? Role::gone : Role::learner;
    const StoreId store = draw();
    alone.places.push_back({node, 1, role, store, was.address, 0, false, was.zone});
    if (node <= own.stores.size()) alone.stores.push_back(store);
    if (node == self) alone.store = store;
  }
  return alone;
}

}  // namespace usher
