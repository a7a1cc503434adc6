#include "actors/runtime/entities/shard_actor.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <deque>
#include <functional>
#include <limits>
#include <list>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/entities/locks.hpp"
#include "actors/runtime/entities/reminder_actor.hpp"
#include "actors/runtime/entities/residents.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/steady_time.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

// How often unused aggregates and a stalled journal are looked for.
constexpr std::chrono::milliseconds shard_tick{1'000};
// One in so many places is kept free for the next to come.
constexpr std::size_t free_places_of = 16;
// So many hear at a time that their shard is led here no longer.
constexpr std::size_t dismissed_at_once = 32;

class ShardActor {
 public:
  using Self = caf::stateful_actor<ShardActor>;

  static caf::behavior make(Self* self, ResidentKinds kinds, const Runtime* runtime,
                            ShardNumber number) {
    auto& shard = self->state;
    shard.self_ = self;
    shard.runtime_ = runtime;
    shard.number_ = number;
    needs_a_restart(self, *runtime, "a shard");
    for (const ResidentKind* kind : kinds) shard.residents_.emplace_back(*kind);
    self->set_default_handler([&shard](caf::scheduled_actor* actor, caf::message_view& view) {
      if (!shard.dispatch(view.content())) return caf::print_and_drop(actor, view);
      return caf::result<caf::message>{caf::message{}};
    });
    return {[&shard](const HostLeaving& leaving) {
              shard.of(leaving.stream).on_leaving(leaving.stream);
            },
            [&shard](HostGone& gone) { shard.gone(std::move(gone)); },
            [&shard](Start start) { shard.start(start.epoch); },
            [&shard](Deposed) { shard.depose(); },
            [&shard](const Due& due) { shard.remind(due); },
            [&shard](const LockRequest& request) { return shard.lock(request); },
            [&shard](const Unlock& message) { shard.unlock(message); },
            [&shard](Tick) { shard.tick(); },
            [&shard](Stop) { return shard.stop(); }};
  }

 private:
  Residents* find(std::string_view stream) {
    for (Residents& residents : residents_)
      if (stream.starts_with(residents.kind().letter)) return &residents;
    return nullptr;
  }
  Residents& of(std::string_view stream) {
    Residents* residents = find(stream);
    INVARIANT(residents != nullptr);
    return *residents;
  }

  // Handles a message whose type depends on the aggregate. Returns false for any other.
  bool dispatch(caf::type_erased_tuple& content) {
    if (RequestPtr request = take_request(content)) return deliver(std::move(request)), true;
    for (Residents& residents : residents_) {
      ShardMessage message = residents.kind().adopt(content);
      if (auto* request = std::get_if<RequestPtr>(&message)) deliver(std::move(*request));
      if (auto* leaving = std::get_if<HostLeaving>(&message)) residents.on_leaving(leaving->stream);
      if (auto* host = std::get_if<HostGone>(&message)) gone(std::move(*host));
      if (!std::holds_alternative<std::monostate>(message)) return true;
    }
    return false;
  }

  TimeMs now() const { return runtime_->clock.now_ms(); }
  DurationMs steady_now() const { return steady_ms(*self_); }

  void start(Epoch epoch) {
    to_open_ = epoch;
    dismiss(to_dismiss_.size());  // now clients wait for it
    open_if_empty();
  }

  // Under a new epoch nobody may be left of an old one, who would decide by what was true then.
  void open_if_empty() {
    if (to_open_ == 0 || is_open_ || reminders_ || left() > 0 || stopping_) return;
    open(std::exchange(to_open_, 0));
  }

  // Nobody is asked any more, and nobody answers by what may be old. The next leader reads what is
  // committed, and is reminded of all that has to be done.
  void depose() {
    to_open_ = 0;
    if (!std::exchange(is_open_, false) || stopping_) return;
    runtime_->epochs[number_].store(0);
    door_.clear();
    for (auto& residents : residents_) {
      residents.close();
      residents.list(to_dismiss_);
    }
    std::ranges::stable_sort(to_dismiss_, {}, &UsedActor::used);
    dismiss(dismissed_at_once);
    auto on_end = [this] {
      reminders_ = nullptr;
      open_if_empty();
      finish_if_empty();
    };
    self_->request(reminders_, caf::infinite, Stop{})
        .then([on_end](Stopped) { on_end(); }, [on_end](const caf::error&) { on_end(); });
  }

  // Those first that were used last, as they may be at work. All actors wait in one line for their
  // turns: so the next ones are told when these have heard it, and whatever else this node has to
  // do is not behind the end of hundreds of thousands.
  void dismiss(std::size_t count) {
    for (; count > 0 && !to_dismiss_.empty(); --count) {
      const caf::actor resident = std::move(to_dismiss_.back().actor);
      to_dismiss_.pop_back();
      if (count > 1 || to_dismiss_.empty()) {
        self_->send(resident, Notice{Deposed{}});
        continue;
      }
      self_->request(resident, caf::infinite, Notice{Deposed{}})
          .then([this] { dismiss(dismissed_at_once); },
                [this](const caf::error&) { dismiss(dismissed_at_once); });
    }
    if (to_dismiss_.empty()) to_dismiss_.shrink_to_fit();
  }

  void open(Epoch epoch) {
    reminders_ = spawn_reminder_actor(self_, *runtime_, number_, caf::actor{self_});
    for (auto& residents : residents_)
      residents.move_in({self_, runtime_, number_, epoch, reminders_});
    is_open_ = true;
    runtime_->opened_ms.store(steady_now());
    runtime_->epochs[number_].store(epoch);
    if (!std::exchange(ticks_, true)) self_->delayed_send(self_, shard_tick, Tick{});
  }

  // While the shard stops, those that are still inside go on to hear what they wait for.
  void deliver(RequestPtr request) {
    const std::string& key = request->stream;  // a request that waits at the door stays alive
    Residents* residents = find(key);
    const Epoch epoch = request->epoch();
    if (!residents || !is_open_ || (epoch != 0 && epoch != runtime_->epochs[number_].load()) ||
        (stopping_ && !residents->is_inside(key)))
      return request->refuse(Failure::unavailable);
    if (residents->deliver(std::move(request), steady_now())) at_the_door(key);
  }

  void gone(HostGone gone) {
    const std::string key = gone.stream;
    const bool has_successor = of(key).on_gone(std::move(gone));
    if (of(key).is_locked(key)) grant_locks_after(key);
    if (stopping_ || !is_open_) {
      of(key).close_behind(key);
      open_if_empty();
      return finish_if_empty();
    }
    if (has_successor) return at_the_door(key);
    let_in();
  }

  void remind(const Due& due) {
    if (stopping_ || !is_open_) return;  // it is in the store: the next start fires it
    const ResidentKind& kind = of(due.reminder.stream).kind();
    INVARIANT(kind.remind != nullptr);
    SharedCallback handled;
    if (due.ends_batch != 0)
      handled = std::make_shared<Callback<AnySeen>>(
          [to = reminders_, batch = due.ends_batch](const Answered<AnySeen>&) {
            caf::anon_send(to, BatchHandled{batch});
          });
    deliver(kind.remind(due, now(), std::move(handled)));
  }

  // ---- locks

  struct PendingLock {
    std::set<std::string> active;  // streams whose actors have not left yet
    caf::typed_response_promise<LockAnswer> answer;
  };

  template <class Visit>
  void each_aggregate(const std::vector<std::string>& streams, Visit visit) {
    for (const std::string& stream : streams)
      if (Residents* residents = find(stream); residents && residents->kind().apply)
        visit(*residents, stream);
  }

  caf::result<LockAnswer> lock(const LockRequest& request) {
    bool is_refused = !is_open_ || stopping_ || request.epoch != runtime_->epochs[number_].load();
    each_aggregate(request.streams, [&](const auto& residents, const auto& key) {
      is_refused = is_refused || residents.is_locked(key);
    });
    if (is_refused) return LockAnswer{false};
    std::set<std::string> active;
    each_aggregate(request.streams, [&](auto& residents, const auto& key) {
      if (residents.lock(key)) active.insert(key);
    });
    if (active.empty()) return LockAnswer{true};
    pending_locks_.push_back({std::move(active), self_->make_response_promise<LockAnswer>()});
    return pending_locks_.back().answer;
  }

  void grant_locks_after(const std::string& gone_stream) {
    for (auto pending = pending_locks_.begin(); pending != pending_locks_.end(); ++pending) {
      if (pending->active.erase(gone_stream) == 0 || !pending->active.empty()) continue;
      pending->answer.deliver(LockAnswer{true});
      pending_locks_.erase(pending);
      return;
    }
  }

  void unlock(const Unlock& message) {
    each_aggregate(message.streams, [this](Residents& residents, const auto& key) {
      if (residents.unlock(key)) at_the_door(key);
    });
  }

  // ---- passivation

  // An aggregate that leaves takes the time of a sync when something of it is in flight, so it
  // still counts; whoever comes meanwhile waits at the door, in order.
  void at_the_door(const std::string& key) {
    door_.push_back(key);
    let_in();
  }

  void let_in() {
    const std::size_t most = std::max<std::size_t>(
        runtime_->options.active_aggregates_max / runtime_->shards.count(), 1);
    while (!door_.empty() && inside() < most) {
      const std::string key = std::move(door_.front());
      door_.pop_front();
      of(key).let_in(key, steady_now());
    }
    // So that the next ones find a free place.
    const std::size_t kept = most - most / free_places_of;
    while (staying() + std::min(door_.size(), kept) > kept &&
           passivate_one(std::numeric_limits<DurationMs>::max())) {
    }
  }

  // The least recently used of all kinds, if it was last used before `before`.
  bool passivate_one(DurationMs before) {
    Residents* oldest = nullptr;
    for (auto& residents : residents_) {
      const auto used = residents.oldest();
      if (!used || *used >= before) continue;
      before = *used;
      oldest = &residents;
    }
    if (oldest) oldest->passivate_oldest();
    return oldest != nullptr;
  }

  void tick() {
    if (stopping_) return;
    while (passivate_one(steady_now() - runtime_->options.passivate_idle_ms)) {
    }
    const auto began = runtime_->gauges.commit_began_ms.load(std::memory_order_relaxed);
    if (began != 0 && steady_now() - began > runtime_->options.stalled_append_ms)
      for (auto& residents : residents_) residents.tell_overdue(now());
    for (auto& residents : residents_) {
      if (!door_.empty() || residents.has_locks()) residents.expire_held(now());
    }
    for (auto& residents : residents_) residents.expire_away(now());
    self_->delayed_send(self_, shard_tick, Tick{});
  }

  // ---- the end

  caf::result<Stopped> stop() {
    stopping_ = true;
    to_open_ = 0;
    stopped_ = self_->make_response_promise<Stopped>();
    door_.clear();
    for (auto& residents : residents_) residents.close();
    if (reminders_ && is_open_) {
      auto on_end = [this] {
        reminders_ = nullptr;
        finish_if_empty();
      };
      self_->request(reminders_, caf::infinite, Stop{})
          .then([on_end](Stopped) { on_end(); }, [on_end](const caf::error&) { on_end(); });
      while (passivate_one(std::numeric_limits<DurationMs>::max())) {
      }
    }
    finish_if_empty();
    return stopped_;
  }

  void finish_if_empty() {
    if (left() > 0 || reminders_ || !stopped_.pending()) return;
    stopped_.deliver(Stopped{});
    self_->quit();
  }

  std::size_t left() const { return total(&Residents::size); }
  std::size_t staying() const { return total(&Residents::staying); }
  std::size_t inside() const { return total(&Residents::inside); }
  std::size_t total(std::size_t (Residents::*count)() const) const {
    std::size_t sum = 0;
    for (const auto& residents : residents_) sum += (residents.*count)();
    return sum;
  }

  Self* self_ = nullptr;
  const Runtime* runtime_ = nullptr;
  ShardNumber number_ = 0;
  caf::actor reminders_;
  std::vector<Residents> residents_;   // one for each kind
  std::deque<std::string> door_;       // those that wait to be let in
  std::vector<UsedActor> to_dismiss_;  // of an epoch that is over; the last ones first
  std::list<PendingLock> pending_locks_;
  bool is_open_ = false;
  bool stopping_ = false;
  bool ticks_ = false;
  Epoch to_open_ = 0;  // under this, when nobody is left; 0: not to be opened
  caf::typed_response_promise<Stopped> stopped_;
};

}  // namespace

caf::actor spawn_shard_of(ResidentKinds kinds, caf::actor_system& system, const Runtime& runtime,
                          ShardNumber shard) {
  return system.spawn(ShardActor::make, kinds, &runtime, shard);
}

}  // namespace usher
