#include "http/ledger/ledger_view.hpp"

#include <algorithm>
#include <limits>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/handbacks.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "http/front/json.hpp"
#include "http/ledger/statement_view.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {
namespace ledger_view {
namespace {

// The payee's debt is the shop's own risk once the buyer no longer waits for that money.
Money advanced_in(const Balances& balances) {
  return {std::max<std::int64_t>(
      0, balances[LedgerAccount::receivable] + balances[LedgerAccount::owed])};
}

bool needs_review(const Order::Payment& payment) {
  return payment.books && payment.books->needs_review;
}

// The latest refund, or null. A debt is better explained by one that has not succeeded.
const Refund* shown_refund(const Order::Payment& payment, bool is_owed) {
  const auto& all = payment.refunds;
  const auto unsent = std::find_if(all.rbegin(), all.rend(), [](const Refund& refund) {
    return refund.status != Refund::Status::succeeded;
  });
  if (is_owed && unsent != all.rend()) return &*unsent;
  return all.empty() ? nullptr : &all.back();
}

void write_postings(JsonWriter& json, const std::vector<Posting>& postings,
                    const Currency& currency) {
  json.array(postings, [&](JsonWriter& out, const Posting& posting) {
    out.begin_object().field("account", usher::name_of(posting.account));
    write_money(out, "amount", posting.amount, currency);
    out.field("amountMinor", posting.amount.minor).end_object();
  });
}

void write_result(JsonWriter& json, const Balances& of, const Currency& currency) {
  using enum LedgerAccount;
  write_money(json, "commission", {-of[commission]}, currency);
  write_money(json, "gatewayCosts", {of[gateway_costs]}, currency);
  write_money(json, "result", {-of[commission] - of[gateway_costs]}, currency);
  write_other_money(json, of, currency);
}

void write_books(JsonWriter& json, const LedgerOverview& overview, PaymentMode mode,
                 const Currency& currency) {
  using enum LedgerAccount;
  const Balances of = overview.sums_in(mode).all;
  const auto advanced = overview.advanced.find(mode);
  json.begin_object().field("mode", mode_name(mode));
  write_money(json, "gateway", {of.at_gateway()}, currency);
  write_money(json, "owed", {-of[owed]}, currency);
  write_money(json, "held", {-of[held]}, currency);
  const std::int64_t overpaid = overview.overpaid_in(mode).minor;
  const Money for_orders = advanced == overview.advanced.end() ? Money{} : advanced->second;
  write_money(json, "due", {overpaid - of[payable]}, currency);
  write_money(json, "debts", {overpaid + of[receivable]}, currency);
  write_money(json, "advanced", {overpaid + for_orders.minor}, currency);
  write_money(json, "disputed", {of[disputed]}, currency);
  write_result(json, of, currency);
  write_postings(json.key("accounts"), of.postings(), currency);
  json.key("months").begin_array();
  for (const MonthTotals& month : overview.months) {
    if (month.mode != mode) continue;
    LedgerSums sums;
    sums.add(month);
    json.begin_object().field("month", month_text(month.month)).field("count", month.count);
    write_money(json, "sales", {sums.sales[charges]}, currency);
    write_result(json, sums.all, currency);
    json.end_object();
  }
  json.end_array().end_object();
}

// Writes the rows that one payment has in a list.
struct PaymentRows {
  JsonWriter& json;
  const OrderRow& row;
  const Order::Payment& payment;
  const Currency& currency;

  void begin_row() const {
    const Order::State& order = row.state;
    json.begin_object().field("orderId", row.id.hex()).field("paymentId", payment.id.hex());
    json.field("buyerId", order.buyer.text);
    const UserId* payee = order.payee();
    if (!payee && payment.books) payee = &payment.books->payee;
    if (payee && !payee->text.empty()) json.field("payeeId", payee->text);
    if (order.show) json.field("showId", order.show->id.hex());
    json.field("title", order.ticket.title);
    write_money(json, "total", order.total(), currency);
    json.field("currency", currency.code).field("test", payment.is_test());
    json.field("paidAt",
               iso_time(order.captured_payment() == &payment ? order.ended_at : payment.at));
  }

  void write_debt() const {
    using enum LedgerAccount;
    const Balances of = balances_of(row.state, payment);
    const Money unexplained =
        row.state.captured_payment() == &payment ? unexplained_refunds(row.state) : Money{};
    if (of[owed] == 0 && of[receivable] == 0 && !needs_review(payment) && unexplained == Money{})
      return;
    const auto& all = payment.refunds;
    begin_row();
    write_money(json, "owed", {-of[owed]}, currency);
    write_money(json, "payeeDebt", {of[receivable]}, currency);
    write_money(json, "advanced", advanced_in(of), currency);
    json.field("awaitsCover", std::any_of(all.begin(), all.end(), [](const Refund& refund) {
                 return refund.awaits_cover.has_value();
               }));
    if (unexplained != Money{}) write_money(json, "unexplainedRefunds", unexplained, currency);
    json.field("needsReview", needs_review(payment));
    json.field("disputeOpen", payment.has_dispute_in(Dispute::Status::open) ||
                                  payment.has_dispute_in(Dispute::Status::inquiry));
    if (payment.has_dispute_in(Dispute::Status::lost)) json.field("chargedBack", true);
    if (const Refund* shown = shown_refund(payment, of[owed] != 0)) {
      json.field("refundStatus", status_name(shown->status));
      if (!shown->failure.empty()) json.field("failure", shown->failure);
    }
    json.end_object();
  }

  void write_open_disputes() const {
    for (const Dispute& dispute : payment.disputes) {
      if (!dispute.is_undecided()) continue;
      begin_row();
      write_dispute_facts(json, dispute, currency);
      json.end_object();
    }
  }

  void write_stranded() const {
    if (row.state.captured_payment() != &payment) return;
    for (const Handback& each : stranded_tickets(row.state)) {
      begin_row();
      json.field("ticketId", each.ticket.hex()).field("holderId", each.holder.text);
      json.field("since", iso_time(each.at)).end_object();
    }
  }

  void write_held(HoldingLimit limit, TimeMs now) const {
    const Order::State& order = row.state;
    const Money held{-balances_of(order, payment)[LedgerAccount::held]};
    if (held == Money{}) return;
    begin_row();
    write_money(json, "held", held, currency);
    json.field("frozen", frozen_share(order, payment) != Money{});
    if (const auto at = order.release_at()) json.field("releaseAt", iso_time(*at));
    json.field("limitAt", iso_time(charged_at(order) + limit.limit_ms));
    json.field("nearsLimit", limit.threatens(order, now)).end_object();
  }
};

}  // namespace
}  // namespace ledger_view

void LedgerOverview::add_debts(const Order::State& order) {
  // The sandbox accepts prices up to 2^53, so a sum could overflow.
  constexpr std::int64_t sum_max = std::numeric_limits<std::int64_t>::max() / 2;
  for (const Order::Payment& payment : order.payments) {
    std::int64_t& sum = advanced[books_of(payment.mode())].minor;
    sum = std::min(sum + ledger_view::advanced_in(balances_of(order, payment)).minor, sum_max);
  }
  if (std::any_of(order.payments.begin(), order.payments.end(), ledger_view::needs_review))
    ++orders_under_review;
}

Money LedgerOverview::overpaid_in(PaymentMode wanted) const {
  Money sum;
  if (wanted == mode)
    for (const auto& [payee, amount] : overpaid) sum.minor += amount.minor;
  return sum;
}

LedgerSums LedgerOverview::sums_in(PaymentMode wanted) const {
  LedgerSums sums;
  for (const MonthTotals& month : months)
    if (month.mode == wanted) sums.add(month);
  return sums;
}

bool HoldingLimit::threatens(const Order::State& order, TimeMs now) const {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || !is_near(charged_at(order), now)) return false;
  const auto release_at = order.release_at();
  return !release_at || *release_at > charged_at(order) + limit_ms ||
         frozen_share(order, *payment) != Money{};
}

std::string_view mode_name(PaymentMode mode) {
  if (mode == PaymentMode::sandbox) return "sandbox";
  return mode == PaymentMode::test ? "test" : "live";
}

std::string overview_json(const LedgerOverview& overview, const Currency& currency) {
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("currency", currency.code).field("mode", mode_name(overview.mode));
    if (overview.restored_at) json.field("restoredAt", iso_time(*overview.restored_at));
    json.field("timeZone", overview.time_zone);
    json.field("hasUnopenedBooks", overview.unopened_orders > 0);
    if (!overview.overpaid.empty()) {
      json.key("overpaid").begin_array();
      for (const auto& [payee, amount] : overview.overpaid) {
        write_money(json.begin_object().field("payeeId", payee.text), "amount", amount, currency);
        if (overview.gateway_accounts.contains(payee))
          json.field("accountId", overview.gateway_accounts.at(payee));
        json.end_object();
      }
      json.end_array();
    }
    json.field("truncated", overview.is_truncated).key("books").begin_array();
    for (const auto mode : {PaymentMode::live, PaymentMode::test, PaymentMode::sandbox})
      if (mode == overview.mode ||
          std::any_of(overview.months.begin(), overview.months.end(),
                      [mode](const MonthTotals& month) { return month.mode == mode; }))
        ledger_view::write_books(json, overview, mode, currency);
    json.end_array().end_object();
  });
}

std::string money_list_json(MoneyList list, const std::vector<OrderRow>& orders, HoldingLimit limit,
                            TimeMs now, const Currency& currency) {
  return json_of([&](JsonWriter& json) {
    json.array(orders, [&](JsonWriter& out, const OrderRow& row) {
      for (const Order::Payment& payment : row.state.payments) {
        const ledger_view::PaymentRows rows{out, row, payment, currency};
        if (list == MoneyList::debts) rows.write_debt();
        if (list == MoneyList::disputes) rows.write_open_disputes();
        if (list == MoneyList::held) rows.write_held(limit, now);
        if (list == MoneyList::stranded) rows.write_stranded();
      }
    });
  });
}

void write_ledger_line(JsonWriter& json, const LedgerLine& line, const Currency& currency) {
  const Entry& entry = line.entry;
  json.begin_object().field("at", iso_time(entry.at)).field("mode", mode_name(entry.mode));
  json.field("cause", usher::name_of(line.cause));
  if (line.order) json.field("orderId", line.order->hex());
  if (entry.source) json.field("paymentId", entry.source->payment.hex());
  if (entry.source && entry.source->is_for_show)
    json.field("showId", show_of(entry.source->ticket).hex());
  if (!line.buyer.text.empty()) json.field("buyerId", line.buyer.text);
  if (!entry.payee.text.empty()) json.field("payeeId", entry.payee.text);
  if (!line.reference.empty()) json.field("reference", line.reference);
  json.field("currency", currency.code);
  ledger_view::write_postings(json.key("postings"), entry.postings, currency);
  json.end_object();
}

}  // namespace usher::http
