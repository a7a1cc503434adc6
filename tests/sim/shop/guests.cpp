// Buyers without an account, and their orders later on.
#include <algorithm>

#include "actors/market/audience/contacts.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

Task<PlacedOrder> order_as_guest(Invocation call, const OrderRequest& wanted,
                                 const GuestDetails& guest, const OnceKey& key) {
  Checkout checkout{wanted, shoppers_hold_ms, MadeOnce{key, call.deadline()}};
  checkout.guest = guest;
  checkout.standing = {CallerStanding::Kind::unproved, guest.guest.network, call.user()};
  return place_order(std::move(call), std::move(checkout));
}

constexpr std::string_view own_address = "only-";

// Nobody else has used the address, so this order is the only one that its proof may open.
Story find_by_address(Shop& shop, const Sale& sale, UserId user, std::string address) {
  for (;;) {  // the search leaves out shards that are down
    const auto opened = co_await attempt(shop.client.call(user, claim_orders_of, address));
    shop.expect(
        opened && std::ranges::all_of(*opened, [&](const OrderId& id) { return id == sale.id; }),
        "orders", address + " opened another's order");
    const auto order =
        co_await attempt(shop.client.call(the_operator, request::read_order, sale.id));
    if (order.value().state->buyer == user) break;
    co_await shop.client.sleep(500);
  }
  shop.count("order found by its address");
  co_return Done{};
}

}  // namespace

// Half the guests share a few addresses, so they reach a show's limit too.
Story shop_as_guest(Shop& shop) {
  OrderRequest wanted = any_order(shop.dice, any_show(shop));
  wanted.code.clear();
  const std::string name = shop.dice.one_in(2)
                               ? "guest-" + std::to_string(shop.dice.below(3))
                               : std::string{own_address} + std::to_string(shop.dice.bits());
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
  const auto order = co_await attempt(shop.client.call(the_operator, request::read_order, sale.id));
  const std::string address = order.value().state->contact.value_or(Contact{}).email;
  if (address.starts_with(own_address)) co_await find_by_address(shop, sale, person.id, address);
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
