// Access and validation of the payment, refund and seller routes. The fake market has no payment
// service, so a request that passes gets 503; web/e2e/payments follows such requests to their end.
#include "actors/market/sales/decline_limit.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/validation.hpp"
#include "http/events/export_view.hpp"
#include "http/page/page_view.hpp"
#include "http/sales/sale_view.hpp"
#include "tests/support/api_client.hpp"
#include "tests/support/forms.hpp"

namespace sale_routes_test {

using namespace usher;
using namespace usher::test;

namespace {

struct PaidOrder {
  ApiClient api{strict_options()};
  std::string order = api.reserve("bob", api.offer("ada"));
  std::string path = "/api/orders/" + order;
  PaidOrder() { api.pay("bob", order); }
};

}  // namespace

TEST_CASE_FIXTURE(PaidOrder, "a sale is shown to its buyer, its seller and the operator") {
  CHECK(api.get(path + "/payment").status == 401);
  CHECK(api.get(path + "/payment", {api.as("eve")}).status == 401);
  const auto of_buyer = api.get(path + "/payment", {api.as("bob")}).json();
  CHECK(of_buyer.at("payment").at("status") == "succeeded");
  CHECK_FALSE(of_buyer.contains("net"));
  for (const auto& who : {api.as("ada"), api.as_operator()})
    CHECK(api.get(path + "/payment", {who}).json().at("net") == 20);
}

TEST_CASE_FIXTURE(PaidOrder, "a refund needs the seller and a body that is fully understood") {
  const auto refund = [&](const std::string& body, const char* who = "ada") {
    return api.send("POST", path + "/refunds", body, {api.as(who)});
  };
  const auto tickets = [](std::size_t count) {
    return Json{{"ticketIds", std::vector<std::string>(count, unknown_id)}}.dump();
  };
  CHECK(refund("{}", "bob").status == 401);
  for (const auto& body :
       std::vector<std::string>{"[]", R"({"relist":"yes"})", R"({"ticketIds":[7]})",
                                R"({"ticketIds":null})", tickets(0), tickets(101)})
    CHECK_MESSAGE(refund(body).codes() == Errors{"invalid_refund"}, body);
  CHECK(refund(R"({"price":5})").codes() == Errors{"unknown_field"});
  CHECK(refund(tickets(100)).status == 503);
}

TEST_CASE_FIXTURE(PaidOrder, "an amount is positive, exact, and names no tickets") {
  const auto refund = [&](const std::string& body, const char* key = "first") {
    return api.send("POST", path + "/refunds", body, {api.as("ada"), {"Idempotency-Key", key}});
  };
  for (const std::string amount :
       {"0", "-1", "0.001", "1e99", "null", "true", "[5]", R"("five")", R"(5,"relist":1)"})
    CHECK_MESSAGE(refund(R"({"amount":)" + amount + "}").codes() == Errors{"invalid_refund"},
                  amount);
  CHECK(refund(Json{{"amount", 0}, {"ticketIds", {unknown_id}}}.dump()).status == 400);
  CHECK(refund(R"({"amount":5})").status == 503);
  CHECK(refund(R"({"amount":"5.00"})").status == 503);
  CHECK(refund(R"({"amount":6})").status == 422);
  CHECK(refund(R"({"amount":5,"relist":true})").status == 422);
  CHECK(refund("{}").status == 422);
}

TEST_CASE_FIXTURE(PaidOrder, "a refund's key from an earlier release still names its request") {
  const auto key = http::request_key_id("seller ada", "POST /api/orders/:id/refunds", "k");
  const RequestKey::Claim claim{http::fingerprint_of({order, "void"}), {}};
  api.market.ask(key, claim, {api.market.now() + 1'000, {}}).start([](const auto& seen) {
    REQUIRE(seen);
  });
  const HeaderList keyed{api.as("ada"), {"Idempotency-Key", "k"}};
  CHECK(api.send("POST", path + "/refunds", "{}", keyed).status == 503);
  CHECK(api.send("POST", path + "/refunds", R"({"relist":true})", keyed).status == 422);
}

TEST_CASE_FIXTURE(PaidOrder, "voiding needs the seller and a reason") {
  const auto void_as = [&](const char* who, const Json& body) {
    return api.post(path + "/void", body, {api.as(who)});
  };
  CHECK(void_as("bob", {{"reason", "Mine"}}).status == 401);
  for (const Json& reason : {Json(" "), Json(7), Json(std::string(1'001, 'a'))})
    CHECK(void_as("ada", {{"reason", reason}}).codes() == Errors{"reason_required"});
  CHECK(void_as("ada", {{"reason", "Fraud"}, {"amount", 5}}).codes() == Errors{"unknown_field"});
  CHECK(void_as("ada", {{"reason", std::string(1'000, 'a')}}).status == 503);
  CHECK(test::read_form(http::reason_form, R"({"reason":" Sold by eve@example.com "})") ==
        "Sold by [address]");
}

TEST_CASE("a payment method is accepted in place of a token, and a card number is not") {
  ApiClient api;
  const auto order = api.reserve("bob", api.offer("ada"));
  const auto pay = [&](const Json& method) {
    return api
        .post("/api/payments", {{"orderId", order}, {"paymentMethod", method}}, {api.as("bob")})
        .status;
  };
  CHECK(pay("4242424242424242") == 400);
  CHECK(pay(Json::object()) == 400);
  CHECK(pay("pm_card_visa") == 201);
}

TEST_CASE("past the decline limit a new card gets 429, and a repeat gets its first outcome") {
  ApiClient api{strict_options(), {}, {.per_buyer_max = 1}};
  const Json first{{"orderId", api.reserve("bob", api.offer("ada"))}, {"token", "tok_visa"}};
  const HeaderList keyed{api.as("bob"), {"Idempotency-Key", "k"}};
  REQUIRE(api.post("/api/payments", first, keyed).status == 201);
  const Refusal declined{Rejection::payment_declined, 0, {}, 0, "card_declined"};
  api.context->market.declines.end_attempt({}, {"bob"}, std::unexpected{declined});
  const auto limited = api.pay("bob", api.reserve("bob", api.offer("ada")));
  CHECK(limited.status == 429);
  CHECK(limited.header("Retry-After") == "3600");
  CHECK(api.post("/api/payments", first, keyed).status == 201);
  CHECK(api.market.charges == 1);
}

TEST_CASE("a webhook needs a configured secret and a valid signature") {
  CHECK(ApiClient{}.send("POST", "/api/payments/webhook", "{}").status == 404);
  auto options = strict_options();
  options.webhook_secrets = {"whsec_x"};
  ApiClient api{options};
  CHECK(api.send("POST", "/api/payments/webhook", "{}").codes() == Errors{"invalid_signature"});
  CHECK(api.context->payment_counters.webhooks_rejected == 1);
}

TEST_CASE("onboarding returns only to this site") {
  auto options = strict_options();
  options.connect = true;
  options.public_url = "https://tickets.example";
  ApiClient api{options};
  const auto ada = signed_up(api);
  const auto onboard = [&](const std::string& url, const char* country = "DE") {
    return api
        .post("/api/seller/onboarding", {{"returnUrl", url}, {"country", country}},
              {ada, {"Host", "shop.example"}})
        .status;
  };
  for (const char* url : {"", "/sales", "https://other.example/",
                          "https://shop.example@other.example/", "javascript://shop.example/",
                          "https://tickets.example.org/", "https://tickets.example@other.example/"})
    CHECK_MESSAGE(onboard(url) == 400, url);
  CHECK(onboard("https://shop.example/" + std::string(2'000, 'a')) == 400);
  CHECK(onboard("https://shop.example/sales", "Germany") == 400);
  CHECK(onboard("https://shop.example/sales") == 503);
  CHECK(onboard("https://tickets.example/sales") == 503);
}

TEST_CASE("test payments are marked and stay out of the real totals") {
  for (const auto mode : {PaymentMode::sandbox, PaymentMode::test, PaymentMode::live}) {
    Order::State order;
    order.status = Order::Status::complete;
    order.ticket.price = Money{500};
    order.payments = {{{}, Order::PaymentStatus::captured, "pm_1", "ch_1", 0, {}, {mode}}};
    const auto mark =
        json_of([&](JsonWriter& json) { http::write_sale_status(json, order, true); });
    CHECK(mark.empty() == (mode == PaymentMode::live));
  }
  http::SellerTotals totals;
  totals.live.amounts.net = Money{500};
  totals.test.amounts.net = Money{1'000};
  const auto json = Json::parse(http::totals_json(totals, *find_currency("jpy")));
  CHECK(json.at("live").at("net") == 500);
  CHECK(json.at("test").at("net") == 1'000);
}

TEST_CASE("the export marks test payments and leaves their data unchanged") {
  const auto id = PaymentId::mint(1'000, 1, 1);
  const auto is_marked = [&](PaymentMode mode, const std::string& charge) {
    http::ExportView view{usd};
    FeedEntry entry{};
    entry.what = Happened<Order>{{}, Order::PaymentStarted{{"bob"}, id, "tok_visa", 0, {mode}}};
    CHECK(view.lines_of(entry).empty());
    entry.what = Happened<Order>{{}, Order::Paid{{"bob"}, id, charge, 0}};
    const auto line = Json::parse(view.lines_of(entry));
    CHECK(line.at("data").size() == 3);
    CHECK(line.at("currency") == "usd");
    return line.contains("test");
  };
  CHECK(is_marked(PaymentMode::test, "ch_1"));
  CHECK(is_marked(PaymentMode::unrecorded, "ch_" + id.hex()));
  CHECK_FALSE(is_marked(PaymentMode::live, "ch_1"));
  CHECK_FALSE(is_marked(PaymentMode::unrecorded, "ch_1"));
}

TEST_CASE_FIXTURE(PaidOrder, "one user's syncs are limited, and others are not affected") {
  const auto sync_as = [&](const char* who) {
    return api.send("POST", path + "/payment/sync", "{}", {api.as(who)}).status;
  };
  for (int i = 0; i < 20; ++i) CHECK(sync_as("bob") == 200);
  CHECK(sync_as("bob") == 429);
  CHECK(sync_as("ada") == 503);
}

}  // namespace sale_routes_test
