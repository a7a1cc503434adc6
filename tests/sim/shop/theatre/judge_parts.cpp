// A basket is paid whole or not at all, no part stays prepared, and every ticket is where it should
// be. So an exchange leaves either the old tickets valid or the new ones.
#include <algorithm>

#include "actors/market/domain/sales/basket_money.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

// A restore can lose an exchange after its money has gone back, which may be all of the charge.
bool may_be_void(const Shop& shop, const Purchase& order) {
  return shop.restored && shop.theatre.returned(order).refunded > shop.theatre.promised(order);
}

Story compare_tickets(Shop& shop, const Purchase& order, Finding& difference) {
  for (const Place& place : order.places) {
    const auto ticket =
        co_await attempt(shop.client.call(the_operator, request::read_ticket, place.ticket));
    const bool is_valid =
        ticket && ticket->state->valid_code() && ticket->state->sale()->order == order.id;
    if (is_valid == shop.theatre.admits(order, place) || (!is_valid && may_be_void(shop, order)))
      continue;
    difference = {"holders", (is_valid ? "still has " : "does not have ") + place.ticket.hex()};
  }
  co_return Done{};
}

Finding difference_in(const Purchase& purchase, const Order::State& order) {
  if (!awaited_baskets(order).empty()) return {"parts", "is still prepared"};
  const bool is_complete = order.status == Order::Status::complete;
  if (is_complete == purchase.is_paid()) return {};
  return {"baskets", is_complete ? "is paid without its basket" : "is not paid with its basket"};
}

Story expect_admission(Shop& shop, Purchase& order, Place& place) {
  co_await admit(shop, order, place);
  expect(shop, place.is_used, "door", order, "has a valid ticket that does not admit");
  co_return Done{};
}

int expected_mails(const Purchase& purchase, MailKind kind) {
  if (!purchase.is_paid()) return 0;
  if (kind == MailKind::gift_card) return purchase.kind == Purchase::Kind::gift_card ? 1 : 0;
  if (kind == MailKind::confirmation) return purchase.night && purchase.has_own_payment ? 1 : 0;
  return std::ranges::any_of(purchase.orders, &Purchase::night) ? 1 : 0;
}

}  // namespace

bool is_of_theatre(const Shop& shop, const OrderRow& row) {
  const UserId* payee = row.state.payee();
  return payee && shop.theatre.has_person(*payee);
}

// A cancellation reaches the tickets in its own time, so compare_purchases checks those.
Story compare_purchase(Shop& shop, Purchase& purchase) {
  constexpr int polls_max = 60;
  Finding difference;
  for (int polls = 0; polls < polls_max; ++polls) {
    const auto order = co_await attempt(read(shop, purchase.id));
    difference = difference_in(purchase, *order.value().state);
    if (difference.check.empty()) co_await compare_tickets(shop, purchase, difference);
    if (difference.check.empty() || purchase.is_cancelled()) co_return Done{};
    co_await shop.client.sleep(250);
  }
  expect(shop, false, difference.check, purchase, difference.what);
  co_return Done{};
}

// An order that the books do not have is a night of a refused season, or lost its answer.
Story compare_purchases(Shop& shop) {
  const auto page = co_await attempt(shop.client.call(the_operator, request::all_orders));
  std::set<OrderId> found;
  for (const OrderRow& row : page.value().rows) {
    if (!is_of_theatre(shop, row)) continue;
    const auto known = shop.theatre.purchases.find(row.id);
    const bool is_known = known != shop.theatre.purchases.end();
    shop.expect(row.state.status == Order::Status::cancelled || (is_known && row.state.has_ended()),
                "baskets", "order " + row.id.hex() + " has not ended as its buyer was told");
    if (!is_known) continue;
    found.insert(row.id);
    Finding difference = difference_in(known->second, row.state);
    if (difference.check.empty() && known->second.paid_at != 0)
      co_await compare_tickets(shop, known->second, difference);
    expect(shop, difference.check.empty(), difference.check, known->second, difference.what);
  }
  for (const auto& [id, purchase] : shop.theatre.purchases)
    expect(shop, found.contains(id) || !purchase.is_paid(), "baskets", purchase, "is lost");
  co_return Done{};
}

Story compare_places(Shop& shop) {
  const Allocator::Command count = Allocator::ReadAvailability{};
  for (const Night& night : shop.theatre.nights) {
    const auto counted =
        co_await attempt(shop.client.call(the_operator, request::allocate, night.id, count));
    const QuotaCounts& counts = counted.value().state->availability.total;
    std::uint64_t sold = 0;
    for (const auto& [id, order] : shop.theatre.purchases)
      for (const Place& place : order.places)
        if (order.night == &night && shop.theatre.admits(order, place)) ++sold;
    shop.expect(counts.held == 0 && (night.is_cancelled || counts.sold == sold), "places",
                "a night has " + std::to_string(counts.held) + " held and " +
                    std::to_string(counts.sold) + " sold instead of " + std::to_string(sold));
  }
  co_return Done{};
}

// No attempt that has ended may have left a ticket locked.
Story admit_everybody(Shop& shop) {
  for (auto& [id, order] : shop.theatre.purchases)
    for (Place& place : order.places)
      if (shop.theatre.admits(order, place) && !place.is_used)
        shop.client.start(expect_admission(shop, order, place));
  co_return Done{};
}

// An order that is paid alone gets no confirmation if its show was cancelled first.
void compare_basket_mail(Shop& shop) {
  std::map<std::pair<MailKind, std::string>, int> sent;
  for (const auto& [id, mail] : shop.sent_mails) ++sent[{mail.kind, mail.about}];
  for (const auto& [id, purchase] : shop.theatre.purchases)
    for (const MailKind kind :
         {MailKind::basket_confirmation, MailKind::confirmation, MailKind::gift_card}) {
      const int times = sent[{kind, id.hex()}];
      expect(
          shop, times == expected_mails(purchase, kind) || (times == 0 && purchase.is_cancelled()),
          "mail", purchase, "has " + std::to_string(times) + " of " + std::string{name_of(kind)});
    }
}

}  // namespace usher::sim::shop::theatre
