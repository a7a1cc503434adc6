// What a show's rules of entry mean at the door, and what staff learn about a scanned ticket.
#pragma once

#include <optional>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Staff can admit a latecomer whose own date starts at most so long before or after theirs.
inline constexpr DurationMs other_slot_ms_max = 24 * 3'600'000;

// A ticket without a rule of entry admits at least so long before the start.
inline constexpr DurationMs early_entry_ms = DurationMs{4} * 3'600'000;

// Whether a scan names its show, or takes the tickets of whichever show is on.
enum class DoorKind { one_show, any_show };

// For a scan at this time. Categories without a rule are left out.
[[nodiscard]] std::vector<Ticket::EntryTimes> entry_times(const ShowSummary& show, TimeMs at);
// The same for every category. Without a rule, a ticket admits until the show ends, and at the
// show's own door throughout the show's days.
[[nodiscard]] std::vector<Ticket::EntryTimes> door_times(const ShowSummary& show, TimeMs at,
                                                         DoorKind door);
// Whether the door of one show may admit latecomers of the other.
[[nodiscard]] bool are_neighbouring_slots(const ShowSummary& door, const ShowSummary& other);

// Every scan goes through this. A live shop rejects a test ticket as ticket_void.
Task<Seen<Ticket>> admit_ticket(Invocation call, TicketId id, Ticket::CheckIn scan);

struct HolderDetails {
  Seen<Order> order;
  std::vector<TicketRow>
      others;  // the holder's further tickets for the show that have a valid code
};
// Of a sold ticket of a show. The caller has checked that the staff may scan it.
Task<HolderDetails> holder_details(Invocation call, TicketId id, Ticket::State ticket);

// Takes back a scan that was a mistake.
// If the ticket's resale was refunded while it counted as used, it now goes back to the reseller.
// After a failure, a repeat finishes that.
Task<Seen<Ticket>> undo_admission(Invocation call, TicketId id, Ticket::UndoCheckIn undo,
                                  std::optional<Version> if_version = {});

}  // namespace usher
