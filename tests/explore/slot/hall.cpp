#include "tests/explore/slot/hall.hpp"

#include <algorithm>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "tests/sim/describe.hpp"

namespace usher::explore::slot {
namespace {

template <class A>
void apply_to(std::map<typename A::Key, typename A::State>& states, const Record& record) {
  const auto key = key_of<A>(record.stream);
  if (!key) return;
  const auto event = decode_event<A>(record.type, record.schema, record.payload);
  const auto [place, is_new] = states.try_emplace(*key);
  place->second = A::evolve(is_new ? nullptr : &place->second, event.value());
}

// The seats of an ended order are sold or released later, but all in one commit.
bool holds_all_or_none(const Hall& hall, const OrderId& id, const Order::State& order) {
  const auto held = std::ranges::count_if(hall.tickets, [&](const auto& ticket) {
    const auto& hold = ticket.second.hold;
    return hold && hold->order == id && !hold->sold;
  });
  return held == std::ssize(order.items()) || (held == 0 && order.has_ended());
}

bool is_refunded_and_resold(const Hall& hall, const TicketId& id, const Ticket::State& ticket) {
  return ticket.is_being_resold() && restriction_of(hall.orders.at(ticket.resale->sale.order),
                                                    id) == Ticket::Restriction::refund;
}

}  // namespace

void Hall::apply(const Record& record) {
  apply_to<Ticket>(tickets, record);
  apply_to<Order>(orders, record);
}

void Hall::check(sim::Findings& findings) const {
  for (const auto& [id, order] : orders)
    if (!holds_all_or_none(*this, id, order))
      findings.report("atomicity", sim::brief(id) + " holds only a part of its seats");
  for (const auto& [id, ticket] : tickets) {
    if (ticket.hold && !orders.contains(ticket.hold->order))
      findings.report("atomicity", sim::brief(id) + " is held by an order that does not exist");
    if (is_refunded_and_resold(*this, id, ticket))
      findings.report("resale", sim::brief(id) + " is being refunded and resold at once");
  }
}

}  // namespace usher::explore::slot
