#include "actors/market/domain/ledger/seller.hpp"

#include <algorithm>
#include <utility>

namespace usher {
namespace seller_rules {
namespace {

Seller::Decision accept(std::vector<Seller::Event> events) {
  return Accepted<Seller::Event, Seller::Effect>{std::move(events), {}};
}

Payouts payouts_of(const Seller::State& seller) { return seller.payouts.value_or(Payouts{}); }

template <class Transfers>
auto find_transfer(Transfers& transfers, const std::string& reference) {
  return std::find_if(transfers.begin(), transfers.end(),
                      [&](const Transfer& each) { return each.reference == reference; });
}

PayoutStep offset_step(const PayeeStanding& standing) {
  PayoutStep step{.kind = PayoutStep::Kind::offset, .mode = standing.mode};
  for (PayeeDebt debt : standing.debts) {
    debt.amount = std::min(debt.amount, Money{standing.payable.minor - step.amount.minor});
    if (debt.amount == Money{}) break;
    step.amount.minor += debt.amount.minor;
    step.offsets.push_back(debt);
  }
  return step;
}

std::optional<PayoutStep> reversal_step(const Payouts& payouts, const PayeeStanding& standing) {
  std::int64_t missing = -standing.payable.minor;
  std::int64_t least = 0;
  for (const PayeeDebt& debt : standing.debts) {
    if (debt.is_direct) continue;
    missing += debt.amount.minor;
    if (least == 0) least = missing;
  }
  if (missing <= 0) return std::nullopt;
  if (least == 0) least = missing;
  const auto in_units = [unit = standing.unit](std::int64_t amount) {
    return amount + (unit - amount % unit) % unit;
  };
  missing = std::clamp(payouts.reversal_max.value_or(Money{missing}).minor, least, missing);
  for (auto each = payouts.transfers.rbegin(); each != payouts.transfers.rend(); ++each) {
    const std::int64_t left = each->amount.minor - each->reversed.minor;
    if (each->mode == standing.mode && left > 0)
      return PayoutStep{.kind = PayoutStep::Kind::reversal,
                        .mode = standing.mode,
                        .amount = {std::min(left, in_units(missing))},
                        .reverses = *each,
                        .least = {std::min(left, in_units(least))}};
  }
  return std::nullopt;
}

bool completes(const Transfer& transfer, const PayoutStep& step) {
  if (!step.reverses) return transfer.step == step.id;
  return transfer.reference == step.reverses->reference &&
         transfer.reversed.minor >= step.reverses->reversed.minor + step.amount.minor;
}

Seller::Decision handle(const Seller::State* seller, const Seller::RecordAccount& record, TimeMs) {
  const PayoutAccount& account = record.account;
  const PayoutAccount* known = seller ? seller->account_in(account.mode) : nullptr;
  if (known && (known->id != account.id || *known == account)) return accept({});
  return accept({Seller::AccountRecorded{account}});
}

Seller::Decision handle(const Seller::State* seller, const Seller::StartStep& start, TimeMs now) {
  if (!seller) return reject(Rejection::not_found);
  auto step = seller->next_step(start.standing, now);
  if (!step) return accept({});
  step->id = start.id;
  return accept({Seller::StepStarted{*std::move(step)}});
}

Seller::Decision handle(const Seller::State* seller, const Seller::RecordTransfers& record,
                        TimeMs now) {
  if (!seller) return reject(Rejection::not_found);
  const Payouts payouts = payouts_of(*seller);
  std::vector<Seller::Event> events;
  std::vector<Transfer> known = payouts.transfers;
  bool is_done = false;
  for (const Transfer& transfer : record.transfers) {
    is_done = is_done || (payouts.step && completes(transfer, *payouts.step));
    const auto old = find_transfer(known, transfer.reference);
    const bool is_new = old == known.end();
    if (is_new ? transfer.at <= payouts.forgotten_until : transfer.reversed <= old->reversed)
      continue;
    const std::int64_t moved =
        (is_new ? transfer.amount : old->reversed).minor - transfer.reversed.minor;
    (is_new ? known.emplace_back() : *old) = transfer;
    Entry entry{now, books_of(transfer.mode), record.payee};
    if (moved != 0)
      entry.postings = {{LedgerAccount::transfers, {-moved}}, {LedgerAccount::payable, {moved}}};
    events.emplace_back(Seller::TransferChanged{transfer, std::move(entry)});
  }
  if (is_done) events.emplace_back(Seller::StepFinished{{}, now});
  return accept(std::move(events));
}

Seller::Decision handle(const Seller::State* seller, const Seller::FinishStep& finish, TimeMs now) {
  if (!seller) return reject(Rejection::not_found);
  const auto step = payouts_of(*seller).step;
  if (!step || step->id != finish.id) return accept({});
  return accept({Seller::StepFinished{finish.refusal, now}});
}

void apply(Payouts& payouts, const Seller::StepStarted& e) { payouts.step = e.step; }

void apply(Payouts& payouts, const Seller::TransferChanged& e) {
  auto& transfers = payouts.transfers;
  const auto known = find_transfer(transfers, e.transfer.reference);
  (known == transfers.end() ? transfers.emplace_back() : *known) = e.transfer;
  std::stable_sort(transfers.begin(), transfers.end(),
                   [](const Transfer& a, const Transfer& b) { return a.at < b.at; });
  if (transfers.size() <= Seller::transfers_max) return;
  payouts.forgotten_until = transfers.front().at;
  transfers.erase(transfers.begin());
}

void apply(Payouts& payouts, const Seller::StepFinished& e) {
  const PayoutStep step = std::exchange(payouts.step, std::nullopt).value_or(PayoutStep{});
  if (step.kind == PayoutStep::Kind::offset) return;
  const bool is_refused = !e.refusal.empty();
  // The gateway reverses all or nothing, and a part may cover some of the debts.
  if (is_refused && step.reverses && step.amount > step.least) {
    payouts.reversal_max = Money{step.amount.minor / 2};
    payouts.refused_at = 0;
    return;
  }
  if (is_refused || !step.reverses) payouts.reversal_max.reset();
  payouts.refusals = e.refusal.empty() ? 0 : payouts.refusals + 1;
  payouts.refused_at = e.at;
  payouts.refusal = e.refusal;
}

}  // namespace
}  // namespace seller_rules

const PayoutAccount* Seller::State::account_in(PaymentMode mode) const {
  for (const PayoutAccount& account : accounts)
    if (account.mode == mode) return &account;
  return nullptr;
}

std::optional<PayoutStep> Seller::State::next_step(const PayeeStanding& standing,
                                                   TimeMs now) const {
  const Payouts known = seller_rules::payouts_of(*this);
  if (known.step || standing.unit < 1) return std::nullopt;
  if (!standing.debts.empty() && standing.payable > Money{})
    return seller_rules::offset_step(standing);
  if (!standing.is_asked && now < known.refused_at + delay_after_refusals(known.refusals) &&
      known.refusals > 0)
    return std::nullopt;
  if (!standing.debts.empty() || standing.payable < Money{})
    return seller_rules::reversal_step(known, standing);
  const std::int64_t free = standing.payable.minor - standing.at_risk.minor;
  if (standing.is_blocked || free < standing.unit || !account_in(standing.mode))
    return std::nullopt;
  return PayoutStep{.mode = standing.mode, .amount = {free - free % standing.unit}};
}

Seller::Decision Seller::decide(const State* state, const Command& command, TimeMs now) {
  return std::visit([&](const auto& c) { return seller_rules::handle(state, c, now); }, command);
}

Seller::State Seller::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  std::visit(
      [&next]<class E>(const E& e) {
        if constexpr (std::is_same_v<E, AccountRecorded>) {
          std::erase_if(next.accounts,
                        [&](const PayoutAccount& old) { return old.mode == e.account.mode; });
          next.accounts.push_back(e.account);
        } else {
          if (!next.payouts) next.payouts.emplace();
          seller_rules::apply(*next.payouts, e);
        }
      },
      event);
  return next;
}

}  // namespace usher
