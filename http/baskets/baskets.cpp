// Baskets: their quotes and payments, returns through one, and refunding all that one bought.
#include <format>
#include <utility>

#include "actors/market/admission/guest_links.hpp"
#include "actors/market/baskets/exchanges.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/parts.hpp"
#include "http/accounts/access.hpp"
#include "http/baskets/access.hpp"
#include "http/baskets/basket_view.hpp"
#include "http/core/inputs.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/front/end_turn.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"
#include "http/sales/placing.hpp"

namespace usher::http {
namespace basket_routes {
namespace {

RouteTask<BasketRequest> request_of(Context& context, const Request& request,
                                    const BasketForm& form) {
  BasketRequest wanted{{}, {}, form.counter};
  for (const OrderWithToken& order : form.orders) {
    const auto named = co_await named_order(context.call_by({}), order);
    wanted.orders.push_back(named);
  }
  for (const BasketForm::Card& typed : form.gift_cards) {
    const std::string field = std::format("giftCards[{}]", wanted.gift_cards.size());
    const auto card = co_await typed_card(context, request, typed.code, field);
    wanted.gift_cards.push_back({card.id, typed.most});
  }
  co_return wanted;
}

// POST /api/baskets/quotes {orders, giftCards?, payment?}  ->  200 | 400 | 401 | 403 | 404 | 409 |
// 429 | 503
Reply post_quote(Context& context, const Request& request, const Body& body,
                 const Principal& caller) {
  const auto form = co_await basket_form.read(body);
  const auto wanted = co_await request_of(context, request, form);
  const auto plan = co_await plan_basket(context.call_by(caller), wanted);
  co_return private_json(200, quote_json(plan, context.options.currency()));
}

// POST /api/baskets {orders, giftCards?, due?, paymentMethod? | payment?, termsVersion?}
//   ->  201 | 202 | 400 | 401 | 402 | 403 | 404 | 409 | 422 | 429 | 503
Reply post_basket(Context& context, const Request& request, const Body& body,
                  const Principal& caller) {
  const auto form = co_await basket_form.read(body);
  const auto wanted = co_await request_of(context, request, form);
  const auto terms = co_await terms_in(context, body);
  const auto claimed = co_await attempt_of(context, request);
  BasketAttempt payment{
      OrderId{claimed.id},
      claimed.is_repeat,
      form.due,
      {{}, {}, form.token, client_key(request.client), context.options.payment_wait_ms, terms}};
  if (caller.user && !form.counter)
    payment.card.standing = co_await standing_of(context, request, *caller.user);
  end_turn(request);
  auto basket = co_await pay_basket(context.call_by(caller), wanted, payment);
  // The sandbox sends no webhooks.
  const SandboxControls* sandbox =
      context.services.gateway ? context.services.gateway->sandbox() : nullptr;
  if (sandbox && sandbox->causes_dispute(form.token))
    co_await attempt(
        sync_payment(context, {payment.id, PaymentId{claimed.id}}, SyncTopic::disputes));
  const SaleViewer viewer{.is_buyer = !form.counter, .is_seller = form.counter.has_value()};
  Response response = private_json(
      basket.state->has_ended() ? 201 : 202, json_of([&](JsonWriter& json) {
        write_sale(json, payment.id, *basket.state, viewer, context.options.currency());
      }));
  response.header("Location", "/api/orders/" + payment.id.hex() + "/payment");
  co_return response;
}

WantedSurrender surrender_in(const SaleAccess& sale, const SurrenderForm& form) {
  return {{sale.id}, form.tickets, /*by_staff=*/!sale.viewer.is_buyer, form.waives_fee};
}

// POST /api/orders/:id/returns/quotes {ticketIds?, waiveFee?}  ->  200 | 400 | 401 | 403 | 404 |
// 409 | 503
Reply post_return_quote(Context& context, const Request&, const Body& body,
                        const SaleAccess& sale) {
  const auto form = co_await return_form.read(body);
  const auto plan = co_await quote_return(context.call_by(sale.caller), surrender_in(sale, form));
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_money(json.begin_object(), "amount", plan.basket.excess(),
                                       context.options.currency());
                           write_money(json, "fee", plan.fee, context.options.currency());
                           json.field("tickets", plan.given_tickets).end_object();
                         }));
}

// POST /api/orders/:id/returns {ticketIds?, giftCard?, waiveFee?}
//   ->  201 | 400 | 401 | 403 | 404 | 409 | 422 | 503
Reply post_return(Context& context, const Request& request, const Body& body,
                  const SaleAccess& sale) {
  const auto form = co_await return_form.read(body);
  const auto claimed = co_await attempt_of(context, request);
  WantedReturn wanted{surrender_in(sale, form), {OrderId{claimed.id}, claimed.is_repeat}};
  if (form.wants_gift_card) wanted.card_secret = claimed.secret;
  const auto paid = co_await return_tickets(context.call_by(sale.caller), wanted);
  const Basket& basket = paid.state->basket.value();
  const BasketPart& last = basket.parts.back();
  const bool has_card = last.kind == BasketPart::Kind::order;
  std::string token;
  if (has_card && sale.viewer.is_buyer && order_of_guest(last.buyer))
    token = co_await guest_token(context.call_by({}), {last.order, 0});
  co_return private_json(201, json_of([&](JsonWriter& json) {
                           json.begin_object().field("basketId", wanted.attempt.id.hex());
                           write_money(json, "amount", basket.sum_of(BasketPart::Kind::tickets),
                                       context.options.currency());
                           if (has_card) json.field("giftCardId", last.order.hex());
                           if (!token.empty()) json.field("token", token);
                           json.end_object();
                         }));
}

// POST /api/baskets/:id/refunds  ->  200 | 400 | 401 | 403 | 404 | 409 | 503
Reply post_basket_refund(Context& context, const Request& request, const SaleAccess& sale) {
  const auto claimed = co_await attempt_of(context, request);
  if (!claimed.is_repeat)
    co_await audit_operator(context, request, AuditAction::refund, sale.id.hex());
  end_turn(request);
  const auto basket =
      co_await refund_basket(context.call_by(sale.caller), sale.id, RefundId{claimed.id});
  co_return co_await render_sale(context, sale.id, basket, sale.viewer);
}

}  // namespace
}  // namespace basket_routes

// A repeat of the first two finds its basket, and so changes nothing.
void add_basket_routes(Routes& routes) {
  using namespace basket_routes;
  const Route pay{post_basket, can_issue_tickets, form_body, any_caller};
  const Route give_back{post_return, object_body, access_sale};
  routes.on("POST", "/api/baskets", takes(basket_form, terms_form), pay, replayed_by(pay))
      .on("POST", "/api/orders/:id/returns", takes(return_form), give_back, replayed_by(give_back))
      .on("POST", "/api/orders/:id/returns/quotes", takes(return_form),
          {post_return_quote, object_body, access_sale}, harmless_repeats)
      .on("POST", "/api/baskets/quotes", takes(basket_form, terms_form),
          {post_quote, form_body, any_caller}, harmless_repeats)
      .on("POST", "/api/baskets/:id/refunds", {post_basket_refund, access_sale},
          replayed_by(replay_sale));
}

}  // namespace usher::http
