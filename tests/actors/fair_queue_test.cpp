// Whose turn it is among those that wait. A crowd of one address that asked for lists filled the
// only queue there was: recoveries were refused, and locks outlived their deadline.
#include "actors/runtime/scheduling/fair_queue.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <future>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "actors/market/accounts/password_service.hpp"
#include "actors/runtime/scheduling/fair_line.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"
#include "tests/support/test_node.hpp"

namespace fair_queue_test {

using namespace usher;
using namespace usher::testing;

namespace {

using Queue = FairQueue<std::string>;
using Names = std::vector<std::string>;

Names drain(Queue& queue) {
  Names order;
  while (auto next = queue.next()) order.push_back(*next);
  return order;
}

}  // namespace

TEST_CASE("clients take turns, whoever asks more") {
  Queue queue{{.at_once = 1, .queue_max = 100}};
  for (int i = 0; i < 4; ++i) REQUIRE_FALSE(queue.push("a", "a" + std::to_string(i)));
  REQUIRE_FALSE(queue.push("b", "b0"));
  REQUIRE_FALSE(queue.push("c", "c0"));
  REQUIRE_FALSE(queue.push("c", "c1"));
  CHECK(drain(queue) == Names{"a0", "b0", "c0", "a1", "c1", "a2", "a3"});
  REQUIRE_FALSE(queue.push("a", "again"));
  CHECK(drain(queue) == Names{"again"});
}

TEST_CASE("in a full queue the longest line gives way to a shorter one") {
  Queue queue{{.at_once = 1, .queue_max = 4}};
  for (int i = 0; i < 4; ++i) REQUIRE_FALSE(queue.push("a", "a" + std::to_string(i)));
  CHECK(queue.push("a", "a4") == "a4");
  CHECK(queue.push("b", "b0") == "a3");
  CHECK(queue.push("b", "b1") == "a2");
  CHECK(queue.push("b", "b2") == "b2");  // both have two: nobody is owed more
  CHECK(queue.push("c", "c0") == "a1");
  CHECK(queue.size() == 4);
  CHECK(drain(queue) == Names{"a0", "b0", "c0", "b1"});
}

TEST_CASE("what would wait too long is refused at once, and what would not, waits") {
  Queue queue{{.at_once = 2, .queue_max = 1'000, .wait_ms_max = 1'000}};
  for (int i = 0; i < 5; ++i) REQUIRE_FALSE(queue.push("", "before anything is known"));
  queue.note_ms(100);
  CHECK(queue.expected_wait_ms() == 250);
  int taken = 0;
  while (!queue.push("", "hash")) ++taken;
  CHECK(taken == 16);  // 21 of them make 1,050 ms for two workers
  CHECK(queue.expected_wait_ms() == 1'050);
  CHECK(drain(queue).size() == 21);
  CHECK(queue.expected_wait_ms() == 0);
  CHECK_FALSE(queue.push("", "hash"));
}

TEST_CASE("a line that may get no longer takes whoever asks for less than the longest") {
  Queue queue{{.at_once = 1, .queue_max = 1'000, .wait_ms_max = 1'000}};
  queue.note_ms(100);
  while (!queue.push("crowd", "guess")) {
  }
  CHECK(queue.push("visitor", "password") == "guess");
  CHECK(queue.expected_wait_ms() == 1'100);
  CHECK(queue.next() == "guess");
  CHECK(queue.next() == "password");
}

TEST_CASE("a crowd that asks for lists holds up neither expiry nor anybody's command") {
  // One reader, which hangs: what the promises need has its own.
  MarketOptions options;
  options.reader_threads = 1;
  options.reader_queue_max = options.recovery_queue_max = 2;
  options.recover_from_memory = false;  // every aggregate that comes back needs a reader
  options.active_aggregates_max = 64;
  options.passivate_idle_ms = 10;
  const auto clock = std::make_shared<ShiftedClock>();
  TestNode node{options, std::make_shared<MemoryDisk>(), clock};
  const UserId seller{"seller"}, bob{"bob"};
  std::vector<TicketId> tickets;
  for (int i = 0; i < 20; ++i) {
    tickets.push_back(node.market().ids.new_ticket_id());
    REQUIRE(node.ask(tickets.back(), Ticket::Create{{seller, "T", Money{2000}}}));
    REQUIRE(node.ask(
        tickets.back(),
        Ticket::Reserve{node.market().ids.new_order_id(tickets.back().slot()), bob, 60'000}));
  }
  std::promise<void> go_on;
  const auto gone_on = go_on.get_future().share();
  std::atomic<int> answered{0}, refused{0};
  constexpr int crowd = 50;
  TicketSearch search;
  search.page.client = "crowd";
  for (int i = 0; i < crowd; ++i) {
    const auto list = [&] {
      // If the first is made again, its earlier try must have left the queue.
      if (i == 0) REQUIRE(node.eventually([&] { return node.gauges().reader_queue == 0; }));
      return node.market().tickets.tickets_for_sale(search);
    };
    start_off_thread(list, [&, gone_on](Answered<Page<TicketRow>> page) {
      if (!page) ++refused;
      if (page) gone_on.wait();
      ++answered;
    });
  }
  CHECK(node.eventually([&] { return refused == crowd - 3; }));  // one runs, two wait
  clock->advance_ms(61'000);
  CHECK(node.eventually([&] {
    for (const auto& ticket : tickets) {
      const auto seen = node.get(ticket);
      if (!seen || !seen->state->is_for_sale()) return false;
    }
    return true;
  }));
  CHECK(answered == crowd - 3);
  go_on.set_value();
  CHECK(node.eventually([&] { return answered == crowd; }));
}

TEST_CASE("whoever asks more waits for himself: another client's list is next") {
  MarketOptions options;
  options.reader_threads = 1;
  options.reader_queue_max = 1'000;
  TestNode node{options};
  std::promise<void> go_on;
  const auto gone_on = go_on.get_future().share();
  std::mutex mutex;
  Names order;
  const auto ask = [&](const std::string& client) {
    TicketSearch search;
    search.page.client = client;
    start_off_thread([&] { return node.market().tickets.tickets_for_sale(search); },
                     [&, client, gone_on](Answered<Page<TicketRow>>) {
                       gone_on.wait();
                       const std::lock_guard lock{mutex};
                       order.push_back(client);
                     });
  };
  for (int i = 0; i < 100; ++i) ask("crowd");
  ask("visitor");
  CHECK(node.eventually([&] { return node.gauges().reader_queue == 101; }));
  go_on.set_value();
  CHECK(node.eventually([&] { return node.gauges().reader_queue == 0; }));
  const std::lock_guard lock{mutex};
  REQUIRE(order.size() == 101);
  const auto visitor = std::find(order.begin(), order.end(), "visitor");
  CHECK(visitor - order.begin() <= 2);
}

// A script that searched a thousand times and left: whoever else asked from its address, such as a
// colleague, waited for minutes until all of it had been looked for.
TEST_CASE("nobody waits for a list for longer than anybody would wait for a page") {
  MarketOptions options;
  options.reader_threads = 1;
  options.stalled_append_ms = 20;
  TestNode node{options};
  std::promise<void> go_on;
  const auto gone_on = go_on.get_future().share();
  std::atomic<int> shown{0}, refused{0};
  std::atomic<bool> is_told_to_wait_longer{false};
  TicketSearch search;
  search.page.client = "office";
  for (int i = 0; i < 3; ++i)
    start_off_thread([&] { return node.market().tickets.tickets_for_sale(search); },
                     [&, gone_on](const Answered<Page<TicketRow>>& page) {
                       gone_on.wait();
                       if (!page && page.error().retry_after_ms > 120)
                         is_told_to_wait_longer = true;
                       ++(page ? shown : refused);
                     });
  CHECK(node.eventually([&] { return node.gauges().reader_queue == 3; }));
  std::this_thread::sleep_for(std::chrono::milliseconds{150});  // the first one takes so long
  go_on.set_value();
  CHECK(node.eventually([&] { return shown + refused == 3; }));
  CHECK(shown == 1);
  CHECK_FALSE(is_told_to_wait_longer);  // the line is empty by then
}

// One address that signed in without end had the only line there was, and everybody else was told
// to come back later.
TEST_CASE("whoever has many passwords hashed waits for himself, too") {
  MarketOptions options;
  options.password_workers = 1;
  TestNode node{options};
  std::promise<void> go_on;
  const auto gone_on = go_on.get_future().share();
  std::mutex mutex;
  Names order;
  const auto sign_up = [&](const std::string& client) {
    start_off_thread([&] { return node.market().passwords.hash_password(client, "secret"); },
                     [&, client, gone_on](Answered<std::string>) {
                       gone_on.wait();
                       const std::lock_guard lock{mutex};
                       order.push_back(client);
                     });
  };
  for (int i = 0; i < 50; ++i) sign_up("crowd");
  sign_up("visitor");
  CHECK(node.eventually([&] { return node.gauges().password_queue == 51; }));
  go_on.set_value();
  CHECK(node.eventually([&] { return node.gauges().password_queue == 0; }));
  const std::lock_guard lock{mutex};
  REQUIRE(order.size() == 51);
  CHECK(std::find(order.begin(), order.end(), "visitor") - order.begin() <= 2);
}

// A thousand people who signed up as soon as a node had started were all let in, as nobody knew yet
// how long one takes. The last ones waited for a minute, and had gone by then.
TEST_CASE("whoever was let in by a wrong estimate is refused when he has waited for too long") {
  MarketOptions options;
  options.password_workers = 1;
  options.password_wait_ms_max = 50;
  TestNode node{options};
  std::promise<void> go_on;
  const auto gone_on = go_on.get_future().share();
  std::atomic<int> made{0}, refused{0};
  const auto sign_up = [&] {
    start_off_thread([&] { return node.market().passwords.hash_password("crowd", "secret"); },
                     [&, gone_on](const Answered<std::string>& hash) {
                       gone_on.wait();
                       ++(hash ? made : refused);
                     });
  };
  for (int i = 0; i < 3; ++i) sign_up();
  CHECK(node.eventually([&] { return node.gauges().password_queue == 3; }));
  std::this_thread::sleep_for(std::chrono::milliseconds{150});  // the first one takes so long
  go_on.set_value();
  CHECK(node.eventually([&] { return made + refused == 3; }));
  CHECK(made == 1);
  CHECK(node.eventually([&] { return node.gauges().password_queue == 0; }));
}

}  // namespace fair_queue_test
