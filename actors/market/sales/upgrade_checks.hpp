// With payouts, a refund and a resale of one ticket would both pay its holder. From cluster version
// 13 one transaction decides between them. Until then, each checks that the other has not begun.
#pragma once

#include "actors/market/core/task.hpp"
#include "actors/market/sales/payment_service.hpp"

namespace usher {

Task<std::monostate> require_not_being_resold(Market& market, OrderId id, Seen<Order> order,
                                              std::vector<TicketId> named, TimeMs deadline);
Task<std::monostate> require_not_being_refunded(Market& market, Seen<Order> purchase,
                                                TimeMs deadline);

}  // namespace usher
