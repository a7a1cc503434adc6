// Orders that are paid later, and the answers of an order.
#include "actors/market/audience/reservations.hpp"

#include "http/audience/audience_forms.hpp"
#include "http/core/inputs.hpp"
#include "http/core/repeats.hpp"
#include "http/sales/order_additions.hpp"
#include "http/sales/payment_access.hpp"

namespace usher::http {
namespace reservation_routes {
namespace {

// POST /api/orders/:id/receipts {payment, amount?}  ->  200 | 400 | 401 | 403 | 404 | 409 | 503
Reply post_receipt(Context& context, const Request& request, const Body& body,
                   const SaleAccess& sale) {
  auto receipt = co_await receipt_form.read(body);
  const auto claimed = co_await attempt_of(context, request);
  receipt.payment = PaymentId{claimed.id};
  const auto paid = co_await record_receipt(context.call_by(sale.caller), sale.id, receipt);
  co_return co_await render_sale(context, sale.id, paid, sale.viewer);
}

// POST /api/orders/:id/paybacks  ->  200 | 401 | 403 | 404 | 503
Reply post_payback(Context& context, const Request& request, const SaleAccess& sale) {
  const auto claimed = co_await attempt_of(context, request);
  const auto order =
      co_await record_payback(context.call_by(sale.caller), sale.id, RefundId{claimed.id});
  co_return co_await render_sale(context, sale.id, order, sale.viewer);
}

// PUT /api/orders/:id/pay-by {payBy}  ->  200 | 400 | 401 | 403 | 404 | 409 | 503
Reply put_deadline(Context& context, const Request&, const Body& body, const SaleAccess& sale) {
  const Invocation call = context.call_by(sale.caller);
  const auto show =
      co_await show_summary_for(call, Action::sell_at_counter, sale.order.state->clearer());
  const TimeMs deadline = co_await read_pay_by(body, show.occasion, context.market.now());
  const auto order = co_await move_deadline(call, sale.id, deadline);
  co_return co_await render_sale(context, sale.id, order, sale.viewer);
}

// PUT /api/orders/:id/answers {answers?, ticketAnswers?}  ->  200 | 400 | 401 | 403 | 404 | 409 |
// 503
Reply put_answers(Context& context, const Request&, const Body& body, const SaleAccess& sale) {
  const auto answers = co_await answers_form.read(body);
  const auto order = co_await set_answers(context.call_by(sale.caller), sale.id, answers);
  co_return co_await render_sale(context, sale.id, order, sale.viewer);
}

}  // namespace
}  // namespace reservation_routes

void add_reservation_routes(Routes& routes) {
  using namespace reservation_routes;
  const Repeats as_it_is = replayed_by(replay_sale);
  routes
      .on("POST", "/api/orders/:id/receipts", takes(receipt_form),
          {post_receipt, can_issue_tickets, form_body, access_sale}, as_it_is)
      .on("POST", "/api/orders/:id/paybacks", {post_payback, access_sale}, as_it_is)
      .on("PUT", "/api/orders/:id/pay-by", takes(pay_by_form),
          {put_deadline, form_body, access_sale}, as_it_is)
      .on("PUT", "/api/orders/:id/answers", takes(answers_form),
          {put_answers, object_body, access_sale}, as_it_is);
}

}  // namespace usher::http
