#include "actors/market/shows/show_control.hpp"

#include <string>

#include "actors/market/shows/show_service.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

Task<> require_show_quota(Invocation call, std::size_t more) {
  constexpr std::size_t shows_per_page = 500;
  const std::size_t limit = call.market.rules.shows_per_account_max;
  if (limit == 0) co_return {};
  std::size_t open = 0;
  PageRequest page{shows_per_page, {}, call.user().text};
  do {
    const auto shows = co_await show_summaries_of(call, call.user(), page);
    for (const ShowSummary& show : shows.rows) open += show.is_draft || show.is_upcoming ? 1 : 0;
    page.after = shows.next;
  } while (page.after && open < limit);
  if (open + more <= limit) co_return {};
  co_return rejected_as(
      Rejection::too_many_shows,
      phrase("An account can have at most {0} drafts and upcoming shows. Cancel one first", limit));
}

Task<> compute_on_worker(Market& market, std::string client, std::function<void()> work) {
  return market.shows.compute(std::move(client), std::move(work));
}

Task<> stop_sale(Invocation call, ShowId id) {
  const Show::Command stop = Show::MoveTo{std::nullopt, Show::Stage::stopped};
  co_await call.market.shows.ask(id, stop, call.ask_options());
  co_return {};
}

}  // namespace usher
