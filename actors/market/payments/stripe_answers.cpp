#include "actors/market/payments/stripe_answers.hpp"

#include <string_view>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/payments/stripe_json.hpp"

namespace usher::stripe {
namespace {

constexpr std::string_view too_small =
    "This price is below what our payment service can charge. Nothing was charged.";
constexpr std::string_view too_large =
    "This price is above what our payment service can charge. Nothing was charged.";

ChargeOutcome read_refusal(const HttpsAnswer& answer, const Json& body, const AskedCharge& asked) {
  const auto error = error_of(body).value_or(Error{});
  auto why = describe(answer, body);
  if (error.type == "idempotency_error" && error.code != "idempotency_key_in_use")
    return Unknown{std::move(why), /*key_is_spent=*/true};
  if (answer.should_retry.value_or(false) || is_passing(answer.status, error))
    return Unknown{std::move(why)};
  if (answer.status == 402 || error.type == "card_error") return declined(error);
  if (answer.status != 401 && answer.status != 403) {
    if (error.code == "amount_too_small")
      return Order::Refused{std::string{too_small}, std::string{decline::amount_too_small}};
    if (error.code == "amount_too_large")
      return Order::Refused{std::string{too_large}, std::string{decline::amount_too_large}};
    // It may be our own earlier attempt that has used it.
    if (error.code == "token_already_used" && asked.may_be_charged) return Unknown{std::move(why)};
    if (is_about_the_card(error))
      return Order::Refused{words(error.message, "The card could not be used."),
                            as_code(error.code, decline::card_unusable)};
  }
  if (asked.may_be_charged) return Unknown{std::move(why), false, /*misconfigured=*/true};
  return Misconfigured{std::move(why)};
}

// ---- charges

// Of this payment: as its metadata says, if that is shown.
bool is_of(const Json& charge, const PaymentId& payment) {
  const auto* metadata = member(charge, "metadata");
  return !metadata || (metadata->is_object() && is_absent_or(*metadata, "payment", payment.hex()));
}

bool is_what_was_asked(const Json& charge, const AskedCharge& asked) {
  const bool is_intent = text_at(charge, "object") == "payment_intent";
  return (is_intent || is_absent_or(charge, "object", "charge")) && is_of(charge, asked.payment) &&
         is_absent_or(charge, "amount", asked.amount) &&
         is_absent_or(charge, "currency", asked.currency);
}

// It waits for the buyer, who cannot be sent there: no money has moved, and none will.
std::optional<Order::Refused> stands_still(const Json& charge, std::string_view status) {
  if (is_true(charge, "paid") || is_true(charge, "captured")) return std::nullopt;
  if (status == "requires_action" || status == "requires_source_action" ||
      status == "requires_confirmation")
    return Order::Refused{std::string{needs_bank_words},
                          std::string{decline::authentication_required}};
  if (status == "requires_payment_method" || status == "requires_source" || status == "canceled")
    return Order::Refused{"Your card was declined.", std::string{decline::card_declined}};
  return std::nullopt;
}

// nullopt: it says neither yes nor no, or speaks of something else.
std::optional<std::variant<Order::Captured, Order::Refused>> outcome_of(const Json& charge,
                                                                        const AskedCharge& asked) {
  const auto id = text_at(charge, "id");
  const auto status = text_at(charge, "status");
  if (!is_absent(charge, "error") || !is_what_was_asked(charge, asked)) return std::nullopt;
  if (auto refused = stands_still(charge, status)) return *std::move(refused);
  if (!is_charge_id(id)) return std::nullopt;
  // Somebody has given it back by hand already.
  if (is_true(charge, "refunded"))
    return Order::Refused{"The payment was refunded.", std::string{decline::payment_refunded}};
  if (!is_false_or_absent(charge, "refunded")) return std::nullopt;
  if (status == "failed")
    return is_true(charge, "paid")
               ? std::nullopt  // it contradicts itself
               : std::optional{Order::Refused{
                     words(text_at(charge, "failure_message"), "Your card was declined."),
                     as_code(text_at(charge, "failure_code"), decline::card_declined)}};
  const bool paid = is_absent(charge, "paid") || is_true(charge, "paid");
  const bool captured = is_absent(charge, "captured") || is_true(charge, "captured");
  const bool succeeded = is_absent_or(charge, "status", "succeeded");
  if (!paid || !captured || !succeeded) return std::nullopt;
  return Order::Captured{id};
}

// Which of the charges on a page are of a payment; nullopt: who knows.
std::optional<bool> is_marked(const Json& charge, const PaymentId& payment) {
  if (!charge.is_object()) return std::nullopt;
  const auto* metadata = member(charge, "metadata");
  if (!metadata) return false;
  if (!metadata->is_object()) return std::nullopt;
  const auto* mark = member(*metadata, "payment");
  if (!mark) return false;
  if (!mark->is_string()) return std::nullopt;
  return mark->get<std::string>() == payment.hex();
}

}  // namespace

ChargeOutcome read_charge(const HttpsAnswer& answer, const AskedCharge& asked) {
  const auto body = parsed(answer.body);
  if (!is_success(answer.status)) return read_refusal(answer, body, asked);
  if (const auto outcome = outcome_of(body, asked))
    return std::visit([](const auto& known) -> ChargeOutcome { return known; }, *outcome);
  return Unknown{describe(answer, body)};
}

// "Nothing known" lets an order go on without this money, so it takes a page that is one all over.
ChargesPage read_charges(const HttpsAnswer& answer, const AskedCharge& asked) {
  const auto body = parsed(answer.body);
  const auto* data = member(body, "data");
  const bool has_more = is_true(body, "has_more");
  const bool is_page = is_success(answer.status) && data && data->is_array() &&
                       is_absent(body, "error") &&
                       (has_more || is_false_or_absent(body, "has_more"));
  if (!is_page) {
    const bool ours = answer.status == 401 || answer.status == 403;
    return {Unknown{describe(answer, body), false, ours}, {}, false};
  }
  ChargesPage page{NothingKnown{}, {}, has_more};
  for (const auto& charge : *data) {
    page.last_id = text_at(charge, "id");
    const auto is_ours = is_marked(charge, asked.payment);
    if (!is_ours) return {Unknown{describe(answer, charge)}, {}, false};
    if (!*is_ours) continue;
    const auto outcome = outcome_of(charge, asked);
    if (!outcome) return {Unknown{describe(answer, charge)}, {}, false};
    page.outcome = std::visit([](const auto& known) -> LookUpOutcome { return known; }, *outcome);
    if (std::holds_alternative<Order::Captured>(*outcome)) break;  // stronger than a failed try
  }
  return page;
}

// Of what was asked for, and of nothing else.
static bool is_that_refund(const Json& refund, const AskedRefund& asked) {
  return is_charge_id(text_at(refund, "id")) && is_absent(refund, "error") &&
         is_absent_or(refund, "object", "refund") && is_absent_or(refund, "charge", asked.charge) &&
         is_absent_or(refund, "amount", asked.amount) &&
         is_absent_or(refund, "currency", asked.currency);
}

RefundOutcome read_refund(const HttpsAnswer& answer, const AskedRefund& asked) {
  const auto body = parsed(answer.body);
  auto why = describe(answer, body);
  if (is_success(answer.status)) {
    const auto status = text_at(body, "status");
    if (!is_that_refund(body, asked)) return Unknown{std::move(why)};
    if (is_absent(body, "status") || status == "succeeded") return RefundDone{};
    if (status == "pending") return RefundDone{/*is_pending=*/true};
    if (status == "failed" || status == "canceled" || status == "requires_action")
      return RefundRefused{std::move(why)};
    return Unknown{std::move(why)};
  }
  const auto known = error_of(body);
  const auto error = known.value_or(Error{});
  if (error.code == "charge_already_refunded") return RefundDone{};
  if (answer.should_retry.value_or(false) || is_passing(answer.status, error))
    return Unknown{std::move(why)};
  // The account has no money now, or the key is wrong: an operator mends it, then it goes through.
  const bool ours = answer.status == 401 || answer.status == 403 || !known ||
                    error.type == "idempotency_error" || error.code == "balance_insufficient" ||
                    error.code == "insufficient_funds";
  if (ours) return Unknown{std::move(why), false, /*misconfigured=*/true};
  return RefundRefused{std::move(why)};
}

}  // namespace usher::stripe
