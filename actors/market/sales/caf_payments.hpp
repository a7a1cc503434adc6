// PaymentService over the actors.
#pragma once

#include <caf/actor.hpp>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class CafOrders;
class ListReaders;
class RemoteQueries;

struct PaymentParts {
  PaymentGateway& gateway;
  MarketGauges& gauges;
  caf::actor scheduler;  // call_scheduler.hpp
};

class CafPayments final : public PaymentService {
 public:
  CafPayments(Market& market, CafOrders& orders, RemoteQueries& queries, const ListReaders& readers,
              const MarketOptions& options, PaymentParts parts)
      : market_(market),
        orders_(orders),
        queries_(queries),
        readers_(readers),
        options_(options),
        parts_(std::move(parts)) {}

  // Completes the command with the terms that apply now.
  Task<Order::StartPayment> add_terms(OrderId order, Order::StartPayment start, TimeMs deadline);

  [[nodiscard]] PayoutRules payout_rules() const override {
    return {options_.payouts, options_.fee_basis_points, options_.payout_delay_ms};
  }
  Task<Seen<Order>> refund(OrderId order, RefundRequest request, TimeMs deadline) override;
  Task<Seen<Order>> sync(PaymentLocation payment, SyncTopic topic, TimeMs deadline) override;
  Task<PaymentLocation> locate(std::string reference, std::optional<OrderId> likely_order,
                               TimeMs deadline) override;
  Task<Page<OrderRow>> sales_of(UserId seller, PageRequest page) override;
  Task<Page<OrderRow>> all_orders(PageRequest page) override;
  Task<PayoutAccount> payout_account(UserId seller, TimeMs deadline) override;
  Task<PayoutAccount> record_payout_account(UserId seller, std::string account, bool ready,
                                            TimeMs deadline) override;
  Task<> run_paced(GatewayEndpoint endpoint, std::function<bool()> work, TimeMs deadline) override;

 private:
  Task<Order::StartPayment> add_resale_terms(OrderId id, Order::StartPayment start,
                                             TimeMs deadline);
  Task<Order::StartPayment> add_payout_terms(OrderId order, Order::StartPayment start,
                                             TimeMs deadline);
  Task<Seen<Order>> call_and_record(Order::GatewayCall call, TimeMs deadline);
  // Repeats a command that is durable already, to wait for the gateway's part. If the wait fails,
  // the answer is `recorded`.
  Task<Seen<Order>> await_gateway(OrderId order, Order::Command command, PaymentId awaited,
                                  Seen<Order> recorded, TimeMs deadline);

  Market& market_;
  CafOrders& orders_;
  RemoteQueries& queries_;
  const ListReaders& readers_;
  const MarketOptions& options_;
  PaymentParts parts_;
};

}  // namespace usher
