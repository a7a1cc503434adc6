#include "actors/market/domain/sales/ledger.hpp"

#include <algorithm>
#include <limits>

namespace usher {

std::string_view name_of(LedgerAccount account) {
  constexpr std::array names = {"charges",
                                "refunds",
                                "disputes",
                                "transfers",
                                "gateway_fees",
                                "other_refunds",
                                "disputed",
                                "owed",
                                "held",
                                "payable",
                                "receivable",
                                "takings",
                                "commission",
                                "cover",
                                "gateway_costs",
                                "counter_sales",
                                "counter_refunds",
                                "counter_owed",
                                "counter_takings",
                                "sales_tax",
                                "tax_in_sales",
                                "open_invoices",
                                "unpaid_sales",
                                "bank",
                                "bank_payouts",
                                "basket_payments",
                                "basket_refunds",
                                "gift_cards",
                                "foreign_money",
                                "other_services",
                                "other_changes",
                                "unclassified"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(LedgerAccount{})));
  return names.at(static_cast<std::size_t>(account) - 1);
}

std::int64_t Balances::operator[](LedgerAccount account) const {
  return sums_.at(static_cast<std::size_t>(account) - 1);
}

void Balances::add(LedgerAccount account, std::int64_t amount) {
  constexpr std::int64_t most = std::numeric_limits<std::int64_t>::max() / 8;
  std::int64_t& sum = sums_.at(static_cast<std::size_t>(account) - 1);
  sum = std::clamp(sum + std::clamp(amount, -2 * most, 2 * most), -most, most);
}

void Balances::add(std::span<const Posting> postings, std::int64_t sign) {
  for (const Posting& posting : postings) add(posting.account, sign * posting.amount.minor);
}

std::vector<Posting> Balances::postings() const {
  std::vector<Posting> found;
  for (std::size_t i = 0; i < sums_.size(); ++i)
    if (sums_[i] != 0) found.push_back({static_cast<LedgerAccount>(i + 1), Money{sums_[i]}});
  return found;
}

std::int64_t Balances::at_gateway() const {
  std::int64_t sum = 0;
  for (const Posting& posting : postings())
    if (is_at_gateway(posting.account)) sum += posting.amount.minor;
  return sum;
}

SaleAmounts Balances::sale_amounts() const {
  using enum LedgerAccount;
  const Balances& of = *this;
  return {.gross = {of[charges] + of[basket_payments]},
          .refunded = {-of[refunds] - of[other_refunds] - of[basket_refunds]},
          .charged_back = {-of[disputes] - of[disputed]},
          .owed = {-of[owed]},
          .fee = {-of[commission]},
          .net = {-of[takings] - of[held] - of[payable] - of[receivable] - of[transfers]}};
}

SaleAmounts Balances::amounts_with_counter() const {
  using enum LedgerAccount;
  const Balances& of = *this;
  SaleAmounts all = sale_amounts();
  all.gross.minor += of[counter_sales];
  all.refunded.minor -= of[counter_refunds];
  all.owed.minor -= of[counter_owed];
  all.net.minor -= of[counter_takings];
  return all;
}

bool is_balanced(std::span<const Posting> postings) {
  __int128_t sum = 0;
  for (const Posting& posting : postings) sum += posting.amount.minor;
  return sum == 0;
}

std::int64_t share_of(std::int64_t amount, std::int64_t part, std::int64_t whole) {
  return whole <= 0 ? 0 : static_cast<std::int64_t>(__int128_t{amount} * part / whole);
}

std::vector<Money> spread(Money amount, std::span<const Money> weights) {
  std::int64_t whole = 0;
  for (const Money weight : weights) whole += weight.minor;
  std::vector<Money> parts;
  parts.reserve(weights.size());
  std::int64_t passed = 0;
  std::int64_t given = 0;
  for (const Money weight : weights) {
    passed += weight.minor;
    const std::int64_t so_far = share_of(amount.minor, passed, whole);
    parts.push_back({so_far - given});
    given = so_far;
  }
  return parts;
}

DurationMs delay_after_refusals(std::uint64_t refusals) {
  constexpr DurationMs first_ms = 1'000;
  constexpr DurationMs most_ms = 3'600'000;
  if (refusals == 0) return 0;
  return std::min(first_ms << (2 * std::min<std::uint64_t>(refusals - 1, 8)), most_ms);
}

Money platform_fee(Money total, std::int64_t basis_points, std::int64_t step) {
  const std::int64_t fee = share_of(total.minor, basis_points, 10'000);
  return {fee - fee % step};
}

}  // namespace usher
