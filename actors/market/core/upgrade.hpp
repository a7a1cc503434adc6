// The refusal of a request that not all nodes of the cluster understand yet.
#pragma once

#include <string>
#include <string_view>

#include "actors/runtime/answers.hpp"

namespace usher {

inline constexpr std::string_view awaits_upgrade_code = "awaits_upgrade";

[[nodiscard]] inline std::unexpected<Refusal> awaits_upgrade() {
  return std::unexpected{Refusal{Failure::unavailable, 0, {}, 0, std::string{awaits_upgrade_code}}};
}

}  // namespace usher
