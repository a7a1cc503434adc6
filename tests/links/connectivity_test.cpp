#include "actors/cluster/membership/connectivity.hpp"

#include <doctest/doctest.h>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/node_changes.hpp"

namespace connectivity_test {

using namespace usher;

Standing grown_to(NodeNumber size, StoreId first = 11) {
  Standing cluster{first, Phase::founded, {first}, {}};
  for (NodeNumber node = 2; node <= size; ++node)
    cluster = with_word(cluster, {.node = node, .store = first + node, .address = "host:1"});
  return cluster;
}

TEST_CASE("a link is broken when both nodes run and one reports it down") {
  CHECK(broken_links(grown_to(3), {0b111, 0b111, 0b111}).empty());
  CHECK(broken_links(grown_to(3), {0b111, 0b011, 0b111}) == std::vector{PeerLink{2, 3}});
  CHECK(broken_links(grown_to(3), {0b011, 0b111, 0}) == std::vector{PeerLink{1, 3}});
  CHECK(broken_links(grown_to(3), {0b011, 0b011, 0}).empty());  // node 3 is down
  CHECK(broken_links(grown_to(3), {0b111, 0, 0}).empty());      // older peers report nothing
}

TEST_CASE("a node is indispensable while no other one bridges a broken link") {
  CHECK(link_bridged_by(1, grown_to(3), {0b111, 0b011, 0b101}) == PeerLink{2, 3});
  CHECK_FALSE(link_bridged_by(3, grown_to(3), {0b111, 0b011, 0b101}));
  CHECK_FALSE(link_bridged_by(1, grown_to(4), {0b1111, 0b1011, 0b1101, 0b1111}));
}

TEST_CASE("a node without a quorum sees that its peer has one") {
  CHECK(node_with_quorum(grown_to(5), {0b00011, 0b11111}) == 2);
  CHECK(node_with_quorum(grown_to(5), {0b00011, 0b00011}) == 0);
}

TEST_CASE("a cluster yields to one that can serve without it, unless it was forced") {
  const Standing restored = grown_to(1, 50);
  CHECK(is_split_from(restored, 1, grown_to(3), 0b1111));
  CHECK_FALSE(is_split_from(grown_to(3), 2, restored, 0b1111));
  CHECK_FALSE(is_split_from(grown_to(3, 50), 1, grown_to(4), 0b1111));
  StoreId drawn = 100;
  CHECK_FALSE(
      is_split_from(forced(grown_to(3), 1, [&] { return ++drawn; }), 1, grown_to(3), 0b1111));
}

TEST_CASE("a cluster does not yield to old nodes that lack a quorum") {
  const Standing restored = grown_to(1, 50);
  CHECK_FALSE(is_split_from(restored, 1, grown_to(3), 0b010));
  CHECK_FALSE(is_split_from(restored, 1, grown_to(5), 0b00110));
  CHECK(is_split_from(restored, 1, grown_to(5), 0b10110));
}

TEST_CASE("a node's view is sent with its standing") {
  const StandingTold told{grown_to(3), true, 0b101};
  CHECK(decode_standing(encode(told)).value().view == 0b101);
}

}  // namespace connectivity_test
