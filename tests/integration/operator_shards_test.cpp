// Another number of shards: `usher rebuild DATA --shards N --to NEWDATA` makes a directory that
// sells on, or none at all; and the old one is as it was.
#include <doctest/doctest.h>

#include <cstdlib>
#include <fstream>
#include <stdexcept>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/server_process.hpp"

namespace operator_shards_test {

using namespace usher::integration;
namespace fs = std::filesystem;

namespace {

struct Shop {
  std::string held, paid;  // orders
  std::uint64_t read = 0;  // up to this event, by somebody
  Json behind;             // that
};

Json events_behind(Client& client, std::uint64_t seq) {
  return client
      .get("/api/events?limit=100&after=" + std::to_string(seq), {{"Accept", "application/json"}})
      .json();
}

Shop sell(const fs::path& data) {
  ServerProcess server{data};
  Client seller{server.port(), "seller"}, buyer{server.port(), "buyer"};
  Shop shop{buyer.reserve(seller.offer()), buyer.reserve(seller.offer()), 0, {}};
  CHECK(buyer.pay(shop.paid).status == 201);
  for (int i = 0; i < 20; ++i) REQUIRE_FALSE(seller.offer().empty());
  shop.read = events_behind(seller, 0).at(4).at("seq");
  shop.behind = events_behind(seller, shop.read);
  server.kill();
  return shop;
}

Finished rebuild(const fs::path& data, const std::string& shards, const fs::path& to) {
  return run_usher({"rebuild", data, "--shards", shards, "--to", to});
}

bool is_served(const fs::path& data, const Arguments& more = {}) {
  try {
    const ServerProcess server{data, more};
    return true;
  } catch (const std::runtime_error&) {
    return false;
  }
}

std::string exported(const fs::path& data) {
  const auto done = run_usher({"export", data});
  CHECK(done.status == 0);
  return done.out;
}

}  // namespace

TEST_CASE("a shop in other shards tells the same and sells on") {
  const TempDir folder;
  const auto data = folder / "data", other = folder / "other";
  const Shop shop = sell(data);
  const auto done = rebuild(data, "128", other);
  REQUIRE_MESSAGE(done.status == 0, done.err);
  CHECK_MESSAGE(done.out.find("journal.shard_count = 128") != std::string::npos, done.out);
  CHECK(exported(other) == exported(data));
  const auto verified = run_usher({"verify", other, "--json"});
  CHECK(verified.status == 0);
  CHECK(Json::parse(verified.out).at("shards") == 128);

  CHECK_FALSE(is_served(other));  // by the settings of before
  ServerProcess server{other, {"--set", "journal.shard_count=128"}};
  Client seller{server.port(), "seller"}, buyer{server.port(), "buyer"};
  CHECK(status_of(buyer, shop.paid) == "complete");
  CHECK(buyer.pay(shop.held).status == 201);
  CHECK_FALSE(buyer.reserve(seller.offer()).empty());
  // Who reads the feed goes on where he was.
  const auto behind = events_behind(seller, shop.read);
  REQUIRE(behind.size() > shop.behind.size());
  REQUIRE(shop.behind.size() >= 20);
  for (std::size_t i = 0; i < shop.behind.size(); ++i) CHECK(behind[i] == shop.behind[i]);
}

TEST_CASE("a subscription goes on in other shards, where its events have names of their own") {
  const TempDir folder;
  const auto data = folder / "data", other = folder / "other";
  const HeaderList as_operator{{"Authorization", "Bearer " + operator_token}};
  const std::string path = "/api/subscriptions/mailer";
  const auto tell = [&](const ServerProcess& server, const std::string& what, const Json& body) {
    return Client{server.port()}.post(path + what, body, as_operator);
  };
  const auto letters_of = [&](const ServerProcess& server) {
    return Client{server.port()}.get(path + "/letters", as_operator).json();
  };
  std::string former;
  {
    ServerProcess server{data};
    REQUIRE_FALSE(Client{server.port(), "seller"}.offer().empty());
    const Json wanted{{"subjects", {"ticket:created"}}, {"deliveriesMax", 1}};
    REQUIRE(Client{server.port()}.put(path, wanted, as_operator).status == 201);
    const auto next = tell(server, "/next", {{"limit", 1}, {"waitMs", 10'000}}).json();
    const auto& event = next.at("events").at(0);
    former = event.at("id");
    static_cast<void>(tell(server, "/nack", {{"leases", Json::array({event.at("lease")})}}));
    REQUIRE(eventually([&] { return letters_of(server).size() == 1; }));
    server.kill();
  }
  REQUIRE(rebuild(data, "128", other).status == 0);
  const ServerProcess server{other, {"--set", "journal.shard_count=128"}};
  const auto letters = letters_of(server);
  REQUIRE(letters.size() == 1);
  const std::string name = letters.at(0).at("id");
  CHECK_MESSAGE(name.starts_with("128:"), name);
  CHECK(letters.at(0).at("data").at("title") == "Concert");
  CHECK(tell(server, "/letters/settle", {{"event", former}}).status == 400);
  // Of what stood in its place before a restore: it dismissed this one.
  const std::string place = name.substr(0, name.rfind('-'));
  for (const std::string& lost : {place, place + "-00000000"})
    for (const char* route : {"/letters/settle", "/letters/resend"})
      CHECK(tell(server, route, {{"event", lost}}).status == 404);
  CHECK(tell(server, "/letters/settle", {{"event", name}}).status == 204);
}

TEST_CASE("a rebuild that was killed has made no store, and can be repeated") {
  const TempDir folder;
  const auto data = folder / "data", other = folder / "other";
  static_cast<void>(sell(data));
  SUBCASE("at any moment") {
    const std::string command =
        "'" + usher_program() + "' rebuild '" + data.string() + "' --shards 7 --to '" +
        other.string() + "' & until [ -e '" + other.string() +
        "/unfinished/db/CURRENT' ] || ! kill -0 $!; do :; done; kill -9 $!; wait";
    static_cast<void>(std::system(command.c_str()));
    if (fs::exists(other / "acked")) return;  // it was faster
  }
  SUBCASE("before the store was moved to its place") {
    fs::create_directories(other / "unfinished");
    for (const char* made : {"db", "acked"})
      fs::copy(data / made, other / "unfinished" / made, fs::copy_options::recursive);
  }
  SUBCASE("in the middle of that") {
    fs::create_directories(other / "unfinished");
    fs::copy(data / "db", other / "db", fs::copy_options::recursive);
    fs::copy(data / "acked", other / "unfinished" / "acked");
  }
  CHECK_FALSE(is_served(other));
  CHECK(run_usher({"verify", other}).status == 1);
  const auto again = rebuild(data, "7", other);
  REQUIRE_MESSAGE(again.status == 0, again.err);
  CHECK(exported(other) == exported(data));
  CHECK(is_served(other, {"--set", "journal.shard_count=7"}));
  // Once it is there nothing is written over it.
  CHECK(rebuild(data, "7", other).status == 1);
  CHECK(run_usher({"verify", other}).status == 0);
}

TEST_CASE("what can't be rebuilt in other shards is refused in words, and nothing is made") {
  const TempDir folder;
  const auto data = folder / "data", other = folder / "other";
  static_cast<void>(sell(data));
  const auto before = exported(data);
  const auto refused = [&](const Arguments& more, int status, const std::string& why) {
    Arguments all{"rebuild", data};
    all.insert(all.end(), more.begin(), more.end());
    const auto done = run_usher(all);
    CHECK(done.status == status);
    CHECK_MESSAGE(done.err.find(why) != std::string::npos, done.err);
    CHECK_FALSE(fs::exists(other));
  };
  refused({"--shards", "0", "--to", other}, 2, "--shards");
  refused({"--shards", "4097", "--to", other}, 2, "4096");
  refused({"--shards", "many", "--to", other}, 2, "--shards");
  refused({"--shards", "32"}, 2, "--to");
  refused({"--to", other}, 2, "--shards");
  refused({"--shards", "32", "--to", data / "new"}, 1, "inside");
  refused({"--shards", "32", "--to", folder.path()}, 1, "must be empty");
  {
    const ServerProcess server{data};
    refused({"--shards", "32", "--to", other}, 1, "in use");
  }
  // Without its key everybody would be signed out, and nothing said so.
  fs::create_directory(data / "jwt_key");
  refused({"--shards", "32", "--to", other}, 1, "jwt_key");
  fs::remove(data / "jwt_key");
  std::ofstream{data / "cluster"} << "node 1\n";
  refused({"--shards", "32", "--to", other}, 1, "belongs to a cluster");
  CHECK(exported(data) == before);
}

}  // namespace operator_shards_test
