// The theatre after a restore. The bank still has every charge, refund and dispute.
#include <algorithm>

#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

bool is_standing(const Refund& refund) { return !refund.attempt && !refund.is_refused(); }

// The backup may have a request that was refused later, and that succeeds now.
Story await_requests(Shop& shop, const Purchase& purchase) {
  auto order = co_await attempt(read(shop, purchase.id));
  const auto is_open = [](const Refund& each) {
    return is_standing(each) && each.status == Refund::Status::requested &&
           each.origin == Refund::Origin::seller;
  };
  while (std::ranges::any_of(order.value().state->captured_payment()->refunds, is_open)) {
    co_await pay_payees(shop);
    co_await shop.client.sleep(300);
    order = co_await attempt(read(shop, purchase.id));
  }
  co_return Done{};
}

Story look_up_refunds(Shop& shop, Purchase& purchase) {
  const auto order = co_await attempt(read(shop, purchase.id));
  purchase.refunded = 0;
  for (const Refund& each : order->state->captured_payment()->refunds) {
    if (!is_standing(each)) continue;
    if (purchase.asked_refunds.contains(each.id))
      purchase.refunded += purchase.asked_refunds[each.id];
    for (Place& place : purchase.places) place.is_refunded |= each.names(place.ticket);
  }
  co_return Done{};
}

// The gateway cannot name the ticket that a basket's refund was for, and knows nothing of cash.
Story repeat_refunds(Shop& shop, Purchase& order) {
  for (Place& place : order.places)
    if (place.is_refunded && !order.charge && !order.is_cancelled())
      co_await refund(shop, order, place, /*by_operator=*/true);
  co_return Done{};
}

}  // namespace

Story cancel_nights_again(Shop& shop) {
  const UserId seller = shop.theatre.seller;
  const Show::Command cancel = Show::MoveTo{seller, Show::Stage::cancelled};
  for (const Night& night : shop.theatre.nights)
    if (night.is_cancelled)
      co_await attempt(shop.client.call(seller, request::change_show, night.id, cancel));
  co_return Done{};
}

Story follow_restore(Shop& shop, TimeMs until) {
  shop.theatre.is_restored = true;
  for (Patron& patron : shop.theatre.patrons)
    patron.story += "\n  restored to " + std::to_string(until % 1'000'000) + " ms";
  for (auto& [id, purchase] : shop.theatre.purchases) co_await await_end(shop, purchase);
  for (auto& [id, purchase] : shop.theatre.purchases) {
    const bool is_lost = purchase.paid_at != 0 && !purchase.is_paid();
    expect(shop, !is_lost || purchase.paid_at > until, "restore", purchase, "is lost");
    if (is_lost && purchase.kind == Purchase::Kind::basket) shop.count("basket lost");
    if (!purchase.is_paid() || purchase.kind == Purchase::Kind::basket) continue;
    co_await await_requests(shop, purchase);
    co_await repeat_refunds(shop, purchase);
    co_await await_requests(shop, purchase);
    co_await look_up_refunds(shop, purchase);
  }
  co_return Done{};
}

}  // namespace usher::sim::shop::theatre
