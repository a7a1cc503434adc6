// One show: create, read, edit, publish, stop and cancel.
#include <algorithm>

#include "actors/market/core/codec.hpp"
#include "actors/market/shows/calendar.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/idempotency.hpp"
#include "http/requests/shows/show_form.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/sales/seller_account.hpp"
#include "http/routes/sessions.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace {

constexpr int show_edit_attempts_max = 5;

asio::awaitable<Response> post_show(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto form = read_show_form(request.body, nullptr, context.options.validation);
  if (!form) co_return problem(form.error());
  const auto key = key_of(request, context.options.idempotency_key_length_max);
  if (!key) co_return problem(Complaints{key.error()});

  const Show::Command create = Show::Create{session->user, form->details, form->categories};
  const Parts parts(1, encode_command(create));
  const auto once =
      once_of(*key, request, session->user.text, "POST /api/shows", parts, context.deadline());
  auto claiming =
      result_of(usher::claim(context.market, once, context.market.ids.new_ticket_id().bytes()));
  const auto claim = co_await std::move(claiming);
  if (!claim) co_return problem(claim.error());
  const ShowId id = aligned_show_id(claim->id);
  auto creating = ask<Show>(context.market.shows, id, create, context.ask_options());
  const auto show = co_await std::move(creating);
  if (!show) co_return show_problem(show.error());
  auto answering = show_response(context, request, {id, show->state}, 201);
  Response response = co_await std::move(answering);
  response.header("Location", "/api/shows/" + id.hex());
  co_return response;
}

asio::awaitable<Response> get_show(Context& context, const Request& request) {
  auto finding = visible_show(context, request);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  auto answering = show_response(context, request, *show, 200);
  co_return co_await std::move(answering);
}

// A tag is the version, alone or as the first part of the show's ETag.
bool allows_show_version(const Request& request, Version version) {
  const std::string header = request.headers.joined("If-Match").value_or("*");
  if (header == "*") return true;
  if (!is_etag_list(header)) return false;
  for (std::string_view list = header; !list.empty();) {
    const std::string_view tag = without_weakness(take_tag(list));
    if (tag.substr(0, tag.find_first_of(".-\"", 1)) == '"' + std::to_string(version - 1))
      return true;
  }
  return false;
}

// The body is merged into the version that was read, so only that version may be replaced.
asio::awaitable<Response> put_show(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  if (request.headers.find("If-None-Match") || request.headers.find("If-Unmodified-Since"))
    co_return error_response(400, code::invalid_precondition, "Only If-Match is supported here");
  for (int attempt = 1;; ++attempt) {
    auto finding = own_show(context, request);
    const auto show = co_await std::move(finding);
    if (!show) co_return show.error();
    const Show::State& state = *show->state;
    const auto form = read_show_form(request.body, &state, context.options.validation);
    if (!form) co_return problem(form.error());
    if (!allows_show_version(request, state.version))
      co_return problem(Refusal{Rejection::stale_version, state.version, {}});

    const Show::Edit edit{state.seller, form->details, form->categories};
    const AskOptions options{context.deadline(), state.version};
    auto editing = ask<Show>(context.market.shows, show->id, edit, options);
    const auto edited = co_await std::move(editing);
    if (edited) {
      auto answering = show_response(context, request, {show->id, edited->state}, 200);
      co_return co_await std::move(answering);
    }
    if (!is(edited.error(), Rejection::stale_version) || attempt == show_edit_attempts_max)
      co_return show_problem(edited.error());
  }
}

bool takes_money(const Show::State& show) {
  return std::any_of(show.categories.begin(), show.categories.end(),
                     [](const Show::Category& category) { return category.price.minor > 0; });
}

asio::awaitable<Response> move_show(Show::Stage stage, Context& context, const Request& request) {
  const bool by_operator =
      stage == Show::Stage::cancelled && is_operator(context.options.auth, request);
  auto finding = by_operator ? visible_show(context, request) : own_show(context, request);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  if (stage == Show::Stage::published && context.options.connect && takes_money(*show->state)) {
    auto checking = refuse_unready_seller(context, show->state->seller);
    const auto refusal = co_await std::move(checking);
    if (refusal) co_return *refusal;
  }
  Show::MoveTo command{show->state->seller, stage};
  if (by_operator) {
    auto auditing =
        refuse_unless_audited(context, request, AuditAction::cancel_show, show->id.hex());
    const auto refusal = co_await std::move(auditing);
    if (refusal) co_return *refusal;
    command.by.reset();
  }
  auto moving = ask<Show>(context.market.shows, show->id, command, context.ask_options());
  const auto moved = co_await std::move(moving);
  if (!moved) co_return show_problem(moved.error());
  auto answering = show_response(context, request, {show->id, moved->state}, 200);
  co_return co_await std::move(answering);
}

asio::awaitable<Response> get_show_calendar(Context& context, const Request& request) {
  auto finding = visible_show(context, request);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  Response response;
  response.body = calendar_of(show->id, *show->state, show_page_url(context, request, show->id));
  response.header("Content-Type", "text/calendar; charset=utf-8");
  response.header("Content-Disposition", "attachment; filename=\"show.ics\"");
  co_return response;
}

}  // namespace

void add_show_routes(Routes& routes) {
  routes.on("POST", "/api/shows", post_show)
      .on("GET", "/api/shows/:id", get_show)
      .on("PUT", "/api/shows/:id", put_show, Conditions::judged)
      .on("POST", "/api/shows/:id/publish", std::bind_front(move_show, Show::Stage::published))
      .on("POST", "/api/shows/:id/stop", std::bind_front(move_show, Show::Stage::stopped))
      .on("POST", "/api/shows/:id/cancel", std::bind_front(move_show, Show::Stage::cancelled))
      .on("GET", "/api/shows/:id/calendar.ics", get_show_calendar);
  add_show_list_routes(routes);
  add_show_seat_routes(routes);
  add_seat_import_routes(routes);
  add_show_sales_routes(routes);
}

}  // namespace usher::http
