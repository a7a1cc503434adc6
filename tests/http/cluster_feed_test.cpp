// The feed at a node among others. Each node has an order of its own, so there a client's cursor
// says how much of each shard he has seen (service/cluster/feed_names.hpp).
#include "service/cluster/cluster_feed.hpp"

#include "actors/market/domain/ids.hpp"
#include "http/core/auth.hpp"
#include "service/cluster/feed_names.hpp"
#include "tests/support/api_client.hpp"
#include "tests/support/test_node.hpp"

namespace cluster_feed_test {

using namespace usher;
using namespace usher::test;

namespace {

// Its routes over a whole node, asked without sockets.
struct NodeAmongOthers {
  NodeAmongOthers() {
    http::RouteServices services;
    services.feed_names = std::make_shared<FeedNames>(node.runtime(), [] { return 7U; });
    context = http::add_routes(router, node.market(), strict_options(), services);
  }
  // An order that was cancelled: one event of its own for its beginning and its end each, and three
  // of its ticket.
  void cancel_one(const std::string& buyer) {
    const auto ticket = node.market().ids.new_ticket_id();
    const auto order = node.market().ids.new_order_id(ticket.slot());
    REQUIRE(node.ask(ticket, Ticket::Create{{{"ada"}, "Concert", Money{1'999}}}));
    REQUIRE(node.ask(ticket, Ticket::Reserve{order, {buyer}, 60'000}));
    REQUIRE(node.ask(order, Order::Cancel{{buyer}}));
  }
  // What comes behind the cursor, which goes on there.
  Json poll(const std::string& user, std::string& cursor, int limit) {
    const http::Session session{UserId{user}, user + "@example.com", std::nullopt};
    const auto& auth = context->options.auth;
    http::Request request;
    request.method = "GET";
    request.path = request.target = "/api/events";
    request.client = "203.0.113.7";
    request.query = {{"limit", std::to_string(limit)}};
    if (!cursor.empty()) request.query.emplace_back("after", cursor);
    request.headers.add("Accept", "application/json");
    request.headers.add("Authorization",
                        "Bearer " + http::issue_token(auth, session, node.market().now()));
    const auto match = router.match(request);
    const auto response = run((*match.handler)(request));
    REQUIRE(response.status == 200);
    const std::string link{response.headers.find("Link").value_or("")};
    const auto after = link.find("after=") + std::string_view{"after="}.size();
    cursor = link.substr(after, link.find_first_of("&>", after) - after);
    return Json::parse(response.body);
  }
  Json poll_all(const std::string& user, int limit) {
    Json all = Json::array();
    std::string cursor;
    for (auto page = poll(user, cursor, limit); !page.empty(); page = poll(user, cursor, limit)) {
      CHECK(page.size() <= static_cast<std::size_t>(limit));
      all.insert(all.end(), page.begin(), page.end());
    }
    return all;
  }

  usher::testing::TestNode node;
  http::Router router;
  std::shared_ptr<http::Context> context;
};

std::size_t count_orders(const Json& events) {
  return static_cast<std::size_t>(std::count_if(events.begin(), events.end(), [](const Json& each) {
    return each.at("subject").get<std::string>().starts_with("order:");
  }));
}

}  // namespace

TEST_CASE("who polls a node among others misses nothing and gets nothing twice, page by page") {
  NodeAmongOthers one;
  for (const char* buyer : {"bob", "eve", "bob"}) one.cancel_one(buyer);
  const auto whole = one.poll_all("bob", 100);
  CHECK(whole.size() == 3 * 3 + 2 * 2);
  for (const int limit : {1, 2, 3, 5}) {
    CAPTURE(limit);
    CHECK(one.poll_all("bob", limit) == whole);
  }
}

TEST_CASE("who polls a node among others sees no orders but his own") {
  NodeAmongOthers one;
  for (const char* buyer : {"bob", "eve", "bob"}) one.cancel_one(buyer);
  CHECK(count_orders(one.poll_all("bob", 100)) == 4);
  CHECK(count_orders(one.poll_all("eve", 100)) == 2);
  CHECK(count_orders(one.poll_all("ada", 100)) == 0);
}

TEST_CASE("a polled seq is a cursor only while it is recent and means one position") {
  PolledNumbers numbers{10};
  numbers.add(9, {4, 5});
  numbers.add(10, {5, 5});
  numbers.add(11, {5, 6});
  numbers.add(11, {6, 5});
  CHECK_FALSE(numbers.find(9));
  CHECK(numbers.find(10) == LogPosition{5, 5});
  CHECK_FALSE(numbers.find(11));
  for (std::size_t i = 0; i < PolledNumbers::kept_max; ++i) numbers.add(12 + i, {6, 6 + i});
  numbers.add(10, {4, 6});
  CHECK_FALSE(numbers.find(10));
  CHECK(numbers.find(12) == LogPosition{6, 6});
}

}  // namespace cluster_feed_test
