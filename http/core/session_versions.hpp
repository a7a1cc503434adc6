// The session versions of accounts, as far as they were looked up or heard of lately: a sign-out
// makes its account's version grow, and tokens from before that have ended
// (docs/operating/security.md). Any thread.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>

#include "actors/market/domain/ids.hpp"
#include "base/recent_map.hpp"

namespace usher::http {

class SessionVersions {
 public:
  static constexpr std::size_t users_max_default = 32'768;

  explicit SessionVersions(DurationMs age_ms_max, std::size_t users_max = users_max_default)
      : age_ms_max_(age_ms_max), known_(users_max) {}

  // false: nobody is looked up.
  [[nodiscard]] bool is_on() const { return age_ms_max_ > 0; }

  [[nodiscard]] DurationMs age_ms_max() const { return age_ms_max_; }

  // nullopt: it has to be looked up. By the steady clock, as wall clocks are set back.
  [[nodiscard]] std::optional<std::uint64_t> find(const UserId& user, TimeMs steady_now) {
    const std::lock_guard lock{mutex_};
    const auto* known = known_.find(user.text);
    if (!known || steady_now - known->at >= age_ms_max_) return std::nullopt;
    return known->version;
  }

  // Versions only grow, so what is known to have ended has, however long ago that was heard.
  [[nodiscard]] bool has_ended(const UserId& user, std::uint64_t version) {
    const std::lock_guard lock{mutex_};
    const auto* known = known_.find(user.text);
    return known && version < known->version;
  }

  // `at`: when the look-up began. One that was overtaken by a sign-out does not undo it.
  void learn(const UserId& user, std::uint64_t version, TimeMs at) {
    const std::lock_guard lock{mutex_};
    if (auto* known = known_.find(user.text)) {
      known->at = std::max(known->at, at);
      known->version = std::max(known->version, version);
      return;
    }
    known_.add(user.text, {version, at});
  }

  [[nodiscard]] std::size_t size() const {
    const std::lock_guard lock{mutex_};
    return known_.size();
  }

 private:
  struct Known {
    std::uint64_t version = 0;
    TimeMs at = 0;
  };

  const DurationMs age_ms_max_;
  mutable std::mutex mutex_;  // guards `known_`
  RecentMap<std::unordered_map<std::string, Known>> known_;
};

}  // namespace usher::http
