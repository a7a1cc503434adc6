// While the first tickets of the list were sold, 3,000 a second, who asked for the first page
// waited for seconds. Scans jump over what others have walked over, and must never jump over a row.
#include "persistence/rocksdb/gaps.hpp"

#include <atomic>
#include <deque>
#include <limits>
#include <random>
#include <set>
#include <thread>

#include "base/bytes.hpp"
#include "persistence/rocksdb/rocksdb_cursor.hpp"
#include "tests/persistence/stores.hpp"

namespace usher::gaps_test {
namespace {

using Rows = std::vector<std::uint64_t>;
constexpr std::uint64_t rows = 3'000;

std::string row(std::uint64_t number) { return ByteWriter{}.u64(number).take(); }

Rows scan(const Moment& moment, Direction direction, std::size_t limit, std::uint64_t from = 0,
          std::uint64_t until = rows) {
  Rows found;
  const auto cursor = moment.scan(Family::views, {row(from), row(until), direction});
  for (; cursor->valid(); cursor->next()) {
    found.push_back(ByteReader{cursor->key()}.u64());
    if (found.size() == limit) break;
  }
  return found;
}

// All rows are there at first, and nobody sweeps.
struct GapsSpec : DiskPlace {
  GapsSpec() {
    options.sweep_deletions_min = std::numeric_limits<std::uint64_t>::max();
    options.syncs = false;
    set(0, rows, true);
    restart();
  }
  void set(std::uint64_t from, std::uint64_t until, bool are_there) {
    WriteBatch batch;
    for (std::uint64_t number = from; number < until; ++number) {
      batch.puts.push_back(
          {Family::views, row(number), are_there ? std::optional{""} : std::nullopt});
      are_there ? (void)model.insert(number) : (void)model.erase(number);
    }
    REQUIRE(store().write(batch).has_value());
  }
  Rows first(std::size_t limit, Direction direction = Direction::ascending) {
    const std::uint64_t before = deletions_passed();
    Rows found = scan(*store().moment(), direction, limit);
    passed = deletions_passed() - before;
    return found;
  }

  std::set<std::uint64_t> model;
  std::uint64_t passed = 0;  // deletions, by the last call of first()
};

TEST_CASE("given deletions that one scan has walked over, then the next ones jump over them") {
  GapsSpec spec;
  spec.set(0, 1'000, false);
  spec.set(2'000, rows, false);
  for (const std::uint64_t passed : {1'000, 0}) {
    CHECK(spec.first(2) == Rows{1'000, 1'001});
    CHECK(spec.passed == passed);
    CHECK(spec.first(2, Direction::descending) == Rows{1'999, 1'998});
    CHECK(spec.passed <= passed + 1);  // the one that it jumps to
  }
}

TEST_CASE("given a list whose first rows go one by one, then no scan walks over many") {
  GapsSpec spec;
  for (std::uint64_t sold = 0; sold < 1'000; ++sold) {
    spec.set(sold, sold + 1, false);
    REQUIRE(spec.first(1) == Rows{sold + 1});
    REQUIRE(spec.passed <= RocksdbCursor::gap_deletions_min);
  }
}

TEST_CASE("given a row that comes back into a gap and goes again, then the gap is not lost") {
  GapsSpec spec;
  spec.set(0, 1'000, false);
  (void)spec.first(1);
  spec.set(500, 501, true);
  CHECK(spec.first(2) == Rows{500, 1'000});
  CHECK(spec.passed == 0);
  spec.set(500, 501, false);
  CHECK(spec.first(1) == Rows{1'000});
  CHECK(spec.passed == 0);
}

TEST_CASE("given a row that came back since the moment of a scan, then that hides it from nobody") {
  GapsSpec spec;
  spec.set(0, 1'000, false);
  const auto early = spec.store().moment();
  SUBCASE("among few") {}
  SUBCASE("behind more than are kept in mind") { spec.set(rows, rows + Gaps::puts_max + 1, true); }
  (void)spec.store().moment();
  spec.set(500, 501, true);
  (void)spec.store().moment();
  CHECK(scan(*early, Direction::ascending, 1) == Rows{1'000});
  CHECK(spec.first(2) == Rows{500, 1'000});
}

TEST_CASE("given more gaps than are kept, then they are forgotten") {
  Gaps gaps;
  for (std::uint64_t count = 1; count <= Gaps::gaps_max + 1; ++count) {
    gaps.learn(*gaps.now(), row(2 * count), row(2 * count + 1));
    CHECK(gaps.now()->known().size() == count % (Gaps::gaps_max + 1));
  }
}

TEST_CASE("given rows that come and go at random, then each scan has those of its moment") {
  for (std::uint32_t seed = 1; seed <= 3; ++seed) {
    CAPTURE(seed);
    std::mt19937 dice{seed};
    GapsSpec spec;
    std::deque<std::pair<std::unique_ptr<Moment>, std::set<std::uint64_t>>> moments;
    for (int step = 0; step < 300; ++step) {
      const bool come = dice() % 2 == 0;
      const std::uint64_t first = dice() % rows, most = come || dice() % 2 == 0 ? 3 : 400;
      spec.set(first, std::min(rows, first + 1 + dice() % most), come);
      if (dice() % 50 == 0) spec.set(0, rows, true);
      moments.emplace_back(spec.store().moment(), spec.model);
      if (moments.size() > 5) moments.pop_front();

      const auto& [moment, model] = moments[dice() % moments.size()];
      const std::uint64_t from = dice() % 2 == 0 ? 0 : dice() % rows;
      const std::uint64_t until = dice() % 2 == 0 ? rows : from + 1 + dice() % (rows - from);
      Rows expected{model.lower_bound(from), model.lower_bound(until)};
      const auto direction = dice() % 2 == 0 ? Direction::ascending : Direction::descending;
      if (direction == Direction::descending) std::reverse(expected.begin(), expected.end());
      REQUIRE(scan(*moment, direction, rows, from, until) == expected);
    }
  }
}

TEST_CASE("given one row that moves through a gap, then scans on other threads always find it") {
  GapsSpec spec;
  spec.set(1, rows, false);
  std::atomic<std::uint64_t> wrong = 0;
  const auto list = [&](const std::stop_token& stop, Direction direction) {
    while (!stop.stop_requested())
      if (scan(*spec.store().moment(), direction, rows).size() != 1) ++wrong;
  };
  {
    const std::jthread up{list, Direction::ascending}, down{list, Direction::descending};
    for (std::uint64_t step = 0, at = 0; step < 2'000; ++step) {
      WriteBatch batch;
      batch.erase(Family::views, row(at));
      at = (at + 1'237) % rows;
      batch.put(Family::views, row(at), "");
      REQUIRE(spec.store().write(batch).has_value());
      (void)spec.store().moment();
    }
  }
  CHECK(wrong == 0);
}

}  // namespace
}  // namespace usher::gaps_test
