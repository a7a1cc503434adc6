#include "actors/market/admission/entry.hpp"
#include "actors/market/sales/clearing.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {

Task<Seen<Ticket>> undo_admission(Invocation call, TicketId id, Ticket::UndoCheckIn undo,
                                  std::optional<Version> if_version) {
  const Ticket::Command command = std::move(undo);
  const AskOptions options{call.deadline(), if_version};
  auto ticket = co_await call.market.tickets.ask(id, command, options);
  const Ticket::State& state = *ticket.state;
  const Ticket::Hold* sale = state.sale();
  if (!sale || state.admission || state.resales.empty()) co_return ticket;
  const auto order = co_await attempt(call.market.orders.get(sale->order, call.deadline()));
  if (!order) co_return failed_with(Failure::unknown);
  if (!order->state->find_return(id)) co_return ticket;
  const auto cleared = co_await attempt(clear_order(
      call.market, order->state->clearer(), sale->order, call.deadline(), /*refund=*/std::nullopt));
  if (!cleared) co_return failed_with(Failure::unknown);
  co_return ticket;
}

}  // namespace usher
