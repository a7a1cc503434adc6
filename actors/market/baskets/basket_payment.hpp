// Paying a basket: a two-phase commit in which the basket is the coordinator.
#pragma once

#include <optional>

#include "actors/market/baskets/basket_plan.hpp"
#include "actors/market/sales/checkout.hpp"

namespace usher {

struct BasketAttempt {
  OrderId id;                     // of the basket, and so of this attempt
  bool is_repeat = false;         // then the basket may exist, and the attempt continues
  std::optional<Money> due = {};  // as the buyer has seen it
  PaymentAttempt card = {};       // its IDs are set later; no token is needed if nothing is due
};

// Answers with the basket when it is paid and all its parts know that, or when its payment needs a
// challenge. Rejections: those of plan_basket(), of any part, and of pay_once().
Task<Seen<Order>> pay_basket(Invocation call, BasketRequest request, BasketAttempt wanted);

// The two steps of that. The first only records the plan.
Task<Seen<Order>> open_basket(Invocation call, OrderId id, BasketPlan plan);
Task<Seen<Order>> run_basket(Invocation call, Seen<Order> basket, BasketAttempt wanted,
                             std::optional<Tender> counter = {});
// The basket of an earlier request, if there is one.
Task<std::optional<Seen<Order>>> earlier_basket(Invocation call, BasketAttempt wanted);

}  // namespace usher
