// Searches on a running node: which threads they take, and when the index is built.
#include "actors/market/search/list_readers.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <future>

#include "tests/support/test_node.hpp"

namespace list_readers_test {

using namespace usher;
using namespace usher::testing;

void create(TestNode& node, const std::string& title) {
  REQUIRE(
      node.ask(node.market().ids.new_ticket_id(), Ticket::Create{{{"seller"}, title, Money{1}}}));
}

std::size_t count_rows(TestNode& node, const std::string& text) {
  const auto page =
      node.wait(node.market().tickets.tickets_for_sale({TicketSort::oldest, text, {}}));
  return page.value().rows.size();
}

TEST_CASE("a plain list is answered while costly reads occupy all their readers") {
  MarketOptions options;
  options.reader_threads = 1;
  std::atomic<bool> is_listed{false};
  TestNode node{options};
  std::promise<void> release;
  const auto block = [released = release.get_future().share()](const auto&) { released.wait(); };
  const PageRequest bulk{ListReaders::ordinary_rows_max + 1, {}};
  TicketService& tickets = node.market().tickets;
  const TicketSearch by_text{TicketSort::oldest, "yak", {}};
  start_off_thread([&] { return tickets.tickets_for_sale(by_text); }, block);
  start_off_thread([&] { return tickets.tickets_for_sale({TicketSort::oldest, "", bulk}); }, block);
  start_off_thread([&] { return tickets.tickets_of({"seller"}, bulk); }, block);
  start_off_thread([&] { return node.market().orders.orders_of({"buyer"}, bulk); }, block);
  tickets.tickets_for_sale({TicketSort::oldest, "", {ListReaders::ordinary_rows_max, {}}})
      .start([&](const auto& page) { is_listed = page.has_value(); });
  CHECK(node.eventually([&] { return is_listed.load(); }));
  release.set_value();
}

TEST_CASE("a match beyond the scan limit is on the first page, at once and after a restart") {
  MarketOptions options;
  options.search_rows_max = 2;
  const auto disk = std::make_shared<MemoryDisk>();
  for (std::size_t starts = 0; starts < 2; ++starts) {
    TestNode node{options, disk};
    for (int i = 0; i < 5; ++i) create(node, "Concert");
    CHECK(count_rows(node, "yak") == starts);
    create(node, "Yak parade");
    CHECK(count_rows(node, "yak") == starts + 1);
    CHECK(node.gauges().search_scans == 0);
  }
}

TEST_CASE("without memory for the index a search scans, and is counted") {
  MarketOptions options;
  options.search_index_bytes_max = 1;
  TestNode node{options};
  create(node, "Yak parade");
  CHECK(count_rows(node, "parade yak") == 1);
  CHECK(node.gauges().search_scans == 1);
}

TEST_CASE("a busy node builds its index before the first search, also after a restart") {
  const auto disk = std::make_shared<MemoryDisk>();
  for (int starts = 0; starts < 2; ++starts) {
    TestNode node{{}, disk};
    while (node.journal().feed_end() < ListReaders::index_batch_records) create(node, "Concert");
    CHECK(node.eventually([&] { return node.gauges().search_index_bytes > 0; }));
    CHECK(node.stop());
  }
}

}  // namespace list_readers_test
