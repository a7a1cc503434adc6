#include "actors/market/shows/allocation/replanning.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/core/sealing.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/seating/plan_changes.hpp"

namespace usher {
namespace replanning {
namespace {

constexpr int attempts_max = 5;

SeatPlan with_present_names(const std::string& bytes, const Show::StoredPlan& stored) {
  SeatPlan plan = bytes.empty() ? SeatPlan{} : decode_plan(bytes).value();
  for (std::string& name : plan.categories) name = stored.category_for(name);
  return plan;
}

void compare(const SeatPlan& former, const SeatPlan& next, PlanChange& change) {
  const auto changed = changed_places(former, next);
  change.changed.assign(changed.begin(), changed.end());
  if (const SeatIndex first = first_added_place(former, next); first != no_seat)
    change.command.first_added = first;
}

SeatMarks marks_after(const PlanChange& change, const SeatMarks& present) {
  if (change.former_places.empty()) return present;
  auto marks = marks_by_seat(change.command.marks, change.former_places.size());
  for (std::size_t place = 0; place < marks.size(); ++place)
    marks[place].is_held = mark_at(present, change.former_places[place]).is_held;
  return ranges_of(marks);
}

}  // namespace
}  // namespace replanning

PlanChange change_for_drawing(const Show::State& show, const std::string& former_bytes,
                              Drawing drawing, std::uint64_t first_free, bool keeps_root) {
  const SeatPlan former = replanning::with_present_names(former_bytes, show.plan);
  SeatPlan& plan = drawing.plan;
  const std::vector<SeatIndex> before = former_places(former, plan);
  plan.places.clear();
  std::uint64_t places = plan.seats.size();
  PlanChange change{show.plan.digest, {}, {}, {}};
  if (show.was_published) {
    places = show.plan.places();
    plan.places = before;
    for (SeatIndex& place : plan.places)
      if (place == no_seat) {
        place = static_cast<SeatIndex>(first_free);
        places = ++first_free;
      }
    replanning::compare(former, plan, change);
  }
  std::vector<SeatMark> kinds(places);
  change.former_places.assign(places, no_seat);
  for (SeatIndex seat = 0; seat < plan.seats.size(); ++seat) {
    kinds[plan.place_of(seat)] = mark_at(drawing.kinds, seat);
    change.former_places[plan.place_of(seat)] = before[seat];
  }
  change.bytes = encode_plan(plan);
  Show::ChangePlan& command = change.command;
  command.digest = hmac_of((keeps_root ? "common " : "own ") + show.plan.digest, change.bytes);
  command.groups = std::move(drawing.groups);
  command.marks = ranges_of(kinds);
  if (show.was_published)
    command.lineage = {keeps_root ? show.plan.root() : command.digest, places};
  return change;
}

PlanChange change_for_date(const Show::State& date, const std::string& former_bytes,
                           const Show::StoredPlan& common, std::string bytes) {
  PlanChange change{date.plan.digest, std::move(bytes), {}, {}};
  change.command = {0, common.digest, common.groups, common.lineage.as_optional(), {}, {}};
  replanning::compare(replanning::with_present_names(former_bytes, date.plan),
                      replanning::with_present_names(change.bytes, common), change);
  return change;
}

Task<> check_change(Invocation call, ShowId id, std::vector<std::uint64_t> changed) {
  if (changed.empty()) co_return {};
  const Allocator::Command check = Allocator::Replan{std::move(changed), std::nullopt};
  co_await call.market.allocation.allocate(id, check, call.deadline());
  co_return {};
}

// Storing the pieces again changes nothing, and gives the present state.
Task<> apply_change(Invocation call, ShowChange change, bool is_show, ShowId id, UserId seller,
                    PlanChange wanted) {
  Show::StorePlanPiece head{std::move(seller), wanted.command.digest, {}, 0, 0, {}};
  head.is_change = true;
  for (int attempts = 1;; ++attempts) {
    const auto stored = co_await store_plan(call, change, id, head, wanted.bytes);
    const Show::State& show = *stored.state;
    if (show.plan.digest == wanted.command.digest) co_return {};
    if (show.plan.digest != wanted.former_digest) co_return rejected_as(Rejection::stale_version);
    Show::ChangePlan adopt = wanted.command;
    adopt.version = show.version;
    adopt.marks = replanning::marks_after(wanted, show.seat_marks());
    Answered<std::monostate> outcome;
    const auto note = [&outcome](const auto& answer) {
      if (!answer) outcome = std::unexpected{answer.error()};
    };
    if (is_show && show.was_published) {
      const Allocator::Command replan = Allocator::Replan{wanted.changed, std::move(adopt)};
      note(co_await attempt(call.market.allocation.allocate(id, replan, call.deadline())));
    } else {
      const Show::Command command = std::move(adopt);
      note(co_await attempt(change(call, id, command)));
    }
    if (outcome || !is(outcome.error(), Rejection::stale_version) ||
        attempts == replanning::attempts_max)
      co_return outcome;
  }
}

}  // namespace usher
