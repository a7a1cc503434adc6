// Operators say what they want of the nodes, to several of these at once, while links break and
// nodes end: in every order that a seed comes to. What was answered with yes holds from then on,
// until somebody says otherwise behind it.
#include "actors/cluster/membership/ballot.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/cluster/membership/greeting.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/long_run.hpp"

namespace ballot_test {

using namespace usher;
using What = NodeChange::What;

namespace {

constexpr NodeNumber first_nodes = 5;

class Nodes {
 public:
  // `version`: that all of them speak.
  explicit Nodes(test::Seed seed, std::uint16_t version = link_version)
      : dice(seed), nodes_(nodes_max) {
    Standing standing{0, Phase::founded, {}, {}};
    for (NodeNumber node = 1; node <= first_nodes; ++node) standing.stores.push_back(10u + node);
    standing.version = version;
    for (NodeNumber node = 1; node <= first_nodes; ++node) {
      standing.store = 10u + node;
      start(node, standing);
    }
    connect_all();
  }

  // Where an operator waits for an answer; one at a time at each node.
  void say(NodeNumber at, NodeChange change) { of(at).ballot.emplace(std::move(change), now_ms); }
  [[nodiscard]] bool is_asked(NodeNumber at) const {
    return of(at).ballot.has_value() || of(at).answer.has_value();
  }
  std::optional<Answered<NodeNumber>> answer(NodeNumber at) {
    return std::exchange(of(at).answer, std::nullopt);
  }
  // An empty disk that knocks everywhere, until it has a place.
  void knock(const std::string& address, StoreId store) { newcomers_[address] = store; }

  // ---- what happens

  void cut(NodeNumber one, NodeNumber other) {
    if (sessions_.erase(std::minmax(one, other)) == 0) return;
    told_.erase({one, other});
    told_.erase({other, one});
    of(one).founding->lose(other);
    of(other).founding->lose(one);
  }
  void cut_off(NodeNumber one) {
    for (NodeNumber other = 1; other <= nodes_max; ++other) cut(one, other);
  }
  void connect(NodeNumber one, NodeNumber other) {
    if (one == other || !sessions_.insert(std::minmax(one, other)).second) return;
    tell(one, other);
    tell(other, one);
  }
  void connect_all() {
    for (const NodeNumber one : numbers())
      for (const NodeNumber other : numbers()) connect(one, other);
  }
  // What it had on its way to anybody is lost, as is the operator's question.
  void restart(NodeNumber node) {
    cut_off(node);
    start(node, of(node).disk);
  }
  // Something arrives somewhere. False: nothing is on its way.
  bool deliver() {
    if (told_.empty()) return false;
    auto link = std::next(told_.begin(), static_cast<std::ptrdiff_t>(dice.below(told_.size())));
    const auto [from, to] = link->first;
    Standing standing = std::move(link->second.front());
    link->second.pop_front();
    if (link->second.empty()) told_.erase(link);
    of(to).founding->hear(from, std::move(standing));
    go_on(to);
    return true;
  }
  void pass(DurationMs ms) {
    now_ms += ms;
    for (const NodeNumber node : numbers()) go_on(node);
  }
  void settle() {
    connect_all();
    while (deliver()) {
    }
  }

  [[nodiscard]] std::vector<NodeNumber> numbers() const {
    std::vector<NodeNumber> numbers;
    for (NodeNumber node = 1; node <= nodes_max; ++node)
      if (nodes_[node - 1u].founding) numbers.push_back(node);
    return numbers;
  }
  [[nodiscard]] const Standing& standing(NodeNumber node) const { return of(node).disk; }

  test::Dice dice;
  std::int64_t now_ms = 0;

 private:
  struct Node {
    Standing disk;
    std::optional<Founding> founding;
    std::optional<Ballot> ballot;
    std::optional<Answered<NodeNumber>> answer;
  };
  [[nodiscard]] Node& of(NodeNumber node) { return nodes_[node - 1u]; }
  [[nodiscard]] const Node& of(NodeNumber node) const { return nodes_[node - 1u]; }

  void start(NodeNumber node, const Standing& disk) {
    Node& it = of(node);
    if (it.ballot) it.answer = std::unexpected(Refusal{Failure::unknown, 0, "it has ended"});
    it.ballot.reset();
    it.disk = disk;
    it.founding.emplace(node, first_nodes, disk);
  }
  void tell(NodeNumber from, NodeNumber to) { told_[{from, to}].push_back(of(from).disk); }
  void keep(NodeNumber node, Standing standing) {
    of(node).disk = std::move(standing);
    of(node).founding->stored(of(node).disk);
    for (const NodeNumber other : numbers())
      if (sessions_.contains(std::minmax(node, other))) tell(node, other);
  }
  [[nodiscard]] NodesSeen seen_by(NodeNumber self) const {
    NodesSeen seen{self, {}, {}, std::vector<StoreId>(nodes_max), newcomers_};
    for (NodeNumber node = 1; node <= nodes_max; ++node) {
      const Placement place = place_at(of(self).disk, node);
      const bool is_open = sessions_.contains(std::minmax(self, node));
      seen.are_connected.push_back(node == self || (is_open && of(self).founding->is_member(node)));
      const bool is_first = place.address.empty() && place.store != 0;
      seen.addresses.push_back(is_first ? "first-" + std::to_string(node) : place.address);
    }
    return seen;
  }
  // As the switchboard does.
  void go_on(NodeNumber node) {
    Node& it = of(node);
    while (auto next = it.founding->next()) keep(node, *std::move(next));
    while (it.ballot) {
      auto [next, outcome] = it.ballot->next(*it.founding, seen_by(node), now_ms);
      if (next) {
        keep(node, *std::move(next));
        continue;
      }
      if (outcome) it.ballot.reset();
      it.answer = std::move(outcome);
      break;
    }
    let_in(node);
  }
  // Who knocks there and has a place begins with what that node knows.
  void let_in(NodeNumber at) {
    for (const auto& [address, store] : newcomers_) {
      const NodeNumber node = node_of_store(of(at).disk, store);
      if (node == 0 || of(node).founding ||
          !of(at).founding->is_settled(place_at(of(at).disk, node)))
        continue;
      Standing standing = of(at).disk;
      standing.store = store;
      start(node, standing);
    }
  }

  std::vector<Node> nodes_;  // by number - 1
  std::set<std::pair<NodeNumber, NodeNumber>> sessions_;
  std::map<std::pair<NodeNumber, NodeNumber>, std::deque<Standing>> told_;  // on its way
  std::map<std::string, StoreId> newcomers_;
};

// Says one thing after the other, each until it is answered with yes, wherever somebody listens. A
// node is admitted that was added just before.
class Operator {
 public:
  explicit Operator(std::vector<NodeChange> changes) : changes_(std::move(changes)) {}

  [[nodiscard]] bool is_done() const { return answered_.size() == changes_.size(); }
  void look(Nodes& nodes) {
    if (at_ != 0) {
      const auto answer = nodes.answer(at_);
      if (!answer) return;
      at_ = 0;
      if (*answer) answered_.push_back(**answer);
    }
    if (is_done()) return;
    const NodeNumber at = nodes.dice.any_of(nodes.numbers());
    if (nodes.is_asked(at)) return;
    at_ = at;
    NodeChange change = changes_[answered_.size()];
    if (change.what == What::admit) change.node = answered_.back();
    nodes.say(at_, std::move(change));
    nodes.pass(0);
  }
  // Whom each was about.
  [[nodiscard]] const std::vector<NodeNumber>& answered() const { return answered_; }

 private:
  std::vector<NodeChange> changes_;
  std::vector<NodeNumber> answered_;
  NodeNumber at_ = 0;  // who was asked; 0: nobody
};

}  // namespace

TEST_CASE("whatever an operator was answered holds, whoever is cut off or ends meanwhile") {
  const auto seeds = usher::testing::quick_or_long<test::Seed>(200, 1'000);
  for (test::Seed seed = 1; seed <= seeds; ++seed) {
    CAPTURE(seed);
    Nodes nodes{seed};
    nodes.knock("a", 100), nodes.knock("b", 200), nodes.knock("c", 300);
    Operator drains{{{What::drain, 2}, {What::undrain, 2}, {What::drain, 2}, {What::undrain, 2}}};
    Operator adds{{{What::add, 0, "a"}, {What::admit}, {What::add, 0, "b"}, {What::admit}}};
    Operator adds_too{{{What::add, 0, "c"}, {What::admit}}};
    const std::vector<Operator*> operators{&drains, &adds, &adds_too};
    const auto are_done = [&] {
      return std::all_of(operators.begin(), operators.end(),
                         [](const Operator* each) { return each->is_done(); });
    };
    auto& dice = nodes.dice;
    for (int step = 0; step < 20'000 && !are_done(); ++step) {
      const bool is_fair = step > 400;
      const auto one = dice.any_of(nodes.numbers()), other = dice.any_of(nodes.numbers());
      if (!is_fair && dice.one_in(60)) nodes.cut_off(one);
      if (!is_fair && dice.one_in(30)) nodes.cut(one, other);
      if (!is_fair && dice.one_in(100)) nodes.restart(one);
      if (dice.one_in(8)) nodes.connect(one, other);
      if (dice.one_in(10)) nodes.pass(dice.one_in(20) ? 2'000 : 20);
      if (dice.one_in(4)) dice.any_of(operators)->look(nodes);
      nodes.deliver();
    }
    REQUIRE(are_done());
    nodes.settle();
    const NodeNumber a = adds.answered()[0], b = adds.answered()[2], c = adds_too.answered()[0];
    for (const NodeNumber node : nodes.numbers()) {
      CAPTURE(node);
      const Standing& known = nodes.standing(node);
      CHECK(known.places == nodes.standing(1).places);
      CHECK(place_at(known, 2).role == Role::member);
      CHECK(store_at(known, a) == 100);
      CHECK(store_at(known, b) == 200);
      CHECK(store_at(known, c) == 300);
      for (const NodeNumber added : {a, b, c}) CHECK(counts(known, added));
    }
    CHECK(nodes.numbers().size() == first_nodes + 3);
  }
}

// The second had knocked at the same number as the first, was answered with yes, and had to begin
// anew with an empty disk.
TEST_CASE("given two nodes are added at the same moment through two others, both have a place") {
  for (const std::uint16_t version : {link_version, link_version_of_versions}) {
    CAPTURE(version);
    Nodes nodes{1, version};
    nodes.settle();
    nodes.knock("a", 100), nodes.knock("b", 200);
    nodes.say(1, {What::add, 0, "a"});
    nodes.say(2, {What::add, 0, "b"});
    std::set<NodeNumber> places;
    for (int i = 0; i < 100 && places.size() < 2; ++i) {
      nodes.pass(50);
      while (nodes.deliver()) {
      }
      for (const NodeNumber at : {NodeNumber{1}, NodeNumber{2}})
        if (const auto answer = nodes.answer(at); answer && *answer) places.insert(**answer);
    }
    CHECK(places == std::set<NodeNumber>{6, 7});
  }
}

// It was said to be done. The next word on the same node, said to another one, had its number, and
// one of the two was lost.
TEST_CASE("given a node is cut off when it is asked, then it does not say yes") {
  for (const std::uint16_t version : {link_version, link_version_of_versions}) {
    CAPTURE(version);
    Nodes nodes{1, version};
    nodes.settle();
    nodes.say(1, {What::drain, 2});
    nodes.pass(0);
    nodes.cut_off(1);
    nodes.pass(ballot_ms_max - 1);
    CHECK_FALSE(nodes.answer(1));
    nodes.pass(1);
    const auto answer = nodes.answer(1);
    REQUIRE(answer);
    REQUIRE_FALSE(*answer);
    CHECK(std::get<Failure>(answer->error().why) ==
          (version == link_version ? Failure::timed_out : Failure::unknown));
    CHECK(answer->error().detail.ends_with("retry it"));
  }
}

// The operator was told that it was undone. Then the node was drained, or removed for good.
TEST_CASE(
    "given a word that one node has, then a yes to its opposite holds when that one is back") {
  Nodes nodes{1};
  nodes.settle();
  NodeChange said{What::drain, 2}, undone{What::undrain, 2};
  SUBCASE("of a node") {}
  SUBCASE("of the leads") { said = {What::balance}, undone = {What::unbalance}; }
  const auto is_so = [&](NodeNumber at) {
    const Standing& known = nodes.standing(at);
    return place_at(known, 2).role == Role::drained || known.leads.homes.are_spread;
  };
  nodes.say(1, said);
  nodes.pass(0);
  while (!is_so(1)) REQUIRE(nodes.deliver());
  nodes.cut_off(1);
  nodes.say(3, undone);
  nodes.pass(0);
  while (nodes.deliver()) {
  }
  REQUIRE(nodes.answer(3).value().has_value());
  nodes.restart(1);
  nodes.settle();
  for (const NodeNumber node : nodes.numbers()) CHECK_FALSE(is_so(node));
}

TEST_CASE("given what would be wrong, then no ballot is held for it") {
  Nodes nodes{1};
  nodes.settle();
  nodes.say(1, {What::remove, 9});
  nodes.pass(0);
  const auto answer = nodes.answer(1);
  REQUIRE(answer);
  CHECK(answer->error().detail == "there is no node 9: the nodes are 1, 2, 3, 4, 5");
  CHECK(nodes.standing(1).ballot == 0);
}

TEST_CASE("given two shards are moved at the same moment through two nodes, both stay moved") {
  for (test::Seed seed = 1; seed <= 50; ++seed) {
    CAPTURE(seed);
    Nodes nodes{seed};
    nodes.settle();
    nodes.say(1, {.what = What::move, .node = 4, .shard = 10});
    nodes.say(2, {.what = What::move, .node = 5, .shard = 20});
    for (int i = 0; i < 40; ++i) {
      nodes.settle();
      nodes.pass(50);
    }
    CHECK(nodes.answer(1).value().value() == 4);
    CHECK(nodes.answer(2).value().value() == 5);
    for (const NodeNumber node : nodes.numbers())
      CHECK(nodes.standing(node).leads.homes == WantedHomes{false, {{10, 4}, {20, 5}}});
  }
}

// Its word had been heard before it was outvoted: it was refused, and held all the same.
TEST_CASE("given a move and a drain of its node at once, then what is refused does not hold") {
  int in_doubt = 0;
  for (test::Seed seed = 1; seed <= 200; ++seed) {
    CAPTURE(seed);
    Nodes nodes{seed};
    nodes.settle();
    nodes.say(2, {.what = What::move, .node = 3, .shard = 0});
    nodes.pass(0);
    for (auto heard = nodes.dice.below(40); heard > 0; --heard) (void)nodes.deliver();
    nodes.say(3, {What::drain, 3});
    for (int i = 0; i < 40; ++i) nodes.pass(50), nodes.settle();
    const auto answer = nodes.answer(2).value();
    if (answer) continue;
    const bool is_refused = answer.error().why != decltype(Refusal::why){Failure::unknown};
    in_doubt += is_refused ? 0 : 1;
    if (is_refused) CHECK(nodes.standing(1).leads.homes.moved.empty());
  }
  CHECK(in_doubt > 0);
}

}  // namespace ballot_test
