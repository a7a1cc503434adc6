// Moving a buyer: the order, its old tickets and its new ones change in one append.
#include <algorithm>
#include <set>

#include "actors/market/core/hosting.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/shows/allocation/clearing_batch.hpp"

namespace usher {

Answered<void> ClearingBatch::move_seats(const Allocator::Move& wanted) {
  const OrderState before = order(wanted.order);
  if (!stock_ || !before->show || before->status != Order::Status::complete)
    return rejected_as(Rejection::seat_not_movable,
                       phrase("Only a paid order for a show can be moved"));
  const Inventory& inventory = stock_->inventory;
  if (inventory.show().stage == Show::Stage::cancelled)
    return rejected_as(Rejection::seat_not_movable, phrase("The show is cancelled"));
  const auto& seats = before->show->seats;
  const auto line_of = [&](const TicketId& id) {
    return std::ranges::find(seats, id, &OrderedSeat::ticket);
  };
  const auto is_done = [&](const WantedMove& each) {
    return line_of(each.from) == seats.end() && line_of(each.to) != seats.end();
  };
  if (std::ranges::all_of(wanted.moves, is_done)) return {};
  for (const OrderedSeat& seat : seats) catch_up(wanted.order, seat.ticket);

  std::vector<SeatMove> moves;
  std::vector<Inventory::Pick> picks;
  std::set<TicketId> named;
  for (const WantedMove& each : wanted.moves) {
    const auto line = line_of(each.from);
    if (line == seats.end()) return rejected_as(Rejection::ticket_not_in_order);
    const TicketState old = ticket(each.from);
    if (const auto why = why_not_moved(wanted.order, *order(wanted.order), each.from, *old);
        !why.empty())
      return rejected_as(Rejection::seat_not_movable,
                         phrase("The ticket for {0} {1}", seat_phrase(*line), why));
    const auto pick = inventory.move_target(each.to, old->seat.category);
    if (!pick) return std::unexpected{pick.error()};
    OrderedSeat seat = inventory.describe(*pick);
    const TicketState target = ticket(each.to);
    // An order names each ticket once, also after it was refunded.
    if (line_of(each.to) != seats.end() || (target && !target->is_unsold()) ||
        !named.insert(each.from).second || !named.insert(each.to).second)
      return rejected_as(Rejection::seat_not_movable,
                         phrase("This order cannot move to {0}", seat_phrase(seat)));
    seat.price = line->price;
    seat.parts = line->parts;
    moves.push_back({each.from, std::move(seat), old->sale()->holder.value_or(before->buyer)});
    picks.push_back(*pick);
  }
  for (std::size_t i = 0; i < moves.size(); ++i)
    exchange(wanted.order, moves[i], picks[i], wanted.code);
  stage(wanted.order, Order::MoveSeats{moves});
  for (const SeatMove& move : moves)
    if (!order_of_guest(move.holder))
      stage(wanted.order, Order::NoteHandback{move.to.ticket, move.holder});
  return {};
}

void ClearingBatch::exchange(const OrderId& id, const SeatMove& move, const Inventory::Pick& pick,
                             CodeId code) {
  const Inventory& inventory = stock_->inventory;
  const Show::State& show = inventory.show();
  const OrderState paid = order(id);
  const OrderedSeat& seat = move.to;
  Ticket::HoldSeat hold{{show.seller, show.details.title, seat.price, inventory.id()},
                        {pick.place, pick.category, seat.section, seat.row, seat.number},
                        id,
                        paid->buyer,
                        now_};
  if (paid->guest) hold.counted_as = ticket(move.from)->buyer;
  stage(move.from, Ticket::Relist{id, now_, /*is_move=*/true});
  stage(seat.ticket, hold);
  stage(seat.ticket, Ticket::Sell{id, paid->ended_at});
  stage(seat.ticket, Ticket::Reissue{{paid->buyer}, move.holder, code, /*is_move=*/true});
  INVARIANT(!ticket(move.from)->valid_code() && ticket(seat.ticket)->valid_code() == code);
}

}  // namespace usher
