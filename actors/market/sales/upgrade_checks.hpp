// With payouts, a refund and a resale of one ticket would both pay its holder. From cluster version
// 13 one transaction decides between them. Until then, a refund checks that no resale has begun.
#pragma once

#include "actors/market/core/task.hpp"
#include "actors/market/sales/payment_service.hpp"

namespace usher {

Task<std::monostate> require_not_being_resold(Market& market, OrderId id, Seen<Order> order,
                                              std::vector<TicketId> named, TimeMs deadline);

}  // namespace usher
