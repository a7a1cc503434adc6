// Buyers without an account, and their orders later on.
#include "actors/market/audience/contacts.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

Task<PlacedOrder> order_as_guest(Invocation call, const OrderRequest& wanted,
                                 const GuestDetails& guest, const OnceKey& key) {
  Checkout checkout{wanted, shoppers_hold_ms, MadeOnce{key, call.deadline()}};
  checkout.guest = guest;
  return place_order(std::move(call), std::move(checkout));
}

}  // namespace

// There are few addresses, so guests reach a show's limit too.
Story shop_as_guest(Shop& shop) {
  OrderRequest wanted = any_order(shop.dice, any_show(shop));
  wanted.code.clear();
  const std::string name = "guest-" + std::to_string(shop.dice.below(3));
  const GuestDetails guest{
      {.name = name, .email = name + "@example.com"}, {"de", {"network"}}, {name}};
  const UserId visitor{std::string{visitor_prefix} + shop.new_id<OrderId>().hex()};
  const OnceKey key = shop.new_key();
  const auto placed =
      co_await attempt(shop.client.call(visitor, order_as_guest, wanted, guest, key));
  if (!placed) co_return Done{};
  shop.count("ordered by a guest");
  co_return co_await check_out(shop, placed->id, wanted.code);
}

// Tickets that the guest has given away stay with their holders, and no code changes.
Story add_to_account(Shop& shop, Sale& sale) {
  const Person& person = shop.any_person();
  if (!person.is_active) co_return Done{};
  const auto claimed =
      co_await attempt(shop.client.call(person.id, claim_order, sale.id, TimeMs{0}));
  shop.expect(claimed.has_value(), "orders", "order " + sale.id.hex() + " did not join an account");
  for (Line& line : sale.lines)
    if (line.seat->holder == sale.buyer) line.seat->holder = person.id;
  sale.buyer = person.id;
  sale.was_guests = true;
  shop.note(sale, "added to an account");
  shop.count("order claimed");
  co_return Done{};
}

}  // namespace usher::sim::shop
