// docs/asyncapi.json says what events look like; here the shop makes each of them, and they are
// held against it. A small reader of JSON Schema: what the reference uses, and nothing else.
#include <fstream>
#include <regex>
#include <set>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/events/subject.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "http/events/feed_view.hpp"
#include "tests/support/api_client.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/long_run.hpp"
#include "tests/support/source_folder.hpp"

namespace event_reference_test {

using namespace usher;
using namespace usher::test;

namespace {

Json reference() {
  std::ifstream file{testing::source_folder() / "docs/asyncapi.json"};
  return Json::parse(file);
}

// What is wrong with a value, one line each.
void check(const Json& schema, const Json& value, const std::string& where,
           std::vector<std::string>& wrong) {
  const std::set<std::string> known{"type",        "pattern",    "minimum", "exclusiveMinimum",
                                    "description", "format",     "const",   "additionalProperties",
                                    "required",    "properties", "enum",    "items"};
  for (const auto& [word, unused] : schema.items())
    if (!known.contains(word)) wrong.push_back(where + ": the test does not know " + word);
  if (schema.contains("const")) {
    if (value != schema.at("const")) wrong.push_back(where + " is " + value.dump());
    return;
  }
  const std::string type = schema.at("type");
  const bool is_right = type == "string"    ? value.is_string()
                        : type == "integer" ? value.is_number_integer()
                        : type == "number"  ? value.is_number()
                        : type == "boolean" ? value.is_boolean()
                        : type == "array"   ? value.is_array()
                                            : value.is_object();
  if (!is_right) return wrong.push_back(where + " is no " + type + ": " + value.dump());
  if (schema.contains("pattern") &&
      !std::regex_match(value.get<std::string>(),
                        std::regex{schema.at("pattern").get<std::string>()}))
    wrong.push_back(where + " is not as its pattern: " + value.dump());
  if (schema.contains("minimum") && value < schema.at("minimum")) wrong.push_back(where);
  if (schema.contains("enum") &&
      std::count(schema.at("enum").begin(), schema.at("enum").end(), value) == 0)
    wrong.push_back(where + " is " + value.dump());
  if (type == "array")
    for (const auto& item : value) check(schema.at("items"), item, where + "[]", wrong);
  if (type != "object") return;
  for (const auto& name : schema.at("required"))
    if (!value.contains(name)) wrong.push_back(where + " has no " + name.get<std::string>());
  for (const auto& [name, inner] : value.items()) {
    if (!schema.at("properties").contains(name))
      wrong.push_back(where + " has an undocumented " + name);
    else
      check(schema.at("properties").at(name), inner, where + "." + name, wrong);
  }
}

template <class A>
FeedRecord record_of(const typename A::Key& key, const typename A::Event& event) {
  auto encoded = encode(event);
  FeedRecord fed;
  fed.record.stream = stream_of(key);
  fed.record.type = encoded.type;
  fed.record.schema = encoded.schema;
  fed.record.payload = std::move(encoded.payload);
  return fed;
}

// The fake market makes no refunds, disputes or payouts.
std::vector<FeedRecord> money_records() {
  const Entry entry{0, PaymentMode::test, {"ada"}};
  const Refund refund{.amount = {500}, .tickets = {TicketId{}}};
  const Dispute dispute{"du_1", Dispute::Status::open, {500}, "fraudulent", 0, TimeMs{86'400'000}};
  const Transfer transfer{"tr_1", {}, PaymentMode::test, {475}};
  return {record_of<Order>({}, Order::RefundChanged{{"bob"}, {}, refund, entry}),
          record_of<Order>({}, Order::DisputeChanged{{"bob"}, {}, dispute, entry}),
          record_of<Seller>({"ada"}, Seller::TransferChanged{transfer, entry})};
}

}  // namespace

TEST_CASE("refunds and disputes go to the buyer, and payouts to the payee") {
  std::vector<std::string> seen;
  for (const FeedRecord& fed : money_records()) {
    const auto events = http::public_events(feed_entry(fed), usd);
    REQUIRE(events.size() == 1);
    CHECK(subjects_of(fed.record) == std::vector{events[0].subject});
    CHECK(is_known(fed.record));
    CHECK(Json::parse(events[0].data).at("test") == true);
    CHECK_FALSE(
        covers(Errors{"ticket:*", "order:*", "payment:*", "expiration:*"}, events[0].subject));
    seen.push_back(std::string{events[0].subject} + " " + events[0].audience.value());
  }
  CHECK(seen == Errors{"refund:updated bob", "dispute:updated bob", "payout:updated ada"});
}

TEST_CASE("a record that an earlier release can read gains no event") {
  for (const FeedRecord& fed :
       {record_of<Order>({}, Order::RefundChanged{{"bob"}, {}, Refund{.amount = {500}}}),
        record_of<Order>({}, Order::DisputeChanged{{"bob"}, {}, Dispute{"du_1"}}),
        record_of<Seller>({"ada"}, Seller::AccountRecorded{{PaymentMode::live, "acct_1"}})}) {
    CHECK(http::public_events(feed_entry(fed), usd).empty());
    CHECK(subjects_of(fed.record).empty());
  }
}

TEST_CASE("an order's event has its total and lines, unless the course's shape fits it") {
  Order::Placed placed{{{}, "Gala", {2'000}}, {"bob"}, 0, 0};
  const auto data = [&](bool has_course_shape) {
    const FeedEntry entry{.what = Happened<Order>{{}, placed}};
    return Json::parse(http::public_events(entry, {usd, has_course_shape}).at(0).data);
  };
  CHECK(data(true).size() == 6);
  CHECK(data(false).at("total") == 20);
  placed.show = OrderedShow{{}, {"ada"}, {{{}, {2'000}}, {{}, {2'000}}, {{}, {1'050}}}};
  for (const bool has_course_shape : {false, true}) {
    CHECK(data(has_course_shape).at("total") == 50.5);
    CHECK(data(has_course_shape).at("lines").at(2).at("price") == 10.5);
    CHECK(data(has_course_shape).at("ticket").at("price") == 20);
  }
}

TEST_CASE("every event that the shop tells is as the reference says, and each is told") {
  ApiClient api{strict_options()};
  const auto sold = api.offer("ada", "Concert", "19.99");
  api.put("/api/tickets/" + sold, {{"title", "B"}, {"price", 5}}, {api.as("ada")});
  api.pay("bob", api.reserve("bob", sold));
  const auto free = api.offer("ada");
  api.call("DELETE", "/api/orders/" + api.reserve("bob", free), {api.as("bob")});
  api.reserve("bob", free);
  api.market.clock += 15 * 60'000;
  api.market.expire_due_orders();

  const auto messages = reference().at("components").at("messages");
  auto feed =
      api.get("/api/events?after=0", {{"Accept", "application/json"}, api.as_operator()}).json();
  for (const FeedRecord& fed : money_records())
    for (const auto& event : http::public_events(feed_entry(fed), usd))
      feed.push_back({{"subject", event.subject}, {"data", Json::parse(event.data)}});
  std::set<std::string> told;
  std::vector<std::string> wrong;
  for (const auto& event : feed) {
    const std::string subject = event.at("subject");
    told.insert(subject);
    auto name = subject;
    name.replace(name.find(':'), 1, "_");
    REQUIRE(messages.contains(name));
    check(messages.at(name).at("payload"), event.at("data"), subject, wrong);
  }
  CHECK(wrong == std::vector<std::string>{});
  CHECK(told == std::set<std::string>(all_subjects.begin(), all_subjects.end()));
  CHECK(messages.size() == all_subjects.size());
  for (const auto& message : messages)
    check(message.at("payload"), message.at("examples")[0].at("payload"), message.at("name"),
          wrong);
  CHECK(wrong == std::vector<std::string>{});
}

// Subscriptions look at records, streams at what is told of them.
TEST_CASE("a record has the subjects under which it is told") {
  ApiClient api;
  const auto sold = api.offer("ada");
  api.pay("bob", api.reserve("bob", sold));
  const auto free = api.offer("ada");
  api.call("DELETE", "/api/orders/" + api.reserve("bob", free), {api.as("bob")});
  api.reserve("bob", free);
  api.market.clock += 15 * 60'000;
  api.market.expire_due_orders();
  std::size_t events = 0;
  for (const auto& fed : api.market.committed()) {
    std::vector<std::string_view> told;
    for (const auto& event : http::public_events(feed_entry(fed), usd))
      told.push_back(event.subject);
    CHECK(told == subjects_of(fed.record));
    events += told.size();
  }
  CHECK(events > 12);
}

// The course's listeners take version n only after n-1, and refuse what comes before its turn.
// Here one hears of everything, once and in order: what it refuses it would wait for, for
// ever.
TEST_CASE("who takes version n only after n-1 never waits, in random histories") {
  const auto histories = usher::testing::quick_or_long<Seed>(1'000, 10'000);
  std::map<std::string, int> told;
  for (Seed seed = 1; seed <= histories; ++seed) {
    CAPTURE(seed);
    Dice dice{seed};
    ApiClient api;
    std::vector<std::string> tickets, orders;
    for (int step = 0; step < 25; ++step) {
      const auto buyer = dice.one_in(2) ? "bob" : "eve";
      if (tickets.empty() || dice.one_in(8)) {
        tickets.push_back(api.offer("ada"));
      } else if (dice.one_in(4)) {
        api.put("/api/tickets/" + dice.any_of(tickets), {{"title", "B"}, {"price", 5}},
                {api.as("ada")});
      } else if (dice.one_in(2)) {
        const auto order =
            api.post("/api/orders", {{"ticketId", dice.any_of(tickets)}}, {api.as(buyer)});
        if (order.status == 201) orders.push_back(order.json().at("id"));
      } else if (!orders.empty() && dice.one_in(2)) {
        api.pay(buyer, dice.any_of(orders),
                dice.one_in(2) ? FakeMarket::declined_token : "tok_visa");
      } else if (!orders.empty() && dice.one_in(2)) {
        api.call("DELETE", "/api/orders/" + dice.any_of(orders), {api.as(buyer)});
      } else {
        api.market.clock += dice.between(0, 600'000);
        api.market.expire_due_orders();
      }
    }
    std::map<std::string, Json> replica;
    std::vector<std::string> refused;
    for (const auto& fed : api.market.committed())
      for (const auto& event : http::public_events(feed_entry(fed), usd)) {
        ++told[std::string{event.subject}];
        auto data = Json::parse(event.data);
        if (!data.contains("version")) {  // it speaks of an order, which has to be known
          if (!replica.contains(data.at("orderId"))) refused.push_back(event.data);
          continue;
        }
        const std::string id = data.at("id");
        const auto known = replica.find(id);
        const int next = known == replica.end() ? 0 : known->second.at("version").get<int>() + 1;
        if (data.at("version") != next) refused.push_back(event.data);
        replica[id] = std::move(data);
      }
    CHECK(refused == std::vector<std::string>{});
    for (const auto& ticket : tickets)
      CHECK(replica.at(ticket) == api.get("/api/tickets/" + ticket).json());
  }
  for (const std::string subject : {"ticket:created", "ticket:updated", "order:created",
                                    "order:cancelled", "expiration:complete", "payment:created"}) {
    CAPTURE(subject);
    CHECK(told[subject] > static_cast<int>(histories / 10));  // or it is untested
  }
}

}  // namespace event_reference_test
