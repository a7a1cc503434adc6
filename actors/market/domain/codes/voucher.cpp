#include "actors/market/domain/codes/voucher.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/domain/permission.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace voucher_rules {
namespace {

using State = Voucher::State;
using Reservation = Voucher::Reservation;

Voucher::Decision recording(std::vector<Voucher::Event> events) {
  return Accepted<Voucher::Event, Voucher::Effect>{std::move(events), {}};
}

const Reservation* reservation_of(const State& voucher, const OrderId& attempt) {
  const auto found = std::ranges::find(voucher.reservations, attempt, &Reservation::attempt);
  return found == voucher.reservations.end() ? nullptr : &*found;
}

Voucher::Decision handle(const State& voucher, const Voucher::Create& create, TimeMs) {
  if (create.seller == voucher.seller && create.terms == voucher.terms) return recording({});
  return reject(Rejection::code_exists);
}

Voucher::Decision handle(const State& voucher, const Voucher::Edit& edit, TimeMs) {
  if (!may(edit.by, Action::manage_show, voucher.seller)) return reject(Rejection::not_owner);
  if (edit.terms.uses_max && !voucher.terms.uses_max) return reject(Rejection::invalid_code);
  if (voucher.has_sibling(edit.terms.scope())) return reject(Rejection::code_exists);
  if (edit.terms == voucher.terms) return recording({});
  return recording(
      {Voucher::Defined{voucher.seller, voucher.text, edit.terms, voucher.created_at}});
}

Voucher::Decision handle(const State& voucher, const Voucher::AddSibling& add, TimeMs) {
  if (voucher.has_sibling(add.scope)) return recording({});
  if (add.scope == voucher.terms.scope() ||
      (voucher.siblings && voucher.siblings->size() >= Voucher::siblings_max))
    return reject(Rejection::code_exists);
  return recording({Voucher::Defined{voucher.seller, voucher.text, voucher.terms,
                                     voucher.created_at, add.scope}});
}

bool has_reserved(const State& voucher, const OrderId& order) {
  return std::ranges::contains(voucher.reservations, order, &Reservation::order);
}

bool has_room_for(const State& voucher, const OrderId& order) {  // V1
  const auto& limit = voucher.terms.uses_max;
  return !limit || voucher.used + voucher.reserved() < *limit || has_reserved(voucher, order);
}

Voucher::Decision handle(const State& voucher, const Voucher::Reserve& reserve, TimeMs) {
  if (reservation_of(voucher, reserve.attempt)) return recording({});
  if (!has_room_for(voucher, reserve.order) || voucher.reservations.size() >= Voucher::reserved_max)
    return reject(Rejection::code_used_up);
  return recording({Voucher::Reserved{
      {reserve.attempt, reserve.order, reserve.place_by + Voucher::check_margin_ms}}});
}

Voucher::Decision handle(const State& voucher, const Voucher::Settle& settle, TimeMs) {
  if (!reservation_of(voucher, settle.attempt)) return recording({});
  return recording({Voucher::Settled{settle.attempt, settle.is_used}});
}

Voucher::Decision handle(const State& voucher, const Voucher::Postpone& later, TimeMs) {
  const Reservation* known = reservation_of(voucher, later.attempt);
  if (!known || known->check_at >= later.check_at) return recording({});
  return recording({Voucher::Reserved{{known->attempt, known->order, later.check_at}}});
}

Voucher::Decision handle(const State& voucher, const Voucher::Remind&, TimeMs) {
  auto decided = recording({});
  if (!voucher.reservations.empty()) decided->effects.push_back({voucher.reservations});
  return decided;
}

void drop(State& voucher, const OrderId& attempt) {
  const auto found = std::ranges::find(voucher.reservations, attempt, &Reservation::attempt);
  if (found == voucher.reservations.end()) return;
  const OrderId order = found->order;
  voucher.reservations.erase(found);
  if (voucher.repeats > 0 && has_reserved(voucher, order)) --voucher.repeats;
}

void fold(State& voucher, const Voucher::Defined& event) {
  voucher.seller = event.seller;
  voucher.text = event.text;
  voucher.terms = event.terms;
  voucher.created_at = event.at;
  if (!event.new_sibling) return;
  if (!voucher.siblings) voucher.siblings.emplace();
  voucher.siblings->push_back(*event.new_sibling);
}

void fold(State& voucher, const Voucher::Reserved& event) {
  drop(voucher, event.reservation.attempt);
  if (has_reserved(voucher, event.reservation.order)) ++voucher.repeats;
  voucher.reservations.push_back(event.reservation);
}

void fold(State& voucher, const Voucher::Settled& event) {
  drop(voucher, event.attempt);
  if (event.is_used) ++voucher.used;
}

}  // namespace
}  // namespace voucher_rules

bool Voucher::Terms::is_for(const ShowId& id, const Show::State& state) const {
  if (production) return state.origin && state.origin->production == *production;
  return show.value_or(id) == id;
}

std::vector<bool> Voucher::Terms::covered_in(const Show::State& state) const {
  std::vector<bool> covered(state.categories.size());
  for (std::size_t i = 0; i < covered.size(); ++i)
    covered[i] = categories.empty() && !state.categories[i].is_hidden && !state.categories[i].extra;
  for (const std::string& name : categories)
    if (const auto found = state.category_once_named(name))
      covered[*found] = !state.categories[*found].extra.value_or(ExtraTerms{}).is_donation;
  return covered;
}

Phrase Voucher::Terms::why_not_valid(TimeMs now) const {
  if (!is_active || now >= valid_until.value_or(now + 1))
    return phrase("This code is no longer valid");
  return now < valid_from.value_or(now) ? phrase("This code is not valid yet") : Phrase{};
}

bool Voucher::State::has_sibling(const Scope& scope) const {
  return siblings && std::ranges::contains(*siblings, scope);
}

std::size_t Voucher::State::reserved() const { return reservations.size() + omitted - repeats; }

Voucher::State Voucher::State::summary() const {
  return {seller,  text, terms, created_at, used, {}, repeats, omitted + reservations.size(),
          siblings};
}

Voucher::Decision Voucher::decide(const State* state, const Command& command, TimeMs now) {
  INVARIANT(!state || state->omitted == 0);
  if (state)
    return std::visit([&](const auto& each) { return voucher_rules::handle(*state, each, now); },
                      command);
  const auto* create = std::get_if<Create>(&command);
  if (!create) return reject(Rejection::not_found);
  return voucher_rules::recording({Defined{create->seller, create->text, create->terms, now}});
}

Voucher::State Voucher::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  INVARIANT(next.omitted == 0);
  std::visit([&](const auto& each) { voucher_rules::fold(next, each); }, event);
  return next;
}

std::vector<Reminder> Voucher::reminders(const State& state) {
  if (state.reservations.empty()) return {};
  return {{ReminderName::check_uses,
           std::ranges::min(state.reservations, {}, &Reservation::check_at).check_at}};
}

}  // namespace usher
