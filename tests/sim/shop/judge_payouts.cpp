// A payee never has more than may have been released, less what the shop has refunded. So nothing
// is paid early, and the shop advances nothing unless the operator has said so. Chargebacks are
// left out, because the bank takes them without asking.
#include <algorithm>

#include "tests/sim/shop/judge.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop {
namespace {

// An id starts with the second in which it was drawn, and has the microseconds after its slot.
TimeMs drawn_at(const PayoutId& id) {
  const auto bytes = id.by_time();
  std::int64_t bits = 0;
  for (std::size_t i = 0; i < 7; ++i) bits = bits << 8 | bytes[i];
  return (bits >> 24) * 1'000 + ((bits >> 4) & 0xfffff) / 1'000;
}

bool may_be_released(const Shop& shop, const Sale& sale, TimeMs paid_at) {
  if (sale.is_released) return true;
  if (sale.show && sale.show->is_released) return true;
  return shop.now() >= std::max(paid_at, sale.show ? sale.show->ends_at : 0) + payout_delay_ms;
}

Cents refunded_unasked_by_operator(const Shop& shop, const Sale& sale, const Bank::Entry& charge) {
  if (sale.show && sale.show->is_advanced) return 0;
  Cents sum = 0;
  for (const RefundReport& refund : charge.refunds) {
    const bool is_advanced =
        shop.books.operator_refunds.contains(refund.id) ||
        (sale.is_advanced && !shop.books.new_seller_refunds.contains(refund.id));
    if (refund.id != RefundId{} && refund.status != Refund::Status::failed && !is_advanced)
      sum += refund.amount.minor;
  }
  return sum;
}

// Disputes that the shop knew of before `known_before` hold money back too.
Cents most_for(const Shop& shop, const UserId& payee, TimeMs known_before) {
  Cents most = 0;
  for (const auto& [payment, paid_at] : shop.bank.captured_at) {
    const Bank::Entry& charge = shop.bank.ledger.at(payment);
    if (shop.theatre.purchases.contains(charge.order)) continue;
    const Sale& sale = shop.books.sales.at(charge.order);
    if (sale.payee != payee || !sale.pays_out() || !may_be_released(shop, sale, paid_at)) continue;
    const Cents refunded = refunded_unasked_by_operator(shop, sale, charge);
    Cents share = sale.total() - refunded - sale.commission(refunded);
    if (sale.payment == payment && sale.frozen_at < known_before)
      share -= std::min({share, sale.frozen, shop.books.frozen(sale)});
    most += share;
  }
  return most;
}

void expect_within(Shop& shop, const UserId& payee, TimeMs known_before, const char* check,
                   const std::string& occasion) {
  const Cents received = shop.bank.received_by(payee);
  const Cents most = most_for(shop, payee, known_before);
  shop.expect(received <= most, check,
              "payee " + payee.text + " has " + std::to_string(received) + " and may have " +
                  std::to_string(most) + " after " + occasion);
}

}  // namespace

void watch_payouts(Shop& shop) {
  shop.bank.on_refund = [&shop](const Bank::Entry& charge) {
    if (shop.theatre.purchases.contains(charge.order)) return;
    Sale& sale = shop.books.sales.at(charge.order);
    expect_within(shop, sale.payee, 0, "advances",
                  "a refund of order " + sale.id.hex() + shop.notes[sale.first().id]);
  };
  shop.bank.on_transfer = [&shop](const UserId& payee, const PayoutId& step) {
    const TimeMs decided_at = drawn_at(step);
    if (shop.theatre.has_person(payee)) return theatre::judge_transfer(shop, payee, decided_at);
    if (shop.books.mode == PayoutMode::off) shop.count("payout without Connect");
    const TimeMs known_before = shop.client.oldest_request_at(decided_at);
    expect_within(shop, payee, known_before, "payouts", "a transfer");
    for (const auto& [from, until] : shop.person(payee).blocks)
      shop.expect(from >= known_before || until <= decided_at, "blocks",
                  "the blocked payee " + payee.text + " was paid");
  };
}

}  // namespace usher::sim::shop
