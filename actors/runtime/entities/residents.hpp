// The aggregates of one kind that are in memory in one shard: activated by the first message,
// passivated least recently used first. Owned by the shard actor, which decides who comes in.
#pragma once

#include <algorithm>
#include <atomic>
#include <caf/event_based_actor.hpp>
#include <functional>
#include <limits>
#include <list>
#include <memory>
#include <optional>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "actors/runtime/entities/aggregate_actor.hpp"
#include "actors/runtime/messages.hpp"
#include "base/invariant.hpp"

namespace usher {

struct UsedActor {
  DurationMs used = 0;  // last, by steady time
  caf::actor actor;
};

// A resident is at the door (its messages wait until the shard has room for it), inside, told to
// leave (when it is idle; it is asked as before until then), or leaving (what comes waits for its
// successor).
class Residents {
 public:
  using Key = std::string;  // the name of the stream

  explicit Residents(const ResidentKind& kind) : kind_(&kind) {}
  [[nodiscard]] const ResidentKind& kind() const { return *kind_; }

  // What every new resident is told of its place. `parent` is the shard actor.
  struct Home {
    caf::event_based_actor* parent;
    const Runtime* runtime;
    ShardNumber shard;
    Epoch epoch;
    caf::actor reminders;
  };

  void move_in(Home home) { home_.emplace(std::move(home)); }

  // True: its aggregate is at the door since this message, and waits to be let in.
  [[nodiscard]] bool deliver(RequestPtr message, DurationMs now) {
    const auto found = residents_.find(message->stream);
    auto& resident = found != residents_.end() ? found->second : add(message->stream, now);
    if (!resident.actor || resident.has_left || is_locked(message->stream)) {
      resident.held.emplace_back(std::move(message));
      return !resident.actor && resident.held.size() == 1;
    }
    resident.used = now;
    if (!resident.is_told) order_.splice(order_.end(), order_, resident.position);
    hand_in(resident, std::move(message));
    return false;
  }

  // From the door inside. Nobody there any more: nothing.
  void let_in(const Key& key, DurationMs now) {
    const auto found = residents_.find(key);
    if (found == residents_.end() || found->second.actor || is_locked(key)) return;
    auto& resident = found->second;
    if (resident.held.empty()) return static_cast<void>(residents_.erase(found));
    activate(key, resident, now);
    if (const auto away = away_.find(key); away != away_.end()) {
      for (auto& watcher : away->second) {
        if (kind_->spawn)
          send_request(home_->parent, resident.actor, std::move(watcher));
        else
          home_->parent->send(resident.actor, HostWatch{std::move(watcher)});
      }
      away_.erase(away);
    }
    for (auto& message : std::exchange(resident.held, {})) hand_in(resident, std::move(message));
  }

  // Messages for a locked aggregate wait. True: it still has an actor, which is told to leave.
  [[nodiscard]] bool lock(const Key& key) {
    locked_.insert(key);
    const auto found = residents_.find(key);
    if (found == residents_.end() || !found->second.actor) return false;
    if (auto& resident = found->second; !std::exchange(resident.is_told, true)) {
      order_.erase(resident.position);
      home_->parent->send(resident.actor, Notice{Passivate{}});
    }
    return true;
  }
  // True: messages have come for it, so it is at the door.
  [[nodiscard]] bool unlock(const Key& key) {
    locked_.erase(key);
    return residents_.contains(key);
  }
  [[nodiscard]] bool has_locks() const { return !locked_.empty(); }
  [[nodiscard]] bool is_locked(const Key& key) const {
    return has_locks() && locked_.contains(key);
  }

  // It looks at nothing more.
  void on_leaving(const Key& key) {
    auto& resident = residents_.at(key);
    if (!std::exchange(resident.is_told, true)) order_.erase(resident.position);
    resident.has_left = true;
    home_->parent->send(resident.actor, Notice{Farewell{}});
  }

  // It is gone. True: messages have come for it, and its successor is at the door.
  [[nodiscard]] bool on_gone(HostGone gone) {
    const auto& key = gone.stream;
    auto& unheard = gone.unheard;
    const auto found = residents_.find(key);
    INVARIANT(found != residents_.end() && found->second.has_left);
    unheard.splice(unheard.end(), found->second.held);
    residents_.erase(found);
    if (!gone.watching.empty()) away_[key] = std::move(gone.watching);
    INVARIANT(inside_ > 0);
    --inside_;
    home_->runtime->gauges.active_aggregates.fetch_sub(1, std::memory_order_relaxed);
    if (unheard.empty()) return false;
    residents_[key].held = std::move(unheard);
    return true;
  }

  [[nodiscard]] bool is_inside(const Key& key) const {
    const auto found = residents_.find(key);
    return found != residents_.end() && found->second.actor && !found->second.has_left;
  }
  [[nodiscard]] std::size_t size() const { return residents_.size(); }
  [[nodiscard]] std::size_t inside() const { return inside_; }
  [[nodiscard]] std::size_t staying() const { return order_.size(); }

  // When the one that has been unused the longest was used, by steady time; nullopt: nobody stays.
  [[nodiscard]] std::optional<DurationMs> oldest() const {
    if (order_.empty()) return std::nullopt;
    return residents_.at(order_.front()).used;
  }

  void passivate_oldest() {
    auto& resident = residents_.at(order_.front());
    order_.pop_front();
    resident.is_told = true;
    home_->parent->send(resident.actor, Notice{Passivate{}});
    home_->runtime->gauges.passivations.fetch_add(1, std::memory_order_relaxed);
  }

  // Those that may still owe an answer to a command.
  void tell_overdue(TimeMs now) {
    for (auto& [key, resident] : residents_) {
      if (!resident.last_deadline) continue;
      home_->parent->send(resident.actor, Notice{Overdue{now}});
      if (now > *resident.last_deadline) resident.last_deadline.reset();
    }
  }

  // All that are inside, behind those that `actors` has.
  void list(std::vector<UsedActor>& actors) const {
    for (const auto& [key, resident] : residents_)
      if (resident.actor) actors.push_back({resident.used, resident.actor});
  }

  // What is held here has not been looked at: past its deadline it is refused.
  void expire_held(TimeMs now) {
    for (auto& [key, resident] : residents_) refuse_late(resident.held, Failure::timed_out, now);
  }
  void expire_away(TimeMs now) {
    for (auto it = away_.begin(); it != away_.end();) {
      refuse_late(it->second, Failure::unknown, now);
      it = it->second.empty() ? away_.erase(it) : std::next(it);
    }
  }

  // Nobody comes in any more: who is at the door is refused.
  void close() {
    expire_away(std::numeric_limits<TimeMs>::max());
    for (auto it = residents_.begin(); it != residents_.end();) {
      refuse_late(it->second.held, Failure::unavailable, std::numeric_limits<TimeMs>::max());
      it = it->second.actor ? std::next(it) : residents_.erase(it);
    }
  }
  // The same for what one has left behind that has gone since. Not by looking at all of them again:
  // of thousands that go one after the other, that takes seconds.
  void close_behind(const Key& key) {
    expire_away(std::numeric_limits<TimeMs>::max());
    if (auto successor = residents_.extract(key))
      refuse_late(successor.mapped().held, Failure::unavailable,
                  std::numeric_limits<TimeMs>::max());
  }

 private:
  struct Resident {
    caf::actor actor;                                      // null: at the door
    std::uint64_t sent = 0;                                // asks and gets
    std::shared_ptr<std::atomic<std::uint64_t>> finished;  // of those; see HostPlace
    DurationMs used = 0;                                   // by steady time
    bool is_told = false;  // to leave: it does not stay, and is not in `order_`
    bool has_left = false;
    std::optional<TimeMs> last_deadline;  // of its commands; nullopt: all of them are answered
    std::list<Key>::iterator position;
    std::list<RequestPtr> held;  // a list, as it is nearly always empty
  };

  // With a reused actor if possible: reading a cached snapshot is cheaper than starting an actor.
  Resident& add(const Key& key, DurationMs now) {
    const Runtime& runtime = *home_->runtime;
    const std::size_t idle_max =
        std::max<std::size_t>(runtime.options.idle_actors_max / runtime.shards.count(), 1);
    // Aggregates that wait for admission go first.
    const bool may_reuse =
        is_reusable_ && order_.size() >= idle_max && residents_.size() == inside_;
    if (!may_reuse || is_locked(key) || away_.contains(key) || !bring_idle_forward(now))
      return residents_[key];
    auto reused = residents_.extract(order_.front());
    reused.key() = order_.front() = key;
    order_.splice(order_.end(), order_, order_.begin());
    Resident& resident = residents_.insert(std::move(reused)).position->second;
    runtime.gauges.passivations.fetch_add(1, std::memory_order_relaxed);
    runtime.gauges.activations.fetch_add(1, std::memory_order_relaxed);
    constexpr DurationMs burst_ends_ms = 1'000;
    if (order_.size() > idle_max && now - oldest().value() >= burst_ends_ms && is_oldest_idle(now))
      passivate_oldest();
    return resident;
  }

  // It looks past a few busy ones, or each actor that waits long would keep adding others.
  bool bring_idle_forward(DurationMs now) {
    constexpr std::size_t tries_max = 4;
    for (auto tries = std::min(tries_max, order_.size()); tries > 0; --tries)
      if (is_oldest_idle(now)) return true;
    return false;
  }

  // A busy one counts as just used, so that it does not hide the idle ones behind it.
  bool is_oldest_idle(DurationMs now) {
    Resident& oldest = residents_.at(order_.front());
    if (oldest.finished->load(std::memory_order_acquire) == oldest.sent) return true;
    oldest.used = now;
    order_.splice(order_.end(), order_, order_.begin());
    return false;
  }

  void activate(const Key& key, Resident& resident, DurationMs now) {
    HostPlace place{home_->runtime, {&kind_->reader, key},     home_->shard,
                    home_->epoch,   caf::actor{home_->parent}, home_->reminders};
    resident.actor = kind_->spawn ? kind_->spawn(home_->parent, place, *resident.held.front())
                                  : spawn_aggregate_actor(home_->parent, *kind_, place);
    is_reusable_ = place.finished != nullptr;
    resident.finished = std::move(place.finished);
    resident.used = now;
    resident.position = order_.insert(order_.end(), key);
    ++inside_;
    home_->runtime->gauges.active_aggregates.fetch_add(1, std::memory_order_relaxed);
    home_->runtime->gauges.activations.fetch_add(1, std::memory_order_relaxed);
  }

  void hand_in(Resident& resident, RequestPtr request) {
    ++resident.sent;
    if (request->is_ask) {
      const TimeMs deadline = request->deadline();
      resident.last_deadline = std::max(resident.last_deadline.value_or(deadline), deadline);
    }
    send_request(home_->parent, resident.actor, std::move(request));
  }

  // Those whose deadline is before `now`.
  template <class Requests>
  static void refuse_late(Requests& requests, Failure failure, TimeMs now) {
    std::erase_if(requests, [&](const RequestPtr& request) {
      if (now <= request->deadline()) return false;
      request->refuse(failure);
      return true;
    });
  }

  const ResidentKind* kind_;
  bool is_reusable_ = false;
  std::optional<Home> home_;
  std::unordered_map<Key, Resident> residents_;
  std::unordered_set<Key> locked_;  // by a transaction
  // Those that wait for aggregates that are not in memory.
  std::unordered_map<Key, std::vector<RequestPtr>> away_;
  std::list<Key> order_;  // of those that stay: least recently used first
  std::size_t inside_ = 0;
};

}  // namespace usher
