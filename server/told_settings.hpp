// What a node tells of its settings: to the other nodes of its cluster, and to its log.
#pragma once

#include <string>
#include <vector>

#include "actors/cluster/transport/links.hpp"
#include "config/config.hpp"

namespace usher::cli {

// What must not differ between the nodes of a cluster: on one that has play money a buyer pays with
// it, and how long a ticket is held is no matter of the balancer.
[[nodiscard]] std::vector<Agreement> agreements_of(const Config& config, const Secrets& secrets);

// Those that answers depend on.
[[nodiscard]] Settings settings_of(const Config& config);

// Tells one configuration from another in a log; says nothing about what is in it.
[[nodiscard]] std::string digest_of(const Config& config);

}  // namespace usher::cli
