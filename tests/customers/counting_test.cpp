#include <doctest/doctest.h>

#include "actors/market/domain/accounts/mailbox.hpp"
#include "actors/market/domain/accounts/second_factor.hpp"
#include "actors/market/shows/allocation/buyer_ties.hpp"

namespace counting_test {

using namespace usher;

TEST_CASE("an alias is a tag anywhere, and a dot only at Gmail") {
  CHECK(without_alias("ann+1+2@example.com") == "ann@example.com");
  CHECK(without_alias("\"ann\"@example.com") == "ann@example.com");
  CHECK(without_alias("a.n.n+x@googlemail.com") == "ann@gmail.com");
  CHECK(without_alias("a.nn@example.com") == "a.nn@example.com");
  CHECK(without_alias("ann@a+b.example") == "ann@a+b.example");
}

TEST_CASE("buyers are tied by what they share, and not through a third") {
  BuyerTies ties;
  ties.add({1, 2}, "ann");
  ties.add({2, 3}, "ben");
  CHECK(ties.others({1}, "eve") == std::set<std::string>{"ann"});
  CHECK(ties.others({1, 2}, "ann") == std::set<std::string>{"ben"});
}

TEST_CASE("the ties of a million buyers without tickets are forgotten") {
  BuyerTies ties;
  ties.add({0}, "ann");
  for (std::uint64_t tie = 1; tie <= 1'000'000; ++tie) {
    ties.add({tie}, "gone");
    ties.prune([](const std::string& buyer) { return buyer == "ann"; });
  }
  CHECK(ties.size() <= 64);
  CHECK(ties.others({0}, "eve") == std::set<std::string>{"ann"});
}

TEST_CASE("the pause after wrong codes doubles up to an hour") {
  const auto pause_after = [](std::uint64_t attempts) {
    return SecondFactor{{}, {}, 0, attempts, 1'000}.pause_ms(1'000);
  };
  CHECK(pause_after(4) == 0);
  CHECK(pause_after(5) == 30'000);
  CHECK(pause_after(6) == 60'000);
  CHECK(pause_after(1'000) == 3'600'000);
}

}  // namespace counting_test
