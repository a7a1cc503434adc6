// A memtable in another order than its tables would hide keys, and spoil the next flush.
#include "persistence/rocksdb/rocksdb_memtable.hpp"

#include <doctest/doctest.h>
#include <endian.h>
#include <rocksdb/db.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/bytes.hpp"
#include "tests/persistence/stores.hpp"

namespace usher::rocksdb_memtable_test {
namespace {

struct Entry {
  std::string key;
  std::uint64_t number = 0;

  [[nodiscard]] std::string without_length() const {
    const std::uint64_t word = htole64(number);
    return key + std::string{reinterpret_cast<const char*>(&word), sizeof word};
  }
  [[nodiscard]] std::string bytes() const { return ByteWriter{}.text(without_length()).take(); }
};

// Keys that end within a word and with one, whose lengths take one byte and two; that differ at
// either end, by the highest bit too; and numbers that look like more of a key.
std::vector<Entry> awkward_entries() {
  std::vector<std::string> keys{""};
  for (const std::size_t size : {1u, 2u, 7u, 8u, 9u, 15u, 16u, 17u, 119u, 120u, 121u})
    for (const char odd : {'\0', 'a', '\x80', '\xff'}) {
      keys.push_back(odd + std::string(size - 1, 'a'));
      keys.push_back(std::string(size - 1, 'a') + odd);
    }
  std::vector<Entry> entries;
  for (const std::string& key : keys)
    for (const std::uint64_t number : {0x100ull, 0x101ull, 0x200ull, 0x6161616161616161ull, ~0ull})
      entries.push_back({key, number});
  return entries;
}

int sign_of(int order) { return (order > 0) - (order < 0); }

// Learns the order that RocksDB would have used, which lives as long as the memtable does.
struct AskingForOrder final : rocksdb::SkipListFactory {
  using SkipListFactory::CreateMemTableRep;
  rocksdb::MemTableRep* CreateMemTableRep(const rocksdb::MemTableRep::KeyComparator& its,
                                          rocksdb::Allocator* allocator,
                                          const rocksdb::SliceTransform* prefixes,
                                          rocksdb::Logger* logger) override {
    order = &its;
    return SkipListFactory::CreateMemTableRep(its, allocator, prefixes, logger);
  }
  const rocksdb::MemTableRep::KeyComparator* order = nullptr;
};

TEST_CASE("a memtable is sorted as RocksDB itself would sort it") {
  const DiskPlace place;
  const auto asking = std::make_shared<AskingForOrder>();
  rocksdb::Options options;
  options.create_if_missing = true;
  options.memtable_factory = asking;
  rocksdb::DB* opened = nullptr;
  REQUIRE(rocksdb::DB::Open(options, place.dir / "plain", &opened).ok());
  const std::unique_ptr<rocksdb::DB> database{opened};
  const MemtableOrder order;
  const auto entries = awkward_entries();
  for (const Entry& one : entries)
    for (const Entry& other : entries) {
      const int wanted = sign_of((*asking->order)(one.bytes().data(), other.bytes().data()));
      REQUIRE(sign_of(order(one.bytes().data(), other.bytes().data())) == wanted);
      REQUIRE(sign_of(order(one.bytes().data(), rocksdb::Slice{other.without_length()})) == wanted);
    }
}

}  // namespace
}  // namespace usher::rocksdb_memtable_test
