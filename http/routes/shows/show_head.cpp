#include "http/routes/shows/show_head.hpp"

#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/front/ascii.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/views/page_view.hpp"

namespace usher::http {

asio::awaitable<std::optional<ShowHead>> show_head(Context& context, const Request& request) {
  constexpr std::string_view prefix = "shows/";
  const std::string_view path = trimmed(request.path, "/");
  if (!equal_without_case(path.substr(0, prefix.size()), prefix)) co_return std::nullopt;
  const auto id = ShowId::parse(path.substr(prefix.size()));
  if (!id) co_return std::nullopt;
  auto reading = get<Show>(context.market.shows, *id, context.deadline());
  const auto seen = co_await std::move(reading);
  if (!seen || !seen->state->was_published || seen->state->is_taken_down) co_return std::nullopt;

  const FoundShow show{*id, seen->state};
  auto counting = read_allocation(context, show, Allocator::ReadAvailability{});
  const auto counts = co_await std::move(counting);
  const ShowView view = show.view(context, counts ? &counts->state->availability : nullptr);
  const std::string schema = show_schema_json(view, show_page_url(context, request, *id));
  const Show::Details& details = show.state->details;
  co_return ShowHead{
      details.title, details.venue + ", " + readable_time(details.starts_at, details.time_zone),
      "<script type=\"application/ld+json\">" + escaped_for_script(schema) + "</script>"};
}

}  // namespace usher::http
