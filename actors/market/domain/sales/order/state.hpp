// What an order knows. order.hpp has its invariants.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"
#include "actors/market/domain/questions.hpp"
#include "actors/market/domain/reminder_name.hpp"
#include "actors/market/domain/sales/books.hpp"
#include "actors/market/domain/sales/contact.hpp"
#include "actors/market/domain/sales/document.hpp"
#include "actors/market/domain/sales/ledger.hpp"
#include "actors/market/domain/sales/order_parts.hpp"
#include "actors/market/domain/sales/payment.hpp"
#include "actors/runtime/model/added_field.hpp"

namespace usher {

struct OrderModel {
  using Key = OrderId;

  static constexpr std::size_t payments_max = 20;  // attempts; past it: too_many_payments
  static constexpr std::size_t refunds_max = 20;   // requests per payment; then too_many_refunds
  static constexpr std::size_t tickets_max = 100;
  static constexpr std::size_t lines_max = 150;  // with extras; each further line allows a refund
  // The charge of an order that costs nothing. No gateway knows it.
  static constexpr std::string_view no_charge = "free";
  static constexpr std::string_view counter_charge = "box_office";  // likewise
  static constexpr std::string_view basket_charge = "basket";       // likewise
  static constexpr std::uint64_t contact_changes_max = 20;
  static constexpr std::uint64_t answer_changes_max = 20;
  // How long a charge that the gateway could not find is still looked for.
  static constexpr DurationMs recheck_ms_max = DurationMs{90} * 24 * 3'600'000;

  // What the buyer of a payment that the operator wrote off is told.
  static constexpr std::string_view written_off_reason = "The payment did not go through.";
  static constexpr std::string_view basket_unpaid_reason = "The basket was not paid.";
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
  enum class PaymentStatus : std::uint8_t {
    started = 1,
    declined = 2,
    captured = 3,
    refund_due = 4,
    refunded = 5,
    refund_refused = 6,  // waits for the operator
    written_off = 7,     // as good as declined, and still looked at
    unapplied = 8,       // staff have recorded it, and it could not pay the order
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
    AddedField<Books> books = {};
    AddedField<std::vector<Posting>> balances = {};  // the sum of its entries, once it has one
    bool operator==(const Payment&) const = default;
    // Also recognises sandbox charges that have no recorded terms.
    [[nodiscard]] PaymentMode mode() const;
    [[nodiscard]] bool is_test() const;  // no real money moved
    [[nodiscard]] const CounterSale* counter() const {
      return books && books->counter ? &*books->counter : nullptr;
    }
    // Null unless a basket pays instead. No gateway knows of this payment then.
    [[nodiscard]] const BasketPayment* basket() const {
      return books && books->basket ? &*books->basket : nullptr;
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
    AddedField<ToldOfChange> told = {};  // of the show's latest change
    AddedField<bool> is_lost = {};       // true or empty: see AdoptPayment
    AddedField<Contact> contact = {};
    AddedField<std::uint64_t> contact_changes = {};
    AddedField<std::vector<Document>> documents = {};  // never an empty list
    AddedField<std::vector<SentMessage>> messages = {};
    AddedField<OnlineGuest> guest = {};
    AddedField<AcceptedTerms> accepted_terms = {};
    AddedField<Answers> answers = {};
    AddedField<std::uint64_t> answer_changes = {};
    AddedField<bool> is_reminded = {};        // true or empty
    AddedField<bool> needs_new_invoice = {};  // likewise
    // With either of these, `ticket` has the order's own ID and its total, and does not exist.
    AddedField<Basket> basket = {};
    AddedField<GiftCard> gift_card = {};
    // The pool() of a standalone ticket or a resale.
    AddedField<UserId, 15, UntilUpgrade::omitted> reserved_in = {};
    bool operator==(const State&) const = default;
    [[nodiscard]] bool has_tickets() const { return !basket && !gift_card; }
    [[nodiscard]] const BasketTerms* basket_terms() const {
      return show && show->basket_terms ? &*show->basket_terms : nullptr;
    }
    [[nodiscard]] const SeasonNight* season() const {
      return basket_terms() && basket_terms()->season ? &*basket_terms()->season : nullptr;
    }
    // Null unless the seller took its money, at the box office or by bank transfer.
    [[nodiscard]] const CounterSale* counter() const {
      const Payment* paid = captured_payment();
      return paid ? paid->counter() : nullptr;
    }
    [[nodiscard]] const PayLater* pay_later() const {
      return show && show->pay_later ? &*show->pay_later : nullptr;
    }
    // Staff have placed it, as a sale or as a reservation.
    [[nodiscard]] bool is_from_box_office() const {
      if (basket_terms()) return basket_terms()->by_staff;
      if (gift_card) return gift_card->by_staff;
      return pay_later() ? pay_later()->by_staff : counter() != nullptr;
    }
    // Whether it counts in its buyer's limits on unpaid orders. A season counts as one night.
    [[nodiscard]] bool uses_allowance() const {
      return has_tickets() && !is_from_box_office() && (!season() || season()->position == 0);
    }
    [[nodiscard]] bool has_ended() const {
      return status == Status::complete || status == Status::cancelled;
    }
    [[nodiscard]] const Payment* find_payment(const PaymentId& id) const;
    [[nodiscard]] std::vector<LineItem> items() const;  // all lines, the tickets first
    [[nodiscard]] std::size_t lines() const { return show ? show->seats.size() : places(); }
    [[nodiscard]] std::size_t places() const {
      if (show) return show->tickets().size();
      return has_tickets() ? 1 : 0;
    }
    [[nodiscard]] bool is_extra(const TicketId& line) const {
      return show && usher::is_extra(line);
    }
    [[nodiscard]] std::size_t returned_tickets() const;
    [[nodiscard]] std::optional<std::size_t> position_of(const TicketId& line) const;
    [[nodiscard]] bool needs_address() const {
      return show && show->asks_for_address && (!contact || contact->address.empty());
    }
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
    [[nodiscard]] bool is_free() const { return (show || resale || basket) && total() == Money{}; }
    [[nodiscard]] bool awaits_proof() const {
      return status == Status::created && show && show->counting && show->counting->needs_proof;
    }
    // Whose allowance it uses besides its buyer's, while it is unpaid. It may be null.
    [[nodiscard]] const UserId* pool() const {
      if (!uses_allowance()) return nullptr;
      if (guest) return &guest->network;
      if (reserved_in) return &*reserved_in;
      const bool has_pool = show && show->counting && !show->counting->pool.text.empty();
      return has_pool ? &show->counting->pool : nullptr;
    }
    // Who gets the money. Null for the first sale of a standalone ticket: ask the ticket.
    [[nodiscard]] const UserId* payee() const;
    [[nodiscard]] SaleAmounts amounts() const;  // all zero unless complete
    // Payment::is_in_doubt, and under `refund` also a sale whose refund or reversal is outstanding.
    [[nodiscard]] bool is_unsettled(const Payment& payment, ReminderName kind) const;
  };
};

}  // namespace usher
