// What was ever written of subscriptions and service tokens can be read for ever
// (tests/support/golden.hpp). The examples and their files are written once and then never changed.
#include "actors/market/core/codec.hpp"

#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace codec_test {

using namespace usher;
using namespace usher::test;

namespace {

const std::filesystem::path golden_folder = testing::source_folder() / "tests/subscriptions/golden";

constexpr TimeMs at = 1'705'096'900'123;
const Subscription::Definition definition{{"ticket:*", "order:created"}, 6'000, 700, 11, true,
                                          "https://example.com/hook"};
const ServiceToken::Grant grant{"mailer", {Scope::subscriptions}, {"*"}, at + 1};

const std::vector<std::pair<std::string, Subscription::Event>> subscription_events = {
    {"subscription_made", Subscription::Made{definition, {"42-9f31c07a", {0, 301, 7}}, at}},
    {"subscription_changed", Subscription::Changed{definition, {8, 300}}},
    {"subscription_deleted", Subscription::Deleted{at}},
    {"subscription_replayed", Subscription::Replayed{{"now", {9, 400}}, at}},
    {"subscription_buried", Subscription::Buried{{3, 500, 12, at}}},
    {"subscription_settled", Subscription::Settled{4, 600}},
    {"subscription_rotated", Subscription::Rotated{"sealed", at}},
    {"subscription_stopped", Subscription::Stopped{"410", at}},
};
const std::vector<std::pair<std::string, ServiceToken::Event>> token_events = {
    {"service_token_issued", ServiceToken::Issued{grant, at}},
    {"service_token_revoked", ServiceToken::Revoked{at}},
};

}  // namespace

TEST_CASE("every event of a subscription and a token is written and read as its file says") {
  CHECK(subscription_events.size() == std::variant_size_v<Subscription::Event>);
  CHECK(token_events.size() == std::variant_size_v<ServiceToken::Event>);
  std::set<std::string> read;
  for (const auto& [name, event] : subscription_events)
    check_golden_event<Subscription>(golden_folder / "events", name, event, read);
  for (const auto& [name, event] : token_events)
    check_golden_event<ServiceToken>(golden_folder / "events", name, event, read);
  check_all_read(golden_folder / "events", read);
}

TEST_CASE("every command to them is asked of another node as its file says") {
  const std::vector<std::pair<std::string, Subscription::Command>> to_subscriptions = {
      {"subscription_put", Subscription::Put{definition, {"now", {9, 400}}, {8, 300}}},
      {"subscription_delete", Subscription::Delete{}},
      {"subscription_replay", Subscription::Replay{{"now", {9, 400}}}},
      {"subscription_bury", Subscription::Bury{5, {3, 500, 12, at}}},
      {"subscription_settle", Subscription::Settle{4, 600}},
      {"subscription_rotate", Subscription::Rotate{"sealed", 7'000}},
      {"subscription_stop", Subscription::Stop{5, "410"}},
  };
  const std::vector<std::pair<std::string, ServiceToken::Command>> to_tokens = {
      {"service_token_issue", ServiceToken::Issue{grant}},
      {"service_token_revoke", ServiceToken::Revoke{}},
  };
  CHECK(to_subscriptions.size() == std::variant_size_v<Subscription::Command>);
  CHECK(to_tokens.size() == std::variant_size_v<ServiceToken::Command>);
  std::set<std::string> read;
  for (const auto& [name, command] : to_subscriptions)
    check_golden_command<Subscription>(golden_folder / "commands", name, command, read);
  for (const auto& [name, command] : to_tokens)
    check_golden_command<ServiceToken>(golden_folder / "commands", name, command, read);
  check_all_read(golden_folder / "commands", read);
}

TEST_CASE("their states are written and read as their files say") {
  Subscription::State subscription;
  subscription.definition = definition;
  subscription.start = {"now", {9, 400}};
  subscription.generation = 5;
  subscription.is_replay = true;
  subscription.former = {{{"payment:created"}, {2, 13}}};
  subscription.letters = {{3, 500, 12, at + 2}};
  subscription.made_at = at;
  subscription.secret = "sealed";
  subscription.former_secret = "former";
  subscription.former_until = at + 3;
  subscription.stopped = "410";
  std::set<std::string> read;
  check_golden_state<Subscription>(golden_folder / "states", "subscription", subscription, read);
  check_golden_state<ServiceToken>(golden_folder / "states", "service_token", {grant, at, true},
                                   read);
  check_all_read(golden_folder / "states", read);
}

TEST_CASE("keys are read back from the names of streams, and from no others") {
  const SubscriptionId own{"", "a"}, of_service{"mailer", "new-1"};
  for (const auto& id : {own, of_service}) CHECK(key_of<Subscription>(stream_of(id)) == id);
  CHECK(stream_of(of_service) == "smailer/new-1");
  const TokenId token{{1, 2, 3, 255}};
  CHECK(key_of<ServiceToken>(stream_of(token)) == token);
  CHECK(slot_of(token) == 0x0102);
  for (const std::string name : {"", "s", "smailer", "tmailer/new"})
    CHECK_FALSE(key_of<Subscription>(name));
  CHECK_FALSE(key_of<ServiceToken>("v123"));
}

}  // namespace codec_test
