// Double-entry bookkeeping. Every event that moves money or changes a debt carries an Entry whose
// postings add up to zero. Debits are positive and credits negative. docs/reference/ledger.md has
// examples.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "actors/market/domain/sales/payment.hpp"

namespace usher {

// Persisted: never renumber. The buyer, the payee and the payment mode come from the entry.
enum class LedgerAccount : std::uint8_t {
  // The shop's balance at the gateway, by what changed it.
  charges = 1,
  refunds = 2,
  disputes = 3,
  transfers = 4,
  gateway_fees = 5,
  // The other accounts.
  other_refunds = 6,  // the operator paid them from other funds
  disputed = 7,       // withdrawn for a dispute that is still open
  owed = 8,           // to the buyer
  held = 9,           // for the payee, until it is released
  payable = 10,       // to the payee now
  receivable = 11,    // from the payee, who was given more than the sale has left
  takings = 12,       // of a seller in a shop that makes no payouts
  commission = 13,
  cover = 14,  // passes a resale's proceeds to the earlier sale; zero over all orders
  gateway_costs = 15,
  // The seller's own money, at the box office. Without baskets and gift cards, these four add up to
  // zero.
  counter_sales = 16,
  counter_refunds = 17,
  counter_owed = 18,  // to buyers, by the seller
  counter_takings = 19,
  // These three pairs are only in a venue's books, which add them to the accounts above.
  sales_tax = 20,
  tax_in_sales = 21,
  open_invoices = 22,
  unpaid_sales = 23,
  bank = 24,
  bank_payouts = 25,  // from the shop's balance at the gateway
  // Value on its way between a basket and its parts. Each is zero over all orders.
  basket_payments = 26,
  basket_refunds = 27,
  gift_cards = 28,  // what the seller owes their holders
  // Changes of the balance at the gateway that are no part of a sale, and their counterparts.
  foreign_money = 29,  // of other services that share the gateway's account
  other_services = 30,
  other_changes = 31,  // of a category that Usher does not understand
  unclassified = 32,
};
constexpr LedgerAccount last_of(LedgerAccount) { return LedgerAccount::unclassified; }
[[nodiscard]] std::string_view name_of(LedgerAccount account);
[[nodiscard]] constexpr bool is_at_gateway(LedgerAccount account) {
  return account <= LedgerAccount::gateway_fees;
}
[[nodiscard]] constexpr bool is_only_for_venue(LedgerAccount account) {
  return account >= LedgerAccount::sales_tax && account <= LedgerAccount::bank_payouts;
}

struct Posting {
  LedgerAccount account = LedgerAccount::charges;
  Money amount;
  bool operator==(const Posting&) const = default;
};

// The sum of postings, by account.
class Balances {
 public:
  Balances() = default;
  explicit Balances(std::span<const Posting> postings) { add(postings); }

  [[nodiscard]] std::int64_t operator[](LedgerAccount account) const;
  // Sums stop at an eighth of the range, which only the sandbox's largest prices can reach.
  void add(LedgerAccount account, std::int64_t amount);
  void add(std::span<const Posting> postings, std::int64_t sign = 1);
  [[nodiscard]] std::vector<Posting> postings() const;  // of the accounts that are not zero
  [[nodiscard]] std::int64_t at_gateway() const;
  [[nodiscard]] SaleAmounts sale_amounts() const;  // of the money that the shop handles
  [[nodiscard]] SaleAmounts amounts_with_counter() const;
  bool operator==(const Balances&) const = default;

 private:
  std::array<std::int64_t, static_cast<std::size_t>(last_of(LedgerAccount{}))> sums_{};
};

[[nodiscard]] bool is_balanced(std::span<const Posting> postings);

// What an entry of an order is about.
struct EntrySource {
  PaymentId payment;
  TicketId ticket;  // the order's first; all zero for a basket or a gift card
  bool is_for_show = false;
  bool is_sale = true;     // otherwise the money came too late and bought nothing
  bool is_resale = false;  // whose proceeds are the reseller's
  bool is_first = false;   // of its payment
  TimeMs paid_at = 0;
  std::int64_t tickets = 0;  // the change in the number of tickets that stay sold
  bool operator==(const EntrySource&) const = default;

  [[nodiscard]] bool has_tickets() const { return ticket != TicketId{}; }
};

struct Entry {
  TimeMs at = 0;
  PaymentMode mode = PaymentMode::live;  // each mode has its own books; never `unrecorded`
  UserId payee = {};                     // empty with a source: the seller of its ticket
  std::optional<EntrySource> source = {};
  std::vector<Posting> postings = {};
  bool operator==(const Entry&) const = default;
};

[[nodiscard]] constexpr PaymentMode books_of(PaymentMode mode) {
  return mode == PaymentMode::unrecorded ? PaymentMode::live : mode;
}

// Divides `amount` in proportion to `weights`. The parts add up to it, unless all weights are zero.
[[nodiscard]] std::vector<Money> spread(Money amount, std::span<const Money> weights);
// amount * part / whole, rounded down, without overflow.
[[nodiscard]] std::int64_t share_of(std::int64_t amount, std::int64_t part, std::int64_t whole);

// How long to wait after so many refusals of a refund, a transfer or a reversal.
[[nodiscard]] DurationMs delay_after_refusals(std::uint64_t refusals);

}  // namespace usher
