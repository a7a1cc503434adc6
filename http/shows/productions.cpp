// Productions: create, read, list, edit, add dates, and publish, stop or cancel all dates.
#include <algorithm>
#include <format>
#include <map>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/productions/dates.hpp"
#include "actors/market/shows/show_control.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"
#include "http/invoices/period.hpp"
#include "http/shows/production_view.hpp"
#include "http/shows/show_access.hpp"
#include "http/shows/show_form.hpp"

namespace usher::http {
namespace production_routes {
namespace {

constexpr int edit_attempts_max = 10;

struct Found {
  ProductionId id;
  Seen<Production> production;

  [[nodiscard]] const Show::State& show() const { return production.state->show; }
  [[nodiscard]] FoundShow model() const { return {ShowId{id.bytes()}, model_in(production).state}; }
};

RouteTask<Found> read_production(Context& context, ProductionId id) {
  const auto production = co_await context.market.get<Production>(id, context.deadline());
  co_return Found{id, production};
}

RouteTask<Found> own_production(Context& context, const Request& request, Action action) {
  const auto caller = co_await user_or_key(context, request);
  const auto id = co_await path_id<ProductionId>(context, request);
  auto found = co_await read_production(context, id);
  co_await refuse_unless_allowed(context, caller, action, found.show().seller,
                                 found.show().was_published);
  co_return found;
}

RouteTask<FoundShow> own_model(Context& context, const Request& request, Action action) {
  const auto found = co_await own_production(context, request, action);
  co_return found.model();
}

RouteTask<FoundShow> visible_model(Context& context, const Request& request) {
  return own_model(context, request, Action::view_draft);
}

Task<std::string> plan_bytes(Invocation call, ShowId id, Show::StoredPlan plan) {
  return model_plan_bytes(std::move(call), ProductionId{id.bytes()}, std::move(plan));
}

// A date that cannot be read has no show, so one shard does not hide the others.
RouteTask<std::vector<DateView>> read_dates_of(Context& context, Found found, bool is_recent) {
  std::vector<DateView> dates;
  std::vector<ShowId> listed;
  for (const Production::Date& date : found.production.state->dates) {
    auto reading = is_recent ? context.market.shows.get_recent(date.show, context.deadline())
                             : context.market.shows.get(date.show, context.deadline());
    const auto show = co_await attempt(std::move(reading));
    DateView view{date, show ? show->state : nullptr};
    if (view.show && view.show->is_listed()) listed.push_back(date.show);
    dates.push_back(std::move(view));
  }
  const auto sold_out = co_await attempt(context.market.allocation.sold_out_among(listed));
  for (DateView& view : dates)
    view.is_sold_out = sold_out && std::ranges::contains(*sold_out, view.date.show);
  co_return dates;
}

Reply respond(Context& context, Found found, int status, bool is_member) {
  std::vector<DateView> dates = co_await read_dates_of(context, found, /*is_recent=*/!is_member);
  if (!is_member) {
    const bool is_complete = std::ranges::all_of(dates, [&](const DateView& view) {
      return view.show || found.production.state->is_behind(view.date);
    });
    std::erase_if(dates, [](const DateView& view) {
      return !view.show || !view.show->was_published || view.show->is_taken_down;
    });
    if (dates.empty())
      co_return is_complete ? not_found() : problem(failed_with(Failure::unavailable).error());
  }
  const ProductionView view{found.id, *found.production.state, context.options.currency(),
                            context.market.now(), is_member};
  co_return private_json(status, production_json(view, std::move(dates)));
}

// GET /api/productions/:id  ->  200 | 404 | 503
Reply get_production(Context& context, const Request& request) {
  const auto id = co_await path_id<ProductionId>(context, request);
  const auto found = co_await read_production(context, id);
  const auto is_member = co_await attempt(sees_drafts_of(context, request, found.show().seller));
  co_return co_await respond(context, found, 200, is_member.value_or(false));
}

Reply change_and_respond(Context& context, ProductionId id, Production::Command command,
                         int status) {
  const auto changed = co_await change_production(context.call_by({}), id, std::move(command));
  const Found found{id, changed};
  co_return co_await respond(context, found, status, /*is_member=*/true);
}

// POST /api/productions {dates, ...}  ->  201 | 400 | 401 | 403 | 409 | 503
Reply post_production(Context& context, const Request& request, const Body& body,
                      const UserId& seller) {
  const std::string zone = co_await time_zone_of_form(context, body, seller);
  auto form = co_await read_production_form(body, nullptr, context.market.now(), zone);
  co_await refuse_tax_without_invoices(context, seller, form.details);
  const auto claimed = co_await attempt_of(context, request);
  const ProductionId id{aligned_show_id(claimed.id).bytes()};
  const auto within =
      co_await attempt(require_show_quota(context.call_by(seller), form.dates.size()));
  if (!within) {  // unless an earlier attempt has made these dates
    const auto known = co_await attempt(read_production(context, id));
    if (!known) co_return problem(within.error());
  }
  const Show::Command model = Show::Create{seller, form.details, form.categories};
  co_await charge_storage(context, request, seller, 1 + form.dates.size(),
                          encode_command(model).size());
  co_await name_organizer(context, seller, form.details);
  const Production::Command create =
      Production::Create{{seller, form.details, form.categories}, dates_at(form.dates, claimed.id)};
  Response response = co_await response_of(change_and_respond(context, id, create, 201));
  if (response.status == 201) response.header("Location", "/api/productions/" + id.hex());
  co_return response;
}

// A date can be published while its production is a draft.
RouteTask<> refuse_common_organizer(Context& context, Found found, std::string organizer) {
  if (organizer == found.show().details.organizer) co_return {};
  const auto dates = co_await read_dates_of(context, found, /*is_recent=*/false);
  auto model = std::make_shared<Show::State>(found.show());
  model->was_published |= std::ranges::any_of(
      dates, [](const DateView& view) { return view.show && view.show->was_published; });
  const FoundShow as_published{found.model().id, model};
  co_return co_await refuse_organizer(context, as_published, std::move(organizer));
}

// PUT /api/productions/:id  ->  200 | 400 | 401 | 403 | 404 | 412 | 503
// The body is merged into the model that was read, so only that model may be replaced.
Reply put_production(Context& context, const Request& request, const Body& body) {
  for (int tries = 0; tries < edit_attempts_max; ++tries) {
    auto found = co_await own_production(context, request, Action::manage_show);
    const auto form = co_await read_production_form(body, &found.show(), context.market.now());
    co_await refuse_common_organizer(context, found, form.details.organizer);
    co_await refuse_tax_without_invoices(context, found.show().seller, form.details);
    co_await charge_change(context, request, found.model(), /*is_show=*/false, request.body.size());
    const Show::Edit edit = form.edit_by(found.show().seller);
    const auto edited =
        co_await attempt(edit_production(context.call_by({}), found.id, found.production, edit));
    if (!edited && is(edited.error(), Rejection::stale_version)) continue;
    if (!edited) co_return problem(edited.error());
    found.production = *edited;
    co_return co_await respond(context, found, 200, /*is_member=*/true);
  }
  co_return problem(failed_with(Failure::overloaded).error());
}

// Leaves out the dates that an earlier attempt of this request has added.
Validated<std::vector<Production::Date>> without_known(std::vector<Production::Date> wanted,
                                                       const std::vector<DateView>& known) {
  std::vector<Production::Date> added;
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    const auto is_same = [&](const DateView& view) { return view.date.show == wanted[i].show; };
    const auto clashes = [&](const DateView& view) {
      return view.starts_at() == wanted[i].starts_at &&
             (!view.show || view.show->stage != Show::Stage::cancelled);
    };
    if (std::ranges::any_of(known, is_same)) continue;
    if (std::ranges::any_of(known, clashes))
      return std::unexpected{Complaints{
          complaint_of(code::invalid_show, phrase("The production has date {0} already", i + 1),
                       std::format("dates[{}]", i))}};
    added.push_back(wanted[i]);
  }
  return added;
}

// POST /api/productions/:id/dates {dates}  ->  200 | 400 | 401 | 403 | 404 | 409 | 503
Reply post_dates(Context& context, const Request& request, const Body& body, const Found& found) {
  const auto starts = co_await read_dates(body, found.show().details, context.market.now());
  const auto claimed = co_await attempt_of(context, request);
  const auto known = co_await read_dates_of(context, found, /*is_recent=*/false);
  const auto dates = co_await without_known(dates_at(starts, claimed.id), known);
  const auto within =
      co_await attempt(require_show_quota(context.call_by(found.show().seller), dates.size()));
  if (!within && !dates.empty()) co_return problem(within.error());
  co_await charge_storage(context, request, found.show().seller, dates.size(),
                          found.show().details.description.size() + plan_bytes_of(found.show()));
  const Production::Command add = Production::AddDates{found.show().seller, dates};
  co_return co_await change_and_respond(context, found.id, add, 200);
}

// Each draft needs the approval, also if it was added later or names an organizer of its own.
RouteTask<> refuse_to_publish_all(Context& context, Found found) {
  const auto dates = co_await read_dates_of(context, found, /*is_recent=*/false);
  std::map<std::string, FoundShow> drafts;
  for (const DateView& view : dates)
    if (view.show && view.show->stage == Show::Stage::draft &&
        !found.production.state->is_behind(view.date))
      drafts.try_emplace(view.show->details.organizer, FoundShow{view.date.show, view.show});
  for (const auto& draft : drafts) co_await refuse_to_publish(context, draft.second);
  co_return co_await refuse_to_publish(context, found.model());
}

// POST /api/productions/:id/{publish,stop,cancel}  ->  200 | 400 | 401 | 403 | 404 | 503
Reply move_all(Show::Stage stage, Context& context, const Request& request, const Found& found) {
  if (stage == Show::Stage::published) co_await refuse_to_publish_all(context, found);
  // A repeat is recorded by every date again. The first cancellation is always allowed.
  if (found.show().stage == stage)
    co_await charge_change(context, request, found.model(), /*is_show=*/false, 0);
  const Production::Command move = Production::Change{Show::MoveTo{found.show().seller, stage}};
  co_return co_await change_and_respond(context, found.id, move, 200);
}

// GET /api/productions/mine?limit&after  ->  200 | 400 | 401 | 403 | 410 | 503
Reply list_mine(Context& context, const Request& request, const UserId& seller,
                const Paging& paging) {
  auto query = ProductionsOf::bounded(seller, paging.wanted);
  const auto page = co_await page_from(context.market.list(std::move(query)));
  const auto write = [](JsonWriter& json, const ProductionRow& row) {
    write_production_summary(json, row.id, row.state);
  };
  co_return paging.response(request, page, write);
}

}  // namespace
}  // namespace production_routes

const PlanOwner of_production{production_routes::visible_model,  production_routes::own_model,
                              production_routes::get_production, change_model,
                              production_routes::plan_bytes,     /*is_show=*/false};

void add_production_routes(Routes& routes) {
  using namespace production_routes;
  const Route post_production_route{post_production, form_body,
                                    allowed_to(Action::manage_show, seller_for)};
  const Repeats as_it_is = replayed_by(get_production);
  const auto moving = [](Show::Stage stage, Action action = Action::manage_show) {
    return Route{std::bind_front(move_all, stage), allowed_to(action, own_production)};
  };
  routes
      .on("POST", "/api/productions", takes(production_fields, date_fields), post_production_route,
          replayed_by(post_production_route))
      .on("GET", "/api/productions/mine",
          {list_mine, allowed_to(Action::view_draft, seller_for), Paged{}})
      .on("GET", "/api/productions/:id", get_production)
      .on("PUT", "/api/productions/:id", takes(production_fields, date_fields),
          {put_production, form_body}, as_it_is)
      .on("POST", "/api/productions/:id/dates", takes(date_fields),
          {post_dates, form_body, allowed_to(Action::manage_show, own_production)}, as_it_is)
      .on("POST", "/api/productions/:id/publish", moving(Show::Stage::published), as_it_is)
      .on("POST", "/api/productions/:id/stop", moving(Show::Stage::stopped), as_it_is)
      .on("POST", "/api/productions/:id/cancel",
          moving(Show::Stage::cancelled, Action::cancel_show), as_it_is);
}

}  // namespace usher::http
