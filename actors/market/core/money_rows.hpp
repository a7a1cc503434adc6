// The lists of orders whose money needs attention.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

// Persisted: never renumber. The key continues with the payee if the list is a payee's, and
// then with a time and the order's id. The earliest comes first.
enum class MoneyList : std::uint8_t {
  debts = 1,            // a buyer is owed money, the payee owes some, or the order needs a review
  disputes = 2,         // open ones and inquiries, by the deadline for the answer
  held = 3,             // proceeds that are not released, by the time of the payment
  of_payee = 4,         // the payee owes money, or has released money at risk
  stranded = 5,         // a ticket came back to a closed account
  at_counter = 6,       // the payee owes a buyer money at the box office
  reserved = 7,         // the payee's unpaid orders that are paid later, by their deadline
  unfunded = 8,         // a refund waits for money in the shop's balance at the gateway
  sold_gift_cards = 9,  // the payee's, newest first
  bought_gift_cards = 10,  // also unpaid ones; their buyer is in the payee's place
};
constexpr MoneyList last_of(MoneyList) { return MoneyList::bought_gift_cards; }

[[nodiscard]] std::string money_prefix(MoneyList list, const UserId& payee);
void add_money_rows(const OrderId& id, const Order::State& order, std::vector<ViewRow>& rows);

}  // namespace usher
