#include "actors/market/sales/upgrade_checks.hpp"

#include <algorithm>

#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/listings/ticket_service.hpp"

namespace usher {

Task<std::monostate> require_not_being_resold(Market& market, OrderId id, Seen<Order> order,
                                              std::vector<TicketId> named, TimeMs deadline) {
  const KeptDeadline kept{deadline, market.now()};
  const auto items = order.state->items();
  for (const LineItem& item : items) {
    if ((!named.empty() && std::count(named.begin(), named.end(), item.ticket) == 0) ||
        order.state->find_resale(item.ticket) ||
        restriction_of(*order.state, item.ticket) == Ticket::Restriction::refund)
      continue;
    const auto seen = co_await task_of(market.tickets, &TicketService::get, item.ticket,
                                       kept.seen_at(market.now()));
    if (!seen) co_return tl::unexpected{seen.error()};
    const Ticket::State& ticket = *seen->state;
    if ((ticket.is_being_resold() && ticket.resale->sale.order == id) ||
        (!ticket.resales.empty() && ticket.resales.back().from == id))
      co_return rejected_as(Rejection::resale_in_progress);
  }
  co_return std::monostate{};
}

}  // namespace usher
