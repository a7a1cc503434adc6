// The operator's view of the ledger as JSON: its balances, its lists and its entries.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/core/money_rows.hpp"
#include "actors/market/ledger/totals/ledger_lines.hpp"
#include "actors/market/ledger/totals/month_totals.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

struct LedgerOverview {
  PaymentMode mode = PaymentMode::live;  // of new payments
  std::vector<MonthTotals> months = {};  // of the whole shop
  std::optional<TimeMs> restored_at = {};
  std::size_t unopened_orders = 0;
  // The next two are added up from the list of debts, of which only a part may have been read.
  std::map<PaymentMode, Money> advanced = {};
  std::size_t orders_under_review = 0;
  bool is_truncated = false;
  // In `mode`: what payees were paid for sales that a restore has lost, which no order owes.
  std::map<UserId, Money> overpaid = {};
  std::map<UserId, std::string> gateway_accounts = {};  // of those
  std::string time_zone = "UTC";                        // of the months

  [[nodiscard]] Money overpaid_in(PaymentMode wanted) const;
  void add_debts(const Order::State& order);
  [[nodiscard]] LedgerSums sums_in(PaymentMode wanted) const;
};

// How long the gateway lets the shop hold a payee's money.
struct HoldingLimit {
  DurationMs limit_ms = 0;

  // Whether five sixths of the limit have passed since a payment.
  [[nodiscard]] bool is_near(TimeMs paid_at, TimeMs now) const {
    return now - paid_at >= limit_ms - limit_ms / 6;
  }
  // Whether it is near, and the order's proceeds will not be released in time.
  [[nodiscard]] bool threatens(const Order::State& order, TimeMs now) const;
};

// live, test or sandbox.
[[nodiscard]] std::string_view mode_name(PaymentMode mode);

[[nodiscard]] std::string overview_json(const LedgerOverview& overview, const Currency& currency);
// One object for each debt, dispute or held payment of these orders.
[[nodiscard]] std::string money_list_json(MoneyList list, const std::vector<OrderRow>& orders,
                                          HoldingLimit limit, TimeMs now, const Currency& currency);
void write_ledger_line(JsonWriter& json, const LedgerLine& line, const Currency& currency);

}  // namespace usher::http
