// Paying: /api/payments, and the state of an order's payment.
#include <utility>

#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/checkout.hpp"
#include "http/core/context.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "http/core/form.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/core/validation.hpp"
#include "http/front/end_turn.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"
#include "http/sales/payment_forms.hpp"
#include "http/sales/placing.hpp"

namespace usher::http {
namespace {

SandboxControls* sandbox_of(const Context& context) {
  return context.services.gateway ? context.services.gateway->sandbox() : nullptr;
}

Response payment_response(const Order::State& order, const PaymentId& id) {
  const Order::Payment* payment = order.find_payment(id);
  const bool is_challenged = payment && payment->is_challenged();
  auto body = json_of([&](JsonWriter& json) {
    json.begin_object().field("id", id);
    if (is_challenged)
      json.field("status", "requires_action").field("clientSecret", payment->intent.client_secret);
    json.end_object();
  });
  return json_response(is_challenged ? 202 : 201, std::move(body));
}

// POST /api/payments {paymentMethod | token, orderId}
//   ->  201 | 202 | 400 | 401 | 402 | 404 | 422 | 429 | 503
// The payment's id is the charge's idempotency key at the gateway, so a repeat under the same
// Idempotency-Key waits for, or meets, the outcome of the first.
Reply post_payment(Context& context, const Request& request, const Body& body,
                   const Session& session) {
  Market& market = context.market;
  const auto payment = co_await payment_form.read(body);
  auto key = co_await key_of(request, context.options.idempotency_key_length_max);
  const auto terms = co_await terms_in(context, body);

  const auto once = scoped_to(payment.order.slot(), key,
                              once_of(key, session.user.text, "POST /api/payments",
                                      {payment.order.hex(), payment.token}, context.deadline()));
  PaymentAttempt charge{payment.order,
                        market.ids.new_payment_id(payment.order.slot()),
                        payment.token,
                        client_key(request.client),
                        context.options.payment_wait_ms,
                        terms};
  charge.standing = co_await standing_of(context, request, session.user);
  end_turn(request);
  const auto paid = co_await pay_once(context.call_by(session.user), std::move(charge), once.key);
  // The sandbox sends no webhooks.
  if (const auto* sandbox = sandbox_of(context); sandbox && sandbox->causes_dispute(payment.token))
    co_await attempt(sync_payment(context, {payment.order, paid.payment}, SyncTopic::disputes));
  co_return payment_response(*paid.order.state, paid.payment);
}

// GET /api/orders/:id/payment  ->  200 | 401 | 404 | 503
Reply get_sale(Context& context, const Request&, const SaleAccess& sale) {
  return render_sale(context, sale.id, sale.order, sale.viewer);
}

std::vector<SyncTopic> topics_to_sync(const SaleAccess& sale) {
  if (sale.order.state->payments.empty()) return {};
  if (!sale.order.state->captured_payment()) return {SyncTopic::payment};
  if (!sale.viewer.is_seller) return {};
  return {SyncTopic::refunds, SyncTopic::disputes};
}

// Whether the buyer passes the sandbox's challenge.
const Form<std::optional<bool>> challenge_form{
    code::bad_request,
    {{"challenge",
      {},
      as::Choice<bool>{{{"pass", true}, {"fail", false}},
                       phrase("Challenge must be pass or fail"),
                       as::optional},
      itself}}};

// POST /api/orders/:id/payment/sync {challenge?}  ->  200 | 400 | 401 | 404 | 409 | 429 | 503
Reply post_sale_sync(Context& context, const Request& request, const Body& body, SaleAccess& sale) {
  if (sale.caller.user) {
    const auto wait_s = context.allowances[Allowance::gateway_requests].refuse(
        sale.caller.user->text, context.market.now());
    if (wait_s) co_return too_many_requests(*wait_s);
  }
  const auto state = sale.order.state;
  if (auto* sandbox = sandbox_of(context); sandbox && body["challenge"].is_given()) {
    const auto passes = co_await challenge_form.read(body);
    if (!sale.viewer.is_buyer) co_return not_authorized();
    if (const auto* open = state->challenged_payment())
      sandbox->answer_challenge(open->id, passes == true);
  }
  end_turn(request);
  const auto topics = topics_to_sync(sale);
  for (const SyncTopic topic : topics) {
    const auto* captured = state->captured_payment();
    const PaymentId payment = captured ? captured->id : state->payments.back().id;
    sale.order = co_await sync_payment(context, {sale.id, payment}, topic);
  }
  co_return co_await render_sale(context, sale.id, sale.order, sale.viewer);
}

}  // namespace

void add_payment_routes(Routes& routes) {
  routes
      .on("POST", "/api/payments", takes(payment_form, terms_form),
          {post_payment, can_issue_tickets, json_body, user_or_guest}, claims_key)
      .on("GET", "/api/orders/:id/payment", {get_sale, access_sale})
      .on("POST", "/api/orders/:id/payment/sync", takes(challenge_form),
          {post_sale_sync, json_body, access_sale}, harmless_repeats);
}

}  // namespace usher::http
