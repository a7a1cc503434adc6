#include "actors/market/shows/allocation/inventory.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "actors/market/shows/allocation/order_terms.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/tickets/buyer_limit.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

Phrase tickets_text(std::uint64_t count) {
  return count == 1 ? phrase("1 ticket") : phrase("{0} tickets", count);
}

std::unexpected<Refusal> too_few_left(const std::string& category, std::uint64_t left) {
  if (left == 0) return rejected_as(Rejection::sold_out, phrase("{0} is sold out", category));
  return rejected_as(Rejection::sold_out,
                     phrase("{0} has only {1} left", category, tickets_text(left)));
}

// Other refusals, such as sold_out, are no mistake in the request.
Answered<void> in_field(const char* field, Answered<void> taken) {
  if (taken || !is(taken.error(), Rejection::invalid_order)) return taken;
  return at_field(std::move(taken.error()), field);
}

Answered<void> check_order_size(std::uint64_t count) {
  if (count > 0 && count <= Order::tickets_max) return {};
  return rejected_as(Rejection::invalid_order,
                     phrase("An order must have 1 to {0} tickets", Order::tickets_max));
}

// With the picker's index. A label may not fit into its string, and a seat may be a block alone.
std::size_t bytes_of_plan(const SeatPlan& plan) {
  constexpr std::size_t block_bytes = 200, inline_label_max = 15;
  const auto label_bytes = [](const std::string& label) {
    return label.size() > inline_label_max ? label.size() + 16 : 0;
  };
  std::size_t bytes = plan.seats.capacity() * (sizeof(SeatPlan::Seat) + 3 * sizeof(SeatIndex));
  std::uint32_t category = 0;
  for (const SeatPlan::Seat& seat : plan.seats) {
    const bool is_new_category = std::exchange(category, seat.category) != seat.category;
    bytes += label_bytes(seat.label) + (!seat.joins_previous || is_new_category ? block_bytes : 0);
  }
  for (const SeatPlan::Row& row : plan.rows) bytes += sizeof row + label_bytes(row.label);
  for (const std::string& section : plan.sections)
    bytes += sizeof(std::string) + label_bytes(section);
  return bytes;
}

}  // namespace

Inventory::Inventory(ShowId id, Show::State show, SeatPlan plan)
    : id_(id), plan_(std::move(plan)), picker_(plan_), plan_bytes_(bytes_of_plan(plan_)) {
  const std::uint64_t places = show.plan.places();
  free_seats_.assign((places + 7) / 8, '\0');
  for (std::uint64_t place = 0; place < places; ++place)
    if (is_seat(place) || plan_.seats.empty())
      free_seats_[place / 8] |= static_cast<char>(1U << (place % 8));
  is_accessible_.resize(seats_by_place_.size());
  update(std::move(show));
}

void Inventory::update(Show::State show) {
  const Show::State before = std::exchange(show_, std::move(show));
  index_ = Show::CategoryIndex{show_.categories};
  const auto quotas = show_.quotas();
  categories_.resize(quotas.size());
  for (std::size_t i = 0; i < quotas.size(); ++i) {
    categories_[i].quota = quotas[i].owner;
    categories_[i].capacity = quotas[i].owner == i ? quotas[i].capacity : 0;
  }
  const bool is_draft = show_.stage == Show::Stage::draft;
  ticket_places_ = is_draft ? seats_by_place_.size() : show_.places();
  place_count_ = is_draft ? ticket_places_ : show_.end_of_places();
  if (before.marks == show_.marks) return;
  for (const SeatMarks* marks : {&before.seat_marks(), &show_.seat_marks()})
    for (const MarkedSeats& range : *marks)
      for (std::uint64_t seat = range.first; seat < range.first + range.count; ++seat)
        apply_mark(seat);
}

// A free seat is taken out under its old mark, and put back under the new one.
void Inventory::apply_mark(std::uint64_t seat) {
  if (!is_seat(seat)) return;
  const SeatMark mark = mark_at(show_.seat_marks(), seat);
  if (places_.get(seat).use == Use::free)
    occupy({seat, quota_at(seat)}, Use::withheld, {show_.seller, {}, 0});
  is_accessible_[seat] = mark.is_accessible();
  if (places_.get(seat).use == Use::withheld && !mark.is_off_sale()) vacate(seat);
}

const Show::StandingRange* Inventory::standing_at(std::uint64_t place) const {
  const auto range = std::ranges::partition_point(
      show_.standing, [place](const auto& each) { return each.first + each.count <= place; });
  return range != show_.standing.end() && range->first <= place ? &*range : nullptr;
}

std::size_t Inventory::quota_at(std::uint64_t place) const {
  if (is_seat(place)) return plan_.seats[seat_at(place)].category;
  const Show::StandingRange* range = standing_at(place);
  INVARIANT(range != nullptr);
  return range->category;
}

void Inventory::mark_seat(std::uint64_t seat, bool is_free) {
  const SeatIndex index = seat_at(seat);
  if (is_accessible_[seat]) {
    std::uint64_t& count = categories_[quota_at(seat)].accessible;
    count = is_free ? count + 1 : count - 1;
  } else {
    is_free ? picker_.release(index) : picker_.take(index);
  }
  const unsigned bit = 1U << (seat % 8);
  const unsigned byte = static_cast<unsigned char>(free_seats_[seat / 8]);
  free_seats_[seat / 8] = static_cast<char>(is_free ? byte | bit : byte & ~bit);
}

void Inventory::occupy(const Pick& pick, Use use, const Taker& taker) {
  Place& place = places_.edit(pick.place);
  INVARIANT(place.use == Use::free);
  place.use = use;
  place.category = static_cast<std::uint16_t>(pick.category);
  place.order = taker.order;
  ++categories_[quota_at(pick.place)].taken;
  if (is_seat(pick.place)) mark_seat(pick.place, false);
  if (use == Use::blocked || use == Use::withheld) return;
  if (pick.place < first_extra_place) place.buyer = count_ticket(taker, use == Use::sold);
  ++(use == Use::held ? categories_[pick.category].held : categories_[pick.category].sold);
}

Inventory::Buyers::value_type* Inventory::count_ticket(const Taker& taker, bool is_paid) {
  auto* buyer = &*buyers_.try_emplace(taker.buyer.text).first;
  ++buyer->second.tickets;
  if (is_paid) return buyer;
  ++buyer->second.unpaid;
  LiveOrder& order = live_orders_[taker.order];
  order.deadline = taker.deadline;
  order.buyer = buyer;
  if (order.tickets++ == 0) ++buyer->second.live_orders;
  return buyer;
}

void Inventory::end_unpaid(Buyers::value_type& buyer, const OrderId& order) {
  --buyer.second.unpaid;
  LiveOrder& live = live_orders_.at(order);
  if (live.is_deferred) --deferred_places_;
  if (--live.tickets > 0) return;
  live_orders_.erase(order);
  --buyer.second.live_orders;
}

void Inventory::note_deferred(const OrderId& order) {
  const auto live = live_orders_.find(order);
  if (live != live_orders_.end() && !std::exchange(live->second.is_deferred, true))
    deferred_places_ += live->second.tickets;
}

void Inventory::uncount_ticket(Buyers::value_type& buyer) {
  if (--buyer.second.tickets == 0) buyers_.erase(buyers_.find(buyer.first));
}

void Inventory::vacate(std::uint64_t index) {
  Place& place = places_.edit(index);
  const Use use = std::exchange(place.use, Use::free);
  if (use == Use::free) return;
  Category& quota = categories_[quota_at(index)];
  --quota.taken;
  if (is_seat(index))
    mark_seat(index, true);
  else if (index < quota.fresh && !std::exchange(place.is_spare, true))
    quota.spare.push_back(static_cast<std::uint32_t>(index));
  if (use == Use::blocked || use == Use::withheld) return;
  --(use == Use::held ? categories_[place.category].held : categories_[place.category].sold);
  auto* buyer = std::exchange(place.buyer, nullptr);
  if (!buyer) return;
  if (use == Use::held) end_unpaid(*buyer, place.order);
  uncount_ticket(*buyer);
}

void Inventory::observe_resales(std::uint64_t place, const Ticket::State* ticket,
                                const UserId* resale_buyer) {
  std::vector<ResaleOrder> before, after;
  if (auto known = resales_.extract(place)) before = std::move(known.mapped());
  const Ticket::Hold* sale = ticket ? ticket->sale() : nullptr;
  if (sale && !sale->voided && !ticket->resales.empty() &&
      ticket->resales.back().to == sale->order) {
    for (const ResaleOrder& order : before)
      if (order.id == sale->order) resale_buyer = &order.buyer;
    after.push_back({sale->order, resale_buyer ? *resale_buyer : *sale->holder, std::nullopt});
  }
  if (ticket && ticket->is_being_resold())
    after.push_back({ticket->hold->order, *ticket->hold->holder, ticket->hold->deadline});
  for (const ResaleOrder& order : before) {
    auto& buyer = *buyers_.find(order.buyer.text);
    if (order.deadline) end_unpaid(buyer, order.id);
    uncount_ticket(buyer);
  }
  for (const ResaleOrder& order : after)
    count_ticket({order.buyer, order.id, order.deadline.value_or(0)}, !order.deadline);
  if (!after.empty()) resales_.emplace(place, std::move(after));
}

void Inventory::observe(std::uint64_t place, const Ticket::State* ticket,
                        const UserId* resale_buyer) {
  if (place >= place_count_) return;
  if (!exists(place)) {  // a cancellation or a takedown must still reach a removed seat's ticket
    places_.edit(place).has_ticket = ticket != nullptr;
    return;
  }
  observe_resales(place, ticket, resale_buyer);
  Place& known = places_.edit(place);
  const Ticket::Hold* sale = ticket ? ticket->sale() : nullptr;
  if (known.use == Use::held && sale && sale->order == known.order && !sale->voided) {
    known.use = Use::sold;  // the usual case, which need not touch the picker
    --categories_[known.category].held;
    ++categories_[known.category].sold;
    if (known.buyer) end_unpaid(*known.buyer, known.order);
    return;
  }
  vacate(place);
  known.has_ticket = ticket != nullptr;
  if (!ticket || (ticket->is_unsold() && ticket->listing.show == id_)) {
    if (mark_at(show_.seat_marks(), place).is_off_sale()) apply_mark(place);
    return;
  }
  const Pick pick{place, ticket->seat.category};
  if (ticket->hold && !sale)
    return occupy(pick, Use::held, {ticket->buyer, ticket->hold->order, ticket->hold->deadline});
  occupy(pick, sale && !sale->voided ? Use::sold : Use::blocked, {ticket->buyer, {}, 0});
}

Answered<void> Inventory::check_changeable(const std::vector<std::uint64_t>& places) const {
  for (const std::uint64_t place : places) {
    if (!is_seat(place)) continue;
    if (const Use use = places_.get(place).use; use == Use::free || use == Use::withheld) continue;
    return rejected_as(Rejection::ticket_reserved,
                       phrase("An order for {0} has this seat, so it must keep its name and its "
                              "category: {1}",
                              time_phrase(show_.details.starts_at, show_.details.time_zone),
                              seat_phrase(describe({place, quota_at(place)}))));
  }
  return {};
}

Answered<void> Inventory::check_on_sale(TimeMs now) const {
  const Show::Details& details = show_.details;
  switch (show_.status(now)) {
    case Show::Status::on_sale:
      return {};
    case Show::Status::draft:
      return rejected_as(Rejection::not_found);
    case Show::Status::scheduled:
      return rejected_as(
          Rejection::not_on_sale,
          phrase("The sale opens on {0}", time_phrase(*details.sale_opens_at, details.time_zone)));
    case Show::Status::stopped:
      return rejected_as(Rejection::not_on_sale, phrase("The seller has stopped the sale"));
    case Show::Status::cancelled:
      return rejected_as(Rejection::not_on_sale, phrase("The show is cancelled"));
    case Show::Status::ended:
      break;
  }
  return rejected_as(
      Rejection::not_on_sale,
      phrase("The sale ended on {0}", time_phrase(show_.sale_closes_at(), details.time_zone)));
}

Answered<void> Inventory::check_limit(const UserId& buyer, std::uint64_t more) const {
  if (auto within = check_order_size(more); !within) return within;
  const std::uint64_t limit = show_.details.limit_per_buyer;
  if (limit == 0) return {};
  const std::uint64_t has = counts_of(buyer.text).tickets;
  if (has + more <= limit) return {};
  const Phrase message =
      has > 0 ? phrase("This show allows {0} per buyer, and you have {1}", tickets_text(limit), has)
              : phrase("This show allows {0} per buyer", tickets_text(limit));
  return rejected_as(Rejection::buyer_limit, message);
}

Inventory::Buyer Inventory::counts_of(const std::string& buyer) const {
  const auto found = buyers_.find(buyer);
  return found == buyers_.end() ? Buyer{} : found->second;
}

// A guest counts as its visitor. Anybody can type an address, so that must decide nothing.
Answered<void> Inventory::check_buyer(const Allocator::Hold& hold, std::uint64_t count) const {
  const std::uint64_t replaced = hold.replaced_in(id_);
  if (auto within =
          hold.guest || replaced > 0 ? check_order_size(count) : check_limit(hold.buyer, count);
      !within)
    return within;
  const Buyer buyer = counts_of(hold.counted_as().text);
  std::uint64_t has = buyer.tickets;
  if (hold.ties)
    for (const std::string& other : ties_.others(*hold.ties, hold.counted_as().text))
      has += counts_of(other).tickets;
  if (const std::uint64_t limit = show_.details.limit_per_buyer;
      limit != 0 && count > replaced && has + count > limit + replaced)
    return rejected_as(Rejection::buyer_limit,
                       phrase("This show allows {0} per buyer", tickets_text(limit)));
  if (replaced > 0 && buyer.live_orders > 0 && show_.details.limit_per_buyer != 0 &&
      has > show_.details.limit_per_buyer)
    return rejected_as(Rejection::buyer_limit,
                       phrase("Complete or cancel your other exchange first"));
  if (hold.live_orders_max != 0 && buyer.live_orders >= hold.live_orders_max)
    return rejected_as(Rejection::too_many_reservations);
  if (hold.unpaid_places_max && buyer.unpaid + count > *hold.unpaid_places_max)
    return too_many_unpaid(*hold.unpaid_places_max, hold.guest ? 0 : buyer.unpaid);
  return {};
}

void Inventory::note_ties(const Allocator::Hold& hold) {
  if (!hold.ties || show_.details.limit_per_buyer == 0) return;
  ties_.add(*hold.ties, hold.counted_as().text);
  ties_.prune([this](const std::string& buyer) { return buyers_.contains(buyer); });
}

Answered<void> Inventory::check_resale(const Allocator::Hold& hold, const Ticket::State& ticket,
                                       TimeMs now) const {
  if (show_.stage == Show::Stage::cancelled || now >= show_.trade_ends_at())
    return rejected_as(Rejection::resale_closed);
  if (show_.stage == Show::Stage::stopped)
    return rejected_as(Rejection::not_on_sale, phrase("The seller has stopped the sale"));
  if (ticket.hold || hold.counter) return rejected_as(Rejection::ticket_reserved);
  if (hold.grant)
    return rejected_as(Rejection::invalid_code, phrase("A code does not apply to a resale"));
  if (hold.additions)
    return rejected_as(Rejection::invalid_order,
                       phrase("A resold ticket is ordered alone, and is paid at once"));
  const auto cap = ticket.resale_limit(ticket.resale->by_payout, show_.details.resale_cap_percent);
  if (cap && ticket.listing.price > *cap) return rejected_as(Rejection::ticket_withdrawn);
  return check_buyer(hold, 1);
}

Answered<std::size_t> Inventory::category_named(const std::string& name) const {
  const auto& all = show_.categories;
  const auto is_ticket = [](const Show::Category& each) { return !each.extra; };
  if (name.empty() && std::ranges::count_if(all, is_ticket) == 1)
    return static_cast<std::size_t>(std::ranges::find_if(all, is_ticket) - all.begin());
  if (name.empty())
    return rejected_as(Rejection::invalid_order, phrase("Each item must name a category"));
  if (const auto found = index_.find(name); found && is_ticket(all[*found])) return *found;
  return rejected_as(Rejection::invalid_order, phrase("The show has no category \"{0}\"", name));
}

Answered<std::vector<Inventory::Pick>> Inventory::claim(const Allocator::Hold& hold, TimeMs now) {
  if (!may_order_outside_sale(show_, hold, now))
    if (auto open = check_on_sale(now); !open) return std::unexpected(std::move(open.error()));
  const std::uint64_t count = hold.tickets();
  if (auto within = hold.counter ? check_order_size(count) : check_buyer(hold, count); !within)
    return std::unexpected(std::move(within.error()));

  if (auto allowed = check_additions(*this, hold); !allowed)
    return std::unexpected(std::move(allowed.error()));

  std::vector<Pick> picks;
  const Taker taker{hold.counted_as(), hold.order, deadline_for(show_, hold, now)};
  auto taken = in_field("items", take_items(hold, taker, picks));
  if (taken && hold.additions) {
    if (hold.additions->answers.has_some_for_tickets())
      std::ranges::stable_sort(picks, {}, &Pick::item);
    taken = in_field("extras", take_extras(hold.additions->extras, taker, picks));
  }
  if (taken) taken = check_access(*this, hold, picks, now);
  if (taken && hold.pay_later() && !hold.counter) note_deferred(hold.order);
  if (taken) return picks;
  for (const Pick& pick : picks) {
    vacate(pick.place);
    if (hold.counter) apply_mark(pick.place);
  }
  return std::unexpected(std::move(taken.error()));
}

bool Inventory::is_held_back(std::uint64_t place) const {
  return places_.get(place).use == Use::withheld &&
         mark_at(show_.seat_marks(), place).kind != SeatKind::unsold;
}

Answered<Inventory::Pick> Inventory::move_target(const TicketId& seat, std::size_t category) const {
  const auto place = place_of(id_, seat);
  if (!place || !is_seat(*place))
    return rejected_as(Rejection::seat_not_movable,
                       phrase("{0} is not a seat of this show", seat.hex()));
  const std::size_t quota = quota_at(*place);
  const Pick pick{*place, quota_of(category) == quota ? category : quota};
  if (places_.get(*place).use == Use::free || is_held_back(*place)) return pick;
  return rejected_as(Rejection::ticket_reserved,
                     phrase("Not free: {0}", seat_phrase(describe(pick))));
}

// Chosen seats come first and parties that may be split last, so that neither is in the way.
Answered<void> Inventory::take_items(const Allocator::Hold& hold, const Taker& taker,
                                     std::vector<Pick>& picks) {
  using PartyKey = std::pair<bool, std::size_t>;  // may be split, quota
  std::map<PartyKey, std::vector<Pick>> parties;  // without their places
  for (std::size_t index = 0; index < hold.items.size(); ++index) {
    const WantedItem& item = hold.items[index];
    if (item.ticket) {
      const auto place = hold.counter ? place_of(id_, *item.ticket) : std::nullopt;
      const bool releases = place && is_seat(*place) && is_held_back(*place);
      if (releases) vacate(*place);
      const auto pick = chosen(item);
      if (!pick && releases) apply_mark(*place);
      if (!pick) return std::unexpected(pick.error());
      occupy(picks.emplace_back(Pick{pick->place, pick->category, index}), Use::held, taker);
    } else if (item.quantity > 0) {
      const auto category = category_named(item.category);
      if (!category) return std::unexpected(category.error());
      auto& party = parties[{!item.together, categories_[*category].quota}];
      party.insert(party.end(), item.quantity, Pick{0, *category, index});
    }
  }
  for (const auto& [key, party] : parties) {
    const std::size_t quota = key.second;
    const std::string& name = show_.categories[party.front().category].name;
    if (free_in(quota) < party.size()) return too_few_left(name, free_in(quota));
    if (pickable_in(quota) < party.size())
      return rejected_as(Rejection::sold_out,
                         phrase("{0} has only {1} left besides wheelchair and companion places, "
                                "which you can choose on the map",
                                name, tickets_text(pickable_in(quota))));
    const auto found =
        hold.additions && !hold.additions->season_seats.empty()
            ? best_among(hold.additions->season_seats, quota, party.size(), !key.first)
            : best(quota, party.size(), !key.first);
    if (found.empty())
      return rejected_as(Rejection::no_seats_together,
                         phrase("{0} has no {1} free seats together", name, party.size()));
    for (std::size_t i = 0; i < found.size(); ++i)
      occupy(picks.emplace_back(Pick{found[i], party[i].category, party[i].item}), Use::held,
             taker);
  }
  return {};
}

Answered<void> Inventory::take_extras(const std::vector<WantedExtra>& extras, const Taker& taker,
                                      std::vector<Pick>& picks) {
  for (const WantedExtra& wanted : extras) {
    const auto found = index_.find(wanted.name);
    if (!found || !show_.categories[*found].extra)
      return rejected_as(Rejection::invalid_order,
                         phrase("The show has no extra \"{0}\"", wanted.name));
    const Show::Category& extra = show_.categories[*found];
    if (auto fits = check_extra(extra, wanted); !fits) return fits;
    if (const std::uint64_t left = free_in(*found); left < wanted.quantity)
      return rejected_as(Rejection::sold_out,
                         left == 0 ? phrase("{0} is sold out", extra.name)
                                   : phrase("{0} has only {1} left", extra.name, left));
    for (const std::uint32_t place : best(*found, wanted.quantity, false))
      occupy(picks.emplace_back(Pick{place, *found, 0, wanted.amount}), Use::held, taker);
  }
  return {};
}

Answered<Inventory::Pick> Inventory::chosen(const WantedItem& item) const {
  const auto index = place_of(id_, *item.ticket);
  if (!index || *index >= ticket_places_ || !exists(*index))
    return rejected_as(Rejection::not_found);
  const std::size_t quota = quota_at(*index);
  Pick pick{*index, quota};
  if (!item.category.empty()) {
    const auto category = category_named(item.category);
    if (!category) return std::unexpected(category.error());
    if (categories_[*category].quota != quota)
      return rejected_as(Rejection::invalid_order, phrase("Not sold as {0}: {1}", item.category,
                                                          seat_phrase(describe(pick))));
    pick.category = *category;
  }
  if (places_.get(*index).use == Use::withheld)
    return rejected_as(Rejection::ticket_reserved,
                       phrase("Not for sale: {0}", seat_phrase(describe(pick))));
  if (places_.get(*index).use != Use::free)
    return rejected_as(Rejection::ticket_reserved,
                       phrase("Already taken: {0}", seat_phrase(describe(pick))));
  if (free_in(quota) == 0) return too_few_left(show_.categories[pick.category].name, 0);
  return pick;
}

std::vector<std::uint32_t> Inventory::best(std::size_t quota, std::size_t count, bool together) {
  std::vector<std::uint32_t> found;
  if (!show_.categories[quota].capacity) {
    found = together ? picker_.take_together(quota, count) : picker_.take_any(quota, count);
    for (std::uint32_t& seat : found) seat = plan_.place_of(seat);
    return found;
  }
  Category& owner = categories_[quota];
  for (; found.size() < count && !owner.spare.empty(); owner.spare.pop_back()) {
    Place& place = places_.edit(owner.spare.back());
    place.is_spare = false;
    if (place.use == Use::free) found.push_back(owner.spare.back());
  }
  for (const Show::StandingRange& range : show_.standing) {
    if (found.size() == count) break;
    if (range.category != quota) continue;
    owner.fresh = std::max(owner.fresh, range.first);
    for (; found.size() < count && owner.fresh < range.first + range.count; ++owner.fresh)
      if (places_.get(owner.fresh).use == Use::free)
        found.push_back(static_cast<std::uint32_t>(owner.fresh));
  }
  INVARIANT(found.size() == count);  // a quota has at least as many places as its capacity
  return found;
}

std::vector<std::uint32_t> Inventory::best_among(const std::string& allowed, std::size_t quota,
                                                 std::size_t count, bool together) {
  std::vector<SeatIndex> excluded;
  for (std::uint64_t place = 0; place < seats_by_place_.size(); ++place)
    if (is_seat(place) && !is_accessible_[place] && has_seat(free_seats_, place) &&
        !has_seat(allowed, place))
      picker_.take(excluded.emplace_back(seat_at(place)));
  auto found = best(quota, count, together);
  for (const SeatIndex seat : excluded) picker_.release(seat);
  return found;
}

std::uint64_t Inventory::free_in(std::size_t category) const {
  if (show_.stage == Show::Stage::cancelled) return 0;
  const Category& quota = categories_[categories_[category].quota];
  return quota.capacity - std::min(quota.capacity, quota.taken);
}

std::uint64_t Inventory::pickable_in(std::size_t category) const {
  const std::uint64_t free = free_in(category);
  return free - std::min(free, categories_[quota_of(category)].accessible);
}

std::optional<TimeMs> Inventory::held_until(const OrderId& order) const {
  const auto found = live_orders_.find(order);
  return found == live_orders_.end() ? std::nullopt : std::optional{found->second.deadline};
}

bool Inventory::is_sold_out() const {
  const auto is_hidden = [](const Show::Category& each) { return each.is_hidden || each.extra; };
  const bool counts_hidden = std::ranges::all_of(show_.categories, is_hidden);
  for (std::size_t i = 0; i < categories_.size(); ++i) {
    const Category& quota = categories_[quota_of(i)];
    if (show_.categories[i].extra) continue;
    if (quota.taken < quota.capacity && (counts_hidden || !is_hidden(show_.categories[i])))
      return false;
  }
  return true;
}

std::vector<HeldOrder> Inventory::holds(const Allocator::ReadHolds& wanted) const {
  std::vector<OrderId> ids;
  for (const auto& entry : live_orders_)
    if (entry.first > wanted.after) ids.push_back(entry.first);
  const auto end =
      ids.begin() + static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(ids.size(), wanted.limit));
  std::partial_sort(ids.begin(), end, ids.end());
  std::vector<HeldOrder> found;
  for (auto id = ids.begin(); id != end; ++id) {
    const LiveOrder& order = live_orders_.at(*id);
    found.push_back({*id, UserId{order.buyer->first}, order.tickets, order.deadline});
  }
  return found;
}

std::vector<std::uint64_t> Inventory::places_being_resold() const {
  std::vector<std::uint64_t> found;
  for (const auto& [place, orders] : resales_)
    if (orders.back().deadline) found.push_back(place);
  return found;
}

std::size_t Inventory::bytes() const {
  constexpr std::size_t entry_bytes = 128, category_bytes = 512;
  return sizeof(Inventory) + plan_bytes_ + places_.bytes() + show_.details.description.size() +
         categories_.size() * category_bytes +
         (buyers_.size() + ties_.size() + live_orders_.size() + 2 * resales_.size()) * entry_bytes;
}

OrderedSeat Inventory::describe(const Pick& pick) const {
  const Show::Category& category = show_.categories[pick.category];
  OrderedSeat seat{ticket_at(id_, pick.place), category.price, category.name};
  seat.capacity = categories_[quota_at(pick.place)].capacity;
  const SeatIndex index = seat_at(pick.place);
  if (index == no_seat) return seat;
  seat.section = plan_.section_of(index);
  seat.row = plan_.row_of(index).label;
  seat.number = plan_.seats[index].label;
  return seat;
}

Availability Inventory::availability(bool with_seats) const {
  Availability counts;
  for (std::size_t i = 0; i < categories_.size(); ++i) {
    const Category& category = categories_[i];
    counts.categories.push_back({free_in(i), category.held, category.sold});
    if (pickable_in(i) < free_in(i))
      counts.categories.back().accessible = free_in(i) - pickable_in(i);
    if (show_.categories[i].extra) continue;
    if (category.quota == i) counts.total.free += free_in(i);
    counts.total.held += category.held;
    counts.total.sold += category.sold;
  }
  if (!with_seats) return counts;
  counts.free_seats = free_seats_;
  std::vector<std::uint64_t> taken;
  for (const MarkedSeats& range : show_.seat_marks())
    for (std::uint64_t seat = range.first; range.mark.is_held && seat < range.first + range.count;
         ++seat)
      if (const Use use = places_.get(seat).use; use == Use::held || use == Use::sold)
        taken.push_back(seat);
  if (!taken.empty()) counts.held_but_taken = std::move(taken);
  return counts;
}

}  // namespace usher
