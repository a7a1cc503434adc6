// What follows from a node's keys and flags: its gateway, whether it is live, and what it then
// needs.
#pragma once

#include <string_view>
#include <vector>

#include "config/config.hpp"

namespace usher {

// Any key that is not plainly a test key counts as live.
[[nodiscard]] bool is_stripe_test_key(std::string_view key);

// Chooses the gateway and sets `is_live`. Returns everything that is missing or wrong for a start.
// `production`: the node was told that it is live, whatever its key says.
[[nodiscard]] std::vector<ConfigError> apply_facts(Config& config, const Secrets& secrets,
                                                   bool production);

}  // namespace usher
