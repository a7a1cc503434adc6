// The items of the health list that follow from the settings and the node's metrics. Pure.
#pragma once

#include <vector>

#include "config/config.hpp"
#include "http/routes.hpp"

namespace usher::cli {

[[nodiscard]] http::HealthList judge_health(const Config& config, const Secrets& secrets,
                                            const std::vector<http::Figure>& figures, TimeMs now);

}  // namespace usher::cli
