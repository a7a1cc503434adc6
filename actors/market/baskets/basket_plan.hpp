// What a basket would consist of. Planning reads its parts and changes none, so each part checks
// again when it is prepared. A rejection names the field of the part that it is about.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct NamedOrder {
  OrderId id;
  std::optional<TimeMs> link_at = {};  // of a guest's token for it, whose signature is checked
};

struct NamedGiftCard {
  OrderId id;
  std::optional<Money> most = {};
};

struct BasketRequest {
  std::vector<NamedOrder> orders;
  std::vector<NamedGiftCard> gift_cards = {};
  std::optional<Tender> counter = {};  // then the caller must be allowed to sell at the counter
};

struct BasketPlan {
  Basket basket;
  UserId buyer;  // that of its first order
  std::string title;
  Money fee = {};                    // that its tickets have lost
  std::vector<Money> balances = {};  // of the request's gift cards
  std::size_t given_tickets = 0;
};

Task<BasketPlan> plan_basket(Invocation call, BasketRequest request);

// A plan without orders yet. It adds the tickets as a source.
[[nodiscard]] BasketPlan empty_plan(const Invocation& call, const Order::State& order);
Task<BasketPlan> with_tickets(Invocation call, BasketPlan plan, SurrenderedTickets tickets);

// Rejected as not_owner unless the caller is its buyer, or has shown its guest's token.
[[nodiscard]] Answered<void> check_buyer(const Principal& caller, const NamedOrder& named,
                                         const Order::State& order);
[[nodiscard]] std::string field_of(const BasketPart& part);
// The show's title and date. It never fails.
Task<Phrase> name_of_show(Invocation call, ShowId show, std::string title);
// Says why the order cannot be paid, or keeps the refusal if its state does not explain it.
Task<Refusal> explained(Invocation call, Seen<Order> order, Refusal refusal);

}  // namespace usher
