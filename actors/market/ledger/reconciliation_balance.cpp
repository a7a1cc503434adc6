#include "actors/market/ledger/reconciliation_balance.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include "actors/market/shows/local_time.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace balance_days {
namespace {

// Treasury::DayCosts::day for a change at this time.
TimeMs key_of_day(TimeMs time, const std::string& zone) {
  const TimeMs utc_day = BalanceHistory::day_of(time);
  const TimeMs noon = utc_day + Treasury::day_ms / 2;
  const std::string date = local_date_text(time, zone);
  if (date == local_date_text(noon, zone)) return utc_day;
  return std::max(utc_day, start_of_day(date, zone).value_or(utc_day)) - Treasury::day_ms / 2;
}

}  // namespace
}  // namespace balance_days

TimeMs BalanceHistory::day_of(TimeMs time) { return time - time % Treasury::day_ms; }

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

std::vector<Treasury::DayCosts> BalanceHistory::costs_by_day(PaymentMode mode,
                                                             const std::string& zone) const {
  std::map<std::string, std::map<TimeMs, double>> rates;  // by currency
  for (const auto& [id, change] : changes_)
    if (change.rate > 0) rates[change.currency].emplace(change.at, change.rate);
  struct Sums {
    double costs = 0;
    double paid_out = 0;
  };
  std::map<std::pair<TimeMs, std::string>, Sums> sums;  // by day and category
  for (const auto& [id, change] : changes_) {
    const auto& known = rates[change.currency];
    if (known.empty()) continue;
    const auto later = known.upper_bound(change.at);
    const double nearest = (later == known.begin() ? later : std::prev(later))->second;
    const double rate = change.rate > 0 ? change.rate : nearest;
    INVARIANT(rate > 0);
    const TimeMs day = balance_days::key_of_day(change.at, zone);
    const auto converted = [rate](std::int64_t units) { return static_cast<double>(units) / rate; };
    const bool has_owner = change.account || !change.charge.empty();
    if (has_owner && !claimed_sources_.contains(change.source)) {
      sums[{day, std::string{Treasury::foreign}}].costs -= converted(change.net);
      continue;
    }
    Sums& sum = sums[{day, {}}];
    sum.costs += converted(change.cost);
    sum.paid_out += converted(change.paid_out);
    if (!change.unknown_category.empty())
      sums[{day, change.unknown_category}].costs -= converted(change.net + change.cost);
  }
  std::vector<Treasury::DayCosts> costs;
  costs.reserve(sums.size());
  for (const auto& [key, sum] : sums) {
    costs.push_back({mode, key.first, Money{std::llround(sum.costs)}});
    if (const Money paid{std::llround(sum.paid_out)}; paid != Money{}) costs.back().paid_out = paid;
    if (!key.second.empty()) costs.back().category = key.second;
  }
  return costs;
}

std::vector<Treasury::DayCosts> costs_to_record(const std::vector<Treasury::DayCosts>& posted,
                                                const std::vector<Treasury::DayCosts>& found) {
  std::vector<Treasury::DayCosts> records;
  for (const Treasury::DayCosts& old : posted) {
    const auto has_its_day = [&](const Treasury::DayCosts& each) {
      return each.mode == old.mode &&
             BalanceHistory::day_of(each.booked_at()) == BalanceHistory::day_of(old.booked_at());
    };
    const auto has_its_key = [&](const Treasury::DayCosts& each) { return each.has_key_of(old); };
    const Treasury::DayCosts emptied{old.mode, old.day, {}, {}, old.category};
    if (old != emptied && std::ranges::any_of(found, has_its_day) &&
        std::ranges::none_of(found, has_its_key))
      records.push_back(emptied);
  }
  for (const Treasury::DayCosts& each : found)
    if (!std::ranges::contains(posted, each)) records.push_back(each);
  return records;
}

}  // namespace usher
