#include "http/core/problem.hpp"

#include "actors/market/core/answers.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/domain/shows/time_faults.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/json_views.hpp"
#include "service/refusals.hpp"

namespace usher::http {
namespace {

constexpr int payment_retry_s = 2;  // most charges are settled by then

struct ShopAnswer {
  int status;
  ErrorCode code;
  Phrase message;
  int retry_after_s = 0;
};

// nullopt for the rejections of the runtime.
// No default: the compiler names a rejection that has no answer.
std::optional<ShopAnswer> answer_to(Rejection rejection) {
  switch (rejection) {
    case Rejection::not_found:
    case Rejection::stale_version:
    case Rejection::already_exists:
    case Rejection::key_reused:
      break;
    case Rejection::not_owner:
      return ShopAnswer{401, code::not_authorized, phrase("Not authorized")};
    case Rejection::ticket_reserved:
      return ShopAnswer{400, code::ticket_reserved, phrase("Ticket is already reserved")};
    case Rejection::ticket_locked:
      return ShopAnswer{400, code::ticket_locked, phrase("Cannot edit a reserved ticket")};
    case Rejection::order_complete:
      return ShopAnswer{400, code::order_complete, phrase("Order is already complete")};
    case Rejection::order_cancelled:
      return ShopAnswer{400, code::order_cancelled, phrase("Cannot pay for a cancelled order")};
    case Rejection::order_expired:
      return ShopAnswer{400, code::order_expired, phrase("Cannot pay for an expired order")};
    case Rejection::payment_in_flight:
      return ShopAnswer{400, code::payment_in_flight,
                        phrase("A payment for this order is being processed"), payment_retry_s};
    case Rejection::payment_declined:
      return ShopAnswer{402, code::payment_declined, phrase("The payment was declined")};
    case Rejection::too_many_payments:
      return ShopAnswer{400, code::too_many_payments,
                        phrase("Too many payments for this order were declined")};
    case Rejection::too_many_reservations:
      return ShopAnswer{
          400, code::too_many_reservations,
          phrase("You have reached the limit of reservations: pay or cancel one first")};
    case Rejection::payment_settled:
      return ShopAnswer{400, code::payment_settled,
                        phrase("The payment has already been settled differently")};
    case Rejection::email_in_use:
      return ShopAnswer{400, code::email_in_use, phrase("Email in use")};
    case Rejection::invalid_order:
      return ShopAnswer{400, code::invalid_order, phrase("The order is not valid")};
    case Rejection::not_on_sale:
      return ShopAnswer{400, code::not_on_sale, phrase("The show is not on sale")};
    case Rejection::sold_out:
      return ShopAnswer{400, code::sold_out, phrase("Not enough tickets are left")};
    case Rejection::no_seats_together:
      return ShopAnswer{400, code::no_seats_together, phrase("Not enough free seats are together")};
    case Rejection::buyer_limit:
      return ShopAnswer{400, code::buyer_limit,
                        phrase("You have reached this show's limit per buyer")};
    case Rejection::not_sold_out:
      return ShopAnswer{400, code::not_sold_out,
                        phrase("These tickets are available: order them instead")};
    case Rejection::invalid_show:
      return ShopAnswer{400, code::invalid_show, phrase("The show cannot be changed in this way")};
    case Rejection::ticket_withdrawn:
      return ShopAnswer{400, code::ticket_withdrawn, phrase("The ticket is no longer for sale")};
    case Rejection::ticket_in_show:
      return ShopAnswer{400, code::ticket_in_show,
                        phrase("The ticket belongs to a show and is sold through it")};
    case Rejection::ticket_void:
      return ShopAnswer{
          410, code::ticket_void,
          phrase("The ticket is not valid: it was refunded, cancelled or never paid")};
    case Rejection::ticket_used:
      return ShopAnswer{409, code::ticket_used, phrase("The ticket has already been used")};
    case Rejection::code_replaced:
      return ShopAnswer{
          410, code::code_replaced,
          phrase("This code is void: the ticket was transferred, sold again or given a new code")};
    case Rejection::wrong_door:
      return ShopAnswer{403, code::wrong_door, phrase("The ticket is for another seller or show")};
    case Rejection::resale_in_progress:
      return ShopAnswer{409, code::resale_in_progress,
                        phrase("The ticket is being resold: a buyer has reserved it")};
    case Rejection::resale_price_too_high:
      return ShopAnswer{400, code::resale_price_too_high,
                        phrase("The price is above the limit for resales")};
    case Rejection::too_many_reissues:
      return ShopAnswer{
          409, code::too_many_reissues,
          phrase("The ticket has reached its limit of transfers, new codes or resales")};
    case Rejection::too_many_keys:
      return ShopAnswer{409, code::too_many_keys,
                        phrase("There are too many signing keys: revoke the oldest first")};
    case Rejection::key_in_use:
      return ShopAnswer{409, code::key_in_use,
                        phrase("The newest key cannot be revoked: add another first")};
    case Rejection::too_many_staff_links:
      return ShopAnswer{409, code::too_many_staff_links,
                        phrase("There are too many staff links: revoke one first")};
    case Rejection::order_not_paid:
      return ShopAnswer{400, code::not_refundable, phrase("Only a paid order can be refunded")};
    case Rejection::ticket_not_in_order:
      return ShopAnswer{400, code::invalid_refund, phrase("A ticket is not part of this order")};
    case Rejection::payment_disputed:
      return ShopAnswer{400, code::payment_disputed,
                        phrase("A disputed payment cannot be refunded")};
    case Rejection::too_many_refunds:
      return ShopAnswer{400, code::too_many_refunds,
                        phrase("Too many refunds were attempted for this payment")};
    case Rejection::seller_not_ready:
      return ShopAnswer{400, code::seller_not_ready,
                        phrase("The seller cannot receive payments yet")};
    case Rejection::payment_mismatch:
      return ShopAnswer{409, code::payment_mismatch,
                        phrase("The payment service's reply does not match this payment")};
    case Rejection::waiting_room:
      return ShopAnswer{403, code::waiting_room, phrase("This show has a waiting room")};
    case Rejection::too_many_declines:
      return ShopAnswer{429, code::too_many_declines,
                        phrase("Too many payments were declined, try again later")};
    case Rejection::account_in_use:
      return ShopAnswer{409, code::account_in_use, phrase("The account is still in use")};
    case Rejection::resale_closed:
      return ShopAnswer{
          400, code::ticket_withdrawn,
          phrase("The show has begun or is cancelled, so its tickets cannot be resold")};
    case Rejection::too_many_unpaid_places:
      return ShopAnswer{400, code::too_many_unpaid_places,
                        phrase("You hold too many unpaid tickets: pay or cancel an order first")};
    case Rejection::too_many_holds:
      return ShopAnswer{429, code::too_many_holds,
                        phrase("Too many of your recent orders were not paid")};
    case Rejection::too_many_shows:
      return ShopAnswer{409, code::too_many_shows,
                        phrase("The account has reached its limit of shows")};
    case Rejection::address_unconfirmed:
      return ShopAnswer{403, code::address_unconfirmed,
                        phrase("Confirm your e-mail address to use this ticket")};
    case Rejection::mail_not_resendable:
      return ShopAnswer{
          409, code::mail_not_resendable,
          phrase("The mail was sent, is not needed, or has a link or offer that has expired")};
    case Rejection::refund_in_progress:
      return ShopAnswer{409, code::refund_in_progress, phrase("The ticket is being refunded")};
    case Rejection::refund_too_large:
      return ShopAnswer{
          400, code::refund_too_large,
          phrase("The amount is more than can still be refunded. Money that is already "
                 "owed does not count, and a seller cannot refund a resold ticket")};
    case Rejection::awaits_reconciliation:
      return ShopAnswer{
          409, code::awaits_reconciliation,
          phrase("Refunds, resales and payouts wait until the restored shop is reconciled")};
    case Rejection::role_forbids:
      return ShopAnswer{403, code::role_forbids,
                        phrase("Your role in this organisation does not allow this")};
    case Rejection::organisation_blocked:
      return ShopAnswer{403, code::organisation_blocked,
                        phrase("The shop has blocked this organisation")};
    case Rejection::organisation_limit:
      return ShopAnswer{409, code::organisation_limit,
                        phrase("The organisation has reached a limit")};
    case Rejection::last_owner:
      return ShopAnswer{409, code::last_owner,
                        phrase("An organisation needs an owner who is not blocked, and you always "
                               "own your own one")};
    case Rejection::invalid_invitation:
      return ShopAnswer{400, code::invalid_link,
                        phrase("The invitation has expired, or was used or withdrawn")};
    case Rejection::seller_not_approved:
      return ShopAnswer{403, code::seller_not_approved,
                        phrase("The shop has not approved your organisation yet")};
    case Rejection::resale_used:
      return ShopAnswer{
          409, code::ticket_used,
          phrase("The ticket has been used, so it cannot go back to its reseller, who would pay "
                 "for this refund. If nobody came in with it, undo the check-in first")};
    case Rejection::unknown_code:
      return ShopAnswer{400, code::unknown_code, phrase("This show has no such code")};
    case Rejection::invalid_code:
      return ShopAnswer{400, code::invalid_code, phrase("The code cannot be used for this order")};
    case Rejection::code_used_up:
      return ShopAnswer{400, code::code_used_up, phrase("This code has been used up")};
    case Rejection::code_exists:
      return ShopAnswer{409, code::code_exists, phrase("You already have this code")};
    case Rejection::seat_not_movable:
      return ShopAnswer{409, code::seat_not_movable, phrase("The ticket cannot be moved")};
    case Rejection::contact_not_changeable:
      return ShopAnswer{
          409, code::invalid_contact,
          phrase("This order takes no such details, or they have been changed too often")};
    case Rejection::too_many_messages:
      return ShopAnswer{409, code::too_many_messages,
                        phrase("The show has reached its limit of messages")};
    case Rejection::not_relistable:
      return ShopAnswer{409, code::not_relistable,
                        phrase("Only a void ticket that was not used can go back on sale, unless a "
                               "reseller sold it or its show is cancelled")};
    case Rejection::not_returnable:
      return ShopAnswer{409, code::not_returnable,
                        phrase("These tickets cannot be returned here. Please contact the seller")};
    case Rejection::invalid_answer:
      return ShopAnswer{400, code::invalid_answer, phrase("An answer is missing or not valid")};
    case Rejection::not_payable_later:
      return ShopAnswer{409, code::not_payable_later,
                        phrase("This order is not one that is paid later")};
    case Rejection::outside_entry_time:
      return ShopAnswer{409, code::outside_entry_time,
                        phrase("The ticket does not admit at this time")};
    case Rejection::basket_refused:
      return ShopAnswer{409, code::basket_refused,
                        phrase("This order cannot be paid or refunded in this way")};
    case Rejection::unknown_gift_card:
      return ShopAnswer{400, code::unknown_gift_card,
                        phrase("There is no gift card with this code")};
    case Rejection::invalid_season:
      return ShopAnswer{400, code::invalid_season, phrase("The season is not valid")};
    case Rejection::partly_refunded:
      return ShopAnswer{
          400, code::refund_too_large,
          phrase(
              "A part of this price was already refunded as an amount, and the rest of the payment "
              "is for resold tickets. Refund the remaining amount and void the tickets instead")};
    case Rejection::account_required:
      return ShopAnswer{
          403, code::account_required,
          phrase("These tickets are only sold to accounts with a confirmed e-mail address")};
    case Rejection::gift_not_open:
      return ShopAnswer{
          400, code::invalid_link,
          phrase(
              "This gift was already accepted or withdrawn, or its tickets are no longer valid")};
    case Rejection::address_not_changeable:
      return ShopAnswer{409, code::address_not_changeable,
                        phrase("The address of this account cannot be changed. Contact the shop")};
    case Rejection::wrong_second_factor:
      return ShopAnswer{400, code::invalid_second_factor,
                        phrase("The code is wrong, or was already used. Wait for the next one")};
    case Rejection::second_factor_paused:
      return ShopAnswer{
          429, code::too_many_requests,
          phrase("Too many wrong codes were entered. Try again later, or enter a recovery code")};
    case Rejection::second_factor_missing:
      return ShopAnswer{
          403, code::second_factor_missing,
          phrase("This organisation requires a second factor. Set one up in your account")};
    case Rejection::invitation_for_another:
      return ShopAnswer{
          403, code::invitation_for_another,
          phrase("This invitation is for another e-mail address. Sign in with that address")};
  }
  return std::nullopt;
}

// Empty if no field of the request is at fault.
const char* field_at_fault(Rejection rejection, std::string_view message_id) {
  if (rejection >= Rejection::unknown_code && rejection <= Rejection::code_exists) return "code";
  if (rejection == Rejection::wrong_second_factor) return "secondFactor";
  if (rejection != Rejection::invalid_show) return "";
  if (message_id == time_faults::end().id()) return "endsAt";
  if (message_id == time_faults::doors().id()) return "doorsAt";
  return message_id == time_faults::sale().id() ? "saleOpensAt" : "";
}

Response rejection_response(Rejection rejection, ShopAnswer answer, const Refusal& refusal) {
  // A detail without a phrase comes from the gateway or from a node of release 0.4.0. Readers of
  // other languages then get the sentence for the decline or the rejection.
  const Phrase told = message_of(refusal);
  if (!told.empty()) answer.message = told;
  const bool is_marked = refusal.detail.starts_with(field_mark);
  const bool names_field = is_marked || rejection == Rejection::invalid_answer;
  const std::string english =
      refusal.detail.empty() || names_field ? answer.message.english() : refusal.detail;
  if (const auto why = decline::find(refusal.code);
      rejection == Rejection::payment_declined && !why.empty()) {
    answer.code = ErrorCode{why};
    answer.message = {};
  }
  auto response = response_of({answer.status, answer.code, english, answer.retry_after_s}, refusal);
  Complaint& complaint = response.errors->complaints.front();
  complaint.phrase = std::move(answer.message);
  // The English text of a message without arguments is its ID.
  complaint.field = field_at_fault(rejection, told.empty() ? std::string_view{english} : told.id());
  if (names_field) complaint.field = refusal.detail.substr(is_marked ? 1 : 0);
  return response;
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
    auto response = refused(refusal);
    response.errors->complaints = {
        complaint_of(code::unavailable,
                     phrase("This is not available until the operator has upgraded all nodes"))};
    return response;
  }
  if (!rejection) return refused(refusal);
  if (auto answer = answer_to(*rejection))
    return rejection_response(*rejection, *std::move(answer), refusal);
  auto response = refused(refusal);
  if (refusal.detail.starts_with(field_mark) && response.errors)
    response.errors->complaints.front().field = refusal.detail.substr(1);
  if (*rejection == Rejection::stale_version) name_version(response, refusal.version);
  return response;
}

Response ambiguous_version(Version version) {
  auto response =
      error_response(412, code::stale_version,
                     phrase("A restore may have reused this version number. Read the resource "
                            "again and send the value of its ETag header as If-Match"));
  name_version(response, version);
  return response;
}

Response exists_already(Version version) {
  auto response = error_response(412, phrase("The current version matches If-None-Match"));
  name_version(response, version);
  return response;
}

}  // namespace usher::http
