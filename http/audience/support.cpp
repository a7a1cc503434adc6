// Helping a buyer: an order's mail, its address, and sending its tickets again.
#include "actors/market/admission/guest_links.hpp"
#include "actors/market/audience/contacts.hpp"
#include "actors/market/mail/recipient.hpp"
#include "http/accounts/access.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/front/json.hpp"
#include "http/outbox/mail_view.hpp"
#include "http/sales/payment_access.hpp"

namespace usher::http {
namespace support_routes {
namespace {

constexpr std::size_t listed_mails_max = 100;

RouteTask<> refuse_mail(Context& context, const SaleAccess& sale) {
  if (sale.caller.is_operator) co_return {};
  const auto wait_s = sale.viewer.is_buyer ? context.allowances[Allowance::buyers_mails].refuse(
                                                 sale.order.state->buyer.text, context.steady_now())
                                           : context.allowances[Allowance::guest_addresses].refuse(
                                                 sale.seller.text, context.steady_now());
  if (wait_s) co_return std::unexpected{too_many_requests(*wait_s)};
  co_return {};
}

// GET /api/orders/:id/mail  ->  200 | 401 | 403 | 404 | 503
Reply get_mail(Context& context, const Request&, const SaleAccess& sale) {
  // A reseller is not told about the buyer.
  if (!sale.viewer.is_seller || (sale.first_seller() != sale.seller && !sale.caller.is_operator))
    co_return not_authorized();
  const PageRequest newest{listed_mails_max, {}, sale.seller.text};
  const auto mail = co_await context.market.outbox.mail_of(sale.id, newest);
  std::string seller;
  if (sale.caller.is_operator) {
    const MailRequest to_seller{MailKind::sale, sale.first_seller()};
    const auto owner = co_await attempt(recipient_of(context.call_by({}), to_seller));
    if (!owner && !is(owner.error(), Rejection::not_found)) co_return problem(owner.error());
    if (owner) seller = owner->email;
  }
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_mails(json.begin_object().key("mail"), mail.rows,
                                       context.market.now());
                           if (!seller.empty()) json.field("sellerEmail", seller);
                           json.end_object();
                         }));
}

// POST /api/orders/:id/mail {reason?}  ->  202 | 401 | 403 | 404 | 409 | 429 | 503
Reply post_mail(Context& context, const Request& request, const Body&, const SaleAccess& sale) {
  if (!context.options.sends_mail()) co_return mail_is_off();
  co_await refuse_mail(context, sale);
  const auto attempt = co_await attempt_of(context, request);
  co_await audit_operator(context, request, AuditAction::resend_tickets, sale.id.hex());
  const MailId drawn{attempt.id};
  const MailId mail =
      MailId::mint(drawn.made_at(), sale.id.slot(), std::hash<std::string>{}(drawn.hex()));
  co_await resend_tickets(context.call_by(sale.caller), sale.id, mail);
  co_return json_response(202, "{}");
}

// POST /api/orders/:id/address {email, reason?}  ->  200 | 400 | 401 | 403 | 404 | 409 | 429 | 503
// A repeat gets no token, because the link that it comes with has been revoked.
Reply post_address(Context& context, const Request& request, const Body& body,
                   const SaleAccess& sale) {
  const auto email = co_await email_form.read(body);
  if (!context.options.sends_mail()) co_return mail_is_off();  // nobody would get the new codes
  co_await refuse_mail(context, sale);
  co_await audit_operator(context, request, AuditAction::correct_address, sale.id.hex());
  const auto order = co_await correct_address(context.call_by(sale.caller), sale.id, email);
  const auto& guest = order.state->guest;
  if (!guest || !sale.viewer.is_buyer) co_return private_json(200, "{}");
  const auto token = co_await attempt(guest_token(context.call_by({}), {sale.id, guest->link_at}));
  if (!token) co_return problem(failed_with(Failure::unknown).error());
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object().field("token", *token).end_object();
                         }));
}

}  // namespace
}  // namespace support_routes

void add_support_routes(Routes& routes) {
  using namespace support_routes;
  routes.on("GET", "/api/orders/:id/mail", {get_mail, access_sale})
      .on("POST", "/api/orders/:id/mail", takes(reason_form), {post_mail, json_body, access_sale})
      .on("POST", "/api/orders/:id/address", takes(email_form, reason_form),
          {post_address, form_body, access_sale});
}

}  // namespace usher::http
