// examples/listener against the real binary, by Usher's own subscriptions and over a real
// nats-server: two copies share the work, one is killed in the middle, the shop is, too; in the end
// every event was handled, and the copy of every ticket is what the shop has.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <functional>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/nats_server.hpp"
#include "tests/integration/support/program.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/support/built_files.hpp"
#include "tests/support/kept_port.hpp"
#include "tests/support/source_folder.hpp"

namespace listener_test {

using namespace usher::integration;

namespace {

namespace fs = std::filesystem;

// False, and it says so: what is needed is not here.
bool has_listener() {
  const bool is_built =
      fs::exists(usher::testing::source_folder() / "examples/listener/dist/nats.js");
  const bool has_node = Program{{"node", "--version"}}.wait() == 0;
  if (!is_built || !has_node)
    MESSAGE("skipped: it wants Node, and `npm ci && npm run build` in examples/listener");
  return is_built && has_node;
}

Json file(const fs::path& path) {
  std::ifstream in{path};
  return Json::parse(in, nullptr, /*allow_exceptions=*/false);
}

class Shop {
 public:
  explicit Shop(fs::path data) : data_(std::move(data)) { start(); }

  [[nodiscard]] std::string address() const { return server_->address(); }
  [[nodiscard]] Client seller() const { return Client{server_->port(), "ada"}; }
  std::string token(const std::string& service) {
    const auto made = Client{server_->port()}.post("/api/admin/tokens", {{"service", service}},
                                                   {{"Authorization", "Bearer " + operator_token}});
    REQUIRE(made.status == 201);
    return made.json().at("token");
  }
  void kill_and_start() {
    server_->kill();
    start();
  }

 private:
  void start() {
    server_ = std::make_unique<ServerProcess>(data_, Arguments{"--listen", port_.address()});
  }

  const usher::testing::KeptPort port_;
  const fs::path data_;
  std::unique_ptr<ServerProcess> server_;
};

// `listen`: starts one more copy, all with the same folder.
void sell_while_copies_die(Shop& shop, const fs::path& replica,
                           const std::function<std::unique_ptr<Program>()>& listen) {
  const auto stays = listen(), dies = listen();
  std::vector<std::string> tickets;
  auto seller = shop.seller();
  for (int i = 0; i < 40; ++i) tickets.push_back(seller.offer("Concert " + std::to_string(i)));
  const auto edit_all = [&](int price) {
    auto client = shop.seller();
    for (const auto& ticket : tickets)
      REQUIRE(client.put("/api/tickets/" + ticket, {{"title", "Again"}, {"price", price}}).status ==
              200);
  };
  edit_all(30);
  REQUIRE(eventually([&] { return fs::exists(replica) && !fs::is_empty(replica); }));
  dies->kill();
  edit_all(40);
  shop.kill_and_start();
  edit_all(50);

  constexpr int last = 3;
  auto reader = shop.seller();
  for (const auto& ticket : tickets) {
    CAPTURE(ticket);
    const auto version = [&](int number) {
      return replica / (ticket + "." + std::to_string(number) + ".json");
    };
    REQUIRE(eventually([&] { return fs::exists(version(last)); }));
    for (int before = 0; before < last; ++before) CHECK(fs::exists(version(before)));
    const auto copy = file(version(last)), original = reader.get("/api/tickets/" + ticket).json();
    for (const auto* field : {"id", "version", "title", "price"})
      CHECK(copy.at(field) == original.at(field));
  }
}

std::string program(const std::string& name) {
  return (usher::testing::source_folder() / "examples/listener/dist/").string() + name + ".js";
}

}  // namespace

TEST_CASE("two copies of a listener share the work, and whoever dies loses nothing") {
  if (!has_listener()) return;
  const TempDir folder;
  const auto replica = folder / "replica";
  Shop shop{folder / "data"};
  const auto token = shop.token("orders");
  sell_while_copies_die(shop, replica, [&] {
    return std::make_unique<Program>(
        std::vector<std::string>{"node", program("usher"), replica},
        std::vector<std::string>{"USHER_URL=" + shop.address(), "USHER_TOKEN=" + token});
  });
}

#ifdef USHER_NATS
TEST_CASE("the same over NATS") {
  if (!has_listener()) return;
  const TempDir folder;
  const NatsServer broker{folder / "nats"};
  if (!broker.is_there()) return;
  const auto replica = folder / "replica";
  Shop shop{folder / "data"};
  const auto bridge = [&](const std::vector<std::string>& more) {
    std::vector<std::string> words{usher::testing::built::nats_bridge, "--shop", shop.address(),
                                   "--nats", broker.url()};
    words.insert(words.end(), more.begin(), more.end());
    return std::make_unique<Program>(words,
                                     std::vector<std::string>{"USHER_TOKEN=" + shop.token("nats")});
  };
  REQUIRE(bridge({"--once"})->wait() == 0);  // there is a stream to listen to
  const auto publishes = bridge({});
  sell_while_copies_die(shop, replica, [&] {
    return std::make_unique<Program>(std::vector<std::string>{"node", program("nats"), replica},
                                     std::vector<std::string>{"NATS_URL=" + broker.url()});
  });
}
#endif

}  // namespace listener_test
