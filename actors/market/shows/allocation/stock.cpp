#include "actors/market/shows/allocation/stock.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/core/shard_reads.hpp"
#include "actors/market/shows/show_hosting.hpp"

namespace usher {

Answered<std::shared_ptr<Stock>> read_stock(const Journal& journal, ShardNumber shard,
                                            const ShowId& id, std::shared_ptr<Stock> known) {
  const auto stored = stored_aggregate<Show>(journal, shard, id);
  if (!stored) return failed_with(Failure::unavailable);
  if (!stored->state) return std::shared_ptr<Stock>{};
  const Show::State& show = *stored->state;
  if (show.stage == Show::Stage::draft) return std::make_shared<Stock>(id, show, SeatPlan{});
  // The orders that are paid later are counted only if the show offered that when it was read.
  if (known && known->inventory.show().stage != Show::Stage::draft &&
      known->inventory.show().plan.digest == show.plan.digest &&
      (!show.details.pay_later || known->inventory.show().details.pay_later)) {
    known->inventory.update(show);
    return known;
  }
  auto plan = read_plan(journal, id, show);
  if (!plan) return failed_with(Failure::unavailable);
  auto stock = std::make_shared<Stock>(id, show, *std::move(plan));
  const auto progress = stored_aggregate<SaleProgress>(journal, shard, SaleProgressId{id.bytes()});
  if (!progress) return failed_with(Failure::unavailable);
  if (progress->state) stock->progress = *progress->state;
  bool are_orders_read = true;
  const auto add_ticket = [&](const TicketId&, const Ticket::State& ticket) {
    const Ticket::Hold* sale = ticket.sale();
    if (!sale || !sale->transferred || ticket.resales.empty())
      return stock->inventory.observe(ticket.seat.index, &ticket);
    const auto order = stored_aggregate<Order>(journal, shard, sale->order);
    are_orders_read = are_orders_read && order && order->state;
    if (are_orders_read) stock->inventory.observe(ticket.seat.index, &ticket, &order->state->buyer);
  };
  const auto add_waiter = [&](const WaiterId& key, const Waiter::State& waiter) {
    if (waiter.status == Waiter::Status::waiting)
      stock->waiting.add({key, waiter.wish});
    else if (stock->inventory.held_until(OrderId{key.bytes()}))
      stock->waiting.note_offer({key, waiter.wish});
  };
  if (!visit_slot_rows<Ticket>(journal, id.slot(), View::tickets_by_show, show_prefix(id),
                               add_ticket) ||
      !visit_slot_rows<Waiter>(journal, id.slot(), View::waiters_by_show, raw_key(id),
                               add_waiter) ||
      !are_orders_read)
    return failed_with(Failure::unavailable);
  if (!show.details.pay_later) return stock;
  for (const HeldOrder& held : stock->inventory.holds({std::nullopt, Show::places_max})) {
    const auto order = stored_aggregate<Order>(journal, shard, held.id);
    if (!order || !order->state) return failed_with(Failure::unavailable);
    if (const PayLater* terms = order->state->pay_later(); terms && !terms->by_staff)
      stock->inventory.note_deferred(held.id);
  }
  return stock;
}

}  // namespace usher
