// Stripe's payouts, balance transactions and onboarding: the requests, and what the replies mean.
#include <doctest/doctest.h>

#include "actors/market/payments/stripe_objects.hpp"
#include "tests/actors/stripe_stand_in.hpp"

namespace stripe_payouts_test {

using namespace usher;
using namespace usher::testing::scripted_stripe;
using stripe::Json;
using Kind = AdminFailure::Kind;

namespace {

const UserId ada{"ada"};
const PayoutStep step{.id = PayoutId::mint(1'000, 1, 1), .amount = Money{9'500}};

Json changed(Json json, const Json& changes) {
  json.update(changes);
  return json;
}
Json transfer(const Json& changes = Json::object()) {
  return changed({{"object", "transfer"},
                  {"id", "tr_1"},
                  {"amount", 9'500},
                  {"amount_reversed", 0},
                  {"currency", "usd"},
                  {"created", 7},
                  {"destination", "acct_1"},
                  {"livemode", false},
                  {"metadata", {{"payout", step.id.hex()}, {"payee", ada.text}}}},
                 changes);
}
StandIn::Answer ok(const Json& body) { return says(200, body.dump()); }
StandIn::Answer page(const Json& object, bool has_more) {
  return ok({{"data", Json::array({object})}, {"has_more", has_more}});
}
StandIn::Answer fails(int status, const char* type, const char* code = "") {
  return says(status, Json{{"error", {{"type", type}, {"code", code}}}}.dump());
}

struct Scripted {
  explicit Scripted(std::vector<StandIn::Answer> answers) : server(std::move(answers)) {}
  [[nodiscard]] std::string sent(std::size_t request, const char* name) const {
    const auto form = server.asked().at(request).form;
    return form.count(name) > 0 ? form.find(name)->second : "(absent)";
  }
  AdminResult<Transfer> pay() { return admin.create_transfer(ada, "acct_1", step); }

  const StandIn server;
  const std::unique_ptr<PaymentGateway> gateway =
      make_stripe_gateway(options_for(server.address()));
  GatewayAdmin& admin = *gateway->admin();
};

Json movement(std::int64_t amount, Json source) {
  return {{"object", "balance_transaction"},
          {"id", "txn_1"},
          {"amount", amount},
          {"fee", 0},
          {"currency", "usd"},
          {"created", 7},
          {"source", std::move(source)}};
}
BalanceChange change_in(const Json& object) {
  return stripe::parse_balance_change(object, usd).value();
}

}  // namespace

TEST_CASE("a transfer names its step and payee, and is found again in the payee's group") {
  Scripted stripe{
      {ok(transfer()), page(transfer({{"id", "tr_2"}}), true), page(transfer(), false)}};
  const Transfer made{"tr_1", step.id, PaymentMode::test, Money{9'500}, {}, 7'000};
  CHECK(stripe.pay().value() == made);
  CHECK(stripe.server.asked().at(0).idempotency_key == "usher-transfer-" + step.id.hex());
  CHECK(stripe.sent(0, "metadata[payout]") == step.id.hex());
  CHECK(stripe.sent(0, "metadata[payee]") == "ada");
  CHECK(stripe.admin.transfers_to(ada, 0).value().at(1) == made);
  CHECK(stripe.sent(1, "transfer_group") == stripe.sent(0, "transfer_group"));
  CHECK(stripe.sent(2, "starting_after") == "tr_2");
}

TEST_CASE("only a definite refusal rejects a transfer") {
  const auto kind_after = [](StandIn::Answer answer) {
    return Scripted{{std::move(answer)}}.pay().error().kind;
  };
  CHECK(kind_after(fails(400, "invalid_request_error")) == Kind::rejected);
  CHECK(kind_after(fails(429, "invalid_request_error")) == Kind::throttled);
  for (const auto& answer : {fails(500, "api_error"), fails(400, "idempotency_error"),
                             fails(400, "invalid_request_error", "lock_timeout"),
                             fails(401, "invalid_request_error"), says(400, "<html>")})
    CHECK(kind_after(answer) == Kind::failed);
}

TEST_CASE("a transfer that is malformed or not the one requested is counted and not reported") {
  for (const Json& wrong :
       {Json{{"amount", 9'499}}, Json{{"amount", "9500"}}, Json{{"amount_reversed", 9'501}},
        Json{{"currency", "eur"}}, Json{{"destination", "acct_2"}}, Json{{"metadata", nullptr}},
        Json{{"livemode", true}}, Json{{"created", nullptr}}}) {
    CAPTURE(wrong.dump());
    Scripted stripe{{ok(transfer(wrong))}};
    CHECK(stripe.pay().error().kind == Kind::failed);
    CHECK(stripe.admin.anomalies() == 1);
  }
}

TEST_CASE("an account that converts its charges pays out at the rate of the last one") {
  const auto is_short = fails(400, "invalid_request_error", "balance_insufficient");
  const Json charged = movement(1'000, {{"object", "charge"}, {"id", "ch_1"}, {"currency", "usd"}});
  const auto converted =
      page(changed(charged, {{"currency", "eur"}, {"exchange_rate", 0.8}}), true);
  SUBCASE("and the transfer counts in the shop's currency") {
    Json made = transfer({{"amount", 7'600}, {"currency", "eur"}});
    made["metadata"].update({{"converted_from", "usd"}, {"amount_minor", "9500"}});
    Scripted stripe{{is_short, converted, ok(made)}};
    CHECK(stripe.pay().value().amount == Money{9'500});
    CHECK(stripe.sent(1, "created[lte]") == "1");
    CHECK(stripe.sent(2, "amount") == "7600");
    CHECK(stripe.sent(2, "currency") == "eur");
    CHECK(stripe.server.asked().at(2).idempotency_key != stripe.server.asked()[0].idempotency_key);
  }
  SUBCASE("unless it does not convert") {
    const auto failure = Scripted{{is_short, page(charged, false)}}.pay().error();
    CHECK(failure.kind == Kind::rejected);
    CHECK(failure.why.contains("too low"));
  }
  SUBCASE("without the rate nothing is decided, because an earlier attempt may have paid") {
    CHECK(Scripted{{is_short, fails(500, "api_error")}}.pay().error().kind == Kind::failed);
  }
}

TEST_CASE("reversing the units for a part of a converted transfer reverses at least that part") {
  const Money whole{1'999};
  for (const std::int64_t amount : {13, 1'599, 1'999, 300'001})
    for (Money part; part <= whole; ++part.minor) {
      TransferUnits units{amount, 0};
      units.reversed = units.units_for(part, whole);
      REQUIRE(units.reversed_of(whole) >= part);
      --units.reversed;
      REQUIRE((part == Money{} || units.reversed_of(whole) < part));
    }
}

TEST_CASE("the reversal of a payout is made only if the transfer does not show it yet") {
  PayoutStep reversal{.id = PayoutId::mint(1'000, 1, 2), .amount = Money{500}};
  reversal.reverses = Transfer{"tr_1", step.id, PaymentMode::test, Money{9'500}};
  const Json made{{"object", "transfer_reversal"},
                  {"id", "trr_1"},
                  {"amount", 500},
                  {"currency", "usd"},
                  {"transfer", "tr_1"}};
  Scripted stripe{{ok(transfer()), ok(made), ok(transfer({{"amount_reversed", 500}}))}};
  for (int i = 0; i < 2; ++i)
    CHECK(stripe.admin.reverse_transfer(reversal).value().reversed == Money{500});
  CHECK(stripe.server.asked().size() == 3);
}

TEST_CASE("an account also requests card payments if transfers need them") {
  Scripted stripe{
      {fails(400, "invalid_request_error", "capability_not_available_without_other_capability"),
       ok({{"id", "acct_1"}})}};
  CHECK(stripe.admin.create_account({ada, "", "jp"}).value() == "acct_1");
  const auto asked = stripe.server.asked();
  CHECK(asked.at(0).body.find("card_payments") == std::string::npos);
  CHECK(asked.at(1).body.contains("card_payments"));
  CHECK(asked.at(0).idempotency_key != asked.at(1).idempotency_key);
}

TEST_CASE("a balance transaction counts for the account and the charge of its source") {
  const Json refund{{"object", "refund"}, {"id", "re_1"},    {"charge", "ch_1"},
                    {"currency", "usd"},  {"amount", 1'000}, {"status", "pending"}};
  const auto refunded = change_in(movement(-1'000, refund));
  CHECK(refunded.account == LedgerAccount::refunds);
  CHECK(refunded.charge == "ch_1");
  CHECK(refunded.amount == Money{-1'000});
  CHECK(refunded.is_pending);

  const Json in_euros{{"currency", "eur"}, {"exchange_rate", 0.8}};
  const auto converted = change_in(changed(movement(-800, refund), in_euros));
  CHECK(converted.amount == Money{-1'000});
  CHECK(converted.rate == doctest::Approx(0.8));
  CHECK_FALSE(change_in(changed(movement(-800, transfer()), in_euros)).amount.has_value());

  const Json reversal{{"object", "transfer_reversal"}, {"id", "trr_1"}, {"transfer", "tr_1"}};
  CHECK(change_in(movement(500, reversal)).source == "tr_1");
  CHECK(change_in(movement(500, transfer())).transfer.value().payout.value().payee == ada);
  CHECK(change_in(changed(movement(-200, nullptr), {{"reporting_category", "fee"}})).cost == 200);
  CHECK(change_in(movement(-200, {{"object", "payout"}, {"id", "po_1"}})).cost == 0);
}

TEST_CASE("a malformed balance transaction fails its page, and a key may lack the permission") {
  Scripted stripe{{page(changed(movement(1, nullptr), {{"fee", "30"}}), false),
                   fails(403, "invalid_request_error")}};
  CHECK_FALSE(stripe.admin.list_balance(0, "").has_value());
  CHECK(stripe.admin.anomalies() == 1);
  CHECK_FALSE(stripe.admin.list_balance(0, "").value().is_readable);
}

TEST_CASE("a payee's transfers are read for a hundred pages at most") {
  std::vector<StandIn::Answer> pages;
  pages.reserve(101);
  for (int i = 0; i <= 100; ++i)
    pages.push_back(page(transfer({{"id", "tr_" + std::to_string(i)}}), true));
  Scripted stripe{std::move(pages)};
  CHECK_FALSE(stripe.admin.transfers_to(ada, 0).has_value());
  CHECK(stripe.server.asked().size() == 100);
}

}  // namespace stripe_payouts_test
