// The shows that this node has read lately. Every visit to a queue and every order needs
// its show, so they share one read. Any thread may call.
#pragma once

#include <cstddef>
#include <mutex>
#include <optional>
#include <unordered_map>

#include "actors/market/domain/shows/show.hpp"
#include "actors/runtime/answers.hpp"

namespace usher {

class RecentShows {
 public:
  static constexpr DurationMs age_ms_max = 250;
  static constexpr std::size_t shows_max = 128;  // then all are forgotten

  // The show, if its read began less than `age_ms_max` ago. Times are by a steady clock.
  [[nodiscard]] std::optional<Seen<Show>> find(const ShowId& id, DurationMs now) const {
    const std::lock_guard lock{mutex_};
    const auto found = shows_.find(id);
    if (found == shows_.end() || now - found->second.asked_at >= age_ms_max) return std::nullopt;
    return found->second.show;
  }

  // Takes the answer to a linearizable read or a command that began at `asked_at`.
  void keep(const ShowId& id, const Seen<Show>& show, DurationMs asked_at) {
    const std::lock_guard lock{mutex_};
    if (shows_.size() >= shows_max && !shows_.contains(id)) shows_.clear();
    if (Entry& entry = shows_[id]; show.version >= entry.show.version) entry = {show, asked_at};
  }

 private:
  struct Entry {
    Seen<Show> show;
    DurationMs asked_at = 0;
  };

  mutable std::mutex mutex_;  // guards shows_
  std::unordered_map<ShowId, Entry> shows_;
};

}  // namespace usher
