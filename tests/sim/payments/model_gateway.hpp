// A model of a payment provider with intents, and its ledger. Single-threaded and seeded.
// The token decides a confirmation: pm_declined, pm_challenge, pm_processing; any other succeeds.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "tests/support/dice.hpp"

namespace usher::sim {

class ModelGateway : public PaymentGateway {
 public:
  struct Entry {
    OrderId order;
    PaymentId payment;
    IntentReport intent;
    PaymentTerms terms;
    std::optional<IntentReport> confirmation = {};  // replayed under its idempotency key
    std::vector<RefundReport> refunds = {};
    std::vector<Dispute> disputes = {};
    bool is_under_appeal = false;  // the latest dispute, which is lost
    Money reversed = {};           // of the transfer to terms.destination

    [[nodiscard]] bool is_final() const;
    [[nodiscard]] std::int64_t kept() const;  // captured minus returned
  };
  struct Webhook {
    std::string reference;
    SyncTopic topic;
  };

  explicit ModelGateway(test::Dice& dice) : dice_(dice) {}

  AmountLimits limits() const override { return {}; }
  PaymentMode mode() const override { return current_mode; }
  GatewayRates rates() const override { return rate_limits; }
  GatewayReply perform(const Order::GatewayCall& call) override;

  // What a browser with the client secret can do, even after a failed challenge.
  void finish_challenge(const PaymentId& payment, bool passes);
  virtual void refund_in_dashboard(const PaymentId& payment, Money amount);
  // Runs one of the things that the provider finishes on its own; false if there is none.
  bool finish_something();
  [[nodiscard]] std::size_t unfinished() const { return unfinished_.size(); }

  // ---- settings
  PaymentMode current_mode = PaymentMode::live;
  GatewayRates rate_limits;
  std::function<DurationMs()> steady_ms;  // required with rate limits
  std::size_t faults_one_in = 0;          // 0: none
  // Replaces a call; `execute` performs the real one.
  using Execute = std::function<GatewayReply(const Order::GatewayCall&)>;
  std::function<GatewayReply(Order::GatewayCall, const Execute& execute)> intercept;

  // ---- what happened
  std::map<PaymentId, Entry> ledger;
  std::vector<Webhook> webhooks;  // not delivered yet
  std::vector<PaymentId> confirmed;
  std::size_t calls = 0;
  std::size_t throttled = 0;

 protected:
  enum class Fault { none, throttled, reply_lost, late, request_lost, repeated };

  Fault draw_fault();
  void finish_later(std::function<void()> action) { unfinished_.push_back(std::move(action)); }
  virtual GatewayReport execute(const Order::GatewayCall& call);
  virtual void on_captured(const PaymentId& /*payment*/) {}
  RefundReport& add_refund(Entry& entry, RefundId id, Money amount);

  test::Dice& dice_;

 private:
  bool admits(GatewayEndpoint endpoint);
  GatewayReply execute_with_faults(const Order::GatewayCall& call);
  IntentReport confirm(Entry& entry, const Order::Payment& payment);
  GatewayReport create_refund(Entry& entry, const Order::GatewayCall& call);
  void set_status(Entry& entry, IntentReport::Status status);

  std::vector<std::function<void()>> unfinished_;
  std::map<GatewayEndpoint, std::deque<DurationMs>> last_second_;
};

}  // namespace usher::sim
