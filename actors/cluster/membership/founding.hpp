// Founding: the first nodes of a cluster agree once, and for ever, on the stores that it consists
// of; so two clusters never come of one list of addresses, whatever crashes, and whoever comes with
// another store later is noticed.
//
// The first node of the list founds; the others never do. While it is in sessions with all of them
// it offers the list of their stores; each writes that down and says so; when all hold it, the
// first writes that the cluster is founded, and only then does anybody take part. Whoever holds the
// offer may take part as soon as any node of that list says that it is founded. A store that is not
// of a founded list, or has forgotten it, is refused.
//
// The list never changes. Later membership changes (node_changes.hpp) are stored beside it and
// gossiped with it. They are committed in shard 0 (metadata_log.hpp), and the highest revision
// wins. Each shard's own log decides its voters, so no data depends on when a node hears of a
// change.
//
// Who leaves has gone when all who stay have taken its votes away in every shard: before that one
// of them could need it to elect a leader.
//
// Likewise the version that all of them speak is written down and told: it grows when the last node
// was upgraded, and never falls. From then on what is written may be what only that version reads,
// and a node that speaks an older one is refused.
//
// A pure state machine: sessions, disk and time are its caller's. tests/models/founding_test.cpp
// goes through every order of messages and crashes of three nodes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/cluster/membership/layout.hpp"
#include "actors/runtime/roles.hpp"

namespace usher {

// Drawn when a data directory is first used in a cluster, and never again: an empty disk, or a
// restored backup, is another store. 0: none.
using StoreId = std::uint64_t;

enum class Phase : std::uint8_t {
  unfounded = 0,  // knows of no list
  offered = 1,    // holds a list that nobody has founded yet, as far as it knows
  founded = 2,    // for ever
};

// A node by the last word on it.
struct Placement {
  NodeNumber node = 0;
  // Greater than that of any word that was known when this was said; 0: nothing was since the
  // founding.
  std::uint32_t count = 0;
  Role role = Role::member;
  StoreId store = 0;
  std::string address;          // HOST:PORT; empty: the settings have it
  std::uint16_t let_go_by = 0;  // only 0.2.0 set it (migration.hpp)
  // It was added, and gets its data and its votes. Its cluster does not count on it yet: it may
  // never have them.
  bool is_joining = false;
  std::string zone = {};  // what it may be lost with (zones.hpp); empty: nobody knows
  bool operator==(const Placement&) const = default;
};

// The last word on who is to lead.
struct Leads {
  std::uint32_t count = 0;  // Standing::ballot at that time
  WantedHomes homes = {};
  auto operator<=>(const Leads&) const = default;
};

// How far a store is. But for `contents` that is what its disk knows, and what its node tells.
struct Standing {
  StoreId store = 0;
  Phase phase = Phase::unfounded;
  std::vector<StoreId> stores;  // by node, from the first on; empty while it is unfounded
  // Tells stores with other data apart; empty: nothing is in it. The nodes of an existing shop
  // begin with the same; it is not looked at any more once the cluster is founded.
  std::string contents;
  std::vector<Placement> places = {};  // of nodes of whom anything was said since, by node
  std::uint16_t version = 0;           // that all its nodes speak (greeting.hpp); 0: nobody knows
  std::uint32_t ballot = 0;            // only 0.2.0 raised it (migration.hpp)
  Leads leads = {};
  Layout layout = {};
  bool operator==(const Standing&) const = default;
};

// That node as it is now, also when nothing was said of it since the founding. Without a store:
// there never was such a node.
[[nodiscard]] Placement place_at(const Standing& member, NodeNumber node);
// Which store is that node's now; 0: there is no such node, or no longer.
[[nodiscard]] StoreId store_at(const Standing& member, NodeNumber node);
// It has a place, and was not told to leave.
[[nodiscard]] bool stays(const Standing& member, NodeNumber node);
// It stays, and takes part when most have to be there, or to agree.
[[nodiscard]] bool counts(const Standing& member, NodeNumber node);
// Whether these nodes, by number - 1, can decide for their cluster: more than half of those who
// stay; or just half of them, and more than half of those who leave, as these still know and vote.
// So any two such sets have a node in common, and who leaves can replace one of those who stay.
// A learner counts for nothing. Nor does who is joining, but where just half are there, nobody
// leaves and nobody else joins: it may have all its votes already, while the other half is lost.
// `but_for` does not count. Nodes that form a quorum of every shard's target also suffice.
[[nodiscard]] bool is_majority(const Standing& cluster, const std::vector<bool>& nodes,
                               NodeNumber but_for = 0);
// Whose store that is; 0: nobody's.
[[nodiscard]] NodeNumber node_of_store(const Standing& member, StoreId store);
// Inserts the record in node order. Of two records for one node, the later one is kept.
void merge_place(std::vector<Placement>& places, const Placement& one);
// With another word on that node, to be treated as Founding::next().
[[nodiscard]] Standing with_word(Standing member, Placement word);
// Likewise, on who is to lead.
[[nodiscard]] Standing with_word(Standing member, WantedHomes homes);
// With where that node is, unless it has an address already.
[[nodiscard]] Standing with_address(Standing member, NodeNumber node, const std::string& address);
// Overwrites a node's address. Needs no revision: each node is the authority on its own address.
[[nodiscard]] Standing with_new_address(Standing member, NodeNumber node,
                                        const std::string& address);
// Adopts a revision of the metadata log, unless `member` has that one or a later one.
[[nodiscard]] Standing with_committed(Standing member, const Standing& committed);
[[nodiscard]] std::string name_of(NodeNumber node);
// That it belongs to a node that was removed, in words for its operator.
[[nodiscard]] std::string words_for_removed(NodeNumber node);

class Founding {
 public:
  // `own` as the disk has it. `nodes`: how many first nodes there are; who came later knows it from
  // them.
  Founding(NodeNumber self, NodeNumber nodes, Standing own);

  [[nodiscard]] const Standing& own() const { return own_; }
  [[nodiscard]] bool is_founded() const { return own_.phase == Phase::founded; }

  // Why there must be no session with that node: a sentence that is true for both of them, and
  // names nodes by their numbers. nullopt: there may be one.
  [[nodiscard]] std::optional<std::string> refusal(NodeNumber node, const Standing& theirs) const;

  // A node said so in an open session, and was not refused. It counts until it says another thing
  // or its session ends.
  void hear(NodeNumber node, Standing theirs);
  void lose(NodeNumber node);
  // Whether that node is known to take part in the same cluster as this one.
  [[nodiscard]] bool is_member(NodeNumber node) const;

  // In a greeting that is refused there may still be the news that this node was removed. To be
  // treated as next().
  [[nodiscard]] std::optional<Standing> farewell(const Standing& theirs) const;

  // What has to be on the disk next. Then say stored(), tell it in all sessions, and ask again.
  [[nodiscard]] std::optional<Standing> next() const;
  void stored(Standing now) { own_ = std::move(now); }

 private:
  [[nodiscard]] std::optional<Standing> next_of_first() const;
  [[nodiscard]] std::optional<Standing> next_of_founded() const;

  NodeNumber self_;
  NodeNumber nodes_;
  Standing own_;
  std::vector<std::optional<Standing>> heard_;  // by node - 1
};

}  // namespace usher
