#include "actors/market/domain/outbox/mail.hpp"

#include <algorithm>
#include <array>

#include "actors/market/domain/rejection.hpp"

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
                                "transfer_sent",
                                "show_changed",
                                "hold_ended",
                                "ticket_voided",
                                "resale_ended",
                                "resale_undone",
                                "dispute_opened",
                                "dispute_lost",
                                "payment_returned",
                                "voided",
                                "refund_returned",
                                "payout_reversed",
                                "ticket_reinstated",
                                "invitation",
                                "seats_moved",
                                "message",
                                "resale_cancelled",
                                "sale_lost",
                                "handover_lost",
                                "resale_lost",
                                "resale_reverted",
                                "order_claimed",
                                "gift",
                                "change_address",
                                "address_notice",
                                "charged_back",
                                "dispute_won",
                                "chargeback_reversed",
                                "proceeds_withheld",
                                "tickets_restated",
                                "resale_restated",
                                "second_factor_set",
                                "second_factor_removed",
                                "organisation_notice",
                                "tickets_redirected",
                                "sign_in_link",
                                "health_failed",
                                "operator_added",
                                "operator_removed",
                                "reservation",
                                "payment_reminder",
                                "reservation_lapsed",
                                "basket_confirmation",
                                "gift_card"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(MailKind::sale)));
  return names.at(static_cast<std::size_t>(kind) - 1);
}

std::string_view name_of(MailOutcome outcome) {
  constexpr std::array names = {"sent", "rejected", "expired", "suppressed", "obsolete"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(MailOutcome::sent)));
  return names.at(static_cast<std::size_t>(outcome) - 1);
}

Mail::Decision Mail::decide(const State* state, const Command& command, TimeMs now) {
  Accepted<Event, Effect> accepted;
  if (const auto* queue = std::get_if<Queue>(&command)) {
    if (state) return accepted;
    Queued queued{queue->request, now};
    queued.order = queue->order;
    accepted.events.emplace_back(std::move(queued));
    if (!queue->address.empty()) accepted.events.emplace_back(AddressSet{queue->address});
    return accepted;
  }
  if (!state) return reject(rejections::not_found);
  if (std::holds_alternative<Resend>(command)) {
    if (!state->can_be_resent(now)) return reject(Rejection::mail_not_resendable);
    if (!state->outcome && state->attempts == 0) return Accepted<Event, Effect>{};
    return Accepted<Event, Effect>{{Requeued{now}}, {}};
  }
  if (state->outcome) return Accepted<Event, Effect>{};
  if (const auto* finish = std::get_if<Finish>(&command)) {
    Finished finished{finish->outcome};
    if (finish->error) finished.failure = Failed{*finish->error, now};
    accepted.events.emplace_back(std::move(finished));
    if (state->address) accepted.events.emplace_back(AddressErased{now});
    return accepted;
  }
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
    next.order = queued->order;
  } else if (const auto* set = std::get_if<AddressSet>(&event)) {
    next.address = set->address;
  } else if (std::holds_alternative<AddressErased>(event)) {
    next.address = std::string{};
  } else if (const auto* deferred = std::get_if<Deferred>(&event)) {
    ++next.attempts;
    next.error = deferred->error;
    next.due = deferred->due;
  } else if (const auto* finished = std::get_if<Finished>(&event)) {
    next.outcome = finished->outcome;
    if (finished->failure) {
      next.error = finished->failure->error;
      next.failed_at = finished->failure->at;
    }
  } else {
    const TimeMs at = std::get<Requeued>(event).at;
    next = {std::move(next.request), at, at, 0, {}, std::nullopt, {}, next.order, next.address};
  }
  return next;
}

}  // namespace usher
