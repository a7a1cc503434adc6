// One order: reserve -> pay -> sell, or release.
// decide() keeps these invariants, evolve() relies on them:
//   O1  created -> awaiting_payment -> complete, or back to created when declined; created ->
//       cancelled. complete and cancelled are final.
//   O2  A payment starts only before the deadline. While one is in flight the order neither
//       expires nor can be cancelled: it waits until the outcome is definite, or until the gateway
//       has been asked in vain for long enough. Then it ends, and can't be paid again.
//   O3  At most one payment of an order ends captured without being refunded.
//   O5  Every payment ends: by the gateway's definite answer, or by an operator's word. What was
//       written off, by him or with its order, is looked at until the gateway can't have taken
//       money for it any more; money that shows up goes back (O3).
//   O4  An order that has ended tells its ticket, and keeps the reminder `tell_ticket` until the
//       ticket has recorded it (the ticket's own event clears it: the two share a shard and so a
//       batch).
//   O6  An intent is confirmed only after its id is recorded, and is followed until it has
//       succeeded or is cancelled (order_intents.cpp). During a challenge the buyer may cancel.
//   O7  A ticket is refunded at most once, and is taken back when the gateway accepts the refund
//       (order_refunds.cpp). The order stays complete.
//   O8  Once its show is cancelled, an order is cancelled or refunded as soon as O2 allows.
//   O9  The postings of a payment with books add up to its position (position.hpp), and what it
//       owes the buyer is tried until it is paid (order_books.cpp).
// The order is born by its ticket: Ticket::Reserved and Placed are one atomic append.
// An order for a show is placed by the allocator, in one append with the holds of all its tickets.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/reminder_name.hpp"
#include "actors/market/domain/sales/books.hpp"
#include "actors/market/domain/sales/contact.hpp"
#include "actors/market/domain/sales/document.hpp"
#include "actors/market/domain/sales/ledger.hpp"
#include "actors/market/domain/sales/order_parts.hpp"
#include "actors/market/domain/sales/payment.hpp"
#include "actors/runtime/model/added_field.hpp"
#include "actors/runtime/model/decision.hpp"

namespace usher {

struct Order {
  using Key = OrderId;

  static constexpr std::size_t payments_max = 20;  // attempts; past it: too_many_payments
  static constexpr std::size_t refunds_max = 20;   // requests per payment; then too_many_refunds
  static constexpr std::size_t tickets_max = 100;  // each after the first allows one more refund
  // The charge of an order that costs nothing. No gateway knows it.
  static constexpr std::string_view no_charge = "free";
  static constexpr std::string_view counter_charge = "box_office";  // likewise
  static constexpr std::uint64_t contact_changes_max = 20;
  // How long a charge that the gateway could not find is still looked for.
  static constexpr DurationMs recheck_ms_max = DurationMs{90} * 24 * 3'600'000;

  // What the buyer of a payment that the operator wrote off is told.
  static constexpr std::string_view written_off_reason = "The payment did not go through.";
  // And of one that the order has not waited for any longer.
  static constexpr std::string_view unclear_reason =
      "The payment service never said whether your card was charged, so the order is cancelled. "
      "If it was, you get the money back.";

  enum class Status : std::uint8_t {
    created = 1,
    awaiting_payment = 2,
    complete = 3,
    cancelled = 4
  };
  enum class Reason : std::uint8_t {
    by_buyer = 1,
    expired = 2,
    payment_unclear = 3,  // writes the payment in flight off
    show_cancelled = 4,
    by_seller = 5,
    by_operator = 6,
  };

  // The ticket as it was when it was reserved; `version` is the ticket's version before that.
  struct Bought {
    TicketId id;
    std::string title;
    Money price;
    Version version = 0;
    bool operator==(const Bought&) const = default;
  };

  // ---- commands
  struct StartPayment {
    PaymentId payment;  // new for each attempt; a repeat of a known one meets its first outcome
    UserId payer;
    std::string token;                    // a card token or a payment method
    PaymentTerms terms = {};              // set by OrderService::pay
    AddedField<Books, 13> books = {};     // likewise
    AddedField<bool, 14> has_proof = {};  // true or empty: see OrderCounting::needs_proof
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
    std::string charge;  // captured: the gateway's name for the money it took
    std::string note;    // why, for whoever reads the history
    AddedField<bool, 13> despite_dispute = {};  // true or empty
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
    AddedField<bool, 13> by_holder = {};           // then it names its tickets; see `return_fee`
    AddedField<Money, 13> amount = {};             // for the named tickets, or else for none
    AddedField<std::string, 13> void_reason = {};  // voids the tickets, and refunds nothing
    // The allocator updates the tickets in the same transaction.
    AddedField<bool, 13> is_cleared = {};
    AddedField<UserId, 13> member = {};  // who asks, for a sale at the box office
    // True or empty: puts the named void tickets back on sale. Only from the allocator.
    AddedField<bool, 13> only_relists = {};
    // For each ticket. Without it, a holder can return only free ones. Only from the allocator.
    AddedField<Money, 14> return_fee = {};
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
  struct EndHold {  // as Cancel; the caller has checked who asks
    static constexpr std::uint16_t since = 13;
    bool by_operator = false;  // otherwise by the seller
    bool operator==(const EndHold&) const = default;
  };
  // Brings the deadline of a resale or of a waiting-list offer forward. Other orders ignore it.
  struct LimitDeadline {
    static constexpr std::uint16_t since = 13;
    TimeMs latest = 0;
    bool operator==(const LimitDeadline&) const = default;
  };
  // Each holder of the order's tickets is told once of each change of the show since the order.
  struct TellOfChange {
    static constexpr std::uint16_t since = 13;
    TimeMs changed_at = 0;
    UserId holder;
    bool operator==(const TellOfChange&) const = default;
  };
  // Gives books to the payments that have none, and posts their opening balances.
  struct OpenBooks {
    static constexpr std::uint16_t since = 13;
    UserId payee;
    bool has_broken_chain = false;            // a resale of one of its tickets went wrong
    AddedField<TicketId, 13> forfeited = {};  // see Books
    // True if this clearing lacks some of the order's tickets, and otherwise empty.
    AddedField<bool, 13> needs_clearing = {};
    bool operator==(const OpenBooks&) const = default;
  };
  // The next five come only from the allocator, with the tickets and their other orders locked.
  struct NoteCover {
    static constexpr std::uint16_t since = 13;
    Cover cover;
    bool operator==(const NoteCover&) const = default;
  };
  struct NoteStanding {
    static constexpr std::uint16_t since = 13;
    ResaleStanding standing;
    bool operator==(const NoteStanding&) const = default;
  };
  struct UndoResale {
    static constexpr std::uint16_t since = 13;
    TicketId ticket;
    bool operator==(const UndoResale&) const = default;
  };
  struct FollowShowEnd {
    static constexpr std::uint16_t since = 13;
    TimeMs ends_at = 0;
    bool operator==(const FollowShowEnd&) const = default;
  };
  struct FinishClearing {  // also releases the proceeds if they are due
    static constexpr std::uint16_t since = 13;
    bool operator==(const FinishClearing&) const = default;
  };
  // Pays the payee's debt from the payee's payable balance.
  struct Offset {
    static constexpr std::uint16_t since = 13;
    PaymentId payment;
    Money credited;  // Books::credited before it, so that a repeat changes nothing
    Money amount;
    bool is_last = false;  // no more will come, so a seller's refund that still waits fails
    bool operator==(const Offset&) const = default;
  };
  enum class Instruction : std::uint8_t {
    pay = 1,      // try the refund now, from the shop's own money if need be
    release = 2,  // release the proceeds now
    accept = 3,   // end the review, or the claim for a stranded ticket
  };
  struct Instruct {  // by the operator
    static constexpr std::uint16_t since = 13;
    Instruction instruction = Instruction::pay;
    bool operator==(const Instruct&) const = default;
  };
  // A successful intent that a restore has lost. It completes the order, or else is refunded. With
  // `lost`, it makes the order again as a cancelled one, so that the usual rules return its money.
  struct AdoptPayment {
    static constexpr std::uint16_t since = 13;
    PaymentId payment;
    PaymentTerms terms;
    Books books;
    std::string intent;
    std::string charge;
    AddedField<LostOrder, 13> lost = {};
    AddedField<bool, 13> is_undone = {};  // true or empty: refunds or disputes took all of it
    // Those that are open or lost, so that the order does not try to refund what they took.
    AddedField<std::vector<Dispute>, 13> disputes = {};
    bool operator==(const AdoptPayment&) const = default;
  };
  struct Reinstate {  // see is_paid_again()
    static constexpr std::uint16_t since = 13;
    TicketId ticket;
    bool operator==(const Reinstate&) const = default;
  };
  struct NoteHandback {  // only from the allocator
    static constexpr std::uint16_t since = 13;
    TicketId ticket;
    UserId holder;
    bool operator==(const NoteHandback&) const = default;
  };
  struct NoteHolder {
    static constexpr std::uint16_t since = 13;
    UserId holder;
    bool is_closed = false;
    bool operator==(const NoteHolder&) const = default;
  };
  struct MoveSeats {  // only from the allocator, which has checked why_not_moved()
    static constexpr std::uint16_t since = 13;
    std::vector<SeatMove> moves;
    bool operator==(const MoveSeats&) const = default;
  };
  struct SendMessage {  // likewise
    static constexpr std::uint16_t since = 13;
    SentMessage message;
    bool operator==(const SendMessage&) const = default;
  };
  struct SetContact {  // an empty one erases all earlier ones; the caller has checked who asks
    static constexpr std::uint16_t since = 13;
    Contact contact;
    bool operator==(const SetContact&) const = default;
  };
  struct NoteDocument {  // ignored unless it is the order's next one
    static constexpr std::uint16_t since = 13;
    Document document;
    bool operator==(const NoteDocument&) const = default;
  };
  struct SetGuest {  // only from the allocator, as it places the order
    static constexpr std::uint16_t since = 13;
    OnlineGuest guest;
    bool operator==(const SetGuest&) const = default;
  };
  struct Assign {  // only from the allocator, which changes the tickets' holder too
    static constexpr std::uint16_t since = 13;
    UserId buyer;
    bool operator==(const Assign&) const = default;
  };
  struct AcceptTerms {  // the terms of a complete order do not change
    static constexpr std::uint16_t since = 13;
    UserId by;
    ShopFileId terms;
    bool operator==(const AcceptTerms&) const = default;
  };
  using Command =
      std::variant<StartPayment, SettlePayment, SettleRefund, SettleByOperator, Cancel, Remind,
                   LetGo, Observe, RequestRefund, ChargeNotFound, Place, NoteResale, CallOff,
                   EndHold, LimitDeadline, TellOfChange, OpenBooks, NoteCover, NoteStanding,
                   UndoResale, FollowShowEnd, FinishClearing, Offset, Instruct, AdoptPayment,
                   Reinstate, NoteHandback, NoteHolder, MoveSeats, SendMessage, SetContact,
                   NoteDocument, SetGuest, Assign, AcceptTerms>;

  // ---- events: each names the buyer, so that the feed can be filtered by one record
  // decide() sets each `entry`, if the payment has books and the event changes its position.
  struct Placed {
    Bought ticket;
    UserId buyer;
    TimeMs at;
    TimeMs deadline;
    std::optional<OrderedShow> show = {};
    std::optional<OrderedResale> resale = {};
    bool operator==(const Placed&) const = default;
  };
  struct PaymentStarted {
    UserId buyer;
    PaymentId payment;
    std::string token;
    TimeMs at;
    PaymentTerms terms = {};
    AddedField<Books, 13> books = {};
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
    AddedField<Entry, 13> entry = {};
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
    AddedField<Entry, 13> entry = {};
    bool operator==(const RefundDue&) const = default;
  };
  struct Refunded {
    UserId buyer;
    PaymentId payment;
    AddedField<Entry, 13> entry = {};
    bool operator==(const Refunded&) const = default;
  };
  // The gateway will never give this money back (a disputed charge, say): somebody has to.
  struct RefundRefused {
    UserId buyer;
    PaymentId payment;
    std::string reason;
    TimeMs at;
    AddedField<Entry, 13> entry = {};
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
    AddedField<Entry, 13> entry = {};
    bool operator==(const RefundChanged&) const = default;
  };
  struct DisputeChanged {
    UserId buyer;
    PaymentId payment;
    Dispute dispute;
    AddedField<Entry, 13> entry = {};
    bool operator==(const DisputeChanged&) const = default;
  };
  struct TransferReversed {
    UserId buyer;
    PaymentId payment;
    Money reversed;  // in total
    AddedField<Entry, 13> entry = {};
    bool operator==(const TransferReversed&) const = default;
  };
  struct TicketReturned {
    UserId buyer;
    TicketReturn returned;
    AddedField<Entry, 13> entry = {};
    AddedField<bool, 13> is_undone = {};  // true or empty: the buyer has the ticket again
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
    AddedField<Entry, 13> entry = {};
    bool operator==(const TicketResold&) const = default;
  };
  struct CalledOff {
    UserId buyer;
    AddedField<Entry, 13> entry = {};
    bool operator==(const CalledOff&) const = default;
  };
  struct DeadlineMoved {
    UserId buyer;
    TimeMs deadline = 0;
    bool operator==(const DeadlineMoved&) const = default;
  };
  struct ShowChanged {
    UserId buyer;
    TimeMs changed_at = 0;
    UserId holder;  // who is told
    bool operator==(const ShowChanged&) const = default;
  };
  struct BooksChanged {
    UserId buyer;
    PaymentId payment;
    Books books;
    AddedField<Entry, 13> entry = {};
    bool operator==(const BooksChanged&) const = default;
  };
  struct PaymentAdopted {  // Paid or RefundDue follows
    UserId buyer;
    PaymentId payment;
    PaymentTerms terms;
    Books books;
    std::string intent;
    TimeMs at = 0;
    AddedField<LostOrder, 13> lost = {};  // then it may be the order's first event
    AddedField<bool, 13> is_undone = {};
    bool operator==(const PaymentAdopted&) const = default;
  };
  struct SeatsMoved {
    UserId buyer;
    std::vector<SeatMove> moves;
    bool operator==(const SeatsMoved&) const = default;
  };
  struct MessageSent {
    UserId buyer;
    SentMessage message;
    bool operator==(const MessageSent&) const = default;
  };
  struct ContactSet {
    static constexpr bool is_erasable = true;
    UserId buyer;
    UserId seller;  // who can search for it
    Contact contact;
    bool operator==(const ContactSet&) const = default;
  };
  struct ContactErased {
    static constexpr bool is_erasing = true;
    UserId buyer;
    bool operator==(const ContactErased&) const = default;
  };
  struct DocumentIssued {
    UserId buyer;
    Document document;
    bool operator==(const DocumentIssued&) const = default;
  };
  struct GuestSet {
    UserId buyer;
    OnlineGuest guest;
    bool operator==(const GuestSet&) const = default;
  };
  struct Assigned {
    UserId buyer;  // from now on
    bool operator==(const Assigned&) const = default;
  };
  struct TermsAccepted {
    UserId buyer;
    AcceptedTerms terms;
    bool operator==(const TermsAccepted&) const = default;
  };
  using Event = std::variant<Placed, PaymentStarted, PaymentDeclined, Paid, Cancelled, RefundDue,
                             Refunded, RefundRefused, OperatorSettled, IntentChanged, RefundChanged,
                             DisputeChanged, TransferReversed, TicketReturned, RecheckScheduled,
                             TicketResold, CalledOff, DeadlineMoved, ShowChanged, BooksChanged,
                             PaymentAdopted, SeatsMoved, MessageSent, ContactSet, ContactErased,
                             DocumentIssued, GuestSet, Assigned, TermsAccepted>;

  // ---- state
  enum class PaymentStatus : std::uint8_t {
    started = 1,
    declined = 2,
    captured = 3,
    refund_due = 4,
    refunded = 5,
    refund_refused = 6,  // waits for the operator
    written_off = 7,     // as good as declined, and still looked at
  };
  struct Payment {
    PaymentId id;
    PaymentStatus status = PaymentStatus::started;
    std::string token;
    std::string detail;  // the charge when money was captured, the reason when declined
    TimeMs at = 0;       // when it was started; once its money has to go back: since when
    std::string code;    // when declined: see Refused
    PaymentTerms terms = {};
    Intent intent = {};
    std::vector<Refund> refunds = {};  // oldest first
    std::vector<Dispute> disputes = {};
    Money reversed = {};    // of the seller's transfer, as last reported by reverse_transfer
    TimeMs recheck_at = 0;  // see ChargeNotFound
    AddedField<Books, 13> books = {};
    AddedField<std::vector<Posting>, 13> balances = {};  // the sum of its entries, once it has one
    bool operator==(const Payment&) const = default;
    // Also recognises sandbox charges that have no recorded terms.
    [[nodiscard]] PaymentMode mode() const;
    [[nodiscard]] bool is_test() const;  // no real money moved
    [[nodiscard]] const CounterSale* counter() const {
      return books && books->counter ? &*books->counter : nullptr;
    }
    [[nodiscard]] bool is_challenged() const;
    [[nodiscard]] bool has_open_intent() const;
    [[nodiscard]] const Refund* find_refund(const RefundId& refund) const;
    [[nodiscard]] const Dispute* find_dispute(std::string_view reference) const;
    [[nodiscard]] bool has_dispute_in(Dispute::Status wanted) const;
    // Then `detail` is the gateway's name of it, which is nobody's words.
    [[nodiscard]] bool has_charge() const;
    // Reconciliation has taken it over from the gateway, after a restore had lost it.
    [[nodiscard]] bool is_adopted() const { return token.empty(); }
    // Whether it is one that the order's reminder of this name is about.
    [[nodiscard]] bool is_in_doubt(ReminderName kind) const;
  };
  struct ToldOfChange {
    TimeMs changed_at = 0;
    std::vector<UserId> holders;
    bool operator==(const ToldOfChange&) const = default;
  };
  struct State {
    Bought ticket;
    UserId buyer;
    Status status = Status::created;
    TimeMs placed_at = 0;
    TimeMs deadline = 0;
    TimeMs ended_at = 0;            // 0 while it has not
    std::vector<Payment> payments;  // oldest first, at most payments_max
    std::vector<TicketReturn> returns = {};
    std::optional<OrderedShow> show = {};  // then `ticket` is the first of its seats
    std::optional<OrderedResale> resale = {};
    std::vector<TicketResale> resold = {};
    bool is_called_off = false;
    AddedField<ToldOfChange, 13> told = {};  // of the show's latest change
    AddedField<bool, 13> is_lost = {};       // true or empty: see AdoptPayment
    AddedField<Contact, 13> contact = {};
    AddedField<std::uint64_t, 13> contact_changes = {};
    AddedField<std::vector<Document>, 13> documents = {};  // never an empty list
    AddedField<std::vector<SentMessage>, 13> messages = {};
    AddedField<OnlineGuest, 13> guest = {};
    AddedField<AcceptedTerms, 13> accepted_terms = {};
    bool operator==(const State&) const = default;
    // Null unless it was sold at the box office.
    [[nodiscard]] const CounterSale* counter() const {
      return payments.empty() ? nullptr : payments.front().counter();
    }
    [[nodiscard]] bool has_ended() const {
      return status == Status::complete || status == Status::cancelled;
    }
    [[nodiscard]] const Payment* find_payment(const PaymentId& id) const;
    [[nodiscard]] std::vector<LineItem> items() const;
    [[nodiscard]] std::size_t places() const { return show ? show->seats.size() : 1; }
    [[nodiscard]] std::optional<ShowId> show_id() const {
      return show ? std::optional{show->id} : std::nullopt;
    }
    [[nodiscard]] Money total() const;
    [[nodiscard]] const Payment* captured_payment() const;    // null unless complete
    [[nodiscard]] const Payment* challenged_payment() const;  // null unless a challenge is open
    [[nodiscard]] TimeMs hold_until() const;  // the deadline, extended during a challenge
    [[nodiscard]] const TicketReturn* find_return(const TicketId& id) const;
    [[nodiscard]] const TicketResale* find_resale(const TicketId& id) const;  // unless undone
    // The allocator that clears it. A standalone ticket has one under its own id.
    [[nodiscard]] ShowId clearer() const { return show ? show->id : ShowId{ticket.id.bytes()}; }
    [[nodiscard]] bool awaits_clearing() const;
    [[nodiscard]] std::optional<TimeMs> release_at() const;  // while its proceeds are held
    [[nodiscard]] bool is_free() const { return (show || resale) && total() == Money{}; }
    [[nodiscard]] bool awaits_proof() const {
      return status == Status::created && show && show->counting && show->counting->needs_proof;
    }
    // Whose allowance it uses besides its buyer's, while it is unpaid. It may be null.
    [[nodiscard]] const UserId* pool() const {
      if (guest) return &guest->network;
      const bool has_pool = show && show->counting && !show->counting->pool.text.empty();
      return has_pool ? &show->counting->pool : nullptr;
    }
    // Who gets the money. Null for the first sale of a standalone ticket: ask the ticket.
    [[nodiscard]] const UserId* payee() const;
    [[nodiscard]] SaleAmounts amounts() const;  // all zero unless complete
    // Payment::is_in_doubt, and under `refund` also a sale whose refund or reversal is outstanding.
    [[nodiscard]] bool is_unsettled(const Payment& payment, ReminderName kind) const;
  };

  // ---- effects: set off when the event that calls for them is durable, before anybody is
  // answered; and again by the reminder of that event, until a later one records what came of it.
  struct ChargeCard {  // idempotency key = the payment's id: asking twice charges once
    PaymentId payment;
    Money amount;
    std::string token;
    TimeMs started_at = 0;  // a gateway forgets its keys: by this it is known when
    bool again = false;     // it may have been asked before, and charged
    OrderId order = {};     // set by the host
    std::string title = {};
    bool operator==(const ChargeCard&) const = default;
  };
  struct LookUp {  // whether the gateway knows a charge: asks, and charges nothing
    ChargeCard charge;
    bool operator==(const LookUp&) const = default;
  };
  struct GiveBack {
    PaymentId payment;
    Money amount;
    std::string charge;
    bool operator==(const GiveBack&) const = default;
  };
  struct TellTicket {  // Ticket::Release, Sell, Relist or Void
    TicketId ticket;
    bool sold = false;
    TimeMs ended_at = 0;
    bool relist = false;  // then `ended_at` is the time of the return
    bool voids = false;   // likewise; with `relist`, a part of the price has not gone back
    bool operator==(const TellTicket&) const = default;
  };
  struct TellSeats {  // replaces TellTicket for a show; the allocator applies all in one append
    ShowId show;
    std::vector<TellTicket> tickets;  // the order's end for each, then the returns
    bool is_resale = false;
    bool operator==(const TellSeats&) const = default;
  };
  struct GatewayCall {  // see PaymentGateway::perform; answered by Observe
    GatewayEndpoint endpoint = GatewayEndpoint::retrieve_intent;
    Payment payment;
    Money amount;  // the order's total; the refund's amount; the total to reverse or to note
    std::string title = {};
    RefundId refund = {};        // of create_refund
    OrderId order = {};          // set by the host
    RefundPurpose purpose = {};  // of create_refund
    UserId buyer = {};           // of create_intent
    // Of create_intent. No order stores these: the scheduler looks them up.
    std::optional<std::string> buyer_address = {};
    std::string payee_address = {};
    std::string reseller_address = {};  // unless the reseller is the payee
    std::optional<ResaleOrigin> resale = {};
    bool operator==(const GatewayCall&) const = default;
  };
  struct AskClearing {  // the allocator answers with FinishClearing
    ShowId clearer;
    bool operator==(const AskClearing&) const = default;
  };
  struct CheckHolder {  // of a Handback; answered by NoteHolder
    UserId holder;
    bool operator==(const CheckHolder&) const = default;
  };
  struct TellVoucher {  // if this is lost, the voucher's own reminder reads the order
    VoucherId voucher;
    OrderId attempt;
    bool is_used = false;
    bool operator==(const TellVoucher&) const = default;
  };
  using Effect = std::variant<ChargeCard, LookUp, GiveBack, TellTicket, GatewayCall, TellSeats,
                              AskClearing, CheckHolder, TellVoucher>;
  using Decision = Decided<Event, Effect>;

  // `state` is null before the first event. Then all commands that do not make an order get
  // not_found.
  // StartPayment of a known payment: started -> accepted, no events (the caller waits for the
  // outcome); captured -> accepted; declined -> payment_declined.
  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  // expire (created: at the deadline), settle (awaiting: at the payment's start), tell_ticket
  // (ended: at the end), refund (refund due: since then), look_up (written off: at the payment's
  // start). A challenge has expire and poll instead of settle. All but `expire` and `recheck` are
  // due already when they are set: the event sets off the same effects (repeats_an_effect).
  static std::vector<Reminder> reminders(const State& state);
  // What an order that has ended tells its ticket.
  static TellTicket outcome_for_ticket(const State& state);
  static TellSeats outcome_for_seats(const State& state);          // of an order for a show
  [[nodiscard]] static const Entry* entry_in(const Event& event);  // null if it has none
};

}  // namespace usher
