// The terms on which a holder may offer a ticket again.
#pragma once

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// The command for the ticket, with its show's price cap and deadline. Rejections include
// resale_closed, refund_in_progress and payment_disputed.
Task<Ticket::OfferResale> resale_offer(Invocation call, Pass pass, Money price, bool by_payout);

// A holder returns free tickets, or a buyer returns paid ones on the show's terms.
// Without tickets in the request, it returns all that the caller holds of the order. They always go
// back on sale. Answers as PaymentService::refund does. Rejections: not_owner unless the caller
// holds the tickets and may return them, not_returnable, address_unconfirmed, ticket_used and
// resale_in_progress.
Task<Seen<Order>> give_back(Invocation call, OrderId id, RefundRequest request);

}  // namespace usher
