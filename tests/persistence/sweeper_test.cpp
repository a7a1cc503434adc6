// The first 60,000 tickets of the list were sold, and the shop's first page came 150 times a second
// instead of 12,000 times, for as long as nobody wrote. And each flush had all rows written again,
// though nobody listed them.
#include "persistence/rocksdb/sweeper.hpp"

#include <atomic>
#include <set>
#include <thread>

#include "base/bytes.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/eventually.hpp"

namespace usher::sweeper_test {
namespace {

constexpr std::uint64_t rows = 10'000, sold = 2'000;
constexpr std::uint64_t scans_until_due = 5;

std::string row(std::uint64_t number) { return ByteWriter{}.u64(number).take(); }

struct Scanned {
  std::uint64_t first = 0;      // row
  std::uint64_t deletions = 0;  // in front of it
};

Scanned scan_first(const Store& store, Direction direction = Direction::ascending) {
  const std::uint64_t before = deletions_passed();
  const auto cursor = store.scan(Family::views, {{}, {}, direction});
  REQUIRE(cursor->valid());
  return {ByteReader{cursor->key()}.u64(), deletions_passed() - before};
}

std::uint64_t count_rows(const Store& store) {
  std::uint64_t count = 0;
  for (const auto cursor = store.scan(Family::views, {}); cursor->valid(); cursor->next()) ++count;
  return count;
}

// Rows from 0 on, in a table.
struct SweeperSpec : DiskPlace {
  SweeperSpec() {
    options.sweep_deletions_min = scans_until_due * sold;
    WriteBatch batch;
    for (std::uint64_t number = 0; number < rows; ++number)
      batch.put(Family::views, row(number), "");
    REQUIRE(store().write(batch).has_value());
    restart();
  }
  void erase(std::uint64_t first, std::uint64_t count) {
    WriteBatch batch;
    for (std::uint64_t i = 0; i < count; ++i) batch.erase(Family::views, row(first + i));
    REQUIRE(store().write(batch).has_value());
  }
  bool is_swept_by_scans(Direction direction = Direction::ascending) {
    return testing::eventually([&] { return scan_first(store(), direction).deletions == 0; });
  }
  [[nodiscard]] std::set<std::string> tables() const {
    std::set<std::string> names;
    for (const auto& [name, bytes] : files(dir))
      if (name.ends_with(".sst")) names.insert(name);
    return names;
  }
};

TEST_CASE("given deletions in front of a list that is asked for, then they go, and no row does") {
  SweeperSpec spec;
  spec.erase(0, sold);
  SUBCASE("in memory") {}
  SUBCASE("in a table") { spec.restart(); }
  CHECK(scan_first(spec.store()).deletions == sold);
  CHECK(spec.is_swept_by_scans());
  CHECK(scan_first(spec.store()).first == sold);
  CHECK(count_rows(spec.store()) == rows - sold);
}

TEST_CASE("given deletions at the other end, and later more of them, then they go each time") {
  SweeperSpec spec;
  for (std::uint64_t times = 1; times <= 3; ++times) {
    spec.erase(rows - times * sold, sold);
    CHECK(spec.is_swept_by_scans(Direction::descending));
    CHECK(scan_first(spec.store(), Direction::descending).first == rows - times * sold - 1);
  }
}

TEST_CASE("given deletions that scans have not paid for, then no table is written again") {
  SweeperSpec spec;
  spec.erase(0, sold);
  spec.restart();
  const auto before = spec.tables();
  for (std::uint64_t scans = 1; scans < scans_until_due; ++scans) (void)scan_first(spec.store());
  for (int scans = 0; scans < 100; ++scans) {
    (void)scan_first(spec.store(), Direction::descending);
    CHECK(count_rows(spec.store()) == rows - sold);  // they are few among so many
  }
  CHECK(spec.tables() == before);
  CHECK(scan_first(spec.store()).deletions == sold);
}

TEST_CASE("given a sweep under way, when the store is closed, then it ends, and all is there") {
  SweeperSpec spec;
  spec.erase(0, sold);
  for (std::uint64_t scans = 0; scans < scans_until_due; ++scans) (void)scan_first(spec.store());
  spec.restart();
  CHECK(count_rows(spec.store()) == rows - sold);
}

// A sweep flushes at a moment of its own, beside the flushes that writes bring about.
TEST_CASE("given sweeps beside writes, then a crash at any moment leaves each write whole") {
  constexpr std::uint64_t each = 500, writes = 60;
  SweeperSpec spec;
  spec.options.sweep_deletions_min = 1;
  spec.options.wal_bytes_max = 64 << 10;
  spec.restart();
  const std::jthread lists{[&](const std::stop_token& stop) {
    while (!stop.stop_requested()) (void)spec.store().scan(Family::views, {});
  }};
  std::size_t crashes = 0;
  for (std::uint64_t first = 0; first < writes * each; first += each) {
    WriteBatch batch;
    for (std::uint64_t i = first; i < first + each; ++i) {
      batch.erase(Family::views, row(i));
      batch.put(Family::views, row(rows + i), "");
    }
    batch.put(Family::snapshots, "first", row(first + each));
    REQUIRE(spec.store().write(batch).has_value());

    DiskPlace crashed;
    crashed.close();
    if (!copy_at_one_moment(spec.dir, crashed.dir)) continue;
    ++crashes;
    crashed.open();
    CHECK(scan_first(crashed.store()).first == first + each);
    CHECK(crashed.store().get(Family::snapshots, "first") == row(first + each));
    CHECK(count_rows(crashed.store()) == rows);
  }
  CHECK(crashes > 0);
}

}  // namespace
}  // namespace usher::sweeper_test
