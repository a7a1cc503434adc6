#include "base/byte_id.hpp"

#include <doctest/doctest.h>

#include <unordered_set>

namespace byte_id_test {

using namespace usher;

TEST_CASE("an id of few bytes begins with its slot, and is two hex digits a byte") {
  constexpr auto id = ByteId<4>::draw(0, 0xBEEF, 0x0102'0304);
  CHECK(slot_of(id) == 0xBEEF);
  CHECK(id.hex() == "beef0201");
  CHECK(ByteId<4>::parse("BEEF0201") == id);
  for (const auto* none : {"", "beef02", "beef020100", "beef020", "beef02zz"})
    CHECK_FALSE(ByteId<4>::parse(none).has_value());
}

// Of fifty posts one stood at the top of the page, whenever it had been written.
TEST_CASE("no id is a whole number, which would come first among the keys of a JavaScript object") {
  CHECK(ByteId<4>::draw(0, 0x1234, 0x7856'0000).hex() == "123456f8");
  for (std::uint64_t random = 0; random < 0x10000; ++random) {
    const auto id = ByteId<4>::draw(0, 0x9999, random << 16u).hex();
    if (id.find_first_of("abcdef") == std::string::npos) FAIL(id);
  }
}

TEST_CASE("an id behind another's lives in its shard, and both are read off it") {
  constexpr ByteId<4> post{{0xAB, 0xCD, 1, 2}}, own{{5, 6, 7, 8}};
  constexpr auto comment = post + own;
  CHECK(slot_of(comment) == slot_of(post));
  CHECK((comment.part<0, 4>() == post));
  CHECK((comment.part<4, 4>() == own));
  CHECK(comment.hex() == post.hex() + own.hex());
}

TEST_CASE("there is one id of no bytes") {
  CHECK(slot_of(ByteId<0>{}) == 0);
  CHECK(ByteId<0>{}.hex().empty());
  CHECK(ByteId<0>::parse("") == ByteId<0>{});
  CHECK(std::unordered_set<ByteId<0>>{{}, {}}.size() == 1);
}

}  // namespace byte_id_test
