#include <algorithm>
#include <array>
#include <chrono>
#include <format>
#include <map>
#include <mutex>
#include <optional>
#include <string_view>
#include <thread>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/payments/gateway_admin.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "base/clock.hpp"

namespace usher {
namespace {

constexpr std::array<std::string_view, 6> good_tokens = {
    "tok_visa", "tok_visa_debit", "tok_mastercard", "tok_amex", "tok_discover", "tok_jcb"};

constexpr std::string_view challenge_card = "tok_threeDSecure2Required";
constexpr std::string_view declined_challenge_card = "tok_threeDSecureRequiredChargeDeclined";
constexpr std::string_view pending_refund_card = "tok_pendingRefund";
constexpr std::string_view failing_refund_card = "tok_refundFail";
constexpr std::string_view open_dispute_card = "tok_createDispute";
constexpr std::string_view lost_dispute_card = "tok_lostDispute";
constexpr std::string_view later_dispute_card = "tok_laterDispute";

// The token that stands for the same card as this token or payment method.
std::string sandbox_card(std::string_view token) {
  constexpr std::string_view prefix = "pm_card_";
  if (!token.starts_with(prefix)) return std::string{token};
  return "tok_" + std::string{token.substr(prefix.size())};
}
bool needs_challenge(std::string_view card) {
  return card == challenge_card || card == declined_challenge_card;
}
bool delays_refunds(std::string_view card) {
  return card == pending_refund_card || card == failing_refund_card;
}

bool is_disputed_card(std::string_view card) {
  return card == open_dispute_card || card == lost_dispute_card || card == later_dispute_card;
}

// One flag for each recent payment. Any thread.
class PaymentFlags {
 public:
  // False if the payment has a flag already, which is kept.
  bool add(const PaymentId& payment, bool flag) {
    constexpr std::size_t remembered_max = 10'000;
    const std::lock_guard lock{mutex_};
    if (flags_.contains(payment)) return false;
    if (flags_.size() >= remembered_max) flags_.erase(flags_.begin());  // ids sort by time
    return flags_.emplace(payment, flag).second;
  }
  std::optional<bool> find(const PaymentId& payment) const {
    const std::lock_guard lock{mutex_};
    const auto found = flags_.find(payment);
    if (found == flags_.end()) return std::nullopt;
    return found->second;
  }

 private:
  mutable std::mutex mutex_;
  std::map<PaymentId, bool> flags_;
};

class SandboxAdmin final : public GatewayAdmin {
 public:
  AdminResult<std::string> create_account(const NewSeller& seller) override {
    return std::format("acct_sandbox_{}", slot_of_text(seller.user.text));
  }
  AdminResult<bool> is_account_ready(const std::string&) override { return true; }
  AdminResult<std::string> onboarding_link(const std::string&,
                                           const std::string& return_url) override {
    return return_url;
  }
  AdminResult<GatewayPage> list(GatewayRecord::Kind, TimeMs, const std::string&) override {
    return std::unexpected{AdminFailure{"the sandbox gateway keeps no records to compare with"}};
  }
  AdminResult<Transfer> create_transfer(const UserId&, const std::string&,
                                        const PayoutStep& step) override {
    return Transfer{"tr_" + step.id.hex(), step.id, step.mode,
                    step.amount,           {},      WallClock{}.now_ms()};
  }
  AdminResult<Transfer> reverse_transfer(const PayoutStep& step) override {
    Transfer transfer = step.reverses.value();
    transfer.reversed.minor += step.amount.minor;
    return transfer;
  }
  AdminResult<std::vector<Transfer>> transfers_to(const UserId&, TimeMs) override { return {}; }
  AdminResult<std::string> dashboard_link(const std::string&) override {
    return std::unexpected{
        AdminFailure{"the sandbox has no dashboard", AdminFailure::Kind::rejected}};
  }
};

bool pays(std::string_view card) {
  return std::ranges::contains(good_tokens, card) || card == "tok_slow" || card == "tok_unknown" ||
         delays_refunds(card) || is_disputed_card(card);
}

struct Refusing {
  std::string_view token;
  std::string_view reason;
  std::string_view code;
};
constexpr std::array<Refusing, 7> bad_tokens = {{
    {"tok_chargeDeclined", "Your card was declined.", decline::card_declined},
    {"tok_chargeDeclinedInsufficientFunds", "Your card has insufficient funds.",
     decline::insufficient_funds},
    {"tok_chargeDeclinedExpiredCard", "Your card has expired.", decline::expired_card},
    {"tok_chargeDeclinedIncorrectCvc", "Your card's security code is incorrect.",
     decline::incorrect_cvc},
    {"tok_chargeDeclinedProcessingError", "An error occurred while processing your card.",
     decline::processing_error},
    {"tok_chargeDeclinedFraudulent", "Your card was declined.", decline::card_declined},
    {"tok_authenticationRequired", failed_challenge_words, decline::authentication_required},
}};

// Replies follow from the card and the order's own state, so they survive restarts and failovers.
class SandboxGateway final : public PaymentGateway, public SandboxControls {
 public:
  explicit SandboxGateway(SandboxOptions options) : options_(options) {}

  AmountLimits limits() const override { return {}; }
  PaymentMode mode() const override { return PaymentMode::sandbox; }
  GatewayAdmin* admin() override { return &admin_; }
  SandboxControls* sandbox() override { return this; }

  GatewayReply perform(const Order::GatewayCall& request) override {
    switch (request.endpoint) {
      case GatewayEndpoint::create_intent:
        return intent(request, Status::unconfirmed);
      case GatewayEndpoint::confirm_intent:
        return confirm(request);
      case GatewayEndpoint::retrieve_intent:
        return retrieve(request);
      case GatewayEndpoint::cancel_intent:
        return intent(request, retrieve(request).status == Status::succeeded ? Status::succeeded
                                                                             : Status::cancelled);
      case GatewayEndpoint::create_refund:
      case GatewayEndpoint::list_refunds:
        return refunds(request);
      case GatewayEndpoint::list_disputes:
        return disputes(request);
      case GatewayEndpoint::reverse_transfer:
        return ReversalReport{request.amount};
      case GatewayEndpoint::charges:
        return stored_charge(request);
      default:
        return Misconfigured{"an order cannot call this endpoint"};
    }
  }

  bool answers_at_once(const Order::GatewayCall& request) const override {
    if (request.endpoint != GatewayEndpoint::confirm_intent) return true;
    const auto card = sandbox_card(request.payment.token);
    return card != "tok_slow" && card != "tok_hang" && card != "tok_unknown";
  }

  void answer_challenge(const PaymentId& payment, bool passed) override {
    challenges_.add(payment, passed);
  }
  bool causes_dispute(std::string_view token) const override {
    const auto card = sandbox_card(token);
    return card == open_dispute_card || card == lost_dispute_card;
  }

 private:
  using Status = IntentReport::Status;

  static IntentReport intent(const Order::GatewayCall& request, Status status) {
    IntentReport report{"pi_" + request.payment.id.hex(), status, request.amount};
    if (status == Status::requires_action) report.client_secret = report.id + "_secret_sandbox";
    if (status == Status::succeeded) report.charge = "ch_" + request.payment.id.hex();
    return report;
  }
  static IntentReport declined(const Order::GatewayCall& request, std::string_view reason,
                               std::string_view code) {
    auto report = intent(request, Status::declined);
    report.reason = reason;
    report.code = code;
    return report;
  }

  GatewayReply confirm(const Order::GatewayCall& request) {
    const auto card = sandbox_card(request.payment.token);
    if (needs_challenge(card)) return intent(request, Status::requires_action);
    if (card == "tok_slow") pause(options_.slow_ms);
    if (card == "tok_hang" || (card == "tok_unknown" && attempted_.add(request.payment.id, true))) {
      pause(options_.unknown_ms);
      return Unknown{"the sandbox gave no answer"};
    }
    return outcome_of(request, card);
  }

  static IntentReport outcome_of(const Order::GatewayCall& request, std::string_view card) {
    for (const auto& bad : bad_tokens)
      if (card == bad.token) return declined(request, bad.reason, bad.code);
    if (pays(card)) return intent(request, Status::succeeded);
    return declined(request, "No such token.", decline::card_unusable);
  }

  static GatewayReport stored_charge(const Order::GatewayCall& request) {
    if (request.payment.token == "tok_hang") return IntentReport{};
    const IntentReport found = outcome_of(request, request.payment.token);
    if (found.status == Status::declined) return RefusalReport{found.reason, found.code};
    return found;
  }

  IntentReport retrieve(const Order::GatewayCall& request) const {
    const Order::Payment& payment = request.payment;
    if (payment.intent.phase == Intent::Phase::closed)
      return intent(request, payment.has_charge() ? Status::succeeded : Status::cancelled);
    if (payment.intent.phase == Intent::Phase::cancelling)
      return declined(request, payment.intent.reason, payment.intent.code);
    if (payment.intent.phase != Intent::Phase::challenged)
      return intent(request, Status::unconfirmed);
    const auto passed = challenges_.find(payment.id);
    if (!passed) return intent(request, Status::requires_action);
    if (!*passed)
      return declined(request, failed_challenge_words, decline::authentication_required);
    if (sandbox_card(payment.token) == declined_challenge_card)
      return declined(request, "Your card was declined.", decline::card_declined);
    return intent(request, Status::succeeded);
  }

  RefundsReport refunds(const Order::GatewayCall& request) const {
    const auto card = sandbox_card(request.payment.token);
    const bool creates = request.endpoint == GatewayEndpoint::create_refund;
    RefundsReport all;
    for (const Refund& known : request.payment.refunds) {
      if (creates ? known.id != request.refund : known.reference.empty()) continue;
      RefundReport report{"re_" + known.id.hex(), known.id, Refund::Status::succeeded,
                          known.amount};
      if (delays_refunds(card) && (creates || WallClock{}.now_ms() < known.at + options_.slow_ms)) {
        report.status = Refund::Status::pending;
      } else if (card == failing_refund_card && known.id == request.payment.refunds.front().id) {
        report.status = Refund::Status::failed;
        report.failure = "expired_or_canceled_card";
      }
      all.refunds.push_back(std::move(report));
    }
    return all;
  }

  DisputesReport disputes(const Order::GatewayCall& request) const {
    const auto card = sandbox_card(request.payment.token);
    if (!is_disputed_card(card)) return {};
    const bool is_lost = card != open_dispute_card;
    return {{Dispute{"du_" + request.payment.id.hex(),
                     is_lost ? Dispute::Status::lost : Dispute::Status::open, request.amount,
                     "fraudulent"}}};
  }

  static void pause(DurationMs ms) { std::this_thread::sleep_for(std::chrono::milliseconds(ms)); }

  SandboxOptions options_;
  SandboxAdmin admin_;
  PaymentFlags attempted_;
  PaymentFlags challenges_;  // true: passed
};

}  // namespace

std::unique_ptr<PaymentGateway> make_sandbox_gateway(SandboxOptions options) {
  return std::make_unique<SandboxGateway>(options);
}

}  // namespace usher
