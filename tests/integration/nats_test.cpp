// usher-nats against a real broker, which is killed in the middle and loses its stream: in the end
// the stream has every event, those of a ticket in order; and `audit` sees it when that is not so.
#include <doctest/doctest.h>
#include <nats/nats.h>

#include <fstream>
#include <functional>
#include <map>
#include <set>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/nats_server.hpp"
#include "tests/integration/support/program.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/support/built_files.hpp"

namespace nats_test {

using namespace usher::integration;

namespace {

void with_stream(const NatsServer& broker, const std::function<void(jsCtx*)>& work) {
  natsConnection* connection = nullptr;
  jsCtx* context = nullptr;
  REQUIRE(natsConnection_ConnectTo(&connection, broker.url().c_str()) == NATS_OK);
  REQUIRE(natsConnection_JetStream(&context, connection, nullptr) == NATS_OK);
  work(context);
  jsCtx_Destroy(context);
  natsConnection_Destroy(connection);
}

// All that the stream has, in its order.
std::vector<Json> stream_of(const NatsServer& broker) {
  std::vector<Json> events;
  with_stream(broker, [&](jsCtx* context) {
    jsStreamInfo* info = nullptr;
    REQUIRE(js_GetStreamInfo(&info, context, "usher", nullptr, nullptr) == NATS_OK);
    for (auto next = info->State.FirstSeq; next <= info->State.LastSeq; ++next) {
      natsMsg* message = nullptr;
      REQUIRE(js_GetMsg(&message, context, "usher", next, nullptr, nullptr) == NATS_OK);
      events.push_back(Json::parse(std::string{natsMsg_GetData(message)}));
      natsMsg_Destroy(message);
    }
    jsStreamInfo_Destroy(info);
  });
  return events;
}

class Town {  // a shop, a broker, and who carries events from the one to the other
 public:
  explicit Town(const Arguments& settings = {}, const std::string& of_broker = {})
      : broker{folder_ / "nats", of_broker}, server_{folder_ / "data", settings} {}
  [[nodiscard]] Program start(const std::string& what, const std::string& host = "127.0.0.1",
                              const std::string& nats = {}) const {
    const auto shop = "http://" + host + ":" + std::to_string(server_.port());
    return Program{{usher::testing::built::nats_bridge, "--shop", shop, "--nats",
                    nats.empty() ? broker.url() : nats, what},
                   {"USHER_TOKEN=" + token_}};
  }
  [[nodiscard]] int run(const std::string& what) const { return start(what).wait(); }

  void subscribe(const std::string& name) const {
    REQUIRE(Client{server_.port()}
                .put("/api/subscriptions/" + name, {{"subjects", {"*"}}},
                     {{"Authorization", "Bearer " + operator_token}})
                .status == 201);
  }
  void take_and_vanish() const {
    const auto taken = Client{server_.port()}.post("/api/subscriptions/nats/next", {{"limit", 1}},
                                                   {{"Authorization", "Bearer " + token_}});
    REQUIRE(taken.json().at("events").size() == 1);
  }
  void edit_all(int price) {
    for (const auto& ticket : tickets)
      REQUIRE(
          seller_.put("/api/tickets/" + ticket, {{"title", "Again"}, {"price", price}}).status ==
          200);
  }
  void offer(int count) {
    for (int i = 0; i < count; ++i) offer("Concert " + std::to_string(i));
  }
  void offer(const std::string& title) { tickets.push_back(seller_.offer(title)); }

  // Each event once, and those of a ticket in order.
  void check_stream(std::size_t events) const {
    std::map<std::string, int> versions;
    std::set<std::string> ids;
    for (const Json& event : stream_of(broker)) {
      CHECK(ids.insert(event.at("id")).second);
      const auto& data = event.at("data");
      CHECK(data.at("version") == versions[data.at("id")]++);
    }
    CHECK(ids.size() == events);
  }

 private:
  const TempDir folder_;

 public:
  NatsServer broker;
  std::vector<std::string> tickets;

 private:
  const ServerProcess server_;
  const std::string token_ = Client{server_.port()}
                                 .post("/api/admin/tokens", {{"service", "nats"}},
                                       {{"Authorization", "Bearer " + operator_token}})
                                 .json()
                                 .at("token");
  Client seller_{server_.port(), "ada"};
};

}  // namespace

TEST_CASE("a stream of NATS gets every event, also when the broker is killed in between") {
  Town town;
  if (!town.broker.is_there()) return;
  town.offer(20);
  CHECK(town.run("--once") == 0);
  town.check_stream(20);
  town.broker.kill();
  town.edit_all(30);
  auto waiting = town.start("--once");  // tries until the broker is back
  town.edit_all(40);
  town.broker.start_again();
  CHECK(waiting.wait() == 0);
  town.check_stream(60);
  CHECK(town.run("audit") == 0);
}

TEST_CASE("the shop may be named by an IPv6 address with letters in it") {
  Town town;
  if (!town.broker.is_there()) return;
  town.offer(1);
  CHECK(town.start("--once", "[::ffff:7f00:1]").wait() == 0);
  town.check_stream(1);
}

// While the one node was away that it knew, it waited, though the others served everybody.
TEST_CASE("a broker of several nodes is reached by any of them") {
  Town town;
  if (!town.broker.is_there()) return;
  town.offer(1);
  CHECK(town.start("--once", "127.0.0.1", "nats://127.0.0.1:1," + town.broker.url()).wait() == 0);
  town.check_stream(1);
}

TEST_CASE("a stream that was deleted is made again, with all events") {
  Town town;
  if (!town.broker.is_there()) return;
  town.offer(20);
  CHECK(town.run("--once") == 0);
  CHECK(town.run("rebuild") == 1);  // nobody's messages are published twice by mistake
  with_stream(town.broker, [](jsCtx* context) {
    REQUIRE(js_DeleteStream(context, "usher", nullptr, nullptr) == NATS_OK);
  });
  town.edit_all(30);
  CHECK(town.run("--once") == 1);  // it would begin in the middle
  CHECK(town.run("rebuild") == 0);
  CHECK(town.run("--once") == 0);
  town.check_stream(40);
  CHECK(town.run("audit") == 0);
}

// It was "trying again" for ever.
TEST_CASE("a shop whose settings allow less than the bridge would like gives it that") {
  Town town{{"--set", "subscriptions.events_max=5", "--set", "subscriptions.wait_max=200ms",
             "--set", "subscriptions.lease_max=5s"}};
  if (!town.broker.is_there()) return;
  town.offer(20);
  CHECK(town.run("--once") == 0);
  town.check_stream(20);
}

// A whole kilobyte was set aside for headers, so such a broker was sent nothing at all.
TEST_CASE("what a broker does not take is left out, and all else is there") {
  Town town{{}, "max_payload: 512"};
  if (!town.broker.is_there()) return;
  std::string longest;
  for (int i = 0; i < 200; ++i) longest += "\u20ac";  // three bytes
  town.offer(10);
  town.offer(longest);
  town.offer(10);
  CHECK(town.run("--once") == 0);
  town.check_stream(20);
}

// It connected anew every second, for ever, and did not say which event it was.
TEST_CASE("what a stream does not take is left out likewise") {
  Town town;
  if (!town.broker.is_there()) return;
  with_stream(town.broker, [](jsCtx* context) {
    const char* subjects[] = {"usher.>"};
    jsStreamConfig config;
    jsStreamConfig_Init(&config);
    config.Name = "usher";
    config.Subjects = subjects;
    config.SubjectsLen = 1;
    config.MaxMsgSize = 512;
    REQUIRE(js_AddStream(nullptr, context, &config, nullptr, nullptr) == NATS_OK);
  });
  std::string longest;
  for (int i = 0; i < 200; ++i) longest += "\u20ac";
  town.offer(longest);
  town.offer(10);
  CHECK(town.run("--once") == 0);
  town.check_stream(10);
}

// It ended with status 0 as soon as the shop had nothing to give for a second.
TEST_CASE("--once waits for what a bridge that was killed had taken") {
  Town town;
  if (!town.broker.is_there()) return;
  CHECK(town.run("--once") == 0);
  town.offer(5);
  town.take_and_vanish();
  CHECK(town.run("--once") == 0);
  town.check_stream(5);
}

TEST_CASE("the password of a broker that does not answer is not in the log") {
  const TempDir folder;
  const std::string log = folder / "log";
  const Program bridge{{"sh", "-c", "exec \"$0\" --nats nats://ada:hush@127.0.0.1:1 2>\"$1\"",
                        usher::testing::built::nats_bridge, log},
                       {"USHER_TOKEN=any"}};
  std::string said;
  CHECK(eventually([&] {
    std::ifstream in{log};
    return std::getline(in, said).good();
  }));
  CHECK(said.find("127.0.0.1:1") != std::string::npos);
  CHECK(said.find("hush") == std::string::npos);
}

// It said that all events would be published, and had no subscription to get them from.
TEST_CASE("a shop that has no room for the bridge's subscription is not taken for one that has") {
  Town town;
  if (!town.broker.is_there()) return;
  constexpr int subscriptions_max = 64;
  for (int i = 0; i < subscriptions_max; ++i) town.subscribe("other-" + std::to_string(i));
  CHECK(town.run("rebuild") == 1);
}

TEST_CASE("the audit sees what the stream lacks, and what never happened") {
  Town town;
  if (!town.broker.is_there()) return;
  town.offer(5);
  CHECK(town.run("--once") == 0);
  const auto first = stream_of(town.broker).front();
  const auto publish = [&](const Json& event) {
    std::uint64_t number = 0;
    with_stream(town.broker, [&](jsCtx* context) {
      const auto body = event.dump();
      jsPubAck* ack = nullptr;
      REQUIRE(js_Publish(&ack, context, "usher.ticket.created", body.data(),
                         static_cast<int>(body.size()), nullptr, nullptr) == NATS_OK);
      number = ack->Sequence;
      jsPubAck_Destroy(ack);
    });
    return number;
  };
  const auto remove = [&](std::uint64_t number) {
    with_stream(town.broker, [&](jsCtx* context) {
      REQUIRE(js_DeleteMsg(context, "usher", number, nullptr, nullptr) == NATS_OK);
    });
  };
  publish(first);  // twice is allowed
  CHECK(town.run("audit") == 0);

  auto never = first, no_event = first;
  never["id"] = "1-4000000";
  no_event.erase("subject");
  for (const auto& each : {never, no_event}) {
    const auto surplus = publish(each);
    CHECK(town.run("audit") == 1);
    remove(surplus);
  }
  publish(first);  // the last message is one that is there
  CHECK(town.run("audit") == 0);

  remove(2);
  CHECK(town.run("audit") == 1);
}

}  // namespace nats_test
