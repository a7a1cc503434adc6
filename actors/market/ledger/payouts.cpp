#include "actors/market/ledger/payouts.hpp"

#include <algorithm>
#include <set>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/restore_wait.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/paced_call.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace payouts {
namespace {

constexpr std::size_t debts_per_step_max = 100;
constexpr int conflicts_max = 5;
constexpr DurationMs late_transfer_ms_max = 600'000;  // so long a call may still be under way

Task<Seen<Seller>> tell_payee(Invocation call, UserId payee, Seller::Command command,
                              std::optional<Version> if_version = {}) {
  return call.market.ledger.ask_payee(std::move(payee), std::move(command),
                                      AskOptions{call.deadline(), if_version});
}

Task<Seen<Order>> offset(Invocation call, const PayeeDebt& debt, Money amount, bool is_last) {
  INVARIANT(amount >= Money{} && amount <= debt.amount);
  return call.market.orders.ask(
      debt.order, Order::Command{Order::Offset{debt.payment, debt.credited, amount, is_last}},
      call.ask_options());
}

struct Position {
  PayeeStanding standing;
  std::vector<PayeeDebt> requests;  // the debts of refunds that the seller is waiting for
};

void add_order(const OrderRow& row, Position& position) {
  PayeeStanding& standing = position.standing;
  for (const Order::Payment& payment : row.state.payments) {
    if (!payment.books || payment.books->needs_review || books_of(payment.mode()) != standing.mode)
      continue;
    standing.at_risk.minor += share_at_risk(row.state, payment).minor;
    const PayeeDebt debt{row.id,
                         payment.id,
                         payment.books->credited,
                         {balances_of(row.state, payment)[LedgerAccount::receivable]},
                         reversal_due(row.state, payment).has_value() ||
                             (payment.books->clear_at && !payment.terms.destination.empty())};
    const auto& refunds = payment.refunds;
    const bool is_reversing = std::any_of(refunds.begin(), refunds.end(), [](const Refund& each) {
      return each.reverses_transfer && each.status == Refund::Status::requested;
    });
    if (debt.amount == Money{} || is_reversing) continue;
    standing.debts.push_back(debt);
    if (!debt.is_direct && std::any_of(refunds.begin(), refunds.end(), [](const Refund& each) {
          return each.awaits_cover && each.origin == Refund::Origin::seller;
        }))
      position.requests.push_back(debt);
  }
}

// The balance is read before the debts, so that a refund in between can only hold money back.
Task<Position> position_of_payee(Invocation call, UserId payee, bool is_asked) {
  const PaymentGateway& gateway = call.market.ledger.gateway();
  Position position;
  PayeeStanding& standing = position.standing;
  standing.mode = books_of(gateway.mode());
  standing.unit = gateway.limits().step;
  standing.is_asked = is_asked;
  const auto sums = co_await sums_of(call, payee, standing.mode);
  standing.payable.minor = -sums.all[LedgerAccount::payable];
  if (standing.payable == Money{} && sums.all[LedgerAccount::receivable] == 0) co_return position;
  PageRequest wanted{debts_per_step_max, {}, "payouts"};
  do {
    const auto page = co_await call.market.ledger.orders_in(MoneyList::of_payee, payee, wanted);
    for (const OrderRow& row : page.rows) add_order(row, position);
    wanted.after = page.next;
  } while (wanted.after && standing.debts.size() < debts_per_step_max);
  co_return position;
}

Task<bool> is_blocked(Invocation call, UserId payee) {
  const auto status = co_await status_of_seller(call, std::move(payee));
  co_return status == SellerStatus::blocked;
}

// The caller has just looked for the step at the gateway, because idempotency keys expire.
Task<Seen<Seller>> move_money(Invocation call, UserId payee, std::string account, PayoutStep step) {
  INVARIANT(step.kind != PayoutStep::Kind::offset && step.amount > Money{} && !account.empty());
  std::function<AdminResult<Transfer>()> work = [admin = call.market.ledger.gateway().admin(),
                                                 payee, account, step] {
    return step.reverses ? admin->reverse_transfer(step)
                         : admin->create_transfer(payee, account, step);
  };
  const auto moved = co_await at_gateway<Transfer>(call, GatewayEndpoint::reverse_transfer, work);
  Seller::Command outcome = Seller::FinishStep{step.id, moved ? "" : moved.error().why};
  if (moved) outcome = Seller::RecordTransfers{payee, {*moved}};
  auto seller = co_await tell_payee(call, payee, outcome);
  if (seller.state->payouts.value().step == step) co_return failed_with(Failure::unknown);
  co_return seller;
}

Task<Seen<Seller>> finish_step(Invocation call, UserId payee, PayoutStep step, bool is_looked_up) {
  const Seller::Command finished = Seller::FinishStep{step.id};
  if (step.kind == PayoutStep::Kind::offset) {
    for (const PayeeDebt& debt : step.offsets) {
      const auto order = co_await attempt(offset(call, debt, debt.amount, false));
      if (!order && !is(order.error(), Rejection::not_found))
        co_return std::unexpected{order.error()};
    }
    co_return co_await tell_payee(call, payee, finished);
  }
  // Real money waits for its gateway to return. A step with test money is dropped.
  if (step.mode != books_of(call.market.ledger.gateway().mode())) {
    if (step.mode == PaymentMode::live) co_return failed_with(Failure::unavailable);
    co_return co_await tell_payee(call, payee, finished);
  }
  auto reading = is_looked_up ? call.market.ledger.get_payee(payee, call.deadline())
                              : record_transfers(call, payee);
  const auto seller = co_await std::move(reading);
  if (seller.state->payouts.value().step != step) co_return seller;
  const PayoutAccount* account = seller.state->account_in(call.market.ledger.gateway().mode());
  if (!account) co_return rejected_as(Rejection::seller_not_ready);
  // While the gateway may still complete the transfer, the open step keeps its money from covering
  // a refund. If it completes one that is dropped here, the next look-up posts it.
  if (!is_looked_up && step.kind == PayoutStep::Kind::transfer) {
    const auto blocked = co_await is_blocked(call, payee);
    if (blocked && call.market.now() < step.id.made_at() + late_transfer_ms_max) co_return seller;
    if (blocked) co_return co_await tell_payee(call, payee, finished);
  }
  co_return co_await move_money(call, payee, account->id, step);
}

// Whether it took a step, or learned something that may change the next one.
Task<bool> take_step(Invocation call, UserId payee, bool is_asked, bool& is_looked_up) {
  const auto seller = co_await call.market.ledger.get_payee(payee, call.deadline());
  const Payouts before = seller.state->payouts.value_or(Payouts{});
  if (before.step) {
    const auto after = co_await finish_step(call, payee, *before.step, false);
    co_return after.state->payouts.value().step != before.step;
  }
  auto position = co_await position_of_payee(call, payee, is_asked);
  PayeeStanding& standing = position.standing;
  auto step = seller.state->next_step(standing, call.market.now());
  // The gateway knows more than the ledger after a restore, a reversal in its dashboard, or a late
  // transfer whose step was dropped for a block. So this comes before the block is checked.
  if (step && step->kind != PayoutStep::Kind::offset && !std::exchange(is_looked_up, true)) {
    const auto recorded = co_await record_transfers(call, payee);
    if (recorded.version != seller.version) co_return true;
  }
  if (step && step->kind == PayoutStep::Kind::transfer) {
    standing.is_blocked = co_await is_blocked(call, payee);
    step = seller.state->next_step(standing, call.market.now());
  }
  if (!step) {
    for (const PayeeDebt& debt : position.requests) co_await offset(call, debt, Money{}, true);
    co_return false;
  }
  const Seller::Command start =
      Seller::StartStep{PayoutId{call.market.ids.new_payment_id(0).bytes()}, standing};
  const auto started = co_await tell_payee(call, payee, start, seller.version);
  step = started.state->payouts.value_or(Payouts{}).step;
  if (!step) co_return false;
  co_await finish_step(call, payee, *step, true);
  co_return true;
}

Task<std::uint64_t> refusals_of(Invocation call, UserId payee) {
  const auto seller = co_await call.market.ledger.get_payee(payee, call.deadline());
  co_return seller.state->payouts.value_or(Payouts{}).refusals;
}

Task<> take_steps(Invocation call, UserId payee, bool is_asked) {
  bool is_looked_up = false;
  for (int conflicts = 0; conflicts < conflicts_max;) {
    const auto has_stepped = co_await attempt(take_step(call, payee, is_asked, is_looked_up));
    if (has_stepped && !*has_stepped) co_return {};
    if (!has_stepped && is(has_stepped.error(), Rejection::not_found)) co_return {};
    if (!has_stepped && !is(has_stepped.error(), Rejection::stale_version))
      co_return std::unexpected{has_stepped.error()};
    if (!has_stepped) ++conflicts;
    if (!is_asked) continue;
    const auto refusals = co_await refusals_of(call, payee);
    is_asked = refusals == 0;  // the gateway has been asked, and has said no
  }
  co_return failed_with(Failure::overloaded);
}

// A step whose answer was lost may have moved money, even if the ledger now shows nothing due.
Task<std::set<UserId>> payees_to_settle_with(Invocation call) {
  const auto unpaid = co_await call.market.ledger.unpaid_payees();
  std::set<UserId> payees;
  for (const PayeeBalance& each : unpaid) payees.insert(each.payee);
  PageRequest wanted{debts_per_step_max, {}, "payouts"};
  do {
    const auto page = co_await call.market.ledger.open_steps(wanted);
    for (const auto& row : page.rows) payees.insert(UserId{row.id.text});
    wanted.after = page.next;
  } while (wanted.after);
  co_return payees;
}

}  // namespace
}  // namespace payouts

Task<LedgerSums> sums_of(Invocation call, std::optional<UserId> payee, PaymentMode mode) {
  const auto months = co_await call.market.ledger.months_of(payee);
  LedgerSums sums;
  for (const MonthTotals& month : months)
    if (month.mode == books_of(mode)) sums.add(month);
  co_return sums;
}

Task<Seen<Seller>> record_transfers(Invocation call, UserId payee) {
  const auto seller = co_await call.market.ledger.get_payee(payee, call.deadline());
  const TimeMs since = seller.state->payouts.value_or(Payouts{}).forgotten_until;
  std::function<AdminResult<std::vector<Transfer>>()> work =
      [admin = call.market.ledger.gateway().admin(), payee, since] {
        return admin->transfers_to(payee, since);
      };
  const auto listed = co_await attempt(
      at_gateway<std::vector<Transfer>>(call, GatewayEndpoint::reverse_transfer, work));
  if (!listed || !*listed) co_return failed_with(Failure::unavailable);
  const Seller::Command record = Seller::RecordTransfers{payee, **listed};
  co_return co_await payouts::tell_payee(call, payee, record);
}

Task<> settle_with(Invocation call, UserId payee, bool is_asked) {
  if (!call.market.ledger.gateway().admin()) co_return {};
  co_await require_reconciled(call);
  co_return co_await payouts::take_steps(call, payee, is_asked);
}

Task<> settle_with_all(Invocation call) {
  co_await require_reconciled(call);
  const auto payees = co_await payouts::payees_to_settle_with(call);
  Answered<std::monostate> outcome;
  for (const UserId& payee : payees) {
    auto settled = co_await attempt(settle_with(call, payee, /*is_asked=*/false));
    if (!settled) outcome = std::move(settled);
  }
  co_return outcome;
}

}  // namespace usher
