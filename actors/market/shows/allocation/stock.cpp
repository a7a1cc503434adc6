#include "actors/market/shows/allocation/stock.hpp"

#include <algorithm>
#include <limits>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/runtime/projections/page_of_rows.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher {
namespace {

template <class A, class Visit>
bool visit_show_rows(const Journal& journal, const ShowId& show, View view, std::string prefix,
                     Visit visit) {
  const ShardSet shards{ShardMap{journal.shard_count()}.shard_of(show.slot())};
  RowQuery query;
  query.shards = &shards;  // fails if the shard has moved away
  query.view = static_cast<std::uint8_t>(view);
  query.prefix = std::move(prefix);
  const auto take = [&](const Row&, const RowState<A>& found) { visit(found.key, found.state); };
  return read_page_of<A>(
             journal, query, [] { return false; }, take)
      .has_value();
}

// The sandbox accepts prices up to 2^53, so a sum could overflow.
void add_capped(Money& sum, Money amount) {
  sum.minor = std::min(sum.minor + amount.minor, std::numeric_limits<std::int64_t>::max() / 2);
}

DurationMs bucket_width(DurationMs span) {
  constexpr DurationMs day_ms = 86'400'000;
  const DurationMs least = span / (ShowSales::buckets_max - 1) + 1;
  for (const DurationMs width : {1'000, 10'000, 60'000, 600'000, 3'600'000, 21'600'000})
    if (width >= least) return width;
  return (least + day_ms - 1) / day_ms * day_ms;
}

void fill_buckets(const std::vector<SalesBucket>& payments, ShowSales& sales) {
  if (payments.empty()) return;
  const auto ends =
      std::minmax_element(payments.begin(), payments.end(),
                          [](const auto& a, const auto& b) { return a.from < b.from; });
  sales.bucket_ms = bucket_width(ends.second->from - ends.first->from);
  const TimeMs start = ends.first->from - ends.first->from % sales.bucket_ms;
  for (TimeMs from = start; from <= ends.second->from; from += sales.bucket_ms)
    sales.buckets.push_back({from, 0, {}});
  for (const SalesBucket& payment : payments) {
    auto& bucket =
        sales.buckets[static_cast<std::size_t>((payment.from - start) / sales.bucket_ms)];
    bucket.tickets += payment.tickets;
    add_capped(bucket.takings, payment.takings);
  }
}

}  // namespace

Answered<std::shared_ptr<Stock>> read_stock(const Journal& journal, ShardNumber shard,
                                            const ShowId& id, std::shared_ptr<Stock> known) {
  const auto stored = stored_aggregate<Show>(journal, shard, id);
  if (!stored) return failed_with(Failure::unavailable);
  if (!stored->state) return std::shared_ptr<Stock>{};
  const Show::State& show = *stored->state;
  if (show.stage == Show::Stage::draft) return std::make_shared<Stock>(id, show, SeatPlan{});
  if (known && known->inventory.show().stage != Show::Stage::draft) {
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
  if (!visit_show_rows<Ticket>(journal, id, View::tickets_by_show, show_prefix(id), add_ticket) ||
      !visit_show_rows<Waiter>(journal, id, View::waiters_by_show, raw_key(id), add_waiter) ||
      !are_orders_read)
    return failed_with(Failure::unavailable);
  return stock;
}

Answered<ShowSales> read_show_sales(const Journal& journal, const ShowId& id) {
  ShowSales sales;
  std::vector<SalesBucket> payments;
  const auto add_order = [&](const OrderId&, const Order::State& order) {
    if (order.resale && order.resale->by_payout) return;  // the reseller's money
    const SaleAmounts amounts = order.amounts();
    const Money kept{amounts.net.minor + amounts.fee.minor};
    ++sales.orders;
    add_capped(sales.takings, kept);
    add_capped(sales.refunded, amounts.refunded);
    std::uint64_t tickets = 0;
    for (const OrderedSeat& seat : order.show->seats) {
      const TicketResale* resale = order.find_resale(seat.ticket);
      if (!order.find_return(seat.ticket) && (!resale || resale->by_payout)) ++tickets;
    }
    payments.push_back({order.ended_at, tickets, kept});
  };
  const auto add_ticket = [&](const TicketId&, const Ticket::State& ticket) {
    if (ticket.admission) ++sales.checked_in;
  };
  if (!visit_show_rows<Order>(journal, id, View::orders_by_show, raw_key(id), add_order) ||
      !visit_show_rows<Ticket>(journal, id, View::tickets_by_show, show_prefix(id), add_ticket))
    return failed_with(Failure::unavailable);
  fill_buckets(payments, sales);
  return sales;
}

}  // namespace usher
