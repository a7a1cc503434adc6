// Nodes are restarted and upgraded, one after the other, while customers shop.
#include <doctest/doctest.h>

#include <atomic>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <future>
#include <string>
#include <vector>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/integration/support/shop.hpp"
#include "tests/support/built_files.hpp"

namespace cluster_upgrade_test {

using namespace usher::integration;

namespace {

// A client that does what a balancer does (docs/operating/cluster.md): what may be repeated goes to
// the next node when one fails.
class Customer {
 public:
  Customer(const Shop& shop, const std::string& name) : name_(name) {
    for (const int node : all_nodes) at_.emplace_back(shop.port(node), name);
  }
  // Offers a ticket, looks at it, buys it and pays.
  void shop() {
    const auto ticket = id_of(post("/api/tickets", {{"title", "Concert"}, {"price", 20}}));
    (void)insist([&](Client& node) { return node.get("/api/tickets/" + ticket); });
    const auto order = id_of(post("/api/orders", {{"ticketId", ticket}}));
    (void)post("/api/payments", {{"orderId", order}, {"token", "tok_visa"}});
  }
  int requests = 0;
  Errors failed;

 private:
  static std::string id_of(const Answer& answer) {
    return answer.status == 201 ? answer.json().at("id") : "";
  }
  Answer post(const std::string& path, const Json& body) {
    const std::string key = name_ + "-" + std::to_string(requests);
    return insist([&](Client& node) { return node.post(path, body, {{"Idempotency-Key", key}}); });
  }
  template <class Ask>
  Answer insist(const Ask& ask) {
    ++requests;
    Answer answer;
    for (std::size_t tries = 0; tries < at_.size(); ++tries) {
      answer = ask(at_[next_++ % at_.size()]);
      if (answer.status == 200 || answer.status == 201) return answer;
      if (answer.status != 0 && answer.status != 503) break;
    }
    failed.push_back(std::to_string(answer.status) + " " + answer.text);
    return answer;
  }

  const std::string name_;
  std::vector<Client> at_;
  std::size_t next_ = 0;
};

// `usher cluster roll`, by way of node 1.
Finished roll(const Shop& shop, const Arguments& more) {
  Arguments arguments{"cluster", "roll", "--node",
                      "http://127.0.0.1:" + std::to_string(shop.port(1))};
  arguments.insert(arguments.end(), more.begin(), more.end());
  return run_usher(arguments);
}

// Ends all nodes, one after the other, while customers shop, and starts each by `start`. All that
// the customers asked for was done; how much that was.
int roll_under_load(Shop& shop, const std::function<void(int node)>& start) {
  std::atomic<bool> is_over{false};
  std::vector<std::future<Customer>> customers;
  static int rolls = 0;  // nobody's keys are used again
  ++rolls;
  for (const char* name : {"ann", "bob", "eve", "joe"})
    customers.push_back(std::async(std::launch::async, [&, name] {
      Customer customer{shop, name + std::to_string(rolls)};
      while (!is_over && customer.failed.empty()) customer.shop();
      return customer;
    }));
  const TempDir folder;
  auto rolling = std::async(std::launch::async, [&] {
    return roll(shop,
                {"--json", "--wait", "2m", "--", "touch", folder / "restart-{node}-at-{host}"});
  });
  // As a service manager would, when the command asks for it. By this thread, whose children they
  // stay.
  for (const int node : all_nodes) {
    const auto wish = folder / ("restart-" + std::to_string(node) + "-at-127.0.0.1");
    const bool is_asked_for =
        eventually([&] { return std::filesystem::exists(wish); }, std::chrono::minutes{2});
    CHECK(is_asked_for);
    if (!is_asked_for) break;
    shop[node].terminate();
    CHECK(shop[node].wait() == 0);
    start(node);
  }
  const auto rolled = rolling.get();
  CHECK_MESSAGE(rolled.status == 0, rolled.out, rolled.err);
  is_over = true;
  CHECK(Json::parse(rolled.out).at("restarted").size() == all_nodes.size());
  int requests = 0;
  for (auto& each : customers) {
    const Customer customer = each.get();
    CHECK(customer.failed == Errors{});
    requests += customer.requests;
  }
  MESSAGE(requests, " requests");
  return requests;
}

}  // namespace

TEST_CASE("all nodes are restarted, one after the other, and no customer notices") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  // The command makes files as the operator does, not as secret as this program's own.
  const auto failed =
      roll(shop, {"--from", "2", "--", "sh", "-c", "test $(umask) = 0077 || exit 7", "{node}"});
  CHECK(failed.status == 1);
  CHECK_MESSAGE(
      failed.err.find("status 7. Fix this, then resume with: --from 2") != std::string::npos,
      failed.err);
  const auto for_program =
      roll(shop, {"--json", "--", "sh", "-c", "echo no JSON; false", "{node}"});
  CHECK(Json::parse(for_program.out) == Json{{"done", false},
                                             {"error", "the command exited with status 1"},
                                             {"from", 1},
                                             {"restarted", Json::array()}});
  const auto as_typed = roll(shop, {"--", "false", "[ -f a,b ]", "[{host}]", "[]"});
  CHECK_MESSAGE(as_typed.out.find("false [ -f a,b ] [127.0.0.1] []\n") != std::string::npos,
                as_typed.out);
  const auto names_none = roll(shop, {"--", "systemctl", "restart", "usher"});
  CHECK(names_none.status == 2);
  CHECK_MESSAGE(names_none.err.find("neither {host} nor {node}") != std::string::npos,
                names_none.err);
  const auto restarts_nothing = roll(shop, {"--wait", "5s", "--", "true", "{node}"});
  CHECK(restarts_nothing.status == 1);
  CHECK_MESSAGE(restarts_nothing.err.find("node 1 has not restarted yet") != std::string::npos,
                restarts_nothing.err);
  CHECK(roll_under_load(shop, [&](int node) { shop.start(node); }) > 400);
  for (const int node : all_nodes) CHECK(shown(shop[1], node).at("starts") == 2);

  // Another roll, or a new program that crashes: the next node would have been restarted, too.
  const TempDir folder;
  auto beside_another = std::async(std::launch::async, [&] {
    return roll(shop, {"--from", "2", "--wait", "1m", "--", "touch", folder / "restart-{node}"});
  });
  CHECK(eventually([&] { return std::filesystem::exists(folder / "restart-2"); }));
  for (const int node : {3, 2}) {
    shop[node].terminate();
    CHECK(shop[node].wait() == 0);
    shop.start(node);
  }
  const auto stopped = beside_another.get();
  CHECK(stopped.status == 1);
  CHECK_MESSAGE(stopped.err.find("node 3 restarted unexpectedly") != std::string::npos,
                stopped.err);
}

// A balancer sees nothing wrong with such a node. What had waited for a restart got 503, and who
// asked one that was not added yet got no answer at all.
TEST_CASE("given the sockets of a service manager, then what waits there is answered") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  shop[2].terminate();
  CHECK(shop[2].wait() == 0);
  const Environment environment = shop.keep_socket(2);
  auto offered = std::async(std::launch::async, [&] {
    return Client{shop.port(2), "seller"}.post("/api/tickets", {{"title", "Opera"}, {"price", 20}});
  });
  auto listed =
      std::async(std::launch::async, [&] { return Client{shop.port(2)}.get("/api/tickets"); });
  shop.start(2, {}, environment);
  CHECK(offered.get().status == 201);
  CHECK(listed.get().status == 200);

  REQUIRE(add_node(shop, further_node, {}, shop.keep_socket(further_node)));
  CHECK(eventually([&] { return shop.readiness(further_node).status == 200; }));
}

// What only the next release reads is written when all nodes have it: before that they answered
// 503 for tickets that were led by one who had it.
TEST_CASE("nodes are upgraded to the next release and back, and no customer notices") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  const auto version = [&] {
    return Json::parse(ask_cluster(shop[1], {"status", "--json"}).out).at("version").get<int>();
  };
  const int spoken = version();
  Environment next_release = test_secrets();
  next_release.emplace_back(program_variable, usher::testing::built::server("usher_next"));

  const Arguments as_before{"--set", "cluster.version_max=" + std::to_string(spoken)};
  (void)roll_under_load(shop, [&](int node) { shop.start(node, as_before, next_release); });
  CHECK(version() == spoken);
  (void)roll_under_load(shop, [&](int node) { shop.start(node); });
  (void)roll_under_load(shop, [&](int node) { shop.start(node, {}, next_release); });
  CHECK(eventually([&] { return version() == spoken + 1; }));

  // From now on there is no way back.
  (void)Client{shop.port(2), "seller"}.offer();
  CHECK(Client{shop.port(1)}.get("/api/tickets").status == 200);  // it has what was answered
  shop[1].terminate();
  CHECK(shop[1].wait() == 0);
  const auto verified = run_usher({"verify", shop.data(1)});
  CHECK_MESSAGE(verified.out.find("written by a newer version") != std::string::npos, verified.out,
                verified.err);
  const auto refused = refused_start(shop.data(1), shop.part_of(1));
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("cannot be downgraded") != std::string::npos, refused.err);
}

TEST_CASE("nodes of the last release are upgraded to this one, and no customer notices") {
  const char* former = std::getenv("USHER_FORMER");
  if (!former) {
    MESSAGE("skipped: USHER_FORMER names no program of the last release");
    return;
  }
  Environment last_release = test_secrets();
  last_release.emplace_back(program_variable, former);
  last_release.emplace_back("TEST_SETTINGS_FILE", "tests/compat/releases/0.5.0/course.toml");
  Shop shop;
  for (const int node : all_nodes) shop.start(node, {}, last_release);
  REQUIRE(shop.becomes_ready());
  (void)roll_under_load(shop, [&](int node) { shop.start(node); });
}

}  // namespace cluster_upgrade_test
