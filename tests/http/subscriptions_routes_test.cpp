// Subscriptions and the tokens of services over HTTP: the routes over a whole node.
#include <algorithm>
#include <fstream>
#include <future>
#include <map>
#include <regex>
#include <set>
#include <thread>
#include <tuple>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "http/front/public_event.hpp"
#include "persistence/wal/redo.hpp"
#include "service/cluster/feed_names.hpp"
#include "tests/support/api_client.hpp"
#include "tests/support/source_folder.hpp"
#include "tests/support/test_node.hpp"

namespace subscriptions_routes_test {

using namespace usher;
using namespace usher::test;

namespace {

// The routes over a whole node, asked without sockets.
struct Shop {
  std::optional<std::string> not_ready_because;

  explicit Shop(SubscriptionLimits limits = {},
                std::shared_ptr<MemoryDisk> disk = std::make_shared<MemoryDisk>(),
                bool is_alone = false)
      : node({}, std::move(disk)) {
    delivery_parts(node.runtime()).limits = limits;
    http::RouteServices services;
    services.not_ready_because = [this] { return not_ready_because; };
    if (!is_alone)
      services.feed_names = std::make_shared<FeedNames>(node.runtime(), [] { return 7U; });
    context = http::add_routes(router, node.market(), strict_options(), services);
    router.otherwise(http::api_or(context, nullptr));
  }

  Answer call(const std::string& method, const std::string& target, const Json& body,
              const std::string& token) {
    http::Request request;
    request.method = method;
    request.target = target;
    request.client = "203.0.113.7";
    const auto question = target.find('?');
    request.path = target.substr(0, question);
    if (question != std::string::npos) {
      const auto equals = target.find('=');
      request.query.emplace_back(target.substr(question + 1, equals - question - 1),
                                 target.substr(equals + 1));
    }
    request.headers.add("Authorization", "Bearer " + token);
    request.headers.add("Content-Type", "application/json");
    if (method != "GET") request.body = body.dump();
    const auto match = router.match(request);
    REQUIRE(match.handler != nullptr);
    auto response = run((*match.handler)(request));
    return {response.status, response.headers, response.body, response.stream};
  }
  Answer get(const std::string& target, const std::string& token) {
    return call("GET", target, {}, token);
  }
  std::string token(const Json& grant) {
    const auto answer = call("POST", "/api/admin/tokens", grant, of_operator);
    REQUIRE(answer.status == 201);
    return answer.json().at("token");
  }
  void offer(const std::string& title) {
    REQUIRE(node.ask(node.market().ids.new_ticket_id(),
                     Ticket::Create{{{"ada"}, title, Money{1'999}}}));
  }

  usher::testing::TestNode node;
  http::Router router;
  std::shared_ptr<http::Context> context;
  const std::string of_operator = strict_options().auth.operator_token;
};

const std::string path = "/api/subscriptions/new-tickets";
const Json definition{{"subjects", {"ticket:created"}}};

Json leases_of(const Answer& batch) {
  Json leases = Json::array();
  const auto events = batch.json().at("events");
  for (const auto& event : events) leases.push_back(event.at("lease"));
  return {{"leases", leases}};
}

}  // namespace

TEST_CASE("a service makes a subscription, takes events and says that it is done") {
  Shop shop;
  const auto mailer = shop.token({{"service", "mailer"}});
  shop.offer("Concert");
  const auto made = shop.call("PUT", path, definition, mailer);
  CHECK(made.status == 201);
  CHECK(made.json().at("service") == "mailer");
  CHECK(made.json().at("from") == "start");
  CHECK(made.json().at("ackWaitMs") == 5'000);
  CHECK(shop.call("PUT", path, definition, mailer).status == 200);

  const auto batch = shop.call("POST", path + "/next", {{"limit", 10}, {"waitMs", 5'000}}, mailer);
  CHECK(batch.status == 200);
  REQUIRE(batch.json().at("events").size() == 1);
  const auto event = batch.json().at("events")[0];
  CHECK(event.at("subject") == "ticket:created");
  CHECK(event.at("data").at("title") == "Concert");
  CHECK(event.at("data").at("version") == 0);
  CHECK(event.at("delivery") == 1);

  CHECK(shop.call("POST", path + "/extend", leases_of(batch), mailer).json() ==
        Json{{"ackWaitMs", 5'000}});
  CHECK(shop.call("POST", path + "/ack", leases_of(batch), mailer).status == 200);
  const auto again = shop.call("POST", path + "/ack", leases_of(batch), mailer);
  CHECK(again.status == 409);
  CHECK(again.errors() == Errors{"The lease has ended (leases[0])"});
  CHECK(shop.call("POST", path + "/next", Json::object(), mailer).json().at("events").empty());

  CHECK(shop.call("POST", path + "/replay", Json::object(), mailer).status == 204);
  CHECK(shop.call("POST", path + "/next", {{"waitMs", 5'000}}, mailer).json().at("events").size() ==
        1);
  CHECK(shop.call("DELETE", path, Json::object(), mailer).status == 204);
  CHECK(shop.get(path, mailer).status == 404);
  CHECK(shop.call("POST", path + "/next", Json::object(), mailer).status == 404);
}

// Among others a node's feed is in the order in which it has heard of things. After a stream began
// anew its client had a number of that, and a subscription from there left out what was older. So
// it did where one of these nodes had become a shop by itself.
TEST_CASE("a subscription from a number of the feed gets all that comes behind it there") {
  const auto disk = std::make_shared<MemoryDisk>();
  {
    MemoryStore store{disk};
    JournalOptions options;
    options.shard_count = 8;
    options.clock_us = [] { return CommitStamp{1'705'111'746'000'000}; };
    options.application = TicketShop::application();
    const auto journal = *Journal::open(store, options);
    std::vector<LogPlace> ends;
    for (const auto& [shard, title] :
         {std::pair<ShardNumber, const char*>{0, "older"}, {4, "seen"}}) {
      const auto id = TicketId::mint(1, static_cast<Slot>(shard * 8'192), 1);
      const Ticket::Event made = Ticket::Created{{{"ada"}, title, Money{1'999}}, 1};
      Append append;
      append.shard = shard;
      append.streams.push_back({stream_of(id), 0, {encode(made)}});
      const auto entries = journal->encode(journal->prepare({&append, 1}));
      auto record =
          encode_proposal({entries.begin(), entries.end()}, {{.shard = shard, .term = 1}});
      const auto number = journal->sync(record);
      REQUIRE(number);
      journal->keep(*number, std::move(record));
      ends.insert(ends.begin(), journal->log_end(shard));
    }
    for (const auto& end : ends) journal->apply({&end, 1});  // the newer one first
  }
  for (const bool is_alone : {true, false}) {
    CAPTURE(is_alone);
    Shop shop{{}, disk->copy(), is_alone};
    const auto first = shop.node.journal().read_feed(0, 1);
    REQUIRE(first);
    const auto seen = http::text_of(http::FeedCursor{2, feed_entry(first->front()).mark});
    const Json from_there{{"subjects", {"ticket:created"}}, {"from", seen}};
    REQUIRE(shop.call("PUT", path, from_there, shop.of_operator).status == 201);
    const auto batch =
        shop.call("POST", path + "/next", {{"limit", 10}, {"waitMs", 5'000}}, shop.of_operator);
    REQUIRE(batch.json().at("events").size() == 1);
    CHECK(batch.json().at("events")[0].at("data").at("title") == "older");
  }
}

TEST_CASE("a subscription belongs to its service, and the operator reaches all") {
  Shop shop;
  const auto mailer = shop.token({{"service", "mailer"}}), other = shop.token({{"service", "b"}});
  REQUIRE(shop.call("PUT", path, definition, mailer).status == 201);
  CHECK(shop.get(path, other).status == 404);
  CHECK(shop.get("/api/subscriptions", other).json().empty());
  CHECK(shop.get(path + "?service=mailer", other).status == 400);
  CHECK(shop.get(path, shop.of_operator).status == 404);
  CHECK(shop.get(path + "?service=mailer", shop.of_operator).status == 200);
  CHECK(shop.get("/api/subscriptions", shop.of_operator).json().size() == 1);
  CHECK(shop.get("/api/subscriptions?service=mailer", shop.of_operator).json().size() == 1);
  CHECK(shop.get("/api/subscriptions?service=b", shop.of_operator).json().empty());
  CHECK(shop.get("/api/subscriptions?limit=1", shop.of_operator).status == 400);
  CHECK(shop.get("/api/subscriptions?service=mailer", other).status == 400);
  CHECK(shop.get(path, "usher_guess").status == 401);
}

TEST_CASE("a token reaches its subjects, until it is revoked") {
  Shop shop;
  const auto token = shop.token({{"service", "mailer"}, {"subjects", {"ticket:*"}}});
  CHECK(shop.call("PUT", path, {{"subjects", {"order:created"}}}, token).errors() ==
        Errors{"The token does not grant access to order:created (subjects)"});
  CHECK(shop.call("PUT", path, definition, token).status == 201);
  const auto listed = shop.get("/api/admin/tokens", shop.of_operator);
  REQUIRE(listed.json().size() == 1);
  CHECK(listed.text.find("usher_") == std::string::npos);
  CHECK(shop.get("/api/admin/tokens", token).status == 401);
  const std::string id = listed.json()[0].at("id");
  CHECK(shop.call("DELETE", "/api/admin/tokens/" + id, {}, shop.of_operator).status == 204);
  CHECK(shop.get(path, token).status == 401);
  CHECK(shop.get("/api/admin/tokens", shop.of_operator).json().empty());
  CHECK(shop.call("DELETE", "/api/admin/tokens/" + std::string(64, '0'), {}, shop.of_operator)
            .status == 404);
}

TEST_CASE("a subscription that reaches further than a token shows it nothing") {
  Shop shop;
  const auto all = shop.token({{"service", "mailer"}});
  const auto few = shop.token({{"service", "mailer"}, {"subjects", {"ticket:*"}}});
  shop.offer("Concert");
  REQUIRE(shop.call("PUT", path, {{"subjects", {"order:*", "ticket:*"}}}, all).status == 201);
  const auto next = [&](const std::string& token) {
    return shop.call("POST", path + "/next", Json::object(), token).status;
  };
  CHECK(next(few) == 403);
  CHECK(shop.get(path + "/next", few).status == 403);
  CHECK(shop.get(path + "/letters", few).status == 403);
  CHECK(shop.get("/api/subscriptions", few).json().empty());
  CHECK(shop.call("POST", path + "/replay", Json::object(), few).status == 403);
  CHECK(shop.call("PUT", path, definition, few).status == 403);
  // What happened before its subjects became fewer still comes.
  REQUIRE(shop.call("PUT", path, definition, all).status == 200);
  CHECK(next(few) == 403);
  CHECK(next(all) == 200);

  CHECK(shop.call("DELETE", path, Json::object(), few).status == 204);
  CHECK(shop.call("PUT", path, definition, few).status == 201);
  CHECK(next(few) == 200);
}

// Whoever waited was let in by what the subscription asked for then.
TEST_CASE("a member that waits gets nothing beyond its token, whoever changes the subscription") {
  Shop shop;
  const auto all = shop.token({{"service", "mailer"}});
  const auto few = shop.token({{"service", "mailer"}, {"subjects", {"ticket:*"}}});
  REQUIRE(shop.call("PUT", path, definition, all).status == 201);
  const auto stream = shop.get(path + "/next", few).stream;
  REQUIRE(stream);
  auto waiting = std::async(std::launch::async, [&] {
    return shop.call("POST", path + "/next", {{"waitMs", 20'000}}, few).status;
  });
  REQUIRE(shop.node.eventually([&] { return shop.node.gauges().asks_in_flight.load() > 0; }));
  REQUIRE(shop.call("PUT", path, {{"subjects", {"order:*"}}}, all).status == 200);

  const auto ticket = shop.node.market().ids.new_ticket_id();
  REQUIRE(shop.node.ask(ticket, Ticket::Create{{{"ada"}, "Concert", Money{1'999}}}));
  const auto order = shop.node.market().ids.new_order_id(ticket.slot());
  REQUIRE(shop.node.ask(ticket, Ticket::Reserve{order, {"bob"}, 60'000}));
  CHECK(waiting.get() == 403);
  std::promise<std::optional<http::StreamPiece>> told;
  stream->next([&](auto piece) { told.set_value(std::move(piece)); });
  CHECK_FALSE(told.get_future().get().has_value());
  const auto batch = shop.call("POST", path + "/next", {{"waitMs", 4'000}}, all).json();
  REQUIRE(batch.at("events").size() == 1);
  CHECK(batch.at("events")[0].at("subject") == "order:created");
  CHECK(batch.at("events")[0].at("delivery") == 1);
}

TEST_CASE("a member that waits gets nothing any more when its token has ended") {
  Shop shop;
  shop.node.clock().stop();  // however long it takes until the member waits
  const auto mailer = shop.token({{"service", "mailer"}, {"expiresInMs", 1'000}});
  REQUIRE(shop.call("PUT", path, definition, mailer).status == 201);
  auto waiting = std::async(std::launch::async, [&] {
    return shop.call("POST", path + "/next", {{"waitMs", 20'000}}, mailer).status;
  });
  REQUIRE(shop.node.eventually([&] { return shop.node.gauges().asks_in_flight.load() > 0; }));
  shop.node.clock().advance_ms(1'001);
  shop.offer("Concert");
  CHECK(waiting.get() == 401);
}

TEST_CASE("however many subscriptions are made at once, there are no more than there may be") {
  constexpr int rounds = 10, at_once = 8;
  Shop shop{{.subscriptions_max = 3}};
  for (int round = 0; round < rounds; ++round) {
    std::vector<std::future<int>> makers;
    const auto name = [](int maker) { return "/api/subscriptions/a" + std::to_string(maker); };
    for (int maker = 0; maker < at_once; ++maker)
      makers.push_back(std::async(std::launch::async, [&, maker] {
        return shop.call("PUT", name(maker), definition, shop.of_operator).status;
      }));
    int made = 0;
    for (auto& maker : makers) {
      const int status = maker.get();
      CHECK((status == 201 || status == 409));
      made += status == 201 ? 1 : 0;
    }
    CHECK(made == 3);
    for (int maker = 0; maker < at_once; ++maker)
      static_cast<void>(shop.call("DELETE", name(maker), {}, shop.of_operator));
  }
}

// Each copy of a service makes it when it starts. Each was told a secret, and one of them counted.
TEST_CASE("copies that make one webhook at the same moment are told one secret") {
  constexpr int rounds = 10, at_once = 4;
  Shop shop;
  for (int round = 0; round < rounds; ++round) {
    std::vector<std::future<Answer>> makers;
    for (int maker = 0; maker < at_once; ++maker)
      makers.push_back(std::async(std::launch::async, [&] {
        const Json hook{{"subjects", {"order:created"}}, {"url", "https://example.com/hook"}};
        return shop.call("PUT", path, hook, shop.of_operator);
      }));
    int secrets = 0;
    for (auto& maker : makers) secrets += maker.get().json().contains("secret") ? 1 : 0;
    CHECK(secrets == 1);
    REQUIRE(shop.call("DELETE", path, {}, shop.of_operator).status == 204);
  }
}

TEST_CASE("a token for the feed shows its subjects of all users, until it is revoked") {
  Shop shop;
  const auto reader =
      shop.token({{"service", "r"}, {"scopes", {"events"}}, {"subjects", {"order:*"}}});
  CHECK(shop.get("/api/subscriptions", reader).status == 403);
  CHECK(shop.get("/api/events", shop.token({{"service", "mailer"}})).status == 403);
  CHECK(shop.get("/api/events?subject=ticket:created", reader).status == 400);
  const auto stream = shop.get("/api/events", reader).stream;
  REQUIRE(stream);
  CHECK(stream->filter.all);
  CHECK(stream->filter.subject("order:created"));
  CHECK_FALSE(stream->filter.subject("ticket:created"));
  CHECK_FALSE(stream->has_ended());
  const auto listed = shop.get("/api/admin/tokens", shop.of_operator);
  for (const auto& each : listed.json())
    CHECK(shop.call("DELETE", "/api/admin/tokens/" + each.at("id").get<std::string>(), {},
                    shop.of_operator)
              .status == 204);
  CHECK(stream->has_ended());
}

TEST_CASE("a member may read a stream instead, and what it never got goes to others at once") {
  Shop shop;
  const auto mailer = shop.token({{"service", "mailer"}});
  shop.offer("Concert");
  CHECK(shop.get(path + "/next", mailer).status == 404);
  REQUIRE(shop.call("PUT", path, definition, mailer).status == 201);
  CHECK(shop.get(path + "/next?limit=501", mailer).status == 400);
  const auto stream = shop.get(path + "/next", mailer).stream;
  REQUIRE(stream);
  std::promise<std::optional<http::StreamPiece>> told;
  stream->next([&](auto piece) { told.set_value(std::move(piece)); });
  const auto piece = told.get_future().get();
  REQUIRE(piece);
  CHECK(piece->bytes.starts_with("id: 1."));
  CHECK(piece->bytes.find("\nevent: ticket:created\ndata: {") != std::string::npos);
  CHECK(piece->bytes.ends_with("}\n\n"));
  piece->undelivered();
  const auto batch = shop.call("POST", path + "/next", {{"waitMs", 4'000}}, mailer).json();
  REQUIRE(batch.at("events").size() == 1);
  CHECK(batch.at("events")[0].at("delivery") == 1);
}

// It went on for as long as the node took to catch up, though its token was revoked meanwhile.
TEST_CASE("a node that is not ready has no streams of members") {
  Shop shop;
  const auto mailer = shop.token({{"service", "mailer"}});
  REQUIRE(shop.call("PUT", path, definition, mailer).status == 201);
  const auto stream = shop.get(path + "/next", mailer).stream.value();
  CHECK_FALSE(stream.has_ended());
  shop.not_ready_because = "It is catching up";
  CHECK(stream.has_ended());
  CHECK(shop.get(path + "/next", mailer).status == 503);
}

// The connection took them all, and most leases ended before their reader had come to them.
TEST_CASE("a stream sends the next event when its reader is done with one") {
  Shop shop;
  const auto mailer = shop.token({{"service", "mailer"}});
  for (const char* title : {"one", "two", "three"}) shop.offer(title);
  const Json patient{{"subjects", {"ticket:created"}}, {"ackWaitMs", 600'000}};
  REQUIRE(shop.call("PUT", path, patient, mailer).status == 201);
  const auto stream = shop.get(path + "/next", mailer).stream;
  REQUIRE(stream);
  const auto ask_for_piece = [&] {
    auto told = std::make_shared<std::promise<std::string>>();
    stream->next([told](auto piece) { told->set_value(piece ? piece->bytes : ""); });
    return told->get_future();
  };
  const auto lease_in = [](const std::string& piece) {
    const std::string lease = piece.substr(4, piece.find('\n') - 4);
    return Json{{"leases", {lease}}};
  };
  const auto first = ask_for_piece().get();
  auto second = ask_for_piece();
  // So there are two for somebody else.
  std::size_t others = 0;
  while (others < 2) {
    const auto batch = shop.call("POST", path + "/next", {{"limit", 9}, {"waitMs", 4'000}}, mailer);
    REQUIRE(batch.json().at("events").size() > 0);
    others += batch.json().at("events").size();
  }
  shop.offer("four");
  REQUIRE(shop.call("POST", path + "/ack", lease_in(first), mailer).status == 200);
  CHECK(second.get().find("four") != std::string::npos);
}

// With "subject" for "subjects" it had reached everything.
TEST_CASE("what is asked for with a token is never ignored") {
  Shop shop;
  const auto refused = [&](const Json& grant, const char* code = "invalid_grant") {
    const auto answer = shop.call("POST", "/api/admin/tokens", grant, shop.of_operator);
    CHECK(answer.status == 400);
    CHECK(answer.codes() == Errors{code});
  };
  refused({{"service", "a"}, {"subject", {"ticket:*"}}}, "unknown_field");
  refused({{"service", "a"}, {"expires", "1h"}}, "unknown_field");
  refused({{"service", "a"}, {"expiresInMs", "1h"}});
  refused({{"service", "a"}, {"scopes", {"events", "events"}}});
  const std::string narrowed = "/api/admin/tokens?subjects=ticket:*";
  CHECK(shop.call("POST", narrowed, {{"service", "a"}}, shop.of_operator).status == 400);
}

TEST_CASE("a token ends by itself") {
  Shop shop;
  shop.node.clock().stop();
  const auto token = shop.token({{"service", "mailer"}, {"expiresInMs", 1'000}});
  CHECK(shop.get("/api/subscriptions", token).status == 200);
  shop.node.clock().advance_ms(1'001);
  CHECK(shop.get("/api/subscriptions", token).status == 401);
}

TEST_CASE("what is asked of a subscription is checked, and every limit is one") {
  Shop shop{{.subscriptions_max = 1,
             .members_max = 1,
             .in_flight_max = 2,
             .events_max = 3,
             .wait_ms_max = 4,
             .ack_wait_ms = 5'000,
             .deliveries_max = 6,
             .lease_ms_max = 7'000}};
  const auto put = [&](const std::string& name, const Json& body) {
    return shop.call("PUT", "/api/subscriptions/" + name, body, shop.of_operator);
  };
  CHECK(put("a", Json::object()).errors().size() == 1);
  CHECK(put("a", {{"subjects", {"tickets"}}}).status == 400);
  CHECK(put("a", {{"subjects", {"*", 7}}}).status == 400);
  CHECK(put("a",
            {{"subjects", {"*"}}, {"inFlightMax", 3}, {"ackWaitMs", 7'001}, {"deliveriesMax", 0}})
            .errors() == Errors{"ackWaitMs must be between 1000 and 7000 (ackWaitMs)",
                                "inFlightMax must be between 1 and 2 (inFlightMax)",
                                "deliveriesMax must be between 1 and 1000000 (deliveriesMax)"});
  CHECK(put("a", {{"subjects", {"*"}}, {"From", "now"}}).status == 400);
  const std::string hook = "https://example.com/";
  CHECK(put("a", {{"subjects", {"*"}}, {"url", hook}, {"ackWaitMs", "1s"}}).status == 400);
  for (const char* field : {"url", "behindLetters", "from"})  // each was taken for its default
    CHECK(put("a", {{"subjects", {"*"}}, {field, ""}}).status == 400);
  CHECK(put("a", {{"subjects", {"*"}}, {"from", "yesterday"}}).status == 400);
  CHECK(put("a", {{"subjects", {"*"}}, {"from", "900"}}).status == 400);  // no whole id
  CHECK(put("a", {{"subjects", {"*"}}, {"from", "900-00000001"}}).status == 410);
  CHECK(put("a", {{"subjects", {"*"}}, {"from", "0a1b2c3d.AEA4"}}).status == 410);  // a cluster's
  // Made up, of this history: it was stored, with all its places, and nothing was ever delivered.
  for (const std::size_t shards : {shop.node.journal().shard_count(), ShardNumber{65'535}})
    CHECK(
        put("a", {{"subjects", {"*"}}, {"from", name_of(7, ShardPlaces(shards, 1'000))}}).status ==
        410);
  for (const auto& name : {std::string{"a_b"}, std::string(65, 'a')}) {
    CHECK(put(name, {{"subjects", {"*"}}}).errors() ==
          Errors{"The names of a subscription and a service must be 1 to 64 of a-z, 0-9 and - "
                 "(name)"});
    CHECK(shop.get("/api/subscriptions/" + name, shop.of_operator).status == 404);
  }
  CHECK(put("a", {{"subjects", {"*"}}}).status == 201);
  CHECK(put("a", {{"subjects", {"*"}}, {"from", "now"}}).codes() == Errors{"subscription_differs"});
  CHECK(put("b", {{"subjects", {"*"}}}).codes() == Errors{"too_many_subscriptions"});
  const auto post = [&](const std::string& what, const Json& body) {
    return shop.call("POST", "/api/subscriptions/a/" + what, body, shop.of_operator);
  };
  CHECK(post("replay", {{"from", "0"}}).status == 204);  // as a poll of an empty feed says
  // As {} it was a replay from the start.
  CHECK(post("replay", Json::array({"now"})).codes() == Errors{"malformed_json"});
  CHECK(post("replay", {{"from", ""}}).status == 400);
  CHECK(post("replay", {{"form", "now"}}).codes() == Errors{"unknown_field"});
  CHECK(post("rotate", {{"overlap", 0}}).codes() == Errors{"unknown_field"});
  CHECK(post("next", {{"wait", 4}}).codes() == Errors{"unknown_field"});
  CHECK(post("nack", {{"leases", {"1.1.1.1.1.1"}}, {"pause", 4}}).codes() ==
        Errors{"unknown_field"});
  CHECK(post("next", {{"limit", 4}}).status == 400);
  CHECK(post("next", {{"waitMs", 5}}).status == 400);
  for (const Json& leases : {Json{}, Json::array(), Json{"1.2"}, Json{"1", "2", "3", "4"}})
    CHECK(post("ack", {{"leases", leases}}).status == 400);
  CHECK(post("ack", {{"leases", {"1.1.1.1.1.1"}}}).status == 409);
  CHECK(post("letters/settle", {{"event", "7"}}).status == 400);
  CHECK(post("letters/settle", {{"event", "7-8"}}).status == 400);  // of 64 shards: here are 8
  CHECK(post("letters/settle", {{"event", "8:7-8"}}).status == 404);
  CHECK(post("letters/settle", {{"event", "8:7-8-9f31c07a"}}).status == 404);
  CHECK(post("letters/settle", {{"event", "8:7-8-9f31"}}).status == 400);
  CHECK(shop.get("/api/subscriptions/a/letters", shop.of_operator).json().empty());
}

// 5000.0 was refused as not between 1000 and 600000: some languages write every number so.
TEST_CASE("a whole number is one however it is written, and a field that is null is not there") {
  Shop shop;
  const auto put = [&](const std::string& fields) {
    const auto body = Json::parse(R"({"subjects":["*"],)" + fields + "}");
    return shop.call("PUT", path, body, shop.of_operator);
  };
  const auto made = put(R"("from":"now","ackWaitMs":7000.0,"deliveriesMax":2e1)");
  REQUIRE(made.status == 201);
  CHECK(made.json().at("ackWaitMs") == 7'000);
  CHECK(made.json().at("deliveriesMax") == 20);
  for (const std::string wrong : {"7000.5", "1e300", "-1e300", "18446744073709551615", "\"7000\""})
    CHECK(put("\"ackWaitMs\":" + wrong).errors() ==
          Errors{"ackWaitMs must be between 1000 and 600000 (ackWaitMs)"});
  CHECK(put(R"("from":null,"url":null,"ackWaitMs":null)").status == 200);  // it goes on as it is
}

// Clients are generated from the limits there, or check by them what they send.
TEST_CASE("docs/openapi.yaml has the limits of each number that is asked for") {
  Shop shop;
  REQUIRE(shop.call("PUT", path, definition, shop.of_operator).status == 201);
  std::string documented;
  std::ifstream file{testing::source_folder() / "docs/openapi.yaml"};
  std::getline(file, documented, '\0');
  const std::vector<std::tuple<std::string, std::string, std::vector<std::string>>> numbers{
      {"PUT", path, {"ackWaitMs", "inFlightMax", "deliveriesMax"}},
      {"POST", path + "/next", {"limit", "waitMs"}},
      {"POST", path + "/nack", {"pauseMs"}},
      {"POST", path + "/rotate", {"overlapMs"}},
      {"POST", "/api/admin/tokens", {"expiresInMs"}}};
  const std::regex limits{R"(.* must be between (\d+) and (\d+) \(.*)"};
  for (const auto& [method, target, names] : numbers)
    for (const auto& name : names) {
      CAPTURE(name);
      Json body{{name, -1}};
      if (target == path) body["subjects"] = {"*"};
      if (name == "pauseMs") body["leases"] = {"1.1.1.1.1.1"};
      if (name == "expiresInMs") body["service"] = "mail";
      const auto errors = shop.call(method, target, body, shop.of_operator).errors();
      REQUIRE(errors.size() == 1);
      std::smatch found;
      REQUIRE(std::regex_match(errors.front(), found, limits));
      const std::regex line{name + ": \\{type: integer, (format: int64, )?minimum: " +
                            found.str(1) + ", maximum: " + found.str(2) + "[,}]"};
      CHECK(std::regex_search(documented, line));
    }
}

TEST_CASE("a field that there is not is refused by its name") {
  Shop shop;
  const auto fields_of = [&](const std::string& method, const std::string& target, Json body) {
    body["subject"] = Json::array();
    return shop.call(method, target, body, shop.of_operator).json().at("errors")[0].at("field");
  };
  CHECK(fields_of("PUT", path, definition) == "subject");
  CHECK(fields_of("POST", "/api/admin/tokens", {{"service", "mail"}}) == "subject");

  std::ifstream file{testing::source_folder() / "docs/openapi.yaml"};
  int bodies = 0, closed = 0;
  bool is_ours = false;
  for (std::string line; std::getline(file, line) && line != "components:";) {
    if (line.starts_with("  /"))
      is_ours = line.starts_with("  /api/subscriptions") || line.starts_with("  /api/admin/tokens");
    bodies += is_ours && line == "      requestBody:";
    closed += is_ours && line.find("unevaluatedProperties: false") != std::string::npos;
  }
  CHECK(bodies > 0);
  CHECK(closed == bodies);
}

// Generated clients take any other for a fault of the node.
TEST_CASE("an operation's answer to a parameter that it does not know is in docs/openapi.yaml") {
  Shop shop;
  std::ifstream file{testing::source_folder() / "docs/openapi.yaml"};
  const std::map<std::string, std::string> methods{
      {"    get:", "GET"}, {"    post:", "POST"}, {"    put:", "PUT"}, {"    delete:", "DELETE"}};
  std::string path, method;
  std::map<std::pair<std::string, std::string>, std::set<std::string>> documented;
  for (std::string line; std::getline(file, line) && line != "components:";) {
    if (line.starts_with("  /")) path = line.substr(2, line.size() - 3);
    if (const auto found = methods.find(line); found != methods.end()) method = found->second;
    if (line.starts_with("        '")) documented[{path, method}].insert(line.substr(9, 3));
  }
  CHECK(documented.size() > 50);
  for (const auto& [operation, statuses] : documented) {
    if (operation.first.starts_with("/api/admin/cluster")) continue;  // where there are other nodes
    auto target = operation.first;
    if (const auto id = target.find("{id}"); id != std::string::npos) target.replace(id, 4, "a");
    CAPTURE(target);
    CAPTURE(operation.second);
    const auto answer =
        shop.call(operation.second, target + "?unheard=of", Json::object(), shop.of_operator);
    CHECK(statuses.contains(std::to_string(answer.status)));
  }
}

}  // namespace subscriptions_routes_test
