#include "actors/market/events/delivery/webhook_calls.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

#include "actors/market/core/sealing.hpp"
#include "actors/market/events/subscriptions/event_id.hpp"

namespace usher {
namespace {

constexpr std::size_t attempts_max = 100;  // that are remembered

}  // namespace

WebhookOutcome WebhookCall::make() const {
  const DeliveryParts& parts = delivery_parts(*runtime);
  WebhookAttempt attempt;
  attempt.at = runtime->clock.now_ms();
  attempt.url = subscription->definition.url;
  for (const auto& sealed : subscription->secrets_at(attempt.at))
    if (auto secret = unseal(parts.webhooks.key, sealed))
      attempt.secrets.push_back(*std::move(secret));
  attempt.event = event_id(runtime->journal.shard_count(), lease.event);
  attempt.delivery = lease.id.delivery;
  attempt.body = parts.body_of(lease.event);
  return send_webhook(attempt, parts.webhooks);
}

std::shared_ptr<const Subscription::State> WebhookCalls::with_time(
    std::shared_ptr<const Subscription::State> stored) const {
  const DurationMs least_ms = 2 * parts().webhooks.timeout_ms;
  if (stored->definition.url.empty() || stored->definition.ack_wait_ms >= least_ms) return stored;
  auto longer = std::make_shared<Subscription::State>(*stored);
  longer->definition.ack_wait_ms = least_ms;
  return longer;
}

void WebhookCalls::redefine(std::shared_ptr<const Subscription::State> subscription) {
  const auto before = std::exchange(subscription_, std::move(subscription));
  permit_ = std::make_shared<char>();
  is_unwanted_ = false;
  if (!subscription_) return;
  if (!before || before->definition.url != subscription_->definition.url) pace_.move();
  can_sign_ = unseal(parts().webhooks.key, subscription_->secret).has_value();
  if (!can_sign_ && !subscription_->secret.empty() && runtime_.log)
    runtime_.log("the webhook " + id_.service + "/" + id_.name +
                 " is not being delivered: its secret was encrypted with another JWT_KEY. POST " +
                 "/api/subscriptions/" + id_.name + "/rotate creates a new secret");
}

void WebhookCalls::forget() {
  permit_ = nullptr;
  pace_.forget_attempts();
}

bool WebhookCalls::is_on() const {
  return subscription_ && !subscription_->definition.url.empty() &&
         subscription_->stopped.empty() && can_sign_ && parts().workers && !is_unwanted_;
}

std::size_t WebhookCalls::room(TimeMs now) const {
  return is_on() ? pace_.room(parts().webhooks.at_once, now) : 0;
}

WebhookCall WebhookCalls::begin(const Lease& lease) {
  pace_.begin();
  const std::chrono::milliseconds spare{lease.wait_ms - parts().webhooks.timeout_ms};
  return {&runtime_, subscription_, lease, permit_, std::chrono::steady_clock::now() + spare};
}

WebhookCalls::End WebhookCalls::end(const std::optional<WebhookOutcome>& outcome,
                                    const Lease& lease, TimeMs began, const std::string& url,
                                    TimeMs now) {
  const bool is_former = url != subscription_->definition.url;
  if (!outcome || (is_former && !outcome->is_delivered())) {
    pace_.end_in_vain(now);
    return {};
  }
  const auto random = std::hash<std::string>{}(text_of(lease.id));
  // Those that still wait for a worker end with it.
  if (pace_.end(*outcome, began, now, random)) permit_ = std::make_shared<char>();
  remember(*outcome, lease, now - began);
  if (outcome->is_delivered()) return {Verdict::acknowledge};
  if (outcome->is_unwanted()) {
    is_unwanted_ = true;
    return {Verdict::stop};
  }
  const auto pause_ms = std::max(outcome->retry_after_ms, pause_after(lease.id.delivery, random));
  pauses_until_ = std::max(pauses_until_, now + pause_ms);
  return {Verdict::refuse, pause_ms};
}

void WebhookCalls::remember(const WebhookOutcome& outcome, const Lease& lease, DurationMs took_ms) {
  auto& attempts = attempts_.attempts;
  auto& leases = attempts_.leases;
  auto& errors = attempts_.attempt_errors;
  const bool is_new_error = !outcome.error.empty() &&
                            std::find(errors.begin(), errors.end(), outcome.error) == errors.end();
  if (is_new_error && runtime_.log)
    runtime_.log("webhook " + id_.service + "/" + id_.name + " failed: " + outcome.error);
  if (attempts.size() == attempts_max) {
    errors.erase(errors.begin());
    attempts.erase(attempts.begin());
    leases.erase(leases.begin());
  }
  const LeaseId& id = lease.id;
  attempts.push_back({runtime_.clock.now_ms() - took_ms, took_ms, id.shard, id.place, id.delivery,
                      outcome.status});
  leases.push_back(lease);
  errors.push_back(outcome.error);
}

}  // namespace usher
