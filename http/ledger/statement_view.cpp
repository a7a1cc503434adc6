#include "http/ledger/statement_view.hpp"

#include <algorithm>
#include <map>

#include "http/front/json.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {
namespace statement_view {
namespace {

// The sandbox's money and that of a test key count as one here.
std::map<std::int64_t, LedgerSums> by_month(const std::vector<MonthTotals>& months, bool is_live) {
  std::map<std::int64_t, LedgerSums> sums;
  for (const MonthTotals& month : months)
    if ((month.mode == PaymentMode::live) == is_live) sums[month.month].add(month);
  return sums;
}

// More may have been transferred than was payable, for example before a restore. That is a debt.
void write_balance(JsonWriter& json, const Balances& of, const Currency& currency) {
  using enum LedgerAccount;
  json.begin_object();
  write_money(json, "held", {-of[held]}, currency);
  write_money(json, "due", {std::max<std::int64_t>(0, -of[payable])}, currency);
  write_money(json, "paid", {-of[transfers]}, currency);
  write_money(json, "debt", {of[receivable] + std::max<std::int64_t>(0, of[payable])}, currency);
  json.end_object();
}

// What was taken at the counter, and has become an online sale or the balance of a gift card.
Money from_box_office(const Balances& of) {
  using enum LedgerAccount;
  return {of[counter_sales] + of[counter_refunds] + of[counter_owed] + of[counter_takings]};
}

void write_statements(JsonWriter& json, const std::map<std::int64_t, LedgerSums>& months,
                      const Currency& currency) {
  Balances closing;
  json.begin_array();
  for (const auto& [month, sums] : months) {
    json.begin_object().field("month", month_text(month));
    write_sum_fields(json, {static_cast<std::size_t>(sums.count), sums.sales.sale_amounts()},
                     currency);
    write_money(json, "covered", {sums.sales[LedgerAccount::cover]}, currency);
    write_money(json, "boxOffice", {-sums.sales[LedgerAccount::counter_takings]}, currency);
    write_money(json, "giftCards", {-sums.sales[LedgerAccount::gift_cards]}, currency);
    write_money(json, "fromBoxOffice", from_box_office(sums.sales), currency);
    write_money(json, "paid", {-sums.all[LedgerAccount::transfers]}, currency);
    closing.add(sums.all.postings());
    write_balance(json.key("closing"), closing, currency);
    json.end_object();
  }
  json.end_array();
}

void write_income(JsonWriter& json, const LedgerSums& month, const Currency& currency) {
  using enum LedgerAccount;
  const std::int64_t online = month.sales.sale_amounts().net.minor;
  const std::int64_t gross = online - month.all[counter_takings] - month.all[unpaid_sales];
  write_money(json, "online", {online}, currency);
  write_money(json, "boxOffice", {-month.all[counter_takings]}, currency);
  write_money(json, "unpaid", {-month.all[unpaid_sales]}, currency);
  write_money(json, "tax", {-month.all[sales_tax]}, currency);
  write_money(json, "income", {gross + month.all[sales_tax]}, currency);
}

void write_books(JsonWriter& json, std::map<std::int64_t, LedgerSums> own,
                 std::optional<std::map<std::int64_t, LedgerSums>> shop, const Currency& currency) {
  using enum LedgerAccount;
  if (shop)
    for (const auto& each : *shop) own.try_emplace(each.first);
  Balances closing, closing_of_shop;
  json.begin_array();
  for (const auto& [month, sums] : own) {
    write_income(json.begin_object().field("month", month_text(month)), sums, currency);
    closing.add(sums.all.postings());
    write_money(json, "openInvoices", {closing[open_invoices]}, currency);
    write_money(json, "giftCards", {-closing[gift_cards]}, currency);
    if (shop) {
      const Balances& all = (*shop)[month].all;
      closing_of_shop.add(all.postings());
      write_money(json, "gatewayFees", {all[gateway_costs]}, currency);
      write_money(json, "paidToBank", {all[bank]}, currency);
      write_other_money(json, all, currency);
      const std::int64_t not_from_sales = closing_of_shop[bank_payouts] +
                                          closing_of_shop[foreign_money] +
                                          closing_of_shop[other_changes];
      write_money(json, "atGateway", {closing_of_shop.at_gateway() + not_from_sales}, currency);
    }
    json.end_object();
  }
  json.end_array();
}

void write_payouts(JsonWriter& json, const Payouts& payouts, const Currency& currency) {
  const auto& all = payouts.transfers;
  json.key("transfers").begin_array();
  for (std::size_t shown = 0; shown < std::min(all.size(), shown_transfers_max); ++shown) {
    const Transfer& transfer = all[all.size() - 1 - shown];
    json.begin_object().field("id", transfer.reference);
    write_money(json, "amount", transfer.amount, currency);
    write_money(json, "reversed", transfer.reversed, currency);
    json.field("createdAt", iso_time(transfer.at));
    json.field("test", books_of(transfer.mode) != PaymentMode::live).end_object();
  }
  json.end_array();
  if (payouts.refusals == 0) return;
  json.key("refusal").begin_object().field("reason", payouts.refusal);
  json.field("at", iso_time(payouts.refused_at)).field("count", payouts.refusals).end_object();
}

std::string_view policy_name(const PayoutPolicy& policy) {
  return policy.pays_out ? "held" : "off";
}

}  // namespace
}  // namespace statement_view

std::string month_text(std::int64_t month) {
  std::string text = std::to_string(month);
  return text.insert(text.size() - 2, 1, '-');
}

void write_other_money(JsonWriter& json, const Balances& of, const Currency& currency) {
  using enum LedgerAccount;
  if (of[foreign_money] != 0) write_money(json, "foreign", {of[foreign_money]}, currency);
  if (of[other_changes] != 0) write_money(json, "unclassified", {of[other_changes]}, currency);
}

std::string balance_json(const std::vector<MonthTotals>& months, const Payouts& payouts,
                         const PayoutPolicy& policy, const Currency& currency) {
  LedgerSums live;
  LedgerSums test;
  for (const MonthTotals& month : months)
    (month.mode == PaymentMode::live ? live : test).add(month);
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("currency", currency.code);
    json.field("payouts", statement_view::policy_name(policy));
    if (policy.delay_ms) json.field("payoutDelayMs", *policy.delay_ms);
    statement_view::write_balance(json.key("live"), live.all, currency);
    statement_view::write_balance(json.key("test"), test.all, currency);
    statement_view::write_payouts(json, payouts, currency);
    json.end_object();
  });
}

std::string statements_json(const std::vector<MonthTotals>& months, const std::string& zone,
                            const Currency& currency) {
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("currency", currency.code).field("timeZone", zone);
    for (const bool is_live : {true, false})
      statement_view::write_statements(json.key(is_live ? "live" : "test"),
                                       statement_view::by_month(months, is_live), currency);
    json.end_object();
  });
}

std::string books_json(const std::vector<MonthTotals>& own,
                       const std::optional<std::vector<MonthTotals>>& shop, const std::string& zone,
                       const Currency& currency) {
  using statement_view::by_month;
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("currency", currency.code).field("timeZone", zone);
    for (const bool is_live : {true, false})
      statement_view::write_books(json.key(is_live ? "live" : "test"), by_month(own, is_live),
                                  shop ? std::optional{by_month(*shop, is_live)} : std::nullopt,
                                  currency);
    json.end_object();
  });
}

}  // namespace usher::http
