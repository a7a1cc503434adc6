// The shop's routes over one simulated node. No thread and no listener: its io context runs when
// the simulation says so, until nothing is left to do.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "http/core/context.hpp"
#include "http/front/net/front_state.hpp"
#include "http/front/net/io_thread.hpp"
#include "http/routes.hpp"
#include "tests/sim/http/memory_connection.hpp"

namespace usher::sim {

class MemoryFront {
 public:
  MemoryFront(Market& market, http::RouteOptions options, std::function<TimeMs()> steady_now_ms)
      : state_(std::make_shared<http::FrontState>(http::TlsFiles{})), thread_(state_) {
    constexpr std::size_t at_once_max = 1'000;  // its waits are by the real clock: nobody waits
    state_->shares = {.alone_max = at_once_max, .shared_max = at_once_max, .sharing_ms = 0};
    http::RouteServices services;
    services.steady_now_ms = std::move(steady_now_ms);
    context_ = http::add_routes(state_->router, market, std::move(options), std::move(services));
  }

  [[nodiscard]] std::shared_ptr<MemoryConnection> connect(std::string client) {
    return std::make_shared<MemoryConnection>(thread_, std::move(client));
  }
  void run() {
    thread_.context().restart();
    thread_.context().poll();
  }

  [[nodiscard]] http::Context& context() { return *context_; }

 private:
  std::shared_ptr<http::FrontState> state_;
  std::shared_ptr<http::Context> context_;
  http::IoThread thread_;  // its coroutines use the router: it goes first
};

}  // namespace usher::sim
