// The reads behind PaymentService. They block on the disk, so they run on readers.
#pragma once

#include <string>

#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/shard_scan.hpp"
#include "persistence/journal.hpp"

namespace usher {

// At most one row.
[[nodiscard]] Answered<Page<OrderRow>> find_order_by_reference(const Journal& journal,
                                                               const std::string& reference,
                                                               const ShardScan& scan = {});
// The payment with that reference among the orders found. Pure.
[[nodiscard]] Answered<PaymentLocation> locate_payment(const Answered<Page<OrderRow>>& found,
                                                       const std::string& reference);
[[nodiscard]] Answered<Page<OrderRow>> list_sales_of(const Journal& journal, const UserId& seller,
                                                     const PageRequest& request,
                                                     const ShardScan& scan = {});
[[nodiscard]] Answered<Page<OrderRow>> list_all_orders(const Journal& journal,
                                                       const PageRequest& request,
                                                       const ShardScan& scan = {});

}  // namespace usher
