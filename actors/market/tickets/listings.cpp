#include "actors/market/tickets/listings.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "base/text.hpp"

namespace usher {

Answered<Page<TicketRow>> list_tickets_of(const Journal& journal, const UserId& owner,
                                          const PageRequest& page, const ShardScan& scan) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::tickets_by_owner);
  query.prefix = owner_prefix(owner);
  return read_view_page<Ticket, TicketRow>(journal, std::move(query), page, scan);
}

// Each order as it is now, not at one moment: whoever counts hears of those that end meanwhile.
std::optional<std::vector<OrderId>> live_orders_of(const Journal& journal, const UserId& buyer,
                                                   Reach reach, const ShardSet* shards) {
  constexpr std::size_t page_rows = 32;  // all that who must not wait has time for
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::orders_by_buyer);
  query.prefix = owner_prefix(buyer);
  query.shards = shards;
  for (std::vector<OrderId> live;;) {
    const auto rows = journal.read_rows(query, page_rows, reach);
    if (!rows || (reach == Reach::memory && rows->size() == page_rows)) return std::nullopt;
    for (const Row& row : *rows) {
      const auto id = key_of<Order>(row.value);
      if (!id) return std::nullopt;
      const auto order = stored_aggregate<Order>(journal, row.shard, *id, reach);
      if (!order || !order->state) return std::nullopt;
      // Orders for shows are limited per show.
      if (!order->state->has_ended() && !order->state->show) live.push_back(*id);
    }
    if (rows->size() < page_rows) return live;
    query.after = rows->back().key;
  }
}

}  // namespace usher
