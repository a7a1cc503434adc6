#include "actors/market/domain/shows/show.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/permission.hpp"
#include "actors/market/domain/shows/show_merge.hpp"
#include "actors/market/domain/shows/time_faults.hpp"
#include "base/text.hpp"

namespace usher {
namespace show_rules {
namespace {

using Categories = std::vector<Show::Category>;
using Events = std::vector<Show::Event>;
using Stage = Show::Stage;

struct Objection {
  Rejection why;
  Phrase message = {};
};
using Outcome = std::expected<Events, Objection>;

std::unexpected<Objection> refused(Rejection why) { return std::unexpected{Objection{why}}; }
std::unexpected<Objection> invalid(Phrase message) {
  return std::unexpected{Objection{Rejection::invalid_show, std::move(message)}};
}

// Stores each shared category's name as its owner spells it, so that reading needs no folding.
Categories with_exact_shares(Categories categories) {
  const Show::CategoryIndex index{categories};
  for (Show::Category& category : categories)
    if (const auto owner = category.shares.empty() ? std::nullopt : index.find(category.shares))
      category.shares = categories[*owner].name;
  return categories;
}

auto first_of_extras(const Show::State& show) {
  return std::ranges::find_if(show.standing, [&](const Show::StandingRange& range) {
    return range.category < show.categories.size() && show.categories[range.category].extra;
  });
}

// Adds the places that the capacities need.
void extend_standing(Show::State& show) {
  std::vector<std::uint64_t> existing(show.categories.size());
  for (const auto& range : show.standing)
    if (range.category < existing.size()) existing[range.category] += range.count;
  for (std::size_t i = 0; i < existing.size(); ++i) {
    const auto wanted = show.categories[i].capacity.value_or(0);
    if (wanted <= existing[i]) continue;
    if (show.categories[i].extra)
      show.standing.push_back(
          {i, std::max(show.end_of_places(), first_extra_place), wanted - existing[i]});
    else
      show.standing.insert(first_of_extras(show), {i, show.places(), wanted - existing[i]});
  }
}

Phrase fault_of_category(const Show::State& show, const Show::CategoryIndex& index,
                         const Show::Category& category) {
  if (category.capacity > Show::places_max)
    return phrase("A show can have at most {0} places", Show::places_max);
  if (const auto& grid = show.details.grid;
      grid && price_ticket(category.price, show.details.pricing(category.extra)).total > grid->most)
    return phrase("Category \"{0}\" costs more than the shop allows, with its fee and tax",
                  category.name);
  if (category.extra && (!category.capacity || category.capacity > Show::extra_quota_max))
    return phrase("An extra can have a quota of at most {0}", Show::extra_quota_max);
  if (category.extra && category.extra->tax_rate && !show.details.tax)
    return phrase("\"{0}\" has a tax rate, so the show needs one too", category.name);
  if (category.shares.empty()) return {};
  if (category.capacity)
    return phrase("Category \"{0}\" cannot have a capacity and share another's", category.name);
  const auto owner = index.find(category.shares);
  if (!owner || !show.categories[*owner].shares.empty() || show.categories[*owner].extra)
    return phrase("Category \"{0}\" must share with a category that has places of its own",
                  category.name);
  return {};
}

// S3 and the limits. Empty if they hold.
Phrase fault_of(Show::State show) {
  if (show.details.sale_opens_at >= show.sale_closes_at())
    return show.details.sale_closes_at ? time_faults::sale() : time_faults::sale_after_start();
  if (show.details.ends_at && *show.details.ends_at <= show.details.starts_at)
    return time_faults::end();
  if (show.details.doors_at && *show.details.doors_at > show.details.starts_at)
    return time_faults::doors();
  if (show.categories.size() > Show::categories_max)
    return phrase("A show can have at most {0} categories", Show::categories_max);
  const auto is_extra = [](const Show::Category& each) { return each.extra.has_value(); };
  if (static_cast<std::size_t>(std::ranges::count_if(show.categories, is_extra)) > Show::extras_max)
    return phrase("A show can have at most {0} extras", Show::extras_max);
  const Show::CategoryIndex index{show.categories};
  Show::CategoryNames names;
  for (const auto& category : show.categories) {
    if (auto fault = names.add(category.name); !fault.empty()) return fault;
    if (auto fault = fault_of_category(show, index, category); !fault.empty()) return fault;
  }
  for (const auto& group : show.plan.groups) {
    const auto found = index.find(group.category);
    if (!found)
      return phrase("Category \"{0}\" has seats, so the show must list it with a price",
                    group.category);
    if (show.categories[*found].capacity || !show.categories[*found].shares.empty())
      return phrase("Category \"{0}\" has seats, so it can neither have a capacity nor share one",
                    group.category);
  }
  if (show.seat_marks().size() > marked_ranges_max)
    return phrase("A show can have at most {0} separate runs of held or marked seats",
                  marked_ranges_max);
  extend_standing(show);
  if (show.places() > Show::places_max)
    return phrase("A show can have at most {0} places", Show::places_max);
  if (show.standing.size() > Show::standing_ranges_max)
    return phrase("Capacities can be raised at most {0} times", Show::standing_ranges_max);
  return {};
}

Show::State after(const Show::State* show, const Events& events) {
  Show::State state = show ? *show : Show::State{};
  for (const Show::Event& event : events) state = Show::evolve(&state, event);
  return state;
}

Outcome checked(const Show::State* show, Events events) {
  if (events.empty()) return events;
  if (auto fault = fault_of(after(show, events)); !fault.empty()) return invalid(std::move(fault));
  return events;
}

Outcome handle(const Show::State& show, const Show::Create& create, TimeMs) {
  if (show.seller != create.seller) return refused(Rejection::already_exists);
  return Events{};
}

// Those that change something, each with the old name as the show spells it.
std::vector<Show::Rename> effective_renames(const Show::State& show, const Show::Edit& edit) {
  std::vector<Show::Rename> renames;
  const Show::CategoryIndex index{show.categories};
  for (const Show::Rename& each : edit.renames.value_or(renames))
    if (const auto found = index.find(each.from); found && show.categories[*found].name != each.to)
      renames.push_back({show.categories[*found].name, each.to});
  return renames;
}

// The caller checks the result, which may need a new plan too.
Outcome edit_events(const Show::State& show, const Show::Edit& edit, TimeMs now) {
  const auto renames = effective_renames(show, edit);
  const Categories wanted = with_exact_shares(edit.categories);
  const Show::CategoryIndex index{wanted};
  std::vector<bool> is_added(wanted.size(), true);
  Categories ordered;
  for (std::size_t i = 0; show.was_published && i < show.categories.size(); ++i) {  // S1
    const Show::Category& old = show.categories[i];
    const auto found = index.find(renamed(old.name, renames));
    if (!found || !is_added[*found])
      return invalid(phrase(
          "Category \"{0}\" cannot be removed once published. To rename it, give its formerName",
          old.name));
    const Show::Category& next = wanted[*found];
    if (folded(next.shares) != folded(renamed(old.shares, renames)) ||
        (old.capacity && !next.capacity) || old.extra.has_value() != next.extra.has_value() ||
        (old.extra && old.extra->is_donation != next.extra.value().is_donation))
      return invalid(
          phrase("Category \"{0}\" must keep its kind of places once published", old.name));
    ordered.push_back(next);
    is_added[*found] = false;
  }
  for (std::size_t i = 0; i < wanted.size(); ++i)
    if (is_added[i]) ordered.push_back(wanted[i]);
  if (edit.details == show.details && ordered == show.categories && renames.empty())
    return Events{};
  Show::Edited edited{edit.details, std::move(ordered), now};
  if (show.was_published && concerns_tickets(show.details, edit.details))
    edited.follows_up = edit.follows_up;
  if (!renames.empty()) edited.renames = renames;
  if (edit.notes_move && show.was_published && edit.details.starts_at != show.details.starts_at)
    edited.former_start = show.details.starts_at;
  return Events{std::move(edited)};
}

Outcome handle(const Show::State& show, const Show::Edit& edit, TimeMs now) {
  if (!may(edit.by, Action::manage_show, show.seller)) return refused(Rejection::not_owner);
  if (show.stage == Stage::cancelled) return invalid(phrase("A cancelled show cannot be edited"));
  auto events = edit_events(show, edit, now);
  return events ? checked(&show, *std::move(events)) : events;
}

Show::PlanAdopted adoption(Categories categories, std::vector<Show::SeatGroup> groups) {
  const Show::CategoryIndex index{categories};
  for (const auto& group : groups) {
    if (!group.price) continue;
    if (const auto found = index.find(group.category))
      categories[*found].price = *group.price;
    else
      categories.push_back({group.category, *group.price, std::nullopt, {}});
  }
  return {std::move(groups), std::move(categories)};
}

Outcome piece_events(const Show::State& show, const Show::StorePlanPiece& piece) {
  const std::size_t stored = show.upload.digest == piece.digest ? show.upload.pieces.size() : 0;
  if (piece.index < stored) return Events{};
  if (piece.index > stored) return invalid(phrase("Another import of seats has replaced this one"));
  return Events{Show::PlanPieceStored{piece.digest, piece.index, piece.bytes}};
}

Outcome handle(const Show::State& show, const Show::StorePlanPiece& piece, TimeMs) {  // S2
  if (!may(piece.by, Action::manage_show, show.seller)) return refused(Rejection::not_owner);
  if (show.stage != Stage::draft && !piece.is_change)
    return invalid(phrase("Only the seats of a draft can be changed"));
  if (show.stage == Stage::cancelled) return invalid(phrase("A cancelled show cannot be edited"));
  if (piece.count > Show::plan_pieces_max || piece.index >= piece.count ||
      piece.bytes.size() > Show::plan_piece_bytes_max)
    return invalid(phrase("The seating plan is too large"));
  if (piece.is_change) return piece_events(show, piece);
  Show::PlanAdopted adopted = adoption(show.categories, piece.groups);
  adopted.lineage = piece.lineage;
  Events adopting{adopted};
  if (piece.marks) adopting.emplace_back(Show::SeatsMarked{*piece.marks});
  if (auto fits = checked(&show, adopting); !fits) return fits;
  const bool has_plan =
      show.plan.digest == piece.digest &&
      std::ranges::equal(show.plan.groups, piece.groups, {}, &Show::SeatGroup::name_in_plan,
                         &Show::SeatGroup::name_in_plan);
  if (has_plan && adopted.categories == show.categories) return Events{};
  Outcome events = piece_events(show, piece);
  if (events && !events->empty() && piece.index + 1 == piece.count)
    events->insert(events->end(), adopting.begin(), adopting.end());
  return events;
}

Outcome handle(const Show::State& show, const Show::ChangePlan& change, TimeMs) {
  if (show.stage == Stage::cancelled) return invalid(phrase("A cancelled show cannot be edited"));
  if (show.version != change.version || show.upload.digest != change.digest)
    return refused(Rejection::stale_version);
  if (show.was_published && (!change.lineage || change.lineage->places < show.plan.places() ||
                             change.first_added.value_or(show.places()) < show.places()))  // S1
    return invalid(phrase("The show has changed meanwhile. Save the seating plan again"));
  Events events{Show::PlanAdopted{change.groups, show.categories, change.lineage}};
  if (!change.marks.empty()) events.emplace_back(Show::SeatsMarked{change.marks});
  return checked(&show, std::move(events));
}

Outcome handle(const Show::State& show, const Show::MoveTo& move, TimeMs now) {
  const Action action = move.stage == Stage::cancelled ? Action::cancel_show : Action::manage_show;
  if (move.by && !may(*move.by, action, show.seller)) return refused(Rejection::not_owner);
  if (move.stage == show.stage) return Events{};
  if (show.stage == Stage::cancelled) return invalid(phrase("The show is cancelled"));
  if (move.stage == Stage::draft)
    return invalid(phrase("A published show cannot become a draft again"));
  if (move.stage == Stage::stopped && !show.was_published)
    return invalid(phrase("A draft is not on sale"));
  Show::Moved moved{move.stage, now};
  if (show.was_published && move.stage != Stage::cancelled) moved.follows_up = move.follows_up;
  if (move.stage != Stage::published) return Events{moved};
  if (now >= show.sale_closes_at())
    return invalid(show.details.sale_closes_at ? time_faults::past_sale()
                                               : time_faults::past_start());
  if (Show::evolve(&show, moved).places() == 0)
    return invalid(phrase("The show has no places: import seats or give a category a capacity"));
  return Events{moved};
}

bool is_cancelling(const Show::State& show) {
  return show.stage == Stage::cancelled && !show.cancellation_finished;
}

Outcome handle(const Show::State& show, const Show::FinishCancellation&, TimeMs) {
  return is_cancelling(show) ? Events{Show::CancellationFinished{}} : Events{};
}

Outcome handle(const Show::State&, const Show::Remind&, TimeMs) { return Events{}; }

Outcome handle(const Show::State& show, const Show::TakeDown&, TimeMs now) {
  Events events;
  if (show.stage != Stage::cancelled) events.emplace_back(Show::Moved{Stage::cancelled, now});
  if (!show.is_taken_down) events.emplace_back(Show::TakenDown{now});
  return events;
}

Outcome handle(const Show::State& show, const Show::MarkSeats& wanted, TimeMs) {
  if (!may(wanted.by, Action::hold_seats, show.seller)) return refused(Rejection::not_owner);
  if (show.stage == Stage::cancelled) return invalid(phrase("A cancelled show cannot be edited"));
  auto by_seat = marks_by_seat(show.seat_marks(), show.plan.places());
  for (const std::uint64_t seat : wanted.seats) {
    if (seat >= by_seat.size())
      return invalid(phrase(
          "Only seats of the plan can be held or marked. For other places, change the capacity"));
    SeatMark& mark = by_seat[seat];
    mark = {wanted.kind.value_or(mark.kind), wanted.is_held.value_or(mark.is_held)};
  }
  SeatMarks marks = ranges_of(by_seat);
  if (marks == show.seat_marks()) return Events{};
  return checked(&show, {Show::SeatsMarked{std::move(marks)}});
}

Outcome handle(const Show::State& show, const Show::Announce& announce, TimeMs now) {
  if (!may(announce.by, Action::manage_show, show.seller)) return refused(Rejection::not_owner);
  if (show.messages && std::ranges::contains(*show.messages, announce.message.id, &ShowMessage::id))
    return Events{};
  if (!show.is_listed())
    return invalid(phrase("A draft or a cancelled show has no holders to write to"));
  if (show.messages_left(now) == 0) return refused(Rejection::too_many_messages);
  ShowMessage message = announce.message;
  message.at = now;
  return Events{Show::Announced{std::move(message)}};
}

Outcome handle(const Show::State& show, const Show::SetPicture& wanted, TimeMs) {
  if (!may(wanted.by, Action::manage_show, show.seller)) return refused(Rejection::not_owner);
  const auto& present = show.details.picture;
  if (!wanted.picture) return present ? Events{Show::PictureSet{}} : Events{};
  if (show.stage == Stage::cancelled) return invalid(phrase("A cancelled show cannot be edited"));
  if (std::max(wanted.files.large.size(), wanted.files.small.size()) > PictureFiles::file_bytes_max)
    return invalid(phrase("The picture is too large"));
  if (present && present->digest == wanted.picture->digest) return Events{};
  StoredPicture picture = *wanted.picture;
  picture.version = show.version + 1;
  return Events{Show::PictureSet{std::move(picture), wanted.files}};
}

Outcome handle(const Show::State& show, const Show::CatchUp& missed, TimeMs now) {
  if (!show.is_listed()) return Events{};
  return Events{Show::Edited{show.details, show.categories, now, true, {}, missed.notice}};
}

Outcome events_for_model(const Show::State& show, const Show::Model& model, TimeMs now) {
  auto events = edit_events(show, merged_edit(show, model), now);
  if (!events) return events;
  const bool takes_plan = show.takes_plan_of(model);
  if (takes_plan)
    events->emplace_back(
        Show::PlanAdopted{model.plan.groups, after(&show, *events).categories, model.plan.lineage});
  SeatMarks marks = takes_plan ? model.marks : merged_marks(show, model);
  if (takes_plan ? !marks.empty() : marks != show.seat_marks())
    events->emplace_back(Show::SeatsMarked{std::move(marks)});
  return checked(&show, *std::move(events));
}

// Dates that are over stay as they were, so their holders get no mail and no refund.
Outcome handle(const Show::State& show, const Show::Follow& follow, TimeMs now) {  // S5
  if (!show.origin) return refused(Rejection::not_owner);
  const bool is_over = show.was_published && now >= show.trade_ends_at();
  if (show.origin->revision >= follow.revision || show.stage == Stage::cancelled || is_over)
    return Events{};
  std::optional<Stage> stage;
  if (follow.move && follow.move->revision > show.origin->revision) stage = follow.move->stage;
  if (stage == Stage::cancelled) return Events{Show::Moved{Stage::cancelled, now}};
  const Show::StoredPlan& plan = follow.model.plan;
  if (show.takes_plan_of(follow.model) &&
      (show.upload.digest != plan.digest || show.upload.pieces.size() != plan.pieces.size()))
    return refused(Rejection::stale_version);

  const Outcome merged = events_for_model(show, follow.model, now);
  Show::Origin origin{show.origin->production, follow.revision,
                      merged ? follow.model : show.origin->model,
                      merged ? "" : merged.error().message.english()};
  Events events = merged.value_or(Events{});
  // A date that could not follow would go on sale on the wrong terms.
  if (stage == Stage::published ? merged.has_value() : stage && show.was_published) {
    const Outcome moved = handle(after(&show, events), Show::MoveTo{{}, *stage, true}, now);
    if (moved) events.insert(events.end(), moved->begin(), moved->end());
    if (!moved) origin.problem = moved.error().message.english();
  }
  events.emplace_back(Show::Followed{std::move(origin)});
  return events;
}

Outcome outcome_of(const Show::State* show, const Show::Command& command, TimeMs now) {
  if (show) return std::visit([&](const auto& each) { return handle(*show, each, now); }, command);
  const auto* create = std::get_if<Show::Create>(&command);
  if (!create) return refused(Rejection::not_found);
  return checked(nullptr,
                 {Show::Created{create->seller, create->details,
                                with_exact_shares(create->categories), now, create->origin}});
}

void fold(Show::State& show, const Show::Created& event) {
  show.seller = event.seller;
  show.details = event.details;
  show.categories = event.categories;
  show.created_at = show.changed_at = event.at;
  show.origin = event.origin;
}

void rename_groups(Show::State& show, const std::vector<Show::Rename>& renames) {
  const Show::CategoryIndex index{show.categories};
  for (Show::SeatGroup& group : show.plan.groups) {
    const auto found = index.find(group.category);
    if (!found) continue;
    const std::string& old = show.categories[*found].name;
    std::string name = renamed(old, renames);
    if (name == old) continue;
    if (!group.name_in_plan) group.name_in_plan = group.category;
    group.category = std::move(name);
  }
}

void start_follow_up(Show::State& show, TimeMs at) {
  show.follow_up_at = std::max(at, show.follow_up_at.value_or(0) + 1);
}

void note_former_names(Show::State& show, const std::vector<Show::Rename>& renames) {
  std::vector<Show::Rename> all = show.former_names.value_or(std::vector<Show::Rename>{});
  for (Show::Rename& each : all) each.to = renamed(each.to, renames);
  all.insert(all.begin(), renames.begin(), renames.end());
  all.resize(std::min(all.size(), Show::categories_max));
  show.former_names = std::move(all);
}

void fold(Show::State& show, const Show::Announced& event) {
  start_follow_up(show, event.message.at);
  if (!show.messages) show.messages.emplace();
  show.messages->emplace_back(event.message).at = show.follow_up_at.value();
}

void fold(Show::State& show, const Show::Edited& event) {
  if (event.renames) {
    rename_groups(show, *event.renames);
    note_former_names(show, *event.renames);
  }
  if (event.follows_up) {
    start_follow_up(show, event.at);
    if (Occasion before = show.details.occasion(); before != event.details.occasion())
      show.notice = Show::Notice{*show.follow_up_at, std::move(before)};
    if (event.missed)
      show.notice = Show::Notice{*show.follow_up_at, event.missed->before, event.missed->at};
  }
  if (event.former_start) show.former_start = event.former_start;
  show.details = event.details;
  show.categories = event.categories;
  show.changed_at = event.at;
}

void fold(Show::State& show, const Show::PlanPieceStored& event) {
  if (event.index == 0) show.upload = {event.digest, {}, {}};
  show.upload.pieces.push_back(show.version);
}

void fold(Show::State& show, const Show::PlanAdopted& event) {
  show.plan = std::exchange(show.upload, {});
  show.plan.groups = event.groups;
  show.plan.lineage = event.lineage;
  show.categories = event.categories;
  show.marks.reset();
}

void fold(Show::State& show, const Show::SeatsMarked& event) {
  show.marks.reset();
  if (!event.marks.empty()) show.marks = event.marks;
}

void fold(Show::State& show, const Show::PictureSet& event) {
  show.details.picture.reset();
  if (event.picture) show.details.picture = *event.picture;
}

void fold(Show::State& show, const Show::Followed& event) { show.origin = event.origin; }

void fold(Show::State& show, const Show::Moved& event) {
  if (event.follows_up) start_follow_up(show, event.at);
  show.stage = event.stage;
  show.changed_at = event.at;
  show.upload = {};
  if (event.stage == Stage::published) show.was_published = true;
  show.cancellation_finished = !show.was_published;  // a draft has no orders
}

void fold(Show::State& show, const Show::CancellationFinished&) {
  show.cancellation_finished = true;
}

// The categories keep their names, because the plan refers to them. Nobody but the seller sees
// them.
void fold(Show::State& show, const Show::TakenDown& event) {
  Show::Details& details = show.details;
  details.title = Show::removed_title;
  details.description = details.venue = details.organizer = "";
  details.address.reset();
  details.picture.reset();
  details.questions.reset();
  show.notice.reset();
  show.messages.reset();
  if (show.origin) show.origin->model = {};
  show.is_taken_down = true;
  if (show.was_published) start_follow_up(show, event.at);
}

}  // namespace
}  // namespace show_rules

ShowId aligned_show_id(const ShowId::Bytes& drawn) {
  ShowId::Bytes bytes = drawn;
  bytes[9] &= 0xF0U;
  bytes[10] = bytes[11] = 0;
  return ShowId{bytes};
}

TicketId ticket_at(const ShowId& show, std::uint64_t place) {
  static_assert(Show::places_max < first_extra_place &&
                first_extra_place + Show::extras_max * Show::extra_quota_max < 1U << 20U);
  const std::uint64_t number = place + 1;
  TicketId::Bytes bytes = show.bytes();
  bytes[9] |= static_cast<std::uint8_t>((number >> 16U) & 0x0FU);
  bytes[10] = static_cast<std::uint8_t>(number >> 8U);
  bytes[11] = static_cast<std::uint8_t>(number);
  return TicketId{bytes};
}

std::optional<std::uint64_t> place_of(const ShowId& show, const TicketId& ticket) {
  const auto& bytes = ticket.bytes();
  const std::uint64_t number = (bytes[9] & 0x0FU) << 16U | unsigned{bytes[10]} << 8U | bytes[11];
  if (number == 0 || show_of(ticket) != show) return std::nullopt;
  return number - 1;
}

ShowId show_of(const TicketId& ticket) { return aligned_show_id(ticket.bytes()); }

std::uint64_t Show::StoredPlan::seats() const {
  std::uint64_t sum = 0;
  for (const SeatGroup& group : groups) sum += group.seats;
  return sum;
}

std::string Show::StoredPlan::category_for(const std::string& name_in_plan) const {
  for (const SeatGroup& group : groups)
    if (group.name_in_plan.as_optional() == name_in_plan) return group.category;
  return name_in_plan;
}

const SeatMarks& Show::State::seat_marks() const {
  static const SeatMarks none;
  return marks ? *marks : none;
}

std::optional<std::size_t> Show::State::category_once_named(const std::string& name) const {
  const CategoryIndex index{categories};
  const auto found = index.find(name);
  if (found || !former_names) return found;
  const std::string wanted = folded(name);
  for (const Rename& each : *former_names)
    if (folded(each.from) == wanted) return index.find(each.to);
  return std::nullopt;
}

bool Show::State::has_hidden_categories() const {
  return std::ranges::any_of(categories,
                             [](const Category& each) { return each.is_hidden.has_value(); });
}

std::size_t Show::State::messages_left(TimeMs now) const {
  constexpr DurationMs day_ms = 86'400'000;
  if (!messages) return ShowMessage::per_day_max;
  const auto recent = static_cast<std::size_t>(std::ranges::count_if(
      *messages, [now](const ShowMessage& each) { return now - each.at < day_ms; }));
  return std::min(ShowMessage::per_show_max - messages->size(),
                  ShowMessage::per_day_max - std::min(recent, ShowMessage::per_day_max));
}

Pricing Show::Details::pricing() const {
  return {tax.as_optional(), fee.value_or(BookingFee{}), grid.value_or(PriceGrid{})};
}

Pricing Show::Details::pricing(const std::optional<ExtraTerms>& extra) const {
  Pricing own = pricing();
  if (!extra) return own;
  own.fee = {};
  if (extra->is_donation) own.tax.reset();
  if (own.tax) own.tax->rate = extra->tax_rate.value_or(own.tax->rate);
  return own;
}

bool Show::State::takes_plan_of(const Model& model) const {
  return origin && stage == Stage::draft && plan.digest == origin->model.plan.digest &&
         plan.digest != model.plan.digest;
}

bool Show::State::lags_behind(const StoredPlan& common, TimeMs now) const {
  return is_listed() && now < trade_ends_at() && common.lineage && plan.digest != common.digest &&
         plan.root() == common.root();
}

std::uint64_t Show::State::places() const {
  const auto end = show_rules::first_of_extras(*this);
  if (end == standing.begin()) return plan.places();
  return std::max(plan.places(), std::prev(end)->first + std::prev(end)->count);
}

std::uint64_t Show::State::end_of_places() const {
  return std::max(plan.places(),
                  standing.empty() ? 0 : standing.back().first + standing.back().count);
}

std::optional<std::size_t> Show::CategoryIndex::find(std::string_view name) const {
  const std::vector<Category>& categories = *categories_;
  for (std::size_t i = 0; i < categories.size(); ++i)
    if (categories[i].name == name) return i;
  const std::string wanted = folded(name);
  for (std::size_t i = 0; i < categories.size(); ++i) {
    if (i == folded_.size()) folded_.push_back(folded(categories[i].name));
    if (folded_[i] == wanted) return i;
  }
  return std::nullopt;
}

Phrase Show::CategoryNames::add(const std::string& name) {
  std::string key = folded(name);
  if (std::ranges::contains(folded_, key)) return phrase("Category \"{0}\" appears twice", name);
  folded_.push_back(std::move(key));
  return {};
}

std::vector<Show::Quota> Show::State::quotas() const {
  const CategoryIndex index{categories};
  std::vector<std::uint64_t> seats(categories.size());
  for (const SeatGroup& group : plan.groups)
    if (const auto found = index.find(group.category)) seats[*found] = group.seats;
  std::vector<Quota> all;
  all.reserve(categories.size());
  for (const Category& category : categories) {
    const auto shared = category.shares.empty() ? std::nullopt : index.find(category.shares);
    const std::size_t owner = shared.value_or(all.size());
    all.push_back({owner, categories[owner].capacity.value_or(seats[owner])});
  }
  return all;
}

TimeMs Show::State::sale_closes_at() const {
  return details.sale_closes_at.value_or(details.starts_at);
}

TimeMs Show::State::trade_ends_at() const { return std::max(details.starts_at, sale_closes_at()); }

std::optional<TimeMs> Show::State::returns_close_at() const {
  if (!details.returns) return std::nullopt;
  return details.starts_at - details.returns->closes_before_ms;
}

std::string Show::Details::searchable_text() const {
  return title + ' ' + venue + ' ' + address.value_or("") + ' ' + description;
}

bool Show::Details::lasts_days() const {
  constexpr DurationMs night_ms_max = 12 * 3'600'000;
  return ends_at && *ends_at - starts_at > night_ms_max;
}

Show::Details Show::Details::moved_to(TimeMs start) const {
  Details moved = *this;
  moved.starts_at = start;
  if (doors_at) *moved.doors_at += start - starts_at;
  if (ends_at) *moved.ends_at += start - starts_at;
  if (sale_closes_at) *moved.sale_closes_at += start - starts_at;
  return moved;
}

Occasion Show::Details::occasion() const {
  return {title,
          venue,
          address.value_or(""),
          time_zone,
          starts_at,
          doors_at.as_optional(),
          ends_at.as_optional()};
}

Show::Status Show::State::status(TimeMs now) const {
  if (stage == Stage::draft) return Status::draft;
  if (stage == Stage::cancelled) return Status::cancelled;
  if (now >= sale_closes_at()) return Status::ended;
  if (stage == Stage::stopped) return Status::stopped;
  return details.sale_opens_at > now ? Status::scheduled : Status::on_sale;
}

Show::Decision Show::decide(const State* state, const Command& command, TimeMs now) {
  auto events = show_rules::outcome_of(state, command, now);
  if (!events) return reject(events.error().why);
  Accepted<Event, Effect> accepted{*std::move(events), {}};
  if (!state) return accepted;
  const bool is_public = state->was_published || std::holds_alternative<MoveTo>(command) ||
                         std::holds_alternative<Follow>(command);
  const bool resumes = std::holds_alternative<Remind>(command) && !reminders(*state).empty();
  if (resumes || (is_public && !accepted.events.empty())) accepted.effects.emplace_back(Changed{});
  return accepted;
}

Show::State Show::evolve(const State* state, const Event& event) {
  State show = state ? *state : State{};
  ++show.version;
  std::visit([&](const auto& each) { show_rules::fold(show, each); }, event);
  if (show.was_published) show_rules::extend_standing(show);
  return show;
}

std::vector<Reminder> Show::reminders(const State& state) {
  std::vector<Reminder> wanted;
  if (show_rules::is_cancelling(state))
    wanted.push_back({ReminderName::show_work, state.changed_at});
  if (state.follow_up_at) wanted.push_back({ReminderName::follow_up, *state.follow_up_at});
  return wanted;
}

Phrase Show::objection(const State* state, const Command& command) {
  // The time matters to one rule only, which is the cause if no other is.
  for (const TimeMs now : {TimeMs{0}, state ? state->sale_closes_at() : 0})
    if (const auto outcome = show_rules::outcome_of(state, command, now); !outcome)
      return outcome.error().message;
  return {};
}

bool concerns_tickets(const Show::Details& before, const Show::Details& after) {
  return before.occasion() != after.occasion() || before.sale_closes_at != after.sale_closes_at ||
         before.resale_cap_percent != after.resale_cap_percent;
}

std::string_view name_of(Show::Status status) {
  switch (status) {
    case Show::Status::draft:
      return "draft";
    case Show::Status::scheduled:
      return "scheduled";
    case Show::Status::on_sale:
      return "on_sale";
    case Show::Status::stopped:
      return "stopped";
    case Show::Status::ended:
      return "ended";
    case Show::Status::cancelled:
      break;
  }
  return "cancelled";
}

}  // namespace usher
