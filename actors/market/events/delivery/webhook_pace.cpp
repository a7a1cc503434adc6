#include "actors/market/events/delivery/webhook_pace.hpp"

#include <algorithm>

namespace usher {
namespace {

constexpr DurationMs quick_ms = 2'000;     // an answer within that is
constexpr DurationMs again_ms = 1'000;     // after an attempt that was none
constexpr std::uint64_t silences_max = 3;  // the pause grows to two minutes

}  // namespace

std::size_t WebhookPace::room(std::size_t at_once, TimeMs now) const {
  if (rests_until_ > now) return 0;
  const std::size_t most = is_quick_ ? at_once : 1;
  return most - std::min(most, under_way_);
}

bool WebhookPace::end(const WebhookOutcome& outcome, TimeMs began, TimeMs now,
                      std::uint64_t random) {
  --under_way_;
  const bool has_answered = outcome.status != 0;
  is_quick_ = has_answered && now - began < quick_ms;
  if (has_answered) silences_ = 0;
  // What it wishes is about all that it is sent.
  DurationMs rest_ms = outcome.is_delivered() ? 0 : outcome.retry_after_ms;
  // A server that says nothing at all takes a worker's whole time with each attempt, so it is asked
  // ever more seldom. Attempts that were under way together are one silence.
  const bool is_silent = !has_answered && began >= rests_until_;
  if (is_silent) {
    silences_ = std::min(silences_ + 1, silences_max);
    rest_ms = pause_after(silences_, random);
  }
  if (rest_ms > 0) rests_until_ = std::max(rests_until_, now + rest_ms);
  return is_silent;
}

void WebhookPace::end_in_vain(TimeMs now) {
  --under_way_;
  rests_until_ = std::max(rests_until_, now + again_ms);
}

}  // namespace usher
