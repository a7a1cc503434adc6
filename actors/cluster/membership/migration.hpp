// Converts the membership of a cluster that has no metadata log yet. 0.2.0 agreed on changes by
// ballot and stored them only in each node's file `cluster`, so the files of a stopped cluster can
// differ. The nodes merge their records when they connect. The cluster version rises once all have,
// and the leader of shard 0 then commits the result as the first revision (revisions.hpp).
//
// These functions are pure, and apply only at revision 0.
#pragma once

#include "actors/cluster/membership/founding.hpp"

namespace usher {

// The result does not depend on the order in which peers are merged.
void merge_ballot_records(Standing& member, const Standing& theirs);

// Marks a leaving node as gone if all remaining nodes had confirmed its removal.
void finish_ballot_removals(Standing& member);

}  // namespace usher
