// Helping a buyer: an order's mail, its address, and sending its tickets again.
#include <utility>

#include "actors/market/admission/guest_links.hpp"
#include "actors/market/audience/contacts.hpp"
#include "actors/market/mail/recipient.hpp"
#include "http/front/json.hpp"
#include "http/requests/office_forms.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/repeats.hpp"
#include "http/routes/sales/payment_access.hpp"
#include "http/views/mail_view.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace support_routes {
namespace {

constexpr std::size_t listed_mails_max = 100;

std::optional<Response> refuse_mail(Context& context, const SaleAccess& sale) {
  if (sale.caller.is_operator) return std::nullopt;
  const auto wait_s =
      sale.viewer.is_buyer
          ? context.buyers_mails.refuse(sale.order.state->buyer.text, context.steady_now())
          : context.guest_addresses.refuse(sale.seller.text, context.steady_now());
  return wait_s ? std::optional{too_many_requests(*wait_s)} : std::nullopt;
}

// GET /api/orders/:id/mail  ->  200 | 401 | 403 | 404 | 503
asio::awaitable<Response> get_mail(Context& context, const Request& request) {
  auto accessing = access_sale(context, request);
  const auto sale = co_await std::move(accessing);
  if (!sale) co_return sale.error();
  // A reseller is not told about the buyer.
  if (!sale->viewer.is_seller ||
      (sale->first_seller() != sale->seller && !sale->caller.is_operator))
    co_return not_authorized();
  const PageRequest newest{listed_mails_max, {}, sale->seller.text};
  auto listing = result_of(context.market.outbox, &MailOutbox::mail_of, sale->id, newest);
  const auto mail = co_await std::move(listing);
  if (!mail) co_return problem(mail.error());
  std::string seller;
  if (sale->caller.is_operator) {
    auto finding =
        result_of(recipient_of(context.call_by({}), {MailKind::sale, sale->first_seller()}));
    const auto owner = co_await std::move(finding);
    if (!owner && !is(owner.error(), Rejection::not_found)) co_return problem(owner.error());
    if (owner) seller = owner->email;
  }
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_mails(json.begin_object().key("mail"), mail->rows,
                                       context.market.now());
                           if (!seller.empty()) json.field("sellerEmail", seller);
                           json.end_object();
                         }));
}

// POST /api/orders/:id/mail {reason?}  ->  202 | 401 | 403 | 404 | 409 | 429 | 503
asio::awaitable<Response> post_mail(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto accessing = access_sale(context, request);
  const auto sale = co_await std::move(accessing);
  if (!sale) co_return sale.error();
  if (!context.options.sends_mail()) co_return mail_is_off();
  if (auto refusal = refuse_mail(context, *sale)) co_return *refusal;
  auto claiming = attempt_of(context, request);
  const auto attempt = co_await std::move(claiming);
  if (!attempt) co_return attempt.error();
  auto auditing = audit_operator(context, request, AuditAction::resend_tickets, sale->id.hex());
  const auto unaudited = co_await std::move(auditing);
  if (unaudited) co_return *unaudited;
  const MailId drawn{attempt->id};
  const MailId mail =
      MailId::mint(drawn.made_at(), sale->id.slot(), std::hash<std::string>{}(drawn.hex()));
  auto sending = result_of(resend_tickets(context.call_by(sale->caller), sale->id, mail));
  const auto sent = co_await std::move(sending);
  co_return sent ? json_response(202, "{}") : problem(sent.error());
}

// POST /api/orders/:id/address {email, reason?}  ->  200 | 400 | 401 | 403 | 404 | 409 | 429 | 503
// A repeat gets no token, because the link that it comes with has been revoked.
asio::awaitable<Response> post_address(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto accessing = access_sale(context, request);
  const auto sale = co_await std::move(accessing);
  if (!sale) co_return sale.error();
  const auto email = read_email(request.body);
  if (!email) co_return problem(email.error());
  if (!context.options.sends_mail()) co_return mail_is_off();  // nobody would get the new codes
  if (auto refusal = refuse_mail(context, *sale)) co_return *refusal;
  auto auditing = audit_operator(context, request, AuditAction::correct_address, sale->id.hex());
  const auto unaudited = co_await std::move(auditing);
  if (unaudited) co_return *unaudited;
  auto correcting = result_of(correct_address(context.call_by(sale->caller), sale->id, *email));
  const auto order = co_await std::move(correcting);
  if (!order) co_return problem(order.error());
  const auto& guest = order->state->guest;
  if (!guest || !sale->viewer.is_buyer) co_return private_json(200, "{}");
  auto signing = result_of(guest_token(context.call_by({}), {sale->id, guest->link_at}));
  const auto token = co_await std::move(signing);
  if (!token) co_return problem(failed_with(Failure::unknown).value());
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object().field("token", *token).end_object();
                         }));
}

}  // namespace
}  // namespace support_routes

void add_support_routes(Routes& routes) {
  using namespace support_routes;
  routes.on("GET", "/api/orders/:id/mail", get_mail)
      .on("POST", "/api/orders/:id/mail", post_mail)
      .on("POST", "/api/orders/:id/address", post_address);
}

}  // namespace usher::http
