// The Stripe gateway. The deprecated charges API is here; the other calls are in stripe_calls.cpp
// and stripe_admin.cpp.
#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/payments/stripe_admin.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_answers.hpp"
#include "actors/market/payments/stripe_calls.hpp"
#include "actors/market/payments/stripe_client.hpp"

namespace usher {
namespace stripe {
namespace {

// Charges are looked for from a little before the payment began (two clocks are compared) to when
// no attempt can have been carried out any more.
constexpr std::int64_t clocks_differ_s = 600;
constexpr std::int64_t tried_s = 26 * 3'600;
constexpr int first_error_status = 400;  // errors pass: the gateway is busy, or down
constexpr std::size_t unfinished_scans_max = 10'000;
constexpr const char* list_page_charges = "100";

bool allows_retry(const HttpResult& answer) {
  return !answer || answer->should_retry.value_or(true);
}

class StripeGateway final : public PaymentGateway {
 public:
  explicit StripeGateway(StripeOptions options) : options_(std::move(options)) {}

  AmountLimits limits() const override { return stripe_limits(options_.currency); }

  DurationMs rest_ms() const override { return client_.rest_ms(); }
  PaymentMode mode() const override { return stripe_mode(options_.secret_key); }
  GatewayRates rates() const override { return options_.rates; }
  // The charges API takes no payment method, and the page may come from a node that has switched.
  bool uses_intent(std::string_view token) const override {
    return options_.uses_intents || needs_intent(token);
  }
  GatewayAdmin* admin() override { return admin_.get(); }

  GatewayReply perform(const Order::GatewayCall& request) override {
    return perform_call(client_, request);
  }

  ChargeOutcome charge(const Order::ChargeCard& charge) override {
    // Listed before prices were checked, or under another gateway: rounding would charge something
    // else than the price.
    if (charge.amount.minor % limits().step != 0)
      return Order::Refused{"This price cannot be charged exactly. Nothing was charged.",
                            std::string{decline::payment_unavailable}};
    auto asked = asked_for(charge);
    const Form form{{"amount", std::to_string(asked.amount)},
                    {"currency", std::string{options_.currency.code}},
                    {"source", charge.token},
                    {"metadata[payment]", charge.payment.hex()}};
    ChargeOutcome outcome = Unknown{};
    for_each_attempt([&] {
      const auto answer = client_.post("/v1/charges", "usher-charge-" + charge.payment.hex(), form,
                                       ApiVersion::account_default);
      outcome = answer ? read_charge(*answer, asked)
                       : ChargeOutcome{Unknown{"no answer: " + answer.error().why}};
      auto* unknown = std::get_if<Unknown>(&outcome);
      if (unknown) unknown->is_answer = answer && answer->status < first_error_status;
      // Too many requests: refused at the door. Everything else unclear may have been carried out.
      const bool turned_away =
          answer ? answer->status == throttled_status : !answer.error().was_sent;
      if (unknown && !turned_away) asked.may_be_charged = true;
      return unknown && !unknown->key_is_spent && !unknown->misconfigured && allows_retry(answer);
    });
    return outcome;
  }

  LookUpOutcome look_up(const Order::ChargeCard& charge) override {
    const auto asked = asked_for(charge);
    const auto found = client_.get(
        "/v1/charges/search", {{"query", "metadata[\"payment\"]:\"" + charge.payment.hex() + "\""},
                               {"limit", list_page_charges}});
    if (!found) return Unknown{"no answer: " + found.error().why};
    // Not every account can search. Then its charges of the time are looked through.
    const bool can_search = found->status != 400 && found->status != 404;
    if (!can_search) return look_through(charge, asked);
    auto page = read_charges(*found, asked);
    if (std::holds_alternative<NothingKnown>(page.outcome) && page.has_more)
      return Unknown{"the gateway's search found too many charges"};
    return std::move(page.outcome);
  }

  RefundOutcome refund(const Order::GiveBack& refund) override {
    const AskedRefund asked{refund.charge, stripe_amount(refund.amount, options_.currency),
                            options_.currency.code};
    const Form form{{"charge", asked.charge}, {"amount", std::to_string(asked.amount)}};
    RefundOutcome outcome = Unknown{};
    for_each_attempt([&] {
      const auto answer = client_.post("/v1/refunds", "usher-refund-" + refund.payment.hex(), form,
                                       ApiVersion::account_default);
      outcome = answer ? read_refund(*answer, asked)
                       : RefundOutcome{Unknown{"no answer: " + answer.error().why}};
      const auto* unknown = std::get_if<Unknown>(&outcome);
      return unknown && !unknown->misconfigured && allows_retry(answer);
    });
    return outcome;
  }

 private:
  AskedCharge asked_for(const Order::ChargeCard& charge) const {
    return {charge.payment, stripe_amount(charge.amount, options_.currency), options_.currency.code,
            charge.again};
  }

  // The list is newest first and can be of any length. A scan that fails or runs out of time
  // continues from its cursor at the next look-up.
  LookUpOutcome look_through(const Order::ChargeCard& charge, const AskedCharge& asked) {
    const auto began_s = charge.started_at / 1'000;
    const auto until = Steady::now() + std::chrono::milliseconds{options_.timeout_ms};
    std::string cursor = take_cursor(charge.payment);
    const auto interrupted = [&](Unknown why) {
      keep_cursor(charge.payment, cursor);
      return why;
    };
    do {
      Form query{{"created[gte]", std::to_string(began_s - clocks_differ_s)},
                 {"created[lte]", std::to_string(began_s + tried_s)},
                 {"limit", list_page_charges}};
      if (!cursor.empty()) query.emplace_back("starting_after", cursor);
      const auto answer = client_.get("/v1/charges", query);
      if (!answer) return interrupted({"no answer: " + answer.error().why});
      auto page = read_charges(*answer, asked);
      if (const auto* unknown = std::get_if<Unknown>(&page.outcome)) return interrupted(*unknown);
      if (!std::holds_alternative<NothingKnown>(page.outcome) || !page.has_more)
        return std::move(page.outcome);
      if (page.last_id.empty() || page.last_id == cursor)
        return Unknown{"the gateway's list of charges does not advance"};
      cursor = page.last_id;
    } while (Steady::now() < until);
    return interrupted({"the scan of the gateway's charges continues at the next look-up"});
  }

  std::string take_cursor(const PaymentId& payment) {
    const std::lock_guard lock{mutex_};
    const auto kept = cursors_.extract(payment);
    return kept ? kept.mapped() : std::string{};
  }
  void keep_cursor(const PaymentId& payment, const std::string& cursor) {
    const std::lock_guard lock{mutex_};
    if (cursors_.size() >= unfinished_scans_max) cursors_.erase(cursors_.begin());
    cursors_[payment] = cursor;
  }

  // At most attempts_max times, with growing pauses, for as long as `attempt` wants another one.
  template <class Attempt>
  void for_each_attempt(Attempt attempt) const {
    DurationMs pause_ms = options_.backoff_ms;
    for (int nth = 1; attempt() && nth < options_.attempts_max && rest_ms() == 0; ++nth) {
      std::this_thread::sleep_for(std::chrono::milliseconds(pause_ms));
      pause_ms *= 2;
    }
  }

  using Steady = std::chrono::steady_clock;
  const StripeOptions options_;
  Client client_{options_};
  const std::unique_ptr<GatewayAdmin> admin_ = make_admin(client_);
  std::mutex mutex_;  // guards cursors_
  std::map<PaymentId, std::string> cursors_;
};

}  // namespace
}  // namespace stripe

PaymentMode stripe_mode(std::string_view secret_key) {
  const bool is_test = secret_key.starts_with("sk_test_") || secret_key.starts_with("rk_test_");
  return is_test ? PaymentMode::test : PaymentMode::live;
}

std::unique_ptr<PaymentGateway> make_stripe_gateway(StripeOptions options) {
  return std::make_unique<stripe::StripeGateway>(std::move(options));
}

}  // namespace usher
