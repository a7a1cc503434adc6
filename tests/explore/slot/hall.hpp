// The seats and orders of one small show as the journal has them, and what must hold between them.
#pragma once

#include <cstdint>
#include <map>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "persistence/journal.hpp"
#include "tests/sim/findings.hpp"

namespace usher::explore::slot {

inline constexpr std::uint32_t seat_count = 6;  // in one row

struct Hall {
  std::map<TicketId, Ticket::State> tickets;  // those that were ever held
  std::map<OrderId, Order::State> orders;

  void apply(const Record& record);
  // Call it after each whole commit.
  void check(sim::Findings& findings) const;
};

}  // namespace usher::explore::slot
