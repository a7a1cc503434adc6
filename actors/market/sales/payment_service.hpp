// The market's payment operations other than OrderService::pay. Its tasks behave as in market.hpp.
// While a cluster still has nodes of an older version, writes fail with Failure::unavailable.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct RefundRequest {
  RefundId id;                    // a repeat with the same id never makes a second refund
  std::optional<UserId> seller;   // who asks; nullopt: the operator
  std::vector<TicketId> tickets;  // empty: all that are not refunded yet
  bool relist = false;
  bool by_holder = false;            // set by give_back, which has checked who asks
  std::optional<Money> amount = {};  // for `tickets`; if none is named, the tickets stay valid
  std::optional<std::string> void_reason = {};  // voids the tickets without a refund
  UserId member = {};                           // set by refund_order, for the box office's report
  bool only_relists = false;  // puts void tickets back on sale, and refunds nothing
};

struct PaymentLocation {
  OrderId order;
  PaymentId payment;
};

// How the shop pays its sellers.
struct PayoutRules {
  bool pays_out = false;
  std::int64_t fee_basis_points = 0;
  DurationMs delay_ms = 0;
};

class PaymentService {
 public:
  virtual ~PaymentService() = default;

  [[nodiscard]] virtual PayoutRules payout_rules() const { return {}; }

  // Answers when the gateway has, or shortly after the deadline with the refund still `requested`.
  // If the tickets are refunded already it succeeds, and the order has no refund with this id.
  // Rejections: not_found, not_owner, order_not_paid, ticket_not_in_order, payment_disputed,
  // too_many_refunds, refund_too_large, resale_in_progress. Routes use refund_order
  // (actors/market/ledger/books.hpp).
  virtual Task<Seen<Order>> refund(OrderId order, RefundRequest request, TimeMs deadline) = 0;

  // Reads the current state from the gateway and answers when its effect is durable. Makes no call
  // if nothing can change. Rejections: not_found; payment_mismatch if the reply is an anomaly.
  virtual Task<Seen<Order>> sync(PaymentLocation payment, SyncTopic topic, TimeMs deadline) = 0;

  // By intent id, charge id or payment id (hex); otherwise not_found. Finds only payments with
  // recorded terms. It asks every shard, unless `likely_order` has the payment.
  virtual Task<PaymentLocation> locate(std::string reference, std::optional<OrderId> likely_order,
                                       TimeMs deadline) = 0;

  // A seller's paid orders, refunded ones included, newest ticket first. `page.limit` counts the
  // tickets examined, so a page may have any number of rows.
  virtual Task<Page<OrderRow>> sales_of(UserId seller, PageRequest page) = 0;
  virtual Task<Page<OrderRow>> all_orders(PageRequest page) = 0;

  // For the gateway's current mode; not_found if there is none.
  virtual Task<PayoutAccount> payout_account(UserId seller, TimeMs deadline) = 0;
  // Answers with the account that is kept, which is the first one recorded.
  virtual Task<PayoutAccount> record_payout_account(UserId seller, std::string account, bool ready,
                                                    TimeMs deadline) = 0;

  // Runs a blocking gateway call on a worker when the rate limit allows. `work` returns false if it
  // was throttled, and is then run again. It is not started after the deadline. It must own what
  // it uses.
  virtual Task<> run_paced(GatewayEndpoint endpoint, std::function<bool()> work,
                           TimeMs deadline) = 0;
};

}  // namespace usher
