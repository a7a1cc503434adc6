// The last reminders that commits have cleared in one shard. News of commits arrives out of order,
// and this tells whether a reminder that an older commit has set may be gone again. Asking the
// store instead would make it write everything that waits. Pure.
#pragma once

#include <algorithm>
#include <cstddef>
#include <deque>
#include <functional>
#include <string>

#include "persistence/journal.hpp"

namespace usher {

class RecentClears {
 public:
  static constexpr std::size_t clears_max = 512;

  void add(const ReminderKey& key, Offset commit) {
    const Clear clear{hash_of(key), commit};
    if (!clears_.empty() && clears_.back() == clear) return;
    clears_.push_back(clear);
    if (clears_.size() <= clears_max) return;
    newest_forgotten_ = std::max(newest_forgotten_, clears_.front().commit);
    clears_.pop_front();
  }

  [[nodiscard]] bool may_be_cleared_after(const ReminderKey& key, Offset commit) const {
    const auto is_later = [hash = hash_of(key), commit](const Clear& clear) {
      return clear.hash == hash && clear.commit > commit;
    };
    return newest_forgotten_ > commit || std::any_of(clears_.begin(), clears_.end(), is_later);
  }

 private:
  struct Clear {
    std::size_t hash = 0;
    Offset commit = 0;
    bool operator==(const Clear&) const = default;
  };
  static std::size_t hash_of(const ReminderKey& key) {
    return std::hash<std::string>{}(key.stream) + key.name;
  }

  std::deque<Clear> clears_;
  Offset newest_forgotten_ = 0;
};

}  // namespace usher
