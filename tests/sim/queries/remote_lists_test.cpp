// The shop's lists on three simulated nodes, under replica maps that force remote queries. Every
// node still stores all shards, so a scan that ignores its shard set returns duplicates and fails.
#include <doctest/doctest.h>

#include <map>

#include "actors/market/audience/audience_service.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/events/delivery/subscription_row_format.hpp"
#include "actors/market/sales/checkout.hpp"
#include "actors/market/sales/order_queries.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/buyer_queries.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/runtime/queries/log_tail.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "base/hex.hpp"
#include "tests/sim/payments/shop_cluster.hpp"
#include "tests/support/market_services.hpp"

namespace remote_lists_test {

using namespace usher;
using namespace usher::sim;

constexpr ReplicaSet n1{0b0010}, n2{0b0100}, n3{0b1000};
const ReplicaMap disjoint{n1, n2, n3, n1, n2, n3};
const ReplicaMap on_the_others(6, n2 | n3);
constexpr std::size_t ticket_count = 18;

using Answers = std::map<std::string, std::string>;  // by the name of the read

template <class T>
std::string shown(const T& value) {
  ByteWriter out;
  put(out, value);
  return to_hex(out.view());
}
std::string shown(const PaymentLocation& at) { return at.order.hex() + at.payment.hex(); }
std::string shown(const Refusal& refusal) {
  const auto* failure = std::get_if<Failure>(&refusal.why);
  return failure ? std::string{name_of(*failure)} : "rejected";
}

// All reads go through node 1.
struct QueriedShop : ShopCluster {
  QueriedShop() : ShopCluster(1, 3) {
    options.shard_count = 6;
    options.let_go_after_ms = 3'600'000;
  }

  Market& entry() { return members[0]->node->market(); }
  SubscriptionDoor& services() { return entry().subscriptions; }
  RemoteQueries& queries(std::size_t node) { return members[node - 1]->node->queries(); }
  void place(const ReplicaMap& map) {
    for (auto& member : members) member->node->queries().set_replica_map(map);
  }

  void open() {
    start_all();
    pass(3'000);
    for (std::size_t i = 0; i < ticket_count; ++i) {
      const Ticket::Listing listing{the_seller, i % 3 == 0 ? "Opera" : "Concert",
                                    Money{1'000 + static_cast<std::int64_t>(i % 5)}};
      tickets.push_back(await(offer_ticket(entry(), listing, {{}, deadline()})).value().id);
    }
  }

  // Four sales, four unsettled payments, eight tokens and eight subscriptions.
  void trade() {
    for (std::uint8_t i = 0; i < 8; ++i) {
      const auto made =
          await(reserve_ticket(entry(), tickets[i], the_buyer, 3'600'000, {{}, deadline()}));
      last = {made.value().order, entry().ids.new_payment_id(tickets[i].slot())};
      const bool settles = i % 2 == 1;
      const Order::StartPayment payment{last.payment, the_buyer,
                                        settles ? "pm_visa" : "pm_processing"};
      entry().orders.pay(last.order, payment, {deadline(), {}}).start([](const auto&) {});
      TokenId token;
      token.bytes.fill(static_cast<std::uint8_t>(i * 31));
      const ServiceToken::Issue issue{{"mailer", {Scope::events}, {">"}, deadline() + 3'600'000}};
      REQUIRE(await(services().ask(token, issue, {deadline(), {}})));
      Subscription::Put create;
      create.definition.subjects = {">"};
      const SubscriptionId id{"mailer", "s" + std::to_string(i)};
      REQUIRE(await(services().ask(id, create, {deadline(), {}})));
    }
    pass(1'000);
  }

  template <class T>
  std::string one(Task<T> read) {
    const auto answer = await(std::move(read));
    return answer ? shown(*answer) : shown(answer.error());
  }

  template <class R>
  std::string pages(const std::function<Task<Page<R>>(PageRequest)>& read) {
    std::string text;
    PageRequest request{page_rows, {}};
    do {
      const auto page = await(read(request));
      if (!page) return text + shown(page.error());
      for (const R& row : page->rows) text += shown(row) + " ";
      request.after = page->next;
      if (shows_cursors && page->next) text += "next=" + *page->next + "\n";
    } while (request.after);
    return text;
  }

  std::string for_sale(TicketSort sort = TicketSort::oldest, const std::string& text = {}) {
    return pages<TicketRow>(
        [&](auto page) { return entry().tickets.tickets_for_sale({sort, text, page}); });
  }
  template <class A>
  std::string history(typename A::Key id) {
    return one(service_for(entry(), id).history(id, {0, page_rows}));
  }

  Answers lists() {
    Answers all;
    PaymentService& money = entry().payments;
    for (const auto sort :
         {TicketSort::oldest, TicketSort::newest, TicketSort::cheapest, TicketSort::dearest}) {
      all["for sale " + shown(static_cast<std::uint64_t>(sort))] = for_sale(sort);
      all["search " + shown(static_cast<std::uint64_t>(sort))] = for_sale(sort, "cert");
    }
    all["mine"] =
        pages<TicketRow>(std::bind_front(&TicketService::tickets_of, &entry().tickets, the_seller));
    all["orders"] =
        pages<OrderRow>(std::bind_front(&OrderService::orders_of, &entry().orders, the_buyer));
    all["unsettled"] =
        pages<UnsettledRow>(std::bind_front(&OrderService::unsettled, &entry().orders));
    all["sales"] = pages<OrderRow>(std::bind_front(&PaymentService::sales_of, &money, the_seller));
    all["all orders"] = pages<OrderRow>(std::bind_front(&PaymentService::all_orders, &money));
    // Each node bounds its own scan, so where an empty page of the table ends depends on placement.
    const bool showed_cursors = std::exchange(shows_cursors, false);
    for (const UserId& seller : {the_seller, UserId{}})
      all["table " + seller.text] = pages<OrderRow>(
          std::bind_front(&AudienceService::orders, &entry().audience, OrderFilter{seller}));
    shows_cursors = showed_cursors;
    all["tokens"] = pages<TokenRow>(std::bind_front(&SubscriptionDoor::tokens, &services()));
    all["subscriptions"] = one(services().subscriptions({}));
    all["log ends"] = one(services().end_of_log());
    all["payment"] = one(money.locate(last.payment.hex(), std::nullopt, deadline()));
    return all;
  }
  Answers everything() {
    Answers all = lists();
    all["ticket history"] = history<Ticket>(tickets[1]);
    all["order history"] = history<Order>(last.order);
    return all;
  }
  void check_equals(const Answers& expected) {
    for (const auto& answer : everything()) {
      CAPTURE(answer.first);
      CHECK(answer.second == expected.at(answer.first));
      CHECK(answer.second.size() > std::string_view{"unavailable"}.size());
    }
  }
  void offer_one() {
    REQUIRE(await(offer_ticket(entry(), {the_seller, "Late", Money{1'000}}, {{}, deadline()})));
  }
  LogTail& tail() { return members[0]->node->tail(); }
  // The whole log, page by page.
  std::vector<std::pair<ShardNumber, Offset>> log_order() {
    std::vector<std::pair<ShardNumber, Offset>> order;
    LogRange range{tail().log().start(), {}, page_rows};
    for (bool has_more = true; has_more;) {
      const auto page = await<LogPage>(
          [&](auto done) { tail().log().read(range, ClusterLog::Mode::fenced, {}, done); });
      for (const FeedRecord& each : page.value().records) {
        order.emplace_back(each.record.shard, range.after[each.record.shard]++);
        CHECK(each.seq == order.size());
      }
      has_more = page->has_more;
    }
    return order;
  }
  std::uint64_t sent() { return members[0]->node->gauges().asks_forwarded; }

  std::vector<TicketId> tickets;
  PaymentLocation last;
  std::size_t page_rows = 100;
  bool shows_cursors = true;
};

TEST_CASE_FIXTURE(QueriedShop, "remote reads give the rows and cursors of local reads") {
  open();
  trade();
  for (const std::size_t rows : {1u, 3u, 100u}) {
    CAPTURE(rows);
    page_rows = rows;
    place(ReplicaMap(6, n1 | n2 | n3));
    std::uint64_t before = sent();
    const Answers local = everything();
    CHECK(sent() == before);
    for (const ReplicaMap& map : {disjoint, on_the_others}) {
      place(map);
      before = sent();
      check_equals(local);
      CHECK(sent() >= before + local.size());
    }
  }
  CHECK(history<Ticket>(entry().ids.new_ticket_id()) == "rejected");
}

TEST_CASE_FIXTURE(QueriedShop, "a remote search without the index skips no match") {
  options.search_index_bytes_max = 1;
  options.search_rows_max = 4;
  shows_cursors = false;
  open();
  const std::string local = for_sale(TicketSort::dearest, "opera");
  CHECK(std::count(local.begin(), local.end(), ' ') == 6);
  place(disjoint);
  CHECK(for_sale(TicketSort::dearest, "opera") == local);
  CHECK(members[1]->node->gauges().search_scans > 1);
}

TEST_CASE_FIXTURE(QueriedShop, "with a node down, reads use another replica or fail as a whole") {
  open();
  trade();
  const Answers local = everything();
  place(on_the_others);
  crash(*members[2]);
  pass(3'000);
  check_equals(local);

  queries(1).set_replica_map(disjoint);
  for (const auto& answer : lists()) {
    CAPTURE(answer.first);
    CHECK(answer.second == "unavailable");
  }
  for (const TicketId& id : tickets) {
    const bool is_lost = disjoint[ShardMap{6}.shard_of(id.slot())] == n3;
    CHECK((history<Ticket>(id) == "unavailable") == is_lost);
  }
}

TEST_CASE_FIXTURE(QueriedShop, "a silent replica times out, and a lagging one catches up first") {
  open();
  isolate(*members[2]);
  pass(3'000);
  REQUIRE(await(offer_ticket(entry(), {the_seller, "Late", Money{1'000}}, {{}, deadline()})));
  const std::string local = for_sale();
  place(on_the_others);
  for (int rotation = 0; rotation < 2; ++rotation) CHECK(for_sale() == local);

  place(ReplicaMap(6, n3));
  reconnect();
  CHECK(for_sale() == local);
}

TEST_CASE_FIXTURE(QueriedShop, "a replica refuses shards that it does not hold") {
  open();
  const std::string local = for_sale();
  place(on_the_others);
  queries(2).set_replica_map(disjoint);
  for (int rotation = 0; rotation < 2; ++rotation) CHECK(for_sale() == local);
  queries(3).set_replica_map(disjoint);
  CHECK(for_sale() == "unavailable");
}

TEST_CASE_FIXTURE(QueriedShop, "unknown queries, invalid arguments and oversized frames fail") {
  open();
  place(ReplicaMap(6, n2));
  constexpr QueryId for_sale_id = 1, padding_id = 1'000;
  queries(2).define(padding_id, [&](std::string_view arguments) {
    const std::size_t size = query_result_bytes_max + arguments.size();
    return RemoteQueries::Task{members[1]->node->runtime().lists, {}, [size](const ShardSet&) {
                                 return std::string(size, 'x');
                               }};
  });
  const auto succeeds = [&](QueryId id, const std::string& arguments) {
    const auto results = await<std::vector<std::string>>(
        [&](auto done) { queries(1).gather({id, {0}, arguments}, done); });
    return results.has_value();
  };
  CHECK(succeeds(padding_id, ""));
  CHECK_FALSE(succeeds(padding_id, "x"));
  CHECK_FALSE(succeeds(padding_id + 1, ""));
  CHECK_FALSE(succeeds(for_sale_id, "?"));
  page_rows = SIZE_MAX;
  CHECK(for_sale() == "unavailable");
  const std::uint64_t before = sent();
  CHECK_FALSE(succeeds(padding_id, std::string(query_request_bytes_max, 'x')));
  CHECK(sent() == before);
}

TEST_CASE_FIXTURE(QueriedShop, "a node that has lost one replica still answers for its others") {
  open();
  const std::string local = for_sale();
  place({n2, n3, n2 | n3, n2 | n3, n2 | n3, n2 | n3});
  queries(1).set_replica_map(on_the_others);
  CHECK(for_sale() == local);
}

TEST_CASE_FIXTURE(QueriedShop, "a replica that leaves during a read does not answer") {
  open();
  place(ReplicaMap(6, n2));
  constexpr QueryId leaving_id = 1'000;
  queries(2).define(leaving_id, [&](std::string_view) {
    return RemoteQueries::Task{members[1]->node->runtime().lists, {}, [&](const ShardSet&) {
                                 queries(2).set_replica_map(ReplicaMap(6, n3));
                                 return std::string{};
                               }};
  });
  CHECK_FALSE(await<RemoteQueries::Results>(
      [&](auto done) { queries(1).gather({leaving_id, {0}, {}}, done); }));
}

TEST_CASE_FIXTURE(QueriedShop, "equal public lists share the execution after the running one") {
  open();
  place(ReplicaMap(6, n2));
  const std::uint64_t before = sent();
  std::size_t rows = 0;
  for (std::size_t client = 0; client < 20; ++client) {
    const TicketSearch search{TicketSort::oldest, {}, {1 + client % 2, {}, std::to_string(client)}};
    entry().tickets.tickets_for_sale(search).start(
        [&](const auto& page) { rows += page.value().rows.size(); });
  }
  pass(1'000);
  CHECK(rows == 30);
  CHECK(sent() == before + 4);
}

TEST_CASE_FIXTURE(QueriedShop, "the log has the same order for every placement and page size") {
  open();
  trade();
  const auto local = log_order();
  CHECK(local.size() == members[0]->journal->feed_end());
  for (const ReplicaMap& map : {disjoint, on_the_others})
    for (const std::size_t rows : {1u, 7u, 100u}) {
      place(map);
      page_rows = rows;
      CHECK(log_order() == local);
    }
}

TEST_CASE_FIXTURE(QueriedShop, "the tail polls only while leased, and reports a lost shard") {
  open();
  place(disjoint);
  const auto published = std::make_shared<std::size_t>(0);
  tail().set_listener(
      [published](const auto&, const auto& records) { *published += records.size(); });
  const auto catch_up = [&] {
    return await<LogPosition>([&](auto done) { tail().catch_up(done); });
  };
  auto lease = tail().lease();
  CHECK(records_before(catch_up().value()) == ticket_count);
  for (int i = 0; i < 6; ++i) offer_one();
  pass(2'000);
  CHECK(*published == 6);
  CHECK(tail().recent(ticket_count, 100).value().records.size() == 6);
  CHECK_FALSE(tail().recent(ticket_count - 1, 100));

  lease.reset();
  pass(1'000);
  const std::uint64_t before = sent();
  pass(3'000);
  CHECK(sent() == before);

  lease = tail().lease();
  crash(*members[2]);
  CHECK_FALSE(catch_up());
  CHECK_FALSE(tail().keep_running());
}

TEST_CASE_FIXTURE(QueriedShop, "one query per replica finds the live orders of many buyers") {
  open();
  trade();
  place(disjoint);
  const auto live = [&] {
    return await<std::vector<std::vector<OrderId>>>([&](auto done) {
      find_live_orders(queries(1), {the_seller, the_buyer}, queries(1).all_shards(), 0, done);
    });
  };
  const std::uint64_t before = sent();
  const auto found = live().value();
  CHECK(found.at(0).empty());
  CHECK(found.at(1).size() == 4);
  CHECK(sent() == before + 2);
  crash(*members[2]);
  CHECK_FALSE(live());
}

}  // namespace remote_lists_test
