// How value moves between a basket and its parts. All of it follows from an order's state.
#pragma once

#include <span>
#include <vector>

#include "actors/market/domain/sales/order.hpp"

namespace usher {

// ---- an order that gives value

[[nodiscard]] std::span<const Contribution> contributions_of(const Order::Payment& payment);
[[nodiscard]] const Contribution* find_contribution(const Order::State& order,
                                                    const OrderId& basket);
// The prepared or committed one that has this line, or null.
[[nodiscard]] const Contribution* contribution_with(const Order::Payment& payment,
                                                    const TicketId& line);
// What it has committed, less what has come back.
[[nodiscard]] Money given_by(const Order::Payment& payment);
[[nodiscard]] Money prepared_by(const Order::Payment& payment);
[[nodiscard]] bool has_prepared_contribution(const Order::Payment& payment);
// What a paid order can still give or refund. For a gift card, it is the free balance.
[[nodiscard]] Money free_value_of(const Order::State& order);
// What these tickets give after a fee for each. The last tickets of an order take its extras along.
[[nodiscard]] Contribution value_of_tickets(const Order::State& order,
                                            std::vector<TicketId> tickets, Money fee);
// The tender if the seller has taken this payment's money, also through a basket.
[[nodiscard]] std::optional<Tender> counter_tender(const Order::Payment& payment);
// When the oldest charge behind a paid order was made.
[[nodiscard]] TimeMs charged_at(const Order::State& order);

// ---- a paid basket

// Where its excess and the refunds of its orders go.
struct BasketReturns {
  std::vector<Money> by_part;  // what an order has refunded, or what a source gets back
  Money to_own_payment;
};
[[nodiscard]] BasketReturns basket_returns(const Order::State& basket);

// The totals that the order has to tell its sources, because they have not confirmed them.
[[nodiscard]] std::vector<ReturnTotal> unconfirmed_returns(const Order::State& order);
// The baskets whose decision the order waits for.
[[nodiscard]] std::vector<OrderId> awaited_baskets(const Order::State& order);

// Stands for the buyer of a seller's unpaid gift cards in the list of orders by buyer.
[[nodiscard]] inline UserId unpaid_cards_of(const UserId& seller) { return {"-" + seller.text}; }

}  // namespace usher
