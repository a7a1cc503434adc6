#include "actors/market/shows/waiting_room/visitor_line.hpp"

#include <algorithm>

namespace usher {
namespace {

bool is_spent(const WaitingRoom::Place& place, TimeMs now) {
  return place.until != 0 && place.until <= now;
}

std::int64_t at_least_one(std::uint64_t count) {
  return std::max<std::int64_t>(static_cast<std::int64_t>(count), 1);
}

}  // namespace

std::optional<WaitingRoom::State> VisitorLine::visit(const WaitingRoom::Visit& visit, TimeMs now,
                                                     bool is_backlogged) {
  rules_ = visit.rules;
  drop_absent(now);
  Visitor* visitor = nullptr;
  bool is_turned_away = false;
  if (const auto found = visitors_.find(visit.visitor); found != visitors_.end()) {
    visitor = &found->second;
  } else if (visit.claimed || visit.action == WaitingRoom::Action::join) {
    if (visitors_.size() >= visitors_max_) return std::nullopt;
    is_turned_away = visit.pool && is_full(*visit.pool);
    if (!is_turned_away) visitor = &add(visit, now);
  }
  if (visitor) act(*visitor, visit, now);
  if (!is_backlogged) admit(visit.rules, now);
  if (!visitor) return reply_to(Visitor{.is_on_standby = is_turned_away}, visit.rules, now);

  const auto reply = reply_to(*visitor, visit.rules, now);
  TimeMs due = now + reply.poll_ms + visit.rules.grace_ms;
  if (reply.place.stage == Stage::outside) due = now + WaitingRoom::place_kept_ms;
  if (reply.place.stage == Stage::shopping) due = std::min(due, reply.place.until);
  if (reply.place.stage == Stage::ordered) due = reply.place.until;
  schedule(*visitor, due);
  return reply;
}

bool VisitorLine::is_rebuilding(const Rules& rules, TimeMs now) const {
  return rules.created_at < led_since_ &&
         now < led_since_ + std::min(rules.grace_ms, rebuild_ms_max);
}

VisitorLine::Visitor& VisitorLine::add(const WaitingRoom::Visit& visit, TimeMs now) {
  Visitor& visitor = visitors_.emplace(visit.visitor, Visitor{visit.visitor}).first->second;
  set_pool(visitor, visit.pool);
  if (!visit.claimed) {
    visitor.place.until = now;  // a newcomer is treated like a visitor whose place is spent
    return visitor;
  }
  visitor.place.arrival = visit.claimed->arrival;
  visitor.place.until = visit.claimed->until;
  last_arrival_ = std::max(last_arrival_, visitor.place.arrival);
  // After the rebuild a shopper's slot may have been given away, so that shopper waits again.
  if (visit.claimed->stage != Stage::shopping || is_rebuilding(visit.rules, now))
    move(visitor, visit.claimed->stage);
  return visitor;
}

void VisitorLine::act(Visitor& visitor, const WaitingRoom::Visit& visit, TimeMs now) {
  using RoomAction = WaitingRoom::Action;
  auto& place = visitor.place;
  if (visit.action == RoomAction::leave) place.until = now;
  if (is_spent(place, now)) {
    move(visitor, Stage::outside);
    call_from_standby(visitor, now);
    if (visit.action != RoomAction::join) return;
    place = {Stage::outside, next_arrival(now), 0};
  }
  // A visitor who has proved an address leaves the network's pool. One who has a place keeps the
  // pool that gave it, or else one mailbox could bring any number of visitors into the line.
  const bool has_no_place = visitor.is_on_standby || place.stage == Stage::outside;
  if (visit.pool && visitor.pool != visit.pool->id && (has_no_place || !visitor.pool) &&
      !is_full(*visit.pool)) {
    if (visitor.is_on_standby) {
      move(visitor, Stage::outside);
      place.arrival = next_arrival(now);
    }
    set_pool(visitor, visit.pool);
  }
  if (place.stage == Stage::outside) move(visitor, Stage::waiting);
  if (visit.action == RoomAction::finish && place.stage == Stage::shopping) {
    constexpr DurationMs smoothing = 8;
    const DurationMs stay = std::max<DurationMs>(now - (place.until - visit.rules.admission_ms), 0);
    mean_stay_ms_ += (stay - mean_stay_ms_) / smoothing;
    move(visitor, Stage::ordered);
  }
  call_from_standby(visitor, now);
}

std::uint64_t VisitorLine::next_arrival(TimeMs now) {
  last_arrival_ = std::max(last_arrival_ + 1, static_cast<std::uint64_t>(now) * 1'000);
  return now < rules_.opens_at ? 0 : last_arrival_;
}

bool VisitorLine::is_full(const WaitingRoom::Pool& pool) const {
  const auto known = pools_.find(pool.id);
  return known != pools_.end() && known->second.visitors >= pool_visitors_max;
}

bool VisitorLine::has_place(const Pool& pool) const {
  return pool.active == 0 ||
         (pool.is_network && pool.active < rules_.shoppers_max / shoppers_per_network_place);
}

void VisitorLine::set_pool(Visitor& visitor, const std::optional<WaitingRoom::Pool>& pool) {
  const Stage stage = visitor.place.stage;
  move(visitor, Stage::outside);
  if (visitor.pool && --pools_.at(*visitor.pool).visitors == 0) pools_.erase(*visitor.pool);
  visitor.pool.reset();
  if (pool) {
    visitor.pool = pool->id;
    ++pools_.try_emplace(pool->id, Pool{pool->is_network}).first->second.visitors;
  }
  move(visitor, stage);
}

void VisitorLine::call_from_standby(const Visitor& done, TimeMs now) {
  if (!done.pool) return;
  Pool& pool = pools_.at(*done.pool);
  while (!pool.standby.empty() && has_place(pool)) {
    Visitor& next = visitors_.at(pool.standby.begin()->second);
    move(next, Stage::outside);
    next.place.arrival = next_arrival(now);
    move(next, Stage::waiting);
  }
}

void VisitorLine::move(Visitor& visitor, Stage stage) {
  const Rank rank{visitor.place.arrival, visitor.id};
  Pool* pool = visitor.pool ? &pools_.at(*visitor.pool) : nullptr;
  const auto is_active = [&visitor] {
    return visitor.place.stage == Stage::shopping ||
           (visitor.place.stage == Stage::waiting && !visitor.is_on_standby);
  };
  if (visitor.place.stage == Stage::waiting) waiting_.erase(rank);
  if (visitor.place.stage == Stage::shopping) --shopping_;
  if (pool && is_active()) --pool->active;
  if (pool) on_standby_ -= pool->standby.erase(rank);

  visitor.place.stage = stage;
  visitor.is_on_standby = stage == Stage::waiting && pool && !has_place(*pool);
  if (stage == Stage::waiting && !visitor.is_on_standby) waiting_.insert(rank);
  if (stage == Stage::shopping) ++shopping_;
  if (pool && is_active()) ++pool->active;
  if (pool && visitor.is_on_standby && pool->standby.insert(rank).second) ++on_standby_;
}

void VisitorLine::schedule(Visitor& visitor, TimeMs due) {
  timers_.erase({visitor.due, visitor.id});
  visitor.due = due;
  timers_.emplace(due, visitor.id);
}

void VisitorLine::drop_absent(TimeMs now) {
  while (!timers_.empty() && timers_.begin()->first <= now) {
    const auto found = visitors_.find(timers_.begin()->second);
    Visitor& visitor = found->second;
    if (visitor.place.stage == Stage::outside) {
      timers_.erase(timers_.begin());
      set_pool(visitor, std::nullopt);
      visitors_.erase(found);
    } else {
      move(visitor, Stage::outside);
      call_from_standby(visitor, now);
      schedule(visitor, visitor.due + WaitingRoom::place_kept_ms);
    }
  }
}

void VisitorLine::admit(const Rules& rules, TimeMs now) {
  if (!rules.is_selling || now < rules.opens_at || is_rebuilding(rules, now)) return;
  constexpr std::int64_t burst_us = 1'000'000;  // one second
  const std::int64_t now_us = now * 1'000, step_us = burst_us / at_least_one(rules.per_second);
  paced_until_us_ = std::max(paced_until_us_, now_us - burst_us);
  while (!waiting_.empty() && shopping_ < rules.shoppers_max &&
         paced_until_us_ + step_us <= now_us) {
    Visitor& next = visitors_.at(waiting_.begin()->second);
    move(next, Stage::shopping);
    if (next.place.until == 0) next.place.until = now + rules.admission_ms;
    paced_until_us_ += step_us;
  }
}

WaitingRoom::State VisitorLine::reply_to(const Visitor& visitor, const Rules& rules,
                                         TimeMs now) const {
  WaitingRoom::State reply{visitor.place, 0, 0, poll_ms_min, waiting_.size(), shopping_};
  if (visitor.is_on_standby) reply.is_on_standby = true;
  if (on_standby_ > 0) reply.all_on_standby = on_standby_;
  if (visitor.place.stage != Stage::waiting) return reply;
  if (now < rules.opens_at) {
    reply.wait_ms = rules.opens_at - now;
    // Spreads the first polls after the opening.
    const auto spread_ms = std::clamp<std::uint64_t>(waiting_.size(), 1, poll_ms_max);
    reply.poll_ms =
        std::min(reply.wait_ms + static_cast<DurationMs>(visitor.id % spread_ms), poll_ms_max);
    return reply;
  }
  reply.position =
      1 + (visitor.is_on_standby ? waiting_.size()
                                 : waiting_.order_of_key({visitor.place.arrival, visitor.id}));
  const auto position = static_cast<std::int64_t>(reply.position);
  const DurationMs at_full_pace = position * 1'000 / at_least_one(rules.per_second);
  const std::int64_t slots = at_least_one(rules.shoppers_max);
  const std::int64_t must_finish = position + static_cast<std::int64_t>(shopping_) - slots;
  reply.wait_ms = std::max(at_full_pace, must_finish * mean_stay_ms_ / slots);
  reply.poll_ms = std::clamp(at_full_pace / 2, poll_ms_min, poll_ms_max);
  return reply;
}

}  // namespace usher
