// Deprecated: use proposal.hpp. Nodes hold ballots only below cluster version 12, where a lost node
// must be removed or replaced before the version can rise (docs/decisions/0027-membership.md).
//
// How nodes agree on what an operator says of one of them. A word that a single node has stored can
// be lost, and two who say something of one place at once may not know of each other. So the node
// that is asked holds a ballot, in the manner of Paxos, by what nodes tell each other anyway
// (founding.hpp):
//   1. It gives the ballot a number above all that it knows. Whoever hears of it writes that down
//      and tells so, and thereby all words that it knew before.
//   2. When most have done so, it knows every word that was ever answered. It decides what the
//      change comes to now (node_changes.hpp), and says that: the word has the ballot's number.
//   3. When most have written that down, and have heard of no later ballot, the operator is
//      answered. No later ballot can miss the word then.
// Whoever hears of a later ballot than his own begins again behind it.
//
// Until all nodes of a cluster speak link_version_of_ballots there is only the last part: most have
// stored what was answered.
//
// Pure: sessions, disk and time are its caller's.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <variant>

#include "actors/cluster/membership/founding.hpp"
#include "actors/cluster/membership/node_changes.hpp"
#include "actors/runtime/answers.hpp"
#include "base/ids.hpp"

namespace usher {

// Then the operator is told to repeat it.
inline constexpr DurationMs ballot_ms_max = 5'000;

class Ballot {
 public:
  // Times are of any clock that never goes back.
  Ballot(NodeChange change, std::int64_t now_ms)
      : change_(std::move(change)), due_ms_(now_ms + ballot_ms_max) {}

  [[nodiscard]] const NodeChange& change() const { return change_; }
  // Others may know of it, whatever the outcome is.
  [[nodiscard]] bool has_spoken() const { return has_spoken_; }

  struct Next {
    std::optional<Standing> keep;  // to be treated as Founding::next(); then ask again
    // It is over: of whom it was, or why not. `unavailable`: it would be wrong. Any other failure:
    // to be repeated, and after `unknown` it may hold.
    std::optional<Answered<NodeNumber>> outcome;
  };
  // To be called when Founding::next() has taken in what was heard, and now and then. Neither: it
  // waits for others.
  [[nodiscard]] Next next(const Founding& founding, const NodesSeen& seen, std::int64_t now_ms);

 private:
  [[nodiscard]] Next begin(Standing own, NodeNumber self, std::int64_t now_ms);

  NodeChange change_;
  std::int64_t due_ms_;
  std::uint32_t number_ = 0;                            // 0: it has none yet
  std::optional<std::variant<Placement, Leads>> word_;  // that was said by that number
  NodeNumber about_ = 0;                                // as Changed::node
  bool has_spoken_ = false;
  // Who is outvoted before waits until then. That differs from node to node, and grows, or two
  // would outvote each other for ever.
  std::int64_t again_ms_ = 0;
  DurationMs pause_ms_ = 100;
};

}  // namespace usher
