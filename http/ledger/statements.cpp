// A payee's balance and statements, for the payee and the operator.
#include "actors/market/ledger/ledger_service.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/front/json.hpp"
#include "http/invoices/period.hpp"
#include "http/ledger/statement_view.hpp"

namespace usher::http {
namespace statement_routes {
namespace {

// GET /api/seller/balance  ->  200 | 401 | 503
Reply get_balance(Context& context, const Request&, const UserId& seller) {
  const LedgerService& ledger = context.market.ledger;
  const auto payee = co_await attempt(ledger.get_payee(seller, context.deadline()));
  if (!payee && !is(payee.error(), Rejection::not_found)) co_return problem(payee.error());
  const auto months = co_await ledger.months_of(seller);
  Payouts payouts;
  if (payee && payee->state->payouts) payouts = *payee->state->payouts;
  const PayoutPolicy policy{context.options.connect, context.options.payout_delay_ms};
  co_return private_json(200, balance_json(months, payouts, policy, context.options.currency()));
}

Reply statements_of(Context& context, const Request& request, UserId payee) {
  const auto zone = co_await time_zone_for(context, request, payee);
  const auto months = co_await context.market.ledger.local_months_of(payee, zone);
  co_return private_json(200, statements_json(months, zone, context.options.currency()));
}

// GET /api/seller/books?timeZone  ->  200 | 400 | 401 | 403 | 503
// A venue owns the shop's account at the gateway, so it also sees the fees and payouts of that.
Reply get_books(Context& context, const Request& request, const UserId& seller) {
  const auto zone = co_await time_zone_for(context, request, seller);
  const auto own = co_await context.market.ledger.local_months_of(seller, zone);
  std::optional<std::vector<MonthTotals>> shop;
  if (context.market.rules.is_venue && !context.options.connect && !own.empty())
    shop = co_await context.market.ledger.local_months_of(std::nullopt, zone);
  co_return private_json(200, books_json(own, shop, zone, context.options.currency()));
}

// GET /api/seller/statements?timeZone  ->  200 | 400 | 401 | 503
Reply get_own_statements(Context& context, const Request& request, const UserId& seller) {
  co_return co_await statements_of(context, request, seller);
}

// GET /api/admin/accounts/:id/statements  ->  200 | 401 | 503
// A seller whose session was signed elsewhere has no account, so none is looked up.
Reply get_account_statements(Context& context, const Request& request) {
  const UserId payee{std::string{request.path_param("id")}};
  co_return co_await statements_of(context, request, payee);
}

}  // namespace
}  // namespace statement_routes

void add_statement_routes(Routes& routes) {
  routes
      .on("GET", "/api/seller/balance",
          {statement_routes::get_balance, allowed_to(Action::view_money, seller_for)})
      .on("GET", "/api/seller/statements",
          {statement_routes::get_own_statements, allowed_to(Action::view_money, seller_for)})
      .on("GET", "/api/seller/books",
          {statement_routes::get_books, allowed_to(Action::view_money, seller_for)})
      .on("GET", "/api/admin/accounts/:id/statements",
          {statement_routes::get_account_statements, operator_only});
}

}  // namespace usher::http
