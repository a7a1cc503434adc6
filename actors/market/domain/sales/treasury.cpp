#include "actors/market/domain/sales/treasury.hpp"

#include <algorithm>

#include "actors/market/domain/rejection.hpp"

namespace usher {
namespace treasury_rules {
namespace {

template <class Days>
auto find_day(Days& days, const Treasury::DayCosts& wanted) {
  return std::find_if(days.begin(), days.end(), [&](const Treasury::DayCosts& each) {
    return each.mode == wanted.mode && each.day == wanted.day;
  });
}

std::optional<Treasury::Event> change_costs(const Treasury::State& state,
                                            const Treasury::DayCosts& costs) {
  const auto known = find_day(state.costs, costs);
  const bool is_new = known == state.costs.end();
  if (is_new && state.costs.size() >= Treasury::days_max && costs.day <= state.costs.front().day)
    return std::nullopt;
  const std::int64_t more = costs.total.minor - (is_new ? 0 : known->total.minor);
  const std::int64_t paid = costs.paid_out.value_or(Money{}).minor -
                            (is_new ? 0 : known->paid_out.value_or(Money{}).minor);
  if (more == 0 && paid == 0) return std::nullopt;
  const auto entry = [&](LedgerAccount from, LedgerAccount to, std::int64_t amount) {
    Entry made{costs.day, books_of(costs.mode)};
    if (amount != 0) made.postings = {{from, {-amount}}, {to, {amount}}};
    return made;
  };
  Treasury::CostsChanged changed{
      costs, entry(LedgerAccount::gateway_fees, LedgerAccount::gateway_costs, more)};
  if (paid != 0) changed.payouts = entry(LedgerAccount::bank_payouts, LedgerAccount::bank, paid);
  return changed;
}

}  // namespace
}  // namespace treasury_rules

Treasury::Decision Treasury::decide(const State* state, const Command& command, TimeMs) {
  std::optional<Event> event;
  if (const auto* open = std::get_if<Open>(&command)) {
    if (!state)
      event =
          open->backup_end ? RestoreChanged{open->started_at, open->backup_end} : RestoreChanged{};
    else if (state->restored_at == undated)
      event = RestoreChanged{open->started_at, state->backup_end};
  } else if (!state) {
    return reject(Rejection::not_found);
  } else if (const auto* record = std::get_if<RecordCosts>(&command)) {
    event = treasury_rules::change_costs(*state, record->costs);
  } else if (state->restored_at) {
    event = RestoreChanged{};
  }
  Accepted<Event, Effect> accepted;
  if (event) accepted.events.push_back(*std::move(event));
  return accepted;
}

Treasury::State Treasury::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  if (const auto* restore = std::get_if<RestoreChanged>(&event)) {
    next.restored_at = restore->restored_at;
    next.backup_end = restore->backup_end;
  } else if (const auto* changed = std::get_if<CostsChanged>(&event)) {
    const auto known = treasury_rules::find_day(next.costs, changed->costs);
    (known == next.costs.end() ? next.costs.emplace_back() : *known) = changed->costs;
    std::stable_sort(next.costs.begin(), next.costs.end(),
                     [](const DayCosts& a, const DayCosts& b) { return a.day < b.day; });
    if (next.costs.size() > days_max) next.costs.erase(next.costs.begin());
  }
  return next;
}

}  // namespace usher
