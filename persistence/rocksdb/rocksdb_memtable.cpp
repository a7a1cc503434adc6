#include "persistence/rocksdb/rocksdb_memtable.hpp"

#include <endian.h>
#include <rocksdb/slice.h>

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>

#include "base/bytes.hpp"

namespace usher {
namespace {

constexpr std::size_t word_bytes = sizeof(std::uint64_t);

// It calls nothing, so that a comparison saves no registers.
inline rocksdb::Slice key_and_number_of(const char* entry) {
  std::size_t length = 0;
  for (unsigned shift = 0;; shift += 7) {
    const auto byte = static_cast<std::uint8_t>(*entry++);
    length |= std::size_t{byte & 0x7fU} << shift;
    if (byte < 0x80) [[likely]]
      return {entry, length};
  }
}

std::uint64_t number_of(const rocksdb::Slice& key) {
  std::uint64_t number = 0;
  std::memcpy(&number, key.data() + key.size() - word_bytes, word_bytes);
  return le64toh(number) >> 8;  // without the type
}

// The last word of a key may reach into its number, which is there to be read.
inline int order_of(const rocksdb::Slice& one, const rocksdb::Slice& other) {
  const std::size_t common = std::min(one.size(), other.size()) - word_bytes;
  for (std::size_t at = 0; at < common; at += word_bytes) {
    if (std::memcmp(one.data() + at, other.data() + at, word_bytes) == 0) continue;
    const std::uint64_t its = big_endian_at<word_bytes>(one.data() + at);
    const std::uint64_t others = big_endian_at<word_bytes>(other.data() + at);
    const auto alike = static_cast<std::size_t>(std::countl_zero(its ^ others)) / 8;
    if (at + alike < common) return its < others ? -1 : 1;
  }
  if (one.size() != other.size()) return one.size() < other.size() ? -1 : 1;
  const std::uint64_t its = number_of(one), others = number_of(other);
  return its > others ? -1 : its < others ? 1 : 0;
}

// It keeps RocksDB's name, which is written to the files of options.
class SkipListsByBytes final : public rocksdb::SkipListFactory {
 public:
  using SkipListFactory::CreateMemTableRep;
  rocksdb::MemTableRep* CreateMemTableRep(const rocksdb::MemTableRep::KeyComparator&,
                                          rocksdb::Allocator* allocator,
                                          const rocksdb::SliceTransform* prefixes,
                                          rocksdb::Logger* logger) override {
    return SkipListFactory::CreateMemTableRep(order_, allocator, prefixes, logger);
  }

 private:
  MemtableOrder order_;  // a family keeps its factory for as long as it has memtables
};

}  // namespace

int MemtableOrder::operator()(const char* entry, const char* other) const {
  return order_of(key_and_number_of(entry), key_and_number_of(other));
}

int MemtableOrder::operator()(const char* entry, const rocksdb::Slice& other) const {
  return order_of(key_and_number_of(entry), other);
}

std::shared_ptr<rocksdb::MemTableRepFactory> skip_lists_by_bytes() {
  return std::make_shared<SkipListsByBytes>();
}

}  // namespace usher
