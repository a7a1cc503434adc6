// Takes back a scan that was a mistake.
#pragma once

#include <optional>

#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// If the ticket's resale was refunded while it counted as used, it now goes back to the reseller.
// After a failure, a repeat finishes that.
Task<Seen<Ticket>> undo_admission(Invocation call, TicketId id, Ticket::UndoCheckIn undo,
                                  std::optional<Version> if_version = {});

}  // namespace usher
