// One node that serves what a simulated cluster had at an earlier time.
#pragma once

#include <memory>

#include "tests/sim/placement/moving_cluster.hpp"

namespace usher::sim::shop {

// As `usher restore --until` makes it. The cluster is still running.
[[nodiscard]] std::shared_ptr<MemoryDisk> restore_until(const MovingCluster& cluster, TimeMs until);

class RestoredNode {
 public:
  RestoredNode(Seed seed, std::shared_ptr<MemoryDisk> disk, const MovingCluster::Tenant& tenant,
               TimeMs now);
  ~RestoredNode() { stop(); }
  RestoredNode(const RestoredNode&) = delete;
  RestoredNode& operator=(const RestoredNode&) = delete;

  [[nodiscard]] TimeMs now() const { return member_.world.clock().now_ms(); }
  [[nodiscard]] Market& market() const { return member_.node->market(); }
  [[nodiscard]] const Journal& journal() const { return *member_.journal; }
  void jump(DurationMs ms) { member_.world.jump(ms); }
  void pass(DurationMs ms);
  void stop_and_verify(Findings& findings);

 private:
  void stop();

  Dice dice_;
  Trace trace_;
  Network network_{dice_};
  Member member_{trace_, network_, 1};
};

}  // namespace usher::sim::shop
