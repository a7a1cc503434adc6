// Lists of shows: the public search, and a seller's own.
#include <algorithm>
#include <array>
#include <functional>

#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/programme.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/partial_lists.hpp"
#include "http/core/period_errors.hpp"
#include "http/front/json.hpp"
#include "http/front/text.hpp"
#include "http/page/page_head.hpp"
#include "http/shows/show_access.hpp"
#include "http/shows/structured_data.hpp"

namespace usher::http {
namespace {

constexpr DurationMs show_day_ms = 24 * 3'600'000;

// A date, or a time without an offset, is the venue's. The instant is then widened by `slack` to
// cover every zone.
bool read_start_bound(std::string_view text, DurationMs slack, TimeMs& instant, std::string& date) {
  if (text.empty()) return true;
  const bool is_date = text.size() == std::string_view{"2027-06-14"}.size();
  const auto time = parse_local_time(std::string{text} + (is_date ? "T00:00" : ""), "UTC");
  if (!time) return false;
  if (!has_utc_offset(text)) date = is_date ? std::string{text} : local_time_text(*time, "UTC");
  instant = *time + (date.empty() ? 0 : slack);
  return true;
}

// In whole seconds, so that concurrent visitors can share a read.
TimeMs earliest_listed_start(const Context& context) {
  return context.market.now() / 1000 * 1000 - show_day_ms;
}

std::expected<ShowSearch, Response> read_show_search(const Context& context, const Request& request,
                                                     const ListScope& scope) {
  Complaints complaints;
  PageLimits limits = context.options.pages;
  limits.unpaged_rows_max = limits.rows_max;  // shows are large
  auto common = read_search(request, limits, scope);
  if (!common) return std::unexpected{common.error()};
  ShowSearch search;
  search.text = std::move(common->text);
  search.page = std::move(common->page);
  search.from = earliest_listed_start(context);
  if (!read_start_bound(request.query_param("from").value_or(""), -show_day_ms, search.from,
                        search.from_date))
    complaints.push_back(not_a_day(request, "from"));
  if (!read_start_bound(request.query_param("to").value_or(""), 2 * show_day_ms, search.to,
                        search.to_date))
    complaints.push_back(not_a_day(request, "to"));
  if (request.query_param("seller") &&
      (!search.text.empty() || request.query_param("from") || request.query_param("to")))
    complaints.push_back(complaint_of(code::invalid_parameter,
                                      phrase("A seller's programme cannot be searched"), "seller"));
  if (!complaints.empty()) return std::unexpected{problem(std::move(complaints))};
  return search;
}

Validated<bool> read_grouping(const Request& request) {
  const auto group = request.query_param("group");
  if (!group || *group == "production") return group.has_value();
  return std::unexpected{Complaints{complaint_of(
      code::invalid_parameter, phrase("The only value of group is production"), "group")}};
}

// Unless the period has a beginning, a show is listed for a day after its start, or until it ends.
Task<Page<ShowRow>> listed_shows(Invocation call, ShowSearch search, bool has_beginning,
                                 PageRequest page) {
  search.page = std::move(page);
  auto found = co_await call.market.shows.search(search);
  std::erase_if(found.rows, [&](const ShowRow& row) {
    const Show::Details& show = row.state.details;
    return !has_beginning && show.starts_at < search.from &&
           show.occasion().end() <= call.market.now();
  });
  co_return found;
}

// In whole minutes, so that concurrent visitors can share a read.
Task<Page<ShowRow>> shows_on_offer_by(Invocation call, UserId seller, PageRequest page) {
  const DateFilter filter{std::move(seller), std::nullopt, call.market.now() / 60'000 * 60'000};
  auto found = co_await call.market.shows.dates_of(filter, std::move(page));
  std::erase_if(found.rows, [](const ShowRow& row) { return !row.state.is_listed(); });
  co_return found;
}

Task<Page<ProgrammeRow>> read_rows(DateSource source, bool is_grouped, PageRequest page,
                                   TimeMs now) {
  if (is_grouped) co_return co_await programme_of(std::move(source), std::move(page), now);
  auto shows = co_await source.read(page);
  Page<ProgrammeRow> rows{{}, std::move(shows.next)};
  for (ShowRow& show : shows.rows) rows.rows.push_back({std::move(show)});
  co_return rows;
}

Reply show_list(Context& context, const Request& request, std::string_view path,
                const ListScope& scope, const Page<ProgrammeRow>& page,
                bool is_for_member = false) {
  std::vector<ShowId> listed;
  for (const ProgrammeRow& row : page.rows)
    if (row.lead.state.is_listed()) listed.push_back(row.lead.id);
  const auto sold_out = co_await context.market.allocation.sold_out_among(std::move(listed));
  const auto write_one = [&](JsonWriter& json, const ProgrammeRow& row) {
    const bool is_sold_out = std::ranges::contains(sold_out, row.lead.id);
    write_show(json,
               {row.lead.id, row.lead.state, nullptr, context.options.currency(),
                context.market.now(), is_sold_out, is_for_member, nullptr, row.has_other_dates});
  };
  auto response =
      json_response(200, json_of([&](JsonWriter& json) { json.array(page.rows, write_one); }));
  if (!page.next) co_return response;
  Query query;
  query.emplace_back("after", cursor_in(scope, *page.next));
  static constexpr std::array<std::string_view, 6> kept{"limit", "q",     "from",
                                                        "to",    "group", "seller"};
  for (const std::string_view name : kept)
    query.emplace_back(name, request.query_param(name).value_or(""));
  response.header("Link", next_link(path, query));
  co_return response;
}

Reply list_shows(Context& context, const Request& request, bool may_be_partial) {
  const std::string_view path = request.pattern;
  const bool is_grouped = co_await read_grouping(request);
  const auto seller = request.query_param("seller");
  const std::string from{request.query_param("from").value_or("")};
  const std::string owner =
      (is_grouped ? "grouped " : "") + from + std::string{seller.value_or("")};
  const auto scope = scope_of(context.history(), request, path, owner);
  auto search = co_await read_show_search(context, request, scope);
  search.page.may_be_partial = may_be_partial;
  const Invocation call = context.call_by({});
  DateSource source{std::bind_front(listed_shows, call, search, !from.empty())};
  if (seller)
    source = {.read = std::bind_front(shows_on_offer_by, call, UserId{std::string{*seller}}),
              .is_sorted_per_read = true};
  const auto page =
      co_await page_from(read_rows(source, is_grouped, search.page, context.market.now()));
  co_return co_await show_list(context, request, path, scope, page);
}

// The last input only marks the route as one whose list may be partial.
Reply list_my_shows(Context& context, const Request& request, const UserId& seller, bool) {
  const bool is_grouped = co_await read_grouping(request);
  Request plain = request;
  std::erase_if(plain.query, [](const auto& each) { return each.first == "group"; });
  const UserId owner{(is_grouped ? "grouped " : "") + seller.text};
  const Paged list{.has_large_rows = true, .may_be_partial = true};
  const auto paging = co_await list(context, plain, owner);
  const DateSource source{std::bind_front(&ShowService::shows_of, &context.market.shows, seller),
                          /*is_newest_first=*/true};
  const auto page =
      co_await page_from(read_rows(source, is_grouped, paging.wanted, context.market.now()));
  auto response = co_await response_of(
      show_list(context, request, paging.path, paging.scope, page, /*is_for_member=*/true));
  response.header("Cache-Control", "private, no-cache");
  co_return response;
}

ShowSearch search_from_today(const Context& context) {
  ShowSearch search;
  search.from = earliest_listed_start(context);
  return search;
}

}  // namespace

// One read of the list is enough for the first screen, and a poster needs no description.
RouteTask<std::string> first_posters_json(Context& context, const Request& request) {
  constexpr std::size_t dates_read = 48, posters_max = 8;
  const PageRequest first{dates_read, {}, client_key(request.client)};
  auto dates = co_await attempt(listed_shows(context.call_by({}), search_from_today(context),
                                             /*has_beginning=*/false, first));
  if (!dates) co_return std::string{};
  dates->next.reset();
  for (ShowRow& row : dates->rows) row.state.details.description.clear();
  const DateSource source{[&dates](const PageRequest&) { return answered<Page<ShowRow>>(*dates); }};
  const PageRequest wanted{posters_max, {}};
  const auto posters = co_await programme_of(source, wanted, context.market.now());
  const ListScope scope{};
  Response response = co_await response_of(show_list(context, request, "", scope, posters));
  if (response.status != 200) response.body.clear();
  co_return std::move(response.body);
}

RouteTask<std::string> sitemap_of(Context& context, const Request& request) {
  constexpr std::size_t rows_per_read = 500, reads_max = 40;  // a sitemap may have 50,000 pages
  Sitemap sitemap;
  PageRequest wanted{rows_per_read, {}, client_key(request.client)};
  for (std::size_t reads = 0; reads < reads_max; ++reads) {
    const auto page = co_await listed_shows(context.call_by({}), search_from_today(context),
                                            /*has_beginning=*/false, wanted);
    for (const ShowRow& row : page.rows) sitemap.add(row.id, row.state);
    wanted.after = page.next;
    if (!wanted.after) break;
  }
  co_return sitemap.xml(origin_of(context, request));
}

void add_show_list_routes(Routes& routes) {
  routes.on("GET", "/api/shows", {list_shows, PartialAllowed{}})
      .on("GET", "/api/shows/mine",
          {list_my_shows, allowed_to(Action::view_draft, seller_for), PartialAllowed{}});
}

}  // namespace usher::http
