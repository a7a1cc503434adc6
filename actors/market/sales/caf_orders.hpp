// OrderService over the actors.
#pragma once

#include <atomic>
#include <memory>

#include "actors/market/listings/limited_reservations.hpp"
#include "actors/market/sales/caf_payments.hpp"
#include "actors/market/sales/order_service.hpp"

namespace usher {

class CafOrders final : public OrderService {
 public:
  // `market` need not be constructed yet.
  CafOrders(Market& market, RemoteQueries& queries, const ListReaders& readers,
            LimitedReservations& reservations, const MarketOptions& options, PaymentParts payments);

  [[nodiscard]] PaymentService& payments() { return payments_; }

  void ask(OrderId id, Order::Command command, AskOptions options,
           Callback<Seen<Order>> done) override;
  // As ask(); an accepted command is answered when PaymentSettled holds for `awaited`.
  void ask_until(OrderId id, Order::Command command, std::optional<PaymentId> awaited,
                 AskOptions options, Callback<Seen<Order>> done);
  void pay(OrderId id, Order::StartPayment start, AskOptions options,
           Callback<Seen<Order>> done) override;
  void get(OrderId id, TimeMs deadline, Callback<Seen<Order>> done) override;
  void orders_of(UserId buyer, PageRequest page, Callback<Page<OrderRow>> done) override;
  void unsettled(PageRequest page, Callback<Page<UnsettledRow>> done) override;
  void history(OrderId id, Piece piece, Callback<std::vector<HistoryEntry<Order>>> done) override;

 private:
  [[nodiscard]] TimeMs now() const { return door_.runtime().clock.now_ms(); }
  void start_payment(OrderId id, Order::StartPayment start, AskOptions options,
                     Callback<Seen<Order>> done);
  // `then`: when their tickets have heard that these have ended.
  void when_told(const std::vector<OrderRow>& orders, std::function<void()> then) const;
  // `times`: how often it may still wait for that, and read again.
  void list_orders(UserId buyer, PageRequest page, int times, Callback<Page<OrderRow>> done);
  void read_history(OrderId id, Piece piece, int times,
                    Callback<std::vector<HistoryEntry<Order>>> done);
  [[nodiscard]] Callback<Seen<Order>> with_ticket(OrderId id, TimeMs deadline,
                                                  Callback<Seen<Order>> done) const;

  RemoteQueries& queries_;
  Door& door_;
  const ListReaders& readers_;
  LimitedReservations& reservations_;
  const MarketOptions& options_;
  CafPayments payments_;
  // Calls of pay() that wait for an outcome. Their callbacks may outlive this object.
  const std::shared_ptr<std::atomic<std::size_t>> awaited_ =
      std::make_shared<std::atomic<std::size_t>>(0);
};

}  // namespace usher
