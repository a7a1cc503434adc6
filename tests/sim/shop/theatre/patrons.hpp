// What the theatre's patrons and staff do, and what the judge checks about that.
#pragma once

#include <functional>

#include "actors/market/baskets/exchanges.hpp"
#include "tests/sim/shop/shop.hpp"

namespace usher::sim::shop::theatre {

inline constexpr DurationMs hold_ms = 6'000;
inline const std::string seated = "Adult";
inline const std::string standing = "Standing";

// ---- programme.cpp
Story open_theatre(Shop& shop);
Story cancel_night(Shop& shop, Night& night);  // unless it is too early, or two are cancelled
Story cancel_any_night(Shop& shop);

// ---- visits.cpp
// Plays one episode with an idle patron, and then compares what it has touched with the books.
Story visit(Shop& shop);
// Adds a line to the patron's story, and the purchase to those that the episode has touched.
void note(Shop& shop, Purchase& purchase, const std::string& what);
void expect(Shop& shop, bool holds, const std::string& check, const Purchase& purchase,
            const std::string& otherwise);
// Null if no paid order of the patron has a valid ticket.
[[nodiscard]] Purchase* any_valid_order(Shop& shop, Patron& patron);
[[nodiscard]] Place& any_valid_place(Shop& shop, Purchase& order);
[[nodiscard]] Task<Seen<Order>> read(Shop& shop, const OrderId& id);

// ---- orders.cpp
struct Wish {
  Channel channel = Channel::account;
  OrderRequest wanted = {};
  std::optional<WantedSurrender> exchange = {};
  std::optional<usher::Season> season = {};
  bool is_paid_at_once = false;  // at the box office
};
Purchase& enter(Shop& shop, Patron& patron, Purchase::Kind kind, const OrderId& id);
[[nodiscard]] Wish any_wish(Shop& shop, Channel channel, const Night& night);
// Adds the order, or the nights of a season, to `orders`, unless the shop refuses.
Story order(Shop& shop, Patron& patron, Wish wish, std::vector<Purchase*>& orders);
Story pay_alone(Shop& shop, Purchase& purchase);  // or cancels it
Story drop(Shop& shop, std::vector<Purchase*> orders);
// Enters whether it has ended with a payment of its own.
Story await_end(Shop& shop, Purchase& purchase);

// ---- payments.cpp
// One attempt to pay.
struct Bill {
  std::vector<Purchase*> orders;
  std::vector<Source> sources = {};
  bool is_at_counter = false;
  std::string token = "pm_visa";
  std::function<Story()> during_challenge = {};
};
[[nodiscard]] std::string any_token(Dice& dice);
void add_gift_cards(Shop& shop, Bill& bill);
Purchase& enter_basket(Shop& shop, Patron& patron, const Bill& bill);
Story pay(Shop& shop, Bill bill);  // until its basket has ended
// Follows await_end(). `was_disputed` has the origins that were disputed before the request.
void judge_basket(Shop& shop, Purchase& basket, const std::vector<const Purchase*>& was_disputed);
[[nodiscard]] std::vector<const Purchase*> disputed_origins(const Purchase& purchase);

// ---- the episodes: baskets.cpp
Story buy_basket(Shop& shop, Patron& patron);
Story buy_alone(Shop& shop, Patron& patron);
Story buy_season(Shop& shop, Patron& patron);
Story race_for_season(Shop& shop, Patron& patron);
Story buy_gift_card(Shop& shop, Patron& patron);

// ---- exchanges.cpp
Story exchange(Shop& shop, Patron& patron);
Story give_tickets_back(Shop& shop, Patron& patron);

// ---- refunds.cpp
Story refund_ticket(Shop& shop, Patron& patron);
Story refund_released_ticket(Shop& shop, Patron& patron);
Story refund_gift_card(Shop& shop, Patron& patron);
Story refund_whole_basket(Shop& shop, Patron& patron);
Story resell_ticket(Shop& shop, Patron& patron);
Story dispute_charge(Shop& shop, Patron& patron);    // or decides an open dispute
Story open_dispute(Shop& shop, Purchase& purchase);  // of its own charge
Story refund(Shop& shop, Purchase& order, Place& place, bool by_operator);
Story admit(Shop& shop, Purchase& order, Place& place);
Story tell_of_charge(Shop& shop, const Purchase& purchase, SyncTopic topic);
Story decide_disputes(Shop& shop);
Story settle_debts(Shop& shop);  // those that the shop cannot pay by itself

// ---- judge_parts.cpp
[[nodiscard]] bool is_of_theatre(const Shop& shop, const OrderRow& row);
// Waits until the shop has followed.
Story compare_purchase(Shop& shop, Purchase& purchase);
Story compare_purchases(Shop& shop);  // when the shop is at rest
Story compare_places(Shop& shop);
Story admit_everybody(Shop& shop);
void compare_basket_mail(Shop& shop);

// ---- judge_shares.cpp
[[nodiscard]] ExpectedMoney expected_money(const Shop& shop);
void compare_balances(Shop& shop, const OrderRow& row, Finding& difference);
// Gives what the theatre's trade has left in the shop's balance.
[[nodiscard]] Cents compare_charges_and_payees(Shop& shop, Finding& difference);
void expect_within_released(Shop& shop, const UserId& payee, const std::string& check);
void judge_transfer(Shop& shop, const UserId& payee, TimeMs decided_at);
Story compare_documents(Shop& shop);
Story compare_till(Shop& shop);

// ---- restore.cpp
Story cancel_nights_again(Shop& shop);
// Takes out of the books what the restore has lost, and repeats the refunds as the manual says.
Story follow_restore(Shop& shop, TimeMs until);

}  // namespace usher::sim::shop::theatre
