// What the signed-in seller has sold: /api/seller/sales and /api/seller/totals.
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "http/front/json.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/occasions.hpp"
#include "http/routes/sales/payment_access.hpp"
#include "http/routes/sellers.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace {

constexpr std::string_view seller_sales_path = "/api/seller/sales";

std::string sales_json(const std::vector<OrderRow>& rows, const Currency& currency,
                       const Occasions& shows) {
  return json_of([&](JsonWriter& json) {
    json.array(rows, [&](JsonWriter& out, const OrderRow& row) {
      write_sale(out, row.id, row.state, {.is_seller = true}, currency, shows);
    });
  });
}

// GET /api/seller/sales?limit&after  ->  200 | 400 | 401 | 503
asio::awaitable<Response> list_seller_sales(Context& context, const Request& request) {
  auto asking_who = seller_for(context, request, Action::view_sale);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  const auto scope = scope_of(context.history(), request, seller_sales_path, seller->text);
  auto wanted = read_page(request, context.options.pages, scope);
  if (!wanted) co_return list_problem(wanted.error());
  while (true) {
    auto reading = result_of(context.market.payments, &PaymentService::sales_of, *seller, *wanted);
    const auto page = co_await std::move(reading);
    if (!page) co_return list_problem(page.error());
    wanted->after = page->next;
    if (page->rows.empty() && page->next) continue;  // only unsold tickets so far
    auto dating = occasions_for(context, page->rows);
    const Occasions shows = co_await std::move(dating);
    auto response = private_json(200, sales_json(page->rows, context.options.currency(), shows));
    add_next_link(response, request, seller_sales_path, scope, page->next, context.options.pages);
    co_return response;
  }
}

asio::awaitable<Answered<SellerTotals>> running_totals_of(Context& context, UserId seller) {
  auto reading = result_of(context.market.ledger, &LedgerService::months_of, seller);
  const auto months = co_await std::move(reading);
  if (!months) co_return tl::unexpected{months.error()};
  SellerTotals totals;
  for (const MonthTotals& month : *months) totals.add(month);
  co_return totals;
}

// For a cluster whose older nodes keep no running totals. It reads a page at a time, so other
// clients get their turns with the readers.
asio::awaitable<Answered<SellerTotals>> summed_totals_of(Context& context, UserId seller,
                                                         std::string client) {
  SellerTotals totals;
  PageRequest wanted{context.options.pages.rows_max, std::nullopt, std::move(client)};
  do {
    auto reading = result_of(context.market.payments, &PaymentService::sales_of, seller, wanted);
    const auto page = co_await std::move(reading);
    if (!page) co_return tl::unexpected{page.error()};
    for (const OrderRow& row : page->rows) totals.add(row.state);
    wanted.after = page->next;
  } while (wanted.after);
  co_return totals;
}

// GET /api/seller/totals  ->  200 | 401 | 503
asio::awaitable<Response> get_seller_totals(Context& context, const Request& request) {
  auto asking_who = seller_for(context, request, Action::view_money);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  auto reading = all_nodes_read_release_0_4()
                     ? running_totals_of(context, *seller)
                     : summed_totals_of(context, *seller, client_key(request.client));
  const auto totals = co_await std::move(reading);
  if (!totals) co_return problem(totals.error());
  co_return private_json(200, totals_json(*totals, context.options.currency()));
}

}  // namespace

void add_seller_sales_routes(Routes& routes) {
  routes.on("GET", seller_sales_path, list_seller_sales)
      .on("GET", "/api/seller/totals", get_seller_totals);
}

}  // namespace usher::http
