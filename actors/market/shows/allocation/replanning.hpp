// Changing the seating plan of a show that may be on sale. Each step can be repeated.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/market.hpp"
#include "actors/market/shows/plan_transfer.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// A plan as its seller has drawn it.
struct Drawing {
  SeatPlan plan;  // its places are those that the seats had, or no_seat
  std::vector<Show::SeatGroup> groups;
  SeatMarks kinds;  // by seat, not by place
};

struct PlanChange {
  std::string former_digest;
  std::string bytes;
  std::vector<std::uint64_t> changed;  // see changed_places()
  Show::ChangePlan command;            // apply_change() sets its version and its holds
  // For each place, the one whose hold it keeps. Empty: the marks stay as they are.
  std::vector<SeatIndex> former_places = {};
};

// These two are pure, and slow for a large plan. `former_bytes` are those of the show's plan.
// New seats of a published show get places from `first_free` on, and a draft is numbered anew.
// Unless `keeps_root`, the plan no longer follows that of a production.
[[nodiscard]] PlanChange change_for_drawing(const Show::State& show,
                                            const std::string& former_bytes, Drawing drawing,
                                            std::uint64_t first_free, bool keeps_root);
[[nodiscard]] PlanChange change_for_date(const Show::State& date, const std::string& former_bytes,
                                         const Show::StoredPlan& common, std::string bytes);

// Rejected as ticket_reserved if an order has a seat that would change. It changes nothing.
Task<> check_change(Invocation call, ShowId id, std::vector<std::uint64_t> changed);

// Rejected likewise, or as stale_version if the show has got another plan meanwhile. `is_show` is
// false for the model of a production, which has no allocator.
Task<> apply_change(Invocation call, ShowChange change, bool is_show, ShowId id, UserId seller,
                    PlanChange wanted);

}  // namespace usher
