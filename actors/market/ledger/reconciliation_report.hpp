// What a reconciliation is asked to compare, and what it finds.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/sales/payment.hpp"
#include "base/currency.hpp"

namespace usher {

struct PaymentDifference {
  std::string_view kind;  // static storage; docs/openapi.yaml lists them
  std::optional<OrderId> order;
  PaymentId payment;  // or the id of a payout
  std::string gateway_id;
  std::string detail;
  bool repaired = false;  // the journal has since recorded the gateway's state

  [[nodiscard]] bool is_in(const std::vector<PaymentDifference>& all) const {
    return std::any_of(all.begin(), all.end(), [this](const PaymentDifference& other) {
      return kind == other.kind && payment == other.payment && gateway_id == other.gateway_id;
    });
  }
};
using PaymentDifferences = std::vector<PaymentDifference>;

struct ReconciliationScope {
  // Money in flight may be behind the gateway for this long, and the two clocks may differ by it.
  static constexpr DurationMs grace_ms = 10 * 60'000;

  Currency currency = usd;
  PaymentMode mode = PaymentMode::live;  // payments of other modes are not in this account
  // What the journal recorded in this period must be among the gateway's records.
  TimeMs since = 0;
  TimeMs until = 0;

  [[nodiscard]] bool contains(TimeMs at) const { return at >= since && at <= until; }
  [[nodiscard]] bool is_recent(TimeMs at) const { return until - at < grace_ms; }
  [[nodiscard]] std::string text(Money amount) const {
    const bool is_negative = amount < Money{};
    return (is_negative ? "-" : "") +
           to_decimal(is_negative ? Money{-amount.minor} : amount, currency) + " " +
           std::string{currency.code};
  }
  [[nodiscard]] std::string both(Money gateway, Money journal) const {
    return text(gateway) + " at the gateway and " + text(journal) + " in the journal";
  }
};

// Who started a run decides what it does with the payments that a restore has lost.
enum class RunStarter : std::uint8_t {
  schedule,               // nothing
  shop_operator,          // it adopts them, but refunds or cancels no real payment
  operator_of_only_copy,  // who confirms that the original shop is stopped: it recovers them all
};

struct ReconciliationStatus {
  enum class State { idle, running, done, failed };
  State state = State::idle;
  std::size_t gateway_objects = 0;  // read so far
  std::size_t gateway_payments = 0;
  std::size_t orders = 0;
  PaymentDifferences differences;
  std::string error;
  bool compared_balances = false;  // the gateway showed its balance transactions
  bool restore_pending = false;    // refunds and payouts still wait for a reconciliation
  // Lost payments that only RunStarter::operator_of_only_copy may refund or cancel.
  std::size_t awaiting_confirmation = 0;
};

}  // namespace usher
