#include "actors/market/sales/caf_orders.hpp"

#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/sales/order_queries.hpp"
#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/runtime/routing/forwarding.hpp"

namespace usher {

namespace {

// Of an order that ended longer ago its ticket has heard: it tells it at once, and again after a
// second or so if need be.
constexpr DurationMs told_within_ms = 5 * 60'000;

// How long a list waits until the tickets of its orders have heard of their ends; and how often, as
// it is read again behind that, and further ones may have ended.
constexpr DurationMs tell_ms_max = 5'000;
constexpr int tell_times_max = 3;

// Thousands stand before this payment: who asked again at once would only add to them.
Refusal not_awaited() {
  Refusal refusal{Failure::unknown, 0, {}};
  refusal.retry_after_ms = 10'000;
  return refusal;
}

// CafOrders::with_ticket for an order of a show.
void when_seats_settled(const Runtime& runtime, OrderId id, const Seen<Order>& order,
                        TimeMs deadline, Callback<Seen<Order>> done) {
  Allocator::Settle settle{id, Order::outcome_for_seats(*order.state)};
  if (runtime.clock.now_ms() - settle.outcome.tickets.back().ended_at >= told_within_ms)
    return done(order);
  auto settled = [order, done = std::move(done)](const Answered<Seen<Allocator>>& heard) {
    if (!heard) return done(failed_with(Failure::unknown));
    done(order);
  };
  send_to_leader(runtime,
                 Ask<Allocator>{{order.state->show->id},
                                std::move(settle),
                                {deadline, std::nullopt},
                                {},
                                exactly_once<Seen<Allocator>>(runtime, std::move(settled))});
}

// CafOrders::with_ticket for an order whose tickets or other sales have yet to follow it.
void when_cleared(const Runtime& runtime, OrderId id, const Seen<Order>& order, TimeMs deadline,
                  Callback<Seen<Order>> done) {
  auto cleared = [&runtime, id, deadline,
                  done = std::move(done)](const Answered<Seen<Allocator>>& heard) {
    if (!heard) return done(failed_with(Failure::unknown));
    const Seen<Order> now{heard->version, {heard->state, &heard->state->order.value()}};
    if (now.state->show) return when_seats_settled(runtime, id, now, deadline, done);
    done(now);
  };
  send_to_leader(runtime,
                 Ask<Allocator>{{order.state->clearer()},
                                Allocator::Clear{id},
                                {deadline, std::nullopt},
                                {},
                                exactly_once<Seen<Allocator>>(runtime, std::move(cleared))});
}

template <class R>
Page<R> without_checks(Page<TicketChecked<R>> checked) {
  Page<R> page{{}, std::move(checked.next)};
  page.rows.reserve(checked.rows.size());
  for (auto& each : checked.rows) page.rows.push_back(std::move(each.row));
  return page;
}

}  // namespace

CafOrders::CafOrders(Market& market, RemoteQueries& queries, const ListReaders& readers,
                     LimitedReservations& reservations, const MarketOptions& options,
                     PaymentParts payments)
    : queries_(queries),
      door_(queries.door()),
      readers_(readers),
      reservations_(reservations),
      options_(options),
      payments_(market, *this, queries, readers, options, std::move(payments)) {
  using namespace order_query;
  define_lists<OrdersOf, OrderHistory, UnsettledOrders, SalesOf, AllOrders, OrderByReference>(
      queries, readers);
}

// An order that has ended stands in two streams: its own, and its ticket's, which follows by a
// message. Whoever hears of the end hears it when both are done, so that every later read, of the
// ticket, lists, histories or the feed, shows it (read your own writes).
Callback<Seen<Order>> CafOrders::with_ticket(OrderId id, TimeMs deadline,
                                             Callback<Seen<Order>> done) const {
  return [&runtime = door_.runtime(), id, deadline = KeptDeadline{deadline, now()},
          done = std::move(done)](Answered<Seen<Order>> answer) mutable {
    if (!answer || !answer->state->has_ended()) return done(std::move(answer));
    if (answer->state->awaits_clearing())
      return when_cleared(runtime, id, *answer, deadline.seen_at(runtime.clock.now_ms()),
                          std::move(done));
    if (answer->state->show)
      return when_seats_settled(runtime, id, *answer, deadline.seen_at(runtime.clock.now_ms()),
                                std::move(done));
    const auto outcome = Order::outcome_for_ticket(*answer->state);
    if (runtime.clock.now_ms() - outcome.ended_at >= told_within_ms) return done(std::move(answer));
    const TicketId ticket = outcome.ticket;
    // What the order itself has told it, or is about to: repeats change nothing.
    Ticket::Command command = ticket_command(id, outcome);
    auto told = [answer = std::move(answer),
                 done = std::move(done)](Answered<Seen<Ticket>> heard) mutable {
      // Whatever became of that, the order's own end is durable.
      if (!heard && std::holds_alternative<Failure>(heard.error().why))
        return done(failed_with(Failure::unknown));
      done(std::move(answer));
    };
    Ask<Ticket> ask{
        ticket, std::move(command), {}, {}, exactly_once<Seen<Ticket>>(runtime, std::move(told))};
    ask.options.deadline = deadline.seen_at(runtime.clock.now_ms());
    send_to_leader(runtime, std::move(ask));
  };
}

void CafOrders::ask(OrderId id, Order::Command command, AskOptions options,
                    Callback<Seen<Order>> done) {
  ask_until(id, std::move(command), std::nullopt, options, std::move(done));
}
void CafOrders::ask_until(OrderId id, Order::Command command, std::optional<PaymentId> awaited,
                          AskOptions options, Callback<Seen<Order>> done) {
  if (!all_nodes_read(command)) return done(awaits_upgrade());
  auto when_both = with_ticket(id, options.deadline, std::move(done));
  const auto until = awaited ? std::optional{PaymentSettled{*awaited}} : std::nullopt;
  door_.ask<Order>(id, std::move(command), options, until,
                   reservations_.noting_the_end(id, std::move(when_both)));
}

void CafOrders::pay(OrderId id, Order::StartPayment start, AskOptions options,
                    Callback<Seen<Order>> done) {
  auto then = [this, id, options, deadline = KeptDeadline{options.deadline, now()},
               done = std::move(done)](Answered<Order::StartPayment> complete) mutable {
    if (!complete) return done(tl::unexpected(std::move(complete.error())));
    options.deadline = deadline.seen_at(now());
    start_payment(id, *std::move(complete), options, std::move(done));
  };
  payments_.add_terms(id, std::move(start), options.deadline, std::move(then));
}

// Who waits has a place among the requests in flight all the time, and the gateway may be slow for
// thousands. So only some wait: the others' payments go their way as well, and are looked at again.
void CafOrders::start_payment(OrderId id, Order::StartPayment start, AskOptions options,
                              Callback<Seen<Order>> done) {
  const PaymentId payment = start.payment;
  const bool waits = awaited_->fetch_add(1) < options_.payments_awaited_max;
  if (!waits) awaited_->fetch_sub(1);
  auto judge = [payment, waits, awaited = awaited_,
                done = std::move(done)](Answered<Seen<Order>> answer) {
    if (waits) awaited->fetch_sub(1);
    if (!answer) return done(std::move(answer));
    if (!PaymentSettled{payment}.holds(*answer)) return done(tl::unexpected(not_awaited()));
    const auto* found = answer->state->find_payment(payment);
    if (found->status == Order::PaymentStatus::captured || found->is_challenged())
      return done(std::move(answer));
    Refusal refusal{Rejection::payment_declined, answer->version, {}};
    explain_decline(refusal, *found);
    done(tl::unexpected(std::move(refusal)));
  };
  ask_until(id, std::move(start), waits ? std::optional{payment} : std::nullopt, options,
            std::move(judge));
}

void CafOrders::get(OrderId id, TimeMs deadline, Callback<Seen<Order>> done) {
  door_.get<Order>(id, deadline, with_ticket(id, deadline, std::move(done)));
}

void CafOrders::when_told(const std::vector<OrderRow>& orders, std::function<void()> then) const {
  const auto left = std::make_shared<std::atomic<std::size_t>>(orders.size());
  const Callback<Seen<Order>> told = [left, then = std::move(then)](const Answered<Seen<Order>>&) {
    if (left->fetch_sub(1) == 1) then();
  };
  for (const OrderRow& row : orders)
    with_ticket(row.id, now() + tell_ms_max,
                told)(Seen<Order>{row.version, std::make_shared<const Order::State>(row.state)});
}

// Whoever reads here that an order has ended is behind its ticket's release, too.
void CafOrders::orders_of(UserId buyer, PageRequest page, Callback<Page<OrderRow>> done) {
  list_orders(std::move(buyer), std::move(page), tell_times_max, std::move(done));
}
void CafOrders::list_orders(UserId buyer, PageRequest page, int times,
                            Callback<Page<OrderRow>> done) {
  auto then = [this, buyer, page, times,
               done = std::move(done)](Answered<Page<TicketChecked<OrderRow>>> checked) {
    if (!checked) return done(tl::unexpected(std::move(checked.error())));
    std::vector<OrderRow> untold;
    for (const auto& each : checked->rows)
      if (each.is_ticket_behind) untold.push_back(each.row);
    if (untold.empty() || times == 0) return done(without_checks(*std::move(checked)));
    when_told(untold, [=, this] { list_orders(buyer, page, times - 1, done); });
  };
  run_list(queries_, readers_,
           order_query::OrdersOf{std::move(buyer), std::move(page), now() - told_within_ms},
           std::move(then));
}

void CafOrders::unsettled(PageRequest page, Callback<Page<UnsettledRow>> done) {
  run_list(queries_, readers_, order_query::UnsettledOrders{std::move(page), now()},
           std::move(done));
}
void CafOrders::history(OrderId id, Piece piece, Callback<std::vector<HistoryEntry<Order>>> done) {
  read_history(id, std::move(piece), tell_times_max, std::move(done));
}
void CafOrders::read_history(OrderId id, Piece piece, int times,
                             Callback<std::vector<HistoryEntry<Order>>> done) {
  using Checked = Page<TicketChecked<HistoryEntry<Order>>>;
  auto then = [this, id, piece, times, done = std::move(done)](Answered<Checked> checked) {
    if (!checked) return done(tl::unexpected(std::move(checked.error())));
    if (checked->rows.empty() || !checked->rows.back().is_ticket_behind || times == 0)
      return done(without_checks(*std::move(checked)).rows);
    const auto& last = checked->rows.back().row;
    when_told({{id, last.version, last.state}},
              [=, this] { read_history(id, piece, times - 1, done); });
  };
  run_list(queries_, readers_,
           order_query::OrderHistory{id, std::move(piece), now() - told_within_ms},
           std::move(then));
}

}  // namespace usher
