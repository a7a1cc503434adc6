// Everything that comes from Stripe: a signature header, an event, an object or a list. No input
// crashes or passes as signed, and what is accepted has the fields that an order relies on.
#include <cstdlib>

#include "actors/market/payments/stripe_objects.hpp"
#include "actors/market/payments/stripe_webhook.hpp"
#include "tests/fuzz/target.hpp"

namespace stripe_fuzz {

namespace {

using namespace usher;

void demand(bool holds) {
  if (!holds) std::abort();
}

void check_object(const stripe::Json& object) {
  using Kind = GatewayRecord::Kind;
  if (const auto intent = stripe::parse_intent(object, usd)) {
    demand((intent->status == IntentReport::Status::succeeded) != intent->charge.empty());
    demand((intent->status == IntentReport::Status::requires_action) !=
           intent->client_secret.empty());
  }
  for (const Kind kind :
       {Kind::intent, Kind::charge, Kind::refund, Kind::dispute, Kind::transfer}) {
    const auto record = stripe::parse_record(kind, object, usd);
    demand(!record.anomaly.empty() ||
           (stripe::is_charge_id(record.id) && record.amount.minor >= 0));
  }
  if (const auto payout = stripe::parse_payout(object, usd))
    demand(payout->transfer.reversed <= payout->transfer.amount && !payout->payee.text.empty());
  if (const auto change = stripe::parse_balance_change(object, usd))
    demand(stripe::is_charge_id(change->id) && change->at > 0 && change->rate >= 0);
  if (stripe::next_cursor(object, "")) demand(object.at("data").is_array());
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view input{reinterpret_cast<const char*>(data), size};
  demand(!stripe::verify_signature(input, input, {"whsec_fuzz"}, 1'000, 300'000));
  if (const auto hint = stripe::parse_event(input))
    demand(hint->reference.empty() || stripe::is_charge_id(hint->reference));
  check_object(stripe::parsed(input));
  return 0;
}

const usher::fuzz::Target registration{"stripe", test_one_input};

}  // namespace stripe_fuzz
