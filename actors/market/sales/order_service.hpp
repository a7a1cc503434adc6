// Commands and reads of orders. Whoever learns here that an order has ended will also find that in
// its tickets.
#pragma once

#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// An order with money in doubt: a charge without an outcome, a refund that is owed, or a payment
// that the operator wrote off and that is still looked at.
struct UnsettledRow {
  using HasOwnFormat = void;  // in order_queries.hpp
  OrderId order;
  TimeMs since = 0;  // of the oldest such payment of its kind
  ReminderName kind = ReminderName::settle;
  Order::State state;
};

class OrderService {
 public:
  virtual ~OrderService() = default;

  virtual Task<Seen<Order>> ask(OrderId id, Order::Command command, AskOptions options) = 0;
  // Starts a payment and waits for its definite outcome: the order complete, or payment_declined;
  // Failure::unknown when the deadline comes first (the order stays awaiting payment), and at once
  // while too many wait already. Also succeeds when the payment needs a challenge
  // (Order::Payment::is_challenged). The challenge of an earlier payment is ended first.
  virtual Task<Seen<Order>> pay(OrderId id, Order::StartPayment payment, AskOptions options) = 0;

  virtual Task<Seen<Order>> get(OrderId id, TimeMs deadline) = 0;
  virtual Task<Page<OrderRow>> orders_of(UserId buyer, PageRequest page) = 0;
  // For the operator: the oldest first. An order with doubts of several kinds has several rows.
  virtual Task<Page<UnsettledRow>> unsettled(PageRequest page) = 0;
  virtual Task<std::vector<HistoryEntry<Order>>> history(OrderId id, Piece piece) = 0;
};

}  // namespace usher
