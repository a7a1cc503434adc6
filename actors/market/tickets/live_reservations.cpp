#include "actors/market/tickets/live_reservations.hpp"

#include <algorithm>
#include <limits>

#include "base/invariant.hpp"

namespace usher {
namespace {

// The epoch of what was not read: no shard's is so late.
constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();

}  // namespace

void LiveReservations::claim(const UserId& buyer, const OrderId& order,
                             std::function<void(Claim)> then, std::uint64_t epoch) {
  Claim decided = Claim::unavailable;
  bool loads = false;
  DurationMs quiet_ms = 0;
  auto [named, is_new] = by_name_.try_emplace(buyer.text);
  if (is_new) {
    make_room();
    buyers_.push_front({});
    buyers_.front().user = buyer;
    buyers_.front().epoch = epoch;
    named->second = buyers_.begin();
    loads = true;
    if (steady_ms_) quiet_ms = steady_ms_() - forgotten_ms_;
  } else {
    buyers_.splice(buyers_.begin(), buyers_, named->second);
    loads = is_to_be_read_again(*named->second, order, epoch);
    if (loads) forget_what_is_read(named->second);
    named->second->epoch = epoch;
  }
  Buyer& found = *named->second;
  if (!found.is_known)
    found.waiting.push_back({order, std::exchange(then, nullptr)});
  else
    decided = decide(found, order);
  if (loads) return load(buyer, epoch, quiet_ms);
  if (then) then(decided);
}

void LiveReservations::load(const UserId& user, std::uint64_t epoch, DurationMs quiet_ms) {
  load_(user, quiet_ms,
        [this, user, epoch](auto orders) { on_loaded(user, epoch, std::move(orders)); });
}

// One who is being read is looked at when that is done.
bool LiveReservations::is_to_be_read_again(const Buyer& buyer, const OrderId& order,
                                           std::uint64_t epoch) const {
  if (!buyer.is_known) return false;
  if (buyer.epoch != epoch) return true;
  const bool is_full = !buyer.live.contains(order) && buyer.live.size() >= live_max_;
  return is_full && std::any_of(buyer.live.begin(), buyer.live.end(),
                                [this](const auto& held) { return is_old_doubt(held.second); });
}

bool LiveReservations::is_old_doubt(const Place& place) const {
  return place.unknown > 0 && steady_ms_ && steady_ms_() - place.since_ms > in_doubt_ms;
}

// What is still under way here is in no view yet, and stays.
void LiveReservations::forget_what_is_read(Buyers::iterator buyer) {
  buyer->is_known = false;
  for (auto held = buyer->live.begin(); held != buyer->live.end();) {
    Place& place = held->second;
    const bool is_in_doubt = place.unknown > 0 && !is_old_doubt(place);
    if (!is_in_doubt) {
      buyer->open_claims -= std::exchange(place.unknown, 0);
      place.is_taken = false;
    }
    if (is_in_doubt || place.open_claims > 0) {
      ++held;
      continue;
    }
    forget_order(held->first, buyer);
    held = buyer->live.erase(held);
  }
}

LiveReservations::Claim LiveReservations::decide(Buyer& buyer, const OrderId& order) {
  if (!buyer.live.contains(order)) {
    if (buyer.live.size() >= live_max_) return Claim::too_many;
    by_order_.emplace(order, by_name_.at(buyer.user.text));
  }
  ++buyer.live[order].open_claims;
  ++buyer.open_claims;
  return Claim::granted;
}

void LiveReservations::on_loaded(const UserId& user, std::uint64_t epoch,
                                 std::optional<std::vector<OrderId>> orders) {
  Told decided;
  const auto named = by_name_.find(user.text);
  INVARIANT(named != by_name_.end() && !named->second->is_known);  // nobody forgets it meanwhile
  Buyer& buyer = *named->second;
  if (buyer.epoch != epoch) orders.reset();  // others may have counted since
  auto waiting = std::exchange(buyer.waiting, {});
  buyer.is_known = orders.has_value();
  if (orders) {
    for (const OrderId& order : *orders) {
      if (ended_lately_.contains(order)) continue;
      if (!buyer.live.contains(order)) by_order_.emplace(order, named->second);
      buyer.live[order].is_taken = true;
    }
  }
  for (auto& each : waiting)
    decided.emplace_back(std::move(each.then),
                         orders ? decide(buyer, each.order) : Claim::unavailable);
  if (!orders && buyer.open_claims == 0) {
    forget(named->second);
  } else if (!orders) {  // who asks next has him read
    buyer.is_known = true;
    buyer.epoch = never;
  }
  for (auto& [then, claim] : decided) then(claim);
}

void LiveReservations::conclude(const UserId& user, const OrderId& order, Outcome outcome) {
  const auto named = by_name_.find(user.text);
  INVARIANT(named != by_name_.end() && named->second->open_claims > 0);
  Buyer& buyer = *named->second;
  if (steady_ms_) buyer.concluded_ms = steady_ms_();
  const auto place = buyer.live.find(order);
  const bool has_ended = place == buyer.live.end();
  if (outcome != Outcome::unknown || has_ended) --buyer.open_claims;
  if (has_ended) return;
  --place->second.open_claims;
  if (outcome == Outcome::unknown) {
    ++place->second.unknown;
    place->second.since_ms = buyer.concluded_ms;
  }
  const bool is_old = ended_lately_.contains(order);  // a repeat
  if (outcome != Outcome::not_done && !is_old) place->second.is_taken = true;
  if (place->second.is_taken || place->second.open_claims > 0) return;
  buyer.live.erase(place);
  forget_order(order, named->second);
}

void LiveReservations::ended(const OrderId& order) {
  note_end(order);
  const auto [first, last] = by_order_.equal_range(order);
  for (auto found = first; found != last; ++found) {
    const auto place = found->second->live.find(order);
    found->second->open_claims -= place->second.unknown;  // they are known now
    found->second->live.erase(place);
  }
  by_order_.erase(first, last);
}

std::vector<OrderId> LiveReservations::taken_by(const UserId& buyer) const {
  std::vector<OrderId> taken;
  const auto named = by_name_.find(buyer.text);
  if (named == by_name_.end()) return taken;
  for (const auto& [order, place] : named->second->live) taken.push_back(order);
  return taken;
}

void LiveReservations::note_end(const OrderId& order) {
  constexpr std::size_t ended_max = 10'000;  // seconds of them
  if (!ended_lately_.insert(order).second) return;
  ended_in_turn_.push_back(order);
  if (ended_in_turn_.size() <= ended_max) return;
  ended_lately_.erase(ended_in_turn_.front());
  ended_in_turn_.pop_front();
}

void LiveReservations::forget_order(const OrderId& order, Buyers::iterator of) {
  const auto [first, last] = by_order_.equal_range(order);
  const auto found =
      std::find_if(first, last, [of](const auto& indexed) { return indexed.second == of; });
  if (found != last) by_order_.erase(found);
}

std::size_t LiveReservations::buyers() const { return buyers_.size(); }

void LiveReservations::forget(Buyers::iterator buyer) {
  forgotten_ms_ = std::max(forgotten_ms_, buyer->concluded_ms);
  for (const auto& [order, place] : buyer->live) forget_order(order, buyer);
  by_name_.erase(buyer->user.text);
  buyers_.erase(buyer);
}

bool LiveReservations::is_all_in_view(const Buyer& buyer) const {
  auto open = buyer.open_claims;
  for (const auto& [order, place] : buyer.live)
    if (is_old_doubt(place)) open -= place.unknown;
  return open == 0;
}

// Whoever is being read, or has a claim whose outcome is not in the view yet, stays.
void LiveReservations::make_room() {
  for (auto last = buyers_.end(); buyers_.size() >= buyers_max_ && last != buyers_.begin();) {
    const auto candidate = std::prev(last);
    if (candidate->is_known && is_all_in_view(*candidate))
      forget(candidate);
    else
      last = candidate;
  }
}

}  // namespace usher
