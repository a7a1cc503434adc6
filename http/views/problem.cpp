#include "http/views/problem.hpp"

#include "actors/market/domain/decline.hpp"
#include "http/requests/error_codes.hpp"
#include "http/views/json_views.hpp"
#include "service/refusals.hpp"

namespace usher::http {
namespace {

constexpr int payment_retry_s = 2;  // most charges are settled by then

// No default: the compiler names a rejection that has no answer.
ErrorAnswer answer_to(Rejection rejection) {
  switch (rejection) {
    case Rejection::not_found:
    case Rejection::stale_version:
    case Rejection::already_exists:
    case Rejection::key_reused:
      break;
    case Rejection::not_owner:
      return {401, code::not_authorized, "Not authorized"};
    case Rejection::ticket_reserved:
      return {400, code::ticket_reserved, "Ticket is already reserved"};
    case Rejection::ticket_locked:
      return {400, code::ticket_locked, "Cannot edit a reserved ticket"};
    case Rejection::order_complete:
      return {400, code::order_complete, "Order is already complete"};
    case Rejection::order_cancelled:
      return {400, code::order_cancelled, "Cannot pay for a cancelled order"};
    case Rejection::order_expired:
      return {400, code::order_expired, "Cannot pay for an expired order"};
    case Rejection::payment_in_flight:
      return {400, code::payment_in_flight, "A payment for this order is being processed",
              payment_retry_s};
    case Rejection::payment_declined:
      return {402, code::payment_declined, "The payment was declined"};
    case Rejection::too_many_payments:
      return {400, code::too_many_payments, "Too many payments for this order were declined"};
    case Rejection::too_many_reservations:
      return {400, code::too_many_reservations,
              "You have reached the limit of reservations: pay or cancel one first"};
    case Rejection::payment_settled:
      return {400, code::payment_settled, "The payment has already been settled differently"};
    case Rejection::email_in_use:
      return {400, code::email_in_use, "Email in use"};
    case Rejection::order_not_paid:
      return {400, code::not_refundable, "Only a paid order can be refunded"};
    case Rejection::ticket_not_in_order:
      return {400, code::invalid_refund, "A ticket is not part of this order"};
    case Rejection::payment_disputed:
      return {400, code::payment_disputed, "A disputed payment cannot be refunded"};
    case Rejection::too_many_refunds:
      return {400, code::too_many_refunds, "Too many refunds were attempted for this payment"};
    case Rejection::seller_not_ready:
      return {400, code::seller_not_ready, "The seller cannot receive payments yet"};
    case Rejection::payment_mismatch:
      return {409, code::payment_mismatch,
              "The payment service's reply does not match this payment"};
  }
  return answer_to_runtimes(rejection, name_of(rejection));
}

// The client learns what stands there.
void name_version(Response& response, Version version) {
  response.errors->version = outside(version);
  response.header("ETag", '"' + std::to_string(outside(version)) + '"');
}

}  // namespace

Response problem(const Refusal& refusal) {
  const auto* rejection = std::get_if<Rejection>(&refusal.why);
  if (!rejection) return refused(refusal);
  auto answer = answer_to(*rejection);
  if (*rejection == Rejection::payment_declined) {
    // The gateway's words are meant for the buyer; other details are for the log.
    if (!refusal.detail.empty()) answer.message = refusal.detail;
    if (const auto why = decline::find(refusal.code); !why.empty()) answer.code = ErrorCode{why};
  }
  auto response = response_of(answer, refusal);
  if (*rejection == Rejection::stale_version) name_version(response, refusal.version);
  return response;
}

Response ambiguous_version(Version version) {
  auto answer = answer_to(Rejection::stale_version);
  answer.message =
      "A restore may have reused this version number. Read the resource again and send the value "
      "of its ETag header as If-Match";
  auto response = response_of(answer, Refusal{Rejection::stale_version, version, {}});
  name_version(response, version);
  return response;
}

Response exists_already(Version version) {
  auto response = error_response(412, "The current version matches If-None-Match");
  name_version(response, version);
  return response;
}

}  // namespace usher::http
