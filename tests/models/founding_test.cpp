// Three first nodes found a cluster: every order in which messages arrive, links break, nodes crash
// (also between what they write and what they say of it), and one disk is lost or an old copy of it
// put back. Checked after every step:
//   never do two lists of stores both have a majority that takes part;
//   no store takes part that has forgotten that it did;
//   nobody is refused while no disk has lost anything;
// and from everywhere the nodes come to take part, if nothing else fails.
#include "actors/cluster/membership/founding.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "tests/models/explorer.hpp"

namespace founding_test {

using namespace usher;
using namespace usher::models;

namespace {

constexpr std::size_t nodes = 3;
constexpr std::size_t told_max = 4;  // on the way at once, in one direction

// ---- what a node says, in 16 bits: the number of its store (from 1 on), its phase, its list

using Told = std::uint16_t;  // 0: nothing

std::size_t store_of(Told told) { return told & 3u; }
Phase phase_of(Told told) { return static_cast<Phase>((told >> 2) & 3u); }
std::size_t listed(Told told, std::size_t node) { return (told >> (4 + 2 * node)) & 3u; }

// No two nodes have the same store.
StoreId id_of(std::size_t node, std::size_t store) { return 10 * (node + 1) + store; }

Standing standing_of(Told told, std::size_t node) {
  Standing standing{id_of(node, store_of(told)), phase_of(told), {}, {}};
  if (standing.phase != Phase::unfounded)
    for (std::size_t i = 0; i < nodes; ++i) standing.stores.push_back(id_of(i, listed(told, i)));
  return standing;
}

Told told_of(const Standing& standing) {
  std::size_t told = standing.store % 10 | static_cast<std::size_t>(standing.phase) << 2;
  for (std::size_t i = 0; i < standing.stores.size(); ++i)
    told |= standing.stores[i] % 10 << (4 + 2 * i);
  return static_cast<Told>(told);
}

// ---- three nodes, their disks, and what is on the way between them

// One end of a link, and what is on the way to it.
struct End {
  std::array<Told, told_max> queue{};
  std::uint8_t waiting = 0, is_open = 0;
};

struct World {
  std::array<Told, nodes> disk{};
  Told first_list = 0;                                 // that a majority took part in
  std::array<std::array<Told, nodes>, nodes> heard{};  // [by][from]
  std::array<std::array<End, nodes>, nodes> end{};     // [at][from]
  std::array<std::uint8_t, nodes> is_up{}, took_part{}, has_forgotten{};
  std::uint8_t faults = 0;
  std::uint8_t is_refused = 0, unused = 0;

  [[nodiscard]] std::string_view bytes() const {
    return {reinterpret_cast<const char*>(this), sizeof *this};
  }
};

Founding founding_of(const World& world, std::size_t node) {
  Founding founding{static_cast<NodeNumber>(node + 1), nodes, standing_of(world.disk[node], node)};
  for (std::size_t other = 0; other < nodes; ++other)
    if (const Told told = world.heard[node][other]; told != 0)
      founding.hear(static_cast<NodeNumber>(other + 1), standing_of(told, other));
  return founding;
}

void close(World& world, std::size_t at, std::size_t from) {
  world.end[at][from] = {};
  world.heard[at][from] = 0;
}

void crash(World& world, std::size_t node) {
  world.is_up[node] = 0;
  for (std::size_t other = 0; other < nodes; ++other) close(world, node, other);
}

void say(World& world, std::size_t from, std::size_t to) {
  End& end = world.end[to][from];
  if (!end.is_open || !world.end[from][to].is_open) return;
  if (end.waiting == told_max) FAIL("more on the way than this test has room for");
  end.queue[end.waiting++] = world.disk[from];
}

// ---- all that can happen next

class Founders {
 public:
  using State = World;

  explicit Founders(int faults_max, bool says_early = false)
      : faults_max_(faults_max), says_early_(says_early) {}

  [[nodiscard]] World first() const {
    World world;
    world.disk.fill(1);
    world.is_up.fill(1);
    return world;
  }

  void each_step(const World& from, const Visit<World>& visit) const {
    for (std::size_t node = 0; node < nodes; ++node) {
      World world = from;
      if (from.is_up[node]) {
        crash(world, node);
        visit(world, {"# crashes", number_of(node)});
        for (std::size_t other = 0; other < nodes; ++other)
          if (other != node) link_steps(from, node, other, visit);
      } else {
        world.is_up[node] = 1;
        visit(world, {"# starts", number_of(node)});
        if (from.faults < faults_max_) disk_fails(from, node, visit);
      }
    }
  }

  // Two in a session, of one list, can acknowledge what clients write.
  std::string wrong(World& world) const {
    const auto takes_part = [&](std::size_t node) {
      const Told disk = world.disk[node];
      return world.is_up[node] && phase_of(disk) == Phase::founded &&
             listed(disk, node) == store_of(disk);
    };
    const auto list_of = [&](std::size_t node) { return static_cast<Told>(world.disk[node] >> 4); };
    for (std::size_t a = 0; a < nodes; ++a)
      for (std::size_t b = a + 1; b < nodes; ++b) {
        if (!world.end[a][b].is_open || !world.end[b][a].is_open || !takes_part(a) ||
            !takes_part(b) || list_of(a) != list_of(b))
          continue;
        if (world.first_list == 0) world.first_list = list_of(a);
        if (world.first_list != list_of(a)) return "two clusters";
        if (world.has_forgotten[a] || world.has_forgotten[b]) return "takes part as an older self";
        world.took_part[a] = world.took_part[b] = 1;
      }
    if (world.is_refused && world.faults == 0) return "refused although no disk has lost anything";
    return {};
  }

  [[nodiscard]] bool is_done(const World& world) const { return world.first_list != 0; }

  // The second and the third node are alike: of two worlds that differ in their names, one is
  // enough.
  [[nodiscard]] World alike(const World& world) const {
    static constexpr std::array<std::size_t, nodes> swapped{0, 2, 1};
    const auto renamed = [](Told told) {
      return static_cast<Told>((told & 0x3f) | (told >> 2 & 0xc0) | (told << 2 & 0x300));
    };
    World other = world;
    other.first_list = static_cast<Told>(renamed(static_cast<Told>(world.first_list << 4)) >> 4);
    for (std::size_t i = 0; i < nodes; ++i) {
      const std::size_t was = swapped[i];
      other.disk[i] = renamed(world.disk[was]);
      other.is_up[i] = world.is_up[was];
      other.took_part[i] = world.took_part[was];
      other.has_forgotten[i] = world.has_forgotten[was];
      for (std::size_t j = 0; j < nodes; ++j) {
        other.heard[i][j] = renamed(world.heard[was][swapped[j]]);
        other.end[i][j] = world.end[was][swapped[j]];
        for (Told& told : other.end[i][j].queue) told = renamed(told);
      }
    }
    return other.bytes() < world.bytes() ? other : world;
  }

 private:
  static int number_of(std::size_t node) { return static_cast<int>(node + 1); }

  // The node writes what it has to, and tells it: a crash may come behind each write.
  void write_on(World world, std::size_t node, const Step& step, const Visit<World>& visit) const {
    while (const auto next = founding_of(world, node).next()) {
      const Told before = world.disk[node];
      world.disk[node] = told_of(*next);
      World crashed = world;
      if (says_early_) {
        for (std::size_t other = 0; other < nodes; ++other) say(crashed, node, other);
        crashed.disk[node] = before;
      }
      crash(crashed, node);
      visit(crashed,
            {"# writes down what follows from the words of #, and crashes", step.who, step.whom});
      for (std::size_t other = 0; other < nodes; ++other) say(world, node, other);
    }
    visit(world, step);
  }

  void read_next(World world, std::size_t at, std::size_t from, const Visit<World>& visit) const {
    const Founding before = founding_of(world, at);
    End& end = world.end[at][from];
    const Told told = end.queue[0];
    std::rotate(end.queue.begin(), end.queue.begin() + 1, end.queue.end());
    end.queue[--end.waiting] = 0;
    if (before.refusal(static_cast<NodeNumber>(from + 1), standing_of(told, from))) {
      close(world, at, from);
      world.is_refused = 1;
      return visit(world, {"# refuses #", number_of(at), number_of(from)});
    }
    world.heard[at][from] = told;
    write_on(world, at, {"# hears #", number_of(at), number_of(from)}, visit);
  }

  void disk_fails(const World& from, std::size_t node, const Visit<World>& visit) const {
    World world = from;
    ++world.faults;
    world.took_part[node] = 0;
    if (store_of(from.disk[node]) < 3) {  // a new disk, so a new store
      world.disk[node] = static_cast<Told>(store_of(from.disk[node]) + 1);
      visit(world, {"# gets a new disk", number_of(node), 0, false});
    }
    if (phase_of(from.disk[node]) != Phase::unfounded) {  // a copy from before there was a list
      world.disk[node] = static_cast<Told>(store_of(from.disk[node]));
      world.has_forgotten[node] = from.took_part[node];
      visit(world, {"an old copy of the disk of # is put back", number_of(node), 0, false});
    }
  }

  void link_steps(const World& from, std::size_t node, std::size_t other,
                  const Visit<World>& visit) const {
    const End& end = from.end[node][other];
    World world = from;
    if (end.is_open) {
      close(world, node, other);  // or it notices that the other has
      visit(world, {"# gives up its session with #", number_of(node), number_of(other)});
      if (end.waiting > 0) read_next(from, node, other, visit);
    } else if (node < other && from.is_up[other] && !from.end[other][node].is_open) {
      world.end[node][other].is_open = world.end[other][node].is_open = 1;
      say(world, node, other);
      say(world, other, node);
      visit(world, {"# and # begin a session", number_of(node), number_of(other)});
    }
  }

  const int faults_max_;
  const bool says_early_;
};

}  // namespace

TEST_CASE("whatever crashes, three nodes found one cluster") {
  const Explored explored = explore(Founders{0});
  CHECK(explored.wrong == "");
  CHECK(explored.states > 100'000);
}

TEST_CASE("with a disk that is lost, or an old copy put back, there are never two") {
  const Explored explored = explore(Founders{1});
  CHECK(explored.wrong == "");
  CHECK(explored.states > 1'000'000);
}

TEST_CASE("given a node that says what it has not written yet, then that is noticed") {
  const Explored explored = explore(Founders{0, true});
  CHECK(explored.wrong != "");
  MESSAGE(explored.wrong);
}

}  // namespace founding_test
