#include "actors/market/domain/invoices/invoicer.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/rejection.hpp"

namespace usher {
namespace invoicer_rules {
namespace {

constexpr std::size_t number_digits_min = 6;

std::string padded(std::uint64_t number) {
  const std::string text = std::to_string(number);
  return std::string(number_digits_min - std::min(number_digits_min, text.size()), '0') + text;
}

// The second in which it begins, in Unix time. No earlier series can have that name.
std::string series_name(TimeMs now) { return std::to_string(now / 1'000) + '-'; }

Invoicer::Issued numbered(const Invoicer::State& state, const Invoicer::Issue& issue, TimeMs now) {
  const Invoicer::Details& details = state.details;
  Invoicer::Issued issued{issue.drafts, state.live, state.test};
  for (Document& document : issued.documents) {
    Invoicer::Series& series = document.is_test ? issued.test : issued.live;
    if (series.history != issue.history) series = {issue.history, series_name(now), 0};  // I3
    document.number =
        (document.is_test ? "TEST-" : "") + details.prefix + series.name + padded(++series.count);
    document.issued_at = now;
    document.seller = details.party;
    document.note = details.note;
    if (!details.time_zone.empty()) document.time_zone = details.time_zone;
  }
  return issued;
}

}  // namespace
}  // namespace invoicer_rules

Invoicer::Decision Invoicer::decide(const State* state, const Command& command, TimeMs now) {
  Accepted<Event, Effect> accepted;
  if (const auto* set = std::get_if<SetDetails>(&command)) {
    if (!state || state->details != set->details)
      accepted.events.emplace_back(DetailsSet{set->details});
  } else if (!state) {
    return reject(Rejection::not_found);
  } else if (const auto* issue = std::get_if<Issue>(&command)) {
    if (!state->batch.empty()) return reject(Rejection::stale_version);  // I2
    accepted.events.emplace_back(invoicer_rules::numbered(*state, *issue, now));
  } else if (const auto* wanted = std::get_if<SetBank>(&command)) {
    if (state->bank != wanted->bank) accepted.events.emplace_back(BankSet{wanted->bank});
  } else if (!state->batch.empty()) {
    accepted.events.emplace_back(BatchFinished{});
  }
  return accepted;
}

Invoicer::State Invoicer::evolve(const State* state, const Event& event) {
  if (const auto* issued = std::get_if<Issued>(&event))
    return {state ? state->details : Details{}, issued->live, issued->test, issued->documents,
            state ? state->bank.as_optional() : std::nullopt};
  State next = state ? *state : State{};
  if (const auto* set = std::get_if<DetailsSet>(&event))
    next.details = set->details;
  else if (const auto* changed = std::get_if<BankSet>(&event))
    next.bank = changed->bank;
  else
    next.batch.clear();
  return next;
}

}  // namespace usher
