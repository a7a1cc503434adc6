// P9 between the tickets and orders of a replayed shard. Ticket::violation checks single events.
#pragma once

#include <string>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/projections/replay.hpp"

namespace usher {

template <class App>
void check_admission(const ReplayedShard<App>& shard, const ReplayReport& report) {
  const auto& orders = shard.template of<Order>();
  for (const auto& entry : shard.template of<Ticket>()) {
    const Ticket::State& ticket = entry.second.state;
    const TicketId id = key_of<Ticket>(entry.first).value();
    for (const Ticket::Resold& resold : ticket.resales) {
      const auto order = orders.find(stream_of(resold.from));
      const bool is_paid = order != orders.end() && order->second.state.find_resale(id);
      const auto name = static_cast<std::uint8_t>(ReminderName::pay_reseller);
      if (!is_paid && !shard.has({resold.at, entry.first, name}))
        report("P9: ticket " + id.hex() + " was resold and nothing pays its reseller");
    }
    if (!ticket.valid_code()) continue;
    const auto order = orders.find(stream_of(ticket.sale()->order));
    if (order == orders.end() || order->second.state.status != Order::Status::complete ||
        order->second.state.find_resale(id)) {
      report("P9: ticket " + id.hex() + " has a valid code that no order paid for");
      continue;
    }
    if (!order->second.state.find_return(id)) continue;
    bool is_pending = order->second.state.awaits_clearing();
    for (const Reminder& reminder : Order::reminders(order->second.state))
      if (reminder.name == ReminderName::tell_ticket &&
          shard.has({reminder.due, order->first, static_cast<std::uint8_t>(reminder.name)}))
        is_pending = true;
    if (!is_pending) report("P9: ticket " + id.hex() + " was refunded and its code is still valid");
  }
}

}  // namespace usher
