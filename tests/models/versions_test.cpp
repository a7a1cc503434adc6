// A cluster is upgraded node by node, and some of them go back to the program before. From when on
// is written what only the newer one reads (docs/decisions/0031)? The rules are the product's
// (greeting). Three nodes stop at any moment, come back with either program, and hear each other
// late; a session that one side has ended is believed by the other for a while. Records come behind
// the version that their sender knew.
//
// Checked after every step:
//   no node has a record that its program can't read;
//   the version does not grow before every node has spoken it: who has not may go on as he is;
// and from everywhere the upgrade comes to its end, if operators start the newer program.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "actors/cluster/membership/greeting.hpp"
#include "tests/models/explorer.hpp"

namespace versions_test {

using namespace usher;
using namespace usher::models;

namespace {

enum class Mutant : std::uint8_t {
  none,
  forgets_the_absent,  // all who are there are all
  overtakes,           // a record comes before the version of its sender
  lets_them_stay,      // a session with an older program goes on when the version grows
  forgets,             // what was heard is not on the disk
};

constexpr std::size_t nodes = 3;
constexpr std::uint8_t older = link_version_min;
constexpr std::uint8_t newer = older + 1;

struct World {
  std::array<std::uint8_t, nodes> speaks{};      // its program; 0: it is down
  std::array<std::uint8_t, nodes> disk{};        // the version that all speak, as it knows
  std::array<std::uint8_t, nodes> record{};      // the newest that it has
  std::array<std::uint8_t, nodes> has_spoken{};  // the newer version, at some time
  // [at][with]: what they speak in their session; 0: there is none.
  std::array<std::array<std::uint8_t, nodes>, nodes> session{};
};

Standing standing_of(std::uint8_t version) {
  Standing standing{1, Phase::founded, {1, 2, 3}, {}};
  standing.version = version;
  return standing;
}

int number_of(std::size_t node) { return static_cast<int>(node + 1); }

class Versions {
 public:
  using State = World;

  explicit Versions(Mutant mutant = Mutant::none) : mutant_(mutant) {}

  [[nodiscard]] World first() const {
    World world;
    world.speaks.fill(older);
    world.disk.fill(older);
    world.record.fill(older);
    return world;
  }

  void each_step(const World& from, const Visit<World>& visit) const {
    for (std::size_t node = 0; node < nodes; ++node) {
      if (from.speaks[node] == 0) {
        start(from, node, newer, visit);
        start(from, node, older, visit);
        continue;
      }
      World world = from;
      world.speaks[node] = 0;
      world.session[node] = {};
      if (mutant_ == Mutant::forgets) world.disk[node] = older;
      visit(world, {"# stops", number_of(node), 0, from.speaks[node] == older});

      world = from;
      if (grow(world, node))
        visit(world, {"# sees that all speak the newer version", number_of(node)});
      world = from;
      world.record[node] = from.disk[node];
      visit(world, {"# writes a record", number_of(node)});
      for (std::size_t other = 0; other < nodes; ++other)
        if (other != node) meet(from, node, other, visit);
    }
  }

  std::string wrong(World& now) const {
    const bool has_grown = *std::max_element(now.disk.begin(), now.disk.end()) == newer;
    for (std::size_t node = 0; node < nodes; ++node) {
      if (now.speaks[node] != 0 && now.record[node] > now.speaks[node])
        return "a record that " + name_of(static_cast<NodeNumber>(node + 1)) + " can't read";
      if (now.speaks[node] == newer) now.has_spoken[node] = 1;
      if (has_grown && !now.has_spoken[node])
        return "the version has grown without " + name_of(static_cast<NodeNumber>(node + 1));
    }
    return {};
  }

  [[nodiscard]] bool is_done(const World& now) const {
    return std::all_of(now.speaks.begin(), now.speaks.end(),
                       [](std::uint8_t version) { return version == newer; }) &&
           std::all_of(now.disk.begin(), now.disk.end(),
                       [](std::uint8_t version) { return version == newer; });
  }

 private:
  void start(const World& from, std::size_t node, std::uint8_t program,
             const Visit<World>& visit) const {
    if (why_too_old("", program, standing_of(from.disk[node]))) return;
    World world = from;
    world.speaks[node] = program;
    visit(world, {program == newer ? "# starts the newer program" : "# starts the older program",
                  number_of(node), 0, program == newer});
  }

  // Whether all nodes speak a newer version than it knew.
  bool grow(World& world, std::size_t node) const {
    std::vector<std::uint16_t> spoken(nodes_max);
    for (std::size_t other = 0; other < nodes; ++other) {
      spoken[other] = other == node ? world.speaks[node] : world.session[node][other];
      if (mutant_ == Mutant::forgets_the_absent && spoken[other] == 0) spoken[other] = newer;
    }
    const auto version = newly_spoken(standing_of(world.disk[node]), spoken);
    if (version) world.disk[node] = static_cast<std::uint8_t>(*version);
    return version.has_value();
  }

  void hear(World& world, std::size_t node, std::size_t from) const {
    world.disk[node] = std::max(world.disk[node], world.disk[from]);
    if (mutant_ == Mutant::lets_them_stay) return;
    for (std::uint8_t& version : world.session[node])
      if (version < world.disk[node]) version = 0;
  }

  void meet(const World& from, std::size_t node, std::size_t other,
            const Visit<World>& visit) const {
    const auto is_open = [&](const World& world) {
      return world.session[node][other] != 0 && world.session[other][node] != 0;
    };
    const int who = number_of(node), whom = number_of(other);
    World world = from;
    if (from.session[node][other] != 0) {
      world.session[node][other] = 0;
      visit(world, {"# ends its session with #", who, whom});
    }
    if (from.speaks[other] == 0) return;
    if (!is_open(from)) {
      if (why_too_old("", from.speaks[node], standing_of(from.disk[other])) ||
          why_too_old("", from.speaks[other], standing_of(from.disk[node])))
        return;
      world = from;
      world.session[node][other] = from.speaks[other];
      world.session[other][node] = from.speaks[node];
      return visit(world, {"# and # greet", who, whom});
    }
    world = from;
    if (mutant_ != Mutant::overtakes) hear(world, node, other);
    if (is_open(world)) world.record[node] = std::max(from.record[node], from.record[other]);
    visit(world, {"# hears #, and gets its records", who, whom});
    world = from;
    hear(world, node, other);
    visit(world, {"# hears #", who, whom});
  }

  const Mutant mutant_;
};

}  // namespace

TEST_CASE("whoever is upgraded, and goes back, each reads what it has, and the upgrade ends") {
  const Explored explored = explore(Versions{});
  CHECK(explored.wrong == "");
  MESSAGE(explored.states << " states");
}

TEST_CASE("given a rule of upgrades that is left out, then that is noticed") {
  for (const Mutant mutant :
       {Mutant::forgets_the_absent, Mutant::overtakes, Mutant::lets_them_stay, Mutant::forgets}) {
    CAPTURE(static_cast<int>(mutant));
    const Explored explored = explore(Versions{mutant});
    CHECK(explored.wrong != "");
    MESSAGE(explored.wrong);
  }
}

}  // namespace versions_test
