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
//       succeeded or is cancelled (order_intents.cpp). During a challenge the buyer may cancel,
//       or leave it for another way to pay.
//   O7  A ticket is refunded at most once, and is taken back when the gateway accepts the refund
//       (order_refunds.cpp). The order stays complete.
//   O8  Once its show is cancelled, an order is cancelled or refunded as soon as O2 allows.
//   O9  The postings of a payment with books add up to its position (position.hpp), and what it
//       owes the buyer is tried until it is paid (order_books.cpp).
//   O10 Money that staff record either pays the whole order or is owed (order_pay_later.cpp).
//   O11 A basket is paid only after all its parts are prepared, and its end is the only decision. A
//       prepared part changes only by that decision (order_baskets.cpp).
//   O12 An order gives and refunds at most what it was paid. What goes back to a source is a total,
//       which is repeated until the source has confirmed it.
// The order is born by its ticket: Ticket::Reserved and Placed are one atomic append.
// An order for a show is placed by the allocator, in one append with the holds of all its tickets.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/sales/order/baskets.hpp"
#include "actors/market/domain/sales/order/books.hpp"
#include "actors/market/domain/sales/order/pay_later.hpp"
#include "actors/market/domain/sales/order/records.hpp"
#include "actors/market/domain/sales/order/sale.hpp"
#include "actors/runtime/model/decision.hpp"

namespace usher {

struct Order : OrderSaleMessages,
               OrderBookMessages,
               OrderRecordMessages,
               OrderPayLaterMessages,
               OrderBasketMessages {
  using Command =
      std::variant<StartPayment, SettlePayment, SettleRefund, SettleByOperator, Cancel, Remind,
                   LetGo, Observe, RequestRefund, ChargeNotFound, Place, NoteResale, CallOff,
                   EndHold, LimitDeadline, TellOfChange, OpenBooks, NoteCover, NoteStanding,
                   UndoResale, FollowShowEnd, FinishClearing, Offset, Instruct, AdoptPayment,
                   Reinstate, NoteHandback, NoteHolder, MoveSeats, SendMessage, SetContact,
                   NoteDocument, SetGuest, Assign, AcceptTerms, RecordReceipt, RecordPayback,
                   MoveDeadline, SetAnswers, LeaveChallenge, Open, Contribute, Conclude, NoteReturn,
                   ConfirmReturn, DropNight>;

  // Each event names the buyer, so that the feed can be filtered by one record.
  using Event =
      std::variant<Placed, PaymentStarted, PaymentDeclined, Paid, Cancelled, RefundDue, Refunded,
                   RefundRefused, OperatorSettled, IntentChanged, RefundChanged, DisputeChanged,
                   TransferReversed, TicketReturned, RecheckScheduled, TicketResold, CalledOff,
                   DeadlineMoved, ShowChanged, BooksChanged, PaymentAdopted, SeatsMoved,
                   MessageSent, ContactSet, ContactErased, DocumentIssued, GuestSet, Assigned,
                   TermsAccepted, ReceiptUnapplied, BuyerReminded, AnswersSet, NewInvoiceRequested>;

  // ---- effects: set off when the event that calls for them is durable, before anybody is
  // answered; and again by the reminder of that event, until a later one records what came of it.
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
  struct TellParts {  // how their basket has ended; if this is lost, their reminders ask
    bool operator==(const TellParts&) const = default;
  };
  struct FollowBaskets {  // for awaited_baskets() and unconfirmed_returns()
    bool operator==(const FollowBaskets&) const = default;
  };
  struct DropSeason {  // if this is lost, the nights expire
    std::vector<OrderId> nights;
    bool operator==(const DropSeason&) const = default;
  };
  using Effect = std::variant<TellTicket, GatewayCall, TellSeats, AskClearing, CheckHolder,
                              TellVoucher, TellParts, FollowBaskets, DropSeason>;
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
