#include "actors/market/shows/show_control.hpp"

#include <string>

#include "actors/market/shows/show_service.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

Task<std::monostate> require_show_quota(Invocation call, std::size_t more) {
  constexpr std::size_t shows_per_page = 500;
  const std::size_t limit = call.market.rules.shows_per_account_max;
  if (limit == 0) co_return std::monostate{};
  std::size_t open = 0;
  PageRequest page{shows_per_page, {}, call.user().text};
  do {
    const auto shows = co_await show_summaries_of(call, call.user(), page);
    if (!shows) co_return tl::unexpected{shows.error()};
    for (const ShowSummary& show : shows->rows) open += show.is_draft || show.is_upcoming ? 1 : 0;
    page.after = shows->next;
  } while (page.after && open < limit);
  if (open + more <= limit) co_return std::monostate{};
  co_return rejected_as(Rejection::too_many_shows,
                        "An account can have at most " + std::to_string(limit) +
                            " drafts and upcoming shows. Cancel one first");
}

Task<std::monostate> compute_on_worker(Market& market, std::string client,
                                       std::function<void()> work) {
  return task_of(market.shows, &ShowService::compute, std::move(client), std::move(work));
}

Task<std::monostate> stop_sale(Invocation call, ShowId id) {
  const Show::Command stop = Show::MoveTo{std::nullopt, Show::Stage::stopped};
  const auto show =
      co_await task_of(call.market.shows, &ShowService::ask, id, stop, call.ask_options());
  if (!show) co_return tl::unexpected{show.error()};
  co_return std::monostate{};
}

}  // namespace usher
