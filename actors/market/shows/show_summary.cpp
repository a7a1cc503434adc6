#include "actors/market/shows/show_summary.hpp"

#include "actors/market/organisations/membership.hpp"
#include "actors/market/shows/show_service.hpp"

namespace usher {

namespace {

ShowSummary summarize(const ShowId& id, const Show::State& show, TimeMs now) {
  const Show::Details& details = show.details;
  std::vector<std::string> categories;
  if (!show.is_taken_down)
    for (const Show::Category& category : show.categories) categories.push_back(category.name);
  std::optional<ShowSummary::Returns> returns;
  if (const auto until = show.returns_close_at())
    returns = {*until, details.returns.value().fee, show.is_listed() && now < *until};
  std::map<std::uint64_t, EntryRule> entry_rules;
  for (std::size_t i = 0; i < show.categories.size(); ++i)
    if (const auto& rule = show.categories[i].entry) entry_rules.emplace(i, *rule);
  return {.id = id,
          .seller = show.seller,
          .occasion = details.occasion(),
          .former = show.notice && show.notice->before != details.occasion()
                        ? std::optional{show.notice->before}
                        : std::nullopt,
          .description = details.description,
          .organizer = details.organizer,
          .trade_ends_at = show.trade_ends_at(),
          .is_upcoming = show.is_listed() && now < show.trade_ends_at(),
          .is_draft = show.stage == Show::Stage::draft,
          .was_published = show.was_published,
          .is_stopped = show.stage == Show::Stage::stopped,
          .is_cancelled = show.stage == Show::Stage::cancelled,
          .is_taken_down = show.is_taken_down.has_value(),
          .status = name_of(show.status(now)),
          .categories = std::move(categories),
          .resale_cap_percent = details.resale_cap_percent,
          .messages = show.messages.value_or(std::vector<ShowMessage>{}),
          .needs_account = details.needs_account.has_value(),
          .returns = returns,
          .questions = details.questions.value_or(std::vector<Question>{}),
          .entry_rules = std::move(entry_rules),
          .resale_fee = details.resale_fee.as_optional(),
          .production = show.origin ? std::optional{show.origin->production} : std::nullopt,
          .version = show.version,
          .changed_at = show.changed_at};
}

}  // namespace

Task<ShowSummary> show_summary(Invocation call, ShowId id) {
  const auto show = co_await call.market.shows.get(id, call.deadline());
  co_return summarize(id, *show.state, call.market.now());
}

Task<ShowSummary> cached_show_summary(Invocation call, ShowId id) {
  const auto show = co_await call.market.shows.get_cached(id);
  co_return summarize(id, *show.state, call.market.now());
}

Task<ShowSummary> show_summary_for(Invocation call, Action action, ShowId id) {
  auto show = co_await show_summary(call, id);
  const auto allowed = co_await attempt(authorise(call, action, show.seller));
  if (allowed) co_return show;
  const bool is_public = show.was_published && !show.is_taken_down;
  if (is(allowed.error(), Rejection::not_owner) && !is_public)
    co_return rejected_as(Rejection::not_found);
  co_return std::unexpected{allowed.error()};
}

Task<Occasions> occasions_of(Invocation call, std::vector<ShowId> shows) {
  Occasions found;
  for (const ShowId& id : shows) {
    if (found.contains(id)) continue;
    const ShowService& service = call.market.shows;
    auto reading =
        shows.size() == 1 ? service.get_cached(id) : service.get_recent(id, call.deadline());
    const auto show = co_await attempt(std::move(reading));
    if (!show) break;
    found.emplace(id, show->state->details.occasion());
  }
  co_return found;
}

Task<Page<ShowSummary>> show_summaries_of(Invocation call, UserId seller, PageRequest page) {
  const auto shows = co_await call.market.shows.shows_of(seller, page);
  Page<ShowSummary> summaries{{}, shows.next};
  for (const ShowRow& row : shows.rows)
    summaries.rows.push_back(summarize(row.id, row.state, call.market.now()));
  co_return summaries;
}

}  // namespace usher
