// For the operator: mail that waits or has failed. /api/admin/mail
#include <utility>

#include "actors/market/outbox/mail_outbox.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/front/json.hpp"
#include "http/outbox/mail_view.hpp"

namespace usher::http {
namespace outbox_routes {
namespace {

constexpr std::size_t shown_mails_max = 20;  // of each lane, and of failed mail

// GET /api/admin/mail  ->  200 | 401 | 503
Reply view_outbox(Context& context, const Request&) {
  const auto waiting = co_await context.market.outbox.size();
  const auto next = co_await context.market.outbox.next(shown_mails_max);
  const PageRequest newest{shown_mails_max, {}, "mail"};
  const auto failed = co_await context.market.outbox.failed(newest);
  auto text = json_of([&](JsonWriter& json) {
    json.begin_object()
        .field("transport", context.options.mail_transport)
        .field("waiting", waiting);
    write_mails(json.key("next"), next.rows, context.market.now());
    write_mails(json.key("failed"), failed.rows, context.market.now());
    json.end_object();
  });
  co_return private_json(200, std::move(text));
}

// GET /api/admin/mail/failed?limit&after  ->  200 | 400 | 401 | 503
Reply list_failed(Context& context, const Request& request, const Paging& paging) {
  const auto page = co_await page_from(context.market.outbox.failed(paging.wanted));
  auto response = private_json(
      200, json_of([&](JsonWriter& json) { write_mails(json, page.rows, context.market.now()); }));
  paging.link(response, request, page.next);
  co_return response;
}

// POST /api/admin/mail/:id/resend  ->  204 | 401 | 404 | 409 | 503
Reply resend(Context& context, const Request&, const MailId& id) {
  co_await context.market.outbox.ask(id, Mail::Resend{}, context.ask_options());
  co_return no_content();
}

}  // namespace
}  // namespace outbox_routes

void add_outbox_routes(Routes& routes) {
  routes.on("GET", "/api/admin/mail", {outbox_routes::view_outbox, operator_only})
      .on("GET", "/api/admin/mail/failed", {outbox_routes::list_failed, operator_only, Paged{}})
      .on("POST", "/api/admin/mail/:id/resend",
          {outbox_routes::resend, operator_only, path_id<MailId>});
}

}  // namespace usher::http
