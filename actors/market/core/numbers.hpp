// The numbers and letters that the shop stores and sends. Never change or reuse one.
#pragma once

#include <cstdint>

#include "actors/market/core/stream_table.hpp"
#include "actors/market/domain/ids.hpp"

namespace usher {

enum class RecordType : std::uint16_t {
  ticket_created = 1,
  ticket_edited = 2,
  ticket_reserved = 3,
  ticket_released = 4,
  ticket_sold = 5,
  ticket_seat_held = 6,
  ticket_resale_reserved = 7,
  ticket_amended = 8,
  ticket_key_added = 12,
  ticket_key_revoked = 13,
  staff_link_granted = 14,
  staff_link_revoked = 15,
  order_placed = 16,
  order_payment_started = 17,
  order_payment_declined = 18,
  order_paid = 19,
  order_cancelled = 20,
  order_refund_due = 21,
  order_refunded = 22,
  order_refund_refused = 23,
  order_operator_settled = 24,
  order_intent_changed = 25,
  order_refund_changed = 26,
  order_dispute_changed = 27,
  order_transfer_reversed = 28,
  order_ticket_returned = 29,
  order_recheck_scheduled = 30,
  account_signed_up = 32,
  account_signed_out = 33,
  account_updated = 34,
  mail_queued = 35,
  mail_deferred = 36,
  mail_finished = 37,
  audit_recorded = 38,
  mail_requeued = 39,
  seller_account_recorded = 40,
  seller_step_started = 41,
  seller_transfer_changed = 42,
  seller_step_finished = 43,
  treasury_restore_changed = 44,
  treasury_costs_changed = 45,
  treasury_venue_set = 46,
  subscription_made = 64,
  subscription_changed = 65,
  subscription_deleted = 66,
  subscription_replayed = 67,
  subscription_buried = 68,
  subscription_settled = 69,
  subscription_rotated = 70,
  subscription_stopped = 71,
  token_issued = 80,
  token_revoked = 81,
  show_created = 100,
  show_edited = 101,
  show_plan_piece_stored = 102,
  show_plan_adopted = 103,
  show_moved = 104,
  show_cancellation_finished = 105,
  show_taken_down = 106,
  show_seats_marked = 107,
  show_followed = 108,
  show_announced = 109,
  show_picture_set = 110,
  production_changed = 120,
  production_dates_added = 121,
  production_date_finished = 122,
  voucher_defined = 130,
  voucher_reserved = 131,
  voucher_settled = 132,
  invoicer_details_set = 140,
  invoicer_issued = 141,
  invoicer_batch_finished = 142,
  order_ticket_resold = 200,
  order_called_off = 201,
  order_deadline_moved = 202,
  order_show_changed = 203,
  waiter_joined = 205,
  waiter_ended = 206,
  sale_sold_out_changed = 207,
  sale_followed_up = 208,
  order_books_changed = 209,
  order_payment_adopted = 210,
  account_details_set = 211,
  account_details_erased = 212,
  account_closing_finished = 213,
  order_seats_moved = 214,
  order_message_sent = 215,
  order_contact_set = 216,
  order_contact_erased = 217,
  order_document_issued = 218,
  organisation_founded = 220,
  organisation_renamed = 221,
  organisation_member_set = 222,
  organisation_member_removed = 223,
  organisation_invited = 224,
  organisation_invitation_ended = 225,
  organisation_address_set = 226,
  organisation_addresses_erased = 227,
  organisation_key_added = 228,
  organisation_key_revoked = 229,
  organisation_standing_changed = 230,
  order_guest_set = 231,
  order_assigned = 232,
  order_terms_accepted = 233,
  account_language_set = 234,
  account_alias_added = 235,
  mail_address_set = 236,
  mail_address_erased = 237,
  identity_changed = 238,
  shop_file_stored = 239,
  account_proved = 240,
  account_second_factor_changed = 241,
  organisation_requirement_set = 242,
  order_receipt_unapplied = 243,
  order_buyer_reminded = 244,
  order_answers_set = 245,
  order_new_invoice_requested = 246,
  invoicer_bank_set = 247,
  venue_changed = 248,
};

// Each row has an aggregate, its key, the first letter of its streams, and its record types in the
// order of its Event variant.
using ShopStreams = StreamTable<
    StreamRow<struct Ticket, TicketId, 't', RecordType::ticket_created, RecordType::ticket_edited,
              RecordType::ticket_reserved, RecordType::ticket_released, RecordType::ticket_sold,
              RecordType::ticket_seat_held, RecordType::ticket_resale_reserved,
              RecordType::ticket_amended>,
    StreamRow<struct TicketKeys, Id<struct TicketKeysTag>, 'K', RecordType::ticket_key_added,
              RecordType::ticket_key_revoked>,
    StreamRow<struct DoorStaff, Id<struct DoorStaffTag>, 'D', RecordType::staff_link_granted,
              RecordType::staff_link_revoked>,
    StreamRow<
        struct Order, OrderId, 'o', RecordType::order_placed, RecordType::order_payment_started,
        RecordType::order_payment_declined, RecordType::order_paid, RecordType::order_cancelled,
        RecordType::order_refund_due, RecordType::order_refunded, RecordType::order_refund_refused,
        RecordType::order_operator_settled, RecordType::order_intent_changed,
        RecordType::order_refund_changed, RecordType::order_dispute_changed,
        RecordType::order_transfer_reversed, RecordType::order_ticket_returned,
        RecordType::order_recheck_scheduled, RecordType::order_ticket_resold,
        RecordType::order_called_off, RecordType::order_deadline_moved,
        RecordType::order_show_changed, RecordType::order_books_changed,
        RecordType::order_payment_adopted, RecordType::order_seats_moved,
        RecordType::order_message_sent, RecordType::order_contact_set,
        RecordType::order_contact_erased, RecordType::order_document_issued,
        RecordType::order_guest_set, RecordType::order_assigned, RecordType::order_terms_accepted,
        RecordType::order_receipt_unapplied, RecordType::order_buyer_reminded,
        RecordType::order_answers_set, RecordType::order_new_invoice_requested>,
    StreamRow<struct Account, struct AccountKey, 'a', RecordType::account_signed_up,
              RecordType::account_signed_out, RecordType::account_updated,
              RecordType::account_details_set, RecordType::account_details_erased,
              RecordType::account_closing_finished, RecordType::account_language_set,
              RecordType::account_alias_added, RecordType::account_proved,
              RecordType::account_second_factor_changed>,
    StreamRow<struct Mail, Id<struct MailTag>, 'm', RecordType::mail_queued,
              RecordType::mail_deferred, RecordType::mail_finished, RecordType::mail_requeued,
              RecordType::mail_address_set, RecordType::mail_address_erased>,
    StreamRow<struct ShopIdentity, Id<struct ShopIdentityTag>, 'I', RecordType::identity_changed>,
    StreamRow<struct ShopFile, ShopFileId, 'F', RecordType::shop_file_stored>,
    StreamRow<struct AuditEntry, Id<struct AuditTag>, 'u', RecordType::audit_recorded>,
    StreamRow<struct Seller, struct SellerId, 'p', RecordType::seller_account_recorded,
              RecordType::seller_step_started, RecordType::seller_transfer_changed,
              RecordType::seller_step_finished>,
    StreamRow<struct Treasury, Id<struct TreasuryTag>, 'T', RecordType::treasury_restore_changed,
              RecordType::treasury_costs_changed, RecordType::treasury_venue_set>,
    StreamRow<struct Subscription, struct SubscriptionId, 's', RecordType::subscription_made,
              RecordType::subscription_changed, RecordType::subscription_deleted,
              RecordType::subscription_replayed, RecordType::subscription_buried,
              RecordType::subscription_settled, RecordType::subscription_rotated,
              RecordType::subscription_stopped>,
    StreamRow<struct ServiceToken, struct TokenId, 'v', RecordType::token_issued,
              RecordType::token_revoked>,
    StreamRow<struct Show, ShowId, 'h', RecordType::show_created, RecordType::show_edited,
              RecordType::show_plan_piece_stored, RecordType::show_plan_adopted,
              RecordType::show_moved, RecordType::show_cancellation_finished,
              RecordType::show_taken_down, RecordType::show_seats_marked, RecordType::show_followed,
              RecordType::show_announced, RecordType::show_picture_set>,
    StreamRow<struct Voucher, VoucherId, 'c', RecordType::voucher_defined,
              RecordType::voucher_reserved, RecordType::voucher_settled>,
    StreamRow<struct Invoicer, Id<struct InvoicerTag>, 'i', RecordType::invoicer_details_set,
              RecordType::invoicer_issued, RecordType::invoicer_batch_finished,
              RecordType::invoicer_bank_set>,
    StreamRow<struct Production, ProductionId, 'P', RecordType::production_changed,
              RecordType::production_dates_added, RecordType::production_date_finished>,
    StreamRow<struct Organisation, OrganisationId, 'O', RecordType::organisation_founded,
              RecordType::organisation_renamed, RecordType::organisation_member_set,
              RecordType::organisation_member_removed, RecordType::organisation_invited,
              RecordType::organisation_invitation_ended, RecordType::organisation_address_set,
              RecordType::organisation_addresses_erased, RecordType::organisation_key_added,
              RecordType::organisation_key_revoked, RecordType::organisation_standing_changed,
              RecordType::organisation_requirement_set>,
    StreamRow<struct Venue, Id<struct VenueTag>, 'V', RecordType::venue_changed>,
    StreamRow<struct Waiter, Id<struct WaiterTag>, 'n', RecordType::waiter_joined,
              RecordType::waiter_ended>,
    StreamRow<struct SaleProgress, Id<struct SaleProgressTag>, 'g',
              RecordType::sale_sold_out_changed, RecordType::sale_followed_up>,
    // These store nothing. Their letters only address commands.
    StreamRow<struct Allocator, struct AllocatorId, 'l'>,
    StreamRow<struct WaitingRoom, Id<struct RoomTag>, 'q'>,
    StreamRow<struct Delivery, struct DeliveryId, 'd'>>;

static_assert(ShopStreams::has_unique_letters(), "a stream letter is taken; 'k' is the runtime's");
static_assert(ShopStreams::has_unique_record_types(),
              "a record type is taken; 48 and those from 60,000 are the runtime's");

// The lists that rows stand in, each with the parts of its key.
enum class View : std::uint8_t {
  for_sale_by_time = 1,        // created_at, ticket id (its slot last: Id::by_time)
  for_sale_by_price = 2,       // price, created_at, ticket id
  tickets_by_owner = 3,        // owner, created_at, ticket id
  orders_by_buyer = 4,         // buyer, placed_at, order id
  orders_by_reference = 8,     // one of references_of(), payment id
  relisted_orders = 9,         // ticket id in hex, placed_at, order id
  tickets_by_show = 10,        // show, seat index
  tickets_by_recipient = 11,   // holder after a transfer or taker_of(), created_at, ticket id
  tickets_taken_down = 12,     // created_at, ticket id
  subscriptions = 16,          // service, name
  service_tokens = 17,         // issued_at, id
  shows_by_start = 20,         // start, show id; public shows only
  shows_by_seller = 21,        // seller, show id by time
  shows_taken_down = 22,       // show id
  productions_by_seller = 23,  // seller, production id by time
  vouchers_by_seller = 24,     // seller, created_at, voucher id
  outbox = 40,                 // lane, due time, mail id; only mail without an outcome
  audit_log = 41,              // entry id by time
  failed_mail = 42,            // time of the failure, mail id
  accounts_by_slot = 43,       // slot, user id; those whose stream is named by the id, also closed
  organisations = 44,          // organisation id by time; except those that are dissolved
  organisations_by_member = 45,  // user, organisation id by time
  mail_by_order = 46,            // order id, mail id
  organisation_log = 47,         // seller, entry id by time
  orders_by_show = 50,           // show id, order id; paid orders only
  orders_by_payee = 51,          // payee, placed_at, order id; paid orders that name one
  waiters_by_show = 52,          // show id, waiter id; except those who left
  waiters_by_buyer = 53,         // buyer, joined_at, waiter id; those who wait and have a joined_at
  money_lists = 54,              // MoneyList, then see money_rows.hpp
  open_steps = 55,               // payee; those with a payout step that is not finished
  orders_to_bill = 56,           // seller, time of the payment, order id
  // These two have the seller, a time, the order's id and an index: see seller_rows.hpp.
  documents = 57,
  counter_movements = 58,
  // Holder, placed_at, order id. An order is under its pool until it is complete, and then under
  // its visitor if it cost money.
  orders_by_pool = 59,
  positions = 0xf0,  // service, name; kept by a rebuild, because no record gives it again
};

// The ids of remote queries, which are part of the peer protocol.
struct QueryNumber {
  enum : std::uint16_t {
    for_sale = 1,
    tickets_of = 2,
    ticket_history = 3,
    orders_of = 4,
    order_history = 5,
    unsettled_orders = 6,
    sales_of = 7,
    all_orders = 8,
    order_by_reference = 9,
    tokens = 10,
    subscriptions = 11,
    log_ends = 12,
    sold_tickets = 20,
    takedowns = 21,
    recent_holds = 22,
    open_wishes = 23,
    show_search = 30,
    shows_of_seller = 31,
    show_tickets = 32,
    plan_piece = 33,
    show_takedowns = 34,
    sold_out_shows = 35,
    awaited_shows = 36,
    productions_of_seller = 37,
    model_plan_piece = 38,
    vouchers_of_seller = 39,
    account_of = 40,
    outbox_lane = 41,
    outbox_sizes = 42,
    audit_entries = 43,
    failed_mail = 44,
    address_holder = 45,
    ticket_mail = 46,
    organisations = 47,
    month_totals = 50,
    unpaid_payees = 51,
    unopened_orders = 52,
    money_list = 53,
    ledger_lines = 54,
    show_orders = 55,
    open_steps = 56,
    backup_times = 57,
    orders_to_bill = 60,
    documents = 61,
    counter_movements = 62,
    found_orders = 63,
    addresses = 64,
    picture = 65,
    show_resales = 66,
    mail_of_order = 67,
    ticket_pdf = 68,
    missed_edits = 69,
    missed_takedowns = 70,  // reserved: no longer answered
    waiters = 71,
    unpaid_orders = 72,
    order_table = 73,
    dates_of_seller = 74,
    recent_sales = 75,
    paid_order = 76,
    guest_orders = 77,
    organisation_log = 78,
    later_outbox_lane = 79,
    documents_by_rate = 80,
    local_months = 81,
    venue_lines = 82,
    oldest_shows_of_seller = 83,
    live_orders = 0x1000,
    recent_account = 0x1001,
    ended_orders = 0x1002,
    listed_events = 0x1100,
    after_marks = 0x1101,
    next_in_streams = 0x1102,
  };
};

// The numbers of leader calls, which are part of the peer protocol.
enum class CallNumber : std::uint8_t {
  place_order = 1,
  pay = 2,
  read_order = 3,
  read_order_tickets = 4,
  read_show = 5,
  count_hold = 6,
  use_mail_budget = 7,
  use_mail_rate = 8,
};

}  // namespace usher
