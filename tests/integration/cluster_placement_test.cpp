// Real nodes, and an operator who says who leads, where they stand, and who goes on alone.
#include <doctest/doctest.h>

#include <csignal>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/crowd.hpp"
#include "tests/integration/support/faults.hpp"
#include "tests/integration/support/shop.hpp"
#include "tests/integration/support/taken_port.hpp"

namespace cluster_placement_test {

using namespace usher::integration;

namespace {

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

Json status_at(const ServerProcess& node) {
  return Json::parse(ask_cluster(node, {"status", "--json"}).out);
}

// To its end.
std::string change(const ServerProcess& node, Arguments words) {
  words.insert(words.end(), {"--wait", "2m"});
  const auto done = ask_cluster(node, words);
  CHECK_MESSAGE(done.status == 0, done.out, done.err);
  return done.out;
}

Arguments in_zone(const std::string& zone) {
  return {"--set", "cluster.zone=" + zone, "--set", "cluster.replicas=all"};
}

bool shows_all(const Shop& shop, int node, const Acknowledged& known) {
  const std::set<std::string> all{known.tickets.begin(), known.tickets.end()};
  return eventually([&] { return missing(shop.port(node), known, all).empty(); });
}

}  // namespace

TEST_CASE("leads go where an operator wants them, fail no request, and stay over a restart") {
  Shop shop;
  const Arguments few_shards{"--set", "journal.shard_count=12", "--set",
                             "cluster.spread_leads_at=100"};
  for (const int node : all_nodes) shop.start(node, few_shards);
  REQUIRE(shop.becomes_ready());
  Acknowledged known;
  Crowd crowd{shop.port(2), 1, known};
  const std::string ticket = known.wait_for_tickets(10).front();

  CHECK(change(shop[3], {"balance"}).ends_with("  done\n"));
  CHECK(eventually([&] { return shown(shop[1], 2).at("leads") == 4; }));
  const auto shard =
      Json::parse(change(shop[1], {"move", ticket, "--to", "3", "--json"})).at("shard");
  CHECK(status_at(shop[1]).at("leaders").at(shard.get<std::size_t>()) == 3);
  CHECK(has(change(shop[2], {"move", shard.dump(), "--to", "2"}),
            "node 2 is now the preferred leader of shard " + shard.dump()));
  crowd.stop();
  CHECK(crowd.refused().count == 0);

  for (const int node : all_nodes) shop.kill(node);
  for (const int node : all_nodes) shop.start(node, few_shards);
  REQUIRE(shop.becomes_ready());
  CHECK(eventually(
      [&] { return status_at(shop[3]).at("leaders").at(shard.get<std::size_t>()) == 2; }));
  CHECK(
      has(ask_cluster(shop[3], {"status"}).out, "shard " + shard.dump() + " is pinned to node 2"));
  CHECK(has(ask_cluster(shop[1], {"move", "12", "--to", "2"}).err, "use a number from 0 to 11"));
  CHECK(has(ask_cluster(shop[1], {"move", "1", "--to", "4"}).err, "there is no node 4"));
  CHECK(ask_cluster(shop[1], {"move", "1"}).status == 2);
  CHECK(ask_cluster(shop[1], {"balance", "--undo"}).status == 0);
  CHECK(status_at(shop[1]).at("moved").empty());
  CHECK(status_at(shop[1]).at("isBalanced") == false);
}

TEST_CASE("a service token for the cluster changes it, and is good for nothing else") {
  Shop shop{1};
  shop.start(1);
  REQUIRE(eventually([&] { return shop.readiness(1).status == 200; }));
  const auto token_for = [&](const std::string& scope) -> HeaderList {
    const auto made = run_usher(
        {"token", "create", "--service", "deploy", "--scopes", scope, "--node", shop[1].address()});
    REQUIRE_MESSAGE(made.status == 0, made.err);
    return {{"Authorization", "Bearer " + Json::parse(made.out).at("token").get<std::string>()}};
  };
  const auto right = token_for("cluster"), other = token_for("events");
  Client client{shop.port(1)};
  const std::string cluster = "/api/admin/cluster";
  CHECK(client.get(cluster, right).status == 200);
  CHECK(client.post(cluster + "/balance", Json::object(), right).status == 200);
  CHECK(client.post(cluster + "/balance", Json::object(), other).status == 403);
  CHECK(client.post(cluster + "/balance", Json::object()).status == 401);
  CHECK(client.post(cluster + "/shards/0/move", {{"node", 0}}, right).errors() ==
        Errors{"Node must be between 1 and 9 (node)"});
  CHECK(client.post(cluster + "/force", {{"acceptLoss", true}}, right).status == 401);
  CHECK(client.get(cluster + "/requests/any", right).status == 401);
  CHECK(client.get("/api/admin/payments/unsettled", right).status == 401);
}

TEST_CASE("the figures say when no node can be spared") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  const auto shows = [&](const std::string& count) {
    return eventually([&] {
      const auto figures = Client{shop.port(1)}.get("/metrics").text;
      return figures.find("\nusher_vital_nodes " + count + "\n") != std::string::npos;
    });
  };
  REQUIRE(shop.becomes_ready());
  CHECK(shows("0"));
  shop.kill(2);
  CHECK(shows("2"));
  shop.start(2);
  CHECK(shows("0"));
}

TEST_CASE("a zone is lost with half of the nodes, and the shop goes on") {
  Shop shop;
  shop.start(1, in_zone("a")), shop.start(2, in_zone("b")), shop.start(3, in_zone("c"));
  REQUIRE(shop.becomes_ready());
  REQUIRE(eventually([&] {
    const auto status = ask_cluster(shop[1], {"status"}).out;
    return has(status, "zone a") && has(status, "zone b") && has(status, "zone c");
  }));
  REQUIRE(add_node(shop, further_node, in_zone("a")));
  (void)change(shop[1], {"add", shop.link_address(further_node)});  // once more
  CHECK(shown(shop[2], further_node).at("state") == "learner");
  Acknowledged known;
  {
    const Crowd at_learner{shop.port(further_node), 1, known}, at_voter{shop.port(2), 2, known};
    (void)known.wait_for_tickets(50);
    shop.kill(1), shop.kill(further_node);
    (void)known.wait_for_tickets(known.wait_for_tickets(1).size() + 50);
  }
  CHECK(shop.readiness(3).status == 200);
  CHECK(shows_all(shop, 3, known));

  // One of the two comes back, and takes the other one's vote.
  shop.start(further_node, in_zone("a"));
  // Any silence of the node that was asked was taken for "done".
  CHECK(has(ask_cluster(shop[2], {"remove", "2", "--wait", "1m"}).err, "pass another node"));
  // It is refused until the new leaders have shown who votes, which they do once a second.
  REQUIRE(eventually(
      [&] { return ask_cluster(shop[2], {"remove", "1", "--wait", "2m"}).status == 0; }));
  CHECK(eventually([&] { return shown(shop[2], further_node).at("state") == "member"; }));
  shop.kill(2);
  CHECK(shows_all(shop, further_node, known));
}

// "Most nodes are connected, so nothing has to be forced", while no shard could elect anybody.
TEST_CASE("a second disk is lost before the first new one has a vote: the last one is forced") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  const auto ticket = Client{shop.port(1), "seller"}.offer();
  shop.kill(2);
  lose_disk(shop.data(2));
  shop.start(2);
  // It hardly runs during the next step, so on a busy machine it could not ask to rejoin then.
  REQUIRE(eventually([&] {
    return has(Client{shop.port(2)}.get("/readyz").text, "belongs to a running cluster");
  }));
  REQUIRE(eventually([&] {
    ::kill(shop[2].pid(), SIGSTOP);
    const bool is_replaced = ask_cluster(shop[1], {"replace", "2"}).status == 0;
    if (is_replaced) shop.kill(3);
    ::kill(shop[2].pid(), SIGCONT);
    return is_replaced;
  }));
  REQUIRE(eventually([&] { return ask_cluster(shop[1], {"force", "--accept-loss"}).status == 0; }));
  CHECK(shop[1].wait() == 3);
  shop.start(1);
  CHECK(
      eventually([&] { return Client{shop.port(1)}.get("/api/tickets/" + ticket).status == 200; }));
}

// Its note stayed, and a restart weeks later made a second shop of that node.
TEST_CASE("a force that the disk does not take is not obeyed later") {
  const TempDir folder;
  const Faults faults{folder / "faults"};
  Shop shop;
  shop.start(1, {}, faults.environment());
  shop.start(2), shop.start(3);
  REQUIRE(shop.becomes_ready());
  shop.kill(2), shop.kill(3);
  REQUIRE(eventually([&] { return has(ask_cluster(shop[1], {"force"}).err, "--accept-loss"); }));
  for (const FaultRule& fault : {FaultRule{"write_enospc", "cluster.forced.new", 0, 1},
                                 FaultRule{"sync_eio", "node-1*node-1", 0, 1}}) {
    CAPTURE(fault.kind);
    faults.set({fault});
    const auto refused = ask_cluster(shop[1], {"force", "--accept-loss"});
    CHECK_MESSAGE(has(refused.err, "can't write"), refused.out, refused.err);
    for (const char* left : {"cluster.forced", "cluster.forced.new"})
      CHECK_FALSE(std::filesystem::exists(shop.data(1) / left));
  }
}

TEST_CASE("two of three are lost for good: the last one is forced, and the cluster grows again") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  CHECK(has(ask_cluster(shop[2], {"force", "--accept-loss"}).err, "the cluster has a quorum"));
  Acknowledged known;
  {
    const Crowd crowd{shop.port(1), 1, known};
    (void)known.wait_for_tickets(50);
  }
  const auto feed = Client{shop.port(2)}.get("/api/events", {{"Accept", "application/json"}});
  REQUIRE(feed.status == 200);  // and so node 2 has all of it
  const std::string link = feed.header("link"), cursor = link.substr(1, link.find('>') - 1);
  shop.kill(1), shop.kill(3);

  Finished asked;
  REQUIRE(eventually([&] {
    asked = ask_cluster(shop[2], {"force"});
    return has(asked.err, "--accept-loss");
  }));
  CHECK(asked.status == 1);
  CHECK_MESSAGE(has(asked.err, " records, the newest from 20"), asked.err);
  CHECK(has(ask_cluster(shop[2], {"status"}).out, "NO MAJORITY"));
  CHECK(ask_cluster(shop[2], {"force", "--accept-loss"}).status == 0);
  CHECK(shop[2].wait() == 3);
  CHECK(shop[2].logs("an operator forced this node"));

  // A start that has ended just before it was done with that is done again.
  const auto note = shop.data(2) / "cluster.forced", kept = shop.data(2).parent_path() / "note";
  std::filesystem::copy(note, kept);
  const TakenPort taken;
  Arguments fails = shop.part_of(2);
  fails.insert(fails.end(), {"--set", "cluster.listen=" + taken.address()});
  CHECK(refused_start(shop.data(2), fails).status == 1);
  REQUIRE_FALSE(std::filesystem::exists(note));
  std::filesystem::copy(kept, note);

  shop.start(2);
  REQUIRE(eventually([&] { return shop.readiness(2).status == 200; }));
  CHECK(shows_all(shop, 2, known));
  CHECK(Client{shop.port(2)}.get(cursor, {{"Accept", "application/json"}}).status == 410);
  shop.start(3);  // it was not lost after all
  CHECK(shop[2].logs("node 2 and node 3 belong to two clusters with the same name"));
  shop.kill(3);
  {
    const Crowd crowd{shop.port(2), 2, known};
    for (const int node : {1, 3}) {
      lose_disk(shop.data(node));
      shop.start(node);
      REQUIRE(eventually(
          [&] { return ask_cluster(shop[2], {"replace", std::to_string(node)}).status == 0; }));
      CHECK(eventually([&] { return shown(shop[2], node).at("state") == "member"; }));
    }
  }
  REQUIRE(shop.becomes_ready());
  shop[2].terminate();
  CHECK(shop[2].wait() == 0);
  for (const int node : {1, 3}) CHECK(shows_all(shop, node, known));
  const auto verified = run_usher({"verify", shop.data(2)});
  CHECK_MESSAGE(verified.status == 0, verified.out, verified.err);
}

}  // namespace cluster_placement_test
