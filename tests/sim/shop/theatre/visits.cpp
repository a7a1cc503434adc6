// Chooses what a patron does next, and waits until the shop has followed.
#include <algorithm>
#include <array>
#include <utility>

#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

struct Visit {
  Story (*episode)(Shop&, Patron&);
  std::size_t weight;
};

constexpr std::array visits{
    Visit{buy_basket, 6},          Visit{buy_alone, 4},        Visit{buy_season, 2},
    Visit{race_for_season, 1},     Visit{buy_gift_card, 3},    Visit{exchange, 10},
    Visit{give_tickets_back, 3},   Visit{refund_ticket, 4},    Visit{refund_released_ticket, 2},
    Visit{refund_whole_basket, 1}, Visit{refund_gift_card, 2}, Visit{resell_ticket, 2},
    Visit{dispute_charge, 4}};

Visit any_visit(Dice& dice) {
  std::vector<Visit> all;
  for (const Visit& each : visits) all.insert(all.end(), each.weight, each);
  return dice.any_of(all);
}

std::vector<Place*> valid_places(const Shop& shop, Purchase& order) {
  std::vector<Place*> valid;
  for (Place& place : order.places)
    if (shop.theatre.admits(order, place)) valid.push_back(&place);
  return valid;
}

}  // namespace

Story visit(Shop& shop) {
  Patron& patron = shop.theatre.patrons[shop.dice.below(shop.theatre.patrons.size())];
  if (patron.is_busy) co_return Done{};
  patron.is_busy = true;
  const Visit chosen = any_visit(shop.dice);
  co_await chosen.episode(shop, patron);
  const std::set<OrderId> touched = std::exchange(patron.touched, {});
  for (const OrderId& id : touched) co_await compare_purchase(shop, shop.theatre.purchases.at(id));
  patron.is_busy = false;
  co_return Done{};
}

void note(Shop& shop, Purchase& purchase, const std::string& what) {
  constexpr std::array kinds{"order ", "gift card ", "basket "};
  purchase.patron->story += "\n  " + std::to_string(shop.now() % 1'000'000) + " ms, " +
                            kinds.at(static_cast<std::size_t>(purchase.kind)) + purchase.id.hex() +
                            ": " + what;
  if (purchase.night) purchase.patron->touched.insert(purchase.id);
}

void expect(Shop& shop, bool holds, const std::string& check, const Purchase& purchase,
            const std::string& otherwise) {
  if (holds) return;
  shop.expect(false, check, purchase.id.hex() + " " + otherwise + purchase.patron->story);
}

// The latest one is preferred, so that exchanges form chains.
Purchase* any_valid_order(Shop& shop, Patron& patron) {
  std::vector<Purchase*> valid;
  for (Purchase* each : patron.purchases)
    if (!each->is_resale && !valid_places(shop, *each).empty()) valid.push_back(each);
  if (valid.empty()) return nullptr;
  return shop.dice.one_in(2) ? valid.back() : shop.dice.any_of(valid);
}

Place& any_valid_place(Shop& shop, Purchase& order) {
  const std::vector<Place*> valid = valid_places(shop, order);
  return *valid[shop.dice.below(valid.size())];
}

Task<Seen<Order>> read(Shop& shop, const OrderId& id) {
  return shop.client.call(the_operator, request::read_order, id);
}

}  // namespace usher::sim::shop::theatre
