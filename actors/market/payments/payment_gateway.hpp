// The payment gateway as the orders see it. Two implementations: the sandbox (embedded default)
// and Stripe. Calls that block are made by the gateway's worker pool.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "actors/market/domain/money.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "base/currency.hpp"

namespace usher {

// No answer, or one that says neither yes nor no: money may have been taken, so the same request,
// with the same key, is made again until the outcome is definite (P3).
struct Unknown {
  std::string why;             // for the log; names no secret
  bool misconfigured = false;  // see below; an earlier attempt may have been carried out
};
// The gateway refuses us, not the card (a wrong key, a currency that the account does not have):
// nothing was charged, and nothing will be before an operator mends it.
struct Misconfigured {
  std::string why;  // for the log; names no secret
};

inline constexpr std::string_view failed_challenge_words =
    "Your bank could not confirm this payment (3-D Secure). Nothing was charged.";

struct Throttled {};  // 429: the call was not executed and keeps its place in the queue
// A reply that is malformed, has an unknown status, or names another currency, order or payment.
// It changes no order.
struct Anomaly {
  std::string why;  // for the log; names no secret
};
using GatewayReply = std::variant<GatewayReport, Throttled, Anomaly, Misconfigured, Unknown>;

// Calls a second, for the whole cluster; 0: no limit.
struct GatewayRates {
  std::int64_t per_endpoint = 0;
  std::int64_t total = 0;
};

// Which amounts can be charged, in the currency's smallest unit.
struct AmountLimits {
  Money min{1};
  std::optional<Money> max;
  std::int64_t step = 1;  // every amount is a multiple of it
  bool operator==(const AmountLimits&) const = default;
};

class GatewayAdmin;  // gateway_admin.hpp

// What a bank would do, which the sandbox leaves to its caller. Does not block.
class SandboxControls {
 public:
  virtual ~SandboxControls() = default;
  // The next retrieve_intent on this node reports the result. The first answer counts.
  virtual void answer_challenge(const PaymentId& payment, bool passed) = 0;
  [[nodiscard]] virtual bool causes_dispute(std::string_view token) const = 0;
};

class PaymentGateway {
 public:
  virtual ~PaymentGateway() = default;

  // These three do not block.
  [[nodiscard]] virtual AmountLimits limits() const = 0;
  [[nodiscard]] virtual PaymentMode mode() const { return PaymentMode::unrecorded; }
  [[nodiscard]] virtual GatewayRates rates() const { return {}; }

  // One attempt, without retries or pauses. Writes are idempotent by endpoint and payment id; a
  // refund by its id, and a reversal by payment id and amount.
  //   create_intent     IntentReport or RefusalReport; must not confirm
  //   confirm_intent    IntentReport (a decline too) or RefusalReport
  //   retrieve_intent   IntentReport
  //   cancel_intent     IntentReport, also if the intent turns out to have succeeded
  //   create_refund     RefundsReport with that refund, or RefusalReport
  //   list_refunds      RefundsReport with all refunds of the charge (`payment.detail`), and with
  //                     its other refunds if the order could go on to send money
  //   note_other_refunds  RefundsReport with `amount` as its other refunds, after noting that
  //   list_disputes     DisputesReport, likewise
  //   reverse_transfer  ReversalReport, after reversing what is missing to reach `amount`;
  //                     RefusalReport if the payee lacks the money
  //   charges           of a stored charge: a succeeded IntentReport without an id, RefusalReport,
  //                     or an empty IntentReport if it was not found
  // Any thread; blocks until answered or timed out.
  [[nodiscard]] virtual GatewayReply perform(const Order::GatewayCall& call) = 0;

  // Whether perform() returns without waiting for anything, so that the call needs no worker.
  [[nodiscard]] virtual bool answers_at_once(const Order::GatewayCall&) const { return false; }

  // Null if this gateway has none.
  [[nodiscard]] virtual GatewayAdmin* admin() { return nullptr; }
  [[nodiscard]] virtual SandboxControls* sandbox() { return nullptr; }
};

// The sandbox: what happens is decided by the token. Confirming twice under one payment gives the
// same charge, also after a restart: the charge's name follows from the payment's.
//   tok_visa, tok_mastercard, ...           captured
//   tok_chargeDeclined, ...InsufficientFunds, ...ExpiredCard   refused
//   tok_authenticationRequired              refused: 3-D Secure has failed
//   tok_slow                                captured, after `slow_ms`
//   tok_unknown                             no answer the first time, captured when asked again
//   tok_hang                                never a definite answer
//   tok_threeDSecure2Required               captured after a challenge
//   tok_threeDSecureRequiredChargeDeclined  refused after a challenge
//   tok_pendingRefund, tok_refundFail       a refund is pending for `slow_ms`; the first one fails
//   tok_createDispute, tok_lostDispute      captured, then disputed
//   tok_laterDispute                        captured, and charged back when its disputes are read
// Each also works as a payment method, with pm_card_ in place of tok_.
// Any other token is refused. It takes any amount.
struct SandboxOptions {
  DurationMs slow_ms = 3'000;
  DurationMs unknown_ms = 1'000;  // how long tok_unknown and tok_hang keep the caller waiting
};
[[nodiscard]] std::unique_ptr<PaymentGateway> make_sandbox_gateway(SandboxOptions options);

struct StripeOptions {
  std::string base_url = "https://api.stripe.com";
  std::string secret_key;  // from the environment; never logged
  Currency currency = usd;
  DurationMs timeout_ms = 10'000;  // of one call, from the look-up of the name to its last byte
  std::string ca_file;             // empty: the system's certificates
  std::vector<std::string> methods = {"card"};  // that a confirmation token may use
  std::string public_url = {};  // where a bank sends the buyer back to; empty: as the token says
  GatewayRates rates;
};
[[nodiscard]] PaymentMode stripe_mode(std::string_view secret_key);
// Stripe over HTTPS, certificates verified.
[[nodiscard]] std::unique_ptr<PaymentGateway> make_stripe_gateway(StripeOptions options);

// From Stripe's Payment Element. It may stand for a wallet or a bank as well as for a card.
[[nodiscard]] inline bool is_confirmation_token(std::string_view token) {
  return token.starts_with("ctoken_");
}
// A card token becomes a payment method before an intent is confirmed with it.
[[nodiscard]] inline bool is_card_token(std::string_view token) {
  return !token.starts_with("pm_") && !is_confirmation_token(token);
}

}  // namespace usher
