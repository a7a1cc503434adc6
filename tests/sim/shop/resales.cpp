// A resale, and what may race its reservation or come between that and the payment.
#include <algorithm>

#include "actors/market/shows/allocation/allocation_service.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

constexpr DurationMs resale_hold_ms = 20'000;

Task<std::vector<TicketRow>> read_resales(Invocation call, ShowId show) {
  return call.market.allocation.resales_of(show);
}

// The list is judged only if the ticket has not changed while it was read.
Story look_at_resales(Shop& shop, TicketId ticket) {
  const auto before =
      co_await attempt(shop.client.call(the_operator, request::read_ticket, ticket));
  const std::optional<ShowId> show = before.value().state->listing.show;
  if (!show) co_return Done{};
  const auto listed = co_await attempt(shop.client.call(the_operator, read_resales, *show));
  const auto after = co_await attempt(shop.client.call(the_operator, request::read_ticket, ticket));
  if (after.value().version != before->version) co_return Done{};
  const bool is_listed = std::ranges::count(listed.value(), ticket, &TicketRow::id) == 1;
  shop.expect(is_listed == after->state->is_for_sale(), "resales",
              "the show's list is wrong about ticket " + ticket.hex());
  shop.count(is_listed ? "resale listed" : "resale not listed");
  co_return Done{};
}

// Leaves `resale` null unless the order that it places buys the line.
Story reserve(Shop& shop, Sale& sale, Line& line, Sale*& resale) {
  const Person& buyer = shop.any_person();
  if (!buyer.is_active) co_return Done{};
  OrderRequest wanted;
  wanted.items.push_back({{}, 1, false, line.ticket});
  const OnceKey key = shop.new_key();
  const auto placed =
      co_await attempt(shop.client.call(buyer.id, request::order, wanted, resale_hold_ms, key));
  if (!placed) co_return Done{};
  const auto ticket =
      co_await attempt(shop.client.call(buyer.id, request::read_ticket, line.ticket));
  const auto& offer = ticket.value().state->resale;
  if (!offer || offer->sale.order != sale.id) {  // a refund has put it on sale again
    shop.unanswered_orders.insert(placed->id);
    shop.client.start(check_out(shop, placed->id));
    co_return Done{};
  }
  const UserId& reseller = line.seat->holder;
  const UserId& payee = line.is_offered_by_payout ? reseller : sale.payee;
  resale = &shop.books.sales.emplace(placed->id, Sale{placed->id, buyer.id, payee, sale.show})
                .first->second;
  resale->lines.push_back({line.ticket, line.asking_price});
  resale->earlier = &sale;
  resale->reseller = reseller;
  resale->by_payout = line.is_offered_by_payout;
  resale->mode = shop.books.mode;
  line.seat->is_reserved = true;
  shop.note(*resale, "reserved from " + sale.id.hex());
  co_return Done{};
}

Story reserve_during_refund(Shop& shop, Sale& sale, Line& line, Sale*& resale) {
  const RefundRequest request = refund_request(shop, sale, std::vector<TicketId>(1, line.ticket));
  bool is_granted = false;
  co_await shop.client.both(ask_for_refund(shop, sale, request, is_granted),
                            reserve(shop, sale, line, resale));
  shop.count("refund races a resale");
  if (is_granted) shop.books.refund_tickets(sale, request.tickets);
  co_return Done{};
}

Story interlude(Shop& shop, Sale& sale, Seat& seat) {
  const Dispute* dispute = latest_dispute(shop, sale);
  const bool is_decided = !dispute || dispute->status > Dispute::Status::open;
  const std::size_t choice = shop.dice.below(12);
  if (choice == 0) return scan(shop, seat, seat.codes.back());
  if (choice == 1) return refund_tickets(shop, sale);
  if (choice == 2 && is_decided) return open_dispute(shop, sale);
  return shop.client.sleep(0);
}

bool can_offer(Shop& shop, const Line& line) {
  const Seat& seat = *line.seat;
  return JudgesBooks::admits(seat) && line.price > 0 && !order_of_guest(seat.holder) &&
         shop.person(seat.holder).is_active;
}

// An offer from before Connect was switched is left as it is, and keeps its terms.
Story offer_line(Shop& shop, Sale& sale, Line& line) {
  const bool by_payout = shop.books.mode != PayoutMode::off;
  if (line.asking_price != 0 && line.is_offered_by_payout != by_payout) {
    const auto ticket =
        co_await attempt(shop.client.call(the_operator, request::read_ticket, line.ticket));
    if (ticket.value().state->resale) co_return Done{};
    line.asking_price = 0;
  }
  if (line.asking_price == 0)
    line.asking_price = shop.dice.between(line.price / 2 + 1, line.price * (by_payout ? 3 : 2) / 2);
  line.is_offered_by_payout = by_payout;
  const Money price{line.asking_price};
  const UserId holder = line.seat->holder;
  const auto offered = co_await attempt(
      shop.client.call(holder, request::offer_resale, line.ticket, sale.id, price, by_payout));
  // The refund would come out of another reseller's proceeds, or go to the card of the giver.
  if (by_payout || (!sale.by_payout && holder == sale.buyer)) co_return Done{};
  shop.expect(!offered, "resales",
              "a refund cannot pay this reseller" + shop.notes[sale.first().id]);
  if (!offered && is(offered.error(), Rejection::resale_closed))
    shop.count(sale.by_payout ? "resale by refund after one by payout refused"
                              : "resale of a gift refused");
  co_return Done{};
}

void count_terms(Shop& shop, const Sale& resale) {
  const bool has_connect = resale.mode == PayoutMode::held;
  if (!resale.by_payout && shop.books.has_card_fees) shop.count("card cost kept");
  if (resale.by_payout != has_connect)
    shop.count(has_connect ? "offer by refund sold with Connect"
                           : "offer by payout sold without Connect");
  else if (!has_connect && resale.pays_out())
    shop.count("payout replaced without Connect");
}

}  // namespace

Story leave_offer(Shop& shop, Sale& any) {
  const Seat& seat = *any_line(shop, any).seat;
  Sale& sale = *seat.chain.back();
  Line& line = sale.line_of(seat.ticket);
  return can_offer(shop, line) ? offer_line(shop, sale, line) : shop.client.sleep(0);
}

Story resell(Shop& shop, Sale& any) {
  Seat& seat = *any_line(shop, any).seat;
  Sale& sale = *seat.chain.back();
  Line& line = sale.line_of(seat.ticket);
  if (!can_offer(shop, line)) co_return Done{};
  const bool is_disputed = shop.books.returned(sale).open > 0;
  co_await offer_line(shop, sale, line);
  if (shop.dice.one_in(8)) co_return co_await look_at_resales(shop, seat.ticket);  // it stays open

  Sale* resale = nullptr;
  const bool is_raced = shop.dice.one_in(6);
  Story reserving = is_raced ? reserve_during_refund(shop, sale, line, resale)
                             : reserve(shop, sale, line, resale);
  co_await std::move(reserving);
  if (!resale) co_return Done{};
  const std::string& story = shop.notes[sale.first().id];
  shop.expect(!is_disputed, "resales", "a ticket was reserved during a dispute" + story);
  if (!is_raced) co_await interlude(shop, sale, seat);
  const bool is_disputed_since = shop.books.returned(sale).open > 0;
  for (int attempts = 0; attempts < 2 && !resale->is_paid; ++attempts) co_await pay(shop, *resale);
  if (!resale->is_paid) co_await cancel(shop, *resale);
  shop.expect(!resale->is_paid || !is_disputed_since, "resales",
              "a resale was paid during a dispute" + story);
  shop.expect(!resale->is_paid || !seat.is_used, "resales", "a used ticket was resold" + story);
  shop.expect(!resale->is_paid || !line.is_refunded, "resales",
              "a ticket was both refunded and resold" + story);
  if (resale->is_paid) count_terms(shop, *resale);
  seat.is_reserved = false;
  shop.books.undo_unpaid_resales(seat);
  shop.client.start(look_at_resales(shop, seat.ticket));
  co_return Done{};
}

}  // namespace usher::sim::shop
