// Every party's money, and the ledger's account of it, to the cent.
#include <set>

#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "tests/sim/shop/judge.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop {
namespace {

struct Expected : ExpectedMoney {
  std::map<UserId, Cents> payees;
};

// A charge that bought nothing is owed in full.
Expected expected_of(Shop& shop) {
  using enum LedgerAccount;
  Expected expected{theatre::expected_money(shop), shop.theatre.shares_of_payees()};
  for (const auto& [payment, at] : shop.bank.captured_at) {
    const Bank::Entry& charge = shop.bank.ledger.at(payment);
    if (shop.theatre.purchases.contains(charge.order)) continue;
    const Sale& sale = shop.books.sales.at(charge.order);
    const Returned gone = returned_of(charge);
    const bool is_sale = sale.is_paid && sale.payment == payment;
    const Cents by_hand = sale.payment == payment ? sale.paid_by_hand : 0;
    const Cents debt = is_sale
                           ? shop.books.owed_to_buyer(sale)
                           : charge.intent.amount.minor - gone.refunded - gone.unasked() - by_hand;
    expected.shop.add(other_refunds, -by_hand);
    expected.shop.add(charges, charge.intent.amount.minor);
    expected.shop.add(refunds, -gone.refunded - gone.dashboard);
    expected.shop.add(disputes, -gone.lost - gone.open);
    expected.shop.add(disputed, gone.open);
    expected.shop.add(owed, -debt);
    if (debt != 0) expected.debts.insert(sale.id);
    if (gone.open != 0) expected.disputed.insert(sale.id);
    if (!is_sale) continue;
    const Entitlements due = shop.books.entitlements(sale);
    expected.shop.add(commission, -due.commission);
    expected.payees[sale.payee] += due.payee;
  }
  for (const auto& [id, sale] : shop.books.sales) {
    for (const auto& [payment, amount] : sale.receipts) {
      if (sale.is_paid) break;  // they are a part of the sale
      expected.shop.add(counter_sales, amount);
      expected.shop.add(counter_refunds, -amount);
    }
    if (!sale.is_at_counter || !sale.is_paid) continue;
    expected.shop.add(counter_sales, sale.total());
    expected.shop.add(counter_refunds, -sale.paid_back_at_counter());
    expected.shop.add(counter_owed, -shop.books.owed_to_buyer(sale));
    expected.shop.add(counter_takings, -shop.books.staying(sale));
  }
  return expected;
}

void compare(Finding& difference, const char* check, const std::string& what, Cents found,
             Cents right, const std::string& story = {}) {
  if (found != right && difference.check.empty())
    difference = {check, what + " is " + std::to_string(found) + " instead of " +
                             std::to_string(right) + story};
}

void compare_sale(Shop& shop, const OrderRow& row, Finding& difference) {
  const auto known = shop.books.sales.find(row.id);
  if (known == shop.books.sales.end() || !known->second.is_paid) return;
  Sale& sale = known->second;
  const SaleAmounts found = row.state.amounts();
  const Entitlements due = shop.books.entitlements(sale);
  const std::string of = " of order " + sale.id.hex();
  const std::string story =
      shop.notes[sale.first().id] + (sale.is_cancelled() ? "\n  cancelled" : "");
  compare(difference, "ledger", "the buyer's claim" + of, found.owed.minor,
          shop.books.owed_to_buyer(sale), story);
  compare(difference, "ledger", "the commission" + of, found.fee.minor, due.commission, story);
  compare(difference, "ledger", "the payee's share" + of, found.net.minor, due.payee, story);
}

Task<LedgerSums> read_sums(Shop& shop, const std::optional<UserId>& payee) {
  return shop.client.call(the_operator, sums_of, payee, PaymentMode::live);
}

Story compare_payee(Shop& shop, UserId payee, Cents share, Finding& difference) {
  using enum LedgerAccount;
  const auto sums = co_await attempt(read_sums(shop, payee));
  const Balances& all = sums.value().all;
  const Cents received = shop.bank.received_by(payee);
  compare(difference, "ledger", "the transfers to " + payee.text, -all[transfers], received);
  compare(difference, "ledger", "the balance of " + payee.text,
          -all[held] - all[payable] - all[receivable] - all[takings], share - received);
  co_return Done{};
}

Story compare_list(Shop& shop, MoneyList list, std::set<OrderId> missing, Finding& difference) {
  const auto page = co_await attempt(shop.client.call(the_operator, request::money_list, list));
  for (const OrderRow& row : page.value().rows) missing.erase(row.id);
  if (!missing.empty() && difference.check.empty())
    difference = Finding{"lists", "the operator is not shown order " + missing.begin()->hex()};
  co_return Done{};
}

std::string describe_payment(const Order::Payment& payment) {
  std::string text = "\n  reversed " + std::to_string(payment.reversed.minor);
  for (const Posting& posting : payment.balances.value_or(std::vector<Posting>{}))
    text +=
        ", " + std::string{name_of(posting.account)} + " " + std::to_string(posting.amount.minor);
  for (const Refund& refund : payment.refunds)
    text += "\n  refund of " + std::to_string(refund.amount.minor) + " with origin " +
            std::to_string(static_cast<int>(refund.origin)) + " and status " +
            std::to_string(static_cast<int>(refund.status)) +
            (refund.awaits_cover ? ", waiting" : "") +
            (refund.reverses_transfer ? ", reversing " : " ") + refund.failure;
  return text;
}

// Empty if it is at rest, and the finding does not name it.
std::string describe_theatres(const Shop& shop, const OrderRow& row, const Order::Payment& payment,
                              const std::string& finding) {
  const auto known = shop.theatre.purchases.find(row.id);
  if (known == shop.theatre.purchases.end() || !payment.has_charge()) return {};
  const Balances posted = balances_of(row.state, payment);
  const bool is_open = posted[LedgerAccount::owed] != 0 || posted[LedgerAccount::receivable] != 0;
  if (!is_open && !finding.contains("of order " + row.id.hex())) return {};
  const bool is_told = finding.contains(known->second.patron->story);
  return "\nThe theatre's order " + row.id.hex() +
         (known->second.is_cancelled() ? ", cancelled:" : ":") + describe_payment(payment) +
         (is_told ? "" : known->second.patron->story);
}

}  // namespace

Story explain(Shop& shop, Finding& difference) {
  using enum LedgerAccount;
  const auto orders = co_await attempt(shop.client.call(the_operator, request::all_orders));
  for (const OrderRow& row : orders.value().rows)
    for (const Order::Payment& payment : row.state.payments) {
      if (theatre::is_of_theatre(shop, row)) {
        difference.what += describe_theatres(shop, row, payment, difference.what);
        continue;
      }
      if (!shop.bank.captured_at.contains(payment.id)) continue;
      const Balances posted = balances_of(row.state, payment);
      const Money reversed = shop.bank.ledger.at(payment.id).reversed;
      Sale& sale = shop.books.sales.at(row.id);
      const bool is_suspect = difference.what.contains("of order " + row.id.hex()) ||
                              (difference.check == "parties" && posted[held] != 0) ||
                              shop.bank.paid_with_card(row.id) < sale.paid_by_hand;
      if (posted[owed] == 0 && posted[receivable] == 0 && reversed == reversed_of(payment) &&
          !is_suspect && !row.state.is_unsettled(payment, ReminderName::refund))
        continue;
      difference.what += "\nOrder " + row.id.hex() + " of payee " + sale.payee.text +
                         ", of which the bank has reversed " + std::to_string(reversed.minor) +
                         ":" + describe_payment(payment) + shop.notes[sale.first().id];
    }
  co_return Done{};
}

Story compare_ledger(Shop& shop, Finding& difference) {
  using enum LedgerAccount;
  const auto orders = co_await attempt(shop.client.call(the_operator, request::all_orders));
  for (const OrderRow& row : orders.value().rows) {
    compare_sale(shop, row, difference);
    theatre::compare_balances(shop, row, difference);
  }

  Expected expected = expected_of(shop);
  const auto sums = co_await attempt(read_sums(shop, std::nullopt));
  const Balances& all = sums.value().all;
  for (const LedgerAccount account :
       {charges, refunds, disputes, other_refunds, disputed, owed, commission, cover, counter_sales,
        counter_refunds, counter_owed, counter_takings, basket_payments, basket_refunds,
        gift_cards})
    compare(difference, "ledger", "the account " + std::string{name_of(account)}, all[account],
            expected.shop[account]);
  compare(difference, "ledger", "the balance at the gateway", all.at_gateway(),
          shop.bank.shop_balance());
  for (const Person& person : shop.people) expected.payees.try_emplace(person.id);
  for (const auto& [payee, share] : expected.payees)
    co_await compare_payee(shop, payee, share, difference);
  co_await compare_list(shop, MoneyList::debts, expected.debts, difference);
  co_await compare_list(shop, MoneyList::disputes, expected.disputed, difference);
  co_return Done{};
}

// Every party may have its money while an offset still stands in for a refused reversal.
Story find_unsettled_orders(Shop& shop, Finding& difference) {
  const auto orders = co_await attempt(shop.client.call(the_operator, request::all_orders));
  for (const OrderRow& row : orders.value().rows)
    for (const Order::Payment& payment : row.state.payments)
      if (difference.check.empty() && row.state.is_unsettled(payment, ReminderName::refund))
        difference = Finding{"reminders", "a payment of order " + row.id.hex() + " is not settled"};
  co_return Done{};
}

// Without payouts the sellers' takings stay in the shop's balance.
void compare_parties(Shop& shop, Finding& difference) {
  Cents shops = theatre::compare_charges_and_payees(shop, difference);
  std::map<UserId, Cents> payees;
  for (auto& [id, sale] : shop.books.sales) {
    if (sale.is_at_counter) {
      compare(difference, "parties", "the charge for the cash sale " + id.hex(),
              shop.bank.paid_with_card(id), 0);
      continue;
    }
    const Entitlements due = shop.books.entitlements(sale);
    compare(difference, "parties", "what the buyer paid for order " + id.hex(),
            shop.bank.paid_with_card(id) - sale.paid_by_hand,
            sale.is_paid ? sale.total() - due.buyer : 0,
            shop.notes[sale.first().id] + (sale.is_cancelled() ? "\n  cancelled" : ""));
    shops += due.commission + sale.paid_by_hand;
    (sale.pays_out() ? payees[sale.payee] : shops) += due.payee;
  }
  for (const Person& person : shop.people)
    compare(difference, "parties", "what payee " + person.id.text + " has",
            shop.bank.received_by(person.id), payees[person.id]);
  compare(difference, "parties", "what the shop has", shop.bank.shop_balance(), shops);
}

}  // namespace usher::sim::shop
