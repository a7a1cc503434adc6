// The commands and events that place, pay, cancel and refund an order.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/sales/order/state.hpp"

namespace usher {

struct OrderSaleMessages : OrderModel {
  // ---- commands
  struct StartPayment {
    PaymentId payment;  // new for each attempt; a repeat of a known one meets its first outcome
    UserId payer;
    std::string token;                         // a card token or a payment method
    PaymentTerms terms = {};                   // set by OrderService::pay
    AddedField<Books> books = {};              // likewise
    AddedField<bool> has_proof = {};           // true or empty: see OrderCounting::needs_proof
    AddedField<bool> has_parts_prepared = {};  // true or empty; a basket needs it
    bool operator==(const StartPayment&) const = default;
  };
  struct Captured {
    std::string charge;  // the gateway's name for the money it took
    bool operator==(const Captured&) const = default;
  };
  struct Refused {
    std::string reason;  // words for the buyer
    std::string code;    // the same for programs: decline.hpp
    bool operator==(const Refused&) const = default;
  };
  struct SettlePayment {  // the gateway's definite answer; may come late, or twice
    PaymentId payment;
    std::variant<Captured, Refused> outcome;
    bool operator==(const SettlePayment&) const = default;
  };
  struct SettleRefund {  // the gateway's definite answer
    PaymentId payment;
    std::optional<std::string> refusal;  // why it gives nothing back; nullopt: it has
    bool operator==(const SettleRefund&) const = default;
  };
  // What the operator has found out about a payment that nobody else can settle.
  enum class Verdict : std::uint8_t { captured = 1, not_charged = 2, refunded = 3 };
  struct SettleByOperator {
    PaymentId payment;
    Verdict verdict = Verdict::not_charged;
    std::string charge;                     // captured: the gateway's name for the money it took
    std::string note;                       // why, for whoever reads the history
    AddedField<bool> despite_dispute = {};  // true or empty
    bool operator==(const SettleByOperator&) const = default;
  };
  // The gateway has been asked about it for long enough, and says neither yes nor no.
  struct LetGo {
    PaymentId payment;
    // It does answer, so waiting for the deadline would change nothing.
    bool at_once = false;
    bool operator==(const LetGo&) const = default;
  };
  struct Cancel {
    UserId by;
    bool operator==(const Cancel&) const = default;
  };
  // The buyer wants to pay in another way. The payment is declined once its intent is cancelled.
  struct LeaveChallenge {
    UserId by;
    PaymentId payment;
    bool operator==(const LeaveChallenge&) const = default;
  };
  struct Remind {
    ReminderName name;
    bool operator==(const Remind&) const = default;
  };
  // The reply to a GatewayCall. Replies may be late, repeated and in any order.
  struct Observe {
    PaymentId payment;
    GatewayEndpoint endpoint = GatewayEndpoint::retrieve_intent;
    GatewayReport report;
    RefundId refund = {};  // of create_refund
    bool operator==(const Observe&) const = default;
  };
  struct RequestRefund {  // the caller has checked who asks
    RefundId refund;
    bool by_operator = false;
    std::vector<TicketId> tickets = {};  // empty: all that are not refunded yet
    bool relist = false;
    AddedField<bool> by_holder = {};           // then it names its tickets; see `return_fee`
    AddedField<Money> amount = {};             // for the named tickets, or else for none
    AddedField<std::string> void_reason = {};  // voids the tickets, and refunds nothing
    // The allocator updates the tickets in the same transaction.
    AddedField<bool> is_cleared = {};
    AddedField<UserId> member = {};  // who asks, for a sale at the box office
    // True or empty: puts the named void tickets back on sale. Only from the allocator.
    AddedField<bool> only_relists = {};
    // For each ticket. Without it, a holder can return only free ones. Only from the allocator.
    AddedField<Money> return_fee = {};
    bool operator==(const RequestRefund&) const = default;
  };
  // The charges API has no record of the payment. It may still complete it, so the payment is
  // declined and then looked up at growing intervals.
  struct ChargeNotFound {
    PaymentId payment;
    DurationMs interval_ms_min = 0;
    bool operator==(const ChargeNotFound&) const = default;
  };
  // Only in the transaction that holds the tickets.
  struct Place {
    Bought ticket;  // the first one
    UserId buyer;
    TimeMs deadline = 0;
    OrderedShow show;
    bool operator==(const Place&) const = default;
  };
  // Refunds the price to the buyer, unless a payout covers it.
  using NoteResale = TicketResale;
  struct CallOff {  // its show is cancelled
    bool operator==(const CallOff&) const = default;
  };
  struct EndHold {             // as Cancel; the caller has checked who asks
    bool by_operator = false;  // otherwise by the seller
    bool operator==(const EndHold&) const = default;
  };
  // Brings forward the deadline of a resale, of a waiting-list offer, or of an online order that is
  // paid later. Other orders ignore it.
  struct LimitDeadline {
    TimeMs latest = 0;
    bool operator==(const LimitDeadline&) const = default;
  };

  // ---- events
  // decide() sets each `entry`, if the payment has books and the event changes its position.
  struct Placed {
    Bought ticket;
    UserId buyer;
    TimeMs at;
    TimeMs deadline;
    std::optional<OrderedShow> show = {};
    std::optional<OrderedResale> resale = {};
    AddedField<Basket> basket = {};
    AddedField<GiftCard> gift_card = {};
    // See State::reserved_in.
    AddedField<UserId, 15, UntilUpgrade::omitted> pool = {};
    bool operator==(const Placed&) const = default;
  };
  struct PaymentStarted {
    UserId buyer;
    PaymentId payment;
    std::string token;
    TimeMs at;
    PaymentTerms terms = {};
    AddedField<Books> books = {};
    bool operator==(const PaymentStarted&) const = default;
  };
  struct PaymentDeclined {
    UserId buyer;
    PaymentId payment;
    std::string reason;
    std::string code;  // empty in what was written before there were any
    bool operator==(const PaymentDeclined&) const = default;
  };
  struct Paid {
    UserId buyer;
    PaymentId payment;
    std::string charge;
    TimeMs at;
    AddedField<Entry> entry = {};
    AddedField<Money> invoiced = {};  // what the documents so far add up to
    bool operator==(const Paid&) const = default;
  };
  struct Cancelled {
    UserId buyer;
    TicketId ticket;
    Reason reason;
    TimeMs at;
    bool operator==(const Cancelled&) const = default;
  };
  // Money was captured for a payment that was already settled otherwise: it has to go back.
  struct RefundDue {
    UserId buyer;
    PaymentId payment;
    std::string charge;
    TimeMs at;
    AddedField<Entry> entry = {};
    bool operator==(const RefundDue&) const = default;
  };
  struct Refunded {
    UserId buyer;
    PaymentId payment;
    AddedField<Entry> entry = {};
    bool operator==(const Refunded&) const = default;
  };
  // The gateway will never give this money back (a disputed charge, say): somebody has to.
  struct RefundRefused {
    UserId buyer;
    PaymentId payment;
    std::string reason;
    TimeMs at;
    AddedField<Entry> entry = {};
    bool operator==(const RefundRefused&) const = default;
  };
  // The operator's word. `captured` is followed by Paid, `refunded` by Refunded; `not_charged`
  // writes the payment off: the order goes on, and PaymentDeclined follows when it is certain.
  struct OperatorSettled {
    UserId buyer;
    PaymentId payment;
    Verdict verdict = Verdict::not_charged;
    std::string note;
    TimeMs at;
    bool operator==(const OperatorSettled&) const = default;
  };
  struct IntentChanged {
    UserId buyer;
    PaymentId payment;
    Intent intent;
    bool operator==(const IntentChanged&) const = default;
  };
  struct RefundChanged {
    UserId buyer;
    PaymentId payment;
    Refund refund;
    AddedField<Entry> entry = {};
    bool operator==(const RefundChanged&) const = default;
  };
  struct DisputeChanged {
    UserId buyer;
    PaymentId payment;
    Dispute dispute;
    AddedField<Entry> entry = {};
    bool operator==(const DisputeChanged&) const = default;
  };
  struct TransferReversed {
    UserId buyer;
    PaymentId payment;
    Money reversed;  // in total
    AddedField<Entry> entry = {};
    bool operator==(const TransferReversed&) const = default;
  };
  struct TicketReturned {
    UserId buyer;
    TicketReturn returned;
    AddedField<Entry> entry = {};
    AddedField<bool> is_undone = {};  // true or empty: the buyer has the ticket again
    bool operator==(const TicketReturned&) const = default;
  };
  struct RecheckScheduled {
    UserId buyer;
    PaymentId payment;
    TimeMs due = 0;  // 0: no further check
    bool operator==(const RecheckScheduled&) const = default;
  };
  struct TicketResold {
    UserId buyer;
    TicketResale resale;
    AddedField<Entry> entry = {};
    bool operator==(const TicketResold&) const = default;
  };
  struct CalledOff {
    UserId buyer;
    AddedField<Entry> entry = {};
    bool operator==(const CalledOff&) const = default;
  };
  struct DeadlineMoved {
    UserId buyer;
    TimeMs deadline = 0;
    bool operator==(const DeadlineMoved&) const = default;
  };
};

}  // namespace usher
