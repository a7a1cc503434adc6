// Who may read a show's ticket. Its price and history tell of a sale: a hidden category, a
// discount, a refund. A standalone ticket is a public listing, and needs no check.
#pragma once

#include <optional>

#include "actors/market/domain/tickets/ticket.hpp"
#include "http/core/context.hpp"

namespace usher::http {

struct TicketReader {
  bool is_staff = false;                  // or the operator, or a service that reads the feed
  std::optional<OrderId> own_order = {};  // the reader is its buyer, or has its ticket

  // Whether the reader may see the ticket in this present or earlier state.
  [[nodiscard]] bool sees(const Ticket::State& state) const {
    return is_staff || state.resale.has_value() ||
           (own_order && state.hold && state.hold->order == own_order);
  }
};

// 404 if the caller may not see the ticket as it is now, as for a seat that nobody has ordered.
RouteTask<TicketReader> ticket_reader(Context& context, const Request& request,
                                      const Ticket::State& ticket);

}  // namespace usher::http
