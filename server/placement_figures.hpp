// Metrics for a cluster whose nodes hold different shards.
#pragma once

#include <vector>

#include "server/node_figures.hpp"

namespace usher::cli {

// `led` counts the events of shards that this node led, so its sum over all nodes counts each once.
void add_placement_figures(std::vector<http::Figure>& figures, const Runtime& runtime,
                           const ClusterWorries& worries, const Sales& led);

}  // namespace usher::cli
