// What staff do with an order that is paid later, and what a buyer or staff answer afterwards.
#pragma once

#include <optional>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct Receipt {
  PaymentId payment;
  Tender tender = Tender::cash;
  Money amount;
};

// These three are for members who may sell at the counter.
Task<Seen<Order>> record_receipt(Invocation call, OrderId id, Receipt receipt);
Task<Seen<Order>> record_payback(Invocation call, OrderId id, RefundId refund);
Task<Seen<Order>> move_deadline(Invocation call, OrderId id, TimeMs deadline);

// For the buyer until the show begins, and for the box office at any time.
Task<Seen<Order>> set_answers(Invocation call, OrderId id, std::vector<GivenAnswer> given);

// What the box office does with an order once it is sold. Selling is in checkout.hpp, and its
// refunds are those of any order.
// For any paid order of the seller's shows. See Allocator::Move.
Task<Seen<Order>> move_buyer(Invocation call, OrderId id, std::vector<WantedMove> moves);

}  // namespace usher
