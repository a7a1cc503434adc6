#include "actors/runtime/placement/disk_watch.hpp"

#include <algorithm>

namespace usher {
namespace {

constexpr unsigned slow_syncs_min = 3;
// In ticks: so long another node's word holds, and so long a disk that was late is in the way. Each
// outlasts the pause between two slow syncs.
constexpr std::uint64_t word_holds = 200, late_holds = 60;

}  // namespace

void DiskWatch::end_sync() {
  slow_syncs_ = sync_age() > patience_.slow ? slow_syncs_ + 1 : 0;
  sync_began_.reset();
}

// Others say that they are slow at half of what makes this one so: where all disks are alike no
// lead moves.
bool DiskWatch::has_word() const { return sync_age() == patience_.slow / 2; }

void DiskWatch::tick(const DiskReads& reads, const std::vector<NodeNumber>& others) {
  ++now_;
  ++read_age_;
  if (reads.ended >= read_) read_ = reads.begun, read_age_ = 0;
  const auto is_quick = [this](NodeNumber node) { return !is_within(slow_at_[node], word_holds); };
  const bool is_slow = slow_syncs_ + 1 >= slow_syncs_min && sync_age() > patience_.slow;
  if (is_late()) late_at_ = now_;
  if (is_late() || (is_slow && std::ranges::any_of(others, is_quick))) unfit_at_ = now_;
  is_in_the_way_ = is_within(late_at_, late_holds) && !others.empty();
}

std::optional<std::string_view> DiskWatch::what_hangs() const {
  if (sync_age() > patience_.hangs) return "a sync";
  if (read_age_ > patience_.hangs) return "a read";
  return std::nullopt;
}

}  // namespace usher
