#include "base/utf8.hpp"

#include <doctest/doctest.h>

#include <string_view>

namespace utf8_test {

using namespace usher;

TEST_CASE("an invalid UTF-8 sequence is taken one byte at a time") {
  for (std::string_view text :
       {"\x80", "\xc0\x80", "\xe2\x82", "\xed\xa0\x80", "\xf4\x90\x80\x80"}) {
    const auto size = text.size();
    CHECK_FALSE(is_utf8(text));
    CHECK(count_code_points(text) == size);
    CHECK((take_code_point(text) == no_code_point));
    CHECK(text.size() == size - 1);
  }
}

TEST_CASE("a UTF-8 prefix ends between characters") {
  CHECK(utf8_prefix("a€b", 0).empty());
  CHECK((utf8_prefix("a€b", 3) == "a"));
  CHECK((utf8_prefix("a€b", 4) == "a€"));
  CHECK((utf8_prefix("a€b", 9) == "a€b"));
}

}  // namespace utf8_test
