// Events from Stripe: /api/payments/webhook.
#include <bit>

#include "actors/market/ledger/reconciler.hpp"
#include "actors/market/payments/stripe_webhook.hpp"
#include "base/log/log.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/problem.hpp"
#include "http/front/end_turn.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"

namespace usher::http {
namespace {

Response event_received(Context& context) {
  ++context.payment_counters.webhooks;
  return json_response(200, R"({"received":true})");
}

Response event_rejected(Context& context, ErrorCode why, const std::string& message) {
  // Anybody can send one, so ever fewer are logged.
  if (const std::uint64_t count = ++context.payment_counters.webhooks_rejected;
      std::has_single_bit(count))
    log::warn("refused an event at Stripe's webhook", {{"why", message}, {"count", count}});
  return error_response(400, why, message);
}

// An object that is not ours needs nothing. In every other case Stripe must send the event again.
Response event_not_applied(Context& context, const Refusal& refusal) {
  return is(refusal, Rejection::not_found) ? event_received(context) : problem(refusal);
}

// POST /api/payments/webhook  ->  200 | 400 | 404 | 409 | 503
Reply post_stripe_event(Context& context, const Request& request) {
  const RouteOptions& options = context.options;
  if (options.webhook_secrets.empty())
    co_return error_response(404, phrase("Webhooks are off: STRIPE_WEBHOOK_SECRET is not set"));
  const auto verified = stripe::verify_signature(
      request.headers.find("Stripe-Signature").value_or(""), request.body, options.webhook_secrets,
      context.market.now(), options.webhook_tolerance_ms);
  if (verified || request.body.contains(stripe::probe_mark(options.auth.key)))
    context.payment_counters.has_wrong_secret = !verified;
  if (!verified) co_return event_rejected(context, code::invalid_signature, verified.error());
  const auto hint = stripe::parse_event(request.body);
  if (!hint) co_return event_rejected(context, code::invalid_event, hint.error());
  if (hint->reference.empty()) co_return event_received(context);

  const auto payment = co_await attempt(
      context.market.payments.locate(hint->reference, hint->order, context.deadline()));
  // Charges made by earlier releases have no intent and no index entry. Reconciliation finds them.
  if (!payment && is(payment.error(), Rejection::not_found) && hint->topic != SyncTopic::payment &&
      !hint->reference.starts_with("pi_") && context.services.reconciler)
    context.services.reconciler->request_early_run(context.market.now());
  if (!payment) co_return event_not_applied(context, payment.error());
  end_turn(request);
  // A refund's or a dispute's event can arrive before the payment is settled.
  auto order = co_await attempt(sync_payment(context, *payment, SyncTopic::payment));
  if (order && hint->topic != SyncTopic::payment)
    order = co_await attempt(sync_payment(context, *payment, hint->topic));
  if (!order) co_return event_not_applied(context, order.error());
  co_return event_received(context);
}

}  // namespace

void add_payment_webhook_routes(Routes& routes) {
  routes.on("POST", "/api/payments/webhook", post_stripe_event, harmless_repeats);
}

}  // namespace usher::http
