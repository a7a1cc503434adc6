// One show: create, copy, read, edit, publish, stop, cancel and take down.
#include "actors/market/core/codec.hpp"
#include "actors/market/shows/calendar.hpp"
#include "actors/market/shows/show_control.hpp"
#include "actors/market/tickets/hidden_listings.hpp"
#include "http/accounts/access.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/downloads.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/reader.hpp"
#include "http/core/repeats.hpp"
#include "http/invoices/period.hpp"
#include "http/shows/description_html.hpp"
#include "http/shows/show_access.hpp"
#include "http/shows/show_form.hpp"

namespace usher::http {
namespace {

constexpr int show_edit_attempts_max = 5;

RouteTask<> refuse_over_quota(Context& context, UserId seller, ShowId id, bool is_repeat) {
  const auto within = co_await attempt(require_show_quota(context.call_by(std::move(seller))));
  if (within) co_return {};
  if (is_repeat) {
    const auto created = co_await attempt(context.market.shows.get(id, context.deadline()));
    if (created) co_return {};
  }
  co_return std::unexpected{problem(within.error())};
}

Reply respond_with_new(Context& context, const Request& request, ShowId id,
                       Task<Seen<Show>> create) {
  const auto show = co_await std::move(create);
  const FoundShow created{id, show.state};
  Response response = co_await response_of(show_response(context, request, created, 201));
  response.header("Location", "/api/shows/" + id.hex());
  co_return response;
}

Reply post_show(Context& context, const Request& request, const Body& body, const UserId& seller) {
  const std::string zone = co_await time_zone_of_form(context, body, seller);
  const auto form = co_await read_show_form(body, nullptr, 0, zone);
  const auto key = co_await key_of(request, context.options.idempotency_key_length_max);

  Show::Command create = Show::Create{seller, form.details, form.categories};
  co_await refuse_tax_without_invoices(context, seller, form.details);
  const Parts parts(1, encode_command(create));
  const auto once = once_of(key, seller.text, "POST /api/shows", parts, context.deadline());
  const auto claim =
      co_await usher::claim(context.market, once, context.market.ids.new_ticket_id().bytes());
  const ShowId id = aligned_show_id(claim.id);
  co_await refuse_over_quota(context, seller, id, claim.is_repeat);
  co_await charge_storage(context, request, seller, 1, request.body.size());
  co_await name_organizer(context, seller, std::get<Show::Create>(create).details);
  co_return co_await respond_with_new(context, request, id,
                                      change_show(context.call_by(seller), id, create));
}

// POST /api/shows/:id/copy {startsAt, ...}  ->  201 | 400 | 401 | 403 | 404 | 409 | 503
Reply post_copy(Context& context, const Request& request, const Body& body,
                const FoundShow& source) {
  const Show::State& state = *source.state;
  if (state.is_taken_down)
    co_return error_response(400, code::invalid_show, phrase("A removed show cannot be copied"));
  const auto form = co_await read_copy_form(body, state);
  co_await refuse_tax_without_invoices(context, state.seller, form.details);
  const auto claimed = co_await attempt_of(context, request);
  const ShowId id = aligned_show_id(claimed.id);
  co_await refuse_over_quota(context, state.seller, id, claimed.is_repeat);
  co_await charge_change(context, request, source, /*is_show=*/true, plan_bytes_of(state));
  co_return co_await respond_with_new(
      context, request, id,
      copy_show(context.call_by(state.seller), source.id, state, id, form.details));
}

// The body is merged into the version that was read, so only that version may be replaced.
Reply put_show(Context& context, const Request& request, const Body& body) {
  for (int tries = 1;; ++tries) {
    const auto show = co_await own_show(context, request, Action::manage_show);
    const Show::State& state = *show.state;
    const auto form = co_await read_show_form(body, &state, context.market.now());
    co_await required_version(request, state);
    co_await refuse_organizer(context, show, form.details.organizer);
    co_await refuse_tax_without_invoices(context, state.seller, form.details);
    co_await charge_change(context, request, show, /*is_show=*/true, request.body.size());

    const Show::Edit edit = form.edit_by(state.seller);
    const AskOptions options{context.deadline(), state.version};
    const auto edited = co_await attempt(context.market.shows.ask(show.id, edit, options));
    if (edited) {
      const FoundShow changed{show.id, edited->state};
      co_return co_await show_response(context, request, changed, 200);
    }
    if (!is(edited.error(), Rejection::stale_version) || tries == show_edit_attempts_max)
      co_return problem(edited.error());
  }
}

Reply move_show(Show::Stage stage, Context& context, const Request& request) {
  const bool by_operator =
      stage == Show::Stage::cancelled && is_operator(context.options.auth, request);
  const Action action = stage == Show::Stage::cancelled ? Action::cancel_show : Action::manage_show;
  auto finding = by_operator ? visible_show(context, request) : own_show(context, request, action);
  const auto show = co_await std::move(finding);
  const auto version = co_await required_version(request, *show.state);
  if (stage == Show::Stage::published) co_await refuse_to_publish(context, show);
  Show::MoveTo command{show.state->seller, stage};
  if (by_operator) {
    co_await refuse_unless_audited(context, request, AuditAction::cancel_show, show.id.hex());
    command.by.reset();
  }
  const AskOptions options{context.deadline(), version};
  const auto moved = co_await context.market.shows.ask(show.id, command, options);
  const FoundShow changed{show.id, moved.state};
  co_return co_await show_response(context, request, changed, 200);
}

// DELETE /api/admin/shows/:id {reason}  ->  204 | 400 | 401 | 404 | 412 | 503
Reply delete_show(Context& context, const Request& request, const ShowId& id) {
  const auto show = co_await context.market.shows.get(id, context.deadline());
  const auto version = co_await required_version(request, *show.state);
  co_await refuse_unless_audited(context, request, AuditAction::take_down_show, id.hex());
  const AskOptions options{context.deadline(), version};
  const auto removed = co_await context.market.shows.ask(id, Show::TakeDown{}, options);
  hide_show(id);
  // It is answered with the allocator's first batch, which has all tickets of a small show.
  const FoundShow found{id, removed.state};
  co_await attempt(read_allocation(context, found, Allocator::ReadAvailability{}));
  co_return no_content();
}

Reply get_show_calendar(Context& context, const Request& request, const FoundShow& show) {
  Response response;
  const Show::Details& details = show.state->details;
  const Language language = language_of(request);
  std::string text = description_text(details.description);
  if (details.doors_at) {
    const std::string time = language.time_at_venue(*details.doors_at, details.time_zone);
    text.insert(0, language.say("Doors: {text}", {{"text", time}}) + '\n');
  }
  const auto summary = co_await show_summary(context.call_by({}), show.id);
  response.body = calendar_of(summary, show_page_url(context, request, show.id), text);
  response.header("Vary", "Accept-Language");
  response.header("Content-Type", "text/calendar; charset=utf-8");
  response.header("Content-Disposition",
                  attachment("show", file_title_of(details.occasion()), ".ics"));
  co_return response;
}

}  // namespace

void add_show_routes(Routes& routes) {
  const Route post_copy_route{post_copy, form_body, allowed_to(Action::manage_show, own_show)};
  const Repeats as_it_is = replayed_by(get_show);
  const auto moving = [](Show::Stage stage) { return std::bind_front(move_show, stage); };
  routes
      .on("POST", "/api/shows", takes(show_fields),
          {post_show, form_body, allowed_to(Action::manage_show, seller_for)}, claims_key)
      .on("POST", "/api/shows/:id/copy", takes(show_fields), post_copy_route,
          replayed_by(post_copy_route))
      .on("GET", "/api/shows/:id", get_show)
      .on("PUT", "/api/shows/:id", takes(show_fields), {put_show, form_body}, Conditions::judged,
          as_it_is)
      .on("POST", "/api/shows/:id/publish", moving(Show::Stage::published), Conditions::judged,
          as_it_is)
      .on("POST", "/api/shows/:id/stop", moving(Show::Stage::stopped), Conditions::judged, as_it_is)
      .on("POST", "/api/shows/:id/cancel", takes(reason_form), moving(Show::Stage::cancelled),
          Conditions::judged, as_it_is)
      .on("DELETE", "/api/admin/shows/:id", takes(reason_form),
          {delete_show, operator_only, path_id<ShowId>}, Conditions::judged)
      .on("GET", "/api/shows/:id/calendar.ics", {get_show_calendar, visible_show});
  add_show_list_routes(routes);
  add_show_seat_routes(routes);
  add_seat_import_routes(routes);
  add_show_sales_routes(routes);
  add_overview_routes(routes);
  add_seat_mark_routes(routes);
  add_production_routes(routes);
  add_picture_routes(routes);
  add_show_resale_routes(routes);
}

}  // namespace usher::http
