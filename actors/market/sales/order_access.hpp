// Reading or ending an order on behalf of somebody. A caller who may not do so gets not_owner.
#pragma once

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// An order together with the user who is paid for it.
struct OrderSale {
  Seen<Order> order;
  UserId seller;

  [[nodiscard]] Action refund_action() const;
  [[nodiscard]] bool is_refundable_by(const Principal& caller) const {
    return may(caller, refund_action(), seller);
  }
  // The ticket's first seller, who can end a hold. A reseller can only withdraw the offer.
  [[nodiscard]] const UserId& first_seller() const;
};

// Checks no permission.
Task<OrderSale> read_sale(Market& market, OrderId id, TimeMs deadline);
// For the buyer, the seller and the operator.
Task<OrderSale> view_sale(Invocation call, OrderId id);
// Rejected as not_owner unless the caller may see it as its buyer.
[[nodiscard]] Answered<Seen<Order>> own_order(const Principal& caller, Seen<Order> order);
Task<Seen<Order>> read_own_order(Invocation call, OrderId id);
// Cancels a buyer's unpaid order, for the seller or the operator. Rejections: as Order::Cancel.
Task<Seen<Order>> end_hold(Invocation call, OrderId id, std::optional<Version> if_version = {});

}  // namespace usher
