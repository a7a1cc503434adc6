// The values that an order keeps for a payment (terms, intent, refunds, disputes), and what a
// gateway reports about them. All enums are persisted: never renumber.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"

namespace usher {

using RefundId = Id<struct RefundTag>;

struct LineItem {
  TicketId ticket;
  std::string title;
  Money price;
  Money commission = {};  // its part of the fee that was charged with the payment
  bool operator==(const LineItem&) const = default;
};

// Whether a payment moves real money. `unrecorded` counts as real.
enum class PaymentMode : std::uint8_t { unrecorded = 1, sandbox = 2, test = 3, live = 4 };

// How the seller has taken money.
enum class Tender : std::uint8_t { cash = 1, terminal, complimentary, transfer };
constexpr Tender last_of(Tender) { return Tender::transfer; }
[[nodiscard]] std::string_view name_of(Tender tender);

// Fixed when a payment starts, so that a retry sends the same parameters after settings change.
struct PaymentTerms {
  PaymentMode mode = PaymentMode::unrecorded;
  bool uses_intent = false;      // false only without a gateway, and for a stored charge
  DurationMs challenge_ms = 0;   // the least time that the buyer gets for a challenge
  std::string destination = {};  // the account that the gateway pays at once, if any
  Money fee = {};                // the platform's part of the total, if sellers get payouts
  bool operator==(const PaymentTerms&) const = default;
};

// Each payment attempt has its own intent. Phases only advance.
struct Intent {
  enum class Phase : std::uint8_t {
    none = 1,        // no id is recorded, so nothing may be confirmed
    created = 2,     // it may have been confirmed
    challenged = 3,  // waits for the buyer (3-D Secure)
    cancelling = 4,  // the challenge failed; the payment is declined once the intent is cancelled
    closed = 5,      // succeeded, cancelled, or refused at creation
  };
  Phase phase = Phase::none;
  std::string id = {};
  std::string client_secret = {};  // while challenged; show it to the buyer only
  TimeMs hold_until = 0;           // from the challenge on: the extended deadline
  std::string reason = {};         // while cancelling: the decline to report
  std::string code = {};
  bool operator==(const Intent&) const = default;
};

struct Refund {
  enum class Origin : std::uint8_t {
    seller = 1,
    shop_operator = 2,
    dashboard = 3,  // made at the gateway; has no `id`
    automatic = 4,  // the money arrived after the payment was given up
    manual = 5,     // the operator returned the money outside the gateway
    resale = 6,     // pays the buyer for a ticket that was sold on
    show_cancelled = 7,
    holder = 8,  // gave a free ticket back
  };
  // Only advances. A bank can return a refund, so `failed` may follow `succeeded`.
  enum class Status : std::uint8_t { requested = 1, pending = 2, succeeded = 3, failed = 4 };
  RefundId id = {};
  Origin origin = Origin::seller;
  Status status = Status::requested;
  Money amount = {};
  std::vector<TicketId> tickets = {};
  bool relist = false;             // otherwise the tickets are voided
  bool reverses_transfer = false;  // also takes back the seller's share and returns the fee
  std::string reference = {};      // the gateway's id, once known
  std::string failure = {};        // why it failed
  TimeMs at = 0;
  // Set if it pays what an earlier refund left owed, or a debt that nobody requested. Usher counts
  // its own attempts from 1.
  AddedField<std::uint64_t> attempt = {};
  // True or empty. It is not sent until the payee's money covers it.
  AddedField<bool> awaits_cover = {};
  AddedField<UserId> member = {};  // who paid it out at the box office
  // True or empty. It came from the dashboard, and failed after the whole payment had gone back.
  AddedField<bool> has_ended_sale = {};
  AddedField<Money> kept = {};     // of the prices of `tickets`; it stays with the payee
  AddedField<bool> by_buyer = {};  // true or empty: a return, which the seller's terms allow
  // True or empty. It is pending until the shop's balance at the gateway covers it.
  AddedField<bool> awaits_funds = {};
  bool operator==(const Refund&) const = default;

  [[nodiscard]] bool is_accepted() const {
    return status == Status::pending || status == Status::succeeded;
  }
  [[nodiscard]] bool is_refused() const { return status == Status::failed && reference.empty(); }
  // The gateway created it, and the money came back to the shop.
  [[nodiscard]] bool has_bounced() const { return status == Status::failed && !reference.empty(); }
  [[nodiscard]] bool names(const TicketId& ticket) const {
    return std::ranges::contains(tickets, ticket);
  }
};

// The reason of a seller's refund that the seller's money did not cover.
inline constexpr std::string_view refund_not_covered = "not_covered";

struct Dispute {
  // An inquiry takes no money and allows refunds. `won` is any end that leaves us the money.
  enum class Status : std::uint8_t { inquiry = 1, open = 2, lost = 3, won = 4 };
  std::string reference;  // the gateway's id
  Status status = Status::open;
  Money amount = {};
  std::string reason = {};
  // The order sets it. In a report, it is the time of the decision or appeal that the order had
  // recorded before the report was requested, or 0.
  TimeMs changed_at = 0;
  AddedField<TimeMs> answer_by = {};
  // An order keeps such a dispute as lost. False: the appeal has failed.
  AddedField<bool> is_under_appeal = {};
  bool operator==(const Dispute&) const = default;

  // The gateway reports an appeal as an open dispute.
  [[nodiscard]] Status reported_status() const {
    return is_under_appeal.value_or(false) ? Status::open : status;
  }
  [[nodiscard]] bool is_undecided() const { return reported_status() <= Status::open; }
  // It is undecided, and the gateway reports a first or a later deadline.
  [[nodiscard]] bool has_new_deadline(const std::optional<TimeMs>& reported) const {
    return is_undecided() && reported.value_or(0) > answer_by.value_or(0);
  }
};

// A sold ticket that its buyer no longer has.
struct TicketReturn {
  TicketId ticket;
  bool relisted = false;  // otherwise void
  TimeMs at = 0;
  AddedField<bool> to_reseller = {};         // true or empty: the resale is undone instead
  AddedField<std::string> void_reason = {};  // it was voided without a refund
  bool operator==(const TicketReturn&) const = default;
};

// Each has its own queue and rate limit.
enum class GatewayEndpoint : std::uint8_t {
  create_intent = 1,
  confirm_intent = 2,
  retrieve_intent = 3,
  cancel_intent = 4,
  create_refund = 5,
  list_refunds = 6,
  list_disputes = 7,
  reverse_transfer = 8,
  charges = 9,    // looks for a stored charge
  accounts = 10,  // seller onboarding
  reports = 11,   // reconciliation
  note_other_refunds = 12,
};

// ---- what a gateway reports

struct IntentReport {
  enum class Status : std::uint8_t {
    unconfirmed = 1,  // needs a payment method or a confirmation, and no attempt has failed
    requires_action = 2,
    processing = 3,
    declined = 4,  // the last attempt failed; the intent is still payable
    succeeded = 5,
    cancelled = 6,
  };
  std::string id;
  Status status = Status::unconfirmed;
  Money amount = {};               // when succeeded: the amount received
  std::string client_secret = {};  // requires_action
  std::string charge = {};         // succeeded
  std::string reason = {};         // declined: for the buyer
  std::string code = {};           // declined: see decline.hpp
  bool operator==(const IntentReport&) const = default;
};
// What Usher wrote into a refund's metadata, so that an order which lost it can record it again.
struct RefundPurpose {
  std::vector<std::uint64_t> lines = {};  // the positions of its tickets in the order
  bool relist = false;
  std::uint64_t attempt = 0;  // Refund::attempt, or 0
  bool reverses_transfer = false;
  AddedField<Money> kept = {};
  bool operator==(const RefundPurpose&) const = default;
};
struct RefundReport {
  std::string reference;
  RefundId id = {};  // from its metadata; all zero if it has none
  Refund::Status status = Refund::Status::pending;
  Money amount = {};
  std::string failure = {};
  AddedField<RefundPurpose> purpose = {};
  // When it was made and when it failed, by the gateway's clock, as far as that is known.
  AddedField<TimeMs> at = {};
  AddedField<TimeMs> failed_at = {};
  AddedField<bool> awaits_funds = {};  // see Refund
  bool operator==(const RefundReport&) const = default;

  [[nodiscard]] bool is_failed_dashboard_refund() const {
    return id == RefundId{} && status == Refund::Status::failed;
  }
};
struct RefundsReport {
  std::vector<RefundReport> refunds;  // oldest first
  // What the operator has paid back in another way, in total, as noted on the charge.
  AddedField<Money> other_refunds = {};
  // The positions of the tickets that had left the order by then.
  AddedField<std::vector<std::uint64_t>> other_lines = {};
  bool operator==(const RefundsReport&) const = default;
};
struct DisputesReport {
  std::vector<Dispute> disputes;
  bool operator==(const DisputesReport&) const = default;
};
struct ReversalReport {
  Money reversed;  // of the transfer, in total
  bool operator==(const ReversalReport&) const = default;
};
// A definite refusal of a call that writes: no money moved.
struct RefusalReport {
  std::string reason;
  std::string code = {};  // of a payment: see decline.hpp
  bool operator==(const RefusalReport&) const = default;
};
using GatewayReport =
    std::variant<IntentReport, RefundsReport, DisputesReport, ReversalReport, RefusalReport>;

// The money of one sale, or of several added up.
struct SaleAmounts {
  Money gross = {};
  Money refunded = {};      // refunds that were sent
  Money charged_back = {};  // lost disputes
  Money owed = {};          // to the buyer: refunds that are not sent yet
  Money fee = {};           // the platform's, less the part that was returned
  Money net = {};           // the payee's; a resale's proceeds may have covered an earlier sale
  bool operator==(const SaleAmounts&) const = default;
};

// `basis_points` of the total, rounded down to a multiple of `step`.
[[nodiscard]] Money platform_fee(Money total, std::int64_t basis_points, std::int64_t step);

// Which part of a payment to read from the gateway again.
enum class SyncTopic : std::uint8_t { payment, refunds, disputes };

constexpr PaymentMode last_of(PaymentMode) { return PaymentMode::live; }
constexpr Intent::Phase last_of(Intent::Phase) { return Intent::Phase::closed; }
constexpr Refund::Origin last_of(Refund::Origin) { return Refund::Origin::holder; }
constexpr Refund::Status last_of(Refund::Status) { return Refund::Status::failed; }
constexpr Dispute::Status last_of(Dispute::Status) { return Dispute::Status::won; }
constexpr GatewayEndpoint last_of(GatewayEndpoint) { return GatewayEndpoint::note_other_refunds; }
constexpr IntentReport::Status last_of(IntentReport::Status) {
  return IntentReport::Status::cancelled;
}

}  // namespace usher
