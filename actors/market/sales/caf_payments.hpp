// PaymentService over the actors.
#pragma once

#include <caf/actor.hpp>

#include "actors/market/core/options.hpp"
#include "actors/market/core/task.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/door.hpp"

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
  void add_terms(OrderId order, Order::StartPayment start, TimeMs deadline,
                 Callback<Order::StartPayment> done);

  void refund(OrderId order, RefundRequest request, TimeMs deadline,
              Callback<Seen<Order>> done) override;
  void sync(PaymentLocation payment, SyncTopic topic, TimeMs deadline,
            Callback<Seen<Order>> done) override;
  void locate(std::string reference, TimeMs deadline, Callback<PaymentLocation> done) override;
  void sales_of(UserId seller, PageRequest page, Callback<Page<OrderRow>> done) override;
  void all_orders(PageRequest page, Callback<Page<OrderRow>> done) override;
  void payout_account(UserId seller, TimeMs deadline, Callback<PayoutAccount> done) override;
  void record_payout_account(UserId seller, std::string account, bool ready, TimeMs deadline,
                             Callback<PayoutAccount> done) override;
  void run_paced(GatewayEndpoint endpoint, std::function<bool()> work, TimeMs deadline,
                 Callback<std::monostate> done) override;

 private:
  Task<Order::StartPayment> add_payout_terms(OrderId order, Order::StartPayment start,
                                             TimeMs deadline);
  Task<Seen<Order>> request_refund(OrderId order, RefundRequest request, TimeMs deadline);
  void call_and_record(Order::GatewayCall call, TimeMs deadline, Callback<Seen<Order>> done);
  // Repeats a command that is durable already, to wait for the gateway's part. If the wait fails,
  // the answer is `recorded`.
  void await_gateway(OrderId order, Order::Command command, PaymentId awaited, Seen<Order> recorded,
                     TimeMs deadline, Callback<Seen<Order>> done);

  Market& market_;
  CafOrders& orders_;
  RemoteQueries& queries_;
  const ListReaders& readers_;
  const MarketOptions& options_;
  PaymentParts parts_;
};

}  // namespace usher
