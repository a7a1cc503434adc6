// The pure parts of remote queries: covers, frames and merging.
#include <doctest/doctest.h>

#include "actors/runtime/queries/cover.hpp"
#include "actors/runtime/queries/query_frames.hpp"
#include "tests/support/dice.hpp"

namespace planning_test {

using namespace usher;
using Cover = std::vector<CoverPart>;

TEST_CASE("a cover prefers the local node, then the node with most shards, and rotates ties") {
  const ReplicaMap map{0b01110, 0b11100, 0b11000};
  CHECK(plan_cover(map, {0, 1, 2}, 3, {}, 0) == Cover{{3, {0, 1, 2}}});
  CHECK(plan_cover(map, {0, 1, 2}, 1, {}, 0) == Cover{{1, {0}}, {3, {1, 2}}});
  CHECK(plan_cover(map, {0, 1, 2}, 1, {}, 1) == Cover{{1, {0}}, {4, {1, 2}}});
}

TEST_CASE("a cover has each shard once, on a usable replica, whenever that is possible") {
  test::Dice dice{1};
  const ShardSet shards{0, 2, 3, 5, 7};
  for (std::size_t round = 0; round < 300; ++round) {
    ReplicaMap map(8);
    for (auto& nodes : map) nodes = dice.bits() << 1;
    const ReplicaSet excluded{dice.bits()};
    const auto is_usable = [&](ShardNumber shard) { return (map[shard] & ~excluded).any(); };
    const auto cover = plan_cover(map, shards, 4, excluded, round);
    REQUIRE(cover.has_value() == std::all_of(shards.begin(), shards.end(), is_usable));
    if (!cover) continue;
    ShardSet covered;
    for (const CoverPart& part : *cover)
      for (const ShardNumber shard : part.shards) {
        REQUIRE((map[shard] & ~excluded).test(part.node));
        covered.push_back(shard);
      }
    std::sort(covered.begin(), covered.end());
    REQUIRE(covered == shards);
  }
}

// Each letter is a key.
std::string page(std::string_view keys, std::optional<std::string> stopped_at = {}) {
  EncodedPage result{{}, std::move(stopped_at)};
  for (const char key : keys) result.entries.push_back({{key}, {key}});
  return encode(result);
}
std::string merged(const std::vector<std::string>& pages, std::size_t limit,
                   KeyOrder order = keys_ascending) {
  const auto result = merge_pages(pages, order, limit);
  return result ? encode(*result) : "refused";
}

TEST_CASE("a merged page has a cursor only if more keys follow") {
  CHECK(merged({page("ac"), page("b")}, 3) == page("abc"));
  CHECK(merged({page("ac"), page("b")}, 2) == page("ab", "b"));
  CHECK(merged({page("ab", "b"), page("")}, 2) == page("ab", "b"));
  CHECK(merged({page("ca"), page("b")}, 2, keys_descending) == page("cb", "b"));
}

TEST_CASE("a merged page ends where the earliest unfinished scan stopped") {
  CHECK(merged({page("be", "f"), page("a", "c")}, 9) == page("ab", "c"));
}

TEST_CASE("overlapping and malformed pages are refused") {
  CHECK(merged({page("ab"), page("b")}, 1) == "refused");
  CHECK(merged({page("a"), ""}, 1) == "refused");
}

TEST_CASE("oversized frames and invalid shard sets are refused") {
  CHECK(parse_query_request(encode(QueryRequest{1, {0, 1}, "x"})));
  for (const ShardSet& shards : {ShardSet{}, ShardSet{1, 1}, ShardSet{1, 0}})
    CHECK_FALSE(parse_query_request(encode(QueryRequest{1, shards, "x"})));
  CHECK_FALSE(
      parse_query_request(encode(QueryRequest{1, {0}, std::string(query_request_bytes_max, 'x')})));
  CHECK_FALSE(parse_encoded_page(page("", std::string(query_result_bytes_max, 'x'))));
  const EncodedPage crowded{std::vector<EncodedPage::Entry>(query_entries_max + 1), {}};
  CHECK_FALSE(parse_encoded_page(encode(crowded)));
}

}  // namespace planning_test
