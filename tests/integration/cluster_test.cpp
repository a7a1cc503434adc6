// Three real nodes as one shop: founded, killed one by one and all at once under load over HTTP to
// all of them. What any of them has acknowledged, all of them show.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <future>
#include <map>
#include <memory>
#include <random>
#include <regex>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/contract_suite.hpp"
#include "tests/integration/support/crowd.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/integration/support/shop.hpp"

namespace cluster_test {

using namespace usher::integration;
using std::chrono::milliseconds;
using usher::testing::KeptPort;

namespace {

const std::pair<std::string, std::string> as_json{"Accept", "application/json"};

// The path that a Link header leads to.
std::string next_of(const Answer& page) {
  const auto link = page.header("link");
  return link.substr(std::min<std::size_t>(link.size(), 1), link.find('>') - 1);
}

// Of each whole event of a stream, its id and its line of data.
std::vector<std::pair<std::string, Json>> events_in(const std::string& stream) {
  std::vector<std::pair<std::string, Json>> events;
  std::size_t begin = 0;
  for (auto end = stream.find("\n\n"); end != std::string::npos; end = stream.find("\n\n", begin)) {
    const std::string block = stream.substr(begin, end - begin) + "\n";
    begin = end + 2;
    const auto field = [&](const std::string& name) {
      const auto at = block.find(name + ": ");
      if (at == std::string::npos) return std::string{};
      const auto from = at + name.size() + 2;
      return block.substr(from, block.find('\n', from) - from);
    };
    if (const auto data = field("data"); !data.empty())
      events.emplace_back(field("id"), Json::parse(data));
  }
  return events;
}

}  // namespace

TEST_CASE("a node that waits for the others is alive, not ready, and says for whom") {
  Shop shop;
  shop.start(1), shop.start(2);
  CHECK(Client{shop.port(1)}.get("/healthz").status == 200);
  CHECK(eventually([&] {
    return shop.readiness(1).errors() ==
           Errors{"The cluster is not bootstrapped yet: waiting for node 3"};
  }));
  CHECK(shop.readiness(1).status == 503);
  CHECK(
      Client{shop.port(1), "seller"}.post("/api/tickets", {{"title", "x"}, {"price", 1}}).status ==
      503);
  CHECK(Client{shop.port(1)}.get("/api/tickets").status == 503);
  shop[1].terminate();
  CHECK(shop[1].wait() == 0);
}

TEST_CASE("a cluster that can't be is refused before it begins") {
  const TempDir folder;
  const std::string nodes = "cluster.first_nodes=127.0.0.1:4101,127.0.0.1:4102";
  const auto without_key = refused_start(
      folder / "data", {"--set", nodes, "--set", "cluster.node=1"}, {{"JWT_KEY", ""}});
  CHECK(without_key.status == 2);
  CHECK(without_key.err.find("JWT_KEY") != std::string::npos);
  const auto without_place = refused_start(folder / "data", {"--set", nodes});
  CHECK(without_place.status == 2);
  CHECK(without_place.err.find("cluster.node") != std::string::npos);
  const auto nowhere = refused_start(
      folder / "data", {"--set", "cluster.first_nodes=127.0.0.1:4101,no-such-host.invalid:4102"});
  CHECK(nowhere.status == 2);
  CHECK(nowhere.err.find("no-such-host.invalid") != std::string::npos);
  const auto hidden = refused_start(folder / "data",
                                    {"--set", "cluster.first_nodes=localhost:4101,192.0.2.1:4101"});
  CHECK(hidden.status == 2);
  CHECK_MESSAGE(hidden.err.find("resolves to loopback") != std::string::npos, hidden.err);
  CHECK_FALSE(std::filesystem::exists(folder / "data"));
}

// A third of the buyers would have paid nothing.
TEST_CASE("nodes of which one takes play money refuse each other") {
  Shop shop;
  Environment with_stripe = test_secrets();
  with_stripe.emplace_back("STRIPE_KEY", "sk_test_of_the_cluster_tests");
  shop.start(1);
  shop.start(2, {"--set", "payments.stripe_base_url=http://127.0.0.1:1"}, with_stripe);
  CHECK(shop[2].logs("node 1 has sandbox and node 2 has stripe as payments.gateway"));
}

TEST_CASE("a node that knows its place waits for the names of the others") {
  const TempDir folder;
  const KeptPort link;
  const ServerProcess node{folder / "data",
                           {"--set", "cluster.first_nodes=" + link.address() + ",not-yet.invalid:1",
                            "--set", "cluster.node=1"}};
  CHECK(eventually(
      [&] { return node.log().find("not-yet.invalid can't be looked up") != std::string::npos; }));
  CHECK(Client{node.port()}.get("/readyz").errors() ==
        Errors{"The cluster is not bootstrapped yet: waiting for node 2"});
}

TEST_CASE("what one node acknowledges, all show; alone none of them starts any more") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node, {"--set", "rate.signin_failures_free=5"});
  REQUIRE(shop.becomes_ready());
  std::vector<std::string> tickets;
  for (const int node : all_nodes) tickets.push_back(Client{shop.port(node), "seller"}.offer());
  const auto order = Client{shop.port(1), "buyer"}.reserve(tickets[1]);
  CHECK(Client{shop.port(2), "buyer"}.pay(order).status == 201);
  for (const int node : all_nodes) {
    CAPTURE(node);
    Client reader{shop.port(node), "buyer"};
    for (const auto& ticket : tickets) CHECK(reader.get("/api/tickets/" + ticket).status == 200);
    CHECK(status_of(reader, order) == "complete");
    CHECK(reader.get("/api/tickets").json().size() == 2);
  }
  // Also who has signed in from where: nobody is paused there for wrong passwords.
  const auto ada = [](const std::string& password) {
    return Json{{"email", "ada@example.com"}, {"password", password}};
  };
  CHECK(Client{shop.port(1)}.post("/api/users/signup", ada("secret")).status == 201);
  for (int i = 0; i < 8; ++i)
    CHECK(Client{shop.port(2)}.post("/api/users/signin", ada("wrong")).status == 400);
  CHECK(Client{shop.port(2)}.post("/api/users/signin", ada("secret")).status == 200);
  CHECK(run_usher({"backup", "--node", shop[1].address()}, test_secrets()).status == 0);
  for (const int node : {2, 3}) shop[node].terminate();
  for (const int node : {2, 3}) CHECK(shop[node].wait() == 0);
  const auto backup = run_usher({"backup", "--node", shop[1].address()}, test_secrets());
  CHECK(backup.status == 1);
  CHECK_MESSAGE(backup.err.find("may lack acknowledged writes") != std::string::npos, backup.err);
  shop[1].terminate();
  CHECK(shop[1].wait() == 0);
  const auto alone = refused_start(shop.data(1), {});
  CHECK(alone.status == 1);
  CHECK(alone.err.find("belongs to node 1 of the cluster usher") != std::string::npos);
}

TEST_CASE("an existing shop becomes a cluster by one backup that is restored on every node") {
  const TempDir folder;
  std::string ticket, order;
  {
    ServerProcess alone{folder / "alone"};
    ticket = Client{alone.port(), "seller"}.offer();
    order = Client{alone.port(), "buyer"}.reserve(ticket);
    alone.terminate();
    REQUIRE(alone.wait() == 0);
  }
  REQUIRE(run_usher({"backup", folder / "alone", "--to", folder / "backups"}).status == 0);
  Shop shop;
  for (const int node : {1, 2})
    REQUIRE(run_usher({"restore", folder / "backups", shop.data(node)}).status == 0);
  for (const int node : all_nodes) shop.start(node);
  CHECK(shop[3].logs("node 1 and node 3 do not hold the same data"));
  shop.kill(3);
  lose_disk(shop.data(3));
  REQUIRE(run_usher({"restore", folder / "backups", shop.data(3)}).status == 0);
  shop.start(3);
  REQUIRE(shop.becomes_ready());
  CHECK(Client{shop.port(2), "buyer"}.pay(order).status == 201);
  for (const int node : all_nodes) {
    CAPTURE(node);
    Client buyer{shop.port(node), "buyer"};
    CHECK(status_of(buyer, order) == "complete");
  }
}

TEST_CASE("an existing shop becomes a cluster where it is, and others join it while it sells") {
  Shop shop{/*founders=*/1};
  std::string order;
  {
    ServerProcess alone{shop.data(1)};
    order = Client{alone.port(), "buyer"}.reserve(Client{alone.port(), "seller"}.offer());
    alone.terminate();
    REQUIRE(alone.wait() == 0);
  }
  shop.start(1);
  REQUIRE(eventually([&] { return shop.readiness(1).status == 200; }));
  Acknowledged known;
  {
    const Crowd crowd{shop.port(1), 1, known};
    for (const int node : {2, 3}) {
      REQUIRE(add_node(shop, node));
      CHECK(eventually([&] { return shown(shop[1], node).value("state", "") == "member"; }));
    }
  }
  REQUIRE(shop.becomes_ready());
  shop.kill(1);
  for (const int node : {2, 3}) {
    CAPTURE(node);
    const std::set<std::string> all{known.tickets.begin(), known.tickets.end()};
    CHECK(eventually([&] { return missing(shop.port(node), known, all).empty(); }));
  }
  CHECK(Client{shop.port(3), "buyer"}.pay(order).status == 201);

  // With a new disk it founded a second cluster, and sold from an empty shop.
  lose_disk(shop.data(1));
  shop.start(1);
  REQUIRE(shop[1].logs("the store of node 1 is not the one that the cluster knows"));
  std::this_thread::sleep_for(std::chrono::seconds{3});  // it would have by now
  CHECK(shop.readiness(1).status == 503);
  REQUIRE(eventually([&] { return ask_cluster(shop[2], {"replace", "1"}).status == 0; }));
  REQUIRE(shop.becomes_ready());
  Client buyer{shop.port(1), "buyer"};
  CHECK(status_of(buyer, order) == "complete");
}

TEST_CASE("first nodes that have all lost their disks found no second shop beside a later one") {
  Shop shop{/*founders=*/2};
  for (const int node : {1, 2}) shop.start(node);
  REQUIRE(eventually([&] { return shop.readiness(1).status == 200; }));
  REQUIRE(add_node(shop, 3));
  REQUIRE(shop.becomes_ready());
  for (const int node : {1, 2}) {
    shop.kill(node);
    lose_disk(shop.data(node));
  }
  for (const int node : {1, 2}) shop.start(node);
  REQUIRE(shop[1].logs("the store of node 1 is not the one that the cluster knows"));
  std::this_thread::sleep_for(std::chrono::seconds{3});  // they would have by now
  for (const int node : {1, 2})
    CHECK(eventually([&] {
      return shop.readiness(node).errors().at(0).find("usher cluster replace") != std::string::npos;
    }));
}

TEST_CASE("a cluster gets other shards by one rebuild that is restored on every node") {
  const TempDir folder;
  Shop former;
  for (const int node : all_nodes) former.start(node);
  REQUIRE(former.becomes_ready());
  const auto order =
      Client{former.port(2), "buyer"}.reserve(Client{former.port(3), "seller"}.offer());
  // A list is read from the node's own disk.
  REQUIRE(eventually(
      [&] { return Client{former.port(1), "buyer"}.get("/api/orders").json().size() == 1; }));
  const auto read = next_of(Client{former.port(1)}.get("/api/events", {as_json}));
  for (const int node : all_nodes) former.kill(node);

  const auto usher = [](const Arguments& words) {
    const auto done = run_usher(words);
    REQUIRE_MESSAGE(done.status == 0, done.err);
  };
  const auto copy = folder / "copy", rebuilt = folder / "rebuilt";
  usher({"backup", former.data(1), "--to", folder / "former"});
  usher({"restore", folder / "former", copy});
  usher({"rebuild", copy, "--shards", "16", "--to", rebuilt});
  usher({"backup", rebuilt, "--to", folder / "backups"});
  Shop shop;
  for (const int node : all_nodes) {
    usher({"restore", folder / "backups", shop.data(node)});
    shop.start(node, {"--set", "journal.shard_count=16"});
  }
  REQUIRE(shop.becomes_ready());
  CHECK(Client{shop.port(3), "buyer"}.pay(order).status == 201);
  CHECK(Client{shop.port(1)}.get(read, {as_json}).status == 410);  // another history
}

TEST_CASE("an old copy of a data directory is refused, and the right one is taken") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  const auto stop = [&] {
    shop[3].terminate();
    REQUIRE(shop[3].wait() == 0);
  };
  const auto folder = shop.data(3).parent_path();
  (void)Client{shop.port(1), "seller"}.offer();
  stop();
  std::filesystem::copy(shop.data(3), folder / "old", std::filesystem::copy_options::recursive);
  shop.start(3);
  REQUIRE(shop.becomes_ready());
  const auto ticket = Client{shop.port(3), "seller"}.offer();
  stop();
  std::filesystem::rename(shop.data(3), folder / "right");
  std::filesystem::rename(folder / "old", shop.data(3));
  shop.start(3);
  CHECK(shop[3].wait() == 3);
  CHECK(shop[3].logs("this data directory is an old copy: node"));
  // A service manager started it again and again, and some time it was believed.
  const auto again = refused_start(shop.data(3), shop.part_of(3));
  CHECK_MESSAGE(again.err.find("an earlier start found") != std::string::npos, again.err);
  lose_disk(shop.data(3));
  std::filesystem::rename(folder / "right", shop.data(3));
  shop.start(3);
  REQUIRE(shop.becomes_ready());
  CHECK(Client{shop.port(3), "buyer"}.get("/api/tickets/" + ticket).status == 200);
}

TEST_CASE("a request is explained by the lines of all nodes that had to do with it") {
  Shop shop;
  for (const int node : all_nodes)
    shop.start(node, {"--set", "log.access=true", "--set", "cluster.spread_leads_at=0"});
  REQUIRE(shop.becomes_ready());
  // Of the lines that begin so: who has written the first; 0: nobody.
  const auto who_wrote = [&](const std::string& request, const std::string& text) {
    const auto explained = Json::parse(ask_cluster(shop[2], {"explain", request, "--json"}).out);
    for (const auto& line : explained.at("lines"))
      if (line.at("text").get<std::string>().starts_with(text)) return line.at("node").get<int>();
    return 0;
  };

  // Node 1 leads a third of the tickets itself.
  Client seller{shop.port(1), "seller"};
  std::string request, ticket;
  int leader = 0;
  for (int i = 0; i < 100 && leader == 0; ++i) {
    request = "offer-" + std::to_string(i);
    const auto offered = seller.post("/api/tickets", {{"title", "Concert"}, {"price", 20}},
                                     {{"X-Request-Id", request}});
    REQUIRE(offered.status == 201);
    CHECK(offered.header("x-request-id") == request);
    ticket = offered.json().at("id");
    leader = who_wrote(request, "handled a forwarded request what=Ticket shard=");
  }
  CHECK(leader > 1);
  CHECK(
      eventually([&] { return who_wrote(request, "request client=127.0.0.1 method=POST") == 1; }));
  const auto words = ask_cluster(shop[3], {"explain", request}).out;
  const auto led =
      words.find("  node " + std::to_string(leader) + "  debug  handled a forwarded request");
  CHECK(led < words.find("  node 1  info  request client="));

  // What is done for it later, and by others, belongs to it, too.
  const auto order = Client{shop.port(1), "buyer"}.reserve(ticket);
  const auto paid = Client{shop.port(3), "buyer"}.post(
      "/api/payments", {{"orderId", order}, {"token", "tok_unknown"}}, {{"X-Request-Id", "pay"}});
  CHECK(paid.status == 201);
  CHECK(who_wrote("pay", "payment ") > 0);

  CHECK(ask_cluster(shop[1], {"explain", "nobody"}).out.starts_with("no node has this request"));
  shop.kill(3);
  CHECK(eventually([&] {
    return ask_cluster(shop[1], {"explain", request}).out.find("node 3 is unreachable") !=
           std::string::npos;
  }));
}

TEST_CASE("a lost disk is replaced while the others sell") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  const auto ticket = Client{shop.port(3), "seller"}.offer();
  const auto ask = [&](const Arguments& more) { return ask_cluster(shop[1], more); };
  const auto refused = ask({"replace", "3"});
  if (std::getenv("USHER_TEST_GROWN")) {  // an added node looks like one that was replaced before
    CHECK(refused.out.find("nothing was changed") != std::string::npos);
  } else {
    CHECK(refused.status == 1);
    CHECK(refused.err.find("node 3 is connected") != std::string::npos);
  }
  shop.kill(3);
  lose_disk(shop.data(3));
  shop.start(3);
  CHECK(eventually([&] { return ask({"replace", "3"}).status == 0; }));
  const auto order = Client{shop.port(1), "buyer"}.reserve(ticket);
  CHECK(eventually([&] {
    const auto node = shown(shop[1], 3);
    return node.at("votesIn") == 64 && node.at("behind") == 0;
  }));
  REQUIRE(shop.becomes_ready());
  // What the others had is there, and counts: one of them may go.
  shop.kill(1);
  CHECK(eventually([&] { return Client{shop.port(3), "buyer"}.pay(order).status == 201; }));
}

TEST_CASE("one node leads all shards, and when it is gone another one does") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  const auto leads = [&](int node) { return shown(shop[3], node).at("leads").get<int>(); };
  CHECK(eventually([&] { return leads(1) == 64; }));
  shop.kill(1);
  CHECK(eventually([&] { return leads(2) == 64; }));
  shop.start(1);
  CHECK(eventually([&] { return leads(1) == 64; }));
  CHECK_FALSE(Client{shop.port(3), "seller"}.offer().empty());
}

TEST_CASE("while all sell a fourth node is added, and one of the first is removed") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node, {"--set", "cluster.spread_leads_at=0"});
  REQUIRE(shop.becomes_ready());
  Acknowledged known;
  std::vector<std::unique_ptr<Crowd>> crowds;
  const auto sell_at = [&](int node) {
    crowds.push_back(std::make_unique<Crowd>(shop.port(node), static_cast<unsigned>(node), known));
  };
  for (const int node : all_nodes) sell_at(node);
  std::size_t sold = known.wait_for_tickets(20).size();

  const std::string address = shop.link_address(further_node);
  REQUIRE(add_node(shop, further_node));
  CHECK(shop[further_node].logs("usher cluster add " + address));
  CHECK(eventually([&] { return shop.readiness(further_node).status == 200; }));
  sell_at(further_node);
  CHECK(eventually([&] { return shown(shop[2], further_node).value("state", "") == "member"; }));
  sold = known.wait_for_tickets(sold + 20).size();

  CHECK(ask_cluster(shop[1], {"drain", "3"}).status == 0);
  CHECK(eventually([&] { return shown(shop[1], 3).at("leads") == 0; }));
  CHECK(ask_cluster(shop[1], {"drain", "3", "--undo"}).status == 0);
  CHECK(eventually([&] { return shown(shop[1], 3).at("leads") > 0; }));

  REQUIRE(eventually([&] { return ask_cluster(shop[3], {"remove", "2"}).status == 0; }));
  CHECK(shop[2].wait() == 0);
  CHECK(shop[2].logs("node 2 was removed from its cluster"));
  (void)known.wait_for_tickets(sold + 20);
  crowds.clear();

  // The settings of those that stay still name the first three.
  constexpr std::array<int, 3> that_stay = {1, 3, further_node};
  for (const int node : that_stay) shop.kill(node);
  for (const int node : that_stay) shop.start(node);
  const std::set<std::string> all{known.tickets.begin(), known.tickets.end()};
  for (const int node : that_stay) {
    CAPTURE(node);
    REQUIRE(eventually([&] { return shop.readiness(node).status == 200; }));
    CHECK(missing(shop.port(node), known, all) == std::vector<std::string>{});
  }
  CHECK(shown(shop[1], 2).empty());
  const auto refused = refused_start(
      shop.data(2), {"--set", "cluster.join=" + address, "--set", "cluster.listen=127.0.0.1:1"});
  CHECK(refused.status == 1);
  CHECK(refused.err.find("node 2 was removed from its cluster") != std::string::npos);
}

TEST_CASE("nodes that run are compared, and where they hold something else is said") {
  // Two clusters that begin with the same, and go on differently.
  const TempDir folder;
  {
    ServerProcess alone{folder / "alone"};
    Client seller{alone.port(), "seller"};
    for (int i = 0; i < 200; ++i) (void)seller.offer();
    alone.terminate();
    REQUIRE(alone.wait() == 0);
  }
  REQUIRE(run_usher({"backup", folder / "alone", "--to", folder / "backups"}).status == 0);
  Shop shop, other;
  for (const int node : all_nodes)
    for (Shop* each : {&shop, &other}) {
      REQUIRE(run_usher({"restore", folder / "backups", each->data(node)}).status == 0);
      each->start(node);
    }
  REQUIRE(shop.becomes_ready());
  REQUIRE(other.becomes_ready());
  const auto compare = [](const std::string& nodes) {
    return run_usher({"cluster", "verify", "--node", nodes});
  };
  const std::string all = shop[1].address() + "," + shop[2].address() + "," + shop[3].address();
  {
    Acknowledged known;
    const Crowd crowd{shop.port(1), 1, known};
    (void)known.wait_for_tickets(100);
    const auto alike = compare(all);  // while more comes
    CHECK_MESSAGE(alike.status == 0, alike.out, alike.err);
    CHECK(alike.out.find("3 nodes hold the same ") == 0);
  }
  const std::string two = shop[1].address() + "," + other[2].address();
  const auto apart = compare(two);
  CHECK(apart.out.empty());  // they are alike as far as both have records
  CHECK(apart.status == 1);
  CHECK_MESSAGE(apart.err.find("belong to two clusters") != std::string::npos, apart.err);
  Client seller{other.port(1), "seller"};
  for (int i = 0; i < 200; ++i) (void)seller.offer();
  const auto unlike = compare(two);
  CHECK(unlike.status == 1);
  CHECK_MESSAGE(std::regex_search(unlike.out, std::regex{"shard [0-9]+: node 1 and node 2 hold "
                                                         "different records from offset [1-9]"}),
                unlike.out, unlike.err);
  const auto report = Json::parse(run_usher({"cluster", "verify", "--json", "--node", two}).out);
  CHECK(report.at("clean") == false);
  CHECK(report.at("differences").at(0).at("nodes") == Json{1, 2});
  const auto one = compare(shop[1].address());
  CHECK(one.status == 1);
  CHECK_MESSAGE(one.err.find("several nodes are on one machine") != std::string::npos, one.err);
  CHECK(compare(all + "," + shop[2].address()).err.find("listed twice") != std::string::npos);
}

TEST_CASE("each node killed in turn, then all at once, under load: nothing acknowledged is lost") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  Acknowledged known;
  constexpr int rounds = 6;
  for (int round = 0; round < rounds; ++round) {
    CAPTURE(round);
    const int victim = 1 + round % 3;
    {
      std::vector<std::unique_ptr<Crowd>> crowds;
      for (const int node : all_nodes)
        crowds.push_back(std::make_unique<Crowd>(shop.port(node),
                                                 static_cast<unsigned>(10 * round + node), known));
      const std::size_t before = known.wait_for_tickets(1).size();
      std::this_thread::sleep_for(milliseconds(300));  // the crowds work
      shop.kill(victim);
      // The others go on without it.
      (void)known.wait_for_tickets(before + 50);
      shop.start(victim);
      std::this_thread::sleep_for(milliseconds(300));  // the crowds work
      if (round == rounds - 1)
        for (const int node : all_nodes) shop.kill(node);
    }
    if (round == rounds - 1)
      for (const int node : all_nodes) shop.start(node);
    REQUIRE(shop.becomes_ready());
  }
  const std::set<std::string> all{known.tickets.begin(), known.tickets.end()};
  for (const int node : all_nodes) {
    CAPTURE(node);
    CHECK(missing(shop.port(node), known, all) == std::vector<std::string>{});
  }
  MESSAGE(known.tickets.size(), " tickets, ", known.orders.size(), " orders, ", known.paid.size(),
          " payments were acknowledged");
  CHECK(known.orders.size() > 20);
  CHECK_FALSE(known.paid.empty());
  for (const int node : all_nodes) shop[node].terminate();
  for (const int node : all_nodes) {
    CAPTURE(node);
    CHECK(shop[node].wait() == 0);
    const auto verified = run_usher({"verify", shop.data(node)});
    CHECK_MESSAGE(verified.status == 0, verified.out, verified.err);
  }
}

TEST_CASE(
    "a cursor of one node holds on all: who changes nodes is told everything, by polls once") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  Acknowledged known;
  std::vector<std::unique_ptr<Crowd>> crowds;
  for (const int node : all_nodes)
    crowds.push_back(std::make_unique<Crowd>(shop.port(node), static_cast<unsigned>(node), known));
  (void)known.wait_for_tickets(10);

  std::mt19937 dice{7};
  const auto any_port = [&] { return shop.port(all_nodes[dice() % all_nodes.size()]); };
  std::map<std::string, int> polled;
  std::set<std::string> streamed;
  std::string next = "/api/events?limit=20&after=0", last_id;
  const auto poll = [&] {
    const auto page = Client{any_port()}.get(next, {as_json});
    REQUIRE(page.status == 200);
    for (const auto& event : page.json())
      if (event.at("subject") == "ticket:created") ++polled[event.at("data").at("id")];
    next = next_of(page);
    return page.json().size();
  };
  const auto stream = [&](std::size_t wanted) {
    HeaderList headers{{"Accept", "text/event-stream"}};
    if (!last_id.empty()) headers.emplace_back("Last-Event-ID", last_id);
    const auto text = Client{any_port()}.stream(
        "/api/events?after=0", headers, std::chrono::seconds(10),
        [&](const std::string& so_far) { return events_in(so_far).size() < wanted; });
    CHECK(text.find("event: reset") == std::string::npos);
    for (const auto& [id, data] : events_in(text)) {
      CHECK(id.size() <= 400);
      last_id = id;
      if (data.value("version", -1) == 0 && data.contains("title")) streamed.insert(data.at("id"));
    }
  };
  for (int turn = 0; turn < 20; ++turn) {
    (void)poll();
    stream(30);
  }
  crowds.clear();
  while (poll() > 0) {
  }
  // Of another history: told so once, wherever it comes back.
  const auto begin = [&](int node, const std::string& id) {
    return Client{shop.port(node)}.stream(
        "/api/events", {{"Last-Event-ID", id}}, std::chrono::seconds(10),
        [](const std::string& so_far) { return so_far.find("event: ") == std::string::npos; });
  };
  const std::string told = begin(1, "00000001" + last_id.substr(8));
  CHECK(told.find("event: reset") != std::string::npos);
  const auto id = told.substr(told.find("id: ") + 4);
  (void)Client{shop.port(3), "seller"}.offer();
  for (const int node : all_nodes)
    CHECK(begin(node, id.substr(0, id.find('\n'))).find("event: ticket:created") !=
          std::string::npos);
  const std::set<std::string> all{known.tickets.begin(), known.tickets.end()};
  CHECK(all.size() > 20);
  for (const auto& ticket : all) {
    CAPTURE(ticket);
    CHECK(polled[ticket] == 1);
  }
  CHECK(eventually([&] {
    stream(200);
    return std::includes(streamed.begin(), streamed.end(), all.begin(), all.end());
  }));

  // Numbers are a node's own; a name of another history is told so.
  const auto foreign = "/api/events?after=00000001" + next.substr(next.rfind('.'));
  CHECK(Client{any_port()}.get(foreign, {as_json}).status == 410);
  // It was taken for a place of whatever node was asked.
  CHECK(Client{any_port()}.get("/api/events?after=20-00000001", {as_json}).status == 410);
}

// It lacks more than the others keep of their logs, so it gets copies of records, of which a
// subscription's place is none: it began again from the first event.
TEST_CASE("a new disk learns how far subscriptions got, and streams go on there where they were") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  const HeaderList as_operator{{"Authorization", "Bearer " + operator_token}};
  const auto tell = [&](const std::string& what, const Json& body) {
    return Client{shop.port(1)}.post("/api/subscriptions/all" + what, body, as_operator);
  };
  const auto behind = [&](int node) {
    const auto row = Client{shop.port(node)}.get("/api/subscriptions", as_operator).json().at(0);
    return row.at("behind").get<int>() + row.at("unsettled").get<int>();
  };
  Client seller{shop.port(1), "seller"};
  for (int i = 0; i < 20; ++i) (void)seller.offer();
  REQUIRE(Client{shop.port(1)}
              .put("/api/subscriptions/all", {{"subjects", {"*"}}}, as_operator)
              .status == 201);
  for (std::size_t taken = 0; taken < 20;) {
    const auto events = tell("/next", {{"limit", 100}, {"waitMs", 5'000}}).json().at("events");
    Json leases = Json::array();
    for (const auto& event : events) leases.push_back(event.at("lease"));
    if (!leases.empty()) CHECK(tell("/ack", {{"leases", leases}}).status == 200);
    taken += events.size();
  }
  CHECK(eventually([&] { return behind(2) == 0; }));
  const auto streamed = [&](int node, const std::string& id, std::size_t wanted) {
    return events_in(Client{shop.port(node)}.stream(
        "/api/events?after=0", {{"Last-Event-ID", id}}, std::chrono::seconds(10),
        [&](const std::string& so_far) { return events_in(so_far).size() < wanted; }));
  };
  const auto all = streamed(1, "0", 20);
  REQUIRE(all.size() == 20);

  shop.kill(3);
  lose_disk(shop.data(3));
  for (const int node : {1, 2}) {  // whoever starts has kept nothing for others
    shop.kill(node);
    shop.start(node);
  }
  shop.start(3);
  CHECK(eventually([&] {
    return run_usher({"cluster", "replace", "3", "--node", shop[1].address()}, test_secrets())
               .status == 0;
  }));
  REQUIRE(shop.becomes_ready());
  CHECK(eventually([&] { return behind(3) == 0; }));

  // Its feed has come shard by shard: who lacked a few events got nearly all there are, and a
  // cursor that was behind the one that he had come with.
  std::multiset<Json> lacking;
  for (std::size_t i = 15; i < all.size(); ++i) lacking.insert(all[i].second);
  const auto rest = streamed(3, all[14].first, lacking.size());
  REQUIRE(rest.size() == lacking.size());
  for (const auto& [id, data] : rest) CHECK(lacking.erase(data) == 1);
  CHECK(streamed(2, rest.front().first, 4).size() == 4);
}

// Each of its polls had the event for an ack's time: it was a dead letter that nobody had seen.
TEST_CASE("what members waited for through a node that is killed goes to those who are there") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  REQUIRE(eventually([&] { return shown(shop[1], 1).at("leads") == 64; }));
  const HeaderList as_operator{{"Authorization", "Bearer " + operator_token}};
  const auto next = [&](int node) {
    return Client{shop.port(node)}.post("/api/subscriptions/all/next", {{"waitMs", 20'000}},
                                        as_operator);
  };
  const Json definition{{"subjects", {"*"}}, {"deliveriesMax", 1}};
  REQUIRE(Client{shop.port(1)}.put("/api/subscriptions/all", definition, as_operator).status ==
          201);
  auto in_vain = std::async(std::launch::async, next, 2);
  REQUIRE(in_vain.wait_for(std::chrono::seconds{1}) == std::future_status::timeout);
  shop.kill(2);
  REQUIRE(shop[1].logs("with node 2 has ended"));
  (void)Client{shop.port(1), "seller"}.offer();
  const auto events = next(3).json().at("events");
  REQUIRE(events.size() == 1);
  CHECK(events[0].at("delivery") == 1);
}

TEST_CASE("any node of three keeps the contract of a node alone") {
  for (const int asked : all_nodes) {
    CAPTURE(asked);
    Shop shop;  // the contract's users sign up once
    for (const int node : all_nodes) shop.start(node);
    REQUIRE(shop.becomes_ready());
    CHECK(std::system(contract_at(shop.port(asked)).c_str()) == 0);
  }
}

TEST_CASE("what an operator asks of a cluster is answered and counted as all else") {
  Shop shop{1};
  shop.start(1);
  const HeaderList as_operator{{"Authorization", "Bearer " + operator_token}};
  const auto status = Client{shop.port(1)}.get("/api/admin/cluster", as_operator);
  CHECK(status.status == 200);
  CHECK(status.header("x-content-type-options") == "nosniff");
  const auto metrics = Client{shop.port(1)}.get("/metrics", as_operator).text;
  CHECK(metrics.find("\"/api/admin/cluster\"") != std::string::npos);
}

}  // namespace cluster_test
