// Stripe's client and the search for stored charges, against an HTTP(S) stand-in for Stripe.
#include <doctest/doctest.h>
#include <httplib.h>

#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "actors/market/payments/payment_gateway.hpp"
#include "tests/actors/stripe_stand_in.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/kept_port.hpp"

namespace stripe_gateway_test {

using namespace usher;
using namespace usher::testing::scripted_stripe;
using usher::testing::eventually;
using usher::testing::KeptPort;

namespace {

const PaymentId payment = *PaymentId::parse("65a1f0c2b3d4e5f60718293a");
const std::string ours = R"("metadata":{"payment":"65a1f0c2b3d4e5f60718293a"})";

StandIn::Answer page_of(const std::string& charges, bool has_more = false) {
  return says(200, R"({"data":[)" + charges + R"(],"has_more":)" + (has_more ? "true}" : "false}"));
}
const StandIn::Answer charged = page_of(R"({"id":"ch_1",)" + ours + "}");

// The charge's id, "refused CODE", "not found", or "undecided" and the reason for the log.
std::string search(PaymentGateway& gateway) {
  Order::GatewayCall call{GatewayEndpoint::charges, {}, Money{1'000}};
  call.payment.id = payment;
  const GatewayReply reply = gateway.perform(call);
  if (const auto* unknown = std::get_if<Unknown>(&reply)) return "undecided: " + unknown->why;
  if (const auto* wrong = std::get_if<Misconfigured>(&reply)) return "undecided: " + wrong->why;
  if (std::holds_alternative<Throttled>(reply)) return "undecided";
  const auto& report = std::get<GatewayReport>(reply);
  if (const auto* refusal = std::get_if<RefusalReport>(&report)) return "refused " + refusal->code;
  const auto& found = std::get<IntentReport>(report);
  return found.status == IntentReport::Status::succeeded ? found.charge : "not found";
}
std::string search(const StripeOptions& options) { return search(*make_stripe_gateway(options)); }
std::string search(const StandIn::Answer& answer, DurationMs timeout_ms = 60'000) {
  const StandIn stripe{{answer}};
  auto options = options_for(stripe.address());
  options.timeout_ms = timeout_ms;
  return search(options);
}
bool is_undecided(const std::string& outcome) { return outcome.starts_with("undecided"); }

// A self-signed certificate for 127.0.0.1.
struct Certificate {
  Certificate() {
    std::string name = (std::filesystem::temp_directory_path() / "usher-stripe-XXXXXX").string();
    REQUIRE(mkdtemp(name.data()) != nullptr);
    folder = name;
    const std::string made =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 "
        "-subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1 -keyout " +
        key() + " -out " + file() + " 2>/dev/null";
    REQUIRE(std::system(made.c_str()) == 0);
  }
  ~Certificate() {
    std::error_code ignored;
    std::filesystem::remove_all(folder, ignored);
  }
  Certificate(const Certificate&) = delete;
  Certificate& operator=(const Certificate&) = delete;
  [[nodiscard]] std::string file() const { return (folder / "cert.pem").string(); }
  [[nodiscard]] std::string key() const { return (folder / "key.pem").string(); }
  std::filesystem::path folder;
};

}  // namespace

TEST_CASE("a stored charge is searched for by its payment, with the secret key") {
  const StandIn stripe{{charged}};
  CHECK(search(options_for(stripe.address())) == "ch_1");
  const auto asked = stripe.asked();
  REQUIRE(asked.size() == 1);
  CHECK(asked[0].path == "/v1/charges/search");
  CHECK(asked[0].authorization == "Bearer sk_test_secret");
  CHECK(asked[0].form.find("query")->second == R"(metadata["payment"]:"65a1f0c2b3d4e5f60718293a")");
}

TEST_CASE("a search decides only by a charge that matches, or by a page that is readable") {
  const auto with = [](const std::string& fields) {
    return R"({"id":"ch_1",)" + fields + "," + ours + "}";
  };
  const std::string failed = with(R"("status":"failed","failure_code":"expired_card")");
  const std::string paid = with(R"("paid":true,"amount":1000,"currency":"usd")");
  CHECK(search(page_of("")) == "not found");
  CHECK(search(page_of(R"({"id":"ch_2"},{"id":"ch_3","metadata":{"payment":"0"}})")) ==
        "not found");
  CHECK(search(page_of(paid)) == "ch_1");
  CHECK(search(page_of(failed)) == "refused expired_card");
  CHECK(search(page_of(failed + "," + paid)) == "ch_1");
  CHECK(search(page_of(with(R"("refunded":true)"))) == "refused payment_refunded");
  for (const char* fields :
       {R"("paid":null)", R"("paid":false)", R"("captured":false)", R"("status":"pending")",
        R"("amount":999)", R"("amount":"1000")", R"("currency":"eur")", R"("object":"refund")",
        R"("refunded":"no")", R"("status":"failed","paid":true)"})
    CHECK_MESSAGE(is_undecided(search(page_of(with(fields)))), fields);
  for (const char* charge : {"7", "null", R"({"metadata":null})", R"({"metadata":{"payment":7}})"})
    CHECK_MESSAGE(is_undecided(search(page_of(charge))), charge);
  for (const char* body : {"", "{}", "[]", R"({"data":null})", R"({"data":[],"has_more":"true"})",
                           R"({"data":[],"has_more":true})", R"({"data":[],"error":{}})"})
    CHECK_MESSAGE(is_undecided(search(says(200, body))), body);
  for (const int status : {401, 429, 500})
    CHECK(is_undecided(search(says(status, R"({"data":[]})"))));
}

TEST_CASE("without search, a scan reads any number of pages and resumes after a failure") {
  std::vector<StandIn::Answer> script{says(400, "{}")};
  for (int page = 1; page <= 15; ++page)
    script.push_back(page_of(R"({"id":"ch_0)" + std::to_string(page) + R"("})", true));
  script.insert(script.end(), {says(429, "{}"), says(400, "{}"), charged});
  const StandIn server{script};
  const auto gateway = make_stripe_gateway(options_for(server.address()));
  CHECK(is_undecided(search(*gateway)));
  CHECK(search(*gateway) == "ch_1");
  CHECK(server.asked().back().path == "/v1/charges");
  CHECK(server.asked().back().form.find("starting_after")->second == "ch_015");
}

TEST_CASE("the log says what was received, in one short printable line without a key") {
  CHECK(search(says(500, "<html>\n\x01</html>"))
            .contains("<html>?"
                      "?</html>"));
  CHECK(search(says(500, std::string(100'000, 'x'))).size() < 1'000);
  const auto wrong_key = search(says(401, R"({"error":{"message":"Invalid: sk_live_abcdef"}})"));
  CHECK(wrong_key.contains("401"));
  CHECK_FALSE(wrong_key.contains("abcdef"));
}

TEST_CASE("an answer that is nested without end is undecided") {
  const std::string deep = std::string(500'000, '[') + std::string(500'000, ']');
  CHECK(is_undecided(search(page_of(deep))));
  CHECK(is_undecided(search(says(500, R"({"error":)" + deep + "}"))));
}

TEST_CASE("a gateway that wants to be left alone is, for as long as it says") {
  const auto busy = [](httplib::Response& response) {
    says(429, R"({"error":{"type":"rate_limit_error"}})")(response);
    response.set_header("Retry-After", "2");
  };
  const StandIn stripe{{busy, charged}};
  const auto gateway = make_stripe_gateway(options_for(stripe.address()));
  const auto began = std::chrono::steady_clock::now();
  CHECK(eventually([&] { return search(*gateway) == "ch_1"; }));
  CHECK(std::chrono::steady_clock::now() - began >= std::chrono::seconds{2});
  CHECK(stripe.asked().size() == 2);
}

TEST_CASE(
    "a server that drips, and one that never ends, hold a worker no longer than a silent one") {
  const auto drips = [](httplib::Response& response) {
    response.set_content_provider(
        1'000'000, "application/json", [](std::size_t, std::size_t, httplib::DataSink& sink) {
          std::this_thread::sleep_for(std::chrono::milliseconds(50));  // it drips
          return sink.write(" ", 1);
        });
  };
  CHECK(is_undecided(search(drips, 300)));
  const auto floods = [](httplib::Response& response) {
    response.set_chunked_content_provider("application/json",
                                          [](std::size_t, httplib::DataSink& sink) {
                                            const std::string block(100'000, ' ');
                                            return sink.write(block.data(), block.size());
                                          });
  };
  CHECK(is_undecided(search(floods)));  // its size alone ends it
}

TEST_CASE("a redirect is not followed: the key goes nowhere else") {
  const StandIn elsewhere{{charged}};
  CHECK(is_undecided(search([&](httplib::Response& response) {
    response.status = 307;
    response.set_header("Location", elsewhere.address() + "/v1/charges");
  })));
  CHECK(elsewhere.asked().empty());
}

TEST_CASE("an answer that breaks off, or that is not there, is undecided") {
  CHECK(is_undecided(search([](httplib::Response& response) {
    response.set_content_provider(1'000, "application/json",
                                  [](std::size_t, std::size_t, httplib::DataSink& sink) {
                                    const std::string whole = R"({"data":[]})";
                                    sink.write(whole.data(), whole.size());
                                    return false;
                                  });
  })));
  const KeptPort port;
  CHECK(is_undecided(search(options_for("http://" + port.address()))));
}

TEST_CASE("a price that Stripe has no amount for is refused, and never rounded") {
  const StandIn stripe{{charged}};
  auto options = options_for(stripe.address());
  options.currency = *find_currency("mga");  // Stripe's ariary has no parts
  const auto reply =
      make_stripe_gateway(options)->perform({GatewayEndpoint::create_intent, {}, Money{100'050}});
  CHECK(std::get<RefusalReport>(std::get<GatewayReport>(reply)).code == "payment_unavailable");
  CHECK(stripe.asked().empty());
}

TEST_CASE("over TLS the certificate is verified before anything is said") {
  const Certificate certificate;
  const StandIn stripe{
      std::make_unique<httplib::SSLServer>(certificate.file().c_str(), certificate.key().c_str()),
      {charged},
      "https://127.0.0.1:"};
  auto options = options_for(stripe.address());
  CHECK(is_undecided(search(options)));
  CHECK(stripe.asked().empty());
  options.ca_file = certificate.file();
  CHECK(search(options) == "ch_1");
  CHECK(stripe.asked().size() == 1);
}

}  // namespace stripe_gateway_test
