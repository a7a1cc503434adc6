// Refunds, and what the operator decides about an order's money.
#pragma once

#include <cstddef>

#include "actors/market/market.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// PaymentService::refund, which also takes a refund's money back from a payee who was paid out.
// Rejected as awaits_reconciliation after a restore.
Task<Seen<Order>> refund_order(Invocation call, OrderId order, RefundRequest request);

// PaymentService::sync. After a restore, reading refunds or disputes is rejected as
// awaits_reconciliation, because their effect depends on the order in which they are recorded.
Task<Seen<Order>> sync_order(Invocation call, PaymentLocation payment, SyncTopic topic);

// For the operator. The second answers with the number of orders that it changed, and can be
// repeated after a failure. Both are rejected as awaits_reconciliation after a restore.
Task<Seen<Order>> instruct_order(Invocation call, OrderId order, Order::Instruction instruction);
Task<std::size_t> instruct_show(Invocation call, ShowId show, Order::Instruction instruction);

// Opens the order's books, unless it has them already.
Task<Seen<Order>> open_order_books(Invocation call, OrderId id);

}  // namespace usher
