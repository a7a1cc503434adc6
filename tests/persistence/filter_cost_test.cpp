// With five million tickets a node took a tenth of the offers that it takes with one: each look-up
// read the whole filter of a table again, as that had no room in the cache.
#include <rocksdb/perf_context.h>
#include <rocksdb/perf_level.h>

#include "base/bytes.hpp"
#include "tests/persistence/stores.hpp"

namespace usher::filter_cost_test {

TEST_CASE("a look-up reads little of a filter that is larger than a part of the cache") {
  constexpr std::uint64_t keys = 400'000, look_ups = 1'000, bytes_each_max = 32 << 10;
  const auto key = [](std::uint64_t number) { return ByteWriter{}.u64(number).take(); };
  DiskPlace place;
  place.options.block_cache_bytes = 256 << 10;
  WriteBatch batch;
  for (std::uint64_t number = 0; number < keys; ++number)
    batch.put(Family::streams, key(2 * number), "");
  REQUIRE(place.store().write(batch).has_value());
  place.restart();
  const Store& store = place.store();

  const auto level = rocksdb::GetPerfLevel();
  rocksdb::SetPerfLevel(rocksdb::PerfLevel::kEnableCount);
  const std::uint64_t before = rocksdb::get_perf_context()->block_read_byte;
  for (std::uint64_t i = 0; i < look_ups; ++i)
    REQUIRE_FALSE(store.get(Family::streams, key(2 * (i * 7'919 % keys) + 1)).value().has_value());
  const std::uint64_t read = rocksdb::get_perf_context()->block_read_byte - before;
  rocksdb::SetPerfLevel(level);
  CHECK(read > 0);
  CHECK(read < look_ups * bytes_each_max);
}

}  // namespace usher::filter_cost_test
