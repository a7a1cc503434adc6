#include "server/cluster_routes.hpp"

#include <optional>
#include <utility>

#include "actors/market/domain/ids.hpp"
#include "http/core/auth.hpp"
#include "http/core/inputs.hpp"
#include "http/events/services.hpp"
#include "http/front/errors.hpp"
#include "service/cluster_routes.hpp"

namespace usher::cli {
namespace {

using http::Request;

// Of a ticket, or of one of its orders.
std::optional<Slot> slot_in_id(std::string_view text) {
  const auto id = TicketId::parse(text);
  return id ? std::optional{id->slot()} : std::nullopt;
}

http::Reply if_allowed(http::Context& context, const Request& request, const ClusterRoute& route) {
  if (!request.verified_as.empty() || request.headers.find(http::remote_header))
    co_return http::not_authorized();
  if (route.is_operators_alone && !http::is_operator(context.options.auth, request))
    co_return http::not_authorized();
  co_await http::caller_of(context, request, Scope::cluster);
  co_return co_await route.handler(request);
}

}  // namespace

void add_cluster_routes(http::Router& router, const std::shared_ptr<http::Context>& context,
                        ClusterPart& part, const Runtime& runtime) {
  http::Routes routes{router, context};
  const ClusterRouteOptions options{context->options.ask_deadline_ms, slot_in_id,
                                    "the id of a ticket"};
  // These must work when a key's shard has no quorum, and each names the state that it wants.
  for (const ClusterRoute& route : cluster_routes(part, runtime, options)) {
    // The operator's page shows the nodes from anywhere.
    if (route.path == "/api/admin/cluster")
      routes.on("GET", "/api/admin/nodes",
                {[route](http::Context&, const Request& request) { return route.handler(request); },
                 http::operator_only});
    const auto body = cluster_bodies().find(route.path);
    const bool has_body = route.method == "POST" && body != cluster_bodies().end();
    routes.on(
        route.method, route.path, has_body ? body->second : http::takes(),
        [route](http::Context& shared, const Request& request) {
          return if_allowed(shared, request, route);
        },
        http::harmless_repeats);
  }
}

}  // namespace usher::cli
