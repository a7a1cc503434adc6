#include "actors/market/shows/show_summary.hpp"

#include <algorithm>

#include "actors/market/shows/show_service.hpp"

namespace usher {

namespace {

ShowSummary summarize(const ShowId& id, const Show::State& show, TimeMs now) {
  const Show::Details& details = show.details;
  const TimeMs trade_ends_at = std::max(details.starts_at, show.sale_closes_at());
  std::vector<std::string> categories;
  categories.reserve(show.categories.size());
  for (const Show::Category& category : show.categories) categories.push_back(category.name);
  return {.id = id,
          .seller = show.seller,
          .title = details.title,
          .description = details.description,
          .venue = details.venue,
          .organizer = details.organizer,
          .time_zone = details.time_zone,
          .starts_at = details.starts_at,
          .trade_ends_at = trade_ends_at,
          .is_upcoming =
              show.was_published && show.stage != Show::Stage::cancelled && now < trade_ends_at,
          .status = name_of(show.status(now)),
          .categories = std::move(categories),
          .resale_cap_percent = details.resale_cap_percent};
}

}  // namespace

Task<ShowSummary> show_summary(Invocation call, ShowId id) {
  const auto show = co_await task_of(call.market.shows, &ShowService::get, id, call.deadline());
  if (!show) co_return tl::unexpected{show.error()};
  co_return summarize(id, *show->state, call.market.now());
}

Task<ShowSummary> show_summary_for(Invocation call, Action action, ShowId id) {
  auto show = co_await show_summary(call, id);
  if (show && !may(call.caller, action, show->seller)) co_return rejected_as(Rejection::not_owner);
  co_return show;
}

Task<Page<ShowSummary>> show_summaries_of(Invocation call, UserId seller, PageRequest page) {
  const auto shows = co_await task_of(call.market.shows, &ShowService::shows_of, seller, page);
  if (!shows) co_return tl::unexpected{shows.error()};
  Page<ShowSummary> summaries{{}, shows->next};
  for (const ShowRow& row : shows->rows)
    summaries.rows.push_back(summarize(row.id, row.state, call.market.now()));
  co_return summaries;
}

}  // namespace usher
