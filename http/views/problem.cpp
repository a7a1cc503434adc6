#include "http/views/problem.hpp"

#include "actors/market/core/upgrade.hpp"
#include "actors/market/domain/sales/decline.hpp"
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
    case Rejection::invalid_order:
      return {400, code::invalid_order, "The order is not valid"};
    case Rejection::not_on_sale:
      return {400, code::not_on_sale, "The show is not on sale"};
    case Rejection::sold_out:
      return {400, code::sold_out, "Not enough tickets are left"};
    case Rejection::no_seats_together:
      return {400, code::no_seats_together, "Not enough free seats are together"};
    case Rejection::buyer_limit:
      return {400, code::buyer_limit, "You have reached this show's limit per buyer"};
    case Rejection::not_sold_out:
      return {400, code::not_sold_out, "These tickets are available: order them instead"};
    case Rejection::invalid_show:
      return {400, code::invalid_show, "The show cannot be changed in this way"};
    case Rejection::ticket_withdrawn:
      return {400, code::ticket_withdrawn, "The ticket is no longer for sale"};
    case Rejection::ticket_in_show:
      return {400, code::ticket_in_show, "The ticket belongs to a show and is sold through it"};
    case Rejection::ticket_void:
      return {410, code::ticket_void,
              "The ticket is not valid: it was refunded, cancelled or never paid"};
    case Rejection::ticket_used:
      return {409, code::ticket_used, "The ticket has already been used"};
    case Rejection::code_replaced:
      return {410, code::code_replaced,
              "This code is void: the ticket was transferred, sold again or given a new code"};
    case Rejection::wrong_door:
      return {403, code::wrong_door, "The ticket is for another seller or show"};
    case Rejection::resale_in_progress:
      return {409, code::resale_in_progress, "The ticket is being resold: a buyer has reserved it"};
    case Rejection::resale_price_too_high:
      return {400, code::resale_price_too_high, "The price is above the limit for resales"};
    case Rejection::too_many_reissues:
      return {409, code::too_many_reissues,
              "The ticket has reached its limit of transfers, new codes or resales"};
    case Rejection::too_many_keys:
      return {409, code::too_many_keys, "There are too many signing keys: revoke the oldest first"};
    case Rejection::key_in_use:
      return {409, code::key_in_use, "The newest key cannot be revoked: add another first"};
    case Rejection::too_many_staff_links:
      return {409, code::too_many_staff_links, "There are too many staff links: revoke one first"};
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
    case Rejection::waiting_room:
      return {403, code::waiting_room, "This show has a waiting room"};
    case Rejection::too_many_declines:
      return {429, code::too_many_declines, "Too many payments were declined, try again later"};
    case Rejection::account_in_use:
      return {409, code::account_in_use, "The account is still in use"};
    case Rejection::resale_closed:
      return {400, code::ticket_withdrawn,
              "The show has begun or is cancelled, so its tickets cannot be resold"};
    case Rejection::too_many_unpaid_places:
      return {400, code::too_many_unpaid_places,
              "You hold too many unpaid tickets: pay or cancel an order first"};
    case Rejection::too_many_holds:
      return {429, code::too_many_holds, "Too many of your recent orders were not paid"};
    case Rejection::too_many_shows:
      return {409, code::too_many_shows, "The account has reached its limit of shows"};
    case Rejection::address_unconfirmed:
      return {403, code::address_unconfirmed, "Confirm your e-mail address to use this ticket"};
    case Rejection::mail_not_resendable:
      return {409, code::mail_not_resendable,
              "The mail was sent, is not needed, or has a link or offer that has expired"};
    case Rejection::refund_in_progress:
      return {409, code::refund_in_progress, "The ticket is being refunded"};
    case Rejection::refund_too_large:
      return {
          400, code::refund_too_large,
          "The amount is more than is left of the payment. That excludes what is already owed, "
          "which a refund without an amount pays, and for a seller the price of any resold ticket"};
    case Rejection::awaits_reconciliation:
      return {409, code::awaits_reconciliation,
              "Refunds, resales and payouts wait until the restored shop is reconciled"};
    case Rejection::role_forbids:
      return {403, code::role_forbids, "Your role in this organisation does not allow this"};
    case Rejection::organisation_blocked:
      return {403, code::organisation_blocked, "The shop has blocked this organisation"};
    case Rejection::organisation_limit:
      return {409, code::organisation_limit, "The organisation has reached a limit"};
    case Rejection::last_owner:
      return {409, code::last_owner,
              "An organisation needs an owner who is not blocked, and you always own your own one"};
    case Rejection::invalid_invitation:
      return {400, code::invalid_link, "The invitation has expired, or was used or withdrawn"};
    case Rejection::seller_not_approved:
      return {403, code::seller_not_approved, "The shop has not approved your organisation yet"};
    case Rejection::resale_used:
      return {409, code::ticket_used,
              "The ticket has been used, so it cannot go back to its reseller, who would pay for "
              "this refund. If nobody came in with it, undo the check-in first"};
    case Rejection::unknown_code:
      return {400, code::unknown_code, "This show has no such code"};
    case Rejection::invalid_code:
      return {400, code::invalid_code, "The code cannot be used for this order"};
    case Rejection::code_used_up:
      return {400, code::code_used_up, "This code has been used up"};
    case Rejection::code_exists:
      return {409, code::code_exists, "You already have this code"};
    case Rejection::seat_not_movable:
      return {409, code::seat_not_movable, "The ticket cannot be moved"};
    case Rejection::contact_not_changeable:
      return {409, code::invalid_contact,
              "This order takes no such details, or they have been changed too often"};
    case Rejection::too_many_messages:
      return {409, code::too_many_messages, "The show has reached its limit of messages"};
    case Rejection::not_relistable:
      return {409, code::not_relistable,
              "Only a void ticket that was not used can go back on sale, unless a reseller sold it "
              "or its show is cancelled"};
    case Rejection::partly_refunded:
      return {400, code::refund_too_large,
              "A part of this price was already refunded as an amount, and the rest of the payment "
              "is for resold tickets. Refund the remaining amount and void the tickets instead"};
    case Rejection::account_required:
      return {403, code::account_required,
              "These tickets are only sold to accounts with a confirmed e-mail address"};
    case Rejection::gift_not_open:
      return {400, code::invalid_link,
              "This gift was already accepted or withdrawn, or its tickets are no longer valid"};
    case Rejection::address_not_changeable:
      return {409, code::address_not_changeable,
              "The address of this account cannot be changed. Contact the shop"};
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
  if (!rejection && refusal.code == awaits_upgrade_code) {
    auto answer = usher::answer_to(Failure::unavailable);
    answer.message = "This is not available until the operator has upgraded all nodes";
    return response_of(answer, refusal);
  }
  if (!rejection) return refused(refusal);
  auto answer = answer_to(*rejection);
  // The detail of a rejection is written for the user. That of a failure is for the log.
  if (!refusal.detail.empty()) answer.message = refusal.detail;
  if (const auto why = decline::find(refusal.code);
      *rejection == Rejection::payment_declined && !why.empty())
    answer.code = ErrorCode{why};
  if (*rejection >= Rejection::unknown_code && *rejection <= Rejection::code_exists) {
    auto at_field = problem(Complaints{{answer.code, std::string{answer.message}, "code"}});
    at_field.status = answer.status;
    return at_field;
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
