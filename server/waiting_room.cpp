// What a node answers while it waits to be added to a cluster.
#include <utility>

#include "base/log/log.hpp"
#include "http/core/error_codes.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "server/settings.hpp"
#include "server/shop.hpp"

namespace usher::cli {
namespace {

asio::awaitable<http::Response> get_health(const http::Request&) {
  co_return http::private_json(200, R"({"status":"ok"})");
}

asio::awaitable<http::Response> turn_away(const http::Request&) {
  auto response = http::error_response(503, http::code::not_ready,
                                       "This node is waiting to be added to its cluster");
  response.header("Retry-After", "5");
  response.header("Cache-Control", "no-store");
  co_return response;
}

}  // namespace

std::unique_ptr<http::Front> open_waiting_room(const Config& config) {
  auto options = front_options(config);
  options.leaves_sockets = true;
  http::Router router;
  router.on("GET", "/healthz", get_health).otherwise(turn_away);
  auto front = std::make_unique<http::Front>(std::move(options), std::move(router), nullptr);
  if (const auto started = front->start(); !started) {
    log::warn("failed to start the health check listener", {{"why", started.error()}});
    return nullptr;
  }
  return front;
}

}  // namespace usher::cli
