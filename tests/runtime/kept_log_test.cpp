// What a replica keeps of a log for others.
#include "actors/runtime/replication/kept_log.hpp"

#include <doctest/doctest.h>

#include "persistence/wal/redo.hpp"

namespace kept_log_test {

using namespace usher;

namespace {

constexpr ShardNumber shard = 0;

// Its entries are of one size, and the bound is that of ten.
struct KeptLogSpec {
  KeptLogSpec() : log{1, 10 * entry(1)->size()} {}

  static EntryBytes entry(LogIndex index) {
    return std::make_shared<const std::string>(
        encode_entry({.shard = shard, .kind = LogKind::empty, .index = index, .term = 1}));
  }
  void append(LogIndex last) {
    for (; end < last; log.append(entry(end))) ++end;
  }
  // The first entry that is left when so much is applied here, offered, and applied everywhere.
  LogIndex trim(LogIndex applied, LogIndex offered, LogIndex everywhere = 0) {
    (void)log.trim([=](ShardNumber) { return KeptLog::Bounds{applied, offered, everywhere}; });
    LogIndex first = 1;
    while (first <= end && !log.find({shard, first, 1})) ++first;
    return first;
  }

  KeptLog log;
  LogIndex end = 0;
};

}  // namespace

TEST_CASE("given more than the bound, then the oldest is forgotten, if it is applied") {
  KeptLogSpec spec;
  spec.append(10);
  CHECK(spec.trim(10, 10) == 1);
  spec.append(15);
  CHECK(spec.trim(3, 15) == 4);
  CHECK(spec.trim(15, 15) == 6);
}

// Whoever got the copy would need another one at once, and so on for as long as anybody writes.
TEST_CASE("given a copy under way, then what follows it is kept, up to twice the bound") {
  KeptLogSpec spec;
  spec.append(20);
  CHECK(spec.trim(20, 5) == 6);
  spec.append(28);
  CHECK(spec.trim(28, 5) == 9);
}

TEST_CASE("given entries that all nodes have applied, then they go, however few there are") {
  KeptLogSpec spec;
  spec.append(6);
  CHECK(spec.trim(6, 6, 2) == 3);
  CHECK(spec.trim(6, 3, 5) == 4);  // but not what follows a copy
  CHECK(spec.trim(6, 6, 6) == 7);
  CHECK(spec.log.bytes() == 0);
}

// A node that came back grew by all that it got until its last copy had come.
TEST_CASE(
    "given a shard that applies nothing for long, then the others are forgotten all the same") {
  const std::size_t entry_bytes = KeptLogSpec::entry(1)->size();
  KeptLog log{2, 10 * entry_bytes};
  for (LogIndex index = 1; index <= 2; ++index)
    log.append(std::make_shared<const std::string>(
        encode_entry({.shard = 1, .kind = LogKind::empty, .index = index, .term = 1})));
  for (LogIndex index = 1; index <= 100; ++index) log.append(KeptLogSpec::entry(index));
  (void)log.trim([](ShardNumber of) { return KeptLog::Bounds{of == 1 ? 0u : 100u, 100, 0}; });
  CHECK(log.bytes() == 10 * entry_bytes);
  CHECK(log.find({1, 1, 1}));
  (void)log.trim([](ShardNumber) { return KeptLog::Bounds{100, 100, 100}; });
  CHECK(log.bytes() == 0);
}

}  // namespace kept_log_test
