// The door, and gifts.
#include "actors/market/admission/entry.hpp"
#include "actors/market/admission/gifts.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

bool can_act(Shop& shop, const UserId& holder) {
  return order_of_guest(holder) || shop.person(holder).is_active;
}

Story take_gift(Shop& shop, UserId to, GiftId gift) {
  co_await attempt(shop.client.call(to, accept_gift, gift));
  co_return Done{};
}

Story withdraw_gift(Shop& shop, const Seat& seat, DurationMs after_ms, bool& is_withdrawn) {
  co_await shop.client.sleep(after_ms);
  const Ticket::Command withdraw = Ticket::OfferGift{{seat.holder}, std::nullopt};
  const auto kept = co_await attempt(
      shop.client.call(seat.holder, request::change_ticket, seat.ticket, withdraw));
  is_withdrawn = kept.has_value();
  co_return Done{};
}

Story give(Shop& shop, Seat& seat) {
  const UserId from = seat.holder;
  const UserId to = shop.any_person().id;
  if (!can_act(shop, from)) co_return Done{};
  Sale& sale = *seat.chain.back();
  const auto code = shop.new_id<CodeId>();
  const Ticket::Command reissue = Ticket::Reissue{{from, sale.id}, to, code};
  // A dead seat's ticket may be this person's again, by another order.
  if (!JudgesBooks::admits(seat)) co_return Done{};
  const auto given =
      co_await attempt(shop.client.call(from, request::change_ticket, seat.ticket, reissue));
  if (!given) co_return Done{};
  seat.holder = to;
  seat.codes.push_back(code);
  shop.note(sale, "ticket " + seat.ticket.hex() + " given away");
  if (from != to) ++shop.books.mails[{MailKind::transfer_received, to, seat.ticket.hex()}];
  co_return Done{};
}

// Sometimes the ticket has been refunded since.
Story undo_scan(Shop& shop, Seat& seat) {
  if (!JudgesBooks::admits(seat)) shop.count("scan of a void ticket undone");
  shop.note(*seat.chain.back(), "scan of " + seat.ticket.hex() + " undone");
  co_await take_scan_back(shop, seat);
  seat.is_used = false;
  shop.books.undo_unpaid_resales(seat);
  co_return Done{};
}

}  // namespace

Line& any_line(Shop& shop, Sale& sale) { return sale.lines[shop.dice.below(sale.lines.size())]; }

Story take_scan_back(Shop& shop, const Seat& seat) {
  const UserId seller = seat.chain.front()->payee;
  const Ticket::UndoCheckIn undo{{seller}};
  const std::optional<Version> any_version;
  co_await attempt(shop.client.call(seller, undo_admission, seat.ticket, undo, any_version));
  co_return Done{};
}

// A scan that is repeated after a refund is rejected, so the ticket says whether it admitted.
Story scan(Shop& shop, Seat& seat, CodeId code) {
  const UserId seller = seat.chain.front()->payee;
  const bool is_valid = code == seat.codes.back() && JudgesBooks::admits(seat);
  const auto id = shop.new_id<ScanId>();
  const Ticket::Command check_in = Ticket::CheckIn{{seller}, code, {id}};
  auto ticket =
      co_await attempt(shop.client.call(seller, request::change_ticket, seat.ticket, check_in));
  if (!ticket)
    ticket = co_await attempt(shop.client.call(seller, request::read_ticket, seat.ticket));
  const auto& admission = ticket.value().state->admission;
  if (!admission || admission->id != id) co_return Done{};
  Sale& sale = *seat.chain.back();
  shop.note(sale, "ticket " + seat.ticket.hex() + " admitted");
  shop.count("admitted");
  const std::string& story = shop.notes[sale.first().id];
  shop.expect(is_valid || sale.is_cancelled(), "door", "a void code admitted" + story);
  shop.expect(!seat.is_used, "door", "a ticket admitted twice" + story);
  seat.is_used = seat.was_used = true;
  co_return Done{};
}

// Two people come with codes of one ticket.
Story come_to_the_door(Shop& shop, Sale& sale) {
  Seat& seat = *any_line(shop, sale).seat;
  if (seat.is_used) co_return co_await undo_scan(shop, seat);
  const CodeId one = shop.dice.any_of(seat.codes);
  const CodeId other = shop.dice.any_of(seat.codes);
  co_return co_await shop.client.both(scan(shop, seat, one), scan(shop, seat, other));
}

Story give_all_away(Shop& shop, Sale& sale) {
  for (const Line& line : sale.lines) co_await give(shop, *line.seat);
  co_return Done{};
}

// Sometimes the old code is scanned at the same time. Only one of the two can succeed.
Story transfer_ticket(Shop& shop, Sale& sale) {
  Seat& seat = *any_line(shop, sale).seat;
  const CodeId code = seat.codes.back();
  Story race = shop.client.both(
      give(shop, seat), shop.dice.one_in(3) ? scan(shop, seat, code) : shop.client.sleep(0));
  co_await std::move(race);
  shop.expect(!seat.is_used || code == seat.codes.back(), "door",
              "a used ticket changed hands" + shop.notes[sale.first().id]);
  co_return Done{};
}

// The giver withdraws it at about the same time. If that is acknowledged, the giver keeps the
// ticket.
Story give_by_link(Shop& shop, Sale& sale) {
  Seat& seat = *any_line(shop, sale).seat;
  const UserId to = shop.any_person().id;
  if (!can_act(shop, seat.holder) || !can_act(shop, to) || !JudgesBooks::admits(seat))
    co_return Done{};
  const auto gift = shop.new_id<GiftId>();
  const std::vector<TicketId> tickets(1, seat.ticket);
  const std::string email = "friend@example.com";
  const auto offered =
      co_await attempt(shop.client.call(seat.holder, offer_gift, gift, tickets, email));
  if (!offered) co_return Done{};
  bool is_withdrawn = false;
  Story race = shop.client.both(
      take_gift(shop, to, gift),
      withdraw_gift(shop, seat, shop.dice.one_in(3) ? 0 : shop.dice.between(0, 400), is_withdrawn));
  co_await std::move(race);
  shop.count(is_withdrawn ? "gift withdrawn" : "gift accepted");
  if (is_withdrawn) co_return Done{};
  seat.holder = to;
  seat.codes.emplace_back();
  shop.note(sale, "ticket " + seat.ticket.hex() + " given by a link");
  ++shop.books.mails[{MailKind::transfer_received, to, seat.ticket.hex()}];
  co_return Done{};
}

}  // namespace usher::sim::shop
