// Who belongs to a cluster. Operators remove nodes, asking any node for it, and a disk is lost
// meanwhile; where there are zones, nodes give up votes and ask for them. Every node goes by what
// it has heard so far, and all hear late. The rules are the product's: what is said (node_changes),
// what all make of it (founding), how a shard's members follow (members), and who has gone
// (migration). The metadata log is left out, so changes may overlap in more ways than it allows.
// Raft is a few lines, of one shard whose log has changes of its members alone; what it sends comes
// behind the words that its sender knew.
//
// Checked after every step:
//   a majority of the shard's voters is there, and one of them leads or can be elected;
//   somebody is there who stays;
// and from everywhere the cluster gets whole, if operators only replace the lost disk: who leaves
// has gone, and all others are there and vote, as far as the zones want it.
#include <doctest/doctest.h>

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/cluster/membership/node_changes.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "actors/cluster/membership/zones.hpp"
#include "tests/models/explorer.hpp"

namespace members_test {

using namespace usher;
using namespace usher::models;

namespace {

enum class Mutant : std::uint8_t {
  none,
  keeps_nobody,     // when all were told to leave, all go
  lets_go_early,    // of who leaves, when that is in the log, and not known to be committed
  lets_go_blind,    // as soon as it hears that somebody leaves
  spares_anybody,   // takes lost voters for live ones when it takes another one's vote away
  forgets_leavers,  // when it counts whether most are there
  keeps_the_first,  // when all were told to leave, also if that one is long dead
};

struct Plan {
  std::size_t nodes = 3;
  int removals = 2, losses = 1;
  Mutant mutant = Mutant::none;
  std::string_view zones = {};  // a letter for each node
};

constexpr std::size_t nodes_at_most = 4;
constexpr std::size_t entries_max = 7;  // that a node may lag behind, also while it is no member

// ---- what a node has heard of the places, in some bits for each of them

using Words = std::uint64_t;
constexpr unsigned place_bits = 12;

// A lost disk is replaced by another store.
StoreId store_id(std::size_t node, bool is_second) {
  return is_second ? StoreId{node + 1} << (node_bits + 1u) : node + 1;
}

NodeNumber number_of(std::size_t node) { return static_cast<NodeNumber>(node + 1); }

Role role_in(Words words, std::size_t node) {
  return static_cast<Role>(words >> (place_bits * node + 3) & 7u);
}

Standing standing_of(Words words, const Plan& plan) {
  Standing standing{1, Phase::founded, {}, {}};
  for (std::size_t node = 0; node < plan.nodes; ++node) {
    standing.stores.push_back(store_id(node, false));
    const Words bits = words >> (place_bits * node);
    if ((bits & 7u) == 0 && plan.zones.empty()) continue;  // nothing was said of it
    Placement word;
    word.node = number_of(node);
    word.count = bits & 7u;
    word.role = role_in(words, node);
    word.store = store_id(node, (bits >> 6 & 1u) != 0);
    word.let_go_by = static_cast<std::uint16_t>(bits >> 7 & 15u);
    word.is_joining = (bits >> 11 & 1u) != 0;
    if (!plan.zones.empty()) word.zone = plan.zones[node];
    standing.places.push_back(word);
  }
  return standing;
}

Words words_of(const Standing& standing) {
  Words words = 0;
  for (const Placement& word : standing.places) {
    REQUIRE(word.count < 8);
    const bool is_second = word.store != word.node;
    words |= (Words{word.count} | static_cast<Words>(word.role) << 3 | Words{is_second} << 6 |
              Words{word.let_go_by} << 7 | Words{word.is_joining} << 11)
             << (place_bits * (word.node - 1u));
  }
  return words;
}

// ---- the nodes, and the log of their shard

// Of replicas: a bit for each node, and behind these one for each with its second store.
using Mask = std::uint8_t;

constexpr Mask bit_of(std::size_t node, bool is_second) {
  return static_cast<Mask>(1u << (node + (is_second ? nodes_at_most : 0)));
}
ReplicaId id_of(std::size_t bit) {
  const std::size_t node = bit % nodes_at_most;
  return bit < nodes_at_most ? number_of(node) : replica_of(number_of(node), store_id(node, true));
}
Mask mask_of(const std::vector<ReplicaId>& replicas) {
  Mask mask = 0;
  for (const ReplicaId id : replicas) mask |= bit_of(node_of(id) - 1u, id > nodes_at_most);
  return mask;
}
std::vector<ReplicaId> ids_of(Mask mask) {
  std::vector<ReplicaId> ids;
  for (std::size_t bit = 0; bit < 2 * nodes_at_most; ++bit)
    if ((mask >> bit & 1u) != 0) ids.push_back(id_of(bit));
  return ids;
}
bool is_majority(Mask some, Mask voters) {
  return 2 * std::popcount(static_cast<Mask>(some & voters)) > std::popcount(voters);
}

enum class Disk : std::uint8_t { first, lost, second };

// The members from an entry on.
struct Entry {
  Mask voters = 0, learners = 0;
};

struct World {
  std::array<Words, nodes_at_most> words{};
  std::array<Entry, entries_max> log{};
  // How many entries a node has, and of how many it knows that they are committed.
  std::array<std::uint8_t, nodes_at_most> has{}, knows{};
  std::array<Disk, nodes_at_most> disk{};
  std::uint8_t entries = 1, committed = 1;
  std::uint8_t leader = 0;  // its number; 0: nobody
  std::uint8_t gone = 0;    // a bit for each node that has ended for good
  std::uint8_t removals = 0, losses = 0;
};

// What the product says to a question, which is asked again and again.
using Question = std::array<std::uint64_t, 2>;
struct HashOfQuestion {
  std::size_t operator()(const Question& question) const {
    constexpr std::uint64_t odd = 0x9e3779b97f4a7c15;
    return ((question[0] * odd) ^ question[1]) * odd >> 16;
  }
};
template <class Answer>
class Asked {
 public:
  template <class Ask>
  Answer once(const Question& question, const Ask& ask) {
    const auto known = answers_.find(question);
    return known != answers_.end() ? known->second
                                   : answers_.emplace(question, ask()).first->second;
  }

 private:
  std::unordered_map<Question, Answer, HashOfQuestion> answers_;
};

class Members {
 public:
  using State = World;

  explicit Members(const Plan& plan) : plan_(plan) {}

  [[nodiscard]] World first() const {
    World world;
    for (std::size_t node = 0; node < plan_.nodes; ++node) {
      world.log[0].voters |= bit_of(node, false);
      world.has[node] = world.knows[node] = 1;
    }
    world.leader = 1;
    return world;
  }

  void each_step(const World& from, const Visit<World>& visit) const {
    for (std::size_t node = 0; node < plan_.nodes; ++node) {
      if (from.disk[node] == Disk::lost) replace(from, node, visit);
      if (!is_up(from, node)) continue;
      for (std::size_t other = 0; other < plan_.nodes; ++other) {
        if (other == node || !is_up(from, other)) continue;
        World world = from;
        if (!hear(world, node, from.words[other])) continue;
        let_go(world, node);
        visit(world, {"# hears #", number_of(node), number_of(other)});
      }
      if (!plan_.zones.empty()) speak_for_itself(from, node, visit);
      if (from.removals < plan_.removals) remove(from, node, visit);
      if (from.losses < plan_.losses) lose(from, node, visit);
      elect(from, node, visit);
    }
    if (from.leader != 0) lead(from, from.leader - 1u, visit);
  }

  std::string wrong(World& now) const {
    const Mask voters = now.log[now.committed - 1u].voters;
    if (!is_majority(up(now), voters)) return "too few of the shard's voters are left";
    bool can_go_on = now.leader != 0;
    for (std::size_t node = 0; node < plan_.nodes; ++node)
      can_go_on = can_go_on || can_be_elected(now, node);
    if (!can_go_on) return "most voters are there, and none of them can be elected";
    return (stay(now) & up(now)) != 0 ? "" : "nobody stays who is there";
  }

  [[nodiscard]] bool is_done(const World& now) const {
    const Words words = all_words(now);
    Mask learners = 0;
    for (std::size_t node = 0; node < plan_.nodes; ++node) {
      if (role_in(words, node) == Role::leaving) return false;
      if (role_in(words, node) == Role::learner) learners |= replica_at(now, node);
    }
    const Entry& members = now.log[now.committed - 1u];
    if (members.learners != learners || members.voters != stay(now)) return false;
    return ((members.voters | learners) & ~up(now)) == 0 && are_zones_right(words);
  }

  // What all know that are there is forgotten, and so is what nobody will hear.
  [[nodiscard]] World alike(const World& from) const {
    World world = from;
    std::uint8_t known = from.committed;
    for (std::size_t node = 0; node < plan_.nodes; ++node) {
      if (!is_up(from, node)) world.words[node] = world.has[node] = world.knows[node] = 0;
      if (world.knows[node] != 0) known = std::min(known, world.knows[node]);
    }
    const auto old = static_cast<std::uint8_t>(known - 1);
    world.log = {};
    std::copy(from.log.begin() + old, from.log.begin() + from.entries, world.log.begin());
    for (std::size_t node = 0; node < plan_.nodes; ++node) {
      if (world.has[node] != 0) world.has[node] -= old;
      if (world.knows[node] != 0) world.knows[node] -= old;
    }
    world.entries -= old;
    world.committed -= old;
    return world;
  }

 private:
  // ---- who is there

  [[nodiscard]] bool is_up(const World& world, std::size_t node) const {
    return node < plan_.nodes && world.disk[node] != Disk::lost && (world.gone >> node & 1u) == 0;
  }
  static Mask replica_at(const World& world, std::size_t node) {
    return bit_of(node, world.disk[node] == Disk::second);
  }
  [[nodiscard]] Mask up(const World& world) const {
    Mask mask = 0;
    for (std::size_t node = 0; node < plan_.nodes; ++node)
      if (is_up(world, node)) mask |= replica_at(world, node);
    return mask;
  }

  // What they will agree on when they have heard each other.
  [[nodiscard]] Words all_words(const World& world) const {
    Words all = 0;
    for (std::size_t node = 0; node < plan_.nodes; ++node)
      if (is_up(world, node)) all = together(all, world.words[node]);
    return all;
  }
  // The replicas that are to vote in the end.
  [[nodiscard]] Mask stay(const World& world) const {
    const Words words = all_words(world);
    return stay_.once({words, 0}, [&] {
      std::vector<ReplicaId> ids;
      for (const Replica& replica : replicas_of(standing_of(words, plan_)))
        if (replica.has_vote()) ids.push_back(replica.id);
      return mask_of(ids);
    });
  }

  // Where three are left, each can be done without.
  [[nodiscard]] bool are_zones_right(Words words) const {
    std::set<char> left;
    for (std::size_t node = 0; node < plan_.zones.size(); ++node)
      if (role_in(words, node) != Role::gone) left.insert(plan_.zones[node]);
    return left.size() < 3 || vital_zones(standing_of(words, plan_)).empty();
  }

  // ---- words

  [[nodiscard]] Words together(Words own, Words theirs) const {
    return together_.once({own, theirs}, [&] {
      if (plan_.mutant == Mutant::keeps_nobody)
        if (const auto all = all_leave(own, theirs)) return *all;
      Founding founding{1, static_cast<NodeNumber>(plan_.nodes), standing_of(own, plan_)};
      founding.hear(2, standing_of(theirs, plan_));
      while (auto next = founding.next()) founding.stored(*std::move(next));
      return words_of(founding.own());
    });
  }
  // Of whoever is to leave by one of them, if that is everybody.
  [[nodiscard]] std::optional<Words> all_leave(Words own, Words theirs) const {
    const Standing one = standing_of(own, plan_), other = standing_of(theirs, plan_);
    Standing all = one;
    all.places.clear();
    for (std::size_t node = 0; node < plan_.nodes; ++node) {
      if (stays(one, number_of(node)) && stays(other, number_of(node))) return std::nullopt;
      all.places.push_back(place_at(stays(one, number_of(node)) ? other : one, number_of(node)));
      all.places.back().role = Role::gone;
    }
    return words_of(all);
  }

  // False: it is no news. Who hears that it has gone ends.
  bool hear(World& world, std::size_t node, Words theirs) const {
    Words& own = world.words[node];
    const Words now = together(own, theirs);
    if (now == own) return false;
    own = now;
    if (role_in(now, node) == Role::gone) {
      world.gone |= static_cast<std::uint8_t>(1u << node);
      if (world.leader == number_of(node)) world.leader = 0;
    }
    return true;
  }

  // As soon as it can.
  void let_go(World& world, std::size_t node) const {
    const bool is_early = plan_.mutant == Mutant::lets_go_early;
    const std::uint8_t applied = is_early ? world.has[node] : world.knows[node];
    if (applied == 0 || !is_up(world, node)) return;
    const Mask voters =
        plan_.mutant == Mutant::lets_go_blind ? Mask{0} : world.log[applied - 1u].voters;
    const Words words = let_go_.once({world.words[node], node << 8 | voters}, [&] {
      Standing standing = standing_of(world.words[node], plan_);
      if (!has_vote(role_in(world.words[node], node))) return world.words[node];
      const Replicas replicas = replicas_of(standing);
      for (Placement& place : standing.places)
        if (place.role == Role::leaving && (voters & mask_of({replicas[place.node - 1u].id})) == 0)
          place.let_go_by = static_cast<std::uint16_t>(place.let_go_by | 1u << node);
      return words_of(standing);
    });
    hear(world, node, words);
  }

  // ---- operators

  using What = NodeChange::What;
  // With zones, changes are ordered: a node may lack an earlier one, but its own is later.
  [[nodiscard]] std::uint32_t next_ballot(const World& world) const {
    std::uint32_t most = 0;
    for (const Words words : world.words)
      for (std::size_t node = 0; node < plan_.nodes; ++node)
        most = std::max<std::uint32_t>(most, words >> (place_bits * node) & 7u);
    return most + 1;
  }

  // By that node. nullopt: it refuses, or knows it already.
  [[nodiscard]] std::optional<Words> say(const World& world, std::size_t at, What what,
                                         std::size_t node) const {
    const std::uint8_t known = world.leader == 0 ? 0 : world.knows[world.leader - 1u];
    const Mask voters = known == 0 ? Mask{0} : world.log[known - 1u].voters;
    std::uint64_t question = static_cast<std::uint64_t>(what) << 32 | at << 24 | node << 20 |
                             Words{up(world)} << 8 | voters;
    for (std::size_t each = 0; each < plan_.nodes; ++each)
      if (world.disk[each] == Disk::lost) question |= std::uint64_t{1} << (16 + each);
    const std::uint32_t ballot = plan_.zones.empty() ? 0 : next_ballot(world);
    question |= std::uint64_t{ballot} << 40;
    const Words now = said_.once({world.words[at], question}, [&] {
      Standing own = standing_of(world.words[at], plan_);
      own.ballot = ballot;
      std::vector<std::size_t> votes(nodes_max);
      NodesSeen seen{number_of(at),
                     std::vector<bool>(nodes_max),
                     std::vector<std::string>(nodes_max),
                     std::vector<StoreId>(nodes_max),
                     {}};
      for (std::size_t each = 0; each < plan_.nodes; ++each) {
        seen.are_connected[each] = is_up(world, each) && (plan_.mutant != Mutant::forgets_leavers ||
                                                          has_vote(role_in(world.words[at], each)));
        votes[each] = (voters & replica_at(world, each)) != 0 ? 1 : 0;
        if (world.disk[each] == Disk::lost) seen.returning[each] = store_id(each, true);
      }
      if (what == What::remove &&
          why_not_remove(own, number_of(node), votes, seen.are_connected[node]))
        return world.words[at];
      const bool has_joined =
          what == What::revote && place_at(own, seen.self).is_joining && votes[at] > 0;
      auto changed = change_nodes(own, {has_joined ? What::admit : what, number_of(node)}, seen);
      if (changed && plan_.zones.empty())  // these plans have no step that admits a node
        for (Placement& word : changed->standing.places) word.is_joining = false;
      if (changed && plan_.mutant == Mutant::keeps_the_first)
        for (Placement& word : changed->standing.places) word.count = 1 + (word.store != word.node);
      return changed ? words_of(changed->standing) : world.words[at];
    });
    return now == world.words[at] ? std::nullopt : std::optional{now};
  }

  // In how many shards a node votes is shown each second. By then all who are there have heard who
  // the members are.
  void remove(const World& from, std::size_t at, const Visit<World>& visit) const {
    for (std::size_t node = 0; node < plan_.nodes; ++node)
      if (is_up(from, node) && from.knows[node] != from.committed) return;
    for (std::size_t node = 0; node < plan_.nodes; ++node) {
      const auto words = say(from, at, What::remove, node);
      if (!words) continue;
      World world = from;
      ++world.removals;
      hear(world, at, *words);
      visit(world, {"# is told to remove #", number_of(at), number_of(node), false});
    }
  }

  // Whatever that is. As in the metadata log, it knows all earlier changes.
  void speak_for_itself(const World& from, std::size_t node, const Visit<World>& visit) const {
    if (from.words[node] != all_words(from)) return;
    const auto words = say(from, node, What::revote, node);
    if (!words) return;
    World world = from;
    hear(world, node, *words);
    visit(world, {"# speaks of its vote", number_of(node)});
  }

  void replace(const World& from, std::size_t node, const Visit<World>& visit) const {
    for (std::size_t at = 0; at < plan_.nodes; ++at) {
      if (!is_up(from, at)) continue;
      const auto words = say(from, at, What::replace, node);
      if (!words) continue;
      World world = from;
      hear(world, at, *words);
      world.disk[node] = Disk::second;
      world.words[node] = world.words[at];
      visit(world, {"# is told to replace #", number_of(at), number_of(node)});
    }
  }

  // A disk, for ever, if the shard could do without it by whatever members anybody knows, also when
  // what is proposed is committed: who removes one of three can't do without another one.
  void lose(const World& from, std::size_t node, const Visit<World>& visit) const {
    World world = from;
    ++world.losses;
    world.disk[node] = Disk::lost;
    Mask left = 0;  // also with who has gone: nobody was to need him any more
    for (std::size_t other = 0; other < plan_.nodes; ++other)
      if (world.disk[other] != Disk::lost) left |= replica_at(world, other);
    for (std::size_t entry = 0; entry < from.entries; ++entry)
      if (!is_majority(left, from.log[entry].voters)) return;
    if (world.leader == number_of(node)) world.leader = 0;
    world.words[node] = world.has[node] = world.knows[node] = 0;
    if ((stay(world) & up(world)) == 0) return;  // who stays alone can't be replaced
    visit(world, {"# loses its disk", number_of(node), 0, false});
  }

  // ---- the shard

  [[nodiscard]] bool can_be_elected(const World& world, std::size_t node) const {
    if (!is_up(world, node) || world.knows[node] == 0) return false;
    const Mask voters = world.log[world.knows[node] - 1u].voters;
    Mask votes = 0;
    for (std::size_t other = 0; other < plan_.nodes; ++other)
      if (is_up(world, other) && world.has[other] <= world.has[node])
        votes |= replica_at(world, other);
    return (voters & replica_at(world, node)) != 0 && is_majority(votes, voters);
  }

  // When nobody leads, or who does is to leave.
  void elect(const World& from, std::size_t node, const Visit<World>& visit) const {
    if (from.leader == number_of(node) || !can_be_elected(from, node)) return;
    if (from.leader != 0) {
      const Words known = from.words[from.leader - 1u];
      if (has_vote(role_in(known, from.leader - 1u)) || !has_vote(role_in(known, node)) ||
          from.has[node] < from.has[from.leader - 1u])
        return;
    }
    World world = from;
    world.leader = static_cast<std::uint8_t>(number_of(node));
    REQUIRE(from.has[node] >= from.committed);  // what raft promises
    world.entries = from.has[node];
    for (std::uint8_t& has : world.has) has = std::min(has, world.entries);
    commit(world, node);
    visit(world, {"# leads", number_of(node)});
  }

  void lead(const World& from, std::size_t leader, const Visit<World>& visit) const {
    const Entry& members = from.log[from.knows[leader] - 1u];
    for (std::size_t node = 0; node < plan_.nodes; ++node) {
      const bool is_member = ((members.voters | members.learners) & replica_at(from, node)) != 0;
      if (!is_up(from, node) || !is_member ||
          (from.has[node] == from.has[leader] && from.knows[node] >= from.knows[leader]))
        continue;
      World world = from;
      hear(world, node, from.words[leader]);
      if (is_up(world, node)) {
        world.has[node] = from.has[leader];
        world.knows[node] = from.knows[leader];
        let_go(world, node);
        hear(world, leader, world.words[node]);
        commit(world, leader);
      }
      visit(world, {"# sends its log to #", from.leader, number_of(node)});
    }
    if (from.has[leader] == from.knows[leader]) propose(from, leader, visit);
  }

  // What most of those have who vote until then.
  void commit(World& world, std::size_t leader) const {
    for (;;) {
      Mask have = 0;
      for (std::size_t node = 0; node < plan_.nodes; ++node)
        if (world.has[node] > world.knows[leader]) have |= replica_at(world, node);
      if (!is_majority(have, world.log[world.knows[leader] - 1u].voters)) break;
      world.committed = std::max(world.committed, ++world.knows[leader]);
    }
    let_go(world, leader);
  }

  void propose(const World& from, std::size_t leader, const Visit<World>& visit) const {
    const Entry& members = from.log[from.entries - 1u];
    Mask active = up(from), whole = 0;
    if (plan_.mutant == Mutant::spares_anybody) active = 0xff;
    for (std::size_t node = 0; node < plan_.nodes; ++node)
      if (from.has[node] == from.entries) whole |= replica_at(from, node);
    const std::uint64_t question = Words{replica_at(from, leader)} << 32 |
                                   Words{members.voters} << 24 | Words{members.learners} << 16 |
                                   Words{active} << 8 | whole;
    const Entry next = next_.once({from.words[leader], question}, [&] {
      constexpr consensus::Index end = 1'000;
      constexpr std::uint8_t replicated_to = 1;
      consensus::Progress progress;
      for (const bool is_learner : {false, true})
        for (const ReplicaId id : ids_of(is_learner ? members.learners : members.voters))
          progress.peers.push_back({id, (whole & mask_of({id})) != 0 ? end : 0, is_learner,
                                    replicated_to, (active & mask_of({id})) != 0});
      const auto change = next_change(progress, replicas_of(standing_of(from.words[leader], plan_)),
                                      ids_of(replica_at(from, leader)).front())
                              .change;
      return change ? Entry{mask_of(change->after.voters), mask_of(change->after.learners)}
                    : Entry{};
    });
    if (next.voters == 0) return;
    World world = from;
    if (from.entries == entries_max) return;  // somebody must hear of the others first
    world.log[world.entries++] = next;
    world.has[leader] = world.entries;
    commit(world, leader);
    visit(world, {"# proposes who the members are", from.leader});
  }

  const Plan plan_;
  mutable Asked<Words> together_;
  mutable Asked<Words> said_;
  mutable Asked<Words> let_go_;
  mutable Asked<Entry> next_;
  mutable Asked<Mask> stay_;
};

}  // namespace

TEST_CASE("whoever is removed while a disk is lost, the shop goes on, and gets whole again") {
  for (const Plan& plan :
       {Plan{.removals = 2}, Plan{.removals = 3, .losses = 0}, Plan{.nodes = 4, .removals = 1}}) {
    const Explored explored = explore(Members{plan});
    CHECK(explored.wrong == "");
    MESSAGE(plan.nodes << " nodes: " << explored.states << " states");
  }
}

TEST_CASE("whoever is removed or loses a disk while votes follow the zones, the shop goes on") {
  for (const Plan& plan : {Plan{.nodes = 4, .removals = 1, .losses = 0, .zones = "aabc"},
                           Plan{.nodes = 4, .removals = 0, .losses = 1, .zones = "aabc"}}) {
    const Explored explored = explore(Members{plan});
    CHECK(explored.wrong == "");
    MESSAGE(explored.states << " states");
  }
}

TEST_CASE("given a rule that is left out, then that is noticed") {
  for (const Plan& plan :
       {Plan{.nodes = 2, .losses = 0, .mutant = Mutant::keeps_nobody},
        Plan{.nodes = 4, .removals = 1, .mutant = Mutant::lets_go_early},
        Plan{.losses = 0, .mutant = Mutant::lets_go_blind}, Plan{.mutant = Mutant::spares_anybody},
        Plan{.mutant = Mutant::forgets_leavers},
        Plan{.removals = 3, .mutant = Mutant::keeps_the_first}}) {
    CAPTURE(static_cast<int>(plan.mutant));
    const Explored explored = explore(Members{plan});
    CHECK(explored.wrong != "");
    MESSAGE(explored.wrong);
  }
}

}  // namespace members_test
