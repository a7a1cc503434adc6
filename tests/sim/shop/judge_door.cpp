// When a ticket admits, and what staff learn about its holder.
#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "actors/market/admission/entry.hpp"
#include "actors/market/admission/own_answers.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "tests/sim/shop/judge.hpp"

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

}  // namespace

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
