#include "actors/market/shows/allocation/allocation_check.hpp"

#include <algorithm>
#include <format>
#include <limits>
#include <map>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/chain.hpp"

namespace usher {
namespace {

// A seller may lower a limit below what is sold. So the count is compared with the highest limit
// under which any of the counted tickets was ordered.
struct LimitUse {
  std::uint64_t tickets = 0;
  std::uint64_t limit = 0;

  void add(std::uint64_t limit_then) {
    ++tickets;
    limit = std::max(limit, limit_then);
  }
};
using LimitUses = std::map<std::pair<ShowId, std::string>, LimitUse>;

bool names_order(const Ticket::State& ticket, const OrderId& order) {
  return (ticket.hold && ticket.hold->order == order) ||
         (ticket.resale && ticket.resale->sale.order == order);
}

bool was_resold_by(const Ticket::State& ticket, const OrderId& order) {
  return std::any_of(ticket.resales.begin(), ticket.resales.end(),
                     [&](const Ticket::Resold& resold) { return resold.from == order; });
}

// After a chargeback or a resale. While it was void, its buyer was free to buy another.
bool has_come_back(const Order::State& order, const TicketId& id, const Ticket::State& ticket) {
  const Order::Payment* payment = order.captured_payment();
  return (ticket.undone_return_at && payment && payment->has_dispute_in(Dispute::Status::won)) ||
         has_undone_resale(order, id);
}

void report_excess(const LimitUses& uses, const std::string& kind, const ReplayReport& report) {
  for (const auto& [key, use] : uses)
    if (use.tickets > use.limit)
      report(std::format("P10: show {}: {} {} has {} tickets, over the limit of {}",
                         key.first.hex(), kind, key.second, use.tickets, use.limit));
}

}  // namespace

void check_allocations(const ReplayedStates<Show>& shows, const ReplayedStates<Ticket>& tickets,
                       const ReplayedStates<Order>& orders, const ReplayReport& report) {
  LimitUses quotas;
  LimitUses buyers;
  for (const auto& [stream, replayed] : orders) {
    const Order::State& order = replayed.state;
    if (!order.show) continue;
    const OrderId id = *key_of<Order>(stream);
    const auto fault = [&](const std::string& what) {
      report("P10: order " + id.hex() + " " + what);
    };
    const auto found_show = shows.find(stream_of(order.show->id));
    if (found_show == shows.end()) {
      fault("is for a show that does not exist");
      continue;
    }
    const Show::State& show = found_show->second.state;
    const bool is_cancelled = order.status == Order::Status::cancelled;
    std::size_t unsettled = 0;
    for (const OrderedSeat& seat : order.show->seats) {
      const auto found = tickets.find(stream_of(seat.ticket));
      const Ticket::State* ticket = found == tickets.end() ? nullptr : &found->second.state;
      if (ticket && ticket->hold && ticket->hold->order == id && !ticket->hold->sold) ++unsettled;
      if (is_cancelled || order.find_return(seat.ticket) || (ticket && was_resold_by(*ticket, id)))
        continue;
      if (!ticket || !names_order(*ticket, id))
        fault("does not hold its ticket " + seat.ticket.hex());
      if (show.cancellation_finished && !order.is_called_off)
        fault("has outlived its cancelled show");
      if (order.resale) continue;
      const Show::CategoryIndex index{show.categories};
      auto owner = index.find(seat.category);
      // The order has the name that the category had then.
      if (ticket && ticket->seat.category < show.categories.size()) owner = ticket->seat.category;
      if (owner && !show.categories[*owner].shares.empty())
        owner = index.find(show.categories[*owner].shares);
      const auto& quota = owner ? show.categories[*owner].name : seat.category;
      quotas[{order.show->id, quota}].add(seat.capacity);
      if (seat.extra || (ticket && has_come_back(order, seat.ticket, *ticket))) continue;
      const std::uint64_t limit = order.show->limit_per_buyer;
      buyers[{order.show->id, order.guest && ticket ? ticket->buyer.text : order.buyer.text}].add(
          limit == 0 ? std::numeric_limits<std::uint64_t>::max() : limit);
    }
    if (order.has_ended() && unsettled != 0 && unsettled != order.show->seats.size())
      fault("has sold or released only some of its tickets");
  }
  report_excess(quotas, "quota", report);
  report_excess(buyers, "buyer", report);
}

}  // namespace usher
