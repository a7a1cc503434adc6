// Compares orders with the gateway's records. Pure: reconciler.hpp does the reading.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/payments/gateway_admin.hpp"

namespace usher {

struct PaymentDifference {
  std::string_view kind;  // static storage; docs/openapi.yaml lists them
  std::optional<OrderId> order;
  PaymentId payment;
  std::string gateway_id;
  std::string detail;
  bool repaired = false;  // the journal has since recorded the gateway's state

  [[nodiscard]] bool is_same_as(const PaymentDifference& other) const {
    return kind == other.kind && payment == other.payment && gateway_id == other.gateway_id;
  }
};

struct ReconciliationScope {
  Currency currency = usd;
  PaymentMode mode = PaymentMode::live;  // payments of other modes are not in this account
  // What the journal recorded in this period must be among the gateway's records.
  TimeMs since = 0;
  TimeMs until = 0;
};

class GatewayLedger {
 public:
  using Records = std::vector<const GatewayRecord*>;

  explicit GatewayLedger(const ReconciliationScope& scope) : scope_(scope) {}

  void add(GatewayRecord record);
  [[nodiscard]] std::size_t payment_count() const { return by_payment_.size(); }

  [[nodiscard]] std::vector<PaymentDifference> compare(const OrderId& id,
                                                       const Order::State& order);
  // Charges and payable intents that name a payment which no compared order has.
  [[nodiscard]] std::vector<PaymentDifference> unknown_payments() const;

  // The intents and charges that name the payment, or that it names.
  [[nodiscard]] Records of_payment(const Order::Payment& payment) const;
  // Refunds, disputes and transfers.
  [[nodiscard]] Records of_charge(const std::string& charge) const;
  [[nodiscard]] const GatewayRecord* find(const std::string& id) const;
  [[nodiscard]] bool keeps_money(const GatewayRecord& charge) const;

 private:
  ReconciliationScope scope_;
  std::map<std::string, GatewayRecord> records_;
  std::map<PaymentId, std::vector<std::string>> by_payment_;
  std::map<std::string, std::vector<std::string>> by_charge_;
  std::set<PaymentId> compared_;
};

}  // namespace usher
