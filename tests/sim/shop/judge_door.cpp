// When a ticket admits, and what staff learn about its holder.
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "actors/market/admission/entry.hpp"
#include "actors/market/admission/own_answers.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "tests/sim/shop/judge.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

constexpr DurationMs hour_ms = 3'600'000;

// The route's steps, without the signature of the code.
Task<Seen<Ticket>> scan_at_door(Invocation call, TicketId ticket, Ticket::CheckIn scan,
                                std::optional<ShowSummary> show) {
  const DoorKind door = scan.staff.show ? DoorKind::one_show : DoorKind::any_show;
  if (show) scan.times = door_times(*show, scan.scan.at, door);
  return admit_ticket(std::move(call), ticket, std::move(scan));
}

// The shows are in UTC, and a day begins at 04:00.
Ticket::Period entry_period(const Occasion& when, bool is_own_door) {
  const auto start_of_day = [](TimeMs time) {
    return time - (time - 4 * hour_ms) % (24 * hour_ms);
  };
  const TimeMs from = when.starts_at - 4 * hour_ms;
  const TimeMs until = when.ends_at.value();
  if (!is_own_door) return {from, until};
  return {std::min(from, start_of_day(when.starts_at)), start_of_day(until - 1) + 24 * hour_ms};
}

// The show is over, so a scan at an earlier time is one that has waited offline.
Story scan_outside_and_inside(Shop& shop, const Seat& seat, ShowSummary show) {
  Dice& dice = shop.dice;
  const bool is_own_door = dice.one_in(2);
  const auto [from, until] = entry_period(show.occasion, is_own_door);
  const std::vector<TimeMs> outside{from - 1, until, shop.now()};
  Ticket::CheckIn scan{
      {show.seller}, seat.codes.back(), {shop.new_id<ScanId>(), dice.any_of(outside)}};
  if (is_own_door) scan.staff.show = show.id;
  const auto describe = [&] {
    return std::to_string(scan.scan.at - show.occasion.starts_at) + " ms after the start" +
           shop.notes[seat.chain.front()->id];
  };
  const auto refused =
      co_await attempt(shop.client.call(show.seller, scan_at_door, seat.ticket, scan, show));
  shop.expect(!refused && is(refused.error(), Rejection::outside_entry_time), "entry times",
              "a scan was not refused " + describe());

  if (dice.one_in(2))
    scan.is_late = true;
  else
    scan.scan.at = dice.one_in(2) ? from : until - 1;
  const auto admitted =
      co_await attempt(shop.client.call(show.seller, scan_at_door, seat.ticket, scan, show));
  shop.expect(admitted && admitted->state->was_admitted_by(scan.scan.id), "entry times",
              "a scan did not admit " + describe());
  shop.count(scan.is_late ? "admitted late" : "admitted just in time");
  co_return Done{};
}

enum class ReadAs : std::uint8_t { stored, seller, door };

Task<std::map<OrderId, Order::State>> paid_orders(Invocation call, ShowId show, ReadAs reader) {
  std::map<OrderId, Order::State> orders;
  PageRequest wanted{50, {}};
  do {
    auto page = co_await call.market.ledger.paid_orders_of(show, wanted);
    if (reader == ReadAs::seller) page.rows = co_await with_own_answers(call, page.rows);
    if (reader == ReadAs::door) page.rows = co_await as_seen_at_door(call, page.rows);
    for (const OrderRow& row : page.rows) orders.emplace(row.id, row.state);
    wanted.after = page.next;
  } while (wanted.after);
  co_return orders;
}

bool has_other_holder(const Sale& sale, const Line& line) {
  return line.resale != nullptr || (!line.has_ended && line.seat->holder != sale.buyer);
}

bool has_never_changed_hands(const Line& line) {
  return JudgesBooks::admits(*line.seat) && line.seat->codes.size() == 1;
}

// A buyer answers for the order's first ticket, and the buyer of a resale answers nothing.
void expect_own_answer(Shop& shop, Sale& sale, const Order::State& stored,
                       const Order::State& shown) {
  const auto given = stored.answers.value_or(Answers{}).given;
  const auto read = shown.answers.value_or(Answers{}).given;
  const Line& line = sale.lines.front();
  const std::string of = " of order " + sale.id.hex() + shop.notes[sale.first().id];
  if (sale.earlier || has_other_holder(sale, line)) {
    shop.expect(read.empty(), "answers", "staff see a former holder's answer" + of);
    if (!given.empty())
      shop.count(line.resale ? "reseller's answer withheld" : "giver's answer withheld");
  } else if (has_never_changed_hands(line)) {
    shop.expect(read == given, "answers", "staff do not see the holder's answer" + of);
    if (!given.empty()) shop.count("holder's answer shown");
  }
}

// The door needs the buyer's name while there is a ticket or an extra to collect.
void expect_own_name(Shop& shop, Sale& sale, const Order::State& stored,
                     const Order::State& shown) {
  if (stored.contact.value_or(Contact{}).name.empty()) return;
  const std::string of = " of order " + sale.id.hex() + shop.notes[sale.first().id];
  const auto is_gone = [&](const Line& line) {
    return line.kind == Line::Kind::donation || has_other_holder(sale, line);
  };
  if (std::ranges::all_of(sale.lines, is_gone)) {
    shop.expect(!shown.contact, "answers", "the door sees a former holder's name" + of);
    shop.count("former holder's name withheld");
  } else if (std::ranges::any_of(sale.lines, has_never_changed_hands)) {
    shop.expect(shown.contact == stored.contact, "answers", "the door lacks the name" + of);
  }
}

Task<Seen<Ticket>> scan_at_any_time(Shop& shop, const Seat& seat) {
  const UserId seller = seat.chain.front()->payee;
  const Ticket::CheckIn scan{{seller}, seat.codes.back(), {shop.new_id<ScanId>()}};
  return shop.client.call(seller, admit_ticket, seat.ticket, scan);
}

Task<PlacedOrder> order_ticket(Shop& shop, const UserId& buyer, const TicketId& ticket) {
  OrderRequest wanted;
  wanted.items.push_back({{}, 1, false, ticket});
  return shop.client.call(buyer, request::order, wanted, DurationMs{20'000}, shop.new_key());
}

// The ticket may have an open offer from the time of the tests.
Story try_test_ticket(Shop& shop, const Seat& seat, UserId buyer) {
  Sale& sale = *seat.chain.back();
  const std::string story = shop.notes[sale.first().id];
  const auto scanned = co_await attempt(scan_at_any_time(shop, seat));
  shop.expect(!scanned && is(scanned.error(), Rejection::ticket_void), "test money",
              "the door did not refuse a test ticket" + story);
  shop.count(sale.payment         ? "test ticket refused"
             : sale.is_at_counter ? "test ticket of the box office refused"
                                  : "free test ticket refused");

  const Money price{sale.line_of(seat.ticket).price};
  const bool by_payout = shop.books.mode != PayoutMode::off;
  const auto offered = co_await attempt(
      shop.client.call(seat.holder, request::offer_resale, seat.ticket, sale.id, price, by_payout));
  shop.expect(!offered, "test money", "a test ticket was offered for resale" + story);
  if (!offered && is(offered.error(), Rejection::ticket_void))
    shop.count("offer of a test ticket refused");

  const auto placed = co_await attempt(order_ticket(shop, buyer, seat.ticket));
  if (!placed) co_return Done{};
  const PaymentAttempt wanted{placed->id, shop.new_id<PaymentId>(placed->id.slot()), "pm_visa",
                              buyer.text, Client::step_ms};
  const std::optional<OnceKey> no_key;
  const auto paid = co_await attempt(shop.client.call(buyer, pay_once, wanted, no_key));
  shop.expect(!paid && !shop.bank.ledger.contains(wanted.payment), "test money",
              "a test ticket was resold for real money" + story);
  if (!paid && is(paid.error(), Rejection::ticket_withdrawn))
    shop.count("payment for a test ticket refused");
  co_return Done{};
}

}  // namespace

Story try_test_tickets(Shop& shop) {
  for (const Seat& seat : shop.books.seats)
    if (JudgesBooks::admits(seat))
      shop.client.start(try_test_ticket(shop, seat, shop.any_person().id));
  co_return Done{};
}

Story try_real_ticket(Shop& shop) {
  shop.listings.clear();
  while (shop.listings.empty()) co_await list_ticket(shop);
  const UserId buyer = std::ranges::find_last_if(shop.people, &Person::is_active).front().id;
  const auto placed = co_await attempt(order_ticket(shop, buyer, shop.listings.begin()->first));
  co_await check_out(shop, placed.value().id);
  const Sale& sale = shop.books.sales.at(placed->id);
  if (!sale.is_paid) co_return Done{};
  co_await compare_holders(shop, shop.books.sales.at(placed->id));
  const auto scanned = co_await attempt(scan_at_any_time(shop, *sale.lines.front().seat));
  shop.expect(scanned.has_value(), "test money", "the door refused a real ticket");
  shop.count("real ticket admitted");
  co_return Done{};
}

Story compare_shown_answers(Shop& shop) {
  for (const ShowFacts& show : shop.books.shows) {
    if (show.is_cancelled) continue;  // nobody holds its tickets
    const auto stored =
        co_await attempt(shop.client.call(show.seller, paid_orders, show.id, ReadAs::stored));
    for (const ReadAs reader : {ReadAs::seller, ReadAs::door}) {
      const auto shown =
          co_await attempt(shop.client.call(show.seller, paid_orders, show.id, reader));
      for (const auto& [id, order] : shown.value()) {
        Sale& sale = shop.books.sales.at(id);
        if (!sale.is_paid) continue;
        expect_own_answer(shop, sale, stored.value().at(id), order);
        if (reader == ReadAs::door) expect_own_name(shop, sale, stored->at(id), order);
      }
    }
  }
  co_return Done{};
}

Story try_entry_times(Shop& shop) {
  for (const ShowFacts& facts : shop.books.shows) {
    const auto show = co_await attempt(shop.client.call(facts.seller, show_summary, facts.id));
    for (const Seat& seat : shop.books.seats)
      if (seat.chain.front()->show == &facts && JudgesBooks::admits(seat) && !seat.is_used)
        shop.client.start(scan_outside_and_inside(shop, seat, show.value()));
  }
  co_return Done{};
}

}  // namespace usher::sim::shop
