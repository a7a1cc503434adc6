// A node is away for long enough that nothing is as it was: the others have forgotten what it lacks
// of their logs, and are others; and its clock is wrong when it comes back.
#include <doctest/doctest.h>

#include <csignal>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/crowd.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/integration/support/shop.hpp"
#include "tests/support/built_files.hpp"

namespace cluster_away_test {

using namespace usher::integration;
using usher::testing::KeptPort;

namespace {

constexpr const char* day_s = "86400";

Environment with_clock_ahead(const std::string& seconds) {
  Environment all = test_secrets();
  all.emplace_back("LD_PRELOAD", usher::testing::built::other_clock);
  all.emplace_back("USHER_TEST_CLOCK_AHEAD_S", seconds);
  all.emplace_back("ASAN_OPTIONS", "verify_asan_link_order=0");
  return all;
}

long times_taking_part(const ServerProcess& node) {
  const std::string log = node.log(), line = "this node has caught up with its cluster";
  long times = 0;
  for (auto at = log.find(line); at != std::string::npos; at = log.find(line, at + 1)) ++times;
  return times;
}

// Until when the order of a new ticket holds, to the hour.
std::string hour_of_new_hold(int port) {
  const auto ticket = Client{port, "seller"}.offer();
  const auto order = Client{port, "buyer"}.post("/api/orders", {{"ticketId", ticket}});
  REQUIRE_MESSAGE(order.status == 201, order.text);
  return order.json().at("expiresAt").get<std::string>().substr(0, sizeof "2026-01-13T02" - 1);
}

}  // namespace

TEST_CASE("a node without a majority answers stale reads, and says how old they may be") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  Client client{shop.port(3), "seller"};
  const auto ticket = "/api/tickets/" + client.offer();
  REQUIRE(client.get("/api/tickets").json().size() == 1);  // so it is on this node's disk
  shop.kill(1), shop.kill(2);
  CHECK(client.get(ticket).status == 503);
  CHECK(client.get("/api/tickets").status == 503);
  CHECK(client.get("/api/tickets?consistency=stale").json().size() == 1);
  const auto stale = client.get(ticket + "?consistency=stale");
  REQUIRE(stale.json().at("title") == "Concert");
  const int age = std::stoi(stale.header("age"));
  CHECK(eventually(
      [&] { return std::stoi(client.get(ticket + "?consistency=stale").header("age")) > age; }));

  shop.kill(3);
  shop.start(3);  // it may be an old copy, for all that it knows
  CHECK(Client{shop.port(3)}.get(ticket + "?consistency=stale").status == 503);
}

TEST_CASE("a node that was away while its cluster changed has everything when it is ready") {
  constexpr int away = 3, leaver = 2;
  const Arguments short_holds{"--set", "orders.lifetime=3s",  "--set", "cluster.spread_leads_at=0",
                              "--set", "cluster.replicas=all"};
  Shop shop{short_holds};
  for (const int node : all_nodes) shop.start(node, short_holds);
  REQUIRE(shop.becomes_ready());
  const auto held = Client{shop.port(away), "seller"}.offer();
  const auto expired = Client{shop.port(away), "buyer"}.reserve(held);
  shop.kill(away);

  Acknowledged known;
  {
    std::vector<std::unique_ptr<Crowd>> crowds;
    for (const int node : {1, leaver})
      crowds.push_back(
          std::make_unique<Crowd>(shop.port(node), static_cast<unsigned>(node), known));
    REQUIRE(add_node(shop, further_node, short_holds));
    CHECK(eventually([&] { return shown(shop[1], further_node).value("state", "") == "member"; }));
    CHECK(eventually(
        [&] { return ask_cluster(shop[1], {"remove", std::to_string(leaver)}).status == 0; }));
    CHECK(eventually([&] { return shown(shop[1], leaver).at("votesIn") == 0; }));
    (void)known.wait_for_tickets(500);
  }
  Client buyer{shop.port(1), "buyer"}, other{shop.port(1), "other"};
  CHECK(becomes(buyer, expired, "cancelled"));
  const auto sold = other.reserve(held);
  CHECK(other.pay(sold).status == 201);
  for (const int node : {1, further_node}) {  // whoever starts has kept nothing for others
    shop.kill(node);
    shop.start(node, short_holds);
  }

  // The secret was changed meanwhile, as far as it knows.
  const Arguments announce{"announce", shop.data(away), "--new-key", "JWT_KEY"};
  REQUIRE(run_usher(announce).status == 0);
  shop.start(away, short_holds, {{"JWT_KEY", "the key of yesterday"}});
  CHECK(shop[away].logs("does not have the same key"));
  CHECK(shop.readiness(away).status == 503);
  shop.kill(away);

  REQUIRE(run_usher(announce).status == 0);
  shop.start(away, short_holds, with_clock_ahead(day_s));
  REQUIRE(eventually([&] { return shop.readiness(away).status == 200; }));
  const std::set<std::string> all{known.tickets.begin(), known.tickets.end()};
  CHECK(missing(shop.port(away), known, all) == std::vector<std::string>{});
  Client late{shop.port(away), "buyer"}, later{shop.port(away), "other"};
  CHECK(status_of(late, expired) == "cancelled");
  CHECK(status_of(later, sold) == "complete");
  CHECK(shop[leaver].wait() == 0);  // nobody needs its vote any more, as all have heard

  const auto before = hour_of_new_hold(shop.port(1)), here = hour_of_new_hold(shop.port(away)),
             after = hour_of_new_hold(shop.port(1));
  CHECK(before <= here);
  CHECK(here <= after);

  // It counts, and leads.
  CHECK(eventually([&] {
    const auto node = shown(shop[1], away);
    return node.at("votesIn") == 64 && node.at("behind") == 0 && node.at("leads") > 0;
  }));
  shop.kill(1);
  CHECK(eventually([&] { return !Client{shop.port(away), "seller"}.offer().empty(); }));
}

// It was ready at once, and for as long as it caught up its lists were refused.
TEST_CASE("a node that stood still takes part again when it has what it missed") {
  constexpr int slow = 3;
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  REQUIRE(eventually([&] { return times_taking_part(shop[slow]) == 1; }));
  ::kill(shop[slow].pid(), SIGSTOP);
  for (const int node : {1, 2}) CHECK(shop[node].logs("with node 3 has ended"));
  const auto ticket = Client{shop.port(1), "seller"}.offer();
  ::kill(shop[slow].pid(), SIGCONT);
  CHECK(eventually([&] { return times_taking_part(shop[slow]) == 2; }));
  CHECK(shop.readiness(slow).status == 200);
  CHECK(Client{shop.port(slow)}.get("/api/tickets/" + ticket).status == 200);
  CHECK(times_taking_part(shop[1]) == 1);  // which had a majority all the time
}

// It ended with status 2, after which systemd starts nothing again.
TEST_CASE("a node that comes back before the names of its cluster knows which one it is") {
  const TempDir folder;
  const KeptPort link;
  const auto serves_as = [&](const std::string& first_node) {
    const ServerProcess node{folder / "data",
                             {"--set", "cluster.first_nodes=" + first_node, "--set",
                              "cluster.listen=" + link.address()}};
    return eventually([&] { return Client{node.port()}.get("/readyz").status == 200; });
  };
  REQUIRE(serves_as(link.address()));
  CHECK(serves_as("not-yet.invalid:4100"));
}

// Holds began an hour ago, and all ended when a third node came.
TEST_CASE(
    "given a node alone, then a second one whose clock is behind does not set the time back") {
  Shop shop{/*founders=*/1};
  shop.start(1);
  REQUIRE(eventually([&] { return shop.readiness(1).status == 200; }));
  const auto before = hour_of_new_hold(shop.port(1));
  REQUIRE(add_node(shop, 2, {}, with_clock_ahead("-7200")));
  REQUIRE(eventually([&] { return shown(shop[1], 2).value("state", "") == "member"; }));
  CHECK(before <= hour_of_new_hold(shop.port(1)));
}

// Tickets that were reserved then stayed so for a day, and nothing said why.
TEST_CASE("a clock that is behind the newest event is in the log") {
  const TempDir folder;
  {
    const ServerProcess node{folder / "data", {}, with_clock_ahead(day_s)};
    REQUIRE_FALSE(Client{node.port(), "seller"}.offer().empty());
  }
  const ServerProcess node{folder / "data"};
  CHECK(node.logs("clock is behind the newest event"));
}

}  // namespace cluster_away_test
