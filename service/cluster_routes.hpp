// What an operator asks of a cluster through one of its nodes, whatever application it runs: how it
// is, what became of a request, and that nodes come and go. `usher cluster ...` asks these.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "http/front/json_body.hpp"
#include "http/front/router.hpp"
#include "service/cluster.hpp"
#include "service/reply.hpp"

namespace usher {

struct ClusterRouteOptions {
  DurationMs wait_ms = 5'000;  // for another node's answer
  // Where what has this id lives, so that an operator can name a shard by it; nullopt: it is no id.
  // May be empty. Any thread.
  std::function<std::optional<Slot>(std::string_view id)> slot_of = {};
  std::string ids = {};  // what these are, for him: "the id of a ticket"
};

struct ClusterRoute {
  std::string_view method;
  std::string path;
  http::ReplyHandler handler;       // does not look who asks
  bool is_operators_alone = false;  // no program that runs the cluster for him may ask it
};

// The bodies that these routes take, by their path.
[[nodiscard]] const std::map<std::string_view, http::FieldShape>& cluster_bodies();

// For an application that has its own ways to know who asks. `part` and `runtime` outlive them.
[[nodiscard]] std::vector<ClusterRoute> cluster_routes(ClusterPart& part, const Runtime& runtime,
                                                       const ClusterRouteOptions& options);

// For any other: all of them, for whoever bears that token (empty: nobody), and GET /readyz.
// Nothing for a node that is alone. `place` and `runtime` outlive the router.
void add_operator_routes(http::Router& router, const NodePlace& place, const Runtime& runtime,
                         const std::string& operator_token);

}  // namespace usher
