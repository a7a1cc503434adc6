// What operators say of a node, at two others at once, while links break and nodes end. A ballot
// has three steps (actors/cluster/membership/ballot.hpp); when most have heard of it, and when most
// have a word, is what the product says (founding). Three nodes, and a word on one of them: whether
// it is drained; or the word on who is to lead. Each hears the others late, and forgets what they
// said when a session ends.
//
// Checked after every step: who decides knows all that was answered before his ballot began.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>

#include "actors/cluster/membership/founding.hpp"
#include "tests/models/explorer.hpp"

namespace words_test {

using namespace usher;
using namespace usher::models;

namespace {

enum class Mutant : std::uint8_t {
  none,
  asks_nobody,    // decides by what it knows itself
  answers_early,  // when it has stored the word, and not most of them
};

constexpr std::size_t nodes = 3;
constexpr std::size_t operators = 2;  // at the first nodes
constexpr NodeNumber about = 3;
constexpr std::uint8_t ballots_max = 2;

// What a node has written down: the latest ballot, and the word with its number.
struct Told {
  std::uint8_t ballot = 0, count = 0, is_drained = 0;
  bool operator==(const Told&) const = default;
};

enum class Stage : std::uint8_t { idle, asks, has_said };
struct Asked {
  Stage stage = Stage::idle;
  std::uint8_t number = 0;    // of its ballot
  std::uint8_t answered = 0;  // the greatest count that somebody had been answered when it began
};

struct World {
  std::array<Told, nodes> disk{};
  std::array<std::array<Told, nodes>, nodes> heard{};  // [by][from]
  std::array<std::array<std::uint8_t, nodes>, nodes> is_open{};
  std::array<Asked, operators> asked{};
  std::uint8_t ballots = 0, answered = 0;
  std::uint8_t has_missed = 0;  // who decided did not know what had been answered
};

enum class Subject : std::uint8_t { node, leads };

Standing standing_of(const Told& told, Subject subject) {
  Standing standing{1, Phase::founded, {1, 2, 3}, {}};
  standing.ballot = told.ballot;
  if (subject == Subject::leads) standing.leads = {told.count, {told.is_drained != 0, {}}};
  if (subject == Subject::leads || told.count == 0) return standing;
  Placement word = place_at(standing, about);
  word.count = told.count;
  word.role = told.is_drained ? Role::drained : Role::member;
  standing.places.push_back(word);
  return standing;
}

Told told_of(const Standing& standing) {
  const Placement word = place_at(standing, about);
  const auto& [count, homes] = standing.leads;  // nothing is said of one of the two
  return {static_cast<std::uint8_t>(standing.ballot), static_cast<std::uint8_t>(word.count + count),
          static_cast<std::uint8_t>(word.role == Role::drained || homes.are_spread)};
}

NodeNumber number_of(std::size_t node) { return static_cast<NodeNumber>(node + 1); }

class Words {
 public:
  using State = World;

  explicit Words(Subject subject, Mutant mutant = Mutant::none)
      : subject_(subject), mutant_(mutant) {}

  [[nodiscard]] World first() const { return {}; }

  void each_step(const World& from, const Visit<World>& visit) const {
    for (std::size_t node = 0; node < nodes; ++node) {
      World world = from;
      for (std::size_t other = 0; other < nodes; ++other) cut(world, node, other);
      if (node < operators) world.asked[node] = {};
      visit(world, {"# ends, and starts again", number_of(node)});
      if (node < operators) ask(from, node, visit);
      for (std::size_t other = 0; other < nodes; ++other)
        if (other != node) meet(from, node, other, visit);
    }
  }

  std::string wrong(World& now) const {
    return now.has_missed ? "a word is said by who does not know what was answered" : "";
  }
  [[nodiscard]] bool is_done(const World&) const { return true; }

 private:
  static void cut(World& world, std::size_t one, std::size_t other) {
    world.is_open[one][other] = world.is_open[other][one] = 0;
    world.heard[one][other] = world.heard[other][one] = {};
  }

  [[nodiscard]] Founding founding_of(const World& world, std::size_t node) const {
    Founding founding{number_of(node), nodes, standing_of(world.disk[node], subject_)};
    for (std::size_t other = 0; other < nodes; ++other)
      if (world.is_open[node][other])
        founding.hear(number_of(other), standing_of(world.heard[node][other], subject_));
    return founding;
  }

  void hear(World& world, std::size_t node, std::size_t from) const {
    world.heard[node][from] = world.disk[from];
    while (const auto next = founding_of(world, node).next()) world.disk[node] = told_of(*next);
  }

  void meet(const World& from, std::size_t node, std::size_t other,
            const Visit<World>& visit) const {
    World world = from;
    const int who = number_of(node), whom = number_of(other);
    if (!from.is_open[node][other]) {
      if (node > other) return;
      world.is_open[node][other] = world.is_open[other][node] = 1;
      hear(world, node, other);
      hear(world, other, node);
      return visit(world, {"# and # begin a session", who, whom});
    }
    if (node < other) {
      cut(world, node, other);
      visit(world, {"the session of # and # ends", who, whom});
    }
    if (from.heard[node][other] == from.disk[other]) return;
    world = from;
    hear(world, node, other);
    visit(world, {"# hears #", who, whom});
  }

  // The first operator wants the node drained, the other one does not.
  void ask(const World& from, std::size_t node, const Visit<World>& visit) const {
    World world = from;
    Asked& asked = world.asked[node];
    Told& own = world.disk[node];
    const int who = number_of(node);
    const bool is_latest = asked.stage != Stage::idle && own.ballot == asked.number;
    if (!is_latest) {
      if (from.ballots == ballots_max) return;
      constexpr int step = 16;
      const int most = std::max(own.ballot, own.count);
      own.ballot = static_cast<std::uint8_t>((most / step + 1) * step + who);
      asked = {Stage::asks, own.ballot, from.answered};
      ++world.ballots;
      return visit(world, {"# begins a ballot", who});
    }
    const Founding founding = founding_of(from, node);
    if (asked.stage == Stage::asks) {
      if (mutant_ != Mutant::asks_nobody && !founding.is_ballot_known()) return;
      world.has_missed = own.count < asked.answered ? 1 : 0;
      const bool is_drained = node == 0;
      if (own.is_drained != is_drained) own = told_of(with(founding.own(), is_drained));
      asked.stage = Stage::has_said;
      return visit(world, {"# says its word", who});
    }
    const bool is_settled = subject_ == Subject::leads
                                ? founding.is_settled(founding.own().leads)
                                : founding.is_settled(place_at(founding.own(), about));
    if (mutant_ != Mutant::answers_early && !is_settled) return;
    world.answered = std::max(from.answered, own.count);
    asked = {};
    visit(world, {"the operator at # is answered", who});
  }

  [[nodiscard]] Standing with(const Standing& own, bool is_drained) const {
    if (subject_ == Subject::leads) return with_word(own, WantedHomes{is_drained, {}});
    Placement word = place_at(own, about);
    word.role = is_drained ? Role::drained : Role::member;
    return with_word(own, word);
  }

  const Subject subject_;
  const Mutant mutant_;
};

}  // namespace

TEST_CASE("what an operator was answered is known to whoever decides next") {
  for (const Subject subject : {Subject::node, Subject::leads}) {
    const Explored explored = explore(Words{subject});
    CHECK(explored.wrong == "");
    MESSAGE(explored.states << " states");
  }
}

TEST_CASE("given a step of a ballot that is left out, then that is noticed") {
  for (const Subject subject : {Subject::node, Subject::leads})
    for (const Mutant mutant : {Mutant::asks_nobody, Mutant::answers_early}) {
      CAPTURE(static_cast<int>(mutant));
      const Explored explored = explore(Words{subject, mutant});
      CHECK(explored.wrong != "");
      MESSAGE(explored.wrong);
    }
}

}  // namespace words_test
