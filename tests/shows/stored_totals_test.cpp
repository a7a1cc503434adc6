// The checkpoints of the running totals, judged by the records read and the bytes written.
#include <fstream>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/log_batch.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace stored_totals_test {
namespace {

using namespace usher;
namespace fs = std::filesystem;
using Saving = RunningTotals::Saving;
using Saved = RunningTotals::Saved;
using test::text_of;

constexpr TimeMs new_year = 1'798'761'600'000;
constexpr std::array<ShardNumber, 1> only_shard{0};

struct Shop : JournalOn<MemoryPlace> {
  Shop() : JournalOn(test_options(1)) { start(); }
  ~Shop() {
    std::error_code ignored;
    fs::remove_all(folder, ignored);
  }
  Shop(const Shop&) = delete;
  Shop& operator=(const Shop&) = delete;

  void start() { totals = std::make_unique<RunningTotals>(*journal, false, folder); }
  void save(Saving saving) const { REQUIRE(totals->save(0, saving) == Saved::done); }

  // Each sale has two records. Returns the last order.
  OrderId sell(std::size_t count, const std::string& name = "Kim Lee") {
    const EntrySource source{.payment = {},
                             .ticket = ticket_at(show, 0),
                             .is_for_show = true,
                             .is_first = true,
                             .paid_at = new_year,
                             .tickets = 1};
    const Entry entry{new_year,
                      PaymentMode::live,
                      seller,
                      source,
                      {{LedgerAccount::charges, {100}}, {LedgerAccount::takings, {-100}}}};
    const std::vector sale{encode(Order::Event{Order::ContactSet{{}, seller, {name}}}),
                           encode(Order::Event{Order::Paid{{}, {}, "ch", new_year, entry}})};
    OrderId order;
    for (; count > 0; --count) {
      order = OrderId::mint(new_year + 1'000 * ++sold, 7, 1);
      REQUIRE(write(to_stream(0, stream_of(order), 0, sale)).has_value());
    }
    return order;
  }
  void erase(const OrderId& order) {
    const auto erased = encode(Order::Event{Order::ContactErased{}});
    REQUIRE(write(to_stream(0, stream_of(order), 2, {erased})).has_value());
  }
  [[nodiscard]] std::int64_t takings() const {
    return totals->sales_of(show).value().takings.minor;
  }
  [[nodiscard]] std::size_t found(const std::string& text) const {
    return totals->find_contacts(0, {seller, text, {}, 50}).value().size();
  }
  [[nodiscard]] bool stores(std::string_view text) const {
    return std::ranges::any_of(files(folder), [&](const auto& file) {
      return file.second > 0 && text_of(file.first).contains(text);
    });
  }

  const ShowId show = aligned_show_id(ShowId::mint(new_year, 7, 1).bytes());
  const UserId seller{"theatre"};
  const fs::path folder = DiskPlace::make_directory();
  const fs::path books = folder / "0.books", names = folder / "0.names";
  std::unique_ptr<RunningTotals> totals;
  std::int64_t sold = 0;
};

TEST_CASE_FIXTURE(Shop, "a start reads only the records after the checkpoints") {
  sell(RunningTotals::checkpoint_records_min / 2 - 1);
  save(Saving::due);
  CHECK(fs::is_empty(folder));
  sell(1, "Ann Early");
  save(Saving::due);
  sell(3, "Ann Late");
  start();
  CHECK(takings() == 100 * sold);
  CHECK(totals->months_of(0, &seller).value().at(0).count == sold);
  CHECK(totals->records_read() == 6);
  CHECK(found("ann") == 4);
  CHECK(totals->records_read() == 12);
  sell(1, "Ann Last");
  CHECK(found("ann") == 5);
  CHECK(takings() == 100 * sold);
  CHECK(totals->records_read() == 14);
}

TEST_CASE_FIXTURE(Shop, "a large checkpoint is written less often") {
  sell(2'000);
  save(Saving::due);
  const auto bytes = fs::file_size(names);
  const auto due = bytes / RunningTotals::checkpoint_bytes_per_record_max;
  REQUIRE(due > 2 * RunningTotals::checkpoint_records_min);
  sell((due - 1) / 2);
  save(Saving::with_erased_names);
  CHECK(fs::file_size(names) == bytes);
  sell(1);
  save(Saving::due);
  CHECK(fs::file_size(names) > bytes);
  CHECK(fs::file_size(books) < 400);
}

TEST_CASE_FIXTURE(Shop, "a checkpoint of a long log is made in several steps") {
  const std::vector<NewRecord> others(RunningTotals::records_per_save_max + 1);
  REQUIRE(write(to_stream(0, "other", 0, others)).has_value());
  CHECK(totals->save(0, Saving::due) == Saved::still_behind);
  CHECK(totals->records_read() == RunningTotals::records_per_save_max);
  CHECK(totals->save(0, Saving::due) == Saved::still_behind);  // with the names
  save(Saving::due);
  CHECK(files(folder).size() == 2);
}

TEST_CASE_FIXTURE(Shop, "large records are read a few at a time, and none is skipped") {
  constexpr std::size_t per_batch = 8;
  NewRecord large;
  large.payload.assign(log_batch_bytes_max / per_batch, 'x');
  for (std::size_t i = 0; i <= 2 * per_batch; ++i)
    REQUIRE(write(to_stream(0, "other", i, {large})).has_value());
  sell(1);
  CHECK(read_log_batch(*journal, 0, 0, 100).value().size() == per_batch);
  CHECK(read_log_batch(*journal, 0, 0, 3).value().size() == 3);
  CHECK(read_log_batch(*journal, 0, journal->shard_end(0), 3).value().empty());

  const LedgerPart first = read_ledger(*journal, 0, 0).value();
  CHECK(first.next == per_batch);
  CHECK(first.records_read > 4'096);  // as much of a page as a full part of small records
  CHECK(read_ledger(*journal, 0, 2 * per_batch).value().lines.size() == 1);
  CHECK(takings() == 100);
  CHECK(found("kim") == 1);
}

TEST_CASE_FIXTURE(Shop, "a checkpoint that is damaged or cut short is replaced by the log") {
  sell(2);
  save(Saving::changed);
  for (const fs::path& file : {books, names}) {
    const std::string whole = text_of(file);
    for (std::size_t at = 0; at < whole.size(); ++at) {
      std::string damaged = whole;
      ++damaged[at];
      std::ofstream{file} << (at % 4 == 0 ? whole.substr(0, at) : damaged);
      start();
      CHECK(takings() == 200);
      CHECK(found("kim") == 2);
      CHECK(totals->records_read() == 4);
    }
    save(Saving::changed);
    CHECK(text_of(file) == whole);
  }
}

TEST_CASE("the checkpoints of another history are ignored and their names are deleted") {
  for (const std::size_t sales : {1U, 2U, 3U})
    for (const bool restarts : {false, true}) {
      Shop shop;
      shop.sell(2, "Zora");
      shop.save(Saving::changed);
      REQUIRE(shop->drop_shards(only_shard).has_value());
      REQUIRE(shop->host_shards(only_shard).has_value());
      shop.sell(sales);
      if (restarts) shop.start();
      CHECK(shop.takings() == 100 * sales);
      CHECK(shop.found("zora") == 0);
      shop.save(Saving::with_erased_names);
      CHECK_FALSE(shop.stores("zora"));
    }
}

TEST_CASE_FIXTURE(Shop, "a shard that moves away leaves no checkpoint") {
  sell(1);
  save(Saving::changed);
  REQUIRE(journal->drop_shards(only_shard).has_value());
  save(Saving::due);
  CHECK(fs::is_empty(folder));
  CHECK(totals->bytes() == 0);
}

TEST_CASE_FIXTURE(Shop,
                  "an erased name leaves the search at once and the checkpoint with its batch") {
  sell(1);
  const OrderId order = sell(1, "Zora");
  save(Saving::changed);
  erase(order);
  CHECK(found("zora") == 0);
  save(Saving::due);
  REQUIRE(stores("zora"));
  Saved expected = Saved::done;
  SUBCASE("while the node runs") {}
  SUBCASE("after a crash during a write") {
    fs::rename(names, folder / "0.names.new");
    start();
  }
  SUBCASE("after a crash") { start(); }
  SUBCASE("if the file cannot be written") {
    fs::create_directory(folder / "0.names.new");
    expected = Saved::failed;
  }
  CHECK(totals->save(0, Saving::with_erased_names) == expected);
  CHECK_FALSE(stores("zora"));
  start();
  CHECK(found("kim") == 1);
}

TEST_CASE_FIXTURE(Shop, "an intact checkpoint with wrong totals is found") {
  sell(1);
  save(Saving::changed);
  sell(1);
  CHECK_FALSE(totals->has_wrong_checkpoint(0));
  auto wrong = Checkpoint<ShardBooks>::decode(text_of(books)).value();
  wrong.value.totals.add_admissions(show, 1);
  REQUIRE(write_checkpoint(books, wrong.encode()));
  CHECK(totals->has_wrong_checkpoint(0));
}

TEST_CASE_FIXTURE(Shop, "the bytes of a checkpoint change only with its format") {
  const OrderId order = sell(2);
  save(Saving::changed);
  auto full = Checkpoint<ShardBooks>::decode(text_of(books)).value();
  full.value.offered = {ticket_at(show, 1)};
  full.value.unopened[order].counted = {{.at = new_year, .source = EntrySource{}}};
  full.value.stale = {order};
  const auto corpus = testing::source_folder() / "tests/fuzz/corpus/checkpoint";
  test::check_golden(corpus / ("books_v" + std::to_string(checkpoint_format)), full.encode());
  test::check_golden(corpus / ("names_v" + std::to_string(checkpoint_format)), text_of(names));
}

}  // namespace
}  // namespace stored_totals_test
