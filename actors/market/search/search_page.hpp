// One page of search results. Blocks on the disk: for reader threads.
#pragma once

#include <optional>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/search/ticket_index.hpp"
#include "actors/market/search/ticket_search.hpp"
#include "actors/runtime/shard_scan.hpp"

namespace usher::search {

// Has the order and cursors of list_tickets_for_sale, and only the last page is short.
// nullopt: the index could not answer, and the caller has to scan the list.
[[nodiscard]] std::optional<Page<TicketRow>> search_page(TicketIndex& index,
                                                         const TicketSearch& request,
                                                         const ShardScan& scan = {});

}  // namespace usher::search
