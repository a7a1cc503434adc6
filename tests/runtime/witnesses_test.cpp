// Who notices an old copy of a data directory, and what is left of that.
#include "actors/runtime/placement/witnesses.hpp"

#include <doctest/doctest.h>

#include <map>

namespace witnesses_test {

using namespace usher;

namespace {

constexpr NodeNumber forgetful = 1, witness = 2, copied = 3;

class Greetings {
 public:
  // A further start of a store whose log ends with `last`.
  void start(NodeNumber node, StorePast past, std::uint64_t id, RedoNumber last) {
    past.begin(id, last);
    nodes_.erase(node);
    nodes_.emplace(node, WitnessOptions{.self = node, .nodes = 3}).first->second.begin(past);
  }
  // Time passes for one, who reaches only `other`.
  void let_greet(NodeNumber one, NodeNumber other) {
    for (int ticks = 0; ticks < 25; ++ticks) {
      nodes_.at(one).tick();
      for (bool is_over = false; !std::exchange(is_over, true);)
        for (const auto& [from, to] : {std::pair{one, other}, std::pair{other, one}})
          for (const auto& letter : nodes_.at(from).take_letters())
            if (letter.to == to) nodes_.at(to).hear(from, letter.hello), is_over = false;
    }
  }
  Witnesses& operator[](NodeNumber node) { return nodes_.at(node); }

 private:
  std::map<NodeNumber, Witnesses> nodes_;
};

}  // namespace

// Found by seed 203077 of a simulated cluster.
TEST_CASE("given an old copy that was refused, then the right directory is welcome") {
  StorePast past;
  past.begin(100, 0);
  Greetings greetings;
  greetings.start(forgetful, {}, 1, 0);  // it had seen as much, and did not come to keep it
  greetings.start(witness, {}, 2, 0);
  greetings[witness].note(copied, {1, 100, 10});

  greetings.start(copied, past, 200, 6);
  greetings.let_greet(copied, forgetful);
  REQUIRE(greetings[copied].objection().empty());
  greetings.let_greet(copied, witness);
  CHECK_FALSE(greetings[copied].objection().empty());

  greetings.start(copied, past, 300, 12);
  greetings.let_greet(copied, forgetful);
  greetings.let_greet(copied, witness);
  CHECK(greetings[copied].objection() == "");
  CHECK(greetings[copied].are_heard());
}

TEST_CASE("given an old copy that has written more than anybody saw, then it is refused still") {
  StorePlace seen;
  SUBCASE("of the start that was copied") { seen = {1, 100, 10}; }
  SUBCASE("of a start that came behind the copy") { seen = {2, 150, 10}; }
  StorePast past;
  past.begin(100, 0);
  Greetings greetings;
  greetings.start(witness, {}, 2, 0);
  greetings[witness].note(copied, seen);
  greetings.start(copied, past, 200, 6);
  greetings[copied].synced(50);
  greetings.let_greet(copied, witness);
  CHECK_FALSE(greetings[copied].objection().empty());
}

// It had forgotten the start that the witness knew of, and what is forgotten is believed.
TEST_CASE("given an old copy that was started again and again in vain, then it is refused still") {
  StorePast past;
  for (std::uint64_t id = 100; id < 100 + 2 * StorePast::starts_max; ++id) past.begin(id, 6);
  Greetings greetings;
  greetings.start(witness, {}, 2, 0);
  greetings[witness].note(copied, {1, 100, 10});
  greetings.start(copied, past, 900, 6);
  greetings.let_greet(copied, witness);
  CHECK_FALSE(greetings[copied].objection().empty());
}

TEST_CASE("given that the others object to nothing, then the oldest starts are forgotten") {
  StorePast past;
  for (std::uint64_t id = 100; id < 100 + 2 * StorePast::starts_max; ++id) past.begin(id, 6);
  Greetings greetings;
  greetings.start(copied, past, 900, 6);
  for (const NodeNumber other : {witness, forgetful}) {
    greetings.start(other, {}, other, 0);
    greetings.let_greet(copied, other);
  }
  greetings[copied].note(witness, {2, 7, 1});
  CHECK(greetings[copied].take_past().value().starts.size() == StorePast::starts_max);
}

}  // namespace witnesses_test
