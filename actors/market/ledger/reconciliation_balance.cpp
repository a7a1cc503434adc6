#include "actors/market/ledger/reconciliation_balance.hpp"

#include <cmath>
#include <iterator>
#include <utility>

#include "base/invariant.hpp"

namespace usher {

TimeMs BalanceHistory::day_of(TimeMs time) {
  constexpr DurationMs day_ms = 86'400'000;
  return time - time % day_ms;
}

void BalanceHistory::add(BalanceChange change) {
  std::string id = change.id;
  if (changes_.contains(id)) return;
  if (change.account) by_source_[change.source].push_back(id);
  if (!change.charge.empty()) sources_by_charge_[change.charge].insert(change.source);
  changes_.emplace(std::move(id), std::move(change));
}

void BalanceHistory::add_source(const std::string& source, MovedMoney& moved) const {
  const auto ids = by_source_.find(source);
  if (ids == by_source_.end()) return;
  for (const std::string& id : ids->second) {
    const BalanceChange& change = changes_.at(id);
    const LedgerAccount account = change.account.value();
    moved.is_empty = false;
    if (account == LedgerAccount::charges) moved.charge_currency = change.currency;
    if (!change.amount)
      moved.inexact.insert(account);
    else if (change.is_pending)
      moved.pending_refunds += change.amount->minor;
    else
      moved.sums.add(account, change.amount->minor);
  }
}

MovedMoney BalanceHistory::of_charge(const std::string& charge) const {
  MovedMoney moved;
  if (const auto sources = sources_by_charge_.find(charge); sources != sources_by_charge_.end())
    for (const std::string& source : sources->second) add_source(source, moved);
  return moved;
}

MovedMoney BalanceHistory::of_transfer(const std::string& transfer) const {
  MovedMoney moved;
  add_source(transfer, moved);
  return moved;
}

void BalanceHistory::claim(const std::string& id) {
  if (by_source_.contains(id)) claimed_sources_.insert(id);
  if (const auto sources = sources_by_charge_.find(id); sources != sources_by_charge_.end())
    claimed_sources_.insert(sources->second.begin(), sources->second.end());
}

std::vector<Treasury::DayCosts> BalanceHistory::costs_by_day(PaymentMode mode) const {
  std::map<std::string, std::map<TimeMs, double>> rates;  // by currency
  for (const auto& [id, change] : changes_)
    if (change.rate > 0) rates[change.currency].emplace(change.at, change.rate);
  struct Sums {
    double costs = 0;
    double paid_out = 0;
  };
  std::map<TimeMs, Sums> sums;
  for (const auto& [id, change] : changes_) {
    const auto& known = rates[change.currency];
    if (known.empty() || (change.account && !claimed_sources_.contains(change.source))) continue;
    const auto later = known.upper_bound(change.at);
    const double nearest = (later == known.begin() ? later : std::prev(later))->second;
    const double rate = change.rate > 0 ? change.rate : nearest;
    INVARIANT(rate > 0);
    Sums& sum = sums[day_of(change.at)];
    sum.costs += static_cast<double>(change.cost) / rate;
    sum.paid_out += static_cast<double>(change.paid_out) / rate;
  }
  std::vector<Treasury::DayCosts> costs;
  costs.reserve(sums.size());
  for (const auto& [day, sum] : sums) {
    costs.push_back({mode, day, Money{std::llround(sum.costs)}});
    if (const Money paid{std::llround(sum.paid_out)}; paid != Money{}) costs.back().paid_out = paid;
  }
  return costs;
}

}  // namespace usher
