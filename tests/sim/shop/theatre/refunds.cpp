// What follows a purchase: the door, refunds, resales and chargebacks.
#include <algorithm>

#include "actors/market/audience/reservations.hpp"
#include "actors/market/ledger/books.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

template <class Which>
Purchase* any_purchase(Shop& shop, const Patron& patron, Which which) {
  std::vector<Purchase*> chosen;
  for (Purchase* each : patron.purchases)
    if (each->is_paid() && which(*each)) chosen.push_back(each);
  return chosen.empty() ? nullptr : shop.dice.any_of(chosen);
}

// Waits for the answer, which says whether the refund was granted. Its amount is not read. A payout
// run decides about a refund that waits for cover.
Task<bool> is_granted(Shop& shop, const Purchase& purchase, RefundId id) {
  for (;;) {
    const auto order = co_await attempt(read(shop, purchase.id));
    const Refund* refund = order.value().state->captured_payment()->find_refund(id);
    if (!refund || refund->attempt) co_return false;
    if (refund->status != Refund::Status::requested) co_return !refund->is_refused();
    co_await shop.client.sleep(300);
    if (refund->awaits_cover) co_await pay_payees(shop);
  }
}

Task<bool> ask(Shop& shop, const Purchase& purchase, RefundRequest request) {
  const Principal caller = request.seller ? Principal{*request.seller} : the_operator;
  co_await attempt(shop.client.call(caller, refund_order, purchase.id, request));
  co_return co_await is_granted(shop, purchase, request.id);
}

Story refund_bought(Shop& shop, Purchase& basket) {
  const std::vector<Purchase*> orders = basket.bought();
  // What is left of a gift card depends on how far other patrons have come.
  if (!std::ranges::all_of(orders, &Purchase::night)) co_return Done{};
  const auto id = shop.new_id<RefundId>();
  // The operator's refund needs no cover, but only the seller can refund counter money.
  const bool is_cash = std::ranges::any_of(orders, &Purchase::has_counter_money);
  const Principal caller = is_cash ? Principal{shop.theatre.seller} : the_operator;
  co_await attempt(shop.client.call(caller, refund_basket, basket.id, id));
  note(shop, basket, "refunded in one step");
  shop.count(basket.is_disputed ? "disputed basket refunded" : "basket refunded");
  for (Purchase* each : orders) {
    const bool is_refunded = co_await is_granted(shop, *each, id);
    for (Place& place : each->places) {
      if (!shop.theatre.admits(*each, place)) continue;
      expect(shop, is_refunded, "refunds of baskets", *each, "was not refunded with its basket");
      place.is_refunded = true;
      note(shop, *each, "refunded " + place.ticket.hex());
    }
  }
  co_return Done{};
}

Story enter_resale(Shop& shop, Purchase& old, Place& place, OrderId id, Cents price) {
  const auto placed = co_await attempt(read(shop, id));
  Purchase& resale = enter(shop, *old.patron, Purchase::Kind::tickets, id);
  resale.buyer = placed.value().state->buyer;
  if (shop.books.mode != PayoutMode::off) resale.payee = old.buyer;
  resale.total = price;
  resale.night = old.night;
  resale.places.push_back({place.ticket, price});
  resale.is_resale = true;
  place.resale = &resale;
  note(shop, old, "resells " + place.ticket.hex() + " for " + std::to_string(price));
  co_return co_await pay_alone(shop, resale);
}

bool has_open_dispute(const Shop& shop, const Purchase& purchase) {
  return shop.theatre.returned(purchase).open > 0;
}

Story decide(Shop& shop, Purchase& purchase) {
  purchase.is_disputed = shop.dice.one_in(2);
  shop.bank.decide_dispute(purchase.charge.value(),
                           purchase.is_disputed ? Dispute::Status::lost : Dispute::Status::won);
  note(shop, purchase, purchase.is_disputed ? "dispute lost" : "dispute won");
  return tell_of_charge(shop, purchase, SyncTopic::disputes);
}

// The shop gives up after three bounces, and it waits for a seller who has nothing left. After a
// restore, the refund that a cancellation repeats may already have used up the seller's money.
bool needs_operator(const Shop& shop, const Purchase& purchase, bool is_seller_in_debt) {
  const bool is_repeated = shop.restored && shop.books.mode == PayoutMode::held &&
                           purchase.is_cancelled() && purchase.paying_basket();
  if (is_seller_in_debt || is_repeated) return true;
  if (!purchase.charge) return false;
  const auto& refunds = shop.bank.ledger.at(*purchase.charge).refunds;
  return std::ranges::count(refunds, Refund::Status::failed, &RefundReport::status) >= 3;
}

}  // namespace

Story admit(Shop& shop, Purchase& order, Place& place) {
  const UserId seller = shop.theatre.seller;
  const auto id = shop.new_id<ScanId>();
  const Ticket::Command scan = Ticket::CheckIn{{seller}, CodeId{order.id.bytes()}, {id}};
  auto ticket =
      co_await attempt(shop.client.call(seller, request::change_ticket, place.ticket, scan));
  if (!ticket)
    ticket = co_await attempt(shop.client.call(seller, request::read_ticket, place.ticket));
  const auto& admission = ticket.value().state->admission;
  if (!admission || admission->id != id) co_return Done{};
  place.is_used = true;
  note(shop, order, "admitted " + place.ticket.hex());
  co_return Done{};
}

Story refund(Shop& shop, Purchase& order, Place& place, bool by_operator) {
  RefundRequest request{shop.new_id<RefundId>(), shop.theatre.seller, {place.ticket}, true};
  if (by_operator && !order.has_counter_money()) request.seller.reset();
  const bool is_refunded = co_await ask(shop, order, request);
  note(shop, order, (is_refunded ? "refunded " : "did not refund ") + place.ticket.hex());
  if (!is_refunded) co_return Done{};
  place.is_refunded = true;
  place.is_refunded_by_seller = request.seller.has_value();
  if (order.is_at_counter) order.paid_from_till += place.price;
  if (order.paying_basket()) shop.count("part of a basket refunded");
  expect_within_released(shop, order.payee, "advances");
  co_return Done{};
}

Story refund_ticket(Shop& shop, Patron& patron) {
  Purchase* order = any_valid_order(shop, patron);
  if (!order) co_return Done{};
  co_return co_await refund(shop, *order, any_valid_place(shop, *order), shop.dice.one_in(4));
}

// The seller has been paid for it, and may have withdrawn that money.
Story refund_released_ticket(Shop& shop, Patron& patron) {
  Purchase* order = any_valid_order(shop, patron);
  if (!order || order->has_counter_money() || shop.books.mode != PayoutMode::held) co_return Done{};
  Place& place = any_valid_place(shop, *order);
  order->is_released = true;
  co_await attempt(
      shop.client.call(the_operator, instruct_order, order->id, Order::Instruction::release));
  co_await pay_payees(shop);
  if (shop.dice.one_in(2)) shop.bank.pay_out(order->payee);
  co_await refund(shop, *order, place, /*by_operator=*/false);
  shop.bank.pay_back(order->payee);
  shop.count(place.is_refunded ? "released part refunded" : "released part not covered");
  co_return Done{};
}

Story refund_gift_card(Shop& shop, Patron& patron) {
  Purchase* card = any_purchase(shop, patron, [&](const Purchase& each) {
    return each.kind == Purchase::Kind::gift_card && shop.theatre.balance(each) > 0;
  });
  if (!card) co_return Done{};
  RefundRequest request{shop.new_id<RefundId>(), shop.theatre.seller, {}};
  const Cents amount = shop.dice.between(1, shop.theatre.balance(*card) + 200);
  request.amount = Money{amount};
  card->asked_refunds[request.id] = amount;
  const bool is_refunded = co_await ask(shop, *card, request);
  if (!is_refunded) co_return Done{};
  card->refunded += amount;
  if (card->is_at_counter) card->paid_from_till += amount;
  note(shop, *card, "refunded " + std::to_string(amount));
  shop.count("gift card refunded");
  co_return Done{};
}

Story refund_whole_basket(Shop& shop, Patron& patron) {
  Purchase* basket =
      any_purchase(shop, patron, [](const Purchase& each) { return !each.orders.empty(); });
  return basket ? refund_bought(shop, *basket) : shop.client.sleep(0);
}

// The rest of the simulation resells the tickets of orders that were paid alone.
Story resell_ticket(Shop& shop, Patron& patron) {
  Purchase* old = any_valid_order(shop, patron);
  const Patron& buyer = shop.theatre.patrons[&patron == &shop.theatre.patrons.front() ? 1 : 0];
  if (!old || !old->paying_basket() || order_of_guest(old->buyer)) co_return Done{};
  Place& place = any_valid_place(shop, *old);
  if (place.resale) co_return Done{};
  const Money price{shop.dice.between(place.price / 2, place.price)};
  const bool by_payout = shop.books.mode != PayoutMode::off;
  const auto was_disputed = disputed_origins(*old);
  const auto offered = co_await attempt(
      shop.client.call(old->buyer, request::offer_resale, place.ticket, old->id, price, by_payout));
  if (!offered) co_return Done{};
  expect(shop, std::ranges::none_of(was_disputed, &Purchase::is_disputed), "disputed sources", *old,
         "offers a ticket whose charge is disputed");
  OrderRequest wanted;
  wanted.items.push_back({{}, 1, false, place.ticket});
  const OnceKey key = shop.new_key();
  const auto placed =
      co_await attempt(shop.client.call(buyer.id, request::order, wanted, hold_ms, key));
  if (placed) co_await enter_resale(shop, *old, place, placed->id, price.minor);
  if (placed && place.resale->is_paid()) shop.count("part of a basket resold");
  co_return Done{};
}

// It takes all that is left. A refund that bounced afterwards would have to be paid by hand.
Story open_dispute(Shop& shop, Purchase& purchase) {
  const PaymentId charge = purchase.charge.value();
  const Money amount{shop.bank.ledger.at(charge).kept()};
  if (amount == Money{} || shop.bank.has_undecided_refund(charge)) co_return Done{};
  const bool is_lost = shop.dice.one_in(2);
  shop.bank.open_dispute(charge, amount, is_lost ? Dispute::Status::lost : Dispute::Status::open);
  note(shop, purchase, (is_lost ? "lost " : "disputed ") + std::to_string(amount.minor));
  shop.count(purchase.kind == Purchase::Kind::basket ? "basket disputed"
             : !purchase.night                       ? "gift card disputed"
             : purchase.replacements().empty()       ? "order disputed"
                                                     : "exchanged order disputed");
  co_await tell_of_charge(shop, purchase, SyncTopic::disputes);
  purchase.is_disputed = true;
  if (purchase.kind == Purchase::Kind::basket && shop.dice.one_in(2))
    co_await refund_bought(shop, purchase);
  co_return Done{};
}

Story dispute_charge(Shop& shop, Patron& patron) {
  Purchase* open = any_purchase(shop, patron,
                                [&](const Purchase& each) { return has_open_dispute(shop, each); });
  if (open && shop.dice.one_in(2)) return decide(shop, *open);
  const bool prefers_source = shop.dice.one_in(2);
  Purchase* charged = any_purchase(shop, patron, [&](const Purchase& each) {
    return each.charge && !each.is_resale && shop.bank.ledger.at(*each.charge).disputes.empty() &&
           !(prefers_source && each.baskets.empty());
  });
  return charged ? open_dispute(shop, *charged) : shop.client.sleep(0);
}

Story tell_of_charge(Shop& shop, const Purchase& purchase, SyncTopic topic) {
  const std::string charge = shop.bank.ledger.at(purchase.charge.value()).intent.charge;
  const auto told = co_await attempt(
      shop.client.call(the_operator, request::webhook, charge, topic, std::nullopt));
  expect(shop, told.has_value(), "webhooks", purchase, "rejected news of its charge");
  co_return Done{};
}

Story decide_disputes(Shop& shop) {
  for (auto& [id, purchase] : shop.theatre.purchases)
    if (has_open_dispute(shop, purchase)) co_await decide(shop, purchase);
  co_return Done{};
}

Story settle_debts(Shop& shop) {
  Theatre& theatre = shop.theatre;
  theatre.pays_back_all = true;
  const bool is_in_debt = theatre.shares_of_payees().at(theatre.seller) < 0;
  for (const auto& [id, purchase] : theatre.purchases) {
    if (!purchase.is_paid()) continue;
    if (purchase.is_at_counter && theatre.promised(purchase) > 0)
      co_await attempt(
          shop.client.call(theatre.seller, record_payback, id, shop.new_id<RefundId>()));
    else if (needs_operator(shop, purchase, is_in_debt))
      co_await attempt(shop.client.call(the_operator, instruct_order, id, Order::Instruction::pay));
  }
  co_return Done{};
}

}  // namespace usher::sim::shop::theatre
