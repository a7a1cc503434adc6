// Lists of shows: the public search, and a seller's own.
#include <algorithm>
#include <array>
#include <map>

#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "http/front/json.hpp"
#include "http/front/text.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/inputs.hpp"
#include "http/routes/paging.hpp"
#include "http/routes/partial_lists.hpp"
#include "http/routes/sellers.hpp"
#include "http/routes/shows/show_access.hpp"

namespace usher::http {
namespace {

constexpr DurationMs show_day_ms = 24 * 3'600'000;

// A date is the venue's, so the instant is widened by `slack` to cover every zone.
bool read_start_bound(std::string_view text, DurationMs slack, TimeMs& instant, std::string& date) {
  if (text.empty()) return true;
  const bool is_date = text.size() == std::string_view{"2027-06-14"}.size();
  if (is_date) date = text;
  const auto time = parse_local_time(is_date ? date + "T00:00" : std::string{text}, "UTC");
  if (time) instant = *time + (is_date ? slack : 0);
  return time.has_value();
}

// In whole seconds, so that concurrent visitors can share a read.
TimeMs earliest_listed_start(const Context& context) {
  return context.market.now() / 1000 * 1000 - show_day_ms;
}

tl::expected<ShowSearch, Response> read_show_search(const Context& context, const Request& request,
                                                    const ListScope& scope) {
  Complaints complaints = unknown_parameters(request, {"limit", "after", "q", "from", "to"});
  PageLimits limits = context.options.pages;
  limits.unpaged_rows_max = limits.rows_max;  // shows are large
  limits.any_parameters = true;
  auto common = read_search(request, limits, scope);
  if (!common) return tl::unexpected{common.error()};
  ShowSearch search;
  search.text = std::move(common->text);
  search.page = std::move(common->page);
  search.from = earliest_listed_start(context);
  if (!read_start_bound(request.query_param("from").value_or(""), -show_day_ms, search.from,
                        search.from_date))
    complaints.push_back(complaint_of(code::invalid_parameter,
                                      phrase("From must be a date such as 2027-06-14"), "from"));
  if (!read_start_bound(request.query_param("to").value_or(""), 2 * show_day_ms, search.to,
                        search.to_date))
    complaints.push_back(complaint_of(code::invalid_parameter,
                                      phrase("To must be a date such as 2027-06-14"), "to"));
  if (!complaints.empty()) return tl::unexpected{problem(std::move(complaints))};
  return search;
}

Reply show_list(Context& context, const Request& request, std::string_view path,
                const ListScope& scope, const Page<ShowRow>& page, bool is_for_member = false) {
  std::vector<ShowId> listed;
  for (const ShowRow& row : page.rows)
    if (row.state.is_listed()) listed.push_back(row.id);
  const auto sold_out = co_await context.market.allocation.sold_out_among(std::move(listed));
  const auto write_one = [&](JsonWriter& json, const ShowRow& row) {
    const bool is_sold_out = std::find(sold_out.begin(), sold_out.end(), row.id) != sold_out.end();
    write_show(json, {row.id, row.state, nullptr, context.options.currency(), context.market.now(),
                      is_sold_out, is_for_member});
  };
  auto response =
      json_response(200, json_of([&](JsonWriter& json) { json.array(page.rows, write_one); }));
  if (!page.next) co_return response;
  Query query;
  query.emplace_back("after", cursor_in(scope, *page.next));
  static constexpr std::array<std::string_view, 4> kept{"limit", "q", "from", "to"};
  for (const std::string_view name : kept)
    query.emplace_back(name, request.query_param(name).value_or(""));
  response.header("Link", next_link(path, query));
  co_return response;
}

Reply list_shows(Context& context, const Request& request, bool may_be_partial) {
  const std::string_view path = request.pattern;
  const std::string from{request.query_param("from").value_or("")};
  const auto scope = scope_of(context.history(), request, path, from);
  auto search = co_await read_show_search(context, request, scope);
  search.page.may_be_partial = may_be_partial;
  const auto page = co_await page_from(context.market.shows.search(search));
  co_return co_await show_list(context, request, path, scope, page);
}

Reply list_my_shows(Context& context, const Request& request, const UserId& seller,
                    const Paging& paging) {
  const auto page = co_await page_from(context.market.shows.shows_of(seller, paging.wanted));
  auto response = co_await response_of(
      show_list(context, request, paging.path, paging.scope, page, /*is_for_member=*/true));
  response.header("Cache-Control", "private, no-cache");
  co_return response;
}

// A poster needs no description, and two dates are enough to say that there are several.
Page<ShowRow> for_posters(std::vector<ShowRow> rows) {
  constexpr std::size_t posters_max = 8, dates_max = 2;
  Page<ShowRow> kept;
  std::map<ShowId::Bytes, std::size_t> dates;
  for (ShowRow& row : rows) {
    const auto poster = row.state.origin ? row.state.origin->production.bytes() : row.id.bytes();
    if ((dates.size() == posters_max && !dates.contains(poster)) || ++dates[poster] > dates_max)
      continue;
    row.state.details.description.clear();
    kept.rows.push_back(std::move(row));
  }
  return kept;
}

}  // namespace

RouteTask<std::string> first_posters_json(Context& context, const Request& request) {
  constexpr std::size_t dates_read = 48;
  ShowSearch search;
  search.from = earliest_listed_start(context);
  search.page.limit = dates_read;
  search.page.client = client_key(request.client);
  auto page = co_await attempt(context.market.shows.search(std::move(search)));
  if (!page) co_return std::string{};
  const Page<ShowRow> posters = for_posters(std::move(page->rows));
  const ListScope scope{};
  Response response = co_await response_of(show_list(context, request, "", scope, posters));
  if (response.status != 200) response.body.clear();
  co_return std::move(response.body);
}

void add_show_list_routes(Routes& routes) {
  routes.on("GET", "/api/shows", {list_shows, PartialAllowed{}})
      .on("GET", "/api/shows/mine",
          {list_my_shows, allowed_to(Action::view_draft, seller_for),
           Paged{.has_large_rows = true, .may_be_partial = true}});
}

}  // namespace usher::http
