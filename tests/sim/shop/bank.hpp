// The model gateway with money in it. It keeps the balance of every party, pays payees out, and
// refuses or postpones what a balance does not cover. Its rules are those of Stripe Connect.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "actors/market/payments/gateway_admin.hpp"
#include "tests/sim/payments/model_gateway.hpp"

namespace usher::sim::shop {

using Cents = std::int64_t;

[[nodiscard]] inline std::string account_of(const UserId& payee) { return "acct_" + payee.text; }

class Bank final : public ModelGateway, public GatewayAdmin {
 public:
  Bank(test::Dice& dice, std::function<TimeMs()> now) : ModelGateway(dice), now_(std::move(now)) {}

  // ---- what the shop calls
  GatewayReply perform(const Order::GatewayCall& call) override;
  GatewayAdmin* admin() override { return this; }
  AdminResult<std::string> create_account(const NewSeller& seller) override;
  AdminResult<bool> is_account_ready(const std::string&) override { return true; }
  AdminResult<std::string> onboarding_link(const std::string&, const std::string&) override;
  AdminResult<std::string> dashboard_link(const std::string&) override;
  AdminResult<GatewayPage> list(GatewayRecord::Kind kind, TimeMs, const std::string&) override;
  AdminResult<Transfer> create_transfer(const UserId& payee, const std::string& account,
                                        const PayoutStep& step) override;
  AdminResult<Transfer> reverse_transfer(const PayoutStep& step) override;
  AdminResult<std::vector<Transfer>> transfers_to(const UserId& payee, TimeMs since) override;

  // ---- what others do
  void refund_in_dashboard(const PaymentId& payment, Money amount) override;
  void fail_refund(const PaymentId& payment, std::size_t index);
  void open_dispute(const PaymentId& payment, Money amount, Dispute::Status status);
  void decide_dispute(const PaymentId& payment, Dispute::Status status);  // the latest one
  void appeal_dispute(const PaymentId& payment);
  void pay_out(const UserId& payee);  // moves the balance to the payee's bank, out of reach
  void pay_back(const UserId& payee);
  void forget_refusals() { refused_keys_.clear(); }  // as Stripe does after a day
  void top_up(Cents amount);                         // the shop's own money
  void withdraw_balance() { top_up(-std::max<Cents>(shop_, 0)); }

  bool loses_payout_replies = false;

  // ---- balances
  [[nodiscard]] Cents shop_balance() const { return shop_ - topped_up_; }
  [[nodiscard]] Cents received_by(const UserId& payee) const;      // with what was paid out
  [[nodiscard]] Cents paid_with_card(const OrderId& order) const;  // less what came back
  [[nodiscard]] bool lacks_funds() const { return shop_ < 0 || !unfunded_.empty(); }
  [[nodiscard]] bool has_undecided_refund(const PaymentId& payment) const;

  // ---- what happened
  std::map<PaymentId, TimeMs> captured_at;
  std::set<RefundId> asked_refunds;
  std::vector<GatewayPayout> payouts;
  std::function<void(const std::string&)> count = [](const std::string&) {};
  // Called after the money has moved.
  std::function<void(const Entry&)> on_refund = [](const Entry&) {};
  std::function<void(const UserId&, const PayoutId&)> on_transfer = [](auto&, auto&) {};

 private:
  struct PayeeAccount {
    Cents balance = 0;
    Cents paid_out = 0;
  };
  struct Metadata {
    PaymentOrigin origin;
    TimeMs created_at = 0;
  };
  using RefundAt = std::pair<PaymentId, std::size_t>;

  GatewayReport execute(const Order::GatewayCall& call) override;
  void on_captured(const PaymentId& payment) override;
  // Runs a call that moves no money, and keeps what it writes into the metadata.
  GatewayReport execute_with_metadata(const Order::GatewayCall& call);
  void add_records(const Entry& entry, std::vector<GatewayRecord>& records) const;
  GatewayReport create_refund(Entry& entry, const Order::GatewayCall& call);
  void send_refund(const RefundAt& at, bool may_bounce);
  void set_refund_status(const RefundAt& at, Refund::Status status);
  bool reverse_up_to(Entry& entry, Money total);
  void return_to_card(const Entry& entry, Cents amount);
  // Runs `work` once for each step, and then answers as the first time.
  AdminResult<Transfer> take_step(const PayoutId& step,
                                  const std::function<AdminResult<Transfer>()>& work);

  std::function<TimeMs()> now_;
  Cents shop_ = 0;
  Cents topped_up_ = 0;
  bool is_performing_ = false;  // otherwise a call is a late one
  std::map<std::string, PayeeAccount> accounts_;
  std::map<OrderId, Cents> cards_;
  std::map<PaymentId, Metadata> metadata_;
  std::vector<RefundAt> unfunded_;
  std::set<RefundAt> undecided_;
  std::set<std::string> refused_keys_;
  std::map<PayoutId, AdminResult<Transfer>> steps_;
};

}  // namespace usher::sim::shop
