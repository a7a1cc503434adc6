// Compares orders with the gateway's records and with the money that moved there. Pure:
// reconciliation_run.hpp does the reading.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/ledger/reconciliation_balance.hpp"
#include "actors/market/ledger/reconciliation_report.hpp"
#include "actors/market/payments/gateway_admin.hpp"

namespace usher {

// A paid charge or a payable intent that names a payment which the journal does not have.
struct UnknownPayment {
  GatewayRecord record;
  TimeMs started_at = 0;   // when its intent was created
  Money kept = {};         // of a charge: what is neither refunded nor charged back
  bool is_undone = false;  // refunds or disputes took all of it, even if the money came back
  // Set by whoever has looked them up in the journal.
  bool has_order = false;
  bool is_order_open = false;  // so adopting the payment refunds nothing
  bool has_buyer = false;
  bool has_payee = false;

  std::vector<Dispute> disputes = {};  // those that are open or lost
};

// One of Usher's own transfers, and what it did to the balance.
struct ListedPayout {
  GatewayPayout payout;
  std::optional<Money> moved = {};  // unknown if the transfer is older than the history
};

class GatewayLedger {
 public:
  using Records = std::vector<const GatewayRecord*>;

  explicit GatewayLedger(const ReconciliationScope& scope) : scope_(scope) {}

  void add(GatewayRecord record);
  // From then on balances are compared too. The history must reach back as far as the charges.
  void begin_history() { history_.emplace(); }
  void add(BalanceChange change);

  [[nodiscard]] const ReconciliationScope& scope() const { return scope_; }
  [[nodiscard]] const std::optional<BalanceHistory>& history() const { return history_; }
  [[nodiscard]] std::size_t payment_count() const { return by_payment_.size(); }

  [[nodiscard]] PaymentDifferences compare(const OrderId& id, const Order::State& order);

  // These five speak of the whole journal, once every order has been compared.
  [[nodiscard]] std::vector<UnknownPayment> unknown_records() const;  // oldest first
  // The differences that belong to no order.
  [[nodiscard]] PaymentDifferences unknown_payments() const;
  [[nodiscard]] bool is_payee_of_an_order(const UserId& user) const {
    return payees_.contains(user);
  }
  // Everybody who was paid at the gateway, or whom an order may pay.
  [[nodiscard]] std::map<UserId, std::vector<ListedPayout>> payouts_by_payee() const;
  // `payees` are those of this shop.
  [[nodiscard]] std::vector<Treasury::DayCosts> costs_by_day(const std::set<UserId>& payees,
                                                             const std::string& zone);

  // The intents and charges that name the payment, or that it names.
  [[nodiscard]] Records of_payment(const Order::Payment& payment) const;
  // Refunds, disputes and transfers.
  [[nodiscard]] Records of_charge(const std::string& charge) const;
  [[nodiscard]] const GatewayRecord* transfer_of(const std::string& charge) const;
  [[nodiscard]] const GatewayRecord* find(const std::string& id) const;
  [[nodiscard]] Money kept_of(const GatewayRecord& charge) const;

 private:
  void note_payout(const GatewayPayout& payout);
  void note_payment(const Order::Payment& payment);

  ReconciliationScope scope_;
  std::map<std::string, GatewayRecord> records_;
  std::map<PaymentId, std::vector<std::string>> by_payment_;
  std::map<std::string, std::vector<std::string>> by_charge_;
  std::map<std::string, GatewayPayout> payouts_;
  std::optional<BalanceHistory> history_;
  std::set<PaymentId> compared_;
  std::set<UserId> payees_;
};

}  // namespace usher
