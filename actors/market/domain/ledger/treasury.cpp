#include "actors/market/domain/ledger/treasury.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/rejection.hpp"

namespace usher {
namespace treasury_rules {
namespace {

template <class Days>
auto find_day(Days& days, const Treasury::DayCosts& wanted) {
  return std::find_if(days.begin(), days.end(),
                      [&](const Treasury::DayCosts& each) { return each.has_key_of(wanted); });
}

// Each day counts once, by the fees of its part with noon.
std::size_t days_in(const std::vector<Treasury::DayCosts>& costs) {
  return static_cast<std::size_t>(std::ranges::count_if(costs, [](const Treasury::DayCosts& each) {
    return !each.category && each.day % Treasury::day_ms == 0;
  }));
}

std::pair<LedgerAccount, LedgerAccount> accounts_of(const Treasury::DayCosts& costs) {
  using enum LedgerAccount;
  if (!costs.category) return {gateway_fees, gateway_costs};
  if (*costs.category == Treasury::foreign) return {foreign_money, other_services};
  return {other_changes, unclassified};
}

std::optional<Treasury::Event> change_costs(const Treasury::State& state,
                                            const Treasury::DayCosts& costs) {
  const auto known = find_day(state.costs, costs);
  const bool is_new = known == state.costs.end();
  const bool is_full =
      days_in(state.costs) >= Treasury::days_max || state.costs.size() >= Treasury::records_max;
  if (is_new && is_full && costs.day <= state.costs.front().day) return std::nullopt;
  const std::int64_t more = costs.total.minor - (is_new ? 0 : known->total.minor);
  const std::int64_t paid = costs.paid_out.value_or(Money{}).minor -
                            (is_new ? 0 : known->paid_out.value_or(Money{}).minor);
  if (more == 0 && paid == 0) return std::nullopt;
  const auto entry = [&](LedgerAccount from, LedgerAccount to, std::int64_t amount) {
    Entry made{costs.day, books_of(costs.mode)};
    if (amount != 0) made.postings = {{from, {-amount}}, {to, {amount}}};
    return made;
  };
  const auto [credited, debited] = accounts_of(costs);
  Treasury::CostsChanged changed{costs, entry(credited, debited, more)};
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
  } else if (const auto* set = std::get_if<SetVenue>(&command)) {
    if (set->is_venue != state->is_venue.has_value()) event = VenueSet{set->is_venue};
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
    while (treasury_rules::days_in(next.costs) > days_max || next.costs.size() > records_max)
      next.costs.erase(next.costs.begin());
  } else if (const auto* set = std::get_if<VenueSet>(&event)) {
    next.is_venue = set->is_venue ? std::optional{true} : std::nullopt;
  }
  return next;
}

}  // namespace usher
