// Erasable records (persistence/journal/erasure.hpp), and the files that have held them.
#include "persistence/journal/erasure.hpp"

#include <fstream>

#include "persistence/journal/record_codec.hpp"
#include "persistence/journal/verify.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/eventually.hpp"

namespace usher::erasure_test {
namespace {

// Compression leaves texts without repetitions as they are.
const std::string secret = "Zq7wK2xVb9LmT4eRy6Hn";
const std::string in_snapshot = "Pj3cF8uDs1GaW5oXi0Bk";
const std::string of_another = "Mv4tY7rQe2NzC9hUl6Sd";

NewRecord erasable(const std::string& payload) { return {7, erasable_flag | 1, payload}; }
const NewRecord erasing{8, erasing_flag | 1, "closed"};

// A flush or a compaction can move the text to a new file during the search, which then starts
// again.
bool is_in_files(const std::filesystem::path& folder, const std::string& text) {
  for (;;) {
    const auto listed = files(folder);
    for (const auto& [name, bytes] : listed) {
      if (bytes == 0) continue;
      std::ifstream in{name, std::ios::binary};
      if (std::string{std::istreambuf_iterator<char>{in}, {}}.contains(text)) return true;
    }
    if (files(folder) == listed) return false;
  }
}

struct ErasureSpec : JournalOn<DiskPlace> {
  ErasureSpec() {
    Append first = to_stream(1, "ann", 0, {{7, 1, "joined"}, erasable(secret)});
    first.streams.front().state = in_snapshot;
    REQUIRE(write(first).has_value());
    REQUIRE(write(to_stream(1, "ben", 0, {erasable(of_another)})).has_value());
    REQUIRE(is_in_files(place.dir, secret));
    REQUIRE(is_in_files(place.dir, in_snapshot));
  }
  void erase() {
    Append last = to_stream(1, "ann", 2, {erasing});
    last.streams.front().state = "closed";
    REQUIRE(write(last).has_value());
  }
  [[nodiscard]] bool is_gone() const {
    return !is_in_files(place.dir, secret) && !is_in_files(place.dir, in_snapshot);
  }
  Texts payloads_of(const char* stream) { return payloads(*journal->read_stream(1, stream, 0, 9)); }
};

TEST_CASE("erasing a payload keeps the record's hash, and no other change does") {
  const auto stored = [](std::uint16_t schema, std::string_view payload, CommitStamp time = 5) {
    return encode_record({1, 2, 3, 4, 7, schema, time, {}, "ann", payload});
  };
  const std::string record = stored(erasable_flag | 1, secret);
  CHECK(erased(record) == stored(erasable_flag | 1, ""));
  CHECK(chain_hash_of(erased(record).value()) == chain_hash_of(record));
  CHECK(chain_hash_of(stored(erasable_flag | 1, secret, 6)) != chain_hash_of(record));
  CHECK_FALSE(erased(stored(1, secret)));
  CHECK(chain_hash_of(stored(1, secret)) == hash_of(stored(1, secret)));
  for (std::size_t size = 0; size < record.size(); ++size)
    CHECK_FALSE(erased(record.substr(0, size)));
}

TEST_CASE_FIXTURE(ErasureSpec, "an erasing record removes its stream's payloads from every file") {
  SUBCASE("from the write-ahead log") {}
  SUBCASE("from the tables") { restart(); }
  erase();
  CHECK(testing::eventually([&] { return is_gone(); }));
  CHECK(payloads_of("ann") == Texts{"joined", "", "closed"});
  CHECK(payloads_of("ben") == Texts{of_another});
  CHECK(is_in_files(place.dir, of_another));
  CHECK(verify(place.store()).is_clean());
  restart();
  CHECK(write(to_stream(1, "ben", 1, records({"goes on"}))).has_value());
}

TEST_CASE_FIXTURE(ErasureSpec, "an erasure reaches a record in a segment, and spares its others") {
  const std::string in_segment = "Hx5nB2qLw8TzD6vKc3Ya";
  journal->allow_segments();
  Append both = to_stream(1, "ann", 2, {erasable(in_segment), {7, 1, "stays"}});
  both.streams.push_back({"ben", 1, {erasable("his own")}});
  REQUIRE(write(both).has_value());
  SUBCASE("in the memtable") {}
  SUBCASE("in the tables") { restart(); }
  REQUIRE(write(to_stream(1, "ann", 4, {erasing})).has_value());
  CHECK(testing::eventually([&] { return !is_in_files(place.dir, in_segment); }));
  CHECK(payloads_of("ann") == Texts{"joined", "", "", "stays", "closed"});
  CHECK(payloads_of("ben") == Texts{of_another, "his own"});
  CHECK(verify(place.store()).is_clean());
}

TEST_CASE_FIXTURE(ErasureSpec, "an erasure leaves the later records of its stream") {
  erase();
  REQUIRE(write(to_stream(1, "ann", 3, {erasable("again")})).has_value());
  restart();
  CHECK(payloads_of("ann") == Texts{"joined", "", "closed", "again"});
}

TEST_CASE_FIXTURE(ErasureSpec, "a store finishes its erasures before it closes") {
  erase();
  journal.reset();
  place.close();
  CHECK(is_gone());
}

TEST_CASE_FIXTURE(ErasureSpec, "a delayed erasure empties its records and writes no table yet") {
  place.options.erase_delay = std::chrono::hours{1};
  restart();
  const auto tables = [&] {
    auto all = files(place.dir);
    std::erase_if(all, [](const auto& file) { return !file.first.ends_with(".sst"); });
    return all;
  };
  const auto before = tables();
  erase();
  REQUIRE(testing::eventually([&] { return payloads_of("ann").at(1).empty(); }));
  REQUIRE(write(to_stream(1, "ben", 1, {erasing})).has_value());
  REQUIRE(testing::eventually([&] { return payloads_of("ben").at(0).empty(); }));
  CHECK(tables() == before);

  SUBCASE("a stop ends the delay") {
    journal.reset();
    place.close();
    CHECK(is_gone());
    CHECK_FALSE(is_in_files(place.dir, of_another));
  }
  SUBCASE("a crash ends it too") {
    DiskPlace crashed;
    crashed.close();
    REQUIRE(copy_at_one_moment(place.dir, crashed.dir));
    crashed.options = place.options;
    crashed.open();
    CHECK(testing::eventually([&] { return !is_in_files(crashed.dir, secret); }));
  }
}

TEST_CASE_FIXTURE(ErasureSpec, "a delayed erasure is not postponed by later ones") {
  place.options.erase_delay = std::chrono::seconds{1};
  restart();
  erase();
  int later = 0;
  CHECK(testing::eventually([&] {
    REQUIRE(
        write(to_stream(2, "guest " + std::to_string(++later) + ".", 0, {erasing})).has_value());
    return is_gone();
  }));
}

TEST_CASE_FIXTURE(ErasureSpec, "an erasure waits for a reader, and survives a crash meanwhile") {
  restart();
  auto reader = place.store().moment();
  erase();
  REQUIRE(testing::eventually([&] { return payloads_of("ann").at(1).empty(); }));
  DiskPlace crashed;
  crashed.close();
  REQUIRE(copy_at_one_moment(place.dir, crashed.dir));
  REQUIRE(is_in_files(crashed.dir, secret));
  crashed.open();
  CHECK(testing::eventually([&] { return !is_in_files(crashed.dir, secret); }));

  CHECK_FALSE(is_gone());
  reader.reset();
  CHECK(testing::eventually([&] { return is_gone(); }));
}

}  // namespace
}  // namespace usher::erasure_test
