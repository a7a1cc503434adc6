// The routes of a cluster (service/cluster_routes.hpp) among the shop's: for its operator, and for
// a service whose token is for the cluster.
#pragma once

#include <memory>

#include "http/core/context.hpp"

namespace usher {
class ClusterPart;
struct Runtime;
}  // namespace usher

namespace usher::cli {

// `part` and `runtime` outlive the router.
void add_cluster_routes(http::Router& router, const std::shared_ptr<http::Context>& context,
                        ClusterPart& part, const Runtime& runtime);

}  // namespace usher::cli
