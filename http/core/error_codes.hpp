// The error codes that the shop's routes use, beside those of the engine and the runtime. The codes
// of rejections are in actors/market/domain/rejection.hpp. docs/openapi.yaml (ErrorCode) explains
// every code, and a test compares them. A code never changes its meaning.
#pragma once

#include "actors/market/domain/sales/decline.hpp"
#include "service/error_codes.hpp"

namespace usher::http::code {

// What a request says.
inline constexpr ErrorCode invalid_email{"invalid_email"};
inline constexpr ErrorCode invalid_password{"invalid_password"};
inline constexpr ErrorCode password_required{"password_required"};
inline constexpr ErrorCode invalid_credentials{"invalid_credentials"};
inline constexpr ErrorCode signed_in_as_another{"signed_in_as_another"};
inline constexpr ErrorCode title_required{"title_required"};
inline constexpr ErrorCode invalid_title{"invalid_title"};
inline constexpr ErrorCode title_too_long{"title_too_long"};
inline constexpr ErrorCode invalid_price{"invalid_price"};
inline constexpr ErrorCode invalid_show{"invalid_show"};
inline constexpr ErrorCode invalid_seats{"invalid_seats"};
inline constexpr ErrorCode invalid_site{"invalid_site"};
inline constexpr ErrorCode price_too_high{"price_too_high"};
inline constexpr ErrorCode price_too_low{"price_too_low"};
inline constexpr ErrorCode ticket_id_required{"ticket_id_required"};
inline constexpr ErrorCode order_id_required{"order_id_required"};
inline constexpr ErrorCode token_required{"token_required"};
inline constexpr ErrorCode token_too_long{"token_too_long"};
inline constexpr ErrorCode invalid_idempotency_key{"invalid_idempotency_key"};
inline constexpr ErrorCode invalid_precondition{"invalid_precondition"};
inline constexpr ErrorCode invalid_parameter{"invalid_parameter"};
inline constexpr ErrorCode unknown_parameter{"unknown_parameter"};
inline constexpr ErrorCode unknown_field{"unknown_field"};
inline constexpr ErrorCode invalid_cursor{"invalid_cursor"};
inline constexpr ErrorCode history_gone{"history_gone"};
// What the market says no to.
inline constexpr ErrorCode ticket_reserved{"ticket_reserved"};
inline constexpr ErrorCode invalid_settlement{"invalid_settlement"};
inline constexpr ErrorCode email_in_use{"email_in_use"};
inline constexpr ErrorCode invalid_order{"invalid_order"};
// Payments, refunds and payouts.
inline constexpr ErrorCode invalid_refund{"invalid_refund"};
inline constexpr ErrorCode already_refunded{"already_refunded"};
inline constexpr ErrorCode payment_disputed{"payment_disputed"};
inline constexpr ErrorCode invalid_instruction{"invalid_instruction"};
inline constexpr ErrorCode seller_not_ready{"seller_not_ready"};
inline constexpr ErrorCode connect_disabled{"connect_disabled"};
inline constexpr ErrorCode invalid_onboarding{"invalid_onboarding"};
inline constexpr ErrorCode invalid_signature{"invalid_signature"};
inline constexpr ErrorCode invalid_event{"invalid_event"};
// Accounts, moderation and PDFs.
inline constexpr ErrorCode account_blocked{"account_blocked"};
inline constexpr ErrorCode address_unconfirmed{"address_unconfirmed"};
inline constexpr ErrorCode invalid_link{"invalid_link"};
inline constexpr ErrorCode mail_disabled{"mail_disabled"};
inline constexpr ErrorCode nothing_to_print{"nothing_to_print"};
inline constexpr ErrorCode reason_required{"reason_required"};
inline constexpr ErrorCode common_password{"common_password"};
inline constexpr ErrorCode account_has_password{"account_has_password"};
inline constexpr ErrorCode recent_sign_in_required{"recent_sign_in_required"};
inline constexpr ErrorCode second_factor_required{"second_factor_required"};
inline constexpr ErrorCode invalid_second_factor{"invalid_second_factor"};
inline constexpr ErrorCode second_factor_missing{"second_factor_missing"};
// Organisations.
inline constexpr ErrorCode allowance_used_up{"allowance_used_up"};
inline constexpr ErrorCode invalid_organisation{"invalid_organisation"};
// What it could not do.
inline constexpr ErrorCode not_ready{"not_ready"};

// Why a payment was declined.
inline constexpr ErrorCode card_declined{decline::card_declined};
inline constexpr ErrorCode insufficient_funds{decline::insufficient_funds};
inline constexpr ErrorCode expired_card{decline::expired_card};
inline constexpr ErrorCode incorrect_number{decline::incorrect_number};
inline constexpr ErrorCode incorrect_cvc{decline::incorrect_cvc};
inline constexpr ErrorCode processing_error{decline::processing_error};
inline constexpr ErrorCode authentication_required{decline::authentication_required};
inline constexpr ErrorCode card_unusable{decline::card_unusable};
inline constexpr ErrorCode amount_too_small{decline::amount_too_small};
inline constexpr ErrorCode amount_too_large{decline::amount_too_large};
inline constexpr ErrorCode payment_unavailable{decline::payment_unavailable};
inline constexpr ErrorCode payment_unclear{decline::payment_unclear};
inline constexpr ErrorCode payment_not_charged{decline::payment_not_charged};
inline constexpr ErrorCode payment_refunded{decline::payment_refunded};
// Codes, check-ins and resales.
inline constexpr ErrorCode wrong_door{"wrong_door"};
inline constexpr ErrorCode resale_price_too_high{"resale_price_too_high"};
inline constexpr ErrorCode already_admitted{"already_admitted"};
inline constexpr ErrorCode code_malformed{"code_malformed"};
inline constexpr ErrorCode code_foreign{"code_foreign"};
inline constexpr ErrorCode code_forged{"code_forged"};
inline constexpr ErrorCode code_key_revoked{"code_key_revoked"};
inline constexpr ErrorCode unknown_account{"unknown_account"};
// Sellers' codes, the box office, invoices and messages.
inline constexpr ErrorCode invalid_code{"invalid_code"};
inline constexpr ErrorCode invalid_contact{"invalid_contact"};
inline constexpr ErrorCode invalid_invoice_details{"invalid_invoice_details"};
inline constexpr ErrorCode invalid_message{"invalid_message"};
inline constexpr ErrorCode invalid_answer{"invalid_answer"};
inline constexpr ErrorCode invalid_receipt{"invalid_receipt"};
inline constexpr ErrorCode invalid_bank_account{"invalid_bank_account"};
inline constexpr ErrorCode invalid_basket{"invalid_basket"};
inline constexpr ErrorCode basket_refused{"basket_refused"};
inline constexpr ErrorCode invalid_gift_card{"invalid_gift_card"};
inline constexpr ErrorCode invalid_season{"invalid_season"};
inline constexpr ErrorCode outside_entry_time{"outside_entry_time"};
inline constexpr ErrorCode account_required{"account_required"};
inline constexpr ErrorCode invalid_identity{"invalid_identity"};
inline constexpr ErrorCode invalid_gift{"invalid_gift"};
inline constexpr ErrorCode order_has_account{"order_has_account"};
// Subscriptions and service tokens.
inline constexpr ErrorCode invalid_subscription{"invalid_subscription"};
inline constexpr ErrorCode invalid_grant{"invalid_grant"};
inline constexpr ErrorCode scope_missing{"scope_missing"};
inline constexpr ErrorCode too_many_subscriptions{"too_many_subscriptions"};
inline constexpr ErrorCode subscription_differs{"subscription_differs"};
inline constexpr ErrorCode lease_ended{"lease_ended"};
// Pictures.
inline constexpr ErrorCode picture_too_large{"picture_too_large"};
inline constexpr ErrorCode invalid_picture{"invalid_picture"};
inline constexpr ErrorCode pictures_unavailable{"pictures_unavailable"};

}  // namespace usher::http::code
