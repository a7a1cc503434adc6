// Changing a production, and bringing its dates up to it. Every step can be repeated, and several
// runs for one production may overlap.
#pragma once

#include <string>
#include <vector>

#include "actors/market/market.hpp"
#include "actors/market/shows/productions/production_lists.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Their ids follow from `drawn`, so a repeated request makes the same dates, and each has a slot of
// its own.
[[nodiscard]] std::vector<Production::Date> dates_at(const std::vector<TimeMs>& starts,
                                                     const ShowId::Bytes& drawn);

// Succeeds once the change is stored. It then updates dates for the time of one step, and the
// reminder does the rest.
Task<Seen<Production>> change_production(Invocation call, ProductionId id,
                                         Production::Command command);
// The same for an edit that was merged into `read`. It is rejected as stale_version if the model
// has changed since then.
Task<Seen<Production>> edit_production(Invocation call, ProductionId id,
                                       const Seen<Production>& read, Show::Edit edit);
// change_production() as a ShowChange. `id` has the production's bytes.
Task<Seen<Show>> change_model(Invocation call, ShowId id, Show::Command command);
[[nodiscard]] Seen<Show> model_in(const Seen<Production>& production);

// For the reminder. A date that cannot be reached does not stop the others.
Task<Seen<Production>> update_dates(Invocation call, ProductionId id);

// For decode_plan(). Empty for a production without seats.
Task<std::string> model_plan_bytes(Invocation call, ProductionId id, Show::StoredPlan plan);

}  // namespace usher
