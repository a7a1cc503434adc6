// Three real nodes that are one shop, a fourth that may join them, and an operator's commands.
#pragma once

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <future>
#include <memory>
#include <stdexcept>
#include <string>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/kept_port.hpp"

namespace usher::integration {

inline constexpr std::array<int, 3> all_nodes = {1, 2, 3};
inline constexpr int further_node = 4;

// Its nodes keep their addresses and their data, whatever happens to their processes.
class Shop {
 public:
  // The first ones found it, the others join.
  explicit Shop(int founders) : founders_(founders) {}
  // Three stopped nodes. With USHER_TEST_GROWN they already are a cluster that grew from node 1.
  // They were first started with `founding`, for settings that count only then or must agree.
  explicit Shop(const Arguments& founding = {}) : Shop(std::getenv("USHER_TEST_GROWN") ? 1 : 3) {
    if (founders_ == 1) grow(founding);
  }

  void start(int node, Arguments more = {}, const Environment& environment = test_secrets()) {
    Arguments arguments = part_of(node);
    arguments.insert(arguments.end(), {"--listen", http_[index(node)].address()});
    arguments.insert(arguments.end(), more.begin(), more.end());
    processes_[index(node)] = std::make_unique<ServerProcess>(data(node), arguments, environment);
  }
  void kill(int node) { processes_[index(node)] = nullptr; }
  // From now on its port is a service manager's: connections wait there. For start().
  [[nodiscard]] Environment keep_socket(int node) const {
    http_[index(node)].take_and_be_silent();
    Environment environment = test_secrets();
    environment.emplace_back(socket_variable, std::to_string(http_[index(node)].socket()));
    return environment;
  }
  // Its settings of the cluster.
  [[nodiscard]] Arguments part_of(int node) const {
    std::string first_nodes;
    for (int each = 1; each <= founders_; ++each)
      first_nodes += "," + links_[index(each)].address();
    if (node > founders_)
      return {"--set", "cluster.join=" + first_nodes.substr(1), "--set",
              "cluster.listen=" + links_[index(node)].address()};
    return {"--set", "cluster.first_nodes=" + first_nodes.substr(1), "--set",
            "cluster.node=" + std::to_string(node)};
  }
  ServerProcess& operator[](int node) { return *processes_[index(node)]; }

  [[nodiscard]] std::filesystem::path data(int node) const {
    return folder_ / ("node-" + std::to_string(node));
  }
  [[nodiscard]] int port(int node) const { return http_[index(node)].port(); }
  [[nodiscard]] std::string link_address(int node) const { return links_[index(node)].address(); }
  [[nodiscard]] Answer readiness(int node) const { return Client{port(node)}.get("/readyz"); }
  [[nodiscard]] bool becomes_ready() const {
    return testing::eventually([this] {
      return std::all_of(all_nodes.begin(), all_nodes.end(),
                         [this](int node) { return readiness(node).status == 200; });
    });
  }

 private:
  void grow(const Arguments& founding);
  static std::size_t index(int node) { return static_cast<std::size_t>(node - 1); }

  const int founders_;
  const TempDir folder_;
  const std::array<testing::KeptPort, further_node> http_{}, links_{};
  std::array<std::unique_ptr<ServerProcess>, further_node> processes_;
};

// `usher cluster ...`, asked of that node.
inline Finished ask_cluster(const ServerProcess& node, const Arguments& more) {
  Arguments arguments{"cluster"};
  arguments.insert(arguments.end(), more.begin(), more.end());
  arguments.insert(arguments.end(), {"--node", node.address()});
  return run_usher(arguments, test_secrets());
}

// As `usher cluster status` shows it.
inline Json shown(const ServerProcess& asked, int node) {
  const auto status = Json::parse(ask_cluster(asked, {"status", "--json"}).out);
  for (const auto& each : status.at("nodes"))
    if (each.at("node") == node) return each;
  return Json::object();
}

// Starts a node that is to join and has node 1 add it, which it waits for: alive, and not ready.
// False: it was not added.
inline bool add_node(Shop& shop, int node, const Arguments& more = {},
                     const Environment& environment = test_secrets()) {
  // It says where it serves when it does, and that is when it was added.
  auto added = std::async(std::launch::async, [&shop, node] {
    return eventually([&] {
             return Client{shop.port(node)}.get("/healthz").status == 200 &&
                    shop.readiness(node).status == 503;
           }) &&
           eventually(
               [&] { return ask_cluster(shop[1], {"add", shop.link_address(node)}).status == 0; });
  });
  shop.start(node, more, environment);
  return added.get();
}

inline void Shop::grow(const Arguments& founding) {
  start(1, founding);
  for (const int node : {2, 3}) {
    const auto has_joined = [&] { return shown((*this)[1], node).value("state", "") == "member"; };
    if (!add_node(*this, node, founding) || !testing::eventually(has_joined))
      throw std::runtime_error("the cluster did not grow: " + (*this)[node].log());
  }
  for (const int node : all_nodes) kill(node);
  for (const int node : all_nodes) std::filesystem::remove(data(node).string() + ".log");
}

// The end of one `usher serve` that must not come up.
inline Finished refused_start(const std::filesystem::path& data, const Arguments& more,
                              const Environment& environment = test_secrets()) {
  Arguments arguments{"serve", "--data", data, "--listen", "127.0.0.1:0"};
  arguments.insert(arguments.end(), more.begin(), more.end());
  return run_usher(arguments, environment);
}

}  // namespace usher::integration
