#include "actors/market/domain/rejection.hpp"

namespace usher {

static_assert(Rejection::not_found == rejections::not_found &&
              Rejection::stale_version == rejections::stale_version &&
              Rejection::already_exists == rejections::already_exists &&
              Rejection::key_reused == rejections::key_reused);

// No default case: the compiler names the enumerator that is missing here.
std::string_view name_of(Rejection rejection) {
  switch (rejection) {
    case Rejection::not_found:
      return "not_found";
    case Rejection::not_owner:
      return "not_owner";
    case Rejection::stale_version:
      return "stale_version";
    case Rejection::already_exists:
      return "already_exists";
    case Rejection::ticket_reserved:
      return "ticket_reserved";
    case Rejection::ticket_locked:
      return "ticket_locked";
    case Rejection::order_complete:
      return "order_complete";
    case Rejection::order_cancelled:
      return "order_cancelled";
    case Rejection::order_expired:
      return "order_expired";
    case Rejection::payment_in_flight:
      return "payment_in_flight";
    case Rejection::payment_declined:
      return "payment_declined";
    case Rejection::too_many_payments:
      return "too_many_payments";
    case Rejection::too_many_reservations:
      return "too_many_reservations";
    case Rejection::payment_settled:
      return "payment_settled";
    case Rejection::email_in_use:
      return "email_in_use";
    case Rejection::invalid_order:
      return "invalid_order";
    case Rejection::not_on_sale:
      return "not_on_sale";
    case Rejection::sold_out:
      return "sold_out";
    case Rejection::no_seats_together:
      return "no_seats_together";
    case Rejection::buyer_limit:
      return "buyer_limit";
    case Rejection::not_sold_out:
      return "not_sold_out";
    case Rejection::invalid_show:
      return "invalid_show";
    case Rejection::ticket_withdrawn:
      return "ticket_withdrawn";
    case Rejection::ticket_in_show:
      return "ticket_in_show";
    case Rejection::ticket_void:
      return "ticket_void";
    case Rejection::ticket_used:
      return "ticket_used";
    case Rejection::code_replaced:
      return "code_replaced";
    case Rejection::refund_in_progress:
      return "refund_in_progress";
    case Rejection::refund_too_large:
      return "refund_too_large";
    case Rejection::awaits_reconciliation:
      return "awaits_reconciliation";
    case Rejection::wrong_door:
      return "wrong_door";
    case Rejection::resale_in_progress:
      return "resale_in_progress";
    case Rejection::resale_price_too_high:
      return "resale_price_too_high";
    case Rejection::too_many_reissues:
      return "too_many_reissues";
    case Rejection::too_many_keys:
      return "too_many_keys";
    case Rejection::key_in_use:
      return "key_in_use";
    case Rejection::too_many_staff_links:
      return "too_many_staff_links";
    case Rejection::key_reused:
      return "key_reused";
    case Rejection::order_not_paid:
      return "order_not_paid";
    case Rejection::ticket_not_in_order:
      return "ticket_not_in_order";
    case Rejection::payment_disputed:
      return "payment_disputed";
    case Rejection::too_many_refunds:
      return "too_many_refunds";
    case Rejection::seller_not_ready:
      return "seller_not_ready";
    case Rejection::payment_mismatch:
      return "payment_mismatch";
    case Rejection::waiting_room:
      return "waiting_room";
    case Rejection::too_many_declines:
      return "too_many_declines";
    case Rejection::account_in_use:
      return "account_in_use";
    case Rejection::resale_closed:
      return "resale_closed";
    case Rejection::too_many_unpaid_places:
      return "too_many_unpaid_places";
    case Rejection::too_many_holds:
      return "too_many_holds";
    case Rejection::too_many_shows:
      return "too_many_shows";
    case Rejection::address_unconfirmed:
      return "address_unconfirmed";
    case Rejection::mail_not_resendable:
      return "mail_not_resendable";
    case Rejection::role_forbids:
      return "role_forbids";
    case Rejection::organisation_blocked:
      return "organisation_blocked";
    case Rejection::organisation_limit:
      return "organisation_limit";
    case Rejection::last_owner:
      return "last_owner";
    case Rejection::invalid_invitation:
      return "invalid_invitation";
    case Rejection::seller_not_approved:
      return "seller_not_approved";
    case Rejection::resale_used:
      return "resale_used";
    case Rejection::unknown_code:
      return "unknown_code";
    case Rejection::invalid_code:
      return "invalid_code";
    case Rejection::code_used_up:
      return "code_used_up";
    case Rejection::code_exists:
      return "code_exists";
    case Rejection::seat_not_movable:
      return "seat_not_movable";
    case Rejection::contact_not_changeable:
      return "contact_not_changeable";
    case Rejection::too_many_messages:
      return "too_many_messages";
    case Rejection::not_relistable:
      return "not_relistable";
    case Rejection::partly_refunded:
      return "partly_refunded";
  }
  return "unknown";
}

}  // namespace usher
