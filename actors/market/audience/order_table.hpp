// One page of the table of orders. It blocks on the disk, so it runs on readers.
#pragma once

#include <cstddef>

#include "actors/market/domain/sales/order_filter.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/runtime/shard_scan.hpp"

namespace usher {

// A filter that has no index examines this many orders for one page. The page may then be short or
// empty, and still have a cursor.
inline constexpr std::size_t table_examined_max = 1'000;

// Whether the order is for one of the seller's shows or standalone tickets, or is their resale.
[[nodiscard]] bool is_sale_of(const Journal& journal, const Order::State& order,
                              const UserId& seller);

// The newest first. Disputed orders are sorted by the deadline for the answer instead, the latest
// first. The caller has checked that the filter's show belongs to its seller.
[[nodiscard]] Answered<Page<OrderRow>> read_order_table(const Journal& journal,
                                                        const OrderFilter& filter,
                                                        const PageRequest& request,
                                                        const ShardScan& scan);

}  // namespace usher
