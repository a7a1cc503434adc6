// Clearing: one transaction makes an order's tickets, and the other sales of those tickets, follow
// a refund, a dispute or a resale. It locks the orders, then their tickets, then the other orders.
//
// For each ticket it undoes resales that are no longer paid, lets each resale's proceeds cover a
// chargeback of the sale before it, and restricts the ticket during a refund or a dispute. It reads
// only the present state, so it can be repeated. Moving a buyer to other seats needs the same
// locks.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "actors/market/shows/allocation/allocation_batch.hpp"

namespace usher {

class ClearingBatch {
 public:
  using Request = AllocationBatch::Request;

  static constexpr std::size_t requests_max = 32;

  // The stock is null for a standalone ticket. Stock and requests must outlive the batch.
  ClearingBatch(Transaction::Site site, ShowId clearer, Stock* stock,
                std::vector<Request>& requests)
      : runtime_(*site.runtime),
        transaction_(std::move(site)),
        clearer_(clearer),
        stock_(stock),
        requests_(requests) {}

  // `done` may destroy the batch.
  void run(Transaction::Done done);
  // Null unless the command is for such a batch.
  [[nodiscard]] static const OrderId* order_in(const Allocator::Command& command);

 private:
  using OrderState = std::shared_ptr<const Order::State>;
  using TicketState = std::shared_ptr<const Ticket::State>;

  void include(const OrderId& id);
  void acquire_then(void (ClearingBatch::*step)());
  void fail(Failure failure);
  void include_tickets();
  void include_other_orders();
  void clear_and_commit();
  // Gives the order as the command leaves it.
  [[nodiscard]] Answered<Order::State> decide(const OrderId& id, const Allocator::Command& command);

  [[nodiscard]] Answered<void> clear(const OrderId& id, const Order::RequestRefund* refund);
  void catch_up(const OrderId& id, const TicketId& ticket);
  void open_resales(const TicketId& id, const Ticket::State& sold);
  void open_books(const OrderId& id);
  [[nodiscard]] Answered<void> assign(const Allocator::Assign& wanted);
  [[nodiscard]] Answered<void> relist(const OrderId& id, Order::RequestRefund request);
  [[nodiscard]] Answered<void> request_refund(const OrderId& id, Order::RequestRefund request);
  [[nodiscard]] bool undo_unpaid_resales(const TicketId& id);  // false: one has to wait
  bool reinstate(const TicketId& id);                          // likewise
  void pass_on_proceeds(const TicketId& id);
  void restrict(const TicketId& id);

  // These two are in seat_moves.cpp.
  [[nodiscard]] Answered<void> move_seats(const Allocator::Move& wanted);
  void exchange(const OrderId& id, const SeatMove& move, const Inventory::Pick& pick, CodeId code);

  // These two are in ticket_offers.cpp.
  [[nodiscard]] Answered<Order::State> offer(const Allocator::Offer& wanted);
  [[nodiscard]] Answered<std::vector<TicketId>> offered_tickets(const SurrenderedTickets& given);

  [[nodiscard]] OrderState order(const OrderId& id) const {
    return transaction_.seen<Order>(id).state;
  }
  [[nodiscard]] TicketState ticket(const TicketId& id) const {
    return transaction_.seen<Ticket>(id).state;
  }
  void stage(const OrderId& id, const Order::Command& command);
  void stage(const TicketId& id, const Ticket::Command& command);

  const Runtime& runtime_;
  Transaction transaction_;
  const ShowId clearer_;
  Stock* stock_;
  std::vector<Request>& requests_;
  Transaction::Done done_;
  TimeMs now_ = 0;
  std::set<TicketId> tickets_;
  std::set<OrderId> orders_;
};

}  // namespace usher
