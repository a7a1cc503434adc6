// A cluster's feed cursors, which clients send as Last-Event-ID, `after` or `from`. An accepted
// cursor survives a round trip. Each input is tried as a cursor and as the bytes inside one.
#include <cstdint>
#include <cstdlib>

#include "http/front/base64.hpp"
#include "service/cluster/feed_names.hpp"
#include "tests/fuzz/target.hpp"

namespace feed_cursor_fuzz {

namespace {

using namespace usher;

void check_cursor(std::string_view text) {
  const auto place = parse_place(text);
  if (!place) return;
  if (place->places.empty() || parse_place(name_of(place->history, place->places)) != place)
    std::abort();
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view bytes{reinterpret_cast<const char*>(data), size};
  check_cursor(bytes);
  check_cursor("1c9a07f3." + http::base64_url(bytes));
  return 0;
}

const usher::fuzz::Target registration{"feed_cursor", test_one_input};

}  // namespace feed_cursor_fuzz
