// Storing a seating plan in a show, piece by piece, and copying a show with its plan.
#pragma once

#include <string>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// change_show, or change_model of a production.
using ShowChange = Task<Seen<Show>> (*)(Invocation call, ShowId id, Show::Command command);
Task<Seen<Show>> change_show(Invocation call, ShowId id, Show::Command command);

// `head` has all that the pieces share. With `awaits_follow`, the plan is stored but takes effect
// only with Show::Follow.
Task<Seen<Show>> store_plan(Invocation call, ShowChange change, ShowId id,
                            Show::StorePlanPiece head, std::string bytes,
                            bool awaits_follow = false);

// Makes a draft with the source's categories, plan and marked seats. A repeat finishes it.
Task<Seen<Show>> copy_show(Invocation call, ShowId source_id, Show::State source, ShowId id,
                           Show::Details details);

}  // namespace usher
