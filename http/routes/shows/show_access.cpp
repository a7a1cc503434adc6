#include "http/routes/shows/show_access.hpp"

#include "actors/market/shows/allocation/allocation_service.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/page_head.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

asio::awaitable<ShowLookup> visible_show(Context& context, const Request& request) {
  const auto id = ShowId::parse(request.path_param("id"));
  if (!id) co_return tl::unexpected{not_found()};
  auto reading = get<Show>(context.market.shows, *id, context.deadline());
  const auto show = co_await std::move(reading);
  if (!show) co_return tl::unexpected{problem(show.error())};
  if (!show->state->was_published || show->state->is_taken_down) {
    auto asking_who = current_session(context, request);
    const auto session = co_await std::move(asking_who);
    if (!session) co_return tl::unexpected{problem(session.error())};
    if (!*session || !may((*session)->user, Action::view_draft, show->state->seller))
      co_return tl::unexpected{not_found()};
  }
  co_return FoundShow{*id, show->state};
}

asio::awaitable<ShowLookup> own_show(Context& context, const Request& request) {
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return tl::unexpected{session.error()};
  auto finding = visible_show(context, request);
  auto show = co_await std::move(finding);
  if (show && !may(session->user, Action::manage_show, show->state->seller))
    co_return tl::unexpected{not_authorized()};
  co_return show;
}

// A tag is the version, alone or as the first part of the show's ETag.
tl::expected<std::optional<Version>, Response> required_version(const Request& request,
                                                                const Show::State& show) {
  if (request.headers.find("If-None-Match") || request.headers.find("If-Unmodified-Since"))
    return tl::unexpected{
        error_response(400, code::invalid_precondition, "Only If-Match is supported here")};
  const std::string header = request.headers.joined("If-Match").value_or("*");
  if (header == "*") return std::nullopt;
  for (std::string_view list = is_etag_list(header) ? std::string_view{header} : "";
       !list.empty();) {
    const std::string_view tag = without_weakness(take_tag(list));
    if (tag.substr(0, tag.find_first_of(".-\"", 1)) == '"' + std::to_string(show.version - 1))
      return show.version;
  }
  return tl::unexpected{problem(Refusal{Rejection::stale_version, show.version, {}})};
}

asio::awaitable<Answered<Seen<Allocator>>> read_allocation(Context& context, FoundShow show,
                                                           Allocator::Command read) {
  auto start = [&context, show = std::move(show),
                read = std::move(read)](Callback<Seen<Allocator>> done) {
    if (show.state->was_published)
      return context.market.allocation.allocate(show.id, read, context.deadline(), std::move(done));
    const auto untouched = std::make_shared<Allocator::State>();
    untouched->availability = availability_of_draft(*show.state);
    done(Seen<Allocator>{1, untouched});
  };
  return answer_of<Seen<Allocator>>(std::move(start));
}

asio::awaitable<Response> show_response(Context& context, const Request& request, FoundShow show,
                                        int status) {
  auto counting = read_allocation(context, show, Allocator::ReadAvailability{});
  const auto counts = co_await std::move(counting);
  if (!counts && request.method == "GET") co_return problem(counts.error());
  const ShowView view = show.view(context, counts ? &counts->state->availability : nullptr);
  auto response = json_response(status, json_of([&](JsonWriter& json) { write_show(json, view); }));
  // Sales change the body but not the version. If-Match on an edit compares only the version.
  response.header(
      "ETag", '"' + std::to_string(show.state->version - 1) + '.' + hex_hash(response.body) + '"');
  co_return response;
}

asio::awaitable<Response> get_show(Context& context, const Request& request) {
  auto finding = visible_show(context, request);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  auto answering = show_response(context, request, *show, 200);
  co_return co_await std::move(answering);
}

Response show_problem(const Refusal& refusal) {
  if (!is(refusal, Rejection::invalid_show) || refusal.detail.empty()) return problem(refusal);
  return error_response(400, code::invalid_show, refusal.detail);
}

std::string show_page_url(const Context& context, const Request& request, const ShowId& id) {
  const std::string origin = origin_of(context, request);
  return origin.empty() ? origin : origin + "/shows/" + id.hex();
}

}  // namespace usher::http
