// Giving tickets up: for other ones, for a gift card, or as a whole season.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/baskets/basket_payment.hpp"

namespace usher {

struct WantedSurrender {
  NamedOrder order;
  std::vector<TicketId> tickets = {};
  bool by_staff = false;  // then the caller must be allowed to sell at the counter
  bool waives_fee = false;
};

struct ExchangeCheckout {
  Checkout checkout;
  Contact contact;  // of the old order
};
// Makes the checkout that of an exchange, if the tickets can be given up now. It takes their
// answers unless it has its own. place_order() or sell_at_counter() follows, and then a basket.
Task<ExchangeCheckout> as_exchange(Invocation call, Checkout checkout, WantedSurrender wanted);

// What return_tickets() would give for them now. It changes nothing.
Task<BasketPlan> quote_return(Invocation call, WantedSurrender wanted);

struct WantedReturn {
  WantedSurrender from;
  BasketAttempt attempt;
  std::optional<std::string> card_secret = {};  // for a gift card in place of the money
};
// Takes all the nights of a season, unless staff name tickets. Answers with the paid basket.
Task<Seen<Order>> return_tickets(Invocation call, WantedReturn wanted);

// Refunds every order that the basket has paid, or that has replaced one of those.
Task<Seen<Order>> refund_basket(Invocation call, OrderId id, RefundId refund);

}  // namespace usher
