// Any bytes: they are refused, or they are a head, a segment or a chain's name that reads back
// alike.
#include <cstdint>
#include <cstdlib>

#include "actors/market/archive/archive_format.hpp"
#include "tests/fuzz/target.hpp"

namespace archive_fuzz {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace usher::archive;
  const std::string_view bytes{reinterpret_cast<const char*>(data), size};
  if (const auto name = ChainName::parse(bytes); name && name->text() != bytes) std::abort();
  if (const auto head = parse_head(bytes)) {
    const auto again = parse_head(encode(*head));
    if (!again || again->ends != head->ends || again->extras != head->extras) std::abort();
  }
  if (const auto segment = parse_segment(bytes)) {
    const auto again = parse_segment(encode(*segment));
    if (!again || encode(*again) != encode(*segment)) std::abort();
    std::vector<usher::keys::ShardTail> ends(4);
    const auto items = follow(*segment, ends);
    if (items && Head{.ends = ends}.records() != items->size()) std::abort();
  }
  return 0;
}

const usher::fuzz::Target registration{"archive", test_one_input};

}  // namespace archive_fuzz
