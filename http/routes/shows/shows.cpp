// One show: create, copy, read, edit, publish, stop, cancel and take down.
#include "actors/market/core/codec.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/listings/hidden_listings.hpp"
#include "actors/market/shows/calendar.hpp"
#include "actors/market/shows/show_control.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/idempotency.hpp"
#include "http/requests/shows/show_form.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/repeats.hpp"
#include "http/routes/sellers.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace {

constexpr int show_edit_attempts_max = 5;

asio::awaitable<std::optional<Response>> refuse_over_quota(Context& context, UserId seller,
                                                           ShowId id, bool is_repeat) {
  auto counting = result_of(require_show_quota(context.call_by(std::move(seller))));
  const auto within = co_await std::move(counting);
  if (within) co_return std::nullopt;
  if (is_repeat) {
    auto reading = get<Show>(context.market.shows, id, context.deadline());
    const auto created = co_await std::move(reading);
    if (created) co_return std::nullopt;
  }
  co_return problem(within.error());
}

asio::awaitable<Response> respond_with_new(Context& context, const Request& request, ShowId id,
                                           Task<Seen<Show>> create) {
  auto creating = result_of(std::move(create));
  const auto show = co_await std::move(creating);
  if (!show) co_return show_problem(show.error());
  auto answering = show_response(context, request, {id, show->state}, 201);
  Response response = co_await std::move(answering);
  response.header("Location", "/api/shows/" + id.hex());
  co_return response;
}

asio::awaitable<Response> post_show(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto asking_who = seller_for(context, request, Action::manage_show);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  const auto form = read_show_form(request.body, nullptr, context.options.validation);
  if (!form) co_return problem(form.error());
  const auto key = key_of(request, context.options.idempotency_key_length_max);
  if (!key) co_return problem(Complaints{key.error()});

  Show::Command create = Show::Create{*seller, form->details, form->categories};
  // Its encoding would lack fields, and the key would then not match after the upgrade.
  if (!all_nodes_read(create)) co_return problem(awaits_upgrade().value());
  auto taxing = refuse_tax_without_invoices(context, *seller, form->details);
  if (auto refused = co_await std::move(taxing)) co_return *std::move(refused);
  const Parts parts(1, encode_command(create));
  const auto once =
      once_of(*key, request, seller->text, "POST /api/shows", parts, context.deadline());
  auto claiming =
      result_of(usher::claim(context.market, once, context.market.ids.new_ticket_id().bytes()));
  const auto claim = co_await std::move(claiming);
  if (!claim) co_return problem(claim.error());
  const ShowId id = aligned_show_id(claim->id);
  auto counting = refuse_over_quota(context, *seller, id, claim->is_repeat);
  const auto refusal = co_await std::move(counting);
  if (refusal) co_return *refusal;
  auto naming = name_organizer(context, *seller, std::get<Show::Create>(create).details);
  co_await std::move(naming);
  auto answering =
      respond_with_new(context, request, id, change_show(context.call_by(*seller), id, create));
  co_return co_await std::move(answering);
}

// POST /api/shows/:id/copy {startsAt, ...}  ->  201 | 400 | 401 | 403 | 404 | 409 | 503
asio::awaitable<Response> post_copy(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto finding = own_show(context, request, Action::manage_show);
  const auto source = co_await std::move(finding);
  if (!source) co_return source.error();
  const Show::State& state = *source->state;
  if (state.is_taken_down)
    co_return error_response(400, code::invalid_show, "A removed show cannot be copied");
  const auto form = read_copy_form(request.body, state, context.options.validation);
  if (!form) co_return problem(form.error());
  auto taxing = refuse_tax_without_invoices(context, state.seller, form->details);
  if (auto refused = co_await std::move(taxing)) co_return *std::move(refused);
  auto claiming = attempt_of(context, request);
  const auto attempt = co_await std::move(claiming);
  if (!attempt) co_return attempt.error();
  const ShowId id = aligned_show_id(attempt->id);
  auto counting = refuse_over_quota(context, state.seller, id, attempt->is_repeat);
  const auto refusal = co_await std::move(counting);
  if (refusal) co_return *refusal;
  auto answering = respond_with_new(
      context, request, id,
      copy_show(context.call_by(state.seller), source->id, state, id, form->details));
  co_return co_await std::move(answering);
}

// The body is merged into the version that was read, so only that version may be replaced.
asio::awaitable<Response> put_show(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  for (int attempt = 1;; ++attempt) {
    auto finding = own_show(context, request, Action::manage_show);
    const auto show = co_await std::move(finding);
    if (!show) co_return show.error();
    const Show::State& state = *show->state;
    const auto form = read_show_form(request.body, &state, context.options.validation);
    if (!form) co_return problem(form.error());
    if (const auto version = required_version(request, state); !version) co_return version.error();
    auto checking = refuse_organizer(context, *show, form->details.organizer);
    const auto refusal = co_await std::move(checking);
    if (refusal) co_return *refusal;
    auto taxing = refuse_tax_without_invoices(context, state.seller, form->details);
    if (auto refused = co_await std::move(taxing)) co_return *std::move(refused);

    const Show::Edit edit = form->edit_by(state.seller);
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

asio::awaitable<Response> move_show(Show::Stage stage, Context& context, const Request& request) {
  const bool by_operator =
      stage == Show::Stage::cancelled && is_operator(context.options.auth, request);
  const Action action = stage == Show::Stage::cancelled ? Action::cancel_show : Action::manage_show;
  auto finding = by_operator ? visible_show(context, request) : own_show(context, request, action);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  const auto version = required_version(request, *show->state);
  if (!version) co_return version.error();
  if (stage == Show::Stage::published) {
    auto checking = refuse_to_publish(context, *show);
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
  const AskOptions options{context.deadline(), *version};
  auto moving = ask<Show>(context.market.shows, show->id, command, options);
  const auto moved = co_await std::move(moving);
  if (!moved) co_return show_problem(moved.error());
  auto answering = show_response(context, request, {show->id, moved->state}, 200);
  co_return co_await std::move(answering);
}

// DELETE /api/admin/shows/:id {reason}  ->  204 | 400 | 401 | 404 | 412 | 503
asio::awaitable<Response> delete_show(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();
  const auto id = ShowId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto reading = get<Show>(context.market.shows, *id, context.deadline());
  const auto show = co_await std::move(reading);
  if (!show) co_return problem(show.error());
  const auto version = required_version(request, *show->state);
  if (!version) co_return version.error();
  auto auditing = refuse_unless_audited(context, request, AuditAction::take_down_show, id->hex());
  const auto refusal = co_await std::move(auditing);
  if (refusal) co_return *refusal;
  const AskOptions options{context.deadline(), *version};
  auto removing = ask<Show>(context.market.shows, *id, Show::TakeDown{}, options);
  const auto removed = co_await std::move(removing);
  if (!removed) co_return problem(removed.error());
  hide_show(*id);
  // It is answered with the allocator's first batch, which has all tickets of a small show.
  const FoundShow found{*id, removed->state};
  auto following = read_allocation(context, found, Allocator::ReadAvailability{});
  static_cast<void>(co_await std::move(following));
  co_return no_content();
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
  const Repeats as_it_is = replayed_by(get_show);
  const auto moving = [](Show::Stage stage) { return std::bind_front(move_show, stage); };
  routes.on("POST", "/api/shows", post_show, claims_key)
      .on("POST", "/api/shows/:id/copy", post_copy, replayed_by(post_copy))
      .on("GET", "/api/shows/:id", get_show)
      .on("PUT", "/api/shows/:id", put_show, Conditions::judged, as_it_is)
      .on("POST", "/api/shows/:id/publish", moving(Show::Stage::published), Conditions::judged,
          as_it_is)
      .on("POST", "/api/shows/:id/stop", moving(Show::Stage::stopped), Conditions::judged, as_it_is)
      .on("POST", "/api/shows/:id/cancel", moving(Show::Stage::cancelled), Conditions::judged,
          as_it_is)
      .on("DELETE", "/api/admin/shows/:id", delete_show, Conditions::judged)
      .on("GET", "/api/shows/:id/calendar.ics", get_show_calendar);
  add_show_list_routes(routes);
  add_show_seat_routes(routes);
  add_seat_import_routes(routes);
  add_show_sales_routes(routes);
  add_seat_mark_routes(routes);
  add_production_routes(routes);
  add_picture_routes(routes);
  add_show_resale_routes(routes);
}

}  // namespace usher::http
