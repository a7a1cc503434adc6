// Sales and refunds for cash, and moves to other seats.
#include <algorithm>
#include <limits>
#include <utility>

#include "actors/market/audience/audience_service.hpp"
#include "actors/market/audience/reservations.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

Task<Page<CounterMovement>> cash_movements(Invocation call) {
  const SellerPeriod always{call.user(), 0, std::numeric_limits<TimeMs>::max()};
  return call.market.audience.movements_in(always, PageRequest{1'000, {}});
}

Story pay_back(Shop& shop, Sale& sale, std::vector<TicketId> tickets, bool& is_granted) {
  return ask_for_refund(shop, sale, {shop.new_id<RefundId>(), sale.payee, std::move(tickets), true},
                        is_granted);
}

bool has_had(const Sale& sale, const TicketId& ticket) {
  return std::ranges::any_of(sale.lines, [&](const Line& line) {
    return line.ticket == ticket || line.moved_between.contains(ticket);
  });
}

}  // namespace

Story sell_at_box_office(Shop& shop) {
  ShowFacts& show = any_show(shop);
  if (std::exchange(show.are_prices_in_use, true)) co_return Done{};
  const OrderRequest wanted = any_order(shop.dice, show);
  AtCounter counter;
  counter.sale.tender = shop.dice.one_in(4) ? Tender::complimentary : Tender::cash;
  counter.contact.name = "Visitor";
  counter.contact.email = "visitor@example.com";
  const OnceKey key = shop.new_key();
  const auto sold =
      co_await attempt(shop.client.call(show.seller, request::sell, wanted, counter, key));
  show.are_prices_in_use = false;
  if (!sold) co_return Done{};
  const Order::State& order = *std::get<Seen<Order>>(sold->order).state;
  Sale& sale = enter_order(shop, sold->id, order, wanted.code, /*is_at_counter=*/true);
  if (counter.sale.tender == Tender::complimentary)
    for (Line& line : sale.lines) line.price = 0;
  complete(shop, sale, std::nullopt);
  co_return Done{};
}

// After a cancellation, this pays what is owed.
Story refund_at_box_office(Shop& shop, Sale& sale) {
  const std::vector<TicketId> tickets(shop.dice.below(2), any_line(shop, sale).ticket);
  bool is_granted = false;
  co_await pay_back(shop, sale, tickets, is_granted);
  if (!is_granted) co_return Done{};
  shop.count("refunded at the counter");
  shop.books.refund_tickets(sale, tickets);
  co_return Done{};
}

// A repeated move is rejected once the show is cancelled, so the order says what has happened.
Story move_seat(Shop& shop, Sale& sale) {
  if (sale.show != &shop.books.shows.front()) co_return Done{};
  Line& line = any_line(shop, sale);
  const TicketId from = line.ticket;
  const TicketId to = ticket_at(sale.show->id, shop.dice.below(seat_count));
  if (has_had(sale, to)) co_return Done{};
  const bool was_closed = shop.closed_accounts.contains(line.seat->holder);
  const std::vector<WantedMove> moves(1, WantedMove{from, to});
  const auto moved =
      co_await attempt(shop.client.call(sale.show->seller, move_buyer, sale.id, moves));
  const auto order = co_await attempt(shop.client.call(the_operator, request::read_order, sale.id));
  const auto items = order.value().state->items();
  const bool has_moved = std::ranges::contains(items, to, &LineItem::ticket);
  const std::string& story = shop.notes[sale.first().id];
  shop.expect(has_moved || !moved, "moves", "an acknowledged move is lost" + story);
  if (!has_moved) co_return Done{};
  Seat& seat = *line.seat;
  shop.expect(!line.resale && !line.has_ended && !seat.is_used && !was_closed, "moves",
              "a resold, void, used or unreachable ticket was moved" + story);
  const Ticket::Command check_in =
      Ticket::CheckIn{{sale.payee}, seat.codes.back(), {shop.new_id<ScanId>()}};
  const auto scanned =
      co_await attempt(shop.client.call(sale.payee, request::change_ticket, from, check_in));
  shop.expect(!scanned, "door", "the ticket for the former seat admitted" + story);
  line.moved_between.insert(from);
  line.moved_between.insert(to);
  line.ticket = seat.ticket = to;
  seat.codes.emplace_back();  // the holder reads the new one from the shop
  ++shop.books.mails[{MailKind::seats_moved, seat.holder, sale.id.hex()}];
  shop.note(sale, "moved from " + from.hex() + " to " + to.hex());
  co_return Done{};
}

Story expect_cash_report(Shop& shop, UserId seller, Cents in_till) {
  Cents reported = 0;
  const auto page = co_await attempt(shop.client.call(seller, cash_movements));
  for (const CounterMovement& each : page.value().rows)
    reported += each.is_refund ? -each.amount.minor : each.amount.minor;
  shop.expect(
      reported == in_till, "cash",
      "the report has " + std::to_string(reported) + ", and the till " + std::to_string(in_till));
  co_return Done{};
}

Story compare_cash_report(Shop& shop) {
  for (const ShowFacts& show : shop.books.shows) {
    Cents in_till = 0;
    for (const auto& [id, sale] : shop.books.sales)
      if (sale.is_at_counter && sale.is_paid && sale.show == &show)
        in_till += sale.total() - sale.paid_back_at_counter();
    co_await expect_cash_report(shop, show.seller, in_till);
  }
  co_return Done{};
}

// A buyer whose move is lost has an earlier seat again.
Story look_up_moved_seats(Shop& shop) {
  for (Sale* sale : shop.first_sales) {
    const auto order =
        co_await attempt(shop.client.call(the_operator, request::read_order, sale->id));
    if (!order) continue;
    const auto items = order->state->items();
    for (std::size_t i = 0; i < items.size(); ++i) {
      Line& line = sale->lines.at(i);
      if (!line.moved_between.contains(items[i].ticket) || line.ticket == items[i].ticket) continue;
      line.ticket = line.seat->ticket = items[i].ticket;
      shop.count("move lost");
    }
  }
  co_return Done{};
}

// No gateway knows of them, so the box office enters them again.
Story repeat_cash_refunds(Shop& shop) {
  for (Sale* sale : shop.first_sales)
    for (const Line& line : sale->lines) {
      if (!sale->is_at_counter || !sale->is_paid || !line.is_refunded) continue;
      bool is_granted = false;
      const std::vector<TicketId> tickets(1, line.ticket);
      co_await pay_back(shop, *sale, tickets, is_granted);
    }
  co_return Done{};
}

}  // namespace usher::sim::shop
