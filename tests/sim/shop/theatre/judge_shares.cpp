// The theatre's money, to the cent. The audit of the whole shop adds it to that of the others.
#include <algorithm>

#include "actors/market/domain/sales/position.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop::theatre {
namespace {

void compare(Finding& difference, const char* check, const Purchase& purchase,
             const std::string& what, Cents found, Cents right) {
  if (found != right && difference.check.empty())
    difference = {check, what + " of order " + purchase.id.hex() + " is " + std::to_string(found) +
                             " instead of " + std::to_string(right) + purchase.patron->story};
}

Cents paid_from_till(const Theatre& theatre, const Purchase& purchase) {
  return theatre.pays_back_all ? theatre.shares(purchase).back : purchase.paid_from_till;
}

// A charge that bought nothing is owed in full.
void add_charge(const Theatre& theatre, const Purchase& purchase, const Bank::Entry& charge,
                ExpectedMoney& expected) {
  using enum LedgerAccount;
  const Returned gone = returned_of(charge);
  const bool is_sale = purchase.charge == charge.payment;
  const Cents back =
      is_sale ? theatre.shares(purchase).back : charge.intent.amount.minor - gone.lost;
  expected.shop.add(charges, charge.intent.amount.minor);
  expected.shop.add(refunds, -gone.refunded);
  expected.shop.add(disputes, -gone.lost - gone.open);
  expected.shop.add(disputed, gone.open);
  expected.shop.add(owed, gone.refunded - back);
  const bool is_unexplained =
      is_sale && purchase.kind == Purchase::Kind::basket && back > theatre.promised(purchase);
  if (back != gone.refunded || is_unexplained) expected.debts.insert(purchase.id);
  if (gone.open != 0) expected.disputed.insert(purchase.id);
}

// The seller's own refunds must be covered. The shop advances those of the operator.
Cents most_for(const Shop& shop, const Purchase& order) {
  const bool has_ended = shop.now() >= shop.theatre.ends_at + payout_delay_ms;
  if (!order.night || !order.is_paid() || order.has_counter_money() ||
      !(order.is_released || has_ended))
    return 0;
  Cents refunded = 0;
  for (const Place& place : order.places) refunded += place.is_refunded_by_seller ? place.price : 0;
  return order.total - refunded - shop.books.commission(order.total, refunded);
}

}  // namespace

// The clearing accounts stay at zero.
ExpectedMoney expected_money(const Shop& shop) {
  using enum LedgerAccount;
  const Theatre& theatre = shop.theatre;
  ExpectedMoney expected;
  for (const auto& [payment, at] : shop.bank.captured_at) {
    const Bank::Entry& charge = shop.bank.ledger.at(payment);
    if (const auto known = theatre.purchases.find(charge.order); known != theatre.purchases.end())
      add_charge(theatre, known->second, charge, expected);
  }
  for (const auto& [id, purchase] : theatre.purchases) {
    if (!purchase.is_paid()) continue;
    const Shares shares = theatre.shares(purchase);
    expected.shop.add(commission, -shares.commission);
    expected.shop.add(gift_cards, -shares.on_card);
    if (purchase.has_counter_money()) expected.shop.add(counter_takings, -shares.kept);
    if (!purchase.is_at_counter) continue;
    expected.shop.add(counter_sales, purchase.total);
    expected.shop.add(counter_refunds, -paid_from_till(theatre, purchase));
    expected.shop.add(counter_owed, paid_from_till(theatre, purchase) - shares.back);
  }
  return expected;
}

void compare_balances(Shop& shop, const OrderRow& row, Finding& difference) {
  using enum LedgerAccount;
  const auto known = shop.theatre.purchases.find(row.id);
  const Order::Payment* payment = row.state.captured_payment();
  if (known == shop.theatre.purchases.end() || !payment) return;
  const Purchase& purchase = known->second;
  const Shares shares = shop.theatre.shares(purchase);
  const Balances posted = balances_of(row.state, *payment);
  const Cents sent_on = purchase.paying_basket() ? accepted_refunds(*payment).minor : 0;
  compare(difference, "sources", purchase, "what goes back",
          sent_on - posted[refunds] - posted[owed] - posted[counter_refunds] - posted[counter_owed],
          shares.back);
  compare(difference, "sources", purchase, "the balance", -posted[gift_cards], shares.on_card);
  compare(difference, "ledger", purchase, "the commission", -posted[commission], shares.commission);
  if (purchase.kind == Purchase::Kind::gift_card && !shop.restored)
    compare(difference, "gift cards", purchase, "the overdraft",
            std::max<Cents>(0, -shop.theatre.balance(purchase)), 0);
}

// A payee who has less than nothing stays in debt.
Cents compare_charges_and_payees(Shop& shop, Finding& difference) {
  const Theatre& theatre = shop.theatre;
  Cents shops = 0;
  for (const auto& [id, purchase] : theatre.purchases) {
    const Cents gone = theatre.shares(purchase).back + theatre.returned(purchase).lost;
    const Cents paid = purchase.charge ? purchase.total - gone : 0;
    compare(difference, "parties", purchase, "the payment", shop.bank.paid_with_card(id), paid);
    shops += paid;
  }
  for (const auto& [payee, share] : theatre.shares_of_payees()) {
    const Cents right = shop.books.mode == PayoutMode::off ? 0 : std::max<Cents>(0, share);
    const Cents received = shop.bank.received_by(payee);
    if (received != right && difference.check.empty())
      difference = {"parties", "the theatre's payee " + payee.text + " has " +
                                   std::to_string(received) + " instead of " +
                                   std::to_string(right)};
    shops -= right;
  }
  return shops;
}

void expect_within_released(Shop& shop, const UserId& payee, const std::string& check) {
  if (shop.books.mode != PayoutMode::held || shop.restored) return;
  Cents most = 0;
  for (const auto& [id, order] : shop.theatre.purchases)
    if (order.payee == payee) most += most_for(shop, order);
  const Cents received = shop.bank.received_by(payee);
  shop.expect(received <= most, check,
              "the theatre's payee " + payee.text + " has " + std::to_string(received) +
                  " and may have " + std::to_string(most));
}

// Once the nights have ended, the books are complete. An open dispute of a basket holds back its
// amount, although the money belongs to the basket's orders.
void judge_transfer(Shop& shop, const UserId& payee, TimeMs decided_at) {
  const Theatre& theatre = shop.theatre;
  expect_within_released(shop, payee, "payouts");
  if (payee != theatre.seller || decided_at < theatre.ends_at) return;
  Cents most = theatre.shares_of_payees().at(payee);
  for (const auto& [id, purchase] : theatre.purchases)
    if (purchase.kind == Purchase::Kind::basket) most -= theatre.returned(purchase).open;
  shop.expect(shop.bank.received_by(payee) <= most, "payouts",
              "the theatre was paid more than the undisputed " + std::to_string(most));
}

// Baskets and gift cards have no invoice, and nor has a reseller who is paid by payout.
Story compare_documents(Shop& shop) {
  const Theatre& theatre = shop.theatre;
  std::map<OrderId, Billed> billed;
  co_await add_documents(shop, theatre.seller, billed);
  for (const auto& [id, purchase] : theatre.purchases) {
    const bool is_billed = purchase.night && purchase.payee == theatre.seller;
    const Cents right = is_billed ? std::max<Cents>(0, theatre.shares(purchase).kept) : 0;
    const Cents slack = right == 0 || right == purchase.total ? 0 : std::ssize(purchase.places);
    const auto [gross, tax] = billed[id];
    expect(shop, gross == right && std::abs(tax - tax_in(right, tax_percent)) <= slack, "invoices",
           purchase,
           "is billed " + std::to_string(gross) + " with tax " + std::to_string(tax) +
               " instead of " + std::to_string(right));
  }
  co_return Done{};
}

Story compare_till(Shop& shop) {
  Cents in_till = 0;
  for (const auto& [id, purchase] : shop.theatre.purchases)
    if (purchase.is_at_counter && purchase.is_paid())
      in_till += purchase.total - paid_from_till(shop.theatre, purchase);
  return expect_cash_report(shop, shop.theatre.seller, in_till);
}

}  // namespace usher::sim::shop::theatre
