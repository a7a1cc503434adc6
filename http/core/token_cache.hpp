// The tokens, and the cookies that hold one, whose signature has been verified lately: a client
// sends the same one with each request. Any thread.
//
// Each is found by a hash of all of it, so the time of a look-up says nothing about how much of a
// guess is right.
#pragma once

#include <cstddef>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

#include "base/recent_map.hpp"
#include "http/core/auth.hpp"

namespace usher::http {

class TokenCache {
 public:
  static constexpr std::size_t tokens_max_default = 32'768;
  static constexpr std::size_t token_bytes_max = 1'024;  // longer ones are not kept

  explicit TokenCache(std::size_t tokens_max = tokens_max_default) : claims_(tokens_max) {}

  [[nodiscard]] std::optional<Claims> find(std::string_view token) {
    if (token.size() > token_bytes_max) return std::nullopt;
    const std::lock_guard lock{mutex_};
    const Claims* found = claims_.find(token);
    return found ? std::optional{*found} : std::nullopt;
  }

  void add(std::string_view token, const Claims& claims) {
    if (token.size() > token_bytes_max) return;
    const std::lock_guard lock{mutex_};
    claims_.add(std::string{token}, claims);
  }

  [[nodiscard]] std::size_t size() const {
    const std::lock_guard lock{mutex_};
    return claims_.size();
  }

 private:
  struct Hash : std::hash<std::string_view> {
    using is_transparent = void;
  };

  mutable std::mutex mutex_;  // guards `claims_`
  RecentMap<std::unordered_map<std::string, Claims, Hash, std::equal_to<>>> claims_;
};

}  // namespace usher::http
