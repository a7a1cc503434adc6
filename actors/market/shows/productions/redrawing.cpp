#include "actors/market/shows/productions/redrawing.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/shows/productions/dates.hpp"
#include "actors/market/shows/show_service.hpp"

namespace usher {
namespace redrawing {
namespace {

struct Work {
  std::shared_ptr<const Show::State> show;
  std::string former_bytes;
  Drawing drawing;
  std::uint64_t first_free = 0;
  bool keeps_root = false;
  PlanChange change = {};
};

Task<PlanChange> compute(Invocation call, std::shared_ptr<Work> work) {
  const std::function<void()> compare = [work] {
    work->change = change_for_drawing(*work->show, work->former_bytes, std::move(work->drawing),
                                      work->first_free, work->keeps_root);
  };
  co_await call.market.shows.compute(work->show->seller.text, compare);
  co_return std::move(work->change);
}

}  // namespace
}  // namespace redrawing

Task<> redraw_show(Invocation call, ShowId id, std::shared_ptr<const Show::State> show,
                   Drawing drawing) {
  const auto work = std::make_shared<redrawing::Work>();
  *work = {show, {}, std::move(drawing), show->places()};
  work->former_bytes = co_await call.market.shows.plan_bytes(id, show->plan);
  auto change = co_await redrawing::compute(call, work);
  if (show->was_published) co_await check_change(call, id, change.changed);
  co_return co_await apply_change(call, change_show, /*is_show=*/true, id, show->seller,
                                  std::move(change));
}

Task<> redraw_production(Invocation call, ProductionId id, std::shared_ptr<const Show::State> model,
                         Drawing drawing) {
  const auto work = std::make_shared<redrawing::Work>();
  *work = {model, {}, std::move(drawing), model->places(), /*keeps_root=*/true};
  work->former_bytes = co_await model_plan_bytes(call, id, model->plan);
  const auto production = co_await call.market.get<Production>(id, call.deadline());
  std::vector<ShowId> followers;
  for (const Production::Date& date : production.state->dates) {
    const auto show = co_await attempt(call.market.shows.get(date.show, call.deadline()));
    if (!show && is(show.error(), Rejection::not_found)) continue;
    if (!show) co_return std::unexpected{show.error()};
    const Show::State& state = *show->state;
    if (!model->was_published || !state.is_listed() || state.plan.root() != model->plan.root() ||
        call.market.now() >= state.trade_ends_at())
      continue;
    work->first_free = std::max(work->first_free, state.places());
    followers.push_back(date.show);
  }
  auto change = co_await redrawing::compute(call, work);
  for (const ShowId& date : followers) co_await check_change(call, date, change.changed);
  const ShowId as_show{id.bytes()};
  co_return co_await apply_change(call, change_model, /*is_show=*/false, as_show, model->seller,
                                  std::move(change));
}

}  // namespace usher
