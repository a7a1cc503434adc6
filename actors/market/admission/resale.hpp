// The terms on which a holder may offer a ticket again.
#pragma once

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// The command for the ticket, with its show's price cap and deadline. Rejections include
// resale_closed, refund_in_progress and payment_disputed.
Task<Ticket::OfferResale> resale_offer(Invocation call, Pass pass, Money price, bool by_payout);

}  // namespace usher
