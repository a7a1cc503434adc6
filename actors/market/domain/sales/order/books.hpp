// The commands and events that keep an order's books in step with its tickets and its payee.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/sales/order/state.hpp"

namespace usher {

struct OrderBookMessages : OrderModel {
  // ---- commands
  // Gives books to the payments that have none, and posts their opening balances.
  struct OpenBooks {
    UserId payee;
    bool has_broken_chain = false;        // a resale of one of its tickets went wrong
    AddedField<TicketId> forfeited = {};  // see Books
    // True if this clearing lacks some of the order's tickets, and otherwise empty.
    AddedField<bool> needs_clearing = {};
    bool operator==(const OpenBooks&) const = default;
  };
  // The next five come only from the allocator, with the tickets and their other orders locked.
  struct NoteCover {
    Cover cover;
    bool operator==(const NoteCover&) const = default;
  };
  struct NoteStanding {
    ResaleStanding standing;
    bool operator==(const NoteStanding&) const = default;
  };
  struct UndoResale {
    TicketId ticket;
    bool operator==(const UndoResale&) const = default;
  };
  struct FollowShowEnd {
    TimeMs ends_at = 0;
    bool operator==(const FollowShowEnd&) const = default;
  };
  struct FinishClearing {  // also releases the proceeds if they are due
    bool operator==(const FinishClearing&) const = default;
  };
  // Pays the payee's debt from the payee's payable balance.
  struct Offset {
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
    Instruction instruction = Instruction::pay;
    bool operator==(const Instruct&) const = default;
  };
  // A successful intent that a restore has lost. It completes the order, or else is refunded. With
  // `lost`, it makes the order again as a cancelled one, so that the usual rules return its money.
  struct AdoptPayment {
    PaymentId payment;
    PaymentTerms terms;
    Books books;
    std::string intent;
    std::string charge;
    AddedField<LostOrder> lost = {};
    AddedField<bool> is_undone = {};  // true or empty: refunds or disputes took all of it
    // Those that are open or lost, so that the order does not try to refund what they took.
    AddedField<std::vector<Dispute>> disputes = {};
    bool operator==(const AdoptPayment&) const = default;
  };
  struct Reinstate {  // see is_paid_again()
    TicketId ticket;
    bool operator==(const Reinstate&) const = default;
  };
  struct NoteHandback {  // only from the allocator
    TicketId ticket;
    UserId holder;
    bool operator==(const NoteHandback&) const = default;
  };
  struct NoteHolder {
    UserId holder;
    bool is_closed = false;
    bool operator==(const NoteHolder&) const = default;
  };

  // ---- events
  struct BooksChanged {
    UserId buyer;
    PaymentId payment;
    Books books;
    AddedField<Entry> entry = {};
    bool operator==(const BooksChanged&) const = default;
  };
  struct PaymentAdopted {  // Paid or RefundDue follows
    UserId buyer;
    PaymentId payment;
    PaymentTerms terms;
    Books books;
    std::string intent;
    TimeMs at = 0;
    AddedField<LostOrder> lost = {};  // then it may be the order's first event
    AddedField<bool> is_undone = {};
    bool operator==(const PaymentAdopted&) const = default;
  };
};

}  // namespace usher
