#include "actors/market/sales/caf_orders.hpp"

#include "actors/market/core/answers.hpp"
#include "actors/market/core/kept_deadline.hpp"
#include "actors/market/core/leader_calls.hpp"
#include "actors/market/core/local_reads.hpp"
#include "actors/market/sales/order_queries.hpp"
#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "actors/runtime/tasks/task_group.hpp"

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

// The seats of an order are sold in one commit, so one of them tells.
bool are_seats_sold(const Runtime& runtime, const OrderId& id, const Order::State& order) {
  if (order.status != Order::Status::complete || !order.returns.empty() || order.resale)
    return false;
  const auto seat = committed_here<Ticket>(runtime, order.show->seats.back().ticket);
  return seat && seat->state->hold && seat->state->hold->order == id && seat->state->hold->sold;
}

// CafOrders::with_ticket for an order of a show.
void when_seats_settled(const Runtime& runtime, OrderId id, const Seen<Order>& order,
                        TimeMs deadline, Callback<Seen<Order>> done) {
  Allocator::Settle settle{id, Order::outcome_for_seats(*order.state)};
  if (runtime.clock.now_ms() - settle.outcome.tickets.back().ended_at >= told_within_ms ||
      are_seats_sold(runtime, id, *order.state))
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
                     BuyerLimit& reservations, const MarketOptions& options, PaymentParts payments)
    : market_(market),
      queries_(queries),
      door_(queries.door()),
      readers_(readers),
      reservations_(reservations),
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
    if (!answer || !answer->state->has_ended() || !answer->state->has_tickets())
      return done(std::move(answer));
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

Task<Seen<Order>> CafOrders::ask(OrderId id, Order::Command command, AskOptions options) {
  return ask_until(id, std::move(command), std::nullopt, options);
}
Task<Seen<Order>> CafOrders::ask_until(OrderId id, Order::Command command,
                                       std::optional<PaymentId> awaited, AskOptions options) {
  const auto until = awaited ? std::optional{PaymentSettled{*awaited}} : std::nullopt;
  return from_callback<Seen<Order>>(
      [this, id, command = std::move(command), options, until](Callback<Seen<Order>> done) mutable {
        auto when_both = with_ticket(id, options.deadline, std::move(done));
        door_.ask<Order>(id, std::move(command), options, until,
                         reservations_.noting_the_end(id, std::move(when_both)));
      });
}

Task<Seen<Order>> CafOrders::pay(OrderId id, Order::StartPayment start, AskOptions options) {
  const KeptDeadline deadline{options.deadline, now()};
  auto paid = co_await attempt(pay_now(id, start, options));
  if (paid || !is(paid.error(), Rejection::payment_in_flight)) co_return paid;
  co_await make_way_for(id, start, deadline.seen_at(now()));
  options.deadline = deadline.seen_at(now());
  co_return co_await pay_now(id, std::move(start), options);
}

// The same token again is a second click, which must not end its own challenge.
Task<> CafOrders::make_way_for(OrderId id, Order::StartPayment start, TimeMs deadline) {
  const KeptDeadline kept{deadline, now()};
  const auto order = co_await get(id, deadline);
  if (order.state->status != Order::Status::awaiting_payment) co_return {};
  const Order::Payment& earlier = order.state->payments.back();
  if (earlier.token == start.token ||
      (!earlier.is_challenged() && earlier.intent.phase != Intent::Phase::cancelling))
    co_return rejected_as(Rejection::payment_in_flight);
  const auto permit = market_.leaders.permit_to_wait();
  const auto awaited = permit ? std::optional{earlier.id} : std::nullopt;
  const Order::Command leave = Order::LeaveChallenge{start.payer, earlier.id};
  const AskOptions options{kept.seen_at(now()), std::nullopt};
  const auto left = co_await ask_until(id, leave, awaited, options);
  if (!PaymentSettled{earlier.id}.holds(left)) co_return std::unexpected(not_awaited());
  co_return {};
}

// Who waits has a place among the requests in flight all the time, and the gateway may be slow for
// thousands. So only some wait: the others' payments go their way as well, and are looked at again.
Task<Seen<Order>> CafOrders::pay_now(OrderId id, Order::StartPayment start, AskOptions options) {
  const KeptDeadline deadline{options.deadline, now()};
  const PaymentId payment = start.payment;
  auto complete = co_await payments_.add_terms(id, std::move(start), options.deadline);
  options.deadline = deadline.seen_at(now());

  auto permit = market_.leaders.permit_to_wait();
  const auto awaited = permit ? std::optional{payment} : std::nullopt;
  auto answer = co_await attempt(ask_until(id, std::move(complete), awaited, options));
  permit.reset();

  if (!answer) co_return answer;
  if (!PaymentSettled{payment}.holds(*answer)) co_return std::unexpected(not_awaited());
  const auto* found = answer->state->find_payment(payment);
  if (found->status == Order::PaymentStatus::captured || found->is_challenged()) co_return answer;
  Refusal refusal{Rejection::payment_declined, answer->version, {}};
  explain_decline(refusal, *found);
  co_return std::unexpected(std::move(refusal));
}

Task<Seen<Order>> CafOrders::get(OrderId id, TimeMs deadline) {
  return from_callback<Seen<Order>>([this, id, deadline](Callback<Seen<Order>> done) {
    door_.get<Order>(id, deadline, with_ticket(id, deadline, std::move(done)));
  });
}

Task<std::size_t> CafOrders::tell_tickets(const std::vector<OrderRow>& orders) const {
  std::vector<Task<Seen<Order>>> telling;
  telling.reserve(orders.size());
  for (const OrderRow& row : orders) {
    const Seen<Order> order{row.version, std::make_shared<const Order::State>(row.state)};
    telling.push_back(
        from_callback<Seen<Order>>([this, id = row.id, order](Callback<Seen<Order>> done) {
          with_ticket(id, now() + tell_ms_max, std::move(done))(order);
        }));
  }
  return all_of(std::move(telling));
}

// Whoever reads here that an order has ended is behind its ticket's release, too.
Task<Page<OrderRow>> CafOrders::orders_of(UserId buyer, PageRequest page) {
  for (int times = 0;; ++times) {
    order_query::OrdersOf query{buyer, page, now() - told_within_ms};
    auto checked = co_await read_list(queries_, readers_, std::move(query));
    std::vector<OrderRow> untold;
    for (const auto& each : checked.rows)
      if (each.is_ticket_behind) untold.push_back(each.row);
    if (untold.empty() || times == tell_times_max) co_return without_checks(std::move(checked));
    co_await attempt(tell_tickets(untold));
  }
}

Task<Page<UnsettledRow>> CafOrders::unsettled(PageRequest page) {
  return read_list(queries_, readers_, order_query::UnsettledOrders{std::move(page), now()});
}

Task<std::vector<HistoryEntry<Order>>> CafOrders::history(OrderId id, Piece piece) {
  for (int times = 0;; ++times) {
    order_query::OrderHistory query{id, piece, now() - told_within_ms};
    auto checked = co_await read_list(queries_, readers_, std::move(query));
    if (checked.rows.empty() || !checked.rows.back().is_ticket_behind || times == tell_times_max)
      co_return without_checks(std::move(checked)).rows;
    const auto& last = checked.rows.back().row;
    const std::vector<OrderRow> untold{{id, last.version, last.state}};
    co_await attempt(tell_tickets(untold));
  }
}

}  // namespace usher
