#include "actors/market/sales/upgrade_checks.hpp"

#include <utility>
#include <vector>

#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {

Task<> end_resale_offers(Market& market, OrderId id, Seen<Order> order, Order::RequestRefund refund,
                         TimeMs deadline) {
  const KeptDeadline kept{deadline, market.now()};
  const Order::State& before = *order.state;
  const auto after = after_command(before, refund, market.now());
  if (!after) co_return rejected_as(after.error());

  // All tickets are read first, so that a reserved one does not cost the others their offers.
  std::vector<std::pair<TicketId, Seen<Ticket>>> offered;
  const auto items = before.items();
  for (const LineItem& item : items) {
    if (!is_taken_back(before, *after, item.ticket)) continue;
    const auto seen = co_await market.tickets.get(item.ticket, kept.seen_at(market.now()));
    const Ticket::State& ticket = *seen.state;
    const bool is_offered = ticket.resale && ticket.resale->sale.order == id;
    const bool is_resold = !ticket.resales.empty() && ticket.resales.back().from == id;
    if (is_resold || (is_offered && ticket.is_being_resold()))
      co_return rejected_as(Rejection::resale_in_progress);
    if (is_offered) offered.emplace_back(item.ticket, seen);
  }
  for (const auto& [ticket, seen] : offered) {
    const Ticket::Command end = Ticket::EndResale{seen.state->resale->sale.holder.value()};
    const AskOptions options{kept.seen_at(market.now()), seen.version};
    const auto ended = co_await attempt(market.tickets.ask(ticket, end, options));
    if (ended) continue;
    if (std::holds_alternative<Failure>(ended.error().why))
      co_return std::unexpected{ended.error()};
    co_return rejected_as(Rejection::resale_in_progress);  // the offer has changed since the read
  }
  co_return {};
}

}  // namespace usher
