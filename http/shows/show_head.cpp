#include "http/shows/show_head.hpp"

#include <nlohmann/json.hpp>

#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/front/ascii.hpp"
#include "http/front/json.hpp"
#include "http/page/page_head.hpp"
#include "http/page/page_view.hpp"
#include "http/shows/show_access.hpp"
#include "http/shows/structured_data.hpp"

namespace usher::http {
namespace show_pages {
namespace {

std::optional<ShowId> id_under(std::string_view prefix, const Request& request) {
  const std::string_view path = trimmed(request.path, "/");
  if (!equal_without_case(path.substr(0, prefix.size()), prefix)) return std::nullopt;
  return ShowId::parse(path.substr(prefix.size()));
}

// What the API would answer to this visitor, or empty.
RouteTask<std::string> json_for(Context& context, Request request, ShowId id,
                                const ShowOnSale* show = nullptr) {
  request.method = "GET";
  request.path_params.assign(1, {"id", id.hex()});
  auto reply =
      show ? show_as_read(context, request, id, *show) : of_production.get(context, request);
  Response response = co_await response_of(std::move(reply));
  if (response.status != 200) response.body.clear();
  co_return std::move(response.body);
}

std::string script_of(const std::string& schema) {
  return "<script type=\"application/ld+json\">" + escaped_for_script(schema) + "</script>";
}

// The next dates that can be read. Empty if there are none.
RouteTask<std::string> series_script(Context& context, const Request& request, ProductionId id,
                                     const nlohmann::json& production) {
  constexpr std::size_t dates_max = 24;
  const std::string now = iso_time(context.market.now());
  std::vector<FoundShow> found;
  for (const auto& date : production.at("dates")) {
    if (found.size() == dates_max || date.value("startsAtUtc", "") < now) continue;
    const ShowId date_id = ShowId::parse(date.value("id", "")).value();
    const auto show =
        co_await attempt(context.market.shows.get_recent(date_id, context.deadline()));
    if (show && !show->state->is_taken_down) found.push_back({date_id, show->state});
  }
  if (found.empty()) co_return std::string{};
  std::vector<ShowView> dates;
  dates.reserve(found.size());
  for (const FoundShow& date : found) dates.push_back(date.view(context, nullptr));
  const Show::Details& common = found.front().state->origin.value().model.details;
  co_return script_of(production_schema_json(id, common, dates, origin_of(context, request)));
}

ShowHead head_in(const nlohmann::json& production) {
  return {production.at("title"),
          production.at("venue"),
          production.value(nlohmann::json::json_pointer{"/picture/large"}, ""),
          {}};
}

}  // namespace
}  // namespace show_pages

RouteTask<std::optional<PageShow>> show_of_page(Context& context, const Request& request) {
  const auto id = show_pages::id_under("shows/", request);
  if (!id) co_return std::nullopt;
  auto found = co_await attempt(show_on_sale(context.call_by({}), *id));
  if (!found) co_return std::nullopt;
  co_return PageShow{*id, *std::move(found)};
}

RouteTask<std::optional<ShowHead>> show_head(Context& context, const Request& request,
                                             const PageShow* page_show) {
  if (const auto production = show_pages::id_under("productions/", request)) {
    const Request anonymous{};
    const std::string json = co_await show_pages::json_for(context, anonymous, *production);
    if (!json.empty()) {
      const auto parsed = nlohmann::json::parse(json);
      const ProductionId id{production->bytes()};
      ShowHead head = show_pages::head_in(parsed);
      head.script = co_await show_pages::series_script(context, request, id, parsed);
      co_return head;
    }
  }
  if (!page_show) co_return std::nullopt;
  const ShowOnSale& found = page_show->found;
  const FoundShow show{page_show->id, found.show.state};
  if (!show.state->was_published || show.state->is_taken_down) co_return std::nullopt;

  const ShowView view = show.view(context, found.availability ? &*found.availability : nullptr);
  const std::string schema = show_schema_json(view, origin_of(context, request));
  const Show::Details& details = show.state->details;
  const std::string picture = details.picture ? picture_path(show.id, *details.picture) : "";
  co_return ShowHead{details.title,
                     details.venue + ", " + readable_time(details.starts_at, details.time_zone),
                     picture, show_pages::script_of(schema)};
}

RouteTask<std::optional<FirstShows>> first_shows(Context& context, const Request& request,
                                                 const PageShow* page_show) {
  FirstShows first;
  if (page_show) {
    first.name = "show";
    first.json = co_await show_pages::json_for(context, request, page_show->id, &page_show->found);
  } else if (const auto production = show_pages::id_under("productions/", request)) {
    first.name = "production";
    first.json = co_await show_pages::json_for(context, request, *production);
  } else if (is_front_page(request)) {
    first.name = "shows";
    first.json = co_await first_posters_json(context, request);
  }
  if (first.json.empty()) co_return std::nullopt;
  co_return first;
}

}  // namespace usher::http
