// Nodes and their links over real sockets.
#include "actors/cluster/transport/links.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <chrono>
#include <filesystem>
#include <future>
#include <iterator>
#include <memory>
#include <new>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "actors/cluster/transport/knock.hpp"
#include "tests/links/support/fake_metadata_log.hpp"
#include "tests/links/support/link_nodes.hpp"
#include "tests/links/support/puppet.hpp"

namespace links_test {

using namespace usher;
using namespace usher::testing;

namespace {

constexpr std::array<NodeNumber, 3> all_three = {1, 2, 3};
constexpr std::array<NodeNumber, 2> both = {1, 2};

bool are_connected(LinkCluster& cluster, NodeNumber one, NodeNumber other) {
  return eventually([&] {
    return cluster[one].heard.is_connected_to(other) && cluster[other].heard.is_connected_to(one);
  });
}

// One link of three says nothing about the others.
bool are_all_connected(LinkCluster& cluster) {
  return are_connected(cluster, 1, 2) && are_connected(cluster, 1, 3) &&
         are_connected(cluster, 2, 3);
}

auto open_files() {
  return std::distance(std::filesystem::directory_iterator{"/proc/self/fd"}, {});
}

// Two nodes that know each other, and a third that a test plays by hand.
struct TwoAndPuppet {
  TwoAndPuppet() {
    const std::vector<StoreId> stores = {1, 2, 3};
    for (std::size_t i = 0; i < stores.size(); ++i)
      cluster.disks[i].standing = {stores[i], Phase::founded, stores, {}};
    greeting.cluster = "shop";
    greeting.node = 3;
    greeting.nodes = 3;
    greeting.wanted = 1;
    greeting.start = 7;
    greeting.session = 1;
    greeting.standing = cluster.disks[2].standing;
  }
  LinkCluster cluster{3};
  Greeting greeting;
};

}  // namespace

TEST_CASE("three nodes found a cluster, and each is connected to each") {
  LinkCluster cluster{3};
  for (const NodeNumber node : all_three) cluster.start(node);
  CHECK(are_connected(cluster, 1, 2));
  CHECK(are_connected(cluster, 1, 3));
  CHECK(are_connected(cluster, 2, 3));
  for (const NodeNumber node : all_three) {
    CAPTURE(node);
    CHECK(cluster[node].links().is_founded());
    CHECK(cluster[node].links().not_joined_because() == std::nullopt);
    CHECK(cluster.disks[node - 1u].standing.stores == cluster.disks[0].standing.stores);
  }
}

TEST_CASE(
    "no cluster is founded without all of its first nodes, and the node says who is missing") {
  LinkCluster cluster{3};
  LinkNode& first = cluster.start(1);
  cluster.start(2);
  REQUIRE(eventually([&] {
    const auto peers = first.links().figures().peers;  // none, before the links have begun
    return !peers.empty() && peers[0].has_session;
  }));
  CHECK(first.links().not_joined_because() ==
        "The cluster is not bootstrapped yet: waiting for node 3");
  CHECK_FALSE(first.heard.is_connected_to(2));
  CHECK_FALSE(first.links().send(2, FrameKind::raft, "too early"));
  cluster.start(3);
  CHECK(are_connected(cluster, 1, 2));
}

TEST_CASE("frames arrive once, whole, and in the order of their kind") {
  LinkCluster cluster{2};
  cluster.start(1), cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  std::vector<Frame> sent;
  for (int i = 0; i < 500; ++i) {
    const auto kind = static_cast<FrameKind>(1 + i % 3);
    sent.push_back(
        {1, kind, std::to_string(i) + std::string(static_cast<std::size_t>(i) * 40, 'x')});
    REQUIRE(cluster[1].links().send(2, kind, sent.back().body));
  }
  sent.push_back({1, FrameKind::raft, std::string(frame_bytes_max, 'y')});
  REQUIRE(cluster[1].links().send(2, FrameKind::raft, sent.back().body));
  REQUIRE(eventually([&] { return cluster[2].heard.frame_count() >= sent.size(); }));
  const auto heard = cluster[2].heard.frames();
  CHECK(heard.size() == sent.size());
  for (const FrameKind kind : {FrameKind::raft, FrameKind::answer, FrameKind::ask}) {
    const auto of_kind = [kind](std::vector<Frame> frames) {
      std::erase_if(frames, [kind](const Frame& frame) { return frame.kind != kind; });
      return frames;
    };
    CHECK((of_kind(heard) == of_kind(sent)));
  }
}

TEST_CASE("given actors that are busy, then an answer leaves behind their work, or with others") {
  TwoAndPuppet founded;
  LinkCluster& cluster = founded.cluster;
  for (const NodeNumber node : both) {
    auto options = cluster.options(node);
    options.ping_ms = 3'600'000;  // a ping takes along whatever waits
    cluster.start(node, std::move(options));
  }
  REQUIRE(are_connected(cluster, 1, 2));
  std::promise<void> work;
  cluster[1].system().spawn([end = work.get_future().share()] { end.wait(); });
  REQUIRE(cluster[1].links().send(2, FrameKind::answer, "sold"));

  SUBCASE("when they are done") { work.set_value(); }
  SUBCASE("with a heartbeat, which waits for nobody") {
    REQUIRE(cluster[1].links().send(2, FrameKind::raft, "heartbeat"));
  }
  SUBCASE("when its node ends") { cluster[1].links().close(); }
  CHECK(eventually([&] {
    const auto heard = cluster[2].heard.frames();
    return std::ranges::count(heard, "sold", &Frame::body) == 1;
  }));
}

TEST_CASE("what can't be sent is refused at once") {
  LinkCluster cluster{2};
  Links& links = cluster.start(1).links();
  CHECK_FALSE(links.send(2, FrameKind::raft, "nobody is there"));
  cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  CHECK_FALSE(links.send(0, FrameKind::raft, "no node"));
  CHECK_FALSE(links.send(1, FrameKind::raft, "itself"));
  CHECK_FALSE(links.send(3, FrameKind::raft, "no such node"));
  CHECK_FALSE(links.send(2, FrameKind::raft, std::string(frame_bytes_max + 1, 'x')));
  CHECK(links.send(2, FrameKind::raft, std::string(frame_bytes_max, 'x')));
}

TEST_CASE("a node that starts again is connected again, and the others hear of both") {
  LinkCluster cluster{2};
  cluster.start(1), cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  for (const NodeNumber again : both) {
    CAPTURE(again);
    const auto other = static_cast<NodeNumber>(3 - again);
    cluster.stop(again);
    REQUIRE(eventually([&] { return !cluster[other].heard.is_connected_to(again); }));
    CHECK_FALSE(cluster[other].links().send(again, FrameKind::ask, "gone"));
    cluster.start(again);
    CHECK(are_connected(cluster, 1, 2));
  }
  // It began, ended and began; what was said of a session is said once.
  CHECK(cluster[2].heard.sessions_with(1) == std::vector<bool>{true});
  CHECK(cluster[1].heard.sessions_with(2) == std::vector<bool>{true, false, true});
}

// Else it would pass for one that has what the others have written meanwhile.
TEST_CASE("a node knows that it was without a majority, however soon it has one again") {
  LinkCluster cluster{3};
  for (const NodeNumber node : all_three) cluster.start(node);
  for (const NodeNumber other : {NodeNumber{2}, NodeNumber{3}})
    REQUIRE(are_connected(cluster, 1, other));
  const auto before = cluster[1].links().cuts();
  cluster.stop(2);
  REQUIRE(eventually([&] { return !cluster[1].heard.is_connected_to(2); }));
  CHECK(cluster[1].links().cuts() == before);
  cluster.stop(3);
  REQUIRE(eventually([&] { return !cluster[1].heard.is_connected_to(3); }));
  CHECK(cluster[1].links().cuts() == before + 1);
  cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  CHECK(cluster[1].links().not_joined_because() == std::nullopt);
  CHECK(cluster[1].links().cuts() == before + 1);
}

TEST_CASE("a node with another key is refused by both, says so once, and harms nobody") {
  LinkCluster cluster{3};
  cluster.start(1), cluster.start(2);
  auto options = cluster.options(3);
  options.secret = "another key";
  cluster.start(3, options);
  const std::string why = "does not have the same key";
  CHECK(eventually([&] { return cluster[3].heard.logged(why) == 2; }));
  REQUIRE(eventually([&] { return cluster[1].links().figures().strangers > 3; }));
  CHECK(cluster[3].heard.logged(why) == 2);  // once for each of the others
  CHECK(cluster[1].heard.logged("failed authentication") == 1);
  CHECK(cluster[1].links().figures().peers[0].sessions == 1);  // with node 2, still the same
  cluster.stop(3);
  cluster.start(3);
  CHECK(are_connected(cluster, 1, 3));
}

TEST_CASE("settings that differ are refused in one sentence, which both nodes log") {
  LinkCluster cluster{2};
  auto one = cluster.options(1), other = cluster.options(2);
  one.agreements = {{"journal.shard_count", "64"}};
  other.agreements = {{"journal.shard_count", "32"}};
  cluster.start(1, one), cluster.start(2, other);
  const std::string why =
      "node 1 has 64 and node 2 has 32 as journal.shard_count: it must be the same on all nodes";
  for (const NodeNumber node : both)
    CHECK(eventually([&] { return cluster[node].heard.logged(why) >= 1; }));
  CHECK(cluster[1].links().not_joined_because() ==
        "The cluster is not bootstrapped yet: waiting for node 2; " + why);
}

TEST_CASE("settings that may differ are told, and where they do is said once") {
  LinkCluster cluster{2};
  auto one = cluster.options(1), other = cluster.options(2);
  one.settings = {{"orders.lifetime", "15m"}, {"tickets.titles", "any"}, {"older", "1"}};
  other.settings = {{"orders.lifetime", "1m"}, {"tickets.titles", "any"}, {"newer", "1"}};
  cluster.start(1, one), cluster.start(2, other);
  REQUIRE(are_connected(cluster, 1, 2));
  CHECK(cluster[1].links().settings_of(2) == other.settings);
  CHECK(other_settings(one.settings, other.settings) == Settings{{"orders.lifetime", "1m"}});
  CHECK(cluster[1].heard.logged(
            "node 2 has different settings from this node: orders.lifetime = 1m") == 1);
  cluster.stop(2);
  other.settings = one.settings;
  cluster.start(2, other);
  REQUIRE(are_connected(cluster, 1, 2));
  CHECK(cluster[1].heard.logged("node 2 has the same settings as this node again") == 1);
}

// Both were let in by turns, and each ended the other's sessions.
TEST_CASE(
    "given a copy of a running node's data, then it is refused, and the node is undisturbed") {
  LinkCluster cluster{2};
  cluster.start(1), cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  Disk copied = cluster.disks[1];
  const KeptPort elsewhere;
  auto options = cluster.options(2);
  options.listen = elsewhere.address();
  LinkNode copy{options, copied};
  for (const Heard* heard : {&copy.heard, &cluster[1].heard})
    CHECK(eventually([&] { return heard->logged("node 2 runs twice, with the same data: ") > 0; }));
  CHECK(eventually([&] {
    return copy.links().not_joined_because().value_or("").find(" is refused. ") !=
           std::string::npos;
  }));
  CHECK(cluster[2].heard.sessions_with(1) == std::vector<bool>{true});
  cluster.stop(2);  // then it is the only one
  CHECK(eventually([&] { return copy.heard.is_connected_to(1); }));
}

// With node 3, which had been away, it was a majority that knew nothing of what nodes 1 and 2 had
// acknowledged meanwhile.
TEST_CASE("given a copy that stays refused, then it ends, and is no node's majority") {
  LinkCluster cluster{3};
  for (const NodeNumber node : all_three) cluster.start(node);
  REQUIRE(are_all_connected(cluster));
  cluster.stop(3);
  Disk copied = cluster.disks[1];
  const KeptPort elsewhere;
  auto options = cluster.options(2);
  options.listen = options.address = elsewhere.address();
  options.session_silence_ms = 300;
  std::atomic<int> condemned{0};
  options.condemn = [&](const std::string&) { ++condemned; };
  LinkNode copy{options, copied};
  REQUIRE(eventually([&] { return condemned == 1; }));
  cluster.stop(1), cluster.stop(2);
  auto third = cluster.options(3);
  third.nodes[1] = elsewhere.address();
  cluster.start(3, third);
  CHECK(eventually([&] { return cluster[3].heard.logged("node 2 (") > 0; }));
  CHECK(cluster[3].heard.sessions_with(2).empty());
  CHECK(condemned == 1);
}

// A tunnel still delivered what the killed process had sent. The new one ended, and its directory,
// the only one, was marked as an old copy.
TEST_CASE("given a former process that seems to run but answers no ping, then the next one waits") {
  TwoAndPuppet nodes;
  auto options = nodes.cluster.options(3);
  nodes.cluster.start(1);
  auto former = std::make_unique<Puppet>(nodes.cluster.ports[0].port(), options.secret);
  REQUIRE(former->greet(nodes.greeting));
  REQUIRE(eventually([&] { return nodes.cluster[1].heard.is_connected_to(3); }));
  options.session_silence_ms = 300;
  std::atomic<bool> is_condemned{false};
  options.condemn = [&](const std::string&) { is_condemned = true; };
  const Heard& next = nodes.cluster.start(3, options).heard;
  REQUIRE(eventually([&] { return next.logged("or has just restarted") > 0; }));
  std::this_thread::sleep_for(std::chrono::milliseconds{1'200});  // it would have ended by now
  former = nullptr;
  CHECK(eventually([&] { return next.is_connected_to(1); }));
  CHECK_FALSE(is_condemned);
  nodes.cluster.stop(3);
}

TEST_CASE("given a copy that one node refuses, then it has no session with another meanwhile") {
  LinkCluster cluster{3};
  for (const NodeNumber node : all_three) cluster.start(node);
  REQUIRE(are_all_connected(cluster));
  cluster.stop(3);
  Disk copied = cluster.disks[1];
  const KeptPort elsewhere, nowhere;
  auto options = cluster.options(2), third = cluster.options(3);
  options.listen = options.address = third.nodes[1] = elsewhere.address();
  options.nodes[2] = third.listen = nowhere.address();  // the original does not find it
  LinkNode copy{options, copied};
  REQUIRE(eventually([&] { return copy.heard.logged("node 2 runs twice") > 0; }));
  cluster.start(3, third);
  REQUIRE(are_connected(cluster, 1, 3));
  std::this_thread::sleep_for(std::chrono::milliseconds{300});  // it would have one by now
  CHECK(copy.heard.sessions_with(3).empty());
}

TEST_CASE(
    "given a node that a majority has counted on, then being taken for a copy costs it nothing") {
  TwoAndPuppet nodes;
  auto options = nodes.cluster.options(1);
  options.greeting_ms_max = 2'000;
  nodes.cluster.start(1, options), nodes.cluster.start(2);
  REQUIRE(are_connected(nodes.cluster, 1, 2));
  std::this_thread::sleep_for(std::chrono::milliseconds{options.greeting_ms_max + 10});  // a while
  Puppet third{nodes.cluster.ports[0].port(), options.secret};
  REQUIRE(third.greet(nodes.greeting));
  third.say(WireKind::refusal, "node 1 runs twice, with the same data: both answer, ...");
  CHECK(third.is_closed_by_the_other_side());
  REQUIRE(nodes.cluster[1].links().send(2, FrameKind::ask, "still there"));
  CHECK(eventually([&] { return nodes.cluster[2].heard.frame_count() == 1; }));
  CHECK(nodes.cluster[1].heard.sessions_with(2) == std::vector<bool>{true});
}

// Its time was set back by as much, and it took a session that had ended meanwhile.
TEST_CASE("given a node that has stood still, then it believes no clock that was told meanwhile") {
  constexpr DurationMs still_ms = 1'500;
  LinkCluster cluster{2};
  auto one = cluster.options(1), other = cluster.options(2);
  const auto steady_us = [] {
    using namespace std::chrono;
    return duration_cast<microseconds>(steady_clock::now().time_since_epoch()).count();
  };
  other.clock_us = steady_us;
  one.session_silence_ms = still_ms / 3;
  std::atomic<std::int64_t> woke_us{0}, first_heard_us{0};
  one.hear_clock = [&](NodeNumber, std::int64_t told_us) {
    if (woke_us != 0 && first_heard_us == 0) first_heard_us = told_us;
    if (woke_us != 0) return;
    std::this_thread::sleep_for(std::chrono::milliseconds{still_ms});  // it stands still
    woke_us = steady_us();
  };
  cluster.start(1, one), cluster.start(2, other);
  CHECK(eventually([&] { return first_heard_us != 0; }));
  CHECK(first_heard_us > woke_us - still_ms * 1'000 / 2);
  cluster.stop(1);
}

// `usher cluster roll` took the host from there: it would have restarted the machine that was left.
TEST_CASE("given a node that has moved, then it is shown where it is") {
  LinkCluster cluster{2};
  cluster.start(1), cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  const KeptPort elsewhere;
  auto moved = cluster.options(2);
  moved.listen = moved.address = elsewhere.address();
  for (const auto& options : {moved, cluster.options(2)}) {
    cluster.stop(2);
    cluster.start(2, options);
    const std::string at = options.address.empty() ? cluster.ports[1].address() : options.address;
    CHECK(eventually([&] { return cluster[1].links().addresses()[1] == at; }));
  }
}

TEST_CASE("stores with other data found no cluster") {
  LinkCluster cluster{2};
  cluster.disks[0].standing.contents = "an existing shop";
  cluster.start(1), cluster.start(2);
  CHECK(eventually([&] { return cluster[1].heard.logged("do not hold the same data") >= 1; }));
  cluster.stop(2);
  cluster.disks[1].standing.contents = "an existing shop";
  cluster.start(2);
  CHECK(are_connected(cluster, 1, 2));
}

TEST_CASE("a node whose disk was replaced is refused") {
  LinkCluster cluster{2};
  cluster.start(1), cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  cluster.stop(2);
  cluster.disks[1] = Disk{};
  cluster.start(2);
  for (const NodeNumber node : both)
    CHECK(eventually(
        [&] { return cluster[node].heard.logged("the store of node 2 is not the one") >= 1; }));
  CHECK_FALSE(cluster[2].links().is_founded());
}

TEST_CASE("a node whose disk was lost joins with an empty one when an operator says so") {
  LinkCluster cluster{3};
  const auto with_holds_of = [&](NodeNumber node, const std::string& lifetime) {
    auto options = cluster.options(node);
    options.agreements = {{"orders.lifetime", lifetime}};
    return options;
  };
  for (const NodeNumber node : all_three) cluster.start(node, with_holds_of(node, "15m"));
  REQUIRE(are_all_connected(cluster));
  FakeMetadataLog metadata{cluster};
  const auto replace = [&](NodeNumber at, NodeNumber node) {
    const auto replaced = metadata.change(at, {NodeChange::What::replace, node});
    return replaced ? "" : replaced.error().detail;
  };
  CHECK(replace(1, 3) == "node 3 is connected and has its data: there is nothing to replace");
  CHECK(replace(1, 4) == "there is no node 4: the nodes are 1, 2, 3");
  cluster.stop(3);
  REQUIRE(eventually([&] { return !cluster[1].heard.is_connected_to(3); }));
  CHECK(replace(1, 3).starts_with("node 3 has not asked to rejoin: start it with an empty data"));
  CHECK(replace(1, 3).find("has cluster.join, add a running node") != std::string::npos);
  const StoreId lost = cluster.disks[2].standing.store;
  const Disk old = std::exchange(cluster.disks[2], {});
  cluster.start(3, with_holds_of(3, "1m"));  // it would be given a place, and not be let in
  CHECK(eventually([&] {
    return replace(1, 3) == cluster.ports[2].address() +
                                " asked to join and was refused: node 1 has 15m and node 3 has 1m "
                                "as orders.lifetime: it must be the same on all nodes";
  }));
  cluster.stop(3);
  cluster.start(3, with_holds_of(3, "15m"));
  REQUIRE(eventually([&] { return replace(1, 3).empty(); }));
  CHECK(are_connected(cluster, 1, 3));
  CHECK(are_connected(cluster, 2, 3));
  CHECK(replace(2, 3).empty());  // once more
  for (const NodeNumber node : all_three) {
    const Standing standing = cluster[node].links().standing();
    CHECK(store_at(standing, 3) == cluster.disks[2].standing.store);
    CHECK(standing.stores[2] == lost);
  }
  // The disk is found again.
  cluster.stop(3);
  cluster.disks[2] = old;
  cluster.start(3);
  const std::string sentence = "the store of node 3 is not the one";
  for (const std::string node : {"node 1", "node 2"})
    CHECK(eventually(
        [&] { return cluster[3].heard.logged(node + " refuses this node: " + sentence) >= 1; }));
  const std::string why = cluster[3].links().not_joined_because().value_or("");
  CHECK(why.find(sentence) != std::string::npos);
  CHECK(why.find(sentence) == why.rfind(sentence));  // both say it, and it is read once
}

TEST_CASE("a further node knocks, is added, and another one leaves for ever") {
  LinkCluster cluster{4};
  const auto first_three = [&](NodeNumber node) {
    auto options = cluster.options(node);
    options.nodes.resize(3);
    options.agreements = {{"payments.currency", "usd"}};
    return options;
  };
  for (const NodeNumber node : all_three) cluster.start(node, first_three(node));
  REQUIRE(are_all_connected(cluster));
  FakeMetadataLog metadata{cluster};
  const auto change = [&](NodeNumber at, const NodeChange& what) {
    const auto changed = metadata.change(at, what);
    return changed ? std::to_string(*changed) : changed.error().detail;
  };

  const std::string address = cluster.ports[3].address();
  Knock asked{cluster.ports[0].address(), cluster.options(1).secret, {}};
  asked.greeting.cluster = "shop";
  asked.greeting.is_knock = true;
  asked.greeting.standing = cluster.disks[3].standing;
  asked.greeting.address = address;
  asked.greeting.agreements = {{"payments.currency", "eur"}};
  const auto unfit = knock(asked);
  REQUIRE_FALSE(unfit);
  CHECK(unfit.error().find("payments.currency: it must be the same") != std::string::npos);
  CHECK(change(1, {NodeChange::What::add, 0, address}) ==
        address + " asked to join and was refused: " + unfit.error());
  asked.greeting.agreements.clear();
  std::vector<std::string> others;  // so an operator can ask any of them
  asked.hear_of = [&](const std::string& at) { others.push_back(at); };
  const auto refused = knock(asked);
  REQUIRE_FALSE(refused);
  CHECK(eventually([&] { return !others.empty() || knock(asked).has_value(); }));
  CHECK(others == std::vector{cluster.ports[0].address(), cluster.ports[1].address(),
                              cluster.ports[2].address()});
  CHECK(refused.error() ==
        address + " is not a member of this cluster yet: say `usher cluster add " + address + "`");
  CHECK(cluster[1].links().newcomers() == std::vector<std::string>{address});
  asked.at = cluster.ports[2].address();
  CHECK(eventually([&] { return !knock(asked) && !cluster[3].links().newcomers().empty(); }));
  CHECK(change(1, {NodeChange::What::add, 0, address}) == "4");
  CHECK(cluster[1].links().newcomers().empty());
  asked.at = cluster.ports[1].address();  // the others have heard of it
  std::expected<Greeting, std::string> taken;
  REQUIRE(eventually([&] { return (taken = knock(asked)).has_value(); }));
  CHECK(taken->wanted == 4);

  taken->standing.store = cluster.disks[3].standing.store;
  cluster.disks[3].standing = taken->standing;
  auto options = cluster.options(4);
  options.nodes.clear();
  options.address = address;
  cluster.start(4, options);
  for (const NodeNumber node : all_three) CHECK(are_connected(cluster, node, 4));

  const Disk old = cluster.disks[1];
  CHECK(change(4, {NodeChange::What::remove, 2}) == "2");
  for (const NodeNumber node : {NodeNumber{1}, NodeNumber{3}, NodeNumber{4}}) {
    CHECK_FALSE(cluster[2].links().is_removed());
    REQUIRE(eventually(
        [&] { return place_at(cluster[node].links().standing(), 2).role == Role::leaving; }));
  }
  metadata.finish_removal(2);
  CHECK(eventually([&] { return cluster[2].links().is_removed(); }));
  // Who comes back with a copy of its directory, from before, is told so.
  cluster.stop(2);
  cluster.disks[1] = old;
  cluster.start(2, first_three(2));
  CHECK(eventually([&] { return cluster[2].links().is_removed(); }));
  CHECK(cluster[1].links().not_joined_because() == std::nullopt);

  // It was shown as knocking again, by those that had not been asked to add it.
  CHECK(change(1, {NodeChange::What::remove, 4}) == "4");
  const auto role_of_4 = [&](NodeNumber at) {
    return place_at(cluster[at].links().standing(), 4).role;
  };
  REQUIRE(eventually([&] { return role_of_4(3) == Role::leaving; }));
  metadata.finish_removal(4);
  REQUIRE(eventually([&] { return role_of_4(3) == Role::gone; }));
  CHECK(cluster[3].links().newcomers().empty());
}

TEST_CASE(
    "all nodes write what the oldest reads, until the last is upgraded; then none goes back") {
  LinkCluster cluster{3};
  auto older = cluster.options(3);
  older.version = link_version - 1;
  cluster.start(1), cluster.start(2), cluster.start(3, older);
  REQUIRE(are_all_connected(cluster));
  CHECK(cluster[1].links().standing().version < link_version);
  cluster.stop(3);
  cluster.start(3);
  for (const NodeNumber node : all_three)
    CHECK(eventually([&] { return cluster[node].links().standing().version == link_version; }));
  cluster.stop(3);
  cluster.start(3, older);
  CHECK(eventually([&] { return cluster[3].heard.logged("cannot be downgraded") >= 2; }));
  CHECK_FALSE(cluster[3].heard.is_connected_to(1));
}

TEST_CASE("a node is cut off from when it loses its majority until it has one again") {
  LinkCluster cluster{3};
  cluster.start(1);
  CHECK_FALSE(cluster[1].links().is_cut_off());  // the others may be there in a moment
  cluster.start(2), cluster.start(3);
  REQUIRE(are_all_connected(cluster));
  CHECK(eventually([&] { return cluster[1].links().majority_ping_us() > 0; }));
  cluster.stop(2), cluster.stop(3);
  CHECK(eventually([&] { return cluster[1].links().is_cut_off(); }));
  CHECK_FALSE(cluster[1].links().majority_ping_us());
  cluster.start(3);
  CHECK(eventually([&] { return !cluster[1].links().is_cut_off(); }));
}

TEST_CASE("a node that takes connections and says nothing delays no other") {
  LinkCluster cluster{3};
  const std::vector<StoreId> stores = {1, 2, 3};
  for (std::size_t i = 0; i < stores.size(); ++i)
    cluster.disks[i].standing = {stores[i], Phase::founded, stores, {}};
  cluster.ports[0].take_and_be_silent();
  cluster.start(2), cluster.start(3);
  CHECK(are_connected(cluster, 2, 3));
  CHECK(eventually([&] { return cluster[3].heard.logged("was not answered") == 1; }));
  CHECK(cluster[3].heard.sessions_with(2) == std::vector<bool>{true});
}

TEST_CASE("strangers who talk garbage, or nothing, are closed and harm no session") {
  LinkCluster cluster{2};
  auto options = cluster.options(1);
  options.strangers_max = 4;
  options.greeting_ms_max = 1'000;
  cluster.start(1, options), cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  const auto before = cluster[1].links().figures().strangers;  // node 2 may have come too slowly
  const std::uint16_t port = cluster.ports[0].port();
  for (const std::string& garbage :
       {std::string{"GET / HTTP/1.1\r\nHost: x\r\n\r\n"}, std::string(100'000, '\0'),
        std::string{"\x16\x03\x01\x40\x00 a long hello", 18}}) {
    const PlainSocket stranger{port};
    stranger.write(garbage);
    CHECK(stranger.is_closed_by_the_other_side());
  }
  std::vector<std::unique_ptr<PlainSocket>> silent;
  for (int i = 0; i < 12; ++i) silent.push_back(std::make_unique<PlainSocket>(port));
  for (const auto& each : silent) CHECK(each->is_closed_by_the_other_side());
  CHECK(eventually([&] { return cluster[1].links().figures().strangers == before + 15; }));
  REQUIRE(cluster[2].links().send(1, FrameKind::ask, "still here"));
  CHECK(eventually([&] { return cluster[1].heard.frame_count() == 1; }));
  CHECK(cluster[1].heard.sessions_with(2) == std::vector<bool>{true});
}

// CAF forgets a socket that is closed in the turn in which it was added: it stayed open for ever.
TEST_CASE("of connections that come and go at once no socket is left") {
  LinkCluster cluster{2};
  auto options = cluster.options(1);
  options.strangers_max = 1;  // each that comes sends the one before it away
  options.greeting_ms_max = 200;
  cluster.start(1, options);
  const auto before = open_files();
  {
    std::vector<std::unique_ptr<PlainSocket>> silent;
    for (int i = 0; i < 200; ++i)
      silent.push_back(std::make_unique<PlainSocket>(cluster.ports[0].port()));
    for (const auto& each : silent) CHECK(each->is_closed_by_the_other_side());
  }
  // It dials node 2 now and then, which is not there.
  CHECK(eventually([&] { return open_files() <= before + 1; }));
}

TEST_CASE("who is too slow to prove the key is not said to have another one") {
  LinkCluster cluster{2};
  auto options = cluster.options(1);
  options.greeting_ms_max = 200;
  LinkNode& node = cluster.start(1, options);
  const PlainSocket slow{cluster.ports[0].port()};
  slow.write(std::string{"\x16\x03\x01\x01", 4});  // the beginning of a first word
  CHECK(slow.is_closed_by_the_other_side());
  CHECK(eventually([&] { return node.heard.logged("did not finish the handshake in time") == 1; }));
  CHECK(node.heard.logged("JWT_KEY") == 0);
}

// Other threads went on to use the sessions that had gone with them, and the end of the node waited
// for an answer until its time was over.
TEST_CASE("given an exception in the links, then they say so, take nothing, and can be closed") {
  LinkCluster cluster{2};
  std::atomic<bool> is_out_of_memory = false;
  auto options = cluster.options(1);
  options.clock_us = [&]() -> std::int64_t {
    if (is_out_of_memory) throw std::bad_alloc{};
    return 0;
  };
  Links& links = cluster.start(1, std::move(options)).links();
  cluster.start(2);
  REQUIRE(are_connected(cluster, 1, 2));
  CHECK_FALSE(links.has_failed());
  is_out_of_memory = true;
  REQUIRE(eventually([&] { return links.has_failed(); }));
  CHECK(eventually([&] { return !links.send(2, FrameKind::raft, "x"); }));
  cluster.stop(1);
}

TEST_CASE("a session ends when the other side falls silent") {
  TwoAndPuppet scene;
  auto options = scene.cluster.options(1);
  options.session_silence_ms = 1'000;
  LinkNode& node = scene.cluster.start(1, options);
  Puppet puppet{scene.cluster.ports[0].port(), options.secret};
  REQUIRE(puppet.greet(scene.greeting));
  CHECK(eventually([&] { return node.heard.sessions_with(3) == std::vector<bool>{true, false}; }));
  CHECK(eventually([&] { return node.heard.logged("has ended: the connection timed out") == 1; }));
}

// It may know of a further node with the program before, for which there would be no way back.
TEST_CASE("all speak a newer version only when each has told what it knows") {
  TwoAndPuppet scene;
  auto options = scene.cluster.options(1);
  options.session_silence_ms = 600'000;
  LinkNode& node = scene.cluster.start(1, options);
  Puppet puppet{scene.cluster.ports[0].port(), options.secret};
  REQUIRE(puppet.greet_and_tell_nothing(scene.greeting));
  puppet.say(WireKind::clock, std::string(8, '\0'));  // any frame opens the session
  REQUIRE(eventually([&]() -> bool { return node.links().are_connected()[2]; }));
  scene.cluster.start(2);
  REQUIRE(are_connected(scene.cluster, 1, 2));
  CHECK(node.links().standing().version < link_version);
  puppet.say(WireKind::standing, encode(StandingTold{scene.greeting.standing, true}));
  CHECK(eventually([&] { return node.links().standing().version == link_version; }));
}

TEST_CASE("a node that reads nothing costs no more than the limits, and loses what is too much") {
  TwoAndPuppet scene;
  auto options = scene.cluster.options(1);
  options.session_silence_ms = 600'000;
  options.send = {4 << 20, 2 << 20, 1 << 20};
  LinkNode& node = scene.cluster.start(1, options);
  Puppet puppet{scene.cluster.ports[0].port(), options.secret};
  REQUIRE(puppet.greet(scene.greeting));
  REQUIRE(eventually([&] { return node.heard.is_connected_to(3); }));
  const std::string frame(100'000, 'x');
  // The kernel's buffers take some, too: as much as it likes, but no more for ever.
  std::size_t taken = 0;
  for (int refused = 0; refused < 100;) {
    const bool is_taken = node.links().send(3, FrameKind::raft, frame);
    taken += is_taken ? 1 : 0;
    refused += is_taken ? 0 : 1;
    if (!is_taken) std::this_thread::sleep_for(std::chrono::milliseconds{1});  // it reads nothing
  }
  CHECK(taken < 400);
  CHECK(node.links().figures().peers[1].dropped[0] >= 100);
  CHECK(node.links().send(3, FrameKind::ask, "of another kind"));  // has room of its own
  for (std::size_t i = 0; i < taken; ++i) REQUIRE(puppet.hear(WireKind::raft) == frame);
  CHECK(puppet.hear(WireKind::ask) == "of another kind");
  CHECK(node.heard.is_connected_to(3));
}

TEST_CASE(
    "who takes nothing of what was sent for too long is given up, though it says that it lives") {
  TwoAndPuppet scene;
  auto options = scene.cluster.options(1);
  options.session_silence_ms = 600'000;
  options.untaken_ms_max = 500;
  LinkNode& node = scene.cluster.start(1, options);
  Puppet puppet{scene.cluster.ports[0].port(), options.secret};
  REQUIRE(puppet.greet(scene.greeting));
  REQUIRE(eventually([&] { return node.heard.is_connected_to(3); }));
  REQUIRE(node.links().send(3, FrameKind::raft, std::string(frame_bytes_max, 'x')));
  CHECK(eventually([&] { return !node.heard.is_connected_to(3); }));
}

TEST_CASE("who sends what is no frame, or one that is too long, is hung up on") {
  TwoAndPuppet scene;
  LinkNode& node = scene.cluster.start(1);
  for (const std::string& wrong :
       {std::string(8, '\0'), std::string{"\x01\x00\x00\x02\x01", 5}}) {  // 16 MiB and a byte
    Puppet puppet{scene.cluster.ports[0].port(), "a key that all have"};
    REQUIRE(puppet.greet(scene.greeting));
    REQUIRE(eventually([&] { return node.heard.is_connected_to(3); }));
    puppet.say_bytes(wrong);
    CHECK(puppet.is_closed_by_the_other_side());
    CHECK(eventually([&] { return !node.heard.is_connected_to(3); }));
  }
  CHECK(node.heard.logged("carried an invalid frame") == 2);
}

TEST_CASE("whoever has the key, and greets as nobody who belongs here, is told why") {
  TwoAndPuppet scene;
  scene.cluster.start(1);
  const auto refusal_of = [&](const Greeting& greeting) {
    Puppet puppet{scene.cluster.ports[0].port(), "a key that all have"};
    CHECK_FALSE(puppet.greet(greeting));
    return puppet.refusal();
  };
  Greeting greeting = scene.greeting;
  greeting.node = 1;
  CHECK(refusal_of(greeting).starts_with("two nodes claim to be node 1"));
  greeting.node = 9;
  CHECK(refusal_of(greeting) == "node 9 is not a member of this cluster");
  greeting.node = 10;
  CHECK(refusal_of(greeting) == "the node number is out of range");
  greeting = scene.greeting;
  greeting.standing.store = 77;
  CHECK(refusal_of(greeting).starts_with("the store of node 3 is not the one"));
  CHECK(scene.cluster[1].heard.logged("refused") == 4);
}

TEST_CASE("idle links cost next to nothing") {
  LinkCluster cluster{3};
  for (const NodeNumber node : all_three) cluster.start(node);
  REQUIRE(are_all_connected(cluster));
  REQUIRE(eventually([&] { return cluster[3].links().figures().peers[0].ping_s > 0; }));
  for (const auto& peer : cluster[3].links().figures().peers) {
    CAPTURE(peer.node);
    CHECK(peer.sessions == 1);
    CHECK(peer.ping_s < 60);
  }
}

}  // namespace links_test
