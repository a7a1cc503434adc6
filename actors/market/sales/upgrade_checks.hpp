// A ticket must not be both refunded and resold. From cluster version 13, one transaction decides
// between the two. Until then, a refund first ends the offer, which the ticket refuses while a
// buyer has reserved it. Nodes of release 0.3.0 understand that too.
#pragma once

#include "actors/market/core/answers.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// For the tickets that `refund` would take back. Rejections: as the refund, and resale_in_progress.
Task<> end_resale_offers(Market& market, OrderId id, Seen<Order> order, Order::RequestRefund refund,
                         TimeMs deadline);

}  // namespace usher
