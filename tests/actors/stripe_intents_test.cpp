// The requests of the PaymentIntents gateway, and what it makes of Stripe's replies.
#include <doctest/doctest.h>

#include "actors/market/payments/stripe_metadata.hpp"
#include "actors/market/payments/stripe_objects.hpp"
#include "tests/actors/stripe_stand_in.hpp"

namespace stripe_intents_test {

using namespace usher;
using namespace usher::testing::scripted_stripe;
using stripe::Json;
using Endpoint = GatewayEndpoint;
using Status = IntentReport::Status;

namespace {

const OrderId order_id = OrderId::mint(1'000, 1, 1);
const PaymentId payment_id = PaymentId::mint(1'000, 1, 2);
const RefundId refund_id = RefundId::mint(1'000, 1, 3);

Order::GatewayCall call_to(Endpoint endpoint) {
  Order::GatewayCall request{endpoint, {}, Money{2'000}, "Concert", refund_id, order_id};
  request.payment.id = payment_id;
  request.payment.token = "pm_1";
  request.payment.detail = "ch_1";
  request.payment.intent.id = "pi_1";
  request.payment.terms = {PaymentMode::test, true, 0, "acct_1", Money{100}};
  request.payment.refunds = {{.id = refund_id, .reverses_transfer = true}};
  return request;
}

Json object(const char* type, const char* id, const char* status) {
  return {
      {"object", type},
      {"id", id},
      {"status", status},
      {"amount", 2'000},
      {"currency", "usd"},
      {"charge", "ch_1"},
      {"metadata",
       {{"order", order_id.hex()}, {"payment", payment_id.hex()}, {"refund", refund_id.hex()}}}};
}
Json with(Json json, const char* name, Json value) {
  json[name] = std::move(value);
  return json;
}
Json intent(const char* status) {
  Json json = object("payment_intent", "pi_1", status);
  json.update(
      {{"amount_received", 2'000}, {"latest_charge", "ch_1"}, {"client_secret", "pi_1_secret"}});
  return json;
}
StandIn::Answer ok(const Json& body) { return says(200, body.dump()); }
StandIn::Answer fails(int status, const char* type, const char* code, const Json& state = {}) {
  return says(status,
              Json{{"error", {{"type", type}, {"code", code}, {"payment_intent", state}}}}.dump());
}

struct Outcome {
  GatewayReply reply;
  std::vector<Asked> asked;

  template <class Report>
  Report report() const {
    return std::get<Report>(std::get<GatewayReport>(reply));
  }
  template <class Reply>
  bool is() const {
    return std::holds_alternative<Reply>(reply);
  }
  std::string sent(const char* name) const {
    const auto found = asked.back().form.find(name);
    return found == asked.back().form.end() ? "(absent)" : found->second;
  }
  // The metadata of the last request, as Stripe would give it back.
  Json metadata() const {
    Json all = Json::object();
    constexpr std::string_view prefix = "metadata[";
    for (const auto& [name, value] : asked.back().form)
      if (name.starts_with(prefix))
        all[name.substr(prefix.size(), name.size() - prefix.size() - 1)] = value;
    return all;
  }
};
Outcome perform(const Order::GatewayCall& request, std::vector<StandIn::Answer> answers) {
  const StandIn server{std::move(answers)};
  auto reply = make_stripe_gateway(options_for(server.address()))->perform(request);
  return {std::move(reply), server.asked()};
}
Outcome perform(Endpoint endpoint, StandIn::Answer answer) {
  return perform(call_to(endpoint), {std::move(answer)});
}

}  // namespace

TEST_CASE("a new intent names its order, ticket, seller and fee, and is not confirmed") {
  const auto made = perform(Endpoint::create_intent, ok(intent("requires_payment_method")));
  CHECK(made.report<IntentReport>().status == Status::unconfirmed);
  CHECK(made.asked.at(0).version == "2026-12-16.endive");
  CHECK(made.asked.at(0).idempotency_key == "usher-intent-" + payment_id.hex());
  CHECK(made.sent("description") == "Concert (order " + order_id.hex() + ")");
  CHECK(made.sent("transfer_data[destination]") == "acct_1");
  CHECK(made.sent("application_fee_amount") == "100");
  CHECK(made.sent("confirm") == "(absent)");
}

TEST_CASE("a held payment is a plain charge that carries what a restore needs") {
  auto request = call_to(Endpoint::create_intent);
  request.buyer = {"bob"};
  const auto answer = ok(intent("requires_payment_method"));
  CHECK(perform(request, {answer}).metadata().size() == 3);  // without books, as in release 0.3.0
  request.payment.terms.destination.clear();
  request.payment.books = Books{.payee = {"ada"}, .hold = PayoutHold{5'000}};
  const auto made = perform(request, {answer});
  CHECK(made.sent("transfer_data[destination]") == "(absent)");
  CHECK(made.sent("application_fee_amount") == "(absent)");
  const auto origin = stripe::read_origin({{"metadata", made.metadata()}}, usd);
  CHECK(origin.order == order_id);
  CHECK(origin.buyer == request.buyer);
  CHECK(origin.title == "Concert");
  CHECK(origin.fee == Money{100});
  CHECK(origin.books == *request.payment.books);
}

TEST_CASE("a stored 500 on creating an intent leads to a second key, and then to a decline") {
  const auto request = call_to(Endpoint::create_intent);
  const auto made =
      perform(request, {fails(500, "api_error", ""), ok(intent("requires_payment_method"))});
  CHECK(made.report<IntentReport>().id == "pi_1");
  CHECK(made.asked.at(0).idempotency_key != made.asked.at(1).idempotency_key);
  CHECK(perform(request, {fails(500, "api_error", "")}).report<RefusalReport>().code ==
        "payment_unavailable");
  CHECK(perform(request, {says(502, "Bad gateway")}).is<Unknown>());
}

TEST_CASE("calls share a connection, and nothing of one request carries over to the next") {
  const StandIn server{{ok(intent("processing"))}};
  auto options = options_for(server.address());
  const auto gateway = make_stripe_gateway(options);
  for (const auto endpoint : {Endpoint::confirm_intent, Endpoint::retrieve_intent})
    CHECK(std::holds_alternative<GatewayReport>(gateway->perform(call_to(endpoint))));
  const auto asked = server.asked();
  CHECK(asked.at(0).client_port == asked.at(1).client_port);
  CHECK(asked.at(1).idempotency_key.empty());
  CHECK(asked.at(1).body.empty());
}

TEST_CASE("a long title is cut between characters to fit Stripe's metadata") {
  auto request = call_to(Endpoint::create_intent);
  request.title = std::string(499, 'a') + "\u6625";
  CHECK(perform(request, {ok(intent("requires_payment_method"))}).sent("metadata[ticket]") ==
        std::string(499, 'a'));
}

TEST_CASE("a card token becomes a payment method before the intent is confirmed") {
  auto request = call_to(Endpoint::confirm_intent);
  request.payment.token = "tok_visa";
  const auto confirmed =
      perform(request, {says(200, R"({"id":"pm_9"})"), ok(intent("requires_action"))});
  CHECK(confirmed.sent("payment_method") == "pm_9");
  CHECK(confirmed.asked.at(0).idempotency_key != confirmed.asked.at(1).idempotency_key);
  CHECK(confirmed.report<IntentReport>().client_secret == "pi_1_secret");
}

TEST_CASE("an unexpected-state error reveals the success behind it") {
  const char* const code = "payment_intent_unexpected_state";
  for (const auto endpoint : {Endpoint::confirm_intent, Endpoint::cancel_intent}) {
    const auto told =
        perform(endpoint, fails(400, "invalid_request_error", code, intent("succeeded")));
    CHECK(told.report<IntentReport>().charge == "ch_1");
    const auto fetched = perform(
        call_to(endpoint), {fails(400, "invalid_request_error", code), ok(intent("succeeded"))});
    CHECK(fetched.report<IntentReport>().status == Status::succeeded);
  }
}

TEST_CASE("only a definite refusal declines a confirmation") {
  const auto confirm = [](StandIn::Answer answer) {
    return perform(Endpoint::confirm_intent, std::move(answer));
  };
  CHECK(confirm(fails(402, "card_error", "expired_card")).report<RefusalReport>().code ==
        "expired_card");
  CHECK(confirm(fails(400, "invalid_request_error", "")).report<RefusalReport>().code ==
        "card_unusable");
  CHECK(confirm(fails(404, "invalid_request_error", "")).is<Misconfigured>());
  CHECK(confirm(fails(500, "api_error", "")).is<Unknown>());
  CHECK(confirm(fails(409, "invalid_request_error", "idempotency_key_in_use")).is<Unknown>());
  CHECK(confirm(fails(400, "idempotency_error", "")).is<Unknown>());
  CHECK(confirm(fails(429, "invalid_request_error", "lock_timeout")).is<Throttled>());
  CHECK(confirm(fails(401, "invalid_request_error", "")).is<Misconfigured>());
}

TEST_CASE("an intent that is malformed or not this payment's is an anomaly") {
  const Json paid = intent("succeeded");
  for (const Json& wrong :
       {intent("levitating"), with(paid, "currency", "eur"), with(paid, "amount_received", 1'999),
        with(paid, "amount", "2000"), with(paid, "metadata", nullptr),
        with(paid, "latest_charge", nullptr), with(paid, "object", "charge"), Json::array()})
    CHECK_MESSAGE(perform(Endpoint::retrieve_intent, ok(wrong)).is<Anomaly>(), wrong.dump());
}

TEST_CASE("a refund takes back the transfer and returns the fee") {
  const Json refund = object("refund", "re_1", "pending");
  const auto made = perform(Endpoint::create_refund, ok(refund));
  CHECK(made.sent("reverse_transfer") == "true");
  CHECK(made.sent("refund_application_fee") == "true");
  CHECK(made.report<RefundsReport>().refunds.at(0).status == Refund::Status::pending);
  CHECK(perform(Endpoint::create_refund, ok(with(refund, "charge", "ch_2"))).is<Anomaly>());
  CHECK(perform(Endpoint::create_refund, fails(400, "invalid_request_error", "charge_disputed"))
            .report<RefusalReport>()
            .reason == "charge_disputed");
}

TEST_CASE("a refund carries its purpose, unless its key was used before the books were opened") {
  auto request = call_to(Endpoint::create_refund);
  request.payment.books = Books{};
  request.purpose = {.relist = true, .attempt = 2, .kept = Money{200}};
  for (std::size_t line = 0; line < Order::tickets_max; ++line)
    request.purpose.lines.push_back(line);
  const Json refund = object("refund", "re_1", "succeeded");
  const auto made = perform(request, {ok(refund)});
  CHECK(made.sent("metadata[lines]").size() <= 500);
  const auto read = stripe::parse_refund(with(refund, "metadata", made.metadata()), usd);
  CHECK(read.value().purpose.value() == request.purpose);
  CHECK_FALSE(stripe::read_purpose({{"metadata", {{"attempt", "0"}, {"lines", "1,x"}}}}));

  const auto repeated = perform(request, {fails(400, "idempotency_error", ""), ok(refund)});
  CHECK(repeated.is<GatewayReport>());
  CHECK(repeated.metadata().size() == 3);
  CHECK(repeated.asked.at(0).idempotency_key == repeated.asked.at(1).idempotency_key);
}

TEST_CASE("a dispute has its deadline, and a prevented one is lost only if money has left") {
  const Json open =
      with(object("dispute", "du_1", "needs_response"), "evidence_details", {{"due_by", 7}});
  CHECK(stripe::parse_dispute(open, usd).value().answer_by.value() == 7'000);
  const Json prevented = object("dispute", "du_1", "prevented");
  const auto status_after = [&](std::initializer_list<int> amounts) {
    Json movements = Json::array();
    for (const int amount : amounts) movements.push_back({{"amount", amount}});
    return stripe::parse_dispute(with(prevented, "balance_transactions", movements), usd)->status;
  };
  CHECK(status_after({-2'000}) == Dispute::Status::lost);
  CHECK(status_after({-2'000, 2'000}) == Dispute::Status::won);
  CHECK(status_after({}) == Dispute::Status::won);
  CHECK_FALSE(stripe::parse_dispute(prevented, usd).has_value());
}

TEST_CASE("disputes are listed across pages, and an unknown status is an anomaly") {
  const auto page = [](const char* id, const char* status, bool has_more) {
    return ok({{"data", Json::array({object("dispute", id, status)})}, {"has_more", has_more}});
  };
  const auto listed =
      perform(call_to(Endpoint::list_disputes),
              {page("du_2", "lost", true), page("du_1", "warning_under_review", false)});
  CHECK(listed.sent("starting_after") == "du_2");
  CHECK(listed.report<DisputesReport>().disputes.at(0).status == Dispute::Status::inquiry);
  CHECK(listed.report<DisputesReport>().disputes.at(1).status == Dispute::Status::lost);
  CHECK(perform(Endpoint::list_disputes, page("du_1", "new", false)).is<Anomaly>());
  CHECK(perform(Endpoint::list_disputes, page("du_1", "lost", true)).is<Anomaly>());  // endless
}

TEST_CASE("a reversal takes only what is not reversed yet") {
  const auto reverse_after = [](int reversed) {
    return perform(call_to(Endpoint::reverse_transfer),
                   {says(200, R"({"id":"ch_1","transfer":"tr_1"})"),
                    ok(with(object("transfer", "tr_1", ""), "amount_reversed", reversed)),
                    ok(with(object("transfer_reversal", "trr_1", ""), "amount", 1'500))});
  };
  const auto rest = reverse_after(500);
  CHECK(rest.sent("amount") == "1500");
  CHECK(rest.report<ReversalReport>().reversed == Money{2'000});
  CHECK(reverse_after(2'000).asked.size() == 2);
}

TEST_CASE("a refused reversal is reported, and its next try has a new key") {
  auto request = call_to(Endpoint::reverse_transfer);
  const auto reverse = [&](StandIn::Answer last) {
    return perform(
        request, {says(200, R"({"id":"ch_1","transfer":"tr_1"})"),
                  ok(with(object("transfer", "tr_1", ""), "amount_reversed", 0)), std::move(last)});
  };
  const auto refusal = fails(400, "invalid_request_error", "balance_insufficient");
  const auto first = reverse(refusal);
  CHECK(first.report<RefusalReport>().reason == "balance_insufficient");
  CHECK(first.asked.back().idempotency_key == "usher-reversal-" + payment_id.hex() + "-0");
  CHECK(reverse(fails(500, "api_error", "")).is<Unknown>());
  request.payment.books = Books{.refused_reversals = 1};
  CHECK(reverse(refusal).asked.back().idempotency_key != first.asked.back().idempotency_key);
}

TEST_CASE("a transfer in the settlement currency is reversed in proportion") {
  auto request = call_to(Endpoint::reverse_transfer);
  request.amount = Money{1'000};
  Json transfer = object("transfer", "tr_1", "");
  transfer.update({{"currency", "eur"},
                   {"amount", 1'600},
                   {"amount_reversed", 200},
                   {"source_transaction", "ch_1"}});
  const auto reversed =
      perform(request, {ok(with(object("charge", "ch_1", ""), "transfer", "tr_1")), ok(transfer),
                        ok(with(object("transfer_reversal", "trr_1", ""), "amount", 600))});
  CHECK(reversed.sent("amount") == "600");
  CHECK(reversed.report<ReversalReport>().reversed == Money{1'000});
}

TEST_CASE("a seller's account is created under one key, and only a web link is passed on") {
  const StandIn server{{says(200, R"({"id":"acct_1","url":"javascript:1"})")}};
  const auto gateway = make_stripe_gateway(options_for(server.address()));
  for (const char* user : {"ada", "ada", "bob"})
    CHECK(gateway->admin()->create_account({{user}, "a@example.com", "de"}).value() == "acct_1");
  const auto asked = server.asked();
  CHECK(Json::parse(asked[0].body).at("identity").at("country") == "de");
  CHECK(asked[0].idempotency_key == asked[1].idempotency_key);
  CHECK(asked[0].idempotency_key != asked[2].idempotency_key);
  CHECK_FALSE(gateway->admin()->is_account_ready("acct_1").has_value());
  CHECK_FALSE(gateway->admin()->onboarding_link("acct_1", "https://shop.example").has_value());
}

TEST_CASE("Stripe-Should-Retry keeps a refusal undecided") {
  const auto advised = [](int status, const char* advice) -> StandIn::Answer {
    return [=](httplib::Response& response) {
      fails(status, "invalid_request_error", "")(response);
      response.set_header("stripe-should-retry", advice);
    };
  };
  for (const auto endpoint : {Endpoint::confirm_intent, Endpoint::create_refund}) {
    CHECK(perform(endpoint, advised(400, "true")).is<Unknown>());
    CHECK(perform(endpoint, advised(400, "false")).is<GatewayReport>());
    CHECK(perform(endpoint, advised(500, "false")).is<Unknown>());
  }
}

TEST_CASE("an error about the card or the amount ends the payment with its code") {
  struct Case {
    int status;
    const char *type, *code, *decline;
  };
  for (const Case& each :
       {Case{402, "card_error", "expired_card", "expired_card"},
        {402, "card_error", "lost_card", "card_declined"},
        {402, "card_error", "authentication_required", "authentication_required"},
        {400, "card_error", "incorrect_number", "incorrect_number"},
        {400, "invalid_request_error", "amount_too_small", "amount_too_small"},
        {400, "invalid_request_error", "amount_too_large", "amount_too_large"},
        {400, "invalid_request_error", "postal_code_invalid", "card_unusable"},
        {400, "invalid_request_error", "token_already_used", "card_unusable"}})
    for (const auto endpoint : {Endpoint::create_intent, Endpoint::confirm_intent}) {
      CAPTURE(each.code);
      const auto outcome = perform(endpoint, fails(each.status, each.type, each.code));
      CHECK(outcome.report<RefusalReport>().code == each.decline);
    }
}

TEST_CASE("a message of Stripe's that is unfit to show is replaced") {
  const auto shown = [](const Json& message) {
    const Json body{{"error", {{"type", "card_error"}, {"message", message}}}};
    return perform(Endpoint::confirm_intent, says(402, body.dump())).report<RefusalReport>().reason;
  };
  CHECK(shown("Your card has expired.") == "Your card has expired.");
  for (const Json& unfit : {Json(7), Json("  "), Json::parse(R"("Pay \u202eyadot")")})
    CHECK(shown(unfit) == "Your card was declined.");
}

}  // namespace stripe_intents_test
