// Buying without an account: visitors, their orders, and adding such an order to an account.
#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/admission/guest_links.hpp"
#include "actors/market/audience/contacts.hpp"
#include "http/accounts/access.hpp"
#include "http/baskets/access.hpp"
#include "http/baskets/basket_forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"
#include "http/sales/order_additions.hpp"
#include "http/sales/order_request.hpp"
#include "http/sales/payment_access.hpp"
#include "http/sales/placing.hpp"

namespace usher::http {
namespace guest_routes {
namespace {

// POST /api/guests  ->  201 | 403
Reply post_visitor(Context& context, const Request&) {
  if (context.market.rules.guest_places_max == 0)
    co_return error_response(403, code::account_required,
                             phrase("Sign in to order from this shop"));
  const TimeMs now = context.market.now();
  const OrderId id{context.market.ids.new_ticket_id().bytes()};
  co_return private_json(201, json_of([&](JsonWriter& json) {
                           json.begin_object().field(
                               "token",
                               signed_id(context.options.auth.key, TokenKind::visitor, id, now));
                           json.field("expiresAt", iso_time(now + visitor_token_ms)).end_object();
                         }));
}

// POST /api/guests/orders {showId, items | ticketIds, name, email, code?, termsVersion?}
//   ->  201 | 400 | 401 | 403 | 404 | 422 | 429 | 503
Reply post_guest_order(Context& context, const Request& request, const Body& body,
                       const Session& session) {
  if (!is_visitor(session.user)) co_return not_authorized();
  auto wanted = co_await order_form.read(body);
  wanted = co_await with_additions(std::move(wanted), body);
  auto contact = co_await guest_form.read(body);
  const auto key = co_await key_of(request, context.options.idempotency_key_length_max);

  const ShowId show = wanted.show_id();
  Checkout checkout{std::move(wanted), context.options.order_lifetime_ms, {}};
  const auto old = co_await add_exchange(context, body, session.user, checkout);
  if (old && !old->email.empty()) contact = *old;
  const auto once =
      once_of(key, session.user.text, "POST /api/guests/orders",
              order_fingerprint(context, checkout.wanted, contact), context.deadline());
  checkout.once = scoped_to(show.slot(), key, once);
  checkout.guest = guest_details(context, request, show, contact);
  const auto placed = co_await place_as(context, request, body, session.user, std::move(checkout));
  // A repeat gets the first link, even if that has been revoked.
  const auto token = co_await attempt(guest_token(context.call_by({}), {placed.id, 0}));
  if (!token) co_return problem(failed_with(Failure::unknown).error());
  auto response = private_json(201, json_of([&](JsonWriter& json) {
                                 json.begin_object().field("orderId", placed.id.hex());
                                 json.field("token", *token).end_object();
                               }));
  response.header("Location", "/api/orders/" + placed.id.hex());
  co_return response;
}

// POST /api/orders/:id/claim {token}  ->  200 | 400 | 401 | 404 | 409 | 503
Reply post_claim(Context& context, const Request&, const Body& body, const Session& session,
                 const OrderId& id) {
  const auto link = co_await attempt(read_guest_token(context.call_by({}), token_in(body)));
  if (!link && !is(link.error(), Rejection::not_owner)) co_return problem(link.error());
  if (!link || link->id != id) co_return link_is_invalid();
  const auto order = co_await attempt(claim_order(context.call_by(session.user), id, link->epoch));
  if (!order)
    co_return is(order.error(), Rejection::not_owner) ? link_is_invalid() : problem(order.error());
  const SaleViewer viewer{.is_buyer = true};
  co_return co_await render_sale(context, id, *order, viewer);
}

}  // namespace
}  // namespace guest_routes

void add_guest_routes(Routes& routes) {
  using namespace guest_routes;
  routes.on("POST", "/api/guests", post_visitor, harmless_repeats)
      .on("POST", "/api/guests/orders",
          takes(order_form, guest_form, extras_form, answers_form, terms_form, exchange_form),
          {post_guest_order, can_issue_tickets, form_body, user_or_visitor}, claims_key)
      .on("POST", "/api/orders/:id/claim", takes(token_form),
          {post_claim, json_body, signed_in, path_id<OrderId>}, replayed_by(replay_sale));
}

}  // namespace usher::http
