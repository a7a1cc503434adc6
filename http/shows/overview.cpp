// What a seller's overview shows: the dates with their sales, and the sales of the last days.
#include <array>
#include <utility>
#include <vector>

#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/waiting_room/waiting_rooms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/period_errors.hpp"
#include "http/front/json.hpp"
#include "http/invoices/period.hpp"
#include "http/sales/sale_view.hpp"
#include "http/shows/occasion_view.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace overview_routes {
namespace {

// Each date's counts are a request to its allocator.
constexpr std::size_t dates_per_page_max = 50;
constexpr int recent_days = 30;
static_assert(recent_days < ShowSales::recent_days_kept);

constexpr std::array<std::string_view, 4> date_filter_names{"productionId", "from", "waitingRoom",
                                                            "timeZone"};

Validated<DateFilter> read_date_filter(const Request& request, const UserId& seller,
                                       const std::string& zone, TimeMs now) {
  Complaints complaints;
  const auto production = request.query_param("productionId").value_or("");
  const auto day = request.query_param("from").value_or("");
  const auto from = start_of_day(day, zone);
  DateFilter filter{seller, ProductionId::parse(production), from.value_or(0)};
  const auto waiting_room = request.query_param("waitingRoom");
  if (waiting_room) filter.queues_at = now;
  if (waiting_room && waiting_room != "true")
    complaints.push_back(complaint_of(
        code::invalid_parameter, phrase("The only value of waitingRoom is true"), "waitingRoom"));
  if (!production.empty() && !filter.production)
    complaints.push_back(complaint_of(
        code::invalid_parameter, phrase("The production must be given by its ID"), "productionId"));
  if (!day.empty() && !from) complaints.push_back(not_a_day(request, "from"));
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return filter;
}

// The counts of a date are left out if they cannot be read, so that the other dates still show.
RouteTask<> write_date(Context& context, JsonWriter& json, ShowRow row, bool with_queue) {
  const FoundShow show{row.id, std::make_shared<const Show::State>(std::move(row.state))};
  const Show::State& state = *show.state;
  json.begin_object().field("status", name_of(state.status(context.market.now())));
  write_occasion(json, show.id, {{show.id, state.details.occasion()}});
  if (state.origin) json.field("productionId", state.origin->production.hex());
  const auto read = co_await attempt(read_allocation(context, show, Allocator::ReadSales{}));
  if (read) {
    const ShowView view = show.view(context, &read->state->availability);
    write_sales_totals(json.key("sales").begin_object(), view, read->state->sales);
    json.end_object();
  }
  if (with_queue) {
    const CallerStanding unjudged;
    const auto visit = co_await attempt(context.market.rooms.visit(
        context.call_by(state.seller), show.id, WaitingRoom::Action::check, {}, unjudged));
    if (visit && visit->room) {
      json.key("queue").begin_object().field(
          "waiting", visit->room->waiting + visit->room->all_on_standby.value_or(0));
      json.field("shopping", visit->room->shopping).end_object();
    }
  }
  json.end_object();
  co_return {};
}

// GET /api/seller/dates  ->  200 | 400 | 401 | 403 | 410 | 503
Reply list_dates(Context& context, const Request& request, const UserId& seller) {
  const std::string zone = co_await time_zone_of_filter(context, request, seller);
  const DateFilter filter = co_await read_date_filter(request, seller, zone, context.market.now());
  const FilteredPaged list{date_filter_names};
  auto paging = co_await list(context, request, seller);
  paging.wanted.limit = std::min(paging.wanted.limit, dates_per_page_max);
  auto page = co_await page_from(context.market.shows.dates_of(filter, paging.wanted));
  const bool with_queue = filter.queues_at.has_value();
  std::string body;
  JsonWriter json{body};
  json.begin_array();
  for (ShowRow& row : page.rows) co_await write_date(context, json, std::move(row), with_queue);
  json.end_array();
  auto response = private_json(200, std::move(body));
  paging.link(response, request, page.next);
  co_return response;
}

// GET /api/seller/daily-sales?timeZone  ->  200 | 400 | 401 | 403 | 503
Reply get_daily_sales(Context& context, const Request& request, const UserId& seller) {
  const std::string zone = co_await time_zone_for(context, request, seller);
  const std::string today = local_date_text(context.market.now(), zone);
  std::vector<TimeMs> starts;
  for (int day = 1 - recent_days; day <= 0; ++day)
    starts.push_back(start_of_day(today, zone, day).value());
  const auto days = co_await context.market.ledger.recent_sales_of(seller, std::move(starts));
  const auto write = [&](JsonWriter& json, const SalesBucket& day) {
    json.begin_object().field("date", local_date_text(day.from, zone));
    write_money(json.field("tickets", day.tickets), "takings", day.takings,
                context.options.currency());
    json.end_object();
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(days, write); }));
}

}  // namespace
}  // namespace overview_routes

void add_overview_routes(Routes& routes) {
  const auto seller = allowed_to(Action::view_sale, seller_for);
  routes.on("GET", "/api/seller/dates", {overview_routes::list_dates, seller})
      .on("GET", "/api/seller/daily-sales", {overview_routes::get_daily_sales, seller});
}

}  // namespace usher::http
