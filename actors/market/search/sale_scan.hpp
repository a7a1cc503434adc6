// Reads the tickets for sale from the journal's views. It blocks on the disk, so it runs on
// readers.
#pragma once

#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/search/ticket_search.hpp"
#include "actors/runtime/shard_scan.hpp"
#include "persistence/journal.hpp"

namespace usher {

// `rows_max`: rows looked at in one call when searching by text; the page then ends early, with a
// cursor to go on. Searches come here only when the index cannot answer them.
[[nodiscard]] Answered<Page<TicketRow>> list_tickets_for_sale(const Journal& journal,
                                                              const TicketSearch& search,
                                                              std::size_t rows_max,
                                                              const ShardScan& scan = {});

}  // namespace usher
