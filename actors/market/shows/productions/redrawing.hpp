// Gives a show, or a production and its dates, the plan that the seller has drawn.
#pragma once

#include <memory>

#include "actors/market/shows/allocation/replanning.hpp"

namespace usher {

// `show` is the state for which it was drawn. See apply_change() for the rejections.
Task<> redraw_show(Invocation call, ShowId id, std::shared_ptr<const Show::State> show,
                   Drawing drawing);
// It is refused if an order for any date that has the production's plan is in the way.
Task<> redraw_production(Invocation call, ProductionId id, std::shared_ptr<const Show::State> model,
                         Drawing drawing);

}  // namespace usher
