// What every route shares, and how a route (route.hpp) is added. What is the same for all routes is
// done around them (routes.cpp).
#pragma once

#include <atomic>
#include <coroutine>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/market.hpp"
#include "base/recent_map.hpp"
#include "http/core/allowances.hpp"
#include "http/core/auth.hpp"
#include "http/core/conditional.hpp"
#include "http/core/known_input.hpp"
#include "http/core/options.hpp"
#include "http/core/route.hpp"
#include "http/core/session_versions.hpp"
#include "http/core/token_cache.hpp"
#include "http/events/event_style.hpp"
#include "http/front/message.hpp"
#include "http/front/metrics.hpp"
#include "http/front/path_methods.hpp"
#include "http/front/rate_limit.hpp"
#include "http/front/router.hpp"
#include "http/routes.hpp"

namespace usher::http {

struct PaymentCounters {
  std::atomic<std::uint64_t> webhooks{0};
  std::atomic<std::uint64_t> webhooks_rejected{0};
  std::atomic<bool> has_wrong_secret{
      false};  // a probe's event was refused, and none accepted since
};

struct Context {
  Context(Market& the_market, RouteOptions the_options, RouteServices the_services);

  Market& market;
  const RouteOptions options;
  const RouteServices services;
  HttpMetrics metrics;
  RouteMetrics* otherwise_metrics = nullptr;
  RouteMetrics* page_metrics = nullptr;
  RouteMetrics* refused_metrics = nullptr;  // counted by whoever sees what the front refuses
  Allowances allowances{options};
  const std::shared_ptr<SignInGuard> sign_in_guard;  // password workers outlive their request
  const std::shared_ptr<SessionVersions> session_versions;       // so do event streams
  mutable SharedCache<std::string, UserId> network_pools{4096};  // by client_key()
  PaymentCounters payment_counters;
  Router uploads;                            // the paths of Routes::upload(), without handlers
  std::map<std::string, KnownInput> inputs;  // of each route, by its method and pattern

  // By its signature alone: http/core/sessions.hpp asks whether it has ended.
  [[nodiscard]] const std::optional<Session>& claimed_session(const Request& request) const {
    if (!request.session)
      request.session = std::make_shared<const ClaimedSession>(
          session_of(options.auth, request, market.now(), &tokens_));
    return request.session->session;
  }
  [[nodiscard]] Invocation call_by(Principal caller) const {
    return {market, std::move(caller), options.ask_deadline_ms};
  }
  [[nodiscard]] EventStyle event_style() const {
    return {options.currency(), options.events_have_course_shape};
  }
  [[nodiscard]] TimeMs steady_now() const { return services.steady_now_ms(); }
  [[nodiscard]] TimeMs deadline() const { return market.now() + options.ask_deadline_ms; }
  [[nodiscard]] History history() const { return services.history ? services.history() : 0; }
  [[nodiscard]] std::optional<std::string> not_ready_because() const {
    return services.not_ready_because ? services.not_ready_because() : std::nullopt;
  }
  [[nodiscard]] AskOptions ask_options() const {
    return {.deadline = deadline(), .if_version = std::nullopt};
  }

 private:
  mutable TokenCache tokens_;
};

// Whether the route compares If-Match with its aggregate's version. If not, a PUT or DELETE is
// compared with the ETag of its GET, and any other condition is refused (repeats.hpp). Reads are
// judged by their ETag (routes.cpp).
enum class Conditions { refused, judged };

// What a write does with an Idempotency-Key (repeats.hpp).
struct Repeats {
  enum class Kind {
    recorded,  // its success is recorded, and a repeat is answered without running the route
    claimed,   // the route claims the key itself, for the id of what it creates
    harmless,  // a repeat changes nothing, or is meant to do the work again
  };
  Kind kind = Kind::recorded;
  // Answers a recorded repeat, and changes nothing. Empty: the status with an empty body, or `{}`.
  Route replay = {};
};
inline const Repeats claims_key{Repeats::Kind::claimed}, harmless_repeats{Repeats::Kind::harmless};
[[nodiscard]] inline Repeats replayed_by(Route replay) {
  return {Repeats::Kind::recorded, std::move(replay)};
}

struct RouteEntry {
  Route route;
  Conditions conditions = Conditions::refused;
  Repeats repeats = {};
  std::shared_ptr<const Route> read = {};  // the GET of the same pattern; may be null or empty
  const FieldShape* body = nullptr;        // null: the path is unknown
};

class Routes {
 public:
  Routes(Router& router, std::shared_ptr<Context> context)
      : router_(router), context_(std::move(context)) {}
  [[nodiscard]] const Context& context() const { return *context_; }

  // `body` is made by takes() in form.hpp.
  Routes& on(std::string_view method, std::string_view pattern, FieldShape body, Route route,
             Conditions conditions = Conditions::refused, Repeats repeats = {});
  Routes& on(std::string_view method, std::string_view pattern, FieldShape body, Route route,
             Repeats repeats);

  // These take no fields.
  Routes& on(std::string_view method, std::string_view pattern, Route route,
             Conditions conditions = Conditions::refused, Repeats repeats = {});
  Routes& on(std::string_view method, std::string_view pattern, Route route, Repeats repeats);

  // A PUT whose body is a file, which may be larger than other bodies.
  Routes& upload(std::string_view pattern, Route route, Repeats repeats,
                 Conditions conditions = Conditions::refused);

 private:
  Routes& add(std::string_view method, std::string_view pattern, KnownInput input, Route route,
              Conditions conditions, Repeats repeats);

  Router& router_;
  std::shared_ptr<Context> context_;
  PathMethods methods_;
  std::map<std::string, std::shared_ptr<Route>> reads_;  // by pattern
};

// One per file.
void add_user_routes(Routes& routes);
void add_password_routes(Routes& routes);
void add_link_routes(Routes& routes);
void add_second_factor_routes(Routes& routes);
void add_operator_routes(Routes& routes);
void add_own_account_routes(Routes& routes);
void add_moderation_routes(Routes& routes);
void add_organisation_routes(Routes& routes);
void add_outbox_routes(Routes& routes);
void add_pdf_routes(Routes& routes);
void add_waiting_room_routes(Routes& routes);
void add_waiting_list_routes(Routes& routes);
void add_ticket_routes(Routes& routes);
void add_show_routes(Routes& routes);
void add_order_routes(Routes& routes);
void add_hold_routes(Routes& routes);
void add_payment_routes(Routes& routes);
void add_payment_webhook_routes(Routes& routes);
void add_refund_routes(Routes& routes);
void add_admission_routes(Routes& routes);
void add_seller_account_routes(Routes& routes);
void add_seller_sales_routes(Routes& routes);
void add_reconciliation_routes(Routes& routes);
void add_statement_routes(Routes& routes);
void add_ledger_routes(Routes& routes);
void add_instruction_routes(Routes& routes);
void add_code_routes(Routes& routes);
void add_box_office_routes(Routes& routes);
void add_reservation_routes(Routes& routes);
void add_audience_routes(Routes& routes);
void add_invoice_routes(Routes& routes);
void add_guest_routes(Routes& routes);
void add_gift_routes(Routes& routes);
void add_support_routes(Routes& routes);
void add_order_table_routes(Routes& routes);
void add_identity_routes(Routes& routes);
void add_venue_routes(Routes& routes);
void add_basket_routes(Routes& routes);
void add_season_routes(Routes& routes);
void add_gift_card_routes(Routes& routes);
void add_address_routes(Routes& routes);
void add_event_routes(Routes& routes);
void add_operation_routes(Routes& routes);
void add_docs_routes(Routes& routes);
void add_settlement_routes(Routes& routes);

[[nodiscard]] inline Response no_content() {
  Response response;
  response.status = 204;
  return response;
}

}  // namespace usher::http

// A use case may outlive its request and runs on any thread, so it takes an Invocation. This makes
// a coroutine that returns Task<T> and takes the context a compile error ("no promise_type").
template <class T, class... Others>
struct std::coroutine_traits<usher::Task<T>, usher::http::Context&, Others...> {};
template <class T, class... Others>
struct std::coroutine_traits<usher::Task<T>, const usher::http::Context&, Others...> {};
