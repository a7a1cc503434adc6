// One node's disk has lost a bit, and the others have everything whole.
#include <doctest/doctest.h>

#include <algorithm>
#include <fstream>
#include <string>
#include <vector>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/faults.hpp"
#include "tests/integration/support/shop.hpp"
#include "tests/support/damaged_tables.hpp"

namespace cluster_damage_test {

using namespace usher::integration;
using usher::testing::flip_tables_of;
using usher::testing::has_merged_tables_of;

namespace {

constexpr int damaged = 2;
const Arguments all_lead{"--set", "cluster.spread_leads_at=0"};

enum class FoundBy { reader, merge };

// All nodes have stopped, and one of them can't read the state of any ticket.
struct DamagedShop : Shop {
  explicit DamagedShop(FoundBy found_by) {
    for (const int node : all_nodes) start(node, all_lead);
    REQUIRE(becomes_ready());
    Client seller{port(damaged), "seller"};
    while (tickets.size() < 100)
      REQUIRE(eventually([&] {
        const auto ticket = seller.offer();
        if (!ticket.empty()) tickets.push_back(ticket);
        return !ticket.empty();
      }));
    (*this)[damaged].terminate();  // which makes tables
    REQUIRE((*this)[damaged].wait() == 0);
    if (found_by == FoundBy::reader) {
      start(damaged, all_lead);
      REQUIRE(eventually([&] { return has_merged_tables_of(data(damaged), "snapshots"); }));
    }
    for (const int node : all_nodes) kill(node);
    REQUIRE(flip_tables_of(data(damaged), "snapshots") > 0);
  }
  [[nodiscard]] bool shows_all(int node) const {
    Client visitor{port(node)};
    return std::all_of(tickets.begin(), tickets.end(), [&](const std::string& ticket) {
      return visitor.get("/api/tickets/" + ticket).status == 200;
    });
  }
  // Somebody asks that node for its list, until it has come upon the damage.
  [[nodiscard]] bool finds_damage() {
    return eventually([&] {
      (void)Client{port(damaged)}.get("/api/tickets");
      return (*this)[damaged].log().find("checksum mismatch") != std::string::npos;
    });
  }

  std::vector<std::string> tickets;
};

}  // namespace

// It stayed, and said nothing of it.
TEST_CASE("a node that can't read its data leaves the shop to the others, until it is replaced") {
  auto found_by = FoundBy::reader;
  SUBCASE("a reader finds it") {}
  SUBCASE("a merge of tables finds it") { found_by = FoundBy::merge; }
  DamagedShop shop{found_by};
  for (const int node : all_nodes) shop.start(node, all_lead);

  REQUIRE(shop.finds_damage());
  CHECK(shop[damaged].wait() == 3);
  CHECK(eventually([&] { return shop.shows_all(1) && shop.shows_all(3); }));

  const auto again = refused_start(shop.data(damaged), shop.part_of(damaged));
  CHECK(again.status == 1);
  CHECK_MESSAGE(again.err.find("usher cluster replace") != std::string::npos, again.err);

  // As that message says.
  lose_disk(shop.data(damaged));
  shop.start(damaged, all_lead);
  REQUIRE(eventually([&] { return ask_cluster(shop[1], {"replace", "2"}).status == 0; }));
  CHECK(shop.becomes_ready());
  CHECK(eventually([&] { return shop.shows_all(damaged); }));
}

TEST_CASE("a node that can't read its data stays while the others have no majority without it") {
  DamagedShop shop{FoundBy::reader};
  for (const int node : {1, damaged}) shop.start(node, all_lead);

  REQUIRE(shop.finds_damage());
  CHECK_FALSE(shop[damaged].wait(2).has_value());
  CHECK(eventually([&] { return !Client{shop.port(1), "seller"}.offer().empty(); }));

  shop.start(3, all_lead);
  CHECK(shop[damaged].wait() == 3);
  CHECK(eventually([&] { return shop.shows_all(3); }));
}

TEST_CASE("a node whose disk reads well again takes part again") {
  Shop shop;
  for (const int node : all_nodes) shop.start(node);
  REQUIRE(shop.becomes_ready());
  shop.kill(damaged);
  std::ofstream{shop.data(damaged) / "damaged"} << "IO error: a cable was loose\n";

  shop.start(damaged);
  CHECK(shop.becomes_ready());
  CHECK_FALSE(std::filesystem::exists(shop.data(damaged) / "damaged"));
}

// The thread that was to end it hung in the sync of a small file.
TEST_CASE("a node whose whole disk hangs ends all the same") {
  const TempDir folder;
  const Faults faults{folder / "faults"};
  Shop shop;
  shop.start(1), shop.start(2);
  shop.start(3, {"--set", "server.shutdown_time=1s"}, faults.environment());
  REQUIRE(shop.becomes_ready());
  REQUIRE(eventually([&] { return shown(shop[1], 3).at("leads") == 0; }));  // those would wait
  faults.set({{"sync_hangs", "node-3/"}});
  CHECK_FALSE(Client{shop.port(1), "seller"}.offer().empty());
  CHECK(shop[3].wait() == 3);
}

}  // namespace cluster_damage_test
