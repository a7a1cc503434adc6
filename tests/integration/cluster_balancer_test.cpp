// What three nodes promise holds behind nginx, by the rules of deploy/compose.
#include <doctest/doctest.h>

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <future>
#include <limits>
#include <string>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/contract_suite.hpp"
#include "tests/integration/support/shop.hpp"
#include "tests/support/source_folder.hpp"

namespace cluster_balancer_test {

using namespace usher::integration;

namespace {

const Json edit{{"title", "Opera"}, {"price", 2}};

// Starts the shop's nodes, and nginx in front of them when they are ready. Where that is not there,
// ctest says that these tests were skipped.
class Balancer {
 public:
  explicit Balancer(Shop& shop, const Arguments& of_nodes = {}) {
    for (const int node : all_nodes) shop.start(node, of_nodes);
    REQUIRE(shop.becomes_ready());
    std::string command = (usher::testing::source_folder() / "dev").string() + " balance " +
                          folder_.path().string() + " " + std::to_string(port_.port());
    for (const int node : all_nodes) command += " 127.0.0.1:" + std::to_string(shop.port(node));
    constexpr int exit_without_nginx = 77;
    const int status = std::system((command + " >&2").c_str());
    is_there_ = status == 0;
    if (WEXITSTATUS(status) == exit_without_nginx) {
      MESSAGE("skipped: nginx is unavailable");
      return;
    }
    REQUIRE(is_there_);
  }
  ~Balancer() {
    if (is_there_) (void)std::system(("kill $(cat " + pid_file() + ")").c_str());
  }
  Balancer(const Balancer&) = delete;
  Balancer& operator=(const Balancer&) = delete;
  [[nodiscard]] bool is_there() const { return is_there_; }
  [[nodiscard]] int port() const { return port_.port(); }

 private:
  [[nodiscard]] std::string pid_file() const { return folder_ / "balancer/pid"; }

  const TempDir folder_;
  const usher::testing::KeptPort port_;
  bool is_there_ = false;
};

int contract_cases() {
  const TempDir folder;
  REQUIRE(std::system((contract_at(0) + " --count --out=" + (folder / "count").string()).c_str()) ==
          0);
  std::ifstream said{folder / "count"};  // "... passing the current filters: 40"
  int count = 0;
  said.ignore(std::numeric_limits<std::streamsize>::max(), ':') >> count;
  return count;
}

}  // namespace

TEST_CASE("the contract holds while one node after the other is killed") {
  Shop shop;
  const Balancer balancer{shop};
  if (!balancer.is_there()) return;
  const std::string contract = "USHER_CONTRACT_BALANCER=1 " + contract_at(balancer.port());
  const int cases = contract_cases();
  REQUIRE(cases >= 40);
  constexpr int at_once = 5;
  for (int first = 1; first <= cases; first += at_once) {
    CAPTURE(first);
    const int victim = all_nodes[static_cast<std::size_t>(first / at_once) % all_nodes.size()];
    const std::string some =
        " --first=" + std::to_string(first) + " --last=" + std::to_string(first + at_once - 1);
    // Whichever it is, requests wait for it when it dies: those that it was asked, or is to decide.
    ::kill(shop[victim].pid(), SIGSTOP);
    auto status =
        std::async(std::launch::async, [&] { return std::system((contract + some).c_str()); });
    (void)status.wait_for(std::chrono::milliseconds{200});
    shop.kill(victim);
    CHECK(status.get() == 0);
    shop.start(victim);
    REQUIRE(shop.becomes_ready());
  }
}

TEST_CASE("nobody notices a node that is gone, and all that are gone are a 503") {
  Shop shop;
  const Balancer balancer{shop};
  if (!balancer.is_there()) return;
  Client seller{balancer.port(), "seller"};
  const auto ticket = "/api/tickets/" + seller.offer();
  shop[3].terminate();
  REQUIRE(shop[3].wait() == 0);
  for (int version = 1; version <= 6; ++version)  // it is its turn twice
    CHECK(seller.put(ticket, edit).header("etag") == '"' + std::to_string(version) + '"');

  shop.kill(1), shop.kill(2);
  const HeaderList named{{"X-Request-Id", "of-the-seller"}};
  for (const Answer& answer : {seller.get(ticket, named), seller.put(ticket, edit, named),
                               seller.post("/api/tickets", edit, named)}) {
    CHECK(answer.status == 503);
    CHECK(answer.header("retry-after") == "2");
    CHECK(answer.header("x-request-id") == "of-the-seller");
    CHECK(answer.errors() == Errors{"The outcome is not known yet, look again"});
  }
}

TEST_CASE("who reads at a node that hangs is answered by another one") {
  Shop shop;
  const Balancer balancer{shop};
  if (!balancer.is_there()) return;
  Client seller{balancer.port(), "seller"};
  const auto ticket = "/api/tickets/" + seller.offer();
  ::kill(shop[3].pid(), SIGSTOP);
  for (std::size_t i = 0; i < all_nodes.size(); ++i) CHECK(seller.get(ticket).status == 200);
  shop.kill(3);
}

TEST_CASE("a request that every node answers with 503 closes the shop for nobody") {
  Shop shop;
  const Balancer balancer{shop, {"--set", "payments.wait=100ms"}};
  if (!balancer.is_there()) return;
  Client buyer{balancer.port(), "buyer"};
  const Json payment{{"orderId", buyer.reserve(buyer.offer())}, {"token", "tok_hang"}};
  for (int repeat = 0; repeat < 4; ++repeat) {
    REQUIRE(buyer.post("/api/payments", payment, {{"Idempotency-Key", "once"}}).status == 503);
    CHECK(buyer.get("/api/tickets").status == 200);
  }
}

TEST_CASE("what nginx refuses itself is refused as by a node, and no sooner") {
  Shop shop;
  const Balancer balancer{shop};
  if (!balancer.is_there()) return;
  const auto answers_at = [](int port) {
    const auto with = [port](std::size_t bytes) {
      return Client{port}.get("/api/tickets", {{"Cookie", std::string(bytes, 'c')}});
    };
    return std::vector{with(9'000), with(40'000), Client{port}.get("/api/tickets/%zz"),
                       Client{port}.get("/api/tickets?q=" + std::string(40'000, 'q'))};
  };
  const auto own = answers_at(shop.port(1)), passed = answers_at(balancer.port());
  for (std::size_t i = 0; i < own.size(); ++i) {
    CAPTURE(i);
    CHECK(passed[i].status == own[i].status);
    CHECK(passed[i].header("content-type") == own[i].header("content-type"));
    CHECK(passed[i].errors().size() == own[i].errors().size());
    CHECK_FALSE(passed[i].json().is_discarded());
  }
}

}  // namespace cluster_balancer_test
