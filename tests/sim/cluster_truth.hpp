// What the nodes of a simulated cluster show. The first on which a record becomes visible tells
// what is true; all others must have the same.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tests/sim/cluster_parts.hpp"
#include "tests/sim/oracle.hpp"
#include "tests/sim/trace.hpp"

namespace usher::sim {

class ClusterTruth {
 public:
  ClusterTruth(Oracle& oracle, Trace& trace) : oracle_(oracle), trace_(trace) {}

  // What has become visible in its journal.
  void observe(Member& member);
  // What its feed was told.
  void check_feed(Member& member, const std::vector<FeedRecord>& batch);
  // Of each shard, all that the other one has before these ends.
  void check_has(const ClusterTruth& other, const std::vector<Offset>& ends) const;
  // In the end: its journal has every record, and its feed has told them.
  void check_has_all(const Member& member) const;
  // Deadlines are of no use to anybody if they come early.
  void check_clock(const Member& member, const Clock& right, DurationMs ahead_ms_max) const;
  // For who reads a trace.
  void note_logs(Member& member);
  [[nodiscard]] std::size_t size() const { return records_.size(); }

 private:
  void report(std::string check, std::string what) const {
    oracle_.findings().report(std::move(check), std::move(what));
  }

  Oracle& oracle_;
  Trace& trace_;
  std::map<std::pair<ShardNumber, Offset>, std::string> records_;
};

}  // namespace usher::sim
