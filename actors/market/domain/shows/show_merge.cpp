#include "actors/market/domain/shows/show_merge.hpp"

#include <algorithm>

namespace usher {
namespace show_merge {
namespace {

template <class Whole, class... Fields>
void follow(Whole& own, const Whole& before, const Whole& after, Fields Whole::*... fields) {
  ((own.*fields == before.*fields ? void(own.*fields = after.*fields) : void()), ...);
}

Show::Details merged_details(Show::Details own, const Show::Model& before,
                             const Show::Model& after) {
  using D = Show::Details;
  follow(own, before.details.moved_to(own.starts_at), after.details.moved_to(own.starts_at),
         &D::title, &D::description, &D::venue, &D::organizer, &D::address, &D::doors_at,
         &D::ends_at, &D::sale_opens_at, &D::sale_closes_at, &D::limit_per_buyer, &D::waiting_room,
         &D::offer_ms, &D::resale_cap_percent, &D::tax, &D::fee, &D::picture, &D::needs_account,
         &D::returns, &D::questions, &D::pay_later, &D::resale_fee, &D::address_above,
         &D::exchanges);
  if (!own.grid) own.grid = after.details.grid;
  return own;
}

const Show::Category* numbered(const Show::Model& model, std::uint64_t number) {
  const auto found = std::ranges::find(model.numbers, number);
  if (found == model.numbers.end()) return nullptr;
  return &model.categories[static_cast<std::size_t>(found - model.numbers.begin())];
}

std::vector<Show::Rename> renames_between(const Show::Model& before, const Show::Model& after) {
  std::vector<Show::Rename> renames;
  for (std::size_t i = 0; i < before.categories.size(); ++i)
    if (const auto* next = numbered(after, before.numbers[i]);
        next && next->name != before.categories[i].name)
      renames.push_back({before.categories[i].name, next->name});
  return renames;
}

// A category that was renamed on the date no longer matches, so it is the date's own.
std::vector<Show::Category> merged_categories(const Show::State& show, const Show::Model& after,
                                              const std::vector<Show::Rename>& renames) {
  using C = Show::Category;
  const Show::Model& before = show.origin.value().model;
  const Show::CategoryIndex index{before.categories};
  const bool keeps_plan = !show.takes_plan_of(after);
  std::vector<C> merged;
  for (C own : show.categories) {
    const auto found = index.find(own.name);
    const C* next = found ? numbered(after, before.numbers[*found]) : nullptr;
    const bool has_seats =
        keeps_plan && std::ranges::contains(show.plan.groups, own.name, &Show::SeatGroup::category);
    if (found && !next && !show.was_published && !has_seats) continue;
    own.shares = renamed(own.shares, renames);
    if (next) {
      C old = before.categories[*found];
      old.shares = renamed(old.shares, renames);
      follow(own, old, *next, &C::price, &C::capacity, &C::shares, &C::is_hidden, &C::extra,
             &C::window, &C::entry);
      own.name = next->name;
    }
    merged.push_back(std::move(own));
  }
  for (std::size_t i = 0; i < after.categories.size(); ++i)
    if (!numbered(before, after.numbers[i]) &&
        !Show::CategoryIndex{merged}.find(after.categories[i].name))
      merged.push_back(after.categories[i]);
  return merged;
}

}  // namespace
}  // namespace show_merge

std::string renamed(const std::string& name, const std::vector<Show::Rename>& renames) {
  const auto found = std::ranges::find(renames, name, &Show::Rename::from);
  return found == renames.end() ? name : found->to;
}

Show::Edit merged_edit(const Show::State& show, const Show::Model& model) {
  const Show::Model& before = show.origin.value().model;
  const auto renames = show_merge::renames_between(before, model);
  return {show.seller, show_merge::merged_details(show.details, before, model),
          show_merge::merged_categories(show, model, renames), /*follows_up=*/true, renames};
}

SeatMarks merged_marks(const Show::State& show, const Show::Model& model) {
  const Show::Model& base = show.origin.value().model;
  if (show.plan.root() != model.plan.root()) return show.seat_marks();
  const SeatMarks& former = base.plan.root() == model.plan.root() ? base.marks : SeatMarks{};
  if (former == model.marks) return show.seat_marks();
  const std::uint64_t seats = std::max(show.plan.places(), model.plan.places());
  auto own = marks_by_seat(show.seat_marks(), seats);
  const auto before = marks_by_seat(former, seats);
  const auto after = marks_by_seat(model.marks, seats);
  for (std::uint64_t seat = 0; seat < seats; ++seat)
    show_merge::follow(own[seat], before[seat], after[seat], &SeatMark::kind, &SeatMark::is_held);
  return ranges_of(own);
}

}  // namespace usher
