#include "actors/market/shows/allocation/inventory.hpp"

#include <doctest/doctest.h>

#include <random>
#include <set>

namespace usher::test::inventory {
namespace {

const UserId seller{"seller"}, buyer{"buyer"};
const Show::Details details{"Title", "", "Hall", "", "UTC", 9'000, {}, {}, 0, 0, 60'000, {}};

void run(Show::State& show, const Show::Command& command) {
  const auto decided = Show::decide(&show, command, 1);
  REQUIRE(decided);
  for (const auto& event : decided->events) show = Show::evolve(&show, event);
}

Show::State published(const std::vector<Show::Category>& categories) {
  const auto created = Show::decide(nullptr, Show::Create{seller, details, categories}, 1);
  REQUIRE(created);
  Show::State show = Show::evolve(nullptr, created->events.front());
  run(show, Show::MoveTo{seller});
  return show;
}

TEST_CASE("a shared category is stored under its owner's spelling, and older spellings are read") {
  Show::State show = published({{"Child", {0}, {}, "CAFE"}, {"Caf\u00e9", {500}, 3, ""}});
  CHECK(show.categories[0].shares == "Caf\u00e9");
  run(show, Show::Edit{seller, details, {{"CAFE", {500}, 4, ""}, {"Child", {0}, {}, "cafe"}}});
  CHECK(show.categories[0].shares == "CAFE");
  show.categories[0].shares = "caf\u00e9";
  CHECK(show.quotas()[0].owner == 1);
  CHECK(show.quotas()[0].capacity == 4);
}

TEST_CASE("general admission gives each free place once, through releases and raised capacities") {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    std::mt19937 random{seed};
    Show::State show = published({{"A", {500}, 3, ""}, {"B", {500}, 200, ""}});
    Inventory inventory{ShowId{}, show, {}};
    std::vector<std::set<std::uint64_t>> taken(2);
    for (std::uint64_t step = 0; step < 300; ++step) {
      const std::size_t category = random() % 2;
      std::set<std::uint64_t>& own = taken[category];
      const auto action = random() % 10;
      if (action == 0) {
        Show::Edit edit{seller, details, show.categories};
        *edit.categories[category].capacity += random() % 150;
        run(show, edit);
        inventory.update(show);
      } else if (action < 4 && !own.empty()) {
        const auto place = std::next(own.begin(), static_cast<long>(random() % own.size()));
        inventory.observe(own.extract(place).value(), nullptr);
      } else {
        WantedItem item{show.categories[category].name, 1 + random() % 20};
        bool is_free = own.size() + item.quantity <= *show.categories[category].capacity;
        if (action == 4) {
          const Show::StandingRange range = show.standing[category];
          const std::uint64_t place = range.first + random() % range.count;
          item.ticket = ticket_at(ShowId{}, place);
          is_free = !own.contains(place);
        }
        const auto picks = inventory.claim({OrderId::mint(1, 0, step), buyer, {item}, 1'000}, 1);
        REQUIRE(picks.has_value() == is_free);
        for (const auto& pick : picks.value_or(std::vector<Inventory::Pick>{})) {
          REQUIRE(pick.place < show.places());
          REQUIRE(!taken[1 - category].contains(pick.place));
          REQUIRE(own.insert(pick.place).second);
        }
      }
      REQUIRE(inventory.free_in(category) == *show.categories[category].capacity - own.size());
    }
  }
}

}  // namespace
}  // namespace usher::test::inventory
