// A seller's payout account: /api/seller/account, .../onboarding and .../dashboard.
#include <algorithm>
#include <optional>
#include <utility>

#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/paced_call.hpp"
#include "base/log/log.hpp"
#include "base/text.hpp"
#include "http/accounts/access.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/front/ascii.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"

namespace usher::http {
namespace {

constexpr std::size_t return_url_bytes_max = 2'000;

// Awaits a method of the gateway's GatewayAdmin.
template <class T, class Method, class... Arguments>
Task<AdminResult<T>> ask_gateway(Context& context, Method method, Arguments... arguments) {
  auto work = [admin = context.services.gateway->admin(), method, arguments...] {
    auto result = (admin->*method)(arguments...);
    if (!result) log::warn("a call for a payout account failed", {{"why", result.error().why}});
    return result;
  };
  return from_callback<AdminResult<T>>(
      [&payments = context.market.payments, work = std::move(work),
       deadline = gateway_deadline(context)](const Callback<AdminResult<T>>& done) {
        call_paced<T>(payments, GatewayEndpoint::accounts, work, deadline,
                      [done](AdminResult<T> result) {
                        done(Answered<AdminResult<T>>{std::in_place, std::move(result)});
                      });
      });
}

enum class AccountRefresh { always, unless_ready };

// Gives the stored state if the gateway does not answer, or the seller asks too often. Gives
// nullopt if the seller has no account.
RouteTask<std::optional<PayoutAccount>> current_payout_account(Context& context, UserId seller,
                                                               AccountRefresh refresh) {
  PaymentService& payments = context.market.payments;
  auto account = co_await attempt(payments.payout_account(seller, context.deadline()));
  const bool needs_refresh = account && (!account->ready || refresh == AccountRefresh::always);
  if (needs_refresh &&
      !context.allowances[Allowance::gateway_requests].refuse(seller.text, context.market.now())) {
    const auto ready =
        co_await ask_gateway<bool>(context, &GatewayAdmin::is_account_ready, account->id);
    if (ready && *ready != account->ready)
      account = co_await attempt(
          payments.record_payout_account(seller, account->id, *ready, context.deadline()));
  }
  if (!account && is(account.error(), Rejection::not_found)) co_return std::nullopt;
  co_return co_await std::move(account);
}

Response one_field_response(int status, std::string_view name, std::string_view value) {
  return private_json(status, json_of([&](JsonWriter& json) {
                        json.begin_object().field(name, value).end_object();
                      }));
}

// GET /api/seller/account  ->  200 | 401 | 503
Reply get_payout_account(Context& context, const Request&, const UserId& seller) {
  if (!context.options.connect) co_return one_field_response(200, "status", "disabled");
  const auto account = co_await current_payout_account(context, seller, AccountRefresh::always);
  if (!account) co_return one_field_response(200, "status", "none");
  co_return one_field_response(200, "status", account->ready ? "active" : "pending");
}

struct Onboarding {
  NewSeller seller;
  std::string return_url;
  std::function<bool(const std::string& url)> is_own_page;
};

// A program may call one node and send the seller back to the shop's public address.
bool is_page_of_shop(const Context& context, const Request& request, const std::string& url) {
  const std::string& shop = context.options.public_url;
  return is_own_url(context.options.origins, request, url) ||
         (!shop.empty() && (url == shop || url.starts_with(shop + '/')));
}

void read_return_url(const FormField& field, Onboarding& onboarding) {
  const std::string& url = onboarding.return_url = field.as_text().value_or("");
  if (url.size() > return_url_bytes_max || !std::ranges::all_of(url, is_visible) ||
      !onboarding.is_own_page(url))
    field.report(phrase("returnUrl must be an absolute URL of this site"));
}

void read_payout_country(const FormField& field, Onboarding& onboarding) {
  std::string& country = onboarding.seller.country;
  as::Text{}.read(field, country);
  std::ranges::transform(country, country.begin(), lower_ascii);
  if (country.size() != 2 || !std::ranges::all_of(country, is_alpha))
    field.report(phrase("Country must be a two-letter code, such as US"));
}

const Form<Onboarding> onboarding_form{
    code::invalid_onboarding,
    {{"returnUrl",
      {},
      as::described(FieldShape::Type::text, {}, return_url_bytes_max),
      read_return_url},
     {"country", read_payout_country}}};

Validated<Onboarding> read_onboarding(const Context& context, const Request& request,
                                      const Body& body, const UserId& seller) {
  const Session session = context.claimed_session(request).value_or(Session{});
  return onboarding_form.read(
      body, {{seller, session.email.value_or(""), context.options.connect_country},
             {},
             std::bind_front(is_page_of_shop, std::cref(context), std::cref(request))});
}

Response onboarding_problem(const AdminFailure& failure) {
  if (failure.kind != AdminFailure::Kind::rejected)
    return problem(Refusal{Failure::unavailable, 0, {}});
  return error_response(400, code::invalid_onboarding,
                        phrase("The payment service refused to set up payouts. Check the country, "
                               "or contact the shop's operator"));
}

// POST /api/seller/onboarding {returnUrl, country?}  ->  201 | 400 | 401 | 429 | 503
Reply post_onboarding(Context& context, const Request& request, const Body& body,
                      const UserId& seller) {
  if (!context.options.connect) co_return without_connect();
  const auto onboarding = co_await read_onboarding(context, request, body, seller);
  // Otherwise a stranger could put a bank account on an address whose owner signs in later.
  if (context.options.sends_mail()) {
    const auto own = co_await own_account(context, request);
    if (!own.state.confirmed) co_return address_is_unproved();
  }
  const auto wait_s =
      context.allowances[Allowance::gateway_requests].refuse(seller.text, context.market.now());
  if (wait_s) co_return too_many_requests(*wait_s);

  PaymentService& payments = context.market.payments;
  auto account = co_await attempt(payments.payout_account(seller, context.deadline()));
  if (!account && is(account.error(), Rejection::not_found)) {
    const auto id = co_await ask_gateway<std::string>(context, &GatewayAdmin::create_account,
                                                      onboarding.seller);
    if (!id) co_return onboarding_problem(id.error());
    account = co_await attempt(
        payments.record_payout_account(seller, *id, /*ready=*/false, context.deadline()));
  }
  if (!account) co_return problem(account.error());
  const auto url = co_await ask_gateway<std::string>(context, &GatewayAdmin::onboarding_link,
                                                     account->id, onboarding.return_url);
  if (!url) co_return onboarding_problem(url.error());
  co_return one_field_response(201, "url", *url);
}

// POST /api/seller/dashboard  ->  201 | 400 | 401 | 429 | 503
Reply post_dashboard(Context& context, const Request&, const UserId& seller) {
  if (!context.options.connect) co_return without_connect();
  const auto wait_s =
      context.allowances[Allowance::gateway_requests].refuse(seller.text, context.market.now());
  if (wait_s) co_return too_many_requests(*wait_s);
  const auto account =
      co_await attempt(context.market.payments.payout_account(seller, context.deadline()));
  if (!account && is(account.error(), Rejection::not_found))
    co_return error_response(400, code::seller_not_ready, phrase("Set up payouts first"));
  if (!account) co_return problem(account.error());
  const auto url =
      co_await ask_gateway<std::string>(context, &GatewayAdmin::dashboard_link, account->id);
  if (url) co_return one_field_response(201, "url", *url);
  if (url.error().kind == AdminFailure::Kind::rejected)
    co_return error_response(400, code::seller_not_ready,
                             phrase("The payment service has no dashboard for this account"));
  co_return problem(failed_with(Failure::unavailable).error());
}

}  // namespace

Response without_connect() {
  return error_response(400, code::connect_disabled,
                        phrase("This shop does not pay sellers through payout accounts"));
}

RouteTask<> refuse_unready_seller(Context& context, UserId seller) {
  const auto account =
      co_await current_payout_account(context, std::move(seller), AccountRefresh::unless_ready);
  if (account && account->ready) co_return {};
  co_return std::unexpected{error_response(400, code::seller_not_ready,
                                           phrase("Set up payouts before you list a ticket"))};
}

void add_seller_account_routes(Routes& routes) {
  routes
      .on("GET", "/api/seller/account",
          {get_payout_account, allowed_to(Action::view_draft, seller_for)})
      .on("POST", "/api/seller/onboarding", takes(onboarding_form),
          {post_onboarding, json_body, allowed_to(Action::manage_payouts, seller_for)},
          harmless_repeats)
      .on("POST", "/api/seller/dashboard",
          {post_dashboard, allowed_to(Action::manage_payouts, seller_for)}, harmless_repeats);
}

}  // namespace usher::http
