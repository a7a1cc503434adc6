#include "actors/market/shows/productions/dates.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "actors/market/core/sealing.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/shows/allocation/replanning.hpp"
#include "actors/market/shows/plan_transfer.hpp"
#include "actors/market/shows/show_service.hpp"
#include "base/bytes.hpp"

namespace usher {
namespace production_dates {
namespace {

// One run reads the plan once.
struct Run {
  ProductionId id;
  Seen<Production> production;
  std::string plan_digest = {};
  std::string plan_bytes = {};
};

Task<bool> is_approved_as(Invocation call, UserId seller, std::string organizer) {
  const auto approved =
      co_await attempt(require_approval(call, std::move(seller), std::move(organizer)));
  if (!approved && !is(approved.error(), Rejection::seller_not_approved))
    co_return std::unexpected{approved.error()};
  co_return approved.has_value();
}

// The seller may have been blocked since asking, and a date may name another organizer.
Task<bool> may_publish(Invocation call, Seen<Show> date, std::string organizer) {
  const Show::State& show = *date.state;
  const auto status = co_await status_of_seller(call, show.seller);
  if (status != SellerStatus::active || show.was_published)
    co_return status == SellerStatus::active;
  co_return co_await is_approved_as(call, show.seller, organizer);
}

Task<> read_plan(Invocation call, Run& run) {
  const Show::StoredPlan& plan = run.production.state->show.plan;
  if (run.plan_digest == plan.digest) co_return {};
  run.plan_bytes = co_await model_plan_bytes(call, run.id, plan);
  run.plan_digest = plan.digest;
  co_return {};
}

// A date that cannot take the change keeps its plan, and the seller is shown that.
Task<> change_plan(Invocation call, Run& run, ShowId id, Seen<Show> date) {
  co_await read_plan(call, run);
  auto former = co_await call.market.shows.plan_bytes(id, date.state->plan);
  const auto change = std::make_shared<PlanChange>();
  const std::function<void()> compare = [change, date, old = std::move(former),
                                         production = run.production, bytes = run.plan_bytes] {
    *change = change_for_date(*date.state, old, production.state->show.plan, bytes);
  };
  const std::string client = "seating plans";
  co_await call.market.shows.compute(client, compare);
  const auto applied = co_await attempt(
      apply_change(call, change_show, /*is_show=*/true, id, date.state->seller, *change));
  if (applied || is(applied.error(), Rejection::ticket_reserved) ||
      is(applied.error(), Rejection::invalid_show))
    co_return {};
  co_return applied;
}

Task<Seen<Show>> send_plan(Invocation call, Run& run, ShowId show) {
  const Show::State& model = run.production.state->show;
  co_await read_plan(call, run);
  const Show::StorePlanPiece head{model.seller, model.plan.digest, {}, 0, 0, {}};
  co_return co_await store_plan(call, change_show, show, head, run.plan_bytes,
                                /*awaits_follow=*/true);
}

// A rejection means that something else has changed the date meanwhile, so a later run tries again.
Task<Seen<Production>> update_date(Invocation call, Run& run, Production::Date date) {
  const Production::State& state = *run.production.state;
  const Show::Command create = state.first_draft(run.id, date);
  const auto show = co_await change_show(call, date.show, create);
  Show::Follow follow{state.revision, state.model(), date.move};
  const std::string own = show.state->details.organizer;
  const auto& origin = show.state->origin;
  const bool follows_name = origin && origin->model.details.organizer == own;
  const std::string organizer = follows_name ? follow.model.details.organizer : own;
  // The date may have been published by itself since the production was edited.
  if (organizer != own && show.state->was_published) {
    const auto approved = co_await is_approved_as(call, state.show.seller, organizer);
    if (!approved) follow.model.details.organizer = own;
  }
  if (follow.move && follow.move->stage == Show::Stage::published &&
      follow.move->revision > date.revision) {
    const auto allowed = co_await may_publish(call, show, organizer);
    if (!allowed) follow.move.reset();
  }
  if (show.state->takes_plan_of(follow.model)) co_await send_plan(call, run, date.show);
  const Show::Command following = std::move(follow);
  const auto followed = co_await change_show(call, date.show, following);
  if (followed.state->lags_behind(state.show.plan, call.market.now()))
    co_await change_plan(call, run, date.show, followed);
  const Production::Command finish = Production::FinishDate{date.show, state.revision};
  co_return co_await call.market.ask<Production>(run.id, finish, call.ask_options());
}

// It never fails, and answers with the latest state that it has seen.
Task<Seen<Production>> update_until(Invocation call, Run run, TimeMs until) {
  for (std::size_t i = 0; i < run.production.state->dates.size() && call.market.now() < until;
       ++i) {
    const Production::Date date = run.production.state->dates[i];
    if (!run.production.state->is_behind(date)) continue;
    const auto updated = co_await attempt(update_date(call, run, date));
    if (updated) run.production = *updated;
  }
  co_return run.production;
}

}  // namespace
}  // namespace production_dates

std::vector<Production::Date> dates_at(const std::vector<TimeMs>& starts,
                                       const ShowId::Bytes& drawn) {
  const ShowId source{drawn};
  std::vector<Production::Date> dates;
  for (const TimeMs start : starts) {
    const std::string hash = hmac_of(source.hex(), std::to_string(start));
    ByteReader random{hash};
    const Slot slot = random.u16();
    const ShowId id = ShowId::mint(source.made_at(), slot, random.u64());
    dates.push_back({aligned_show_id(id.bytes()), start});
  }
  return dates;
}

Task<Seen<Production>> change_production(Invocation call, ProductionId id,
                                         Production::Command command) {
  const auto changed =
      co_await call.market.ask<Production>(id, std::move(command), call.ask_options());
  const production_dates::Run run{id, changed};
  co_return co_await production_dates::update_until(call, run, call.deadline());
}

Task<Seen<Production>> edit_production(Invocation call, ProductionId id,
                                       const Seen<Production>& read, Show::Edit edit) {
  Production::Change change{std::move(edit)};
  change.if_revision = read.state->revision;
  return change_production(std::move(call), id, std::move(change));
}

Seen<Show> model_in(const Seen<Production>& production) {
  return {production.version, {production.state, &production.state->show}};
}

Task<Seen<Show>> change_model(Invocation call, ShowId id, Show::Command command) {
  const ProductionId production{id.bytes()};
  const Production::Command change = Production::Change{std::move(command)};
  const auto changed = co_await change_production(call, production, change);
  co_return model_in(changed);
}

Task<Seen<Production>> update_dates(Invocation call, ProductionId id) {
  const auto production = co_await call.market.get<Production>(id, call.deadline());
  const production_dates::Run run{id, production};
  co_return co_await production_dates::update_until(call, run, std::numeric_limits<TimeMs>::max());
}

Task<std::string> model_plan_bytes(Invocation call, ProductionId id, Show::StoredPlan plan) {
  std::string bytes;
  for (const Version version : plan.pieces) {
    const auto page = co_await call.market.list(ModelPlanPiece{id, version});
    for (const std::string& piece : page.rows) bytes += piece;
  }
  co_return bytes;
}

}  // namespace usher
