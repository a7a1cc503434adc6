// The checkpoints of the running totals. Any bytes are refused, or give a value that is written and
// read again unchanged. Each input is also tried with a correct checksum.
#include <algorithm>

#include "actors/market/ledger/totals/checkpoint_codec.hpp"
#include "base/invariant.hpp"
#include "tests/fuzz/target.hpp"

namespace checkpoint_fuzz {
namespace {

using namespace usher;

template <class T>
void check(const std::string& bytes) {
  const auto read = Checkpoint<T>::decode(bytes);
  if (!read) return;
  const std::string written = read->encode();
  const auto again = Checkpoint<T>::decode(written);
  INVARIANT(written.size() <= bytes.size() && again && again->encode() == written);
}

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string bytes(data, data + size);
  const std::string body = bytes.substr(0, size - std::min(size, sizeof(std::uint32_t)));
  for (const auto& tried : {bytes, ByteWriter{body}.u32(crc32c(body)).take()}) {
    check<ShardBooks>(tried);
    check<ContactIndex>(tried);
  }
  return 0;
}

const fuzz::Target registration{"checkpoint", test_one_input};

}  // namespace
}  // namespace checkpoint_fuzz
