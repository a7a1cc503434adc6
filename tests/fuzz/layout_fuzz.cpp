// Cluster layouts and node reports: whatever is accepted is valid and survives a round trip.
#include <cstdint>
#include <cstdlib>

#include "actors/cluster/membership/layout.hpp"
#include "base/bytes.hpp"
#include "tests/fuzz/target.hpp"

namespace layout_fuzz {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace usher;
  ByteReader in{{reinterpret_cast<const char*>(data), size}};
  const Layout layout = read_layout(in);
  const NodeReport report = read_report(in);
  if (!in.ok()) return 0;
  for (const ReplicaSet target : layout.targets)
    if (target.none() || target.test(0)) std::abort();
  ByteWriter out;
  write_layout(out, layout);
  write_report(out, report);
  ByteReader again{out.view()};
  if (read_layout(again) != layout || read_report(again) != report || !again.done()) std::abort();
  return 0;
}

const usher::fuzz::Target registration{"layout", test_one_input};

}  // namespace layout_fuzz
