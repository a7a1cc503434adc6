// Who is entitled to what, by the rules in docs/reference/ledger.md.
#include <algorithm>

#include "tests/sim/shop/books.hpp"

namespace usher::sim::shop {
namespace {

// Without Connect the settings allow no commission, even for a sale that is paid out.
Cents commission_in(PayoutMode mode, Cents total, Cents gone_back) {
  if (mode == PayoutMode::off || total == 0) return 0;
  const Cents fee = total * JudgesBooks::fee_basis_points / 10'000;
  return fee - fee * gone_back / total;
}

}  // namespace

Returned returned_of(const Bank::Entry& charge) {
  Returned sums;
  for (const RefundReport& refund : charge.refunds)
    if (refund.status == Refund::Status::succeeded)
      (refund.id == RefundId{} ? sums.dashboard : sums.refunded) += refund.amount.minor;
  for (const Dispute& dispute : charge.disputes) {
    if (dispute.status == Dispute::Status::lost) sums.lost += dispute.amount.minor;
    if (dispute.status == Dispute::Status::open) sums.open += dispute.amount.minor;
  }
  return sums;
}

Cents Sale::total() const {
  Cents sum = 0;
  for (const Line& line : lines) sum += line.price;
  return sum;
}

Cents Sale::tax_percent_of(const Line& line) const {
  if (!show || show->tax_percent == 0 || line.kind == Line::Kind::donation) return 0;
  return line.kind == Line::Kind::extra ? wine_tax_percent : show->tax_percent;
}

Cents Sale::commission(Cents gone_back) const { return commission_in(mode, total(), gone_back); }

Cents Sale::paid_back_at_counter() const {
  Cents sum = 0;
  for (const Line& line : lines) sum += is_at_counter && line.is_refunded ? line.price : 0;
  return sum;
}

Cents ShowFacts::total_at(TimeMs time, const std::string& category, const std::string& code) const {
  if (category == "Wine" || category == "Fund")
    return category == "Wine" ? wine_price : donation_amount;
  Cents price = price_at(time, category);
  if (code == members_code && (category == "Adult" || category == "Member"))
    price -= (price * 20 + 50) / 100;
  if (code == open_code && category != "Member") price -= 700;
  if (price <= 0) return 0;
  return price + fee;
}

Returned JudgesBooks::returned(const Sale& sale) const {
  return sale.payment ? returned_of(bank_.ledger.at(*sale.payment)) : Returned{};
}

Cents JudgesBooks::commission(Cents total, Cents gone_back) const {
  return commission_in(mode, total, gone_back);
}

// 4.5%, rounded up, and the smallest charge.
Cents JudgesBooks::card_cost(Cents price) const {
  return has_card_fees ? std::min(price, (price * 45 + 999) / 1'000 + smallest_charge) : 0;
}

// Nobody gets back more than they paid.
Cents JudgesBooks::due_to_buyer(const Sale& sale) const {
  if (sale.is_cancelled() || sale.is_lost) return sale.total();
  if (sale.was_all_returned) {  // the prices are owed, but not what a refund by name has kept
    Cents kept = 0;
    for (const Line& line : sale.lines) kept += line.kept;
    return sale.total() -
           std::max<Cents>(0, kept - returned(sale).unasked() - sale.refunded_amounts);
  }
  Cents due = sale.refunded_amounts + returned(sale).unasked();
  for (const Line& line : sale.lines) {
    Cents proceeds = 0;
    if (line.resale && !line.resale->by_payout) {
      const Cents price = line.resale->total();
      const Cents fee = std::max(card_cost(price), sale.show ? sale.show->resale_fee : 0);
      proceeds = std::max<Cents>(0, price - fee);
    }
    // A restore can complete the resale of a ticket that was then refunded in part.
    due += line.is_refunded || line.is_passed_on
               ? std::max(line.price - line.kept, std::min(proceeds, line.price))
               : proceeds;
  }
  return std::min(due, sale.total());
}

Cents JudgesBooks::owed_to_buyer(const Sale& sale) const {
  const Returned gone = returned(sale);
  return due_to_buyer(sale) - gone.unasked() - gone.refunded - sale.paid_by_hand -
         sale.paid_back_at_counter();
}

// The proceeds of a line's resale make good its part of the sale's chargebacks. That part is in
// proportion to the prices of the lines that are not refunded by name.
Cents JudgesBooks::cover(const Sale& sale, const Line& line) const {
  if (!line.resale || !line.resale->by_payout || sale.is_cancelled()) return 0;
  Cents before = 0;
  Cents all = 0;
  for (const Line& each : sale.lines) {
    if (&each == &line) before = all;
    if (!each.is_refunded) all += each.price;
  }
  if (all == 0) return 0;
  const Cents loss = std::min(returned(sale).unasked(), all);
  const Cents part = loss * (before + line.price) / all - loss * before / all;
  const Cents total = line.resale->total();
  const Cents stays = staying(*line.resale);
  return std::min(part, stays - line.resale->commission(total - stays));
}

Cents JudgesBooks::staying(const Sale& sale) const {
  Cents sum = sale.total() - due_to_buyer(sale);
  for (const Line& line : sale.lines) sum += cover(sale, line);
  return sum;
}

Entitlements JudgesBooks::entitlements(const Sale& sale) const {
  if (!sale.is_paid) return {};
  const Cents stays = staying(sale);
  const Cents fee = sale.is_at_counter ? 0 : sale.commission(sale.total() - stays);
  Cents withheld = 0;
  if (sale.earlier)
    if (const Line& line = sale.earlier->line_of(sale.lines.front().ticket); line.resale == &sale)
      withheld = cover(*sale.earlier, line);
  return {due_to_buyer(sale), stays - fee - withheld, fee};
}

// A disputed amount waits, and so do the proceeds of every later sale that may have to cover it.
Cents JudgesBooks::frozen(const Sale& sale) const {
  for (const Sale* later = &sale; later->by_payout; later = later->earlier) {
    if (later->earlier->line_of(sale.lines.front().ticket).resale != later) break;
    if (returned(*later->earlier).open > 0) return sale.total();
  }
  return returned(sale).open;
}

}  // namespace usher::sim::shop
