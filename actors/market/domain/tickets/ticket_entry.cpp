// Codes, admission, transfer, resale, refunds and withdrawal (T3 to T6).
#include "actors/market/domain/tickets/ticket_entry.hpp"

#include <algorithm>
#include <limits>

#include "actors/market/domain/permission.hpp"

namespace usher {
namespace ticket_rules {
namespace {

Ticket::Decision unchanged() { return Accepted<Ticket::Event, Ticket::Effect>{}; }

void forget_resale(Ticket::State& ticket) {
  ticket.resale.reset();
  if (ticket.listing.show) ticket.is_suspended.reset();
}

bool is_being_refunded(const Ticket::State& ticket) {
  return ticket.restriction.as_optional() == Ticket::Restriction::refund;
}

std::optional<Rejection> why_not_passed_on(const Ticket::State& ticket,
                                           const Ticket::Claimant& by) {
  if (!ticket.belongs_to(by)) return Rejection::not_owner;
  if (!ticket.valid_code()) return Rejection::ticket_void;
  if (ticket.admission) return Rejection::ticket_used;
  if (ticket.is_being_resold()) return Rejection::resale_in_progress;
  if (is_being_refunded(ticket)) return Rejection::refund_in_progress;
  return std::nullopt;
}

// A return may overtake its order's Sell. The return of an earlier holder changes nothing.
Ticket::Decision take_back(const Ticket::State& ticket, const OrderId& order, TimeMs at,
                           bool relists, bool may_be_void = false) {
  Steps steps{ticket};
  if (ticket.hold && ticket.hold->order == order && !ticket.hold->sold) {
    if (relists && !ticket.resale) return steps.relist(order, at).finish();
    steps.sell(order, at);
  }
  const Ticket::Hold* sale = steps.ticket().sale();
  if (!sale || sale->order != order || (sale->voided && !may_be_void)) return unchanged();
  // The next buyer may have been charged already, so that purchase goes on.
  if (steps.ticket().is_being_resold())
    return steps.amend(Ticket::Voided{order, at, relists}).finish();
  steps.end_open_resale();
  if (relists && !ticket.admission) return steps.relist(order, at).finish();
  return steps.amend(Ticket::Voided{order, at, false}).finish();
}

// A page of history may start anywhere, so a change must tolerate a missing hold or resale.
struct ApplyChange {
  Ticket::State& ticket;

  [[nodiscard]] Ticket::Hold& sale() const {
    if (ticket.resale) return ticket.resale->sale;
    if (!ticket.hold) ticket.hold = Ticket::Hold{};
    return *ticket.hold;
  }
  void operator()(const Ticket::Voided& e) const {
    ticket.gift.reset();
    sale().voided = true;
    if (ticket.resale) ticket.resale->relists = e.relists;
  }
  void operator()(const Ticket::Admitted& e) const {
    if (!e.further_day || !ticket.admission) return void(ticket.admission = e.scan);
    auto all = ticket.earlier_admissions.value_or(std::vector<Ticket::Scan>{});
    all.insert(all.end(), {*ticket.admission, e.scan});
    std::ranges::stable_sort(all, {}, &Ticket::Scan::at);  // a scan may have waited offline
    ticket.admission = all.back();
    all.pop_back();
    if (all.size() > Ticket::earlier_admissions_max) all.erase(all.begin());
    ticket.earlier_admissions = std::move(all);
  }
  void operator()(const Ticket::AdmissionUndone&) const {
    ticket.admission.reset();
    if (!ticket.earlier_admissions) return;
    ticket.admission = ticket.earlier_admissions->back();
    ticket.earlier_admissions->pop_back();
    if (ticket.earlier_admissions->empty()) ticket.earlier_admissions.reset();
  }
  void operator()(const Ticket::Reissued& e) const {
    ticket.gift.reset();
    Ticket::Hold& held = sale();
    held.holder = e.to;
    held.code = e.code;
    ++held.reissues;
    if (e.from != e.to) held.transferred = true;
  }
  void operator()(const Ticket::ResaleOffered& e) const {
    ticket.gift.reset();
    if (!ticket.face_value) ticket.face_value = ticket.listing.price;
    if (!ticket.resale) ticket.resale = Ticket::Resale{sale(), ticket.listing.price};
    ticket.resale->sale.holder = e.reseller;
    ticket.resale->by_payout = e.by_payout;
    ticket.resale->until = e.until;
    ticket.resale->fee = e.fee;
    ticket.hold.reset();
  }
  void operator()(const Ticket::ResaleEnded&) const {
    if (!ticket.resale) return;
    ticket.hold = ticket.resale->sale;
    ticket.listing.price = ticket.resale->paid;
    forget_resale(ticket);
  }
  void operator()(const Ticket::ResaleCapped& e) const { ticket.resale_cap = e.cap; }
  void operator()(const Ticket::Withdrawn&) const { ticket.withdrawn = true; }
  void operator()(const Ticket::CalledOff&) const { ticket.withdrawn = ticket.called_off = true; }
  void operator()(const Ticket::TakenDown&) const {
    ticket.withdrawn = ticket.taken_down = true;
    ticket.listing.title = Ticket::removed_title;
  }
  void operator()(const Ticket::Retitled&) const {}  // the event's listing has the title
  void operator()(const Ticket::Suspended& e) const {
    ticket.is_suspended.reset();
    if (e.is_suspended) ticket.is_suspended = true;
  }
  void operator()(const Ticket::ResaleDeadlineMoved& e) const {
    if (ticket.resale) ticket.resale->until = e.until;
  }
  void operator()(const Ticket::ResaleClosing&) const {
    if (ticket.resale) ticket.resale->is_closing = true;
  }
  void operator()(const Ticket::ShowTakenDown&) const {
    (*this)(Ticket::TakenDown{});
    ticket.is_show_taken_down = true;
  }
  void operator()(const Ticket::Restricted& e) const { ticket.restriction = e.restriction; }
  void operator()(const Ticket::ResaleUndone& e) const {
    ticket.gift.reset();
    if (!ticket.resales.empty()) ticket.resales.pop_back();
    ticket.hold = Ticket::Hold{e.order, 0, /*sold=*/true, e.holder, e.code, 0, e.is_transferred};
    ticket.restriction = e.restriction;
  }
  void operator()(const Ticket::Reinstated& e) const {
    sale().voided = false;
    ticket.undone_return_at = e.returned_at;
  }
  void operator()(const Ticket::GiftOffered& e) const {
    sale().holder = e.holder;
    ticket.gift = e.gift;
  }
  void operator()(const Ticket::Assigned& e) const {
    sale().holder = e.holder;
    sale().transferred = false;
  }
};

bool is_above_cap(const Ticket::State& ticket) {
  return ticket.resale_cap && ticket.listing.price > *ticket.resale_cap;
}

}  // namespace

void apply_change(Ticket::State& ticket, const Ticket::Change& change) {
  std::visit(ApplyChange{ticket}, change);
}

void complete_resale(Ticket::State& ticket, const Ticket::Sold& sold) {
  const Ticket::Resale& resale = *ticket.resale;
  const TimeMs at =
      ticket.resales.empty() ? sold.at : std::max(sold.at, ticket.resales.back().at + 1);
  ticket.resales.push_back({resale.sale.order, sold.order, resale.paid, sold.listing.price,
                            resale.by_payout, at, resale.fee});
  ticket.restriction.reset();
  forget_resale(ticket);
}

Steps& Steps::record(Ticket::Event event) {
  ticket_ = Ticket::evolve(&ticket_, event);
  accepted_.events.push_back(std::move(event));
  return *this;
}

Steps& Steps::amend(Ticket::Change change, std::optional<Money> price) {
  apply_change(ticket_, change);
  if (price) ticket_.listing.price = *price;
  std::optional<OrderId> order;
  if (ticket_.hold) order = ticket_.hold->order;
  accepted_.events.emplace_back(Ticket::Amended{ticket_.listing, order, std::move(change)});
  return *this;
}

Steps& Steps::sell(const OrderId& order, TimeMs at) {
  const bool is_resale = ticket_.resale.has_value();
  record(Ticket::Sold{ticket_.listing, order, at});
  if (is_resale) accepted_.effects.push_back(ticket_.resales.back());
  return *this;
}

Steps& Steps::relist(OrderId order, TimeMs at) {
  Ticket::Listing listing = ticket_.listing;
  listing.price = ticket_.face_value.value_or(listing.price);
  return record(Ticket::Released{std::move(listing), order, at});
}

Steps& Steps::end_open_resale() {
  return ticket_.resale && !ticket_.hold ? amend(Ticket::ResaleEnded{}) : *this;
}

// Whatever would have ended the offer while it was reserved ends it now.
Ticket::Decision release_resale(const Ticket::State& ticket, const Ticket::Release& release) {
  Steps steps{ticket};
  steps.record(Ticket::Released{ticket.listing, release.order, release.ended_at});
  const Ticket::Resale& resale = *ticket.resale;
  if (resale.sale.voided || resale.is_closing || ticket.withdrawn || is_above_cap(ticket))
    steps.end_open_resale();
  if (resale.relists) steps.relist(resale.sale.order, release.ended_at);
  return steps.finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Relist& relist, TimeMs) {
  auto decided = take_back(ticket, relist.order, relist.returned_at, /*relists=*/true,
                           relist.was_void.has_value());
  for (Ticket::Event& event : decided->events)
    if (auto* released = std::get_if<Ticket::Released>(&event)) {
      released->is_move = relist.is_move;
      released->was_void = relist.was_void;
    }
  return decided;
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Void& refund, TimeMs) {
  if (ticket.undone_return_at.as_optional() == refund.returned_at) return unchanged();
  return take_back(ticket, refund.order, refund.returned_at, /*relists=*/false);
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::CheckIn& check_in, TimeMs) {
  if (!ticket.is_checked_by(check_in.staff)) return reject(Rejection::wrong_door);
  if (!ticket.valid_code()) return reject(Rejection::ticket_void);
  if (ticket.valid_code() != check_in.code) return reject(Rejection::code_replaced);
  const Ticket::EntryTimes* times = check_in.times ? ticket.find_own(*check_in.times) : nullptr;
  const auto day = times ? times->day : std::nullopt;
  if (ticket.admission_on(day) || ticket.was_admitted_by(check_in.scan.id)) return unchanged();
  if (ticket.is_being_resold()) return reject(Rejection::resale_in_progress);
  if (is_being_refunded(ticket)) return reject(Rejection::refund_in_progress);
  if (times && !times->allowed.contains(check_in.scan.at) && !check_in.is_late)
    return reject(Rejection::outside_entry_time);
  Ticket::Admitted admitted{check_in.code, check_in.scan};
  if (ticket.admission) admitted.further_day = day;
  return Steps{ticket}.end_open_resale().amend(std::move(admitted)).finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::UndoCheckIn& undo, TimeMs) {
  if (!ticket.is_checked_by(undo.staff)) return reject(Rejection::wrong_door);
  if (!ticket.admission || (undo.scan && *undo.scan != ticket.admission->id)) return unchanged();
  Ticket::AdmissionUndone undone{ticket.admission->id};
  if (ticket.earlier_admissions) undone.leaves_another = true;
  return Steps{ticket}.amend(undone).finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Reissue& reissue, TimeMs now) {
  const Ticket::Hold* sale = ticket.sale();
  if (sale && sale->code == reissue.code) return unchanged();  // a retry
  if (!sale) return reject(Rejection::not_owner);
  if (const auto why = why_not_passed_on(ticket, reissue.by)) return reject(*why);
  if (sale->reissues >= Ticket::reissues_max) return reject(Rejection::too_many_reissues);
  Steps steps{ticket};
  if (reissue.to != reissue.by.user) steps.end_open_resale();
  steps.amend(Ticket::Reissued{reissue.by.user, reissue.to, sale->code_id(), reissue.code, now,
                               reissue.is_move});
  return steps.finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::OfferResale& offer, TimeMs now) {
  if (const auto why = why_not_passed_on(ticket, offer.by)) return reject(*why);
  if (ticket.withdrawn || (ticket.is_suspended && !ticket.listing.show) ||
      (offer.until != 0 && now >= offer.until))
    return reject(Rejection::ticket_withdrawn);
  if (ticket.restriction) return reject(Rejection::payment_disputed);
  if (ticket.resales.size() >= Ticket::resales_max) return reject(Rejection::too_many_reissues);
  const auto limit = ticket.resale_limit(offer.by_payout, offer.cap_percent);
  if (limit && offer.price > *limit) return reject(Rejection::resale_price_too_high);
  Steps steps{ticket};
  return steps
      .amend(Ticket::ResaleOffered{offer.by.user, offer.by_payout, offer.until, offer.fee},
             offer.price)
      .finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::EndResale& end, TimeMs) {
  if (!ticket.belongs_to({end.by})) return reject(Rejection::not_owner);
  if (ticket.is_being_resold()) return reject(Rejection::resale_in_progress);
  return Steps{ticket}.end_open_resale().finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::CapResale& cap, TimeMs) {
  if (!may(cap.by, Action::manage_listing, ticket.listing.owner))
    return reject(Rejection::not_owner);
  if (cap.cap == ticket.resale_cap) return unchanged();
  Steps steps{ticket};
  steps.amend(Ticket::ResaleCapped{cap.cap});
  if (is_above_cap(steps.ticket())) steps.end_open_resale();
  return steps.finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Withdraw& withdraw, TimeMs now) {
  if (ticket.resale && ticket.belongs_to({withdraw.by}))
    return decide(ticket, Ticket::EndResale{withdraw.by}, now);
  if (!may(withdraw.by, Action::manage_listing, ticket.listing.owner))
    return reject(Rejection::not_owner);
  if (ticket.hold || ticket.resale) return reject(Rejection::ticket_reserved);
  if (ticket.listing.show) return reject(Rejection::ticket_in_show);
  if (ticket.withdrawn) return unchanged();
  return Steps{ticket}.amend(Ticket::Withdrawn{}).finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::TakeDown&, TimeMs) {
  if (ticket.taken_down) return unchanged();
  return Steps{ticket}.amend(Ticket::TakenDown{}).end_open_resale().finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::CallOff&, TimeMs) {
  if (ticket.called_off) return unchanged();
  return Steps{ticket}.amend(Ticket::CalledOff{}).end_open_resale().finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Remind&, TimeMs now) {
  auto decided =
      has_lapsed_offer(ticket, now) ? Steps{ticket}.end_open_resale().finish() : unchanged();
  decided->effects = ticket.resales;
  return decided;
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::ReserveResale& reserve,
                        TimeMs now) {
  if (ticket.hold && ticket.hold->order == reserve.order) return unchanged();  // a retry
  if (ticket.hold) return reject(Rejection::ticket_reserved);                  // T1
  if (!ticket.resale || ticket.withdrawn || ticket.restriction || has_lapsed_offer(ticket, now))
    return reject(Rejection::ticket_withdrawn);
  const Ticket::Resale& resale = *ticket.resale;
  Ticket::ResaleReserved reserved{
      ticket.listing,   reserve.order,       reserve.buyer,    now,
      reserve.deadline, *resale.sale.holder, resale.by_payout, ticket.seat};
  if (!reserve.category.empty()) reserved.category = reserve.category;
  if (!resale.by_payout) reserved.tax_rate = reserve.tax_rate;
  reserved.fee = resale.fee;
  reserved.pool = reserve.pool;
  return Steps{ticket}.record(std::move(reserved)).finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::WithdrawResale& withdraw,
                        TimeMs now) {
  if (!ticket.is_being_resold() || !ticket.belongs_to({withdraw.by}))
    return decide(ticket, Ticket::EndResale{withdraw.by}, now);
  if (ticket.resale->is_closing) return unchanged();
  return Steps{ticket}.amend(Ticket::ResaleClosing{}).finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Suspend& suspend, TimeMs) {
  if (ticket.listing.show) return reject(Rejection::ticket_in_show);
  if (suspend.is_suspended == ticket.is_suspended.has_value()) return unchanged();
  return Steps{ticket}.amend(Ticket::Suspended{suspend.is_suspended}).finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::FollowShow& show, TimeMs) {
  if (ticket.is_show_taken_down) return unchanged();
  if (show.is_taken_down)
    return Steps{ticket}.amend(Ticket::ShowTakenDown{}).end_open_resale().finish();
  if (ticket.withdrawn) return unchanged();
  Ticket::State retitled = ticket;
  retitled.listing.title = show.title;
  Steps steps{std::move(retitled)};
  if (ticket.listing.title != show.title) steps.amend(Ticket::Retitled{});
  if (!ticket.resale || ticket.resale->is_closing) return steps.finish();
  const auto limit = ticket.resale_limit(ticket.resale->by_payout, show.cap_percent);
  if (limit && ticket.listing.price > *limit)
    return steps.amend(Ticket::ResaleClosing{/*by_holder=*/false}).end_open_resale().finish();
  if (ticket.resale->until != show.trade_ends_at)
    steps.amend(Ticket::ResaleDeadlineMoved{show.trade_ends_at});
  if (ticket.is_suspended.has_value() != show.is_stopped)
    steps.amend(Ticket::Suspended{show.is_stopped});
  return steps.finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Restrict& wanted, TimeMs) {
  if (!ticket.valid_code() || ticket.restriction == wanted.restriction) return unchanged();
  return Steps{ticket}
      .amend(Ticket::Restricted{wanted.restriction, ticket.resale.has_value()})
      .finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::UndoResale& undo, TimeMs) {
  if (!ticket.sale() || ticket.called_off) return reject(Rejection::ticket_void);
  if (ticket.resales.empty() || ticket.resales.back().to != ticket.sale()->order)
    return reject(Rejection::not_found);
  if (ticket.admission) return reject(Rejection::ticket_used);
  if (ticket.is_being_resold()) return reject(Rejection::resale_in_progress);
  const Ticket::Resold& last = ticket.resales.back();
  auto code = last.to.bytes();  // unique, because a resale is undone only once
  for (std::size_t i = code.size() / 2; i < code.size(); ++i) code[i] ^= 0xffU;
  const Ticket::ResaleUndone undone{last.from, undo.reseller, CodeId{code}, undo.is_transferred,
                                    undo.restriction};
  return Steps{ticket}.end_open_resale().amend(undone, last.paid).finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Reinstate& paid, TimeMs) {
  if (!ticket.sale() || ticket.called_off) return reject(Rejection::ticket_void);
  if (ticket.is_being_resold()) return reject(Rejection::resale_in_progress);
  const Ticket::Hold& sale = *ticket.sale();
  const Ticket::Reinstated again{sale.order, sale.holder.value_or(paid.buyer), paid.sold_at,
                                 paid.returned_at};
  return Steps{ticket}.amend(again).finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::OfferGift& offer, TimeMs) {
  if (!ticket.belongs_to(offer.by)) return reject(Rejection::not_owner);
  if (ticket.gift.as_optional() == offer.gift) return unchanged();
  if (offer.gift) {
    if (const auto why = why_not_passed_on(ticket, offer.by)) return reject(*why);
    if (ticket.sale()->reissues >= Ticket::reissues_max)
      return reject(Rejection::too_many_reissues);
  }
  return Steps{ticket}
      .end_open_resale()
      .amend(Ticket::GiftOffered{offer.by.user, offer.gift})
      .finish();
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::AcceptGift& accept, TimeMs now) {
  if (!ticket.is_offered_as_gift() || *ticket.gift != accept.gift)
    return reject(Rejection::gift_not_open);
  return decide(ticket, Ticket::Reissue{{ticket.sale()->holder.value()}, accept.to, accept.code},
                now);
}

Ticket::Decision decide(const Ticket::State& ticket, const Ticket::Assign& assign, TimeMs) {
  if (!ticket.sale()) return reject(Rejection::ticket_void);
  if (ticket.is_being_resold()) return reject(Rejection::resale_in_progress);
  return Steps{ticket}.end_open_resale().amend(Ticket::Assigned{assign.holder}).finish();
}

}  // namespace ticket_rules

const Ticket::Hold* Ticket::State::sale() const {
  if (resale) return &resale->sale;
  return hold && hold->sold ? &*hold : nullptr;
}

bool Ticket::voids_transfer(const State& before, const State& after) {
  if (!before.valid_code() || !before.sale()->transferred) return false;
  const bool is_undone = after.resales.size() < before.resales.size();
  const Hold* sale = after.sale();
  return is_undone || sale == nullptr || (sale->order == before.sale()->order && sale->voided);
}

bool Ticket::caps_offer(const State& before, const Event& event) {
  const auto* capped = change_in<ResaleCapped>(event);
  const auto exceeds = [&](std::optional<Money> cap) { return cap && before.listing.price > *cap; };
  return capped != nullptr && before.resale && exceeds(capped->cap) && !exceeds(before.resale_cap);
}

std::optional<CodeId> Ticket::State::valid_code() const {
  const Hold* sold = sale();
  if (!sold || sold->voided || called_off || is_extra()) return std::nullopt;
  return sold->code_id();
}

const Ticket::Scan* Ticket::State::admission_on(const std::optional<Period>& day) const {
  if (admission && (!day || day->contains(admission->at))) return &*admission;
  if (day && earlier_admissions)
    for (const Scan& each : *earlier_admissions)
      if (day->contains(each.at)) return &each;
  return nullptr;
}

bool Ticket::State::was_admitted_by(const ScanId& scan) const {
  return (admission && admission->id == scan) ||
         (earlier_admissions && std::ranges::contains(*earlier_admissions, scan, &Scan::id));
}

const Ticket::EntryTimes* Ticket::State::find_own(const std::vector<EntryTimes>& times) const {
  const auto found = std::ranges::find(times, seat.category, &EntryTimes::category);
  return found == times.end() ? nullptr : &*found;
}

bool Ticket::State::belongs_to(const Claimant& claimant) const {
  const Hold* sold = sale();
  if (!sold) return false;
  return sold->holder ? may(claimant.user, Action::use_ticket, *sold->holder)
                      : claimant.buyer_of == sold->order;
}

bool Ticket::State::is_checked_by(const Staff& staff) const {
  return may(staff.seller, Action::admit, listing.owner) &&
         (!staff.show || staff.show == listing.show);
}

std::optional<Money> Ticket::State::resale_limit(bool by_payout,
                                                 std::optional<std::uint64_t> cap_percent) const {
  std::optional<Money> limit = resale_cap;
  const auto lower_to = [&limit](Money most) { limit = std::min(limit.value_or(most), most); };
  if (cap_percent) {
    const __int128_t most = __int128_t{face_value.value_or(listing.price).minor} * *cap_percent;
    lower_to({static_cast<std::int64_t>(
        std::min<__int128_t>(most / 100, std::numeric_limits<std::int64_t>::max()))});
  }
  if (!by_payout) lower_to(resale ? resale->paid : listing.price);  // a refund cannot be larger
  return limit;
}

std::string_view Ticket::violation(const State& before, const Event& event) {
  if (const auto* admitted = change_in<Admitted>(event)) {
    if (before.admission_on(admitted->further_day)) return "was admitted twice";
    if (before.valid_code() != admitted->code) return "was admitted with a void code";
    if (before.resale) return "was admitted while offered for resale";
    if (ticket_rules::is_being_refunded(before)) return "was admitted during its refund";
  }
  if (std::holds_alternative<ResaleReserved>(event) && before.restriction)
    return "was reserved for resale during a refund or a dispute";
  const auto* reissued = change_in<Reissued>(event);
  if (reissued && (before.valid_code() != reissued->voided || reissued->code == reissued->voided))
    return "got a new code that does not replace its valid one";
  const bool is_held =
      std::holds_alternative<Reserved>(event) || std::holds_alternative<SeatHeld>(event);
  if ((is_held && before.sale()) || (std::holds_alternative<ResaleReserved>(event) && before.hold))
    return "was sold again while another order had it";
  const auto* sold = std::get_if<Sold>(&event);
  if (sold && (!before.hold || before.hold->order != sold->order))
    return "was sold to an order that did not hold it";
  const bool changes_hands = reissued || change_in<ResaleOffered>(event) ||
                             change_in<ResaleUndone>(event) || sold ||
                             std::holds_alternative<Released>(event);
  if (changes_hands && before.admission) return "changed hands after admission";
  return {};
}

}  // namespace usher
