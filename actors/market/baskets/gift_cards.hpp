// Selling gift cards, and finding one by its code.
#pragma once

#include <optional>
#include <string>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct GiftCardOrder {
  UserId seller;
  Money value;
  std::string secret;  // at least ten random bytes, which a repeat must have too
  DurationMs hold_ms = 0;
  std::optional<UserId> buyer = {};  // an account; otherwise a guest
  Contact contact = {};
  OnlineGuest guest = {};
  bool by_staff = false;
};

// Places it unpaid. Rejected as basket_refused unless the seller offers gift cards.
Task<OrderRow> order_gift_card(Invocation call, GiftCardOrder wanted);
// For a member who may sell at the counter. It is paid at once.
Task<OrderRow> sell_gift_card(Invocation call, GiftCardOrder wanted, Tender tender);
// Rejected as unknown_gift_card unless it is paid.
Task<OrderRow> find_gift_card(Invocation call, std::string typed);

}  // namespace usher
