#include "http/routes.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <format>
#include <span>
#include <stdexcept>
#include <utility>

#include "base/byte_order_mark.hpp"
#include "base/hex.hpp"
#include "http/accounts/operators.hpp"
#include "http/core/context.hpp"
#include "http/core/cross_origin.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/partial_lists.hpp"
#include "http/core/reader.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/events/services.hpp"
#include "http/front/ascii.hpp"
#include "http/front/errors.hpp"
#include "http/front/etag.hpp"
#include "http/front/net/front_state.hpp"
#include "http/front/open_routes.hpp"
#include "http/front/text.hpp"
#include "http/organisations/access.hpp"

namespace usher::http {
namespace {

RouteServices with_registry(RouteServices services) {
  if (!services.registry) services.registry = std::make_shared<prometheus::Registry>();
  if (!services.steady_now_ms)
    services.steady_now_ms = [] {
      const auto now = std::chrono::steady_clock::now().time_since_epoch();
      return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(now).count()};
    };
  return services;
}

bool is_read(const Request& request) { return request.method == "GET" || request.method == "HEAD"; }

constexpr std::array<Headers::Constant, 6> common_headers(std::string_view caching) {
  return {{no_sniffing,
           policy_for_data,
           {"Referrer-Policy", "no-referrer"},
           {"Cross-Origin-Resource-Policy", "same-origin"},
           {"Cache-Control", caching},
           {"Strict-Transport-Security", "max-age=31536000"}}};
}

void add_common_headers(const Request& request, Response& response, bool may_be_stored) {
  static constexpr auto revalidated = common_headers("no-cache"),
                        never = common_headers("no-store");
  const std::span all{may_be_stored ? revalidated : never};
  response.headers.defaults = all.first(request.secure ? all.size() : all.size() - 1);
}

void name_history(History history, Response& response) {
  for (auto& [name, value] : response.headers.entries)
    if (name == "ETag") value = etag_in(history, value);
}

// What is alike for all answers: security, caching, validators.
void finish(const Request& request, History history, Response& response) {
  add_common_headers(request, response, is_read(request));
  if (history != 0) name_history(history, response);
  if (!is_read(request) || response.status != 200 || response.stream || is_partial(response))
    return;
  if (!response.headers.find("ETag")) response.header("ETag", content_etag(response.body));
  apply_preconditions(request, response);
}

// A part of something, written as if it were the whole (RFC 9110, section 14.4).
bool writes_a_part(const Request& request) {
  return !is_read(request) && request.headers.find("Content-Range").has_value();
}

Reply run_route(Context& context, const RouteEntry& entry, const Request& request) {
  return is_read(request) ? entry.route(context, request) : serve_write(context, entry, request);
}

// A browser has one session and many tabs. A client that says whom it acts for is refused when the
// session is somebody else's by now, or nobody's: what a person does in one tab is never done as
// whoever has signed in with another. Judged here, with the session that the route will see.
Reply run_as_named_user(Context& context, const RouteEntry& entry, const Request& request,
                        std::string_view acts_for) {
  const auto session = co_await signed_in(context, request);
  if (percent_encoded(session.user.text) != acts_for)
    co_return error_response(401, code::signed_in_as_another, phrase("Signed in as somebody else"));
  co_return co_await run_route(context, entry, request);
}

// A stream ends soon, because only a new request is checked against the list of operators.
Reply run_as_operator(Context& context, const RouteEntry& entry, const Request& request) {
  constexpr std::int64_t stream_ms_max = 60'000;
  co_await admit_operator(context, request);
  const auto acts_for = request.headers.find(acts_for_header);
  auto running = acts_for ? run_as_named_user(context, entry, request, *acts_for)
                          : run_route(context, entry, request);
  Response response = co_await response_of(std::move(running));
  if (auto& stream = response.stream)
    stream->ends_in_ms = std::min(stream->ends_in_ms.value_or(stream_ms_max), stream_ms_max);
  co_return response;
}

Reply run_if_allowed(Context& context, const RouteEntry& entry, const Request& request) {
  if (context.options.requests.per_second > 0)
    co_await charge_caller(context, request, Allowance::requests, context.market.now());
  if (writes_a_part(request))
    co_return error_response(400, phrase("Content-Range is not supported: send the complete body"));
  if (is_foreign(context.options.origins, request))
    co_return error_response(403, phrase("Requests from this origin are not allowed"));
  if (request.headers.find(role_header))
    co_return co_await run_as_operator(context, entry, request);
  if (const auto acts_for = request.headers.find(acts_for_header))
    co_return co_await run_as_named_user(context, entry, request, *acts_for);
  co_return co_await run_route(context, entry, request);
}

asio::awaitable<Response> served(Context& context, RouteMetrics& metrics, const RouteEntry& entry,
                                 const Request& request) {
  const auto start = std::chrono::steady_clock::now();
  request.shape = entry.body;
  request.session = nullptr;
  Response response = co_await serve(run_if_allowed(context, entry, request));
  // A node that has not got its data yet does not know of which history it is.
  if (const auto why = response.status == 410 ? context.not_ready_because() : std::nullopt)
    response = not_ready(*why);
  finish(request, context.history(), response);
  name_origin(context.options.origins, request, response);
  translate_errors(request, response);
  render_errors(response, context.options.error_codes);
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
  if (response.stream)
    response.stream->answered = [&metrics, took](int status) {
      metrics.count(status, took.count());
    };
  else
    metrics.count(response.status, took.count());
  co_return response;
}

// The page is counted as the routes are.
asio::awaitable<Response> counted(RouteMetrics& metrics, const Handler& page,
                                  const Request& request) {
  const auto start = std::chrono::steady_clock::now();
  Response response = co_await page(request);
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
  metrics.count(response.status, took.count());
  co_return response;
}

Reply unknown_path(Context&, const Request&) { co_return not_found(); }

asio::awaitable<Response> answer_preflight(std::shared_ptr<const Context> context,
                                           std::shared_ptr<const std::string> methods,
                                           const Request& request) {
  co_return preflight_answer(context->options.origins, request, *methods);
}

bool is_api_path(std::string_view path) {
  return equal_without_case(path.substr(0, 4), "/api") && (path.size() == 4 || path[4] == '/');
}

}  // namespace

Context::Context(Market& the_market, RouteOptions the_options, RouteServices the_services)
    : market(the_market),
      options(std::move(the_options)),
      services(with_registry(std::move(the_services))),
      metrics(services.registry),
      sign_in_guard(std::make_shared<SignInGuard>(options.sign_in_pauses, services.tell_of_guess,
                                                  std::string{without_bom(options.auth.key)})),
      session_versions(std::make_shared<SessionVersions>(options.auth.sign_out_delay_ms_max)) {
  if (options.auth.key.empty()) throw std::logic_error("the routes need a signing key");
}

Routes& Routes::on(std::string_view method, std::string_view pattern, FieldShape body, Route route,
                   Conditions conditions, Repeats repeats) {
  return add(method, pattern, {method, pattern, std::move(body), /*is_upload=*/false},
             std::move(route), conditions, std::move(repeats));
}

Routes& Routes::on(std::string_view method, std::string_view pattern, FieldShape body, Route route,
                   Repeats repeats) {
  return on(method, pattern, std::move(body), std::move(route), Conditions::refused,
            std::move(repeats));
}

Routes& Routes::on(std::string_view method, std::string_view pattern, Route route,
                   Conditions conditions, Repeats repeats) {
  return on(method, pattern, takes(), std::move(route), conditions, std::move(repeats));
}

Routes& Routes::on(std::string_view method, std::string_view pattern, Route route,
                   Repeats repeats) {
  return on(method, pattern, takes(), std::move(route), Conditions::refused, std::move(repeats));
}

Routes& Routes::upload(std::string_view pattern, Route route, Repeats repeats,
                       Conditions conditions) {
  context_->uploads.on("PUT", pattern, {});
  return add("PUT", pattern, {"PUT", pattern, takes(), /*is_upload=*/true}, std::move(route),
             conditions, std::move(repeats));
}

Routes& Routes::add(std::string_view method, std::string_view pattern, KnownInput input,
                    Route route, Conditions conditions, Repeats repeats) {
  RouteMetrics* metrics = &context_->metrics.route(method, pattern);
  auto& read = reads_[std::string{pattern}];
  if (!read) read = std::make_shared<Route>();
  if (method == "GET") *read = route;
  const KnownInput& known =
      context_->inputs.try_emplace(std::format("{} {}", method, pattern), std::move(input))
          .first->second;
  route.take_only(known);
  router_.on(method, pattern,
             [context = context_, metrics,
              entry = RouteEntry{with_oversight(method, pattern, std::move(route)), conditions,
                                 std::move(repeats), read, &known.body()}](const Request& request) {
               return served(*context, *metrics, entry, request);
             });
  if (context_->options.origins.further.empty()) return *this;
  if (const auto methods = methods_.add(method, pattern))
    router_.on("OPTIONS", pattern, [context = context_, methods](const Request& request) {
      return answer_preflight(context, methods, request);
    });
  return *this;
}

std::shared_ptr<Context> add_routes(Router& router, Market& market, RouteOptions options,
                                    RouteServices services) {
  auto context = std::make_shared<Context>(market, std::move(options), std::move(services));
  context->otherwise_metrics = &context->metrics.route("*", "(otherwise)");
  context->page_metrics = &context->metrics.route("*", "(page)");
  context->refused_metrics = &context->metrics.route("*", pattern_of_refusals);
  Routes routes{router, context};
  add_user_routes(routes);
  add_password_routes(routes);
  add_link_routes(routes);
  add_second_factor_routes(routes);
  add_operator_routes(routes);
  add_own_account_routes(routes);
  add_moderation_routes(routes);
  add_organisation_routes(routes);
  add_outbox_routes(routes);
  add_pdf_routes(routes);
  add_waiting_room_routes(routes);
  add_ticket_routes(routes);
  add_show_routes(routes);
  add_order_routes(routes);
  add_waiting_list_routes(routes);
  add_hold_routes(routes);
  add_payment_routes(routes);
  add_payment_webhook_routes(routes);
  add_refund_routes(routes);
  add_admission_routes(routes);
  add_seller_account_routes(routes);
  add_seller_sales_routes(routes);
  add_reconciliation_routes(routes);
  add_statement_routes(routes);
  add_ledger_routes(routes);
  add_instruction_routes(routes);
  add_code_routes(routes);
  add_box_office_routes(routes);
  add_reservation_routes(routes);
  add_audience_routes(routes);
  add_invoice_routes(routes);
  add_guest_routes(routes);
  add_gift_routes(routes);
  add_support_routes(routes);
  add_order_table_routes(routes);
  add_identity_routes(routes);
  add_venue_routes(routes);
  add_basket_routes(routes);
  add_season_routes(routes);
  add_gift_card_routes(routes);
  add_address_routes(routes);
  add_event_routes(routes);
  add_operation_routes(routes);
  add_docs_routes(routes);
  add_settlement_routes(routes);
  add_subscription_routes(routes);
  add_delivery_routes(routes);
  add_token_routes(routes);
  return context;
}

bool is_upload(const Context& context, std::string_view method, std::string_view target) {
  if (method != "PUT") return false;
  Request head;
  head.method = method;
  head.path = target.substr(0, target.find('?'));
  return context.uploads.match(head).handler &&
         (head.path_param("id").empty() || ShowId::parse(head.path_param("id")));
}

void finish_refusal(const Context& context, const Request& request, Response& response) {
  add_common_headers(request, response, /*may_be_stored=*/false);
  translate_errors(request, response);
  name_origin(context.options.origins, request, response);
}

void hear_of_guess(Context& context, std::string_view news) {
  context.sign_in_guard->hear(news, context.steady_now());
}

std::optional<std::string> sign_ins_to_keep(Context& context) {
  return context.sign_in_guard->friends_to_keep();
}

void remember_sign_ins(Context& context, std::string_view kept) {
  context.sign_in_guard->befriend(kept);
}

Handler api_or(std::shared_ptr<Context> context, Handler page) {
  return [context = std::move(context), page = std::move(page),
          unknown = RouteEntry{unknown_path, Conditions::judged, harmless_repeats}](
             const Request& request) {
    if (page && !is_api_path(request.path)) return counted(*context->page_metrics, page, request);
    return served(*context, *context->otherwise_metrics, unknown, request);
  };
}

}  // namespace usher::http
