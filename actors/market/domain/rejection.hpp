// Every reason for which the domain says no. A rejection is a normal answer: nothing changed.
// http/core/problem.cpp turns them into statuses and texts.
#pragma once

#include <cstdint>

#include "actors/runtime/model/vocabulary.hpp"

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
};
constexpr Rejection last_of(Rejection) { return Rejection::invalid_season; }

}  // namespace usher
