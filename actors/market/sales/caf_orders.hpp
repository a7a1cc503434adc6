// OrderService over the actors.
#pragma once

#include "actors/market/core/answers.hpp"
#include "actors/market/sales/caf_payments.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/buyer_limit.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class CafOrders final : public OrderService {
 public:
  // `market` need not be constructed yet.
  CafOrders(Market& market, RemoteQueries& queries, const ListReaders& readers,
            BuyerLimit& reservations, const MarketOptions& options, PaymentParts payments);

  [[nodiscard]] PaymentService& payments() { return payments_; }

  Task<Seen<Order>> ask(OrderId id, Order::Command command, AskOptions options) override;
  // As ask(); an accepted command is answered when PaymentSettled holds for `awaited`.
  Task<Seen<Order>> ask_until(OrderId id, Order::Command command, std::optional<PaymentId> awaited,
                              AskOptions options);
  Task<Seen<Order>> pay(OrderId id, Order::StartPayment start, AskOptions options) override;
  Task<Seen<Order>> get(OrderId id, TimeMs deadline) override;
  Task<Page<OrderRow>> orders_of(UserId buyer, PageRequest page) override;
  Task<Page<UnsettledRow>> unsettled(PageRequest page) override;
  Task<std::vector<HistoryEntry<Order>>> history(OrderId id, Piece piece) override;

 private:
  [[nodiscard]] TimeMs now() const { return door_.runtime().clock.now_ms(); }
  Task<Seen<Order>> pay_now(OrderId id, Order::StartPayment start, AskOptions options);
  // Answers when the payment that stands in the way of `start` has an outcome.
  Task<> make_way_for(OrderId id, Order::StartPayment start, TimeMs deadline);
  // Answers when their tickets have heard that these orders have ended, or have failed to.
  Task<std::size_t> tell_tickets(const std::vector<OrderRow>& orders) const;
  [[nodiscard]] Callback<Seen<Order>> with_ticket(OrderId id, TimeMs deadline,
                                                  Callback<Seen<Order>> done) const;

  Market& market_;
  RemoteQueries& queries_;
  Door& door_;
  const ListReaders& readers_;
  BuyerLimit& reservations_;
  CafPayments payments_;
};

}  // namespace usher
