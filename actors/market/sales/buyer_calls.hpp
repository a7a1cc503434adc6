// The parts of a buyer's use cases that run on the leader of the order's slot. They check no
// permission and no limit across shows, which checkout.hpp and order_access.hpp add.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/codes/code_uses.hpp"
#include "actors/market/core/once.hpp"
#include "actors/market/shows/allocation/allocator.hpp"

namespace usher {

struct ShowOrderRequest {
  ShowId show;
  Allocator::Hold hold;  // with a new ID, which an earlier request under `key` overrides
  std::optional<OnceKey> key;
  std::optional<FoundCode> code;
  std::optional<std::string> queue_token = {};  // nullopt: it needs no admission
  std::optional<UserId> queued_as = {};
};
// The same call by the visitor whose place in the queue the caller uses, if there is one.
[[nodiscard]] inline Invocation as_queued(Invocation call, const std::optional<UserId>& visitor) {
  if (visitor) call.caller = *visitor;
  return call;
}
struct ShowOrder {
  OrderId id;
  Seen<Order> order;
};
Task<ShowOrder> order_at_leader(Invocation call, ShowOrderRequest request);
// The order that an earlier request placed under this key, or else `refusal`.
Task<ShowOrder> earlier_order_or(Invocation call, OnceKey key, Refusal refusal);
// Rejected as account_required unless the caller's address is confirmed.
Task<> require_confirmed(Invocation call);

struct PaymentRequest {
  OrderId order;
  PaymentId payment;
  std::string token;
  std::optional<ShopFileId> terms;
  std::optional<OnceKey> key;
  bool must_be_known = false;  // a new payment is rejected as too_many_declines
  bool has_proof = false;      // see OrderCounting
  bool has_parts_prepared = false;
};
struct PaymentReply {
  PaymentId payment;
  std::optional<Seen<Order>> order;  // nullopt: the key names `payment`, and nothing was tried
};
Task<PaymentReply> pay_at_leader(Invocation call, PaymentRequest request, DurationMs wait_ms);

// OrderService::get, as one request.
Task<Seen<Order>> current_order(Invocation call, OrderId id);

struct OrderWithTickets {
  Seen<Order> order;
  std::vector<Seen<Ticket>> tickets;  // one for each item if the order is complete, or else none
};
Task<OrderWithTickets> order_with_tickets(Invocation call, OrderId id);

void define_buyer_calls(LeaderCalls& calls);

}  // namespace usher
