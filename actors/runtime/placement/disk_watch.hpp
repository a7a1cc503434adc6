// What a replica knows of its own disk: whether it is late, hangs, or is slower than those of
// others. All in ticks, so a node that has stood still does not blame its disk for that.
//
// Pure; belongs to a replicator. One thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "actors/runtime/roles.hpp"
#include "persistence/store.hpp"

namespace usher {

// A sync of its sender takes long.
struct SlowWord {};

struct DiskPatience {
  std::uint64_t late = 35;    // for a sync or a read: then others lead
  std::uint64_t hangs = 600;  // then the node must end: what others send it piles up
  std::uint64_t slow = 10;    // for several syncs in a row: then those lead whose disks are not
  std::uint64_t fit_after = 1'200;  // since either, it may lead again
};

class DiskWatch {
 public:
  explicit DiskWatch(const DiskPatience& patience) : patience_(patience) {}

  void begin_sync() { sync_began_ = now_; }
  void end_sync();
  // `others`: the nodes that could lead instead.
  void tick(const DiskReads& reads, const std::vector<NodeNumber>& others);
  void hear(NodeNumber node, SlowWord) { slow_at_[node] = now_; }

  [[nodiscard]] bool has_word() const;  // in this tick: the others are to hear a SlowWord
  [[nodiscard]] bool is_sync_late() const { return sync_age() > patience_.late; }
  [[nodiscard]] bool is_late() const { return is_sync_late() || read_age_ > patience_.late; }
  // So it was a moment ago, and another node is fit: clients are better off there.
  [[nodiscard]] bool is_in_the_way() const { return is_in_the_way_; }
  [[nodiscard]] bool is_fit() const { return !is_within(unfit_at_, patience_.fit_after); }
  // What does not end: "a sync", "a read".
  [[nodiscard]] std::optional<std::string_view> what_hangs() const;

 private:
  [[nodiscard]] std::uint64_t sync_age() const { return sync_began_ ? now_ - *sync_began_ : 0; }
  [[nodiscard]] bool is_within(std::uint64_t at, std::uint64_t ticks) const {
    return at != 0 && now_ - at < ticks;
  }

  const DiskPatience patience_;
  std::uint64_t now_ = 1;  // 0 is never
  std::optional<std::uint64_t> sync_began_;
  unsigned slow_syncs_ = 0;                // in a row
  std::uint64_t read_ = 0, read_age_ = 0;  // the last that had begun so long ago
  std::uint64_t late_at_ = 0, unfit_at_ = 0;
  std::vector<std::uint64_t> slow_at_ = std::vector<std::uint64_t>(nodes_max + 1u);  // by node
  bool is_in_the_way_ = false;
};

}  // namespace usher
