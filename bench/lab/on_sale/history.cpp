#include "bench/lab/on_sale/history.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace usher::lab::on_sale {
namespace {

std::string about_party(PartyIndex index, const char* fault) {
  return "party " + std::to_string(index) + ' ' + fault;
}

const char* fault_of_answer(const Party& party, const Outcome& outcome, bool has_sync_times) {
  if (outcome.started_ns == 0)
    return outcome.verdict == Verdict::none ? nullptr : "was answered without having asked";
  if (outcome.verdict == Verdict::none || outcome.answered_ns == 0) return "was never answered";
  if (outcome.verdict == Verdict::failed) return "got neither its seats nor a refusal";
  if (outcome.started_ns < party.due_ns || outcome.answered_ns < outcome.started_ns)
    return "was served before it arrived";
  if (has_sync_times && outcome.verdict == Verdict::held &&
      (outcome.synced_ns == 0 || outcome.answered_ns < outcome.synced_ns))
    return "was answered before its hold was durable";
  return nullptr;
}

}  // namespace

// Seats are never released, so no search is needed: if the holds are disjoint, each can take effect
// when it starts, and each refusal when it is answered.
std::optional<std::string> fault_of(const Plan& plan, const History& history) {
  if (history.outcomes.size() != plan.parties.size() || history.taken.size() != plan.all_rows())
    return "the history is incomplete";
  std::vector<Seats> held(plan.all_rows());
  std::vector<std::vector<PartyIndex>> holders(plan.all_rows());
  for (PartyIndex index = 0; index < plan.parties.size(); ++index) {
    const Party& party = plan.parties[index];
    const Outcome& outcome = history.outcomes[index];
    if (const char* fault = fault_of_answer(party, outcome, history.has_sync_times))
      return about_party(index, fault);
    if (outcome.verdict != Verdict::held) continue;
    const std::size_t row = plan.row_of(party);
    if ((held[row] & party.seats) != 0) return about_party(index, "shares a seat with another");
    held[row] |= party.seats;
    holders[row].push_back(index);
  }
  for (PartyIndex index = 0; index < plan.parties.size(); ++index) {
    const Party& party = plan.parties[index];
    const Outcome& outcome = history.outcomes[index];
    const auto explains_refusal = [&](PartyIndex holder) {
      const Outcome& hold = history.outcomes[holder];
      return (plan.parties[holder].seats & party.seats) != 0 &&
             (history.has_sync_times ? hold.synced_ns : hold.started_ns) <= outcome.answered_ns;
    };
    if (outcome.verdict == Verdict::refused &&
        std::ranges::none_of(holders[plan.row_of(party)], explains_refusal))
      return about_party(index, "was refused before any of its seats was taken");
  }
  if (held != history.taken) return "the final state differs from the answers";
  return std::nullopt;
}

std::vector<double> latencies_us(const Plan& plan, const History& history) {
  std::vector<double> latencies;
  for (std::size_t index = plan.parties.size() / 10; index < plan.parties.size(); ++index) {
    const Nanoseconds answered_ns = history.outcomes[index].answered_ns;
    latencies.push_back(answered_ns == 0
                            ? std::numeric_limits<double>::infinity()
                            : static_cast<double>(answered_ns - plan.parties[index].due_ns) / 1e3);
  }
  std::ranges::sort(latencies);
  return latencies;
}

double quantile(const std::vector<double>& sorted, double share) {
  const auto rank = static_cast<std::size_t>(std::ceil(share * static_cast<double>(sorted.size())));
  return sorted[std::max<std::size_t>(rank, 1) - 1];
}

}  // namespace usher::lab::on_sale
