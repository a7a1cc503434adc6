// What the signed-in seller has sold: /api/seller/sales and /api/seller/totals.
#include <utility>

#include "actors/market/admission/own_answers.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"
#include "http/shows/occasions.hpp"

namespace usher::http {
namespace {

// GET /api/seller/sales?limit&after  ->  200 | 400 | 401 | 503
Reply list_seller_sales(Context& context, const Request& request, const UserId& seller,
                        Paging& paging) {
  while (true) {
    auto page = co_await page_from(context.market.payments.sales_of(seller, paging.wanted));
    paging.wanted.after = page.next;
    if (page.rows.empty() && page.next) continue;  // only unsold tickets so far
    page.rows = co_await with_own_answers(context.call_by({}), std::move(page.rows));
    const Occasions shows = co_await occasions_for(context, page.rows);
    const auto write = [&](JsonWriter& json, const OrderRow& row) {
      write_sale(json, row.id, row.state, {.is_seller = true}, context.options.currency(), shows);
    };
    co_return paging.response(request, page, write);
  }
}

// GET /api/seller/totals  ->  200 | 401 | 503
Reply get_seller_totals(Context& context, const Request&, const UserId& seller) {
  const auto months = co_await context.market.ledger.months_of(seller);
  SellerTotals totals;
  for (const MonthTotals& month : months) totals.add(month);
  co_return private_json(200, totals_json(totals, context.options.currency()));
}

}  // namespace

void add_seller_sales_routes(Routes& routes) {
  routes
      .on("GET", "/api/seller/sales",
          {list_seller_sales, allowed_to(Action::view_sale, seller_for), Paged{}})
      .on("GET", "/api/seller/totals",
          {get_seller_totals, allowed_to(Action::view_money, seller_for)});
}

}  // namespace usher::http
