// One outgoing mail. It is created in the same append as the event that calls for it
// (actors/market/outbox/mail_batch.hpp) and stays in the outbox until it has an outcome. It stores
// no link or ticket code, and an address only if no account or order has it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"
#include "actors/market/domain/permission.hpp"
#include "actors/runtime/model/added_field.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

using MailId = Id<struct MailTag>;

// Persisted: never renumber. The comments name the fields of MailRequest that a kind uses.
enum class MailKind : std::uint8_t {
  confirm_address = 1,
  reset_password,
  password_changed,
  confirmation,        // to the buyer, with the PDF: order id, title, amount, quantity
  sale,                // to the seller or reseller: order id, title, amount, quantity
  refund,              // to the buyer: order id, title, amount, by_operator (in another way)
  show_cancelled,      // to a holder: show id, title, amount (what the buyer has disputed)
  waiting_list_offer,  // id of the order that holds the tickets, title, quantity, until
  transfer_received,   // with the PDF: ticket id, title
  transfer_sent,       // ticket id, title
  show_changed,        // to a holder, with the PDF: order id, title
  hold_ended,          // to the buyer: order id, title, quantity, by_operator
  ticket_voided,       // to a holder who got it by transfer: ticket id, title
  resale_ended,        // to the reseller: ticket id, title
  resale_undone,       // to the reseller, with the PDF: ticket id, title
  dispute_opened,      // to the payee: order id, title, amount, answer_by, is_inquiry, is_appeal
  dispute_lost,        // to the payee: order id, title, amount, is_appeal
  payment_returned,    // to the buyer of an order that a restore has lost: order id, title, amount
  voided,              // to the buyer, without a refund: order id, title, quantity
  refund_returned,     // by the bank; to the buyer: order id, title, amount, is_not_owed
  payout_reversed,     // to the payee: amount, and order id and title, or the transfer as title
  ticket_reinstated,   // to the holder, with the PDF: ticket id, title
  invitation,          // `to` is the organisation: invitation id, title (its name), until
  seats_moved,         // to the holder, with the PDF: order id, title
  message,  // to a holder, from the seller: order id, title, quantity (the message's number)
  resale_cancelled,  // to the reseller: show id, title, amount
  sale_lost,         // to the payee of an order that a restore has lost: order id, title, amount
  handover_lost,     // to the holder in a restored backup, with the PDF: ticket id, title
  resale_lost,  // by a restore, without payouts; to the ticket's earlier owners: ticket id, title
  resale_reverted,  // by a restore, with payouts; to the reseller, with the PDF: ticket id, title
  // These go to the mail's own address.
  order_claimed,   // to the guest; `to` is the account: order id, title
  gift,            // `to` is the giver: gift id, title, quantity
  change_address,  // to the new address: until, title (its link's password mark in hex)
  address_notice,  // to the old one
  // These go to the user's address again.
  charged_back,         // to the buyer: order id, title, amount
  dispute_won,          // to the payee: order id, title, amount
  chargeback_reversed,  // to the buyer: order id, title, amount
  proceeds_withheld,    // to the reseller: order id, title, amount (the total, which may be 0)
  tickets_restated,     // after a restore, to a holder, with the PDF: order id, title
  resale_restated,      // after a restore, to the reseller: order id, title
  second_factor_set,
  second_factor_removed,
  organisation_notice,  // to an owner: title (its name), notice
  // These two go to the mail's own address.
  tickets_redirected,  // to a guest's former address: order id, title
  sign_in_link,        // until, language; for a free order also its id, title and answer_by
  health_failed,   // to an operator's own address: about (the item's name), title (its whole text)
  operator_added,  // to each operator; quantity is 1 for the one concerned
  operator_removed,  // likewise
  // To the buyer of an order that is paid later: order id, title, amount, quantity.
  reservation,
  payment_reminder,
  reservation_lapsed,
  basket_confirmation,  // with the PDF: basket id, title, amount (of its orders), quantity
  gift_card,            // with its PDF: order id, amount
};
constexpr MailKind last_of(MailKind) { return MailKind::gift_card; }
[[nodiscard]] std::string_view name_of(MailKind kind);

// Someone is waiting for it, so it goes ahead of a backlog of receipts.
[[nodiscard]] constexpr bool is_urgent(MailKind kind) {
  return kind == MailKind::reset_password || kind == MailKind::password_changed ||
         kind == MailKind::waiting_list_offer || kind == MailKind::change_address ||
         kind == MailKind::address_notice || kind == MailKind::second_factor_set ||
         kind == MailKind::second_factor_removed || kind == MailKind::health_failed;
}

// A seller can cause it for many people at once, so it must not hold up a buyer's tickets.
[[nodiscard]] constexpr bool comes_in_bulk(MailKind kind) {
  return kind == MailKind::message || kind == MailKind::show_changed ||
         kind == MailKind::show_cancelled || kind == MailKind::resale_cancelled ||
         kind == MailKind::refund || kind == MailKind::invitation;
}

// It tells a buyer about tickets or money, so the limit per address delays it instead of dropping
// it.
[[nodiscard]] constexpr bool is_essential(MailKind kind) {
  return kind == MailKind::confirmation || kind == MailKind::transfer_received ||
         kind == MailKind::refund || kind == MailKind::show_cancelled ||
         kind == MailKind::waiting_list_offer || kind == MailKind::show_changed ||
         kind == MailKind::ticket_voided ||
         (kind >= MailKind::charged_back && kind != MailKind::sign_in_link) ||
         (kind >= MailKind::resale_undone && kind != MailKind::invitation && kind < MailKind::gift);
}

// Its recipient may have no other copy of the ticket, so it is still sent to a closed account.
[[nodiscard]] constexpr bool delivers_tickets(MailKind kind) {
  return kind == MailKind::confirmation || kind == MailKind::transfer_received ||
         kind == MailKind::resale_undone || kind == MailKind::ticket_reinstated ||
         kind == MailKind::seats_moved || kind == MailKind::handover_lost ||
         kind == MailKind::resale_reverted || kind == MailKind::basket_confirmation ||
         kind == MailKind::gift_card;
}

[[nodiscard]] constexpr bool carries_tickets(MailKind kind) {
  return delivers_tickets(kind) || kind == MailKind::show_changed ||
         kind == MailKind::tickets_restated;
}

[[nodiscard]] constexpr bool asks_to_pay(MailKind kind) {
  return kind == MailKind::reservation || kind == MailKind::payment_reminder;
}

// What a reseller is sent when a restore has undone the resale.
[[nodiscard]] constexpr MailKind lost_resale_mail(bool by_payout) {
  return by_payout ? MailKind::resale_reverted : MailKind::resale_lost;
}

// Something that has granted access to an organisation, or could redirect its money.
struct OwnerNotice {
  // Persisted: never renumber.
  enum class What : std::uint8_t {
    invited = 1,
    joined,
    role_changed,
    removed,
    ownership_ended,  // of the recipient
    key_added,
    staff_link_added,
    payouts_opened,
    invoice_details_changed,
    second_factor_optional,
    second_factor_required,  // it goes to every member
    ownership_begun,         // of the recipient
    bank_account_changed,
  };
  UserId seller;
  What what = What::invited;
  std::optional<MemberRole> role = {};
  bool operator==(const OwnerNotice&) const = default;
};
constexpr OwnerNotice::What last_of(OwnerNotice::What) {
  return OwnerNotice::What::bank_account_changed;
}

struct MailRequest {
  MailKind kind = MailKind::confirmation;
  UserId to = {};
  std::string about = {};  // the id of the order, ticket or show, in hex
  std::string title = {};
  Money amount = {};
  std::uint64_t quantity = 1;
  TimeMs until = 0;                   // when its link or offer expires; 0: never
  AddedField<bool> by_operator = {};  // true or empty
  AddedField<TimeMs> answer_by = {};
  AddedField<bool> is_late = {};      // true or empty: its cause predates release 0.4.0
  AddedField<bool> is_inquiry = {};   // true or empty
  AddedField<bool> is_appeal = {};    // true or empty
  AddedField<bool> is_not_owed = {};  // true or empty: the shop does not repeat the refund
  AddedField<bool> is_bulk = {};      // true or empty: it waits for all other mail
  AddedField<bool> is_repeat = {};    // true or empty: the order's confirmation was sent before
  AddedField<OwnerNotice> notice = {};
  AddedField<std::string> language = {};
  AddedField<bool> is_counter_money = {};  // true or empty: no card can be refunded
  AddedField<bool> is_by_basket = {};      // true or empty: a gift card may get a refund first
  bool operator==(const MailRequest&) const = default;
};

// The queues of the outbox. Persisted in its keys: never renumber. Anybody can ask for a sign-in
// link, so those have a lane of their own.
enum class MailLane : std::uint8_t { urgent = 0, ordinary = 1, links = 2, bulk = 3 };

[[nodiscard]] inline MailLane lane_of(const MailRequest& request) {
  if (request.is_bulk) return MailLane::bulk;
  if (request.kind == MailKind::sign_in_link) return MailLane::links;
  return is_urgent(request.kind) ? MailLane::urgent : MailLane::ordinary;
}

// Persisted: never renumber.
enum class MailOutcome : std::uint8_t {
  sent = 1,
  rejected,    // the server does not know the recipient
  expired,     // it could not be delivered in time
  suppressed,  // the address has reached its limit
  obsolete,    // the account is closed or never existed
};
constexpr MailOutcome last_of(MailOutcome) { return MailOutcome::obsolete; }
[[nodiscard]] std::string_view name_of(MailOutcome outcome);

struct Mail {
  using Key = MailId;

  static constexpr DurationMs retry_step_ms = 2'000;  // each failure adds this to the delay
  static constexpr DurationMs retry_ms_max = 15 * 60'000;
  static constexpr DurationMs lifetime_ms = 5 * 86'400'000;
  // The error of a mail that was not attempted. It is retried after retry_ms_max.
  static constexpr const char* over_limit = "The address has reached mail.per_address_max";

  // An attempt has failed.
  struct Defer {
    std::string error;  // with addresses masked
    bool operator==(const Defer&) const = default;
  };
  struct Finish {
    MailOutcome outcome = MailOutcome::sent;
    AddedField<std::string> error = {};  // set: it stays in the operator's list of failed mail
    bool operator==(const Finish&) const = default;
  };
  // Puts a failed mail back into the outbox, and makes a waiting one due now.
  struct Resend {
    bool operator==(const Resend&) const = default;
  };
  // For a mail that no other event calls for. A repeat changes nothing.
  struct Queue {
    MailRequest request;
    std::string address = {};  // instead of the user's; it is erased with the outcome
    std::optional<OrderId> order = {};
    bool operator==(const Queue&) const = default;
  };
  using Command = std::variant<Defer, Finish, Resend, Queue>;

  struct Queued {
    MailRequest request;
    TimeMs at = 0;
    AddedField<OrderId> order = {};  // under which support finds it; in the same slot
    bool operator==(const Queued&) const = default;
  };
  struct Deferred {
    std::string error;
    TimeMs due = 0;
    bool operator==(const Deferred&) const = default;
  };
  struct Failed {
    std::string error;
    TimeMs at = 0;
    bool operator==(const Failed&) const = default;
  };
  struct Finished {
    MailOutcome outcome = MailOutcome::sent;
    AddedField<Failed> failure = {};
    bool operator==(const Finished&) const = default;
  };
  struct Requeued {
    TimeMs at = 0;
    bool operator==(const Requeued&) const = default;
  };
  struct AddressSet {
    static constexpr bool is_erasable = true;
    std::string address;
    bool operator==(const AddressSet&) const = default;
  };
  struct AddressErased {
    static constexpr bool is_erasing = true;
    TimeMs at = 0;
    bool operator==(const AddressErased&) const = default;
  };
  using Event = std::variant<Queued, Deferred, Finished, Requeued, AddressSet, AddressErased>;

  struct State {
    MailRequest request;
    TimeMs queued_at = 0;
    TimeMs due = 0;
    std::uint64_t attempts = 0;
    std::string error;
    std::optional<MailOutcome> outcome;
    AddedField<TimeMs> failed_at = {};
    AddedField<OrderId> order = {};
    AddedField<std::string> address = {};  // an empty text once it is erased
    bool operator==(const State&) const = default;

    // A link or an offer that has expired is of no use to its recipient.
    [[nodiscard]] bool can_be_resent(TimeMs now) const {
      return (!outcome || (failed_at && !address)) && (request.until == 0 || now < request.until);
    }
  };

  using Effect = std::monostate;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  // None: one mailer polls the outbox, so a backlog wakes no actors.
  static std::vector<Reminder> reminders(const State&) { return {}; }
};

}  // namespace usher
