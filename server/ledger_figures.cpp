#include "server/ledger_figures.hpp"

#include <algorithm>
#include <cmath>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/handbacks.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "http/ledger/overview.hpp"

namespace usher::cli {
namespace {

void count_disputes(const Order::State& order, PaymentMode mode, TimeMs now,
                    LedgerFigures& figures) {
  for (const Order::Payment& payment : order.payments)
    for (const Dispute& dispute : payment.disputes) {
      if (books_of(payment.mode()) != mode || !dispute.is_undecided()) continue;
      ++figures.open_disputes;
      // An answered dispute stays open past its deadline, and must not hide the next deadline.
      if (dispute.answer_by && *dispute.answer_by > now)
        figures.dispute_deadline =
            std::min(*dispute.answer_by, figures.dispute_deadline.value_or(*dispute.answer_by));
    }
}

}  // namespace

Task<LedgerFigures> read_ledger_figures(Invocation call, http::HoldingLimit limit,
                                        bool was_restored) {
  const auto overview = co_await http::read_overview(call, was_restored);
  const PaymentMode mode = overview.mode;
  const Balances balances = overview.sums_in(mode).all;
  LedgerFigures figures;
  figures.owed.minor = -balances[LedgerAccount::owed];
  figures.debts.minor = balances[LedgerAccount::receivable] + overview.overpaid_in(mode).minor;
  figures.under_review = overview.orders_under_review;
  figures.unopened = overview.unopened_orders;
  figures.awaits_reconciliation = overview.restored_at.has_value();

  const TimeMs now = call.market.now();
  const auto visit_disputed = [&](const Order::State& order) {
    count_disputes(order, mode, now, figures);
    return true;
  };
  co_await http::visit_money_list(call, MoneyList::disputes, visit_disputed);

  const auto visit_unfunded = [&](const Order::State& order) {
    for (const Order::Payment& payment : order.payments)
      for (const Refund& refund : payment.refunds)
        if (refund.awaits_funds && books_of(payment.mode()) == mode)
          figures.unfunded.minor += refund.amount.minor;
    return true;
  };
  co_await http::visit_money_list(call, MoneyList::unfunded, visit_unfunded);

  const auto visit_stranded = [&](const Order::State& order) {
    if (books_of(order.captured_payment()->mode()) == mode)
      figures.stranded_tickets += stranded_tickets(order).size();
    return true;
  };
  co_await http::visit_money_list(call, MoneyList::stranded, visit_stranded);

  // The oldest come first, so the first that is not near the limit ends the search.
  const auto visit_held = [&](const Order::State& order) {
    const Order::Payment* payment = order.captured_payment();
    if (!payment || books_of(payment->mode()) != mode) return true;
    figures.oldest_held_ms = std::max(figures.oldest_held_ms, now - charged_at(order));
    if (limit.threatens(order, now)) ++figures.held_near_limit;
    return limit.is_near(charged_at(order), now);
  };
  co_await http::visit_money_list(call, MoneyList::held, visit_held);
  co_return figures;
}

Task<std::size_t> count_refused_payees(Invocation call) {
  const LedgerService& ledger = call.market.ledger;
  const auto payees = co_await ledger.unpaid_payees();
  std::size_t refused = 0;
  for (const PayeeBalance& each : payees) {
    const auto payee = co_await attempt(ledger.get_payee(each.payee, call.deadline()));
    if (!payee && !is(payee.error(), Rejection::not_found))
      co_return std::unexpected{payee.error()};
    if (payee && payee->state->payouts && payee->state->payouts->refusals > 0) ++refused;
  }
  co_return refused;
}

void add_ledger_figures(std::vector<http::Figure>& figures, const LedgerFigures& ledger,
                        http::HoldingLimit limit, const Currency& currency) {
  const auto gauge = [&](const char* name, const char* help, auto value) {
    figures.push_back({name, help, static_cast<double>(value)});
  };
  const auto amount = [&](Money money) {
    return static_cast<double>(money.minor) / std::pow(10, currency.decimals);
  };
  gauge("usher_ledger_owed", "Money owed to buyers, in the shop's currency", amount(ledger.owed));
  gauge("usher_ledger_payee_debts", "Money that payees owe the shop, in its currency",
        amount(ledger.debts));
  gauge("usher_refunds_awaiting_funds",
        "Refunds that wait for money in the shop's balance at Stripe, in the shop's currency",
        amount(ledger.unfunded));
  gauge("usher_disputes_open", "Open disputes, inquiries and appeals", ledger.open_disputes);
  gauge("usher_dispute_deadline_seconds",
        "Unix time of the next deadline of an open dispute; 0 if none",
        ledger.dispute_deadline.value_or(0) / 1'000);
  gauge("usher_held_oldest_age_seconds", "Age of the oldest payment whose proceeds are held",
        ledger.oldest_held_ms / 1'000);
  gauge("usher_holding_limit_seconds", "The setting payments.holding_limit",
        limit.limit_ms / 1'000);
  gauge("usher_held_near_limit",
        "Orders whose proceeds near the holding limit and will not be released before it",
        ledger.held_near_limit);
  gauge("usher_tickets_stranded", "Valid tickets that came back to a closed account",
        ledger.stranded_tickets);
  gauge("usher_ledger_orders_under_review",
        "Orders of an earlier release that wait for the operator's instruction",
        ledger.under_review);
  gauge("usher_ledger_orders_unopened",
        "Orders of an earlier release whose books are not opened yet, up to 10000",
        ledger.unopened);
  gauge("usher_ledger_awaits_reconciliation",
        "1 from a restore until a reconciliation has finished",
        ledger.awaits_reconciliation ? 1 : 0);
}

}  // namespace usher::cli
