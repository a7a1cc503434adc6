#include "actors/market/domain/accounts/mail.hpp"

#include <algorithm>
#include <array>

namespace usher {

std::string_view name_of(MailKind kind) {
  constexpr std::array names = {"confirm_address",
                                "reset_password",
                                "password_changed",
                                "confirmation",
                                "sale",
                                "refund",
                                "show_cancelled",
                                "waiting_list_offer",
                                "transfer_received",
                                "transfer_sent"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(MailKind::sale)));
  return names.at(static_cast<std::size_t>(kind) - 1);
}

std::string_view name_of(MailOutcome outcome) {
  constexpr std::array names = {"sent", "rejected", "expired", "suppressed", "obsolete"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(MailOutcome::sent)));
  return names.at(static_cast<std::size_t>(outcome) - 1);
}

Mail::Decision Mail::decide(const State* state, const Command& command, TimeMs now) {
  if (!state) return reject(rejections::not_found);
  if (state->outcome) return Accepted<Event, Effect>{};
  if (const auto* finish = std::get_if<Finish>(&command))
    return Accepted<Event, Effect>{{Finished{finish->outcome}}, {}};
  const std::string& error = std::get<Defer>(command).error;
  const DurationMs delay =
      error == over_limit
          ? retry_ms_max
          : std::min(retry_step_ms * static_cast<DurationMs>(state->attempts + 1), retry_ms_max);
  return Accepted<Event, Effect>{{Deferred{error, now + delay}}, {}};
}

Mail::State Mail::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  if (const auto* queued = std::get_if<Queued>(&event)) {
    next.request = queued->request;
    next.queued_at = next.due = queued->at;
  } else if (const auto* deferred = std::get_if<Deferred>(&event)) {
    ++next.attempts;
    next.error = deferred->error;
    next.due = deferred->due;
  } else {
    next.outcome = std::get<Finished>(event).outcome;
  }
  return next;
}

}  // namespace usher
