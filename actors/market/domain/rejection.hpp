// Every reason for which the domain says no. A rejection is a normal answer: nothing changed.
// To add one, append an enumerator and a row of the table below. Nodes exchange the numbers, so the
// order must not change.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "actors/runtime/model/vocabulary.hpp"
#include "base/phrase.hpp"

namespace usher {

enum class Rejection : std::uint16_t {
  // any aggregate
  not_found = 1,       // no such ticket, order or account
  stale_version = 2,   // the write was based on an old version (If-Match)
  already_exists = 3,  // the id drawn for a new aggregate is taken: draw again
  key_reused = 4,      // the Idempotency-Key was used for another request
  not_owner,           // it is somebody else's
  // ticket
  ticket_reserved,  // reserved or sold: cannot be reserved again
  ticket_locked,    // reserved or sold: cannot be edited
  // order
  order_complete,         // paid: cannot be cancelled or paid again
  order_cancelled,        // cannot be paid
  order_expired,          // its deadline has passed: cannot be paid
  payment_in_flight,      // a charge is under way: neither cancel nor pay again now
  payment_declined,       // the gateway said no
  too_many_payments,      // Order::payments_max attempts were made
  too_many_reservations,  // the buyer has as many live orders as one may have
  payment_settled,        // the operator's verdict does not fit what became of the payment
  // account
  email_in_use,
  // shows
  invalid_show,  // Refusal::detail has the reason
  invalid_order,
  not_on_sale,
  sold_out,
  no_seats_together,
  buyer_limit,
  not_sold_out,
  // admission, resale and withdrawal
  ticket_withdrawn,
  ticket_in_show,
  ticket_void,
  ticket_used,
  code_replaced,
  wrong_door,
  resale_in_progress,
  resale_price_too_high,
  too_many_reissues,
  too_many_keys,
  key_in_use,
  too_many_staff_links,
  // refunds and payouts
  order_not_paid,       // only a complete order can be refunded
  ticket_not_in_order,  // the refund names a ticket of another order
  payment_disputed,     // a dispute blocks the refund
  too_many_refunds,     // Order::refunds_max were requested
  seller_not_ready,     // payouts are on and the seller cannot receive them yet
  payment_mismatch,     // the gateway's object does not match the payment
  // use cases; Refusal::detail has the message, if there is one
  waiting_room,
  too_many_declines,
  account_in_use,
  resale_closed,
  too_many_unpaid_places,
  too_many_holds,
  too_many_shows,
  address_unconfirmed,
  mail_not_resendable,
  refund_in_progress,     // the ticket's code and resale are suspended
  refund_too_large,       // more than is left of the payment
  awaits_reconciliation,  // after a restore
  // organisations
  role_forbids,
  organisation_blocked,
  organisation_limit,
  last_owner,
  invalid_invitation,
  seller_not_approved,
  // refunds, codes, the box office and the audience
  resale_used,
  unknown_code,
  invalid_code,  // it exists, but not for this order or this time
  code_used_up,
  code_exists,
  seat_not_movable,
  contact_not_changeable,
  too_many_messages,
  not_relistable,
  partly_refunded,
  account_required,
  gift_not_open,
  address_not_changeable,
  // second factors and invitations
  wrong_second_factor,
  second_factor_paused,
  second_factor_missing,  // the organisation requires one
  invitation_for_another,
  not_returnable,
  invalid_answer,  // Refusal::detail has the field
  not_payable_later,
  outside_entry_time,
  // baskets, seasons and gift cards
  basket_refused,
  unknown_gift_card,
  invalid_season,
  end_of_list,  // not a rejection
};
inline constexpr std::size_t rejection_count = static_cast<std::size_t>(Rejection::end_of_list) - 1;
constexpr Rejection last_of(Rejection) { return static_cast<Rejection>(rejection_count); }

struct RejectionOptions {
  std::string_view code = {};   // the API's error code, if it is not the name
  std::string_view field = {};  // of the request, if it is always the one at fault
  int retry_after_s = 0;
};

// How a rejection appears in logs and in the API. docs/openapi.yaml (ErrorCode) explains each code.
struct RejectionRow {
  Rejection rejection;
  std::string_view name;
  int status = 0;       // 0 for the runtime's rejections, which service/refusals.hpp answers
  Phrase message = {};  // unless the refusal has its own
  RejectionOptions options = {};

  [[nodiscard]] std::string_view code() const { return options.code.empty() ? name : options.code; }
};

// Null for a number that is not a rejection. The rows are in the order of the enumerators.
[[nodiscard]] inline const RejectionRow* row_of(Rejection rejection) {
  using enum Rejection;
  static const auto rows = std::to_array<RejectionRow>({
      {not_found, "not_found"},
      {stale_version, "stale_version"},
      {already_exists, "already_exists"},
      {key_reused, "key_reused"},
      {not_owner, "not_owner", 401, phrase("Not authorized"), {.code = "not_authorized"}},
      {ticket_reserved, "ticket_reserved", 400, phrase("Ticket is already reserved")},
      {ticket_locked, "ticket_locked", 400, phrase("Cannot edit a reserved ticket")},
      {order_complete, "order_complete", 400, phrase("Order is already complete")},
      {order_cancelled, "order_cancelled", 400, phrase("Cannot pay for a cancelled order")},
      {order_expired, "order_expired", 400, phrase("Cannot pay for an expired order")},
      {payment_in_flight,
       "payment_in_flight",
       400,
       phrase("A payment for this order is being processed"),
       {.retry_after_s = 2}},
      {payment_declined, "payment_declined", 402, phrase("The payment was declined")},
      {too_many_payments, "too_many_payments", 400,
       phrase("Too many payments for this order were declined")},
      {too_many_reservations, "too_many_reservations", 400,
       phrase("You have reached the limit of reservations: pay or cancel one first")},
      {payment_settled, "payment_settled", 400,
       phrase("The payment has already been settled differently")},
      {email_in_use, "email_in_use", 400, phrase("Email in use")},
      {invalid_show, "invalid_show", 400, phrase("The show cannot be changed in this way")},
      {invalid_order, "invalid_order", 400, phrase("The order is not valid")},
      {not_on_sale, "not_on_sale", 400, phrase("The show is not on sale")},
      {sold_out, "sold_out", 400, phrase("Not enough tickets are left")},
      {no_seats_together, "no_seats_together", 400, phrase("Not enough free seats are together")},
      {buyer_limit, "buyer_limit", 400, phrase("You have reached this show's limit per buyer")},
      {not_sold_out, "not_sold_out", 400,
       phrase("These tickets are available: order them instead")},
      {ticket_withdrawn, "ticket_withdrawn", 400, phrase("The ticket is no longer for sale")},
      {ticket_in_show, "ticket_in_show", 400,
       phrase("The ticket belongs to a show and is sold through it")},
      {ticket_void, "ticket_void", 410,
       phrase("The ticket is not valid: it was refunded, cancelled or never paid")},
      {ticket_used, "ticket_used", 409, phrase("The ticket has already been used")},
      {code_replaced, "code_replaced", 410,
       phrase("This code is void: the ticket was transferred, sold again or given a new code")},
      {wrong_door, "wrong_door", 403, phrase("The ticket is for another seller or show")},
      {resale_in_progress, "resale_in_progress", 409,
       phrase("The ticket is being resold: a buyer has reserved it")},
      {resale_price_too_high, "resale_price_too_high", 400,
       phrase("The price is above the limit for resales")},
      {too_many_reissues, "too_many_reissues", 409,
       phrase("The ticket has reached its limit of transfers, new codes or resales")},
      {too_many_keys, "too_many_keys", 409,
       phrase("There are too many signing keys: revoke the oldest first")},
      {key_in_use, "key_in_use", 409,
       phrase("The newest key cannot be revoked: add another first")},
      {too_many_staff_links, "too_many_staff_links", 409,
       phrase("There are too many staff links: revoke one first")},
      {order_not_paid,
       "order_not_paid",
       400,
       phrase("Only a paid order can be refunded"),
       {.code = "not_refundable"}},
      {ticket_not_in_order,
       "ticket_not_in_order",
       400,
       phrase("A ticket is not part of this order"),
       {.code = "invalid_refund"}},
      {payment_disputed, "payment_disputed", 400, phrase("A disputed payment cannot be refunded")},
      {too_many_refunds, "too_many_refunds", 400,
       phrase("Too many refunds were attempted for this payment")},
      {seller_not_ready, "seller_not_ready", 400, phrase("The seller cannot receive payments yet")},
      {payment_mismatch, "payment_mismatch", 409,
       phrase("The payment service's reply does not match this payment")},
      {waiting_room, "waiting_room", 403, phrase("This show has a waiting room")},
      {too_many_declines, "too_many_declines", 429,
       phrase("Too many payments were declined, try again later")},
      {account_in_use, "account_in_use", 409, phrase("The account is still in use")},
      {resale_closed,
       "resale_closed",
       400,
       phrase("The show has begun or is cancelled, so its tickets cannot be resold"),
       {.code = "ticket_withdrawn"}},
      {too_many_unpaid_places, "too_many_unpaid_places", 400,
       phrase("You hold too many unpaid tickets: pay or cancel an order first")},
      {too_many_holds, "too_many_holds", 429,
       phrase("Too many of your recent orders were not paid")},
      {too_many_shows, "too_many_shows", 409, phrase("The account has reached its limit of shows")},
      {address_unconfirmed, "address_unconfirmed", 403,
       phrase("Confirm your e-mail address to use this ticket")},
      {mail_not_resendable, "mail_not_resendable", 409,
       phrase("The mail was sent, is not needed, or has a link or offer that has expired")},
      {refund_in_progress, "refund_in_progress", 409, phrase("The ticket is being refunded")},
      {refund_too_large, "refund_too_large", 400,
       phrase("The amount is more than can still be refunded. Money that is already owed does "
              "not count, and a seller cannot refund a resold ticket")},
      {awaits_reconciliation, "awaits_reconciliation", 409,
       phrase("Refunds, resales and payouts wait until the restored shop is reconciled")},
      {role_forbids, "role_forbids", 403,
       phrase("Your role in this organisation does not allow this")},
      {organisation_blocked, "organisation_blocked", 403,
       phrase("The shop has blocked this organisation")},
      {organisation_limit, "organisation_limit", 409,
       phrase("The organisation has reached a limit")},
      {last_owner, "last_owner", 409,
       phrase("An organisation needs an owner who is not blocked, and you always own your own "
              "one")},
      {invalid_invitation,
       "invalid_invitation",
       400,
       phrase("The invitation has expired, or was used or withdrawn"),
       {.code = "invalid_link"}},
      {seller_not_approved, "seller_not_approved", 403,
       phrase("The shop has not approved your organisation yet")},
      {resale_used,
       "resale_used",
       409,
       phrase("The ticket has been used, so it cannot go back to its reseller, who would pay "
              "for this refund. If nobody came in with it, undo the check-in first"),
       {.code = "ticket_used"}},
      {unknown_code, "unknown_code", 400, phrase("This show has no such code"), {.field = "code"}},
      {invalid_code,
       "invalid_code",
       400,
       phrase("The code cannot be used for this order"),
       {.field = "code"}},
      {code_used_up, "code_used_up", 400, phrase("This code has been used up"), {.field = "code"}},
      {code_exists, "code_exists", 409, phrase("You already have this code"), {.field = "code"}},
      {seat_not_movable, "seat_not_movable", 409, phrase("The ticket cannot be moved")},
      {contact_not_changeable,
       "contact_not_changeable",
       409,
       phrase("This order takes no such details, or they have been changed too often"),
       {.code = "invalid_contact"}},
      {too_many_messages, "too_many_messages", 409,
       phrase("The show has reached its limit of messages")},
      {not_relistable, "not_relistable", 409,
       phrase("Only a void ticket that was not used can go back on sale, unless a reseller sold "
              "it or its show is cancelled")},
      {partly_refunded,
       "partly_refunded",
       400,
       phrase("A part of this price was already refunded as an amount, and the rest of the payment "
              "is for resold tickets. Refund the remaining amount and void the tickets instead"),
       {.code = "refund_too_large"}},
      {account_required, "account_required", 403,
       phrase("These tickets are only sold to accounts with a confirmed e-mail address")},
      {gift_not_open,
       "gift_not_open",
       400,
       phrase("This gift was already accepted or withdrawn, or its tickets are no longer valid"),
       {.code = "invalid_link"}},
      {address_not_changeable, "address_not_changeable", 409,
       phrase("The address of this account cannot be changed. Contact the shop")},
      {wrong_second_factor,
       "wrong_second_factor",
       400,
       phrase("The code is wrong, or was already used. Wait for the next one"),
       {.code = "invalid_second_factor", .field = "secondFactor"}},
      {second_factor_paused,
       "second_factor_paused",
       429,
       phrase("Too many wrong codes were entered. Try again later, or enter a recovery code"),
       {.code = "too_many_requests"}},
      {second_factor_missing, "second_factor_missing", 403,
       phrase("This organisation requires a second factor. Set one up in your account")},
      {invitation_for_another, "invitation_for_another", 403,
       phrase("This invitation is for another e-mail address. Sign in with that address")},
      {not_returnable, "not_returnable", 409,
       phrase("These tickets cannot be returned here. Please contact the seller")},
      {invalid_answer, "invalid_answer", 400, phrase("An answer is missing or not valid")},
      {not_payable_later, "not_payable_later", 409,
       phrase("This order is not one that is paid later")},
      {outside_entry_time, "outside_entry_time", 409,
       phrase("The ticket does not admit at this time")},
      {basket_refused, "basket_refused", 409,
       phrase("This order cannot be paid or refunded in this way")},
      {unknown_gift_card, "unknown_gift_card", 400, phrase("There is no gift card with this code")},
      {invalid_season, "invalid_season", 400, phrase("The season is not valid")},
  });
  static_assert(rows.size() == rejection_count, "every rejection needs one row");
  const auto number = static_cast<std::size_t>(rejection);
  return number >= 1 && number <= rows.size() ? &rows[number - 1] : nullptr;
}

}  // namespace usher
