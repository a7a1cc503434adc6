// Lists, read from the journal's views. Blocks on the disk: for readers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/shard_scan.hpp"
#include "persistence/journal.hpp"

namespace usher {

// In order of creation.
[[nodiscard]] Answered<Page<TicketRow>> list_tickets_of(const Journal& journal, const UserId& owner,
                                                        const PageRequest& page,
                                                        const ShardScan& scan = {});

// Those that count for the limit of what one buyer may hold; nullopt: they can't be read, or not
// at once from memory.
[[nodiscard]] std::optional<std::vector<OrderId>> live_orders_of(const Journal& journal,
                                                                 const UserId& buyer,
                                                                 Reach reach = Reach::disk,
                                                                 const ShardSet* shards = nullptr);

}  // namespace usher
