// Access, validation and paging of the ledger's routes, over an empty ledger. tests/ledger follows
// money through them.
#include "http/core/listing.hpp"
#include "tests/support/api_client.hpp"

namespace ledger_routes_test {

using namespace usher;
using namespace usher::test;

namespace {

const std::vector<std::string> operator_reads{"/api/admin/ledger",
                                              "/api/admin/ledger/debts",
                                              "/api/admin/ledger/disputes",
                                              "/api/admin/ledger/held",
                                              "/api/admin/ledger/stranded",
                                              "/api/admin/ledger/entries",
                                              "/api/admin/accounts/ada/statements"};
const Json release{{"instruction", "release"}, {"reason", "A guarantee"}};

http::RouteOptions with_connect() {
  auto options = strict_options();
  options.connect = true;
  options.payout_delay_ms = 1'000;
  return options;
}

}  // namespace

TEST_CASE("the ledger is the operator's, and a balance its payee's") {
  ApiClient api{with_connect()};
  for (const std::string& path : operator_reads) {
    CAPTURE(path);
    CHECK(api.get(path, {api.as("ada")}).status == 401);
    CHECK(api.get(path, {api.as_operator()}).status == 200);
  }
  for (const std::string& path : {"orders/" + unknown_id + "/instructions",
                                  "shows/" + unknown_id + "/instructions", std::string{"payouts"}})
    CHECK(api.post("/api/admin/" + path, release, {api.as("ada")}).status == 401);
  CHECK(api.get("/api/seller/balance").status == 401);
  CHECK(api.get("/api/seller/statements").status == 401);
  CHECK(api.post("/api/seller/dashboard", Json::object()).status == 401);
  const auto balance = api.get("/api/seller/balance", {api.as("ada")}).json();
  CHECK(balance.at("payouts") == "held");
  CHECK(balance.at("payoutDelayMs") == 1'000);
  CHECK(api.post("/api/admin/payouts", Json::object(), {api.as_operator()}).status == 204);
}

TEST_CASE("without Connect there are no payouts and no dashboard") {
  ApiClient api{strict_options()};
  CHECK(api.get("/api/seller/balance", {api.as("ada")}).json().at("payouts") == "off");
  CHECK(api.post("/api/admin/payouts", Json::object(), {api.as_operator()}).codes() ==
        Errors{"connect_disabled"});
  CHECK(api.post("/api/seller/dashboard", Json::object(), {signed_up(api)}).codes() ==
        Errors{"connect_disabled"});
}

TEST_CASE("an instruction needs a known name, a target and a reason") {
  ApiClient api{strict_options()};
  const auto order = api.reserve("bob", api.offer("ada"));
  const auto instruct = [&](const std::string& target, const Json& body) {
    return api.post("/api/admin/" + target + "/instructions", body, {api.as_operator()}).codes();
  };
  CHECK(instruct("orders/" + order, {{"instruction", "keep"}, {"reason", "Why not"}}) ==
        Errors{"invalid_instruction"});
  CHECK(instruct("orders/" + order, {{"instruction", "pay"}}) == Errors{"reason_required"});
  CHECK(instruct("orders/" + unknown_id, release) == Errors{"not_found"});
  CHECK(instruct("shows/" + unknown_id, release) == Errors{"not_found"});
  CHECK(api.get("/api/admin/audit", {api.as_operator()}).json().empty());
}

TEST_CASE("the entries take only their own cursors") {
  ApiClient api{strict_options()};
  const std::string path = "/api/admin/ledger/entries";
  const auto status_at = [&](const char* place, const std::string& list) {
    return api.get(path + "?after=" + http::cursor_in({list}, place), {api.as_operator()}).status;
  };
  CHECK(status_at("7-0", path) == 200);
  CHECK(status_at("7-0", "/api/admin/ledger/held") == 400);
  for (const char* place : {"8-0", "7", "7-", "-1-0", "7-0x", "99999999999-0"})
    CHECK_MESSAGE(status_at(place, path) == 400, place);
  CHECK(api.get(path + "?limit=5", {api.as_operator()}).codes() == Errors{"unknown_parameter"});
}

}  // namespace ledger_routes_test
