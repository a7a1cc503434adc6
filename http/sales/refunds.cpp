// Refunds of a sale, voiding its tickets without one, and putting void tickets back on sale.
#include <algorithm>

#include "actors/market/admission/resale.hpp"
#include "actors/market/domain/price_text.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/ledger/books.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "http/accounts/access.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/front/end_turn.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"
#include "http/sales/payment_forms.hpp"

namespace usher::http {
namespace {

MadeOnce refund_once(const Context& context, const std::optional<std::string>& key,
                     const OrderId& order, const RefundRequest& refund) {
  Parts parts{order.hex(), refund.relist ? "relist" : "void"};
  for (const TicketId& ticket : refund.tickets) parts.push_back(ticket.hex());
  if (refund.amount) parts.push_back("amount " + std::to_string(refund.amount->minor));
  const std::string user = refund.seller ? "seller " + refund.seller->text : "operator";
  return once_of(key, user, "POST /api/orders/:id/refunds", parts, context.deadline());
}

Response refund_response(const Context& context, const Order::State& order, const RefundId& id) {
  const Order::Payment* payment = order.captured_payment();
  const Refund* refund = payment ? payment->find_refund(id) : nullptr;
  if (!refund)
    return error_response(400, code::already_refunded,
                          order.resold.empty()
                              ? phrase("The tickets are already refunded")
                              : phrase("The tickets are resold or already refunded"));
  return json_response(201, json_of([&](JsonWriter& json) {
                         write_refund(json, order, *refund, context.options.currency());
                       }));
}

struct Refunder {
  OrderId order;
  Principal caller;
  std::optional<UserId> acts_for;  // the seller or the holder; nullopt: the operator
  bool is_for_show = false;
  bool is_holder =
      false;  // who may only give free tickets back, or return them on the show's terms
};

// The use cases decide this too. Asking early puts 401 before the errors of the body.
RouteTask<Refunder> refunder_of(Context& context, const Request& request) {
  const auto known = co_await any_caller(context, request);
  const auto id = co_await path_id<OrderId>(context, request);
  const auto sale = co_await read_sale(context.market, id, context.deadline());
  const auto caller = co_await caller_at(context.call_by(known), sale.seller);
  const bool is_holder = !sale.is_refundable_by(caller);
  const auto items = sale.order.state->items();
  const bool has_free_ticket = std::any_of(
      items.begin(), items.end(), [](const LineItem& item) { return item.price == Money{}; });
  bool may_give_back = has_free_ticket && caller.user;
  const Order::State& order = *sale.order.state;
  if (is_holder && !may_give_back && order.show && caller.user == order.buyer) {
    const auto show = co_await show_summary(context.call_by(caller), order.show->id);
    may_give_back = show.returns.has_value();
  }
  if (is_holder && !may_give_back)
    co_return std::unexpected{problem(refusal_for(caller, sale.seller).error())};
  Refunder refunder{id, caller, caller.user, sale.order.state->show.has_value(), is_holder};
  if (!is_holder && !caller.is_operator) refunder.acts_for = sale.seller;
  co_return refunder;
}

// Names the field, and what is left of the payment if the amount is above that.
Reply refuse_amount(Context& context, OrderId id, Money amount, Refusal refusal) {
  const auto sale = co_await read_sale(context.market, id, context.deadline());
  if (const Money left = free_value_of(*sale.order.state); amount > left)
    set_message(refusal, phrase("Only {0} of the payment can still be refunded",
                                price_phrase(left, context.options.currency())));
  co_return problem(at_field(std::move(refusal), "amount").error());
}

// POST /api/orders/:id/refunds {ticketIds?, relist?, amount?}
//   ->  201 | 400 | 401 | 403 | 404 | 409 | 422 | 503
Reply post_refund(Context& context, const Request& request, const Refunder& sale,
                  const Body& body) {
  RefundRequest by_default;
  by_default.relist = sale.is_for_show;
  auto refund = co_await refund_form.read(body, by_default);
  if (refund.amount && sale.is_holder) co_return not_authorized();
  refund.seller = sale.acts_for;
  const auto key = co_await key_of(request, context.options.idempotency_key_length_max);

  const auto claim =
      co_await usher::claim(context.market, refund_once(context, key, sale.order, refund),
                            context.market.ids.new_payment_id(sale.order.slot()).bytes());
  refund.id = RefundId{claim.id};
  if (!claim.is_repeat)
    co_await audit_operator(context, request, AuditAction::refund, sale.order.hex());
  end_turn(request);
  const auto use_case = sale.is_holder ? give_back : refund_order;
  const auto order = co_await attempt(use_case(context.call_by(sale.caller), sale.order, refund));
  if (order) co_return refund_response(context, *order->state, refund.id);
  if (!refund.amount || !is(order.error(), Rejection::refund_too_large))
    co_return problem(order.error());
  co_return co_await refuse_amount(context, sale.order, *refund.amount, order.error());
}

// POST /api/orders/:id/void {ticketIds?, reason}  ->  200 | 400 | 401 | 404 | 409 | 503
// POST /api/orders/:id/relist {ticketIds?}  ->  the same
Reply change_tickets(const Form<RefundRequest>* form, Context& context, const Request& request,
                     const SaleAccess& sale) {
  // The box office may refund its own sales, but voiding one would keep the money.
  const Action needed =
      sale.refund_action() == Action::sell_at_counter ? Action::refund_sale : sale.refund_action();
  co_await authorise(context.call_by(sale.caller), needed, sale.seller);
  const auto body = co_await strict_body(context, request);
  auto wanted = co_await form->read(body);
  wanted.id = RefundId{context.market.ids.new_payment_id(sale.id.slot()).bytes()};
  if (!sale.caller.is_operator) wanted.seller = sale.seller;
  const auto action = wanted.only_relists ? AuditAction::relist : AuditAction::void_tickets;
  co_await audit_operator(context, request, action, sale.id.hex());
  const auto order = co_await refund_order(context.call_by(sale.caller), sale.id, wanted);
  co_return co_await render_sale(context, sale.id, order, sale.viewer);
}

// GET /api/orders/:id/refunds  ->  200 | 401 | 404 | 503
Reply list_refunds(Context& context, const Request&, const SaleAccess& sale) {
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_refunds(json, *sale.order.state, context.options.currency());
                         }));
}

}  // namespace

void add_refund_routes(Routes& routes) {
  routes
      .on("POST", "/api/orders/:id/refunds", takes_only(refund_form),
          {post_refund, refunder_of, strict_body}, claims_key)
      .on("GET", "/api/orders/:id/refunds", {list_refunds, access_sale})
      .on("POST", "/api/orders/:id/void", takes_only(void_form),
          {std::bind_front(change_tickets, &void_form), access_sale}, replayed_by(replay_sale))
      .on("POST", "/api/orders/:id/relist", takes_only(relist_form),
          {std::bind_front(change_tickets, &relist_form), access_sale}, replayed_by(replay_sale));
}

}  // namespace usher::http
