// What the shop adds to the settings and figures of the runtime.
#pragma once

#include <functional>

#include "actors/market/core/shop_rules.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher {

struct AccountKey;
class RunningTotals;
class StockCache;
struct UsesToCheck;

// The defaults are the settings' (config/config.hpp), which a test compares.
struct MarketOptions : RuntimeOptions {
  DurationMs settle_retry_ms_min = 1'000;  // as reminder_retry_ms_*, for asking the gateway again
  DurationMs settle_retry_ms_max = 60'000;
  DurationMs hold_ms_max = 0;  // bounds reservations after the clock is set back; 0: no bound
  std::size_t password_workers = 1;
  std::size_t password_queue_max = 10'000;   // jobs: past it overloaded
  DurationMs password_wait_ms_max = 15'000;  // likewise, at once
  std::size_t gateway_workers = 32;
  std::size_t gateway_queue_max = 100'000;  // of each queue (call_scheduler.hpp)
  std::size_t payments_awaited_max =
      2'048;  // by OrderService::pay; further ones are answered at once
  // A payment without progress for so long holds its order only until the deadline.
  DurationMs let_go_after_ms = 2 * 60'000;
  DurationMs challenge_ms = 10 * 60'000;        // the least time for a 3-D Secure challenge
  bool payouts = false;                         // pay sellers through their payout accounts
  std::int64_t fee_basis_points = 0;            // the platform's fee when `payouts` is set
  DurationMs payout_delay_ms = 3 * 86'400'000;  // after the show, or after a standalone sale
  std::size_t search_rows_max = 100'000;        // rows that one search scans without the index
  std::size_t search_index_bytes_max = 256 << 20;
  std::size_t inventory_bytes_max = 256 << 20;  // of all idle allocators together
  ShopRules rules;
  bool operator==(const MarketOptions&) const = default;
};

struct MarketGauges : Gauges {
  std::atomic<std::uint64_t> gateway_asked{0};
  std::atomic<std::uint64_t> gateway_unknown{0};        // answers that say neither yes nor no
  std::atomic<std::uint64_t> gateway_misconfigured{0};  // the gateway refuses us, not the card
  std::atomic<std::uint64_t> gateway_throttled{0};      // calls refused by the rate limit
  std::atomic<std::uint64_t> gateway_anomalies{0};  // replies that are malformed or do not match
  std::atomic<std::int64_t> gateway_asking{0};      // payments that are being asked about now
  std::atomic<std::uint64_t> payments_limited{0};   // refused by the decline limits
  std::atomic<std::int64_t> password_queue{0};
  std::atomic<std::uint64_t> search_index_bytes{0};
  std::atomic<std::uint64_t> search_scans{0};  // searches that the index could not answer
  std::atomic<std::int64_t> gateway_queue{0};
  std::atomic<std::uint64_t> inventory_bytes{0};
  StockCache* stocks = nullptr;     // for the allocators; set before the node starts
  RunningTotals* totals = nullptr;  // likewise
  std::function<void(const AccountKey&)> check_closing;                  // likewise, for accounts
  std::function<void(const OrderId&, const UserId&)> check_holder;       // for orders
  std::function<void(const OrderId&)> tell_parts, follow_baskets;        // likewise
  std::function<void(const ProductionId&)> update_dates;                 // for productions
  std::function<void(const VoucherId&, const UsesToCheck&)> check_uses;  // and for vouchers
};

}  // namespace usher
