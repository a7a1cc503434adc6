// What a node answers while it waits to be added to a cluster (docs/operating/cluster.md): it is
// alive, and not ready. Nothing else of it is there yet.
#pragma once

#include <memory>

#include "config/config.hpp"
#include "http/front/front.hpp"

namespace usher::cli {

// Until it is destroyed. Null where nobody can be answered: then the log says why.
[[nodiscard]] std::unique_ptr<http::Front> open_waiting_room(const Config& config);

}  // namespace usher::cli
