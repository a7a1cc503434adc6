// What an order records about shows and resales.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "actors/market/domain/extras.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/pricing.hpp"
#include "actors/market/domain/sales/bank_account.hpp"
#include "actors/market/domain/sales/basket.hpp"
#include "actors/market/domain/sales/payment.hpp"
#include "base/phrase.hpp"

namespace usher {

// One line of an order for a show: a ticket, or one unit of an extra.
struct OrderedSeat {
  TicketId ticket;
  Money price;  // what the buyer pays
  std::string category = {};
  std::string section = {};  // the labels are empty for general admission
  std::string row = {};
  std::string number = {};
  std::uint64_t capacity = 0;         // of its quota when it was ordered, for `verify`
  AddedField<PriceParts> parts = {};  // unless all are zero
  AddedField<ExtraTerms> extra = {};
  bool operator==(const OrderedSeat&) const = default;
};

// "Stalls, row A, seat 7", or the category for general admission.
[[nodiscard]] std::string seat_text(const OrderedSeat& seat);
// The same for a message.
[[nodiscard]] Phrase seat_phrase(const OrderedSeat& seat);

// The code that an order was placed with.
struct UsedCode {
  VoucherId voucher;
  std::string text;
  std::optional<OrderId> attempt;  // its reservation, if the voucher counts its uses
  bool operator==(const UsedCode&) const = default;
};

// How an order counts towards the limits (docs/reference/allowances.md).
struct OrderCounting {
  UserId pool = {};          // of an account's order; a guest's is OnlineGuest::network
  UserId visitor = {};       // a keyed hash of the guest's session, which a payment makes trusted
  bool needs_proof = false;  // it is free, and is not completed until the address is proved
  bool operator==(const OrderCounting&) const = default;
};

// The order has a long deadline, and can be paid by card, at the box office or by bank transfer.
struct PayLater {
  bool by_staff = false;
  bool wants_invoice = false;            // before it is paid
  PaymentMode mode = PaymentMode::live;  // of the shop when it was placed
  std::optional<BankAccount> bank = {};  // the seller's at that time
  bool operator==(const PayLater&) const = default;
};

struct OrderedShow {
  ShowId id;
  UserId seller;
  std::vector<OrderedSeat> seats = {};  // the tickets, and then the extras
  std::uint64_t limit_per_buyer = 0;    // when it was ordered, for `verify`; 0: none
  bool is_offer = false;                // placed for a buyer on the waiting list
  AddedField<std::uint64_t> tax_rate = {};
  AddedField<UsedCode> code = {};
  AddedField<OrderCounting> counting = {};
  AddedField<PayLater> pay_later = {};
  AddedField<bool> asks_for_address = {};  // true or empty: its invoice should name the buyer
  AddedField<BasketTerms> basket_terms = {};
  bool operator==(const OrderedShow&) const = default;

  [[nodiscard]] std::span<const OrderedSeat> tickets() const;
  [[nodiscard]] std::span<const OrderedSeat> extras() const {
    return std::span{seats}.subspan(tickets().size());
  }
  // nullopt for a donation, and if the show has no tax.
  [[nodiscard]] std::optional<std::uint64_t> tax_rate_of(const OrderedSeat& line) const {
    return line.extra ? line.extra->tax_rate : tax_rate.as_optional();
  }

  // Rounds the tax once for each rate, and spreads it over its lines. `rate` is that of tickets.
  void add_tax(std::uint64_t rate);
  // The same for prices that do not include it. Equal seats may then differ by a minor unit.
  void add_tax_on_top(std::uint64_t rate);
};

// A ticket of the order is exchanged for another seat at the same price.
struct SeatMove {
  TicketId from;
  OrderedSeat to;
  UserId holder;
  bool operator==(const SeatMove&) const = default;
};

// A holder who has been sent one of the show's messages.
struct SentMessage {
  std::uint64_t number = 0;  // from 1
  UserId holder;
  bool operator==(const SentMessage&) const = default;
};

struct AcceptedTerms {
  ShopFileId file;
  TimeMs at = 0;
  bool operator==(const AcceptedTerms&) const = default;
};

// The order buys a ticket second-hand.
struct OrderedResale {
  UserId seller;  // the original one
  UserId reseller;
  bool by_payout = false;      // otherwise the seller is paid, and the reseller is refunded
  AddedField<Money> fee = {};  // see TicketResale
  bool operator==(const OrderedResale&) const = default;
};

// What the gateway keeps about a resale, so that its parties can be told if a restore loses it.
struct ResaleOrigin {
  TicketId ticket;
  OrderId from;  // the order that had the ticket
  UserId reseller;
  bool by_payout = false;
  bool operator==(const ResaleOrigin&) const = default;
};

// What the gateway knows of an order that a restore has lost.
struct LostOrder {
  TicketId ticket;  // stands in for its tickets, and does not exist
  UserId buyer;
  std::string title;
  Money total;
  TimeMs paid_at = 0;
  Money unreturned = {};  // of the payment, when it was found
  AddedField<ResaleOrigin> resale = {};
  bool operator==(const LostOrder&) const = default;
};

// One of the order's tickets was sold on.
struct TicketResale {
  TicketId ticket;
  OrderId to;
  Money price;
  bool by_payout = false;
  TimeMs at = 0;
  AddedField<bool> is_undone = {};  // true or empty: the ticket has come back
  AddedField<Money> fee = {};       // the seller keeps it from the reseller's refund
  bool operator==(const TicketResale&) const = default;

  // What goes back to a buyer who paid so much for the ticket.
  [[nodiscard]] Money refund_of(Money paid) const;
};

}  // namespace usher
