// The lists of orders. They block on the disk, so they run on readers.
#pragma once

#include <string>

#include "actors/market/core/numbers.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/shard_scan.hpp"
#include "persistence/journal.hpp"

namespace usher {

// The orders in a view whose keys have the prefix. The cursor is the last key, in hex.
[[nodiscard]] Answered<Page<OrderRow>> read_orders(const Journal& journal, View view,
                                                   std::string prefix, const PageRequest& request,
                                                   const ShardScan& scan = {},
                                                   Direction direction = Direction::descending);
// At most one row.
[[nodiscard]] Answered<Page<OrderRow>> find_order_by_reference(const Journal& journal,
                                                               const std::string& reference,
                                                               const ShardScan& scan = {});
// The order's payment with that reference. Pure.
[[nodiscard]] std::optional<PaymentId> payment_with(const Order::State& order,
                                                    const std::string& reference);
[[nodiscard]] Answered<Page<OrderRow>> list_sales_of(const Journal& journal, const UserId& seller,
                                                     const PageRequest& request,
                                                     const ShardScan& scan = {});
[[nodiscard]] Answered<Page<OrderRow>> list_all_orders(const Journal& journal,
                                                       const PageRequest& request,
                                                       const ShardScan& scan = {});

[[nodiscard]] Answered<Page<OrderRow>> list_orders_of(const Journal& journal, const UserId& buyer,
                                                      const PageRequest& page,
                                                      const ShardScan& scan = {});
// Whether the order ended at `since` or later, and its ticket has not recorded that yet.
[[nodiscard]] bool is_ticket_behind(const Journal& journal, const OrderId& id,
                                    const Order::State& order, TimeMs since);

// Orders with money in doubt, the oldest doubt first: they are the reminders about money that are
// due by `now`.
[[nodiscard]] Answered<Page<UnsettledRow>> list_unsettled(const Journal& journal,
                                                          const PageRequest& page, TimeMs now,
                                                          const ShardScan& scan = {});
// The order of that list's keys, which is not their byte order.
[[nodiscard]] bool unsettled_precedes(std::string_view a, std::string_view b);

}  // namespace usher
