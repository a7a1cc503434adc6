// For the operator: mail that waits or has failed. /api/admin/mail
#include <utility>

#include "actors/market/outbox/mail_outbox.hpp"
#include "http/front/json.hpp"
#include "http/routes/listing.hpp"
#include "http/views/mail_view.hpp"

namespace usher::http {
namespace outbox_routes {
namespace {

constexpr std::size_t shown_mails_max = 20;  // of each lane, and of failed mail
constexpr std::string_view failed_path = "/api/admin/mail/failed";

// GET /api/admin/mail  ->  200 | 401 | 503
Reply view_outbox(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();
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
Reply list_failed(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();
  const ListScope scope{std::string{failed_path}, context.history()};
  const auto wanted = read_page(request, context.options.pages, scope);
  if (!wanted) co_return list_problem(wanted.error());
  const auto page = co_await attempt(context.market.outbox.failed(*wanted));
  if (!page) co_return list_problem(page.error());
  auto response = private_json(
      200, json_of([&](JsonWriter& json) { write_mails(json, page->rows, context.market.now()); }));
  add_next_link(response, request, failed_path, scope, page->next, context.options.pages);
  co_return response;
}

// POST /api/admin/mail/:id/resend  ->  204 | 401 | 404 | 409 | 503
Reply resend(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();
  const auto id = MailId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  co_await context.market.outbox.ask(*id, Mail::Resend{}, context.ask_options());
  co_return no_content();
}

}  // namespace
}  // namespace outbox_routes

void add_outbox_routes(Routes& routes) {
  routes.on("GET", "/api/admin/mail", outbox_routes::view_outbox)
      .on("GET", outbox_routes::failed_path, outbox_routes::list_failed)
      .on("POST", "/api/admin/mail/:id/resend", outbox_routes::resend);
}

}  // namespace usher::http
