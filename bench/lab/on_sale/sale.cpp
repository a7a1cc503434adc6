#include "bench/lab/on_sale/sale.hpp"

#include <algorithm>
#include <thread>
#include <utility>

namespace usher::lab::on_sale {

Sale::Sale(const Plan& plan, bool has_own_log)
    : plan_(plan), history_{std::vector<Outcome>(plan.parties.size())} {
  if (!plan.settings.is_durable || has_own_log) return;
  history_.has_sync_times = true;
  log_.emplace([this](const std::vector<CommitLog::Entry>& batch) {
    const Nanoseconds synced_ns = now_ns();
    if (std::ranges::contains(batch, Verdict::held, &CommitLog::Entry::verdict)) ++history_.syncs;
    for (const auto& [party, verdict] : batch) {
      if (verdict == Verdict::held) history_.outcomes[party].synced_ns = synced_ns;
      answer(party, verdict);
    }
  });
}

Nanoseconds Sale::now_ns() const {
  return std::chrono::nanoseconds{std::chrono::steady_clock::now() - opened_}.count();
}

std::optional<PartyIndex> Sale::poll() {
  for (PartyIndex next = started_; next < plan_.parties.size();) {
    const Nanoseconds now = now_ns();
    const Nanoseconds lag_ns = now - plan_.parties[next].due_ns;
    if (lag_ns > plan_.settings.lag_ns_max) break;
    if (lag_ns <= 0 || next >= answered_ + plan_.settings.in_flight_max) return std::nullopt;
    if (!started_.compare_exchange_strong(next, next + 1)) continue;
    history_.outcomes[next].started_ns = now;
    return next;
  }
  is_closed_ = true;
  return std::nullopt;
}

void Sale::work() const {
  // A longer step means that the thread was preempted, which must not count as work.
  constexpr Nanoseconds step_ns_max = 1'000;
  Nanoseconds before = now_ns();
  for (Nanoseconds left = plan_.settings.work_ns; left > 0;) {
    const Nanoseconds now = now_ns();
    left -= std::min(now - std::exchange(before, now), step_ns_max);
  }
}

void Sale::conclude(PartyIndex party, Verdict verdict) {
  if (!log_ || !log_->enqueue({party, verdict})) answer(party, verdict);
}

void Sale::answer(PartyIndex party, Verdict verdict) {
  Outcome& outcome = history_.outcomes[party];
  outcome.verdict = verdict;
  outcome.answered_ns = now_ns();
  ++answered_;
}

History Sale::finish() {
  while (answered_ < started_) std::this_thread::sleep_for(std::chrono::milliseconds{1});
  log_.reset();
  return std::move(history_);
}

}  // namespace usher::lab::on_sale
