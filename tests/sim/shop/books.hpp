// The judge's own books: what the simulated people did, and who is entitled to what because of it.
// Prices come from the sellers, and chargebacks from the bank. No amount comes from the shop.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/sales/ledger.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "tests/sim/shop/bank.hpp"

namespace usher::sim::shop {

enum class PayoutMode { off, held };

// The first seller's codes. One takes 20% off Adult and the hidden category Member, and one
// takes 7.00 off every public category.
inline const std::string members_code = "MEMBERS";
inline const std::string open_code = "SEVEN";
inline constexpr std::uint64_t members_code_uses = 4;

// The extras of the second seller's show. Wine is taxed only if the show is.
inline constexpr Cents wine_price = 433;
inline constexpr Cents wine_tax_percent = 25;
inline constexpr Cents donation_amount = 555;

inline constexpr Cents smallest_charge = 50;

struct ShowFacts {
  ShowId id;
  UserId seller;
  std::map<std::string, Cents> prices = {};  // by category
  TimeMs ends_at = 0;                        // the earliest end that a release may count from
  // These three are set when the request is sent.
  bool is_cancelled = false;
  bool is_released = false;
  bool is_advanced = false;
  std::map<TimeMs, std::map<std::string, Cents>> former_prices = {};  // by when they ended
  // The seat, and from the acknowledged hold until its release is asked for.
  std::vector<std::tuple<TicketId, TimeMs, TimeMs>> holds = {};
  Cents fee = 0;          // added to each ticket that is not free
  Cents tax_percent = 0;  // without it there are no invoices
  bool adds_tax = false;
  Cents return_fee = 0;
  Cents resale_fee = 0;
  bool is_festival = false;
  TimeMs early_until = 0;          // the end of the sale of its category Early
  bool are_prices_in_use = false;  // by an edit, or by the box office, which sells during a stop

  [[nodiscard]] Cents price_at(TimeMs time, const std::string& category) const {
    const auto former = former_prices.upper_bound(time);
    return (former == former_prices.end() ? prices : former->second).at(category);
  }
  // What a buyer pays who has typed `code`, which may be empty, before any tax is added.
  [[nodiscard]] Cents total_at(TimeMs time, const std::string& category,
                               const std::string& code) const;
};

struct Sale;

// One ticket, from a sale by its seller until it goes back to the seller or is voided.
struct Seat {
  TicketId ticket;
  std::vector<Sale*> chain;  // the sales that stand, the first one first
  UserId holder;
  std::vector<CodeId> codes;  // all that it has had; only the last one admits
  bool is_used = false;
  bool was_used = false;       // even if that was undone
  bool is_reserved = false;    // by the buyer of a resale, whose payment may still succeed
  bool has_come_back = false;  // in the present episode, by an undone resale or a late win
  bool is_stranded = false;    // its holder's account was closed by then
};

struct Line {
  enum class Kind { ticket, extra, donation };

  TicketId ticket;
  Cents price = 0;
  Seat* seat = nullptr;
  Cents asking_price = 0;             // whenever this line is offered for resale
  bool is_offered_by_payout = false;  // by the latest offer
  Sale* resale = nullptr;
  bool was_resold = false;    // even if that was undone
  bool is_refunded = false;   // by name
  Cents kept = 0;             // of its price, by that refund
  bool is_voided = false;     // with a reason, and without a refund
  bool has_ended = false;     // it admits nobody
  bool goes_back = false;     // to the reseller, as soon as it is neither reserved nor used
  bool is_passed_on = false;  // it has gone back, so the buyer keeps the price after an appeal
  std::set<TicketId> moved_between = {};  // all its tickets, if the box office has moved it
  Kind kind = Kind::ticket;
};

// An order that was placed. The fields from `is_paid` on change as its story goes on.
struct Sale {
  OrderId id;
  UserId buyer;
  UserId payee;
  ShowFacts* show = nullptr;
  std::vector<Line> lines = {};
  Sale* earlier = nullptr;  // of a resale
  UserId reseller = {};
  bool by_payout = false;             // of a resale; otherwise a refund pays the reseller
  PayoutMode mode = PayoutMode::off;  // of the shop, when it was placed and paid
  std::string code = {};
  bool is_at_counter = false;
  bool was_guests = false;    // until it joined the account of `buyer`
  bool was_reserved = false;  // to be paid later
  // Money that arrived and did not pay it. It has gone back, or become a part of the sale.
  std::map<PaymentId, Cents> receipts = {};

  bool is_paid = false;
  TimeMs paid_at = 0;                     // when the buyer was told
  std::optional<PaymentId> payment = {};  // none if it is free
  Cents refunded_amounts = 0;             // that name no ticket
  Cents paid_by_hand = 0;                 // by the operator, outside the gateway
  bool is_lost = false;                   // by a restore, and then not paid
  bool was_all_returned = false;          // by dashboard refunds, of which some have failed
  bool is_released = false;
  bool is_advanced = false;
  Cents frozen = 0;  // by a dispute that the shop has known of since `frozen_at`
  TimeMs frozen_at = 0;
  TimeMs appeal_won_at = 0;
  // Only in a first sale: itself and all resales of its tickets.
  std::vector<Sale*> family = {};
  bool is_busy = false;  // an episode is being played with them

  [[nodiscard]] Cents total() const;
  [[nodiscard]] Cents tax_percent_of(const Line& line) const;
  [[nodiscard]] Sale& first() { return earlier ? earlier->first() : *this; }
  // A reseller's refund may come out of a payout, which this sale then replaces.
  [[nodiscard]] bool pays_out() const {
    return mode == PayoutMode::held || by_payout || (earlier != nullptr && earlier->pays_out());
  }
  [[nodiscard]] Cents commission(Cents gone_back) const;
  [[nodiscard]] Cents paid_back_at_counter() const;
  [[nodiscard]] Line& line_of(const TicketId& ticket);
  [[nodiscard]] bool is_cancelled() const { return show && show->is_cancelled; }
};

// How the total of a sale is divided in the end.
struct Entitlements {
  Cents buyer = 0;  // goes back, by refunds and chargebacks
  Cents payee = 0;
  Cents commission = 0;
};

// What the ledger's totals and the operator's lists must show.
struct ExpectedMoney {
  Balances shop;  // without the accounts of payees
  std::set<OrderId> debts;
  std::set<OrderId> disputed;
};

// What the bank has done with one charge.
struct Returned {
  Cents refunded = 0;   // by the shop, and arrived
  Cents dashboard = 0;  // refunded at the gateway
  Cents lost = 0;
  Cents open = 0;
  [[nodiscard]] Cents unasked() const { return dashboard + lost; }
};
[[nodiscard]] Returned returned_of(const Bank::Entry& charge);

class JudgesBooks {
 public:
  using MailKey = std::tuple<MailKind, UserId, std::string>;  // with MailRequest::about
  static constexpr Cents fee_basis_points = 500;

  JudgesBooks(const Bank& bank, PayoutMode payouts, bool with_card_fees)
      : mode(payouts), has_card_fees(with_card_fees), bank_(bank) {}

  // ---- facts (holdings.cpp)
  void complete(Sale& sale, std::optional<PaymentId> payment);
  void refund_tickets(Sale& sale, const std::vector<TicketId>& tickets);  // none named: all
  void void_tickets(Sale& sale, const std::vector<TicketId>& tickets);
  void follow_money(Sale& sale);  // after a refund by amount, or news from the bank
  void undo_unpaid_resales(Seat& seat);
  [[nodiscard]] static bool admits(const Seat& seat);
  [[nodiscard]] bool is_all_returned(const Sale& sale) const;

  // ---- money (entitlements.cpp)
  [[nodiscard]] Entitlements entitlements(const Sale& sale) const;
  [[nodiscard]] Returned returned(const Sale& sale) const;
  [[nodiscard]] Cents owed_to_buyer(const Sale& sale) const;
  [[nodiscard]] Cents commission(Cents total, Cents gone_back) const;  // in the present mode
  // What the seller keeps at least of a resale that is paid by a refund.
  [[nodiscard]] Cents card_cost(Cents price) const;
  [[nodiscard]] Cents frozen(const Sale& sale) const;
  [[nodiscard]] Cents staying(const Sale& sale) const;  // with the payee and the shop
  [[nodiscard]] Cents cover(const Sale& sale, const Line& line) const;

  PayoutMode mode;  // at present
  const bool has_card_fees;
  std::deque<ShowFacts> shows;
  std::map<OrderId, Sale> sales;
  std::deque<Seat> seats;
  std::map<MailKey, int> mails;           // that must be sent
  std::set<RefundId> operator_refunds;    // the shop may advance these
  std::set<RefundId> new_seller_refunds;  // and never these, whatever was said of earlier debts

 private:
  void follow_late_win(Sale& sale, Line& line);
  static void end(Sale& sale, Line& line);
  [[nodiscard]] Cents due_to_buyer(const Sale& sale) const;

  const Bank& bank_;
};

}  // namespace usher::sim::shop
