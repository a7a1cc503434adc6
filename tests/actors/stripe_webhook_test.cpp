// Signatures and bodies of Stripe's events.
#include "actors/market/payments/stripe_webhook.hpp"

#include <doctest/doctest.h>

namespace stripe_webhook_test {

using namespace usher;

namespace {

// Of the body {} at time 1, with the secret whsec_x.
const std::string mac = "36ee2f7498f0c1777d1312b2a7361947fe5ad31223be30d0c62421f4ca753401";

bool verifies(const std::string& header, const char* body = "{}", TimeMs now = 1'000) {
  return stripe::verify_signature(header, body, {"whsec_old", "whsec_x"}, now, 300'000).has_value();
}

stripe::WebhookHint hint(const std::string& type, const std::string& object) {
  return stripe::parse_event(R"({"type":")" + type + R"(","data":{"object":)" + object + "}}")
      .value();
}

}  // namespace

TEST_CASE("one signature must match one secret over the exact time and body") {
  CHECK(verifies("t=1,v1=" + mac));
  CHECK(verifies("t=1,v1=00,v0=zz,v1=" + mac));
  CHECK_FALSE(verifies("t=1,v1=" + mac, "{} "));
  for (const std::string& header : std::vector<std::string>{
           "", "t=1", "t=1,v1=", "v1=" + mac, "t=2,v1=" + mac, "t=1,v0=" + mac, "t=1x,v1=" + mac,
           "t=1,v1=" + mac.substr(0, 62), "t=99999999999999999999,v1=" + mac})
    CHECK_MESSAGE(!verifies(header), header);
}

TEST_CASE("a signature is valid only within the tolerance, in both directions") {
  CHECK(verifies("t=1,v1=" + mac, "{}", 301'000));
  CHECK_FALSE(verifies("t=1,v1=" + mac, "{}", 302'000));
  CHECK_FALSE(verifies("t=1,v1=" + mac, "{}", -300'000));
}

TEST_CASE("an event names the order if its object's metadata does") {
  const std::string id(24, 'b'), metadata = R"("metadata":{"order":")" + id + R"("}})";
  CHECK(hint("payment_intent.succeeded", R"({"id":"pi_1",)" + metadata).order.value().hex() == id);
  CHECK(hint("charge.refunded", R"({"id":"ch_1","payment_intent":"pi_1",)" + metadata)
            .order.value()
            .hex() == id);
  CHECK_FALSE(hint("charge.dispute.closed", R"({"id":"du_1"})").order.has_value());
  CHECK_FALSE(
      hint("charge.refunded", R"({"id":"ch_1","metadata":{"order":"17"}})").order.has_value());
}

TEST_CASE("an event names the payment to read again") {
  const std::string id(24, 'a'), metadata = R"("metadata":{"payment":")" + id + R"("}})";
  CHECK(hint("payment_intent.succeeded", R"({"id":"pi_1",)" + metadata).reference == "pi_1");
  CHECK(hint("charge.succeeded", R"({"id":"ch_1",)" + metadata).reference == id);
  CHECK(hint("refund.failed", R"({"id":"re_1","payment_intent":null,"charge":"ch_1"})").reference ==
        "ch_1");
  CHECK(hint("charge.refunded", R"({"id":"ch_1"})").topic == SyncTopic::refunds);
  CHECK(hint("charge.dispute.closed", R"({"id":"du_1"})").topic == SyncTopic::disputes);
  CHECK(hint("customer.created", "{}").reference.empty());
  for (const char* body : {"", "[]", "{}", R"({"type":"refund.failed","data":7})"})
    CHECK_FALSE(stripe::parse_event(body).has_value());
}

}  // namespace stripe_webhook_test
