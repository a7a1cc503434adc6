// The table of orders, its search, and the people of one order, for sellers and the operator.
#include <array>
#include <set>
#include <utility>
#include <vector>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "http/accounts/access.hpp"
#include "http/audience/audience_forms.hpp"
#include "http/audience/found_order.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/period_errors.hpp"
#include "http/core/problem.hpp"
#include "http/front/json.hpp"
#include "http/invoices/period.hpp"
#include "http/sales/payment_access.hpp"
#include "http/shows/occasions.hpp"

namespace usher::http {
namespace order_table_routes {
namespace {

// A request reads on while its page is empty, but at most this often.
constexpr int reads_max = 10;

constexpr std::array<std::string_view, 7> filter_names{
    "organisationId", "showId", "standing", "channel", "from", "to", "timeZone"};

// The operator's `seller` is empty, unless ?organisationId names one.
Validated<OrderFilter> read_filter(const Request& request, const UserId& seller,
                                   const std::string& zone) {
  Complaints complaints;
  const auto given = [&](std::string_view name) { return request.query_param(name).value_or(""); };
  const auto require = [&](bool is_valid, const char* name, const Phrase& message) {
    if (!is_valid && !given(name).empty())
      complaints.push_back(complaint_of(code::invalid_parameter, message, name));
  };
  OrderFilter filter{seller, ShowId::parse(given("showId")), standing_named(given("standing"))};
  const auto organisation = OrganisationId::parse(given("organisationId"));
  if (organisation && seller.text.empty()) filter.seller.text = organisation->hex();
  require(organisation && seller.text.empty(), "organisationId",
          phrase("Only the operator can give an organisation, by its ID"));
  require(filter.show.has_value(), "showId", phrase("The show must be given by its ID"));
  require(filter.standing.has_value(), "standing",
          phrase("Standing must be paid, partly_refunded, refunded, refund_due, disputed, "
                 "charged_back or no_tickets"));
  if (given("channel") == "online") filter.channel = SalesChannel::online;
  if (given("channel") == "box_office") filter.channel = SalesChannel::box_office;
  require(filter.channel.has_value(), "channel", phrase("Channel must be online or box_office"));

  const auto from = start_of_day(given("from"), zone);
  const auto until = start_of_day(given("to"), zone, 1);
  if (!from && !given("from").empty()) complaints.push_back(not_a_day(request, "from"));
  if (!until && !given("to").empty()) complaints.push_back(not_a_day(request, "to"));
  filter.from = from.value_or(filter.from);
  filter.until = until.value_or(filter.until);
  if (until && filter.until <= filter.from) complaints.push_back(days_in_wrong_order());
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return filter;
}

// A seller knows the buyers of their shows, but not those of a resale or a standalone ticket.
Reply orders_response(Context& context, std::vector<OrderRow> rows,
                      std::function<bool(const Order::State&)> knows_buyer) {
  std::set<UserId> buyers;
  for (const OrderRow& row : rows)
    if (knows_buyer(row.state)) buyers.insert(row.state.buyer);
  const auto addresses = co_await addresses_of(context.call_by({}), std::move(buyers));
  const Occasions shows = co_await occasions_for(context, rows);
  const auto write = [&](JsonWriter& json, const OrderRow& row) {
    write_found_order(json, row, knows_buyer(row.state) ? &addresses : nullptr, shows,
                      context.options.currency());
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(rows, write); }));
}

// GET /api/seller/orders and /api/admin/orders  ->  200 | 400 | 401 | 403 | 404 | 410 | 503
// The operator's table names no buyers, because only a search enters the audit log.
Reply list_orders(Context& context, const Request& request, const UserId& seller) {
  const auto named = OrganisationId::parse(request.query_param("organisationId").value_or(""));
  const UserId owner = named && seller.text.empty() ? UserId{named->hex()} : seller;
  const std::string zone = co_await time_zone_of_filter(context, request, owner);
  const OrderFilter filter = co_await read_filter(request, seller, zone);
  const FilteredPaged list{filter_names};
  auto paging = co_await list(context, request, seller);
  if (filter.show && !filter.seller.text.empty()) {
    const auto show = co_await show_summary(context.call_by({}), *filter.show);
    if (show.seller != filter.seller) co_return not_found();
  }
  Page<OrderRow> page{{}, paging.wanted.after};
  for (int reads = 0; reads == 0 || (page.rows.empty() && page.next && reads < reads_max);
       ++reads) {
    paging.wanted.after = page.next;
    page = co_await page_from(context.market.audience.orders(filter, paging.wanted));
  }
  const auto knows_buyer = [&seller](const Order::State& order) {
    return !seller.text.empty() && is_searched(order, seller, {});
  };
  auto response = co_await orders_response(context, std::move(page.rows), knows_buyer);
  paging.link(response, request, page.next);
  co_return response;
}

Reply list_all_orders(Context& context, const Request& request) {
  const UserId any_seller;
  co_return co_await list_orders(context, request, any_seller);
}

// POST /api/seller/orders/search {text, showId?}  ->  200 | 400 | 401 | 403 | 503
// It changes nothing. It is a POST so that no name or address is in a log.
Reply search(Context& context, const Request&, const Body& body, const UserId& seller) {
  const auto wanted = co_await search_form.read(body);
  auto found = co_await search_orders(context.call_by({}), seller, wanted.text, wanted.show);
  const auto knows_buyer = [&seller](const Order::State& order) {
    return is_searched(order, seller, {});
  };
  auto response = co_await orders_response(context, std::move(found.rows), knows_buyer);
  if (found.is_truncated) response.header("Usher-Truncated", "true");
  co_return response;
}

// POST /api/admin/orders/search {text, showId?, reason}  ->  200 | 400 | 401 | 503
Reply search_all(Context& context, const Request& request) {
  co_await refuse_unless_audited(context, request, AuditAction::search_orders, "");
  const auto body = co_await form_body(context, request);
  const UserId any_seller;
  co_return co_await search(context, request, body, any_seller);
}

// The tickets whose present sale is this order.
RouteTask<std::vector<TicketRow>> tickets_sold_by(Context& context, const SaleAccess& sale) {
  std::vector<TicketRow> rows;
  if (sale.order.state->status != Order::Status::complete) co_return rows;
  const auto items = sale.order.state->items();
  for (const LineItem& item : items) {
    const auto read = co_await attempt(context.market.tickets.get(item.ticket, context.deadline()));
    if (!read && !is(read.error(), Rejection::not_found))
      co_return std::unexpected{problem(read.error())};
    if (read && read->state->valid_code() && read->state->sale()->order == sale.id)
      rows.push_back({item.ticket, read->version, *read->state});
  }
  co_return rows;
}

void write_holder(JsonWriter& json, const TicketRow& row, const Addresses& addresses) {
  const Ticket::Hold& sale = *row.state.sale();
  json.begin_object().field("ticketId", row.id.hex()).field("transferred", sale.transferred);
  if (const auto holder = addresses.find(sale.holder.value_or(row.state.buyer));
      sale.transferred && holder != addresses.end())
    json.field("email", holder->second);
  if (row.state.admission) json.field("admittedAt", iso_time(row.state.admission->at));
  json.end_object();
}

// GET /api/orders/:id/people  ->  200 | 401 | 403 | 404 | 503
Reply get_people(Context& context, const Request& request, const SaleAccess& sale) {
  if (!sale.viewer.is_seller) co_return not_authorized();
  co_await audit_operator(context, request, AuditAction::view_order, sale.id.hex());
  const OrderRow order{sale.id, sale.order.version, *sale.order.state};
  bool knows_people = sale.caller.is_operator;
  if (!knows_people && order.state.show) {
    const UserId& seller = order.state.show->seller;
    const auto allowed =
        co_await attempt(authorise(context.call_by(sale.caller), Action::view_sale, seller));
    if (!allowed && std::holds_alternative<Failure>(allowed.error().why))
      co_return problem(allowed.error());
    knows_people = allowed.has_value();
  }
  std::vector<TicketRow> tickets;
  std::set<UserId> people;
  if (knows_people) {
    tickets = co_await tickets_sold_by(context, sale);
    people.insert(order.state.buyer);
  }
  for (const TicketRow& ticket : tickets)
    people.insert(ticket.state.sale()->holder.value_or(ticket.state.buyer));
  const auto addresses = co_await addresses_of(context.call_by({}), std::move(people));
  const Occasions shows = co_await occasions_for(context, order.state);
  const auto write = [&](JsonWriter& json) {
    write_found_order(json.begin_object().key("order"), order, knows_people ? &addresses : nullptr,
                      shows, context.options.currency());
    json.field("sellerId", (knows_people ? sale.first_seller() : sale.seller).text);
    json.key("holders").array(tickets, [&](JsonWriter& out, const TicketRow& ticket) {
      write_holder(out, ticket, addresses);
    });
    json.end_object();
  };
  co_return private_json(200, json_of(write));
}

}  // namespace
}  // namespace order_table_routes

void add_order_table_routes(Routes& routes) {
  using namespace order_table_routes;
  const auto seller = allowed_to(Action::view_sale, seller_for);
  routes.on("GET", "/api/seller/orders", {order_table_routes::list_orders, seller})
      .on("GET", "/api/admin/orders", {order_table_routes::list_all_orders, operator_only})
      .on("POST", "/api/seller/orders/search", takes(search_form),
          {order_table_routes::search, form_body, seller}, harmless_repeats)
      .on("POST", "/api/admin/orders/search", takes(search_form, reason_form), search_all,
          harmless_repeats)
      .on("GET", "/api/orders/:id/people", {get_people, access_sale});
}

}  // namespace usher::http
