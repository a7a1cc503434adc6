// The commands and events of an order that move no money: its buyer, seats, answers and documents.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/sales/order/state.hpp"

namespace usher {

struct OrderRecordMessages : OrderModel {
  // ---- commands
  // Each holder of the order's tickets is told once of each change of the show since the order.
  struct TellOfChange {
    TimeMs changed_at = 0;
    UserId holder;
    bool operator==(const TellOfChange&) const = default;
  };
  struct MoveSeats {  // only from the allocator, which has checked why_not_moved()
    std::vector<SeatMove> moves;
    bool operator==(const MoveSeats&) const = default;
  };
  struct SendMessage {  // likewise
    SentMessage message;
    bool operator==(const SendMessage&) const = default;
  };
  struct SetContact {  // an empty one erases all earlier ones; the caller has checked who asks
    Contact contact;
    AddedField<bool> may_reissue = {};  // true or empty: all nodes read NewInvoiceRequested
    bool operator==(const SetContact&) const = default;
  };
  struct NoteDocument {  // ignored unless it is the order's next one
    Document document;
    AddedField<bool> may_reissue = {};  // as in SetContact
    bool operator==(const NoteDocument&) const = default;
  };
  struct SetGuest {  // only from the allocator, as it places the order
    OnlineGuest guest;
    bool operator==(const SetGuest&) const = default;
  };
  struct Assign {  // only from the allocator, which changes the tickets' holder too
    UserId buyer;
    bool operator==(const Assign&) const = default;
  };
  struct AcceptTerms {  // the terms of a complete order do not change
    UserId by;
    ShopFileId terms;
    bool operator==(const AcceptTerms&) const = default;
  };
  struct SetAnswers {  // replaces all; the caller has checked who asks, and what
    Answers answers;
    bool operator==(const SetAnswers&) const = default;
  };

  // ---- events
  struct ShowChanged {
    UserId buyer;
    TimeMs changed_at = 0;
    UserId holder;  // who is told
    bool operator==(const ShowChanged&) const = default;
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
    AddedField<bool> is_unpaid = {};  // true or empty: the order was not paid at that time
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
  struct AnswersSet {  // ContactErased erases it too
    static constexpr bool is_erasable = true;
    UserId buyer;
    Answers answers;
    bool operator==(const AnswersSet&) const = default;
  };
  struct NewInvoiceRequested {  // the buyer's address is no longer that on the invoice
    UserId buyer;
    bool operator==(const NewInvoiceRequested&) const = default;
  };
};

}  // namespace usher
