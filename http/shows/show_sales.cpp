// What a show has sold, for its seller.
#include "actors/market/audience/order_search.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/sales/order_service.hpp"
#include "http/core/downloads.hpp"
#include "http/core/inputs.hpp"
#include "http/front/json.hpp"
#include "http/shows/sales_csv.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace {

constexpr std::size_t sales_export_page_rows = 2'000;
// An export is built in memory: up to about 200 MB for the largest show.
constexpr long sales_exports_max = 4;

Reply get_show_sales(Context& context, const Request&, const FoundShow& show) {
  const auto counts = co_await read_allocation(context, show, Allocator::ReadSales{});
  const Allocator::State& state = *counts.state;
  co_return private_json(200,
                         show_sales_json(show.view(context, &state.availability), state.sales));
}

struct RunningExport {
  std::atomic<long>& count;
  const bool is_allowed = ++count <= sales_exports_max;
  ~RunningExport() { --count; }
};

RouteTask<> learn_paid_orders(Context& context, ShowId show, PageRequest wanted, SalesCsv& csv) {
  do {
    const auto page = co_await context.market.ledger.paid_orders_of(show, wanted);
    for (const OrderRow& order : page.rows) csv.learn(order.id, order.state);
    wanted.after = page.next;
  } while (wanted.after);
  co_return {};
}

RouteTask<> write_sales(Context& context, ShowId show, PageRequest wanted, SalesCsv& csv) {
  co_await learn_paid_orders(context, show, wanted, csv);
  do {
    const auto page = co_await context.market.shows.tickets_of(show, wanted);
    for (const TicketRow& ticket : page.rows) {
      const std::vector<OrderId> unknown = csv.unknown_orders(ticket.state);
      for (const OrderId& id : unknown) {
        const auto order = co_await context.market.orders.get(id, context.deadline());
        csv.learn(id, *order.state);
      }
      csv.learn_holder(ticket.state);
    }
    const auto addresses = co_await addresses_of(context.call_by({}), csv.take_new_users());
    csv.learn_addresses(addresses);
    for (const TicketRow& ticket : page.rows) csv.add(ticket);
    wanted.after = page.next;
  } while (wanted.after);
  co_return {};
}

Reply export_show_sales(std::shared_ptr<std::atomic<long>> exports, Context& context,
                        const Request& request, const FoundShow& show) {
  const auto separator = co_await read_separator(request);
  const RunningExport running{*exports};
  if (!running.is_allowed) co_return too_many_requests(1);

  SalesCsv csv{*show.state, context.options.currency(), separator};
  const PageRequest first{sales_export_page_rows, {}, client_key(request.client)};
  co_await write_sales(context, show.id, first, csv);

  co_return csv_download(csv.take(), "sales-" + show.id.hex(),
                         "sales-" + file_title_of(show.state->details.occasion()));
}

Reply export_extras(std::shared_ptr<std::atomic<long>> exports, Context& context,
                    const Request& request, const FoundShow& show) {
  const auto separator = co_await read_separator(request);
  const RunningExport running{*exports};
  if (!running.is_allowed) co_return too_many_requests(1);
  std::string csv = extras_csv_header(separator);
  PageRequest wanted{sales_export_page_rows, {}, client_key(request.client)};
  do {
    const auto page = co_await context.market.ledger.paid_orders_of(show.id, wanted);
    for (const OrderRow& order : page.rows)
      append_extras(csv, order.id, order.state, show.state->details.time_zone,
                    context.options.currency(), separator);
    wanted.after = page.next;
  } while (wanted.after);
  co_return csv_download(std::move(csv), "extras-" + show.id.hex(),
                         "extras-" + file_title_of(show.state->details.occasion()));
}

}  // namespace

void add_show_sales_routes(Routes& routes) {
  const auto exports = std::make_shared<std::atomic<long>>(0);
  routes
      .on("GET", "/api/shows/:id/sales", {get_show_sales, allowed_to(Action::view_sale, own_show)})
      .on("GET", "/api/shows/:id/extras.csv",
          {std::bind_front(export_extras, exports), allowed_to(Action::view_sale, own_show)})
      .on("GET", "/api/shows/:id/sales.csv",
          {std::bind_front(export_show_sales, exports), allowed_to(Action::view_sale, own_show)});
}

}  // namespace usher::http
