// Lists, read from the journal's views. Blocks on the disk: for readers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/market/market.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/runtime/shard_scan.hpp"
#include "persistence/journal.hpp"

namespace usher {

// `rows_max`: rows looked at in one call when searching by text; the page then ends early, with a
// cursor to go on. Searches come here only when the index cannot answer them.
[[nodiscard]] Answered<Page<TicketRow>> list_tickets_for_sale(const Journal& journal,
                                                              const TicketSearch& search,
                                                              std::size_t rows_max,
                                                              const ShardScan& scan = {});
// In order of creation.
[[nodiscard]] Answered<Page<TicketRow>> list_tickets_of(const Journal& journal, const UserId& owner,
                                                        const PageRequest& page,
                                                        const ShardScan& scan = {});
[[nodiscard]] Answered<Page<OrderRow>> list_orders_of(const Journal& journal, const UserId& buyer,
                                                      const PageRequest& page,
                                                      const ShardScan& scan = {});
// Those that count for the limit of what one buyer may hold; nullopt: they can't be read, or not
// at once from memory.
[[nodiscard]] std::optional<std::vector<OrderId>> live_orders_of(const Journal& journal,
                                                                 const UserId& buyer,
                                                                 Reach reach = Reach::disk,
                                                                 const ShardSet* shards = nullptr);
// Which of these orders have ended; nullopt: they can't be read.
[[nodiscard]] std::optional<std::vector<OrderId>> ended_among(const Journal& journal,
                                                              const std::vector<OrderId>& orders);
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
