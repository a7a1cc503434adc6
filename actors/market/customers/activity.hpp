// Walks everything that an account has, a page at a time. Private to this folder.
#pragma once

#include "actors/market/customers/customer.hpp"

namespace usher::activity {

using Step = Task<>;
template <class Row>
using Visit = Step (*)(Invocation call, UserId user, Row row);

// Each stops at the first visit that is refused.
Step each_order(Invocation call, UserId user, Visit<OrderRow> visit);  // and each gift card
Step each_listing(Invocation call, UserId user, Visit<TicketRow> visit);
Step each_held_ticket(Invocation call, UserId user, Visit<TicketRow> visit);  // bought or received
Step each_show(Invocation call, UserId user, Visit<ShowSummary> visit);

Step leave_waiting_lists(Invocation call, UserId user);
Step change_ticket(Invocation call, TicketId id, Ticket::Command command);

[[nodiscard]] inline bool is_offered_by(const Ticket::State& ticket, const UserId& user) {
  return ticket.resale && ticket.resale->sale.holder == user;
}

}  // namespace usher::activity
