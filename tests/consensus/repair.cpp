#include "tests/consensus/repair.hpp"

#include <algorithm>

#include "actors/runtime/placement/members.hpp"

namespace usher::consensus::sim {
namespace {

NextChange next_step(Node& leader, GroupNr group, const std::vector<ReplicaId>& wanted) {
  leader.in.tell_progress(group);
  leader.turn();
  Progress progress{.group = group, .peers = {}};
  for (const auto& [id, peer] : leader.replica[group]->progress) progress.peers.push_back(peer);
  Replicas replicas;
  for (const ReplicaId id : wanted) replicas.push_back({.id = id});
  return next_change(progress, replicas, leader.replica[group]->id);
}

}  // namespace

Repair::Repair(Fleet& fleet, const Placement& wanted, int moves_at_once)
    : fleet_(fleet), moves_at_once_(moves_at_once) {
  for (GroupNr group = 0; group < fleet.plan.groups; ++group) {
    Job job{.group = group};
    for (const int nr : wanted[group]) {
      if (const auto& there = fleet.node(nr).replica[group])
        job.wanted.push_back(there->id);
      else
        job.targets.push_back(nr);
    }
    if (!job.targets.empty()) waiting_.push_back(std::move(job));
  }
}

void Repair::look() {
  running_.remove_if([&](const Job& job) { return try_to_end(job); });
  for (auto next = waiting_.begin(); next != waiting_.end();)
    if (const auto job = next++; try_to_begin(*job)) running_.splice(running_.end(), waiting_, job);
}

bool Repair::try_to_begin(Job& job) {
  const auto is_busy = [&](int nr) { return coming_[nr] >= moves_at_once_; };
  if (std::any_of(job.targets.begin(), job.targets.end(), is_busy)) return false;
  for (const int nr : job.targets) {
    job.wanted.push_back(fleet_.new_replica(job.group, nr));
    fleet_.node(nr).open(job.group, job.wanted.back());
    ++coming_[nr];
    ++moves_;
  }
  return true;
}

// A change that is asked for while the last one is under way is refused, and asked for again.
bool Repair::try_to_end(const Job& job) {
  Node* leader = fleet_.leader_of(job.group);
  if (!leader) return false;
  const NextChange next = next_step(*leader, job.group, job.wanted);
  if (next.change) leader->change(job.group, next.change->kind, next.change->replica);
  if (next.is_done)
    for (const int nr : job.targets) --coming_[nr];
  return next.is_done;
}

}  // namespace usher::consensus::sim
