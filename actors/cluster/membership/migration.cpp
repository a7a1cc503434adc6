#include "actors/cluster/membership/migration.hpp"

#include <algorithm>

namespace usher {
namespace {

// Concurrent removals could leave no member. Then the node that was removed last stays, because the
// others may have been dead for long. The lowest number breaks a tie.
void keep_one_member(Standing& member) {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (counts(member, node)) return;
  Placement* last = nullptr;
  for (Placement& place : member.places)
    if (place.role == Role::leaving && (last == nullptr || place.count > last->count))
      last = &place;
  if (last == nullptr) return;
  ++last->count;
  last->role = Role::member;
  last->let_go_by = 0;
}

// Placement::let_go_by has a bit for each node that has confirmed, the lowest for node 1.
bool is_confirmed_by_all(const Standing& member, const Placement& leaving) {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (stays(member, node) && (leaving.let_go_by & (1U << (node - 1U))) == 0) return false;
  return true;
}

}  // namespace

void merge_ballot_records(Standing& member, const Standing& theirs) {
  for (const Placement& place : theirs.places) merge_place(member.places, place);
  member.ballot = std::max(member.ballot, theirs.ballot);
  member.leads = std::max(member.leads, theirs.leads);
}

void finish_ballot_removals(Standing& member) {
  keep_one_member(member);
  for (Placement& place : member.places)
    if (place.role == Role::leaving && is_confirmed_by_all(member, place)) place.role = Role::gone;
}

}  // namespace usher
