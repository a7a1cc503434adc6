#include <set>
#include <utility>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/audience/reservations.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {
namespace box_office {
namespace {

// A closed account could not get its new ticket. One that closes after this look has a claim.
Task<> check_holders(Invocation call, OrderId id, UserId buyer, std::vector<WantedMove> moves) {
  std::set<UserId> holders;
  for (const WantedMove& move : moves) {
    const auto ticket = co_await attempt(call.market.tickets.get(move.from, call.deadline()));
    if (!ticket && !is(ticket.error(), Rejection::not_found))
      co_return std::unexpected{ticket.error()};
    const Ticket::Hold* sale = ticket ? ticket->state->sale() : nullptr;
    if (sale && sale->order == id) holders.insert(sale->holder.value_or(buyer));
  }
  holders.erase(guest_of(id));
  const auto open = co_await addresses_of(call, holders);
  if (open.size() == holders.size()) co_return {};
  co_return rejected_as(
      Rejection::seat_not_movable,
      phrase("The holder's account is closed, so a new ticket could not be delivered"));
}

}  // namespace
}  // namespace box_office

Task<Seen<Order>> move_buyer(Invocation call, OrderId id, std::vector<WantedMove> moves) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  co_await authorise(call, Action::sell_at_counter, sale.first_seller());
  co_await box_office::check_holders(call, id, sale.order.state->buyer, moves);
  const Allocator::Command move = Allocator::Move{
      id, std::move(moves), CodeId{call.market.ids.new_payment_id(id.slot()).bytes()}};
  const auto moved =
      co_await call.market.allocation.allocate(sale.order.state->clearer(), move, call.deadline());
  co_return Seen<Order>{moved.version, {moved.state, &moved.state->order.value()}};
}

}  // namespace usher
