// An account's second factor: a TOTP secret (RFC 6238), and recovery codes that each work once.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "base/ids.hpp"

namespace usher {

struct SecondFactor {
  static constexpr std::size_t recovery_codes = 10;
  static constexpr std::uint64_t attempts_free = 5;
  static constexpr DurationMs pause_ms_min = 30'000;  // each further attempt doubles it
  static constexpr DurationMs pause_ms_max = 3'600'000;

  std::string sealed_secret;
  std::vector<std::string> recovery_digests;  // of the unused codes
  std::uint64_t last_step = 0;                // only a code of a later time step is accepted
  std::uint64_t attempts = 0;                 // since the last accepted code
  TimeMs attempted_at = 0;
  bool operator==(const SecondFactor&) const = default;

  // Zero if a code from the app may be tried now. Setting the clock back ends the pause.
  [[nodiscard]] DurationMs pause_ms(TimeMs now) const {
    constexpr std::uint64_t doublings_max = 10;
    if (attempts < attempts_free || now < attempted_at) return 0;
    const DurationMs whole =
        std::min(pause_ms_min << std::min(attempts - attempts_free, doublings_max), pause_ms_max);
    return std::max<DurationMs>(attempted_at + whole - now, 0);
  }
};

}  // namespace usher
