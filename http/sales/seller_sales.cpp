// What the signed-in seller has sold: /api/seller/sales and /api/seller/totals.
#include <utility>

#include "actors/market/admission/own_answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/sellers.hpp"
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

RouteTask<SellerTotals> running_totals_of(Context& context, UserId seller) {
  const auto months = co_await context.market.ledger.months_of(seller);
  SellerTotals totals;
  for (const MonthTotals& month : months) totals.add(month);
  co_return totals;
}

// For a cluster whose older nodes keep no running totals. It reads a page at a time, so other
// clients get their turns with the readers.
RouteTask<SellerTotals> summed_totals_of(Context& context, UserId seller, std::string client) {
  SellerTotals totals;
  PageRequest wanted{context.options.pages.rows_max, std::nullopt, std::move(client)};
  do {
    const auto page = co_await context.market.payments.sales_of(seller, wanted);
    for (const OrderRow& row : page.rows) totals.add(row.state);
    wanted.after = page.next;
  } while (wanted.after);
  co_return totals;
}

// GET /api/seller/totals  ->  200 | 401 | 503
Reply get_seller_totals(Context& context, const Request& request, const UserId& seller) {
  auto reading = all_nodes_read_release_0_4()
                     ? running_totals_of(context, seller)
                     : summed_totals_of(context, seller, client_key(request.client));
  const auto totals = co_await std::move(reading);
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
