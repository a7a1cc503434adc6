// The generic host of every aggregate: recover, decide, append, then set off effects and reply, in
// this order. Nothing leaves the actor (answer, effect) before
// the events that it depends on are durable.
//
// While an append is in flight commands wait; when it is done, all that wait are decided one after
// the other and appended as one: a hot ticket gets faster with contention instead of slower.
#pragma once

#include <algorithm>
#include <atomic>
#include <caf/event_based_actor.hpp>
#include <caf/stateful_actor.hpp>
#include <exception>
#include <limits>
#include <list>
#include <memory>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "actors/runtime/entities/recovery.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/hosting.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/outbox.hpp"
#include "actors/runtime/projections/derivation.hpp"
#include "actors/runtime/runtime.hpp"
#include "base/invariant.hpp"

namespace usher {

template <class A>
class AggregateHost {
 public:
  using Self = caf::stateful_actor<AggregateHost>;
  using State = typename A::State;
  using Event = typename A::Event;

  // Where an aggregate lives. `shard_actor` hears of its end; `reminders` of its reminders.
  struct Place {
    const Runtime* runtime;
    typename A::Key key;
    ShardNumber shard;
    Epoch epoch;
    caf::actor shard_actor;
    caf::actor reminders;
    // How many requests the actor had received when it was last idle. If that is all that the shard
    // has sent, the shard may reuse the actor by sending it a request for another key.
    std::shared_ptr<std::atomic<std::uint64_t>> finished =
        std::make_shared<std::atomic<std::uint64_t>>(0);
  };

  static caf::behavior make(Self* self, Place place) {
    self->state.self_ = self;
    self->state.place_.emplace(std::move(place));
    auto& host = self->state;
    self->set_exception_handler([&host](caf::scheduled_actor*, std::exception_ptr& error) {
      host.on_exception(error);
      return caf::error{caf::exit_reason::unhandled_exception};
    });
    return {
        [&host](Ask<A>& ask) { host.on_ask(std::move(ask)); },
        [&host](Get<A>& get) { host.on_get(std::move(get)); },
        [&host](Watch<A>& watch) { host.on_watch(std::move(watch)); },
        [&host](const Notice& notice) {
          std::visit([&host](const auto& what) { host.on(what); }, notice);
        },
    };
  }

 private:
  using Outcome = Answered<Seen<A>>;

  // A command that was decided; its answer waits for the append.
  struct Pending {
    Ask<A> ask;
    Outcome outcome;
    bool answered = false;  // early, because the journal stalled
  };
  struct Batch {
    std::vector<Pending> decisions;
    std::vector<Event> events;
    std::vector<std::pair<typename A::Effect, Trace>> effects;  // and whose request set them off
    std::shared_ptr<const State> state;                         // after the events
    std::vector<ReminderChange> reminders;
    bool gave_birth = false;
    std::vector<Get<A>> gets;  // that the journal would have answered with it already
  };
  const Runtime& runtime() const { return *place_->runtime; }
  TimeMs now() const { return runtime().clock.now_ms(); }
  Seen<A> seen() const { return {version_, state_}; }

  // ---- recovery

  // Not beside its own first append: that would count twice.
  bool must_recover() const {
    const bool is_appending = batch_ && !batch_->events.empty();
    return !recovered_ || (Hosted<A>::born_elsewhere && version_ == 0 && !is_appending);
  }

  // As the journal has it; nullopt: a reader has to look.
  std::optional<Seen<A>> from_memory() const {
    if (!runtime().options.recover_from_memory) return std::nullopt;
    auto known = stored_aggregate<A>(runtime().journal, place_->shard, place_->key, Reach::memory);
    return known ? std::optional{*std::move(known)} : std::nullopt;
  }

  // await() leaves everything else in the mailbox meanwhile: nothing sees a half-recovered state.
  template <class Then>
  void recover(const caf::actor& readers, TimeMs deadline, Then then,
               std::function<void(Failure)> otherwise) {
    if (now() > deadline) return otherwise(Failure::timed_out);
    auto job = recovery_job<A>(runtime(), place_->shard, place_->key, deadline);
    self_->request(readers, caf::infinite, std::move(job))
        .await(
            [this, then, otherwise](Recovered<A>& recovered) {
              if (recovered.is_late) return otherwise(Failure::timed_out);
              if (!recovered.outcome) {
                if (recovered.outcome.error() == StorageError::corrupt) note_damage();
                return otherwise(Failure::unavailable);
              }
              take_over(*recovered.outcome);
              then();
            },
            [otherwise](const caf::error&) { otherwise(Failure::overloaded); });
  }

  // Once, however often it is asked. (Its name may be somebody's address, so that is not said.)
  void note_damage() {
    if (!std::exchange(is_damaged_, true)) note_unreadable(runtime(), place_->shard);
  }

  void take_over(const Seen<A>& recovered) {
    recovered_ = true;
    version_ = recovered.version;
    state_ = recovered.state;
    notify_watchers();
  }

  // ---- messages

  void receive_for(const typename A::Key& key) {
    ++received_;
    if (key == place_->key) return;
    INVARIANT(is_idle() && watchers_.empty() && !leaving_ && !left_);
    place_->key = key;
    version_ = solo_ = 0;
    state_ = nullptr;
    recovered_ = false;
  }

  void on_ask(Ask<A>&& ask) {
    receive_for(ask.key);
    if (left_) return unheard_.emplace_back(std::move(ask)), void();
    when_recovered(std::move(ask), [this](Ask<A>&& heard) {
      if (!must_recover() || !runtime().has_rounds) return enqueue(std::move(heard));
      when_fresh(std::move(heard), [this](Ask<A> fresh) { enqueue(std::move(fresh)); });
    });
  }

  void on_get(Get<A>&& get) {
    receive_for(get.key);
    if (left_) return unheard_.emplace_back(std::move(get)), void();
    when_recovered(std::move(get), [this](Get<A> heard) {
      if (runtime().has_rounds)  // a round ends behind the word of all that was shown before it
        return when_fresh(std::move(heard), [this](const Get<A>& fresh) { answer(fresh); });
      batch_ ? answer_beside_append(std::move(heard)) : answer(heard);
      leave_if_idle();
    });
  }

  // Lists, histories and the feed show an append a moment before this actor hears that it is done,
  // and who has read it there must not miss it here. So he waits for that word if the journal has
  // it; and only then, as the disk may hang.
  void answer_beside_append(Get<A> get) {
    if (const auto stored = from_memory())
      return answer_not_before(stored->version, std::move(get));
    auto job = recovery_job<A>(runtime(), place_->shard, place_->key, get.deadline);
    const auto held = unheard_.emplace(unheard_.end(), std::move(get));
    const auto then = [this, held](const Recovered<A>& stored) {
      if (left_) return;  // its successor has it
      Get<A> waiting = std::get<Get<A>>(std::move(*held));
      unheard_.erase(held);
      if (stored.is_late) return turn_away(waiting.done, Failure::timed_out);
      if (!stored.outcome) return turn_away(waiting.done, Failure::unavailable);
      answer_not_before(stored.outcome->version, std::move(waiting));
      leave_if_idle();
    };
    self_->request(runtime().readers, caf::infinite, std::move(job))
        .then(then,
              [then](const caf::error&) { then({tl::unexpected(StorageError::unavailable)}); });
  }
  void answer_not_before(Version stored, Get<A> get) {
    if (!batch_ || stored <= version_) return answer(get);
    batch_->gets.push_back(std::move(get));
  }

  // A duty is repeated until it is done. Were it not read when it is late, its repeat would go to
  // the end of the same line, and be late again.
  template <class Request, class Then>
  void when_recovered(Request request, Then then) {
    if (!must_recover()) return then(std::move(request));
    if (const auto known = from_memory()) {
      take_over(*known);
      return then(std::move(request));
    }
    const auto held = std::make_shared<Request>(std::move(request));
    recover(
        is_duty(*held) ? runtime().duty : runtime().readers,
        is_duty(*held) ? std::numeric_limits<TimeMs>::max() : deadline_of(*held),
        [held, then] { then(std::move(*held)); },
        [this, held](Failure failure) { turn_away(held->done, failure); });
  }
  static bool is_duty(const Ask<A>& ask) { return ask.options.is_duty; }
  static bool is_duty(const Get<A>&) { return false; }

  // What is durable here may be old when another node leads the shard, and nobody here knows. And
  // one that is born elsewhere may have been shown by a node that has applied its birth sooner.
  template <class Request, class Then>
  void when_fresh(Request request, Then then) {
    const auto held = unheard_.emplace(unheard_.end(), std::move(request));
    ask_if_fresh([this, held, then](bool is_fresh) {
      if (left_) return;  // its successor has it
      Request fresh = std::get<Request>(std::move(*held));
      unheard_.erase(held);
      if (!is_fresh) return turn_away(fresh.done, Failure::unavailable);
      when_recovered(std::move(fresh), [this, then](Request known) {
        then(std::move(known));
        leave_if_idle();
      });
    });
  }

  void turn_away(const Callback<Seen<A>>& done, Failure failure) {
    refuse(done, failure);
    leave_if_idle();
  }

  template <class Then>
  void ask_if_fresh(Then then) {
    self_->request(runtime().journal_actor, caf::infinite, ReadRequest{place_->shard})
        .then([then](ReadAnswer answer) mutable { then(answer.is_fresh); },
              [then](const caf::error&) mutable { then(false); });
  }

  void answer(const Get<A>& get) const {
    if (now() > get.deadline) return refuse(get.done, Failure::timed_out);
    if (version_ == 0) return get.done(tl::unexpected(Refusal{rejections::not_found, 0, {}}));
    get.done(seen());
  }

  void enqueue(Ask<A>&& ask) {
    if (waiting_.size() >= runtime().options.waiting_commands_max)
      return refuse(ask.done, Failure::overloaded);
    waiting_.push_back(std::move(ask));
    if (!batch_) append_waiting();
  }

  void on(Passivate) {
    leaving_ = true;
    leave_if_idle();
  }

  // What waits was never proposed. What is in flight may be committed by another leader: it is
  // answered when that is known, or at its time.
  void on(Deposed) {
    if (left_) return;
    leaving_ = deposed_ = true;
    for (auto& ask : std::exchange(waiting_, {})) refuse(ask.done, Failure::unavailable);
    for (auto& watcher : std::exchange(watchers_, {})) refuse(watcher.done, Failure::unknown);
    leave_if_idle();
  }

  // The journal stalls: whoever's deadline has passed hears that the outcome is not known. What is
  // in flight stays in flight.
  void on(Overdue overdue) {
    const TimeMs at = overdue.now;
    if (batch_) {
      for (auto& decision : batch_->decisions) {
        if (decision.answered || at <= decision.ask.options.deadline) continue;
        decision.answered = true;
        // What was rejected is not in the append: why is not durable, but it is certainly not done.
        refuse(decision.ask.done, decision.outcome ? Failure::unknown : Failure::timed_out);
      }
    }
    // Not looked at yet, so certainly not executed.
    for (auto ask = waiting_.begin(); ask != waiting_.end();) {
      if (at <= ask->options.deadline) {
        ++ask;
        continue;
      }
      refuse(ask->done, Failure::timed_out);
      ask = waiting_.erase(ask);
    }
    expire_watchers(at);
    leave_if_idle();
  }

  // ---- decide and append

  void append_waiting() {
    if (deposed_)
      for (auto& ask : std::exchange(waiting_, {})) refuse(ask.done, Failure::unavailable);
    while (!batch_ && !waiting_.empty()) {
      Batch batch = decide_waiting();
      if (batch.events.empty() && !runtime().has_rounds) {
        publish(batch);
        continue;
      }
      batch_ = std::make_unique<Batch>(std::move(batch));
      // An answer without events is a read: it rests on what is here, and on nothing that is proved
      // by a commit.
      if (batch_->events.empty()) {
        ask_if_fresh([this](bool is_fresh) {
          on_appended(is_fresh ? tl::expected<Appended, StorageError>{}
                               : tl::unexpected(StorageError::stale_epoch));
        });
        continue;
      }
      Append append = to_append(*batch_);
      self_->request(runtime().journal_actor, caf::infinite, AppendRequest{std::move(append)})
          .then([this](const AppendAnswer& answered) { on_appended(answered.outcome); },
                [this](const caf::error&) {
                  on_appended(tl::unexpected(StorageError::unavailable));
                });
    }
    leave_if_idle();
  }

  Batch decide_waiting() {
    Batch batch;
    batch.state = state_;
    const std::size_t most = solo_ > 0 ? 1 : runtime().options.batch_commands_max;
    if (solo_ > 0) --solo_;
    while (!waiting_.empty() && batch.decisions.size() < most) {
      Ask<A> ask = std::move(waiting_.front());
      waiting_.pop_front();
      const TimeMs at = now();
      if (at > ask.options.deadline) {
        refuse(ask.done, Failure::timed_out);
        continue;
      }
      Outcome outcome = decide(batch, ask, std::max(at, ask.not_before));
      batch.decisions.push_back({std::move(ask), std::move(outcome)});
    }
    return batch;
  }

  Outcome decide(Batch& batch, const Ask<A>& ask, TimeMs at) {
    const Version version = version_ + batch.events.size();
    auto decided = A::decide(batch.state.get(), ask.command, at);
    if (!decided) {
      Refusal refusal{decided.error(), version, {}};
      Hosted<A>::explain(refusal, batch.state.get(), ask.command);
      return tl::unexpected(std::move(refusal));
    }
    if (ask.options.if_version && *ask.options.if_version != version)
      return tl::unexpected(Refusal{rejections::stale_version, version, {}});
    for (auto& event : decided->events) {
      batch.events.push_back(as_written<A>(std::move(event)));
      batch.state =
          std::make_shared<const State>(A::evolve(batch.state.get(), batch.events.back()));
    }
    for (auto& effect : decided->effects) batch.effects.emplace_back(std::move(effect), ask.trace);
    INVARIANT(batch.state != nullptr);
    return Seen<A>{version_ + batch.events.size(), batch.state};
  }

  Append to_append(Batch& batch) {
    const std::string stream = stream_of(place_->key);
    Derived derived = derive<A>(place_->key, state_.get(), version_, batch.events, *batch.state);
    batch.gave_birth = !derived.births.empty();
    if (runtime().options.attaches)
      Hosted<A>::attach({stream, slot_of(place_->key), version_, now()}, place_->key, state_.get(),
                        batch.events, *batch.state, derived);
    Append append;
    append.shard = place_->shard;
    append.epoch = place_->epoch;
    append.streams.reserve(1 + derived.births.size());
    append.streams.push_back({stream, version_, {}, encode_state(*batch.state)});
    for (const auto& event : batch.events) append.streams[0].records.push_back(encode(event));
    for (auto& birth : derived.births) append.streams.push_back(std::move(birth));
    if (!runtime().options.keep_snapshots)
      for (auto& each : append.streams) each.state.reset();
    append.reminders = std::move(derived.reminders);
    append.rows = std::move(derived.rows);
    batch.reminders = append.reminders;
    return append;
  }

  void on_appended(const tl::expected<Appended, StorageError>& outcome) {
    INVARIANT(batch_ != nullptr);  // one append in flight at a time, answered once
    const auto appended = std::exchange(batch_, nullptr);
    if (!outcome) return on_refused(*appended, outcome.error());
    try {
      take_in(*appended, outcome->first_offset);
    } catch (...) {
      // It is durable. Who has not heard of it must not hear that it was not executed, and the
      // reminder actor may have missed what it should keep: only a restart is sure to mend that.
      for (auto& decision : appended->decisions) refuse_if_open(decision, Failure::unknown);
      runtime().gauges.actor_failed.store(true);
      throw;
    }
    append_waiting();
  }

  void take_in(Batch& batch, Offset at) {
    // Without events nothing has changed by it; but one that did not exist may have been born
    // since.
    if (!batch.events.empty()) {
      version_ += batch.events.size();
      state_ = batch.state;
    }
    if (!batch.reminders.empty())
      self_->send(place_->reminders, RemindersChanged{std::move(batch.reminders), at});
    publish(batch);
    for (const Get<A>& get : batch.gets) answer(get);
    notify_watchers();
  }

  // Everything in the batch is durable (or needed nothing to become so): effects, then answers. So
  // whoever was answered that an order is off, and reserves its ticket, is behind the release.
  void publish(Batch& batch) {
    // What is set off twice is set off by who leads now: a reminder tells it.
    if (!batch.effects.empty() && !deposed_) {
      const Outbox outbox{self_, runtime()};
      for (const auto& [effect, trace] : batch.effects) {
        const Tracing tracing{trace};
        Hosted<A>::perform(outbox, place_->key, effect);
      }
    }
    for (auto& decision : batch.decisions) {
      if (decision.answered) continue;
      const auto& until = decision.ask.until;
      if (decision.outcome && until && !until->holds(*decision.outcome))
        watch({*until, decision.ask.options.deadline, std::move(decision.ask.done)});
      else
        decision.ask.done(std::move(decision.outcome));
    }
  }

  void on_refused(Batch& batch, StorageError error) {
    // Nothing was written. One command of many may be to blame, by giving birth to what exists
    // already: each is tried once more, alone.
    if (error == StorageError::wrong_version && batch.gave_birth) {
      if (batch.decisions.size() > 1) {
        solo_ += batch.decisions.size();
        for (auto decision = batch.decisions.rbegin(); decision != batch.decisions.rend();
             ++decision)
          if (!decision->answered) waiting_.push_front(std::move(decision->ask));
        return append_waiting();
      }
      if (auto& only = batch.decisions[0]; !only.answered)
        only.ask.done(tl::unexpected(Refusal{rejections::already_exists, version_, {}}));
      return append_waiting();
    }
    // A failed append may still be on disk: only a restart from the journal knows. A wrong version
    // or an old epoch means that this incarnation was deposed: nothing was written.
    const bool is_open = error == StorageError::unavailable || error == StorageError::undecided;
    const Failure failure = is_open ? Failure::unknown : Failure::unavailable;
    for (auto& decision : batch.decisions)
      if (!decision.answered) refuse(decision.ask.done, failure);
    for (auto& watcher : std::exchange(watchers_, {})) refuse(watcher.done, Failure::unknown);
    leave();
  }

  // ---- watchers

  void watch(Watch<A> watcher) {
    const DurationMs wait = std::max<DurationMs>(watcher.deadline - now(), 0);
    self_->delayed_send(self_, std::chrono::milliseconds(wait + 1),
                        Notice{Overdue{watcher.deadline + 1}});
    watchers_.push_back(std::move(watcher));
  }

  // One that waited for the predecessor.
  void on_watch(Watch<A> watcher) {
    watch(std::move(watcher));
    if (recovered_ && !left_) notify_watchers();
  }

  void notify_watchers() {
    if (version_ == 0) return;
    take_watchers([this](const Watch<A>& watcher) { return watcher.until.holds(seen()); },
                  [this](Watch<A>& watcher) { watcher.done(seen()); });
  }

  void expire_watchers(TimeMs at) {
    take_watchers([at](const Watch<A>& watcher) { return at > watcher.deadline; },
                  [](Watch<A>& watcher) { refuse(watcher.done, Failure::unknown); });
  }

  template <class Which, class Then>
  void take_watchers(Which which, Then then) {
    auto taken = std::stable_partition(watchers_.begin(), watchers_.end(),
                                       [&](const Watch<A>& watcher) { return !which(watcher); });
    std::vector<Watch<A>> out{std::make_move_iterator(taken),
                              std::make_move_iterator(watchers_.end())};
    watchers_.erase(taken, watchers_.end());
    for (auto& watcher : out) then(watcher);
  }

  // ---- the end

  // Who waits for something that may take long, such as a payment, keeps nobody in memory.
  void leave_if_idle() {
    if (left_ || !is_idle()) return;
    if (leaving_) return leave();
    if (watchers_.empty() && !is_damaged_)
      place_->finished->store(received_, std::memory_order_release);
  }
  [[nodiscard]] bool is_idle() const { return !batch_ && waiting_.empty() && unheard_.empty(); }

  // Its next incarnation starts from the journal. What came for this one and was not looked at is
  // refused as not done when the mailbox goes.
  void on_exception(const std::exception_ptr& error) {
    note_failure(runtime(), "an aggregate", error);
    if (batch_) {
      // The append may come to be behind the back of the next incarnation.
      for (auto& decision : batch_->decisions) refuse_if_open(decision, Failure::unknown);
      runtime().gauges.actor_failed.store(true);
    }
    for (auto& ask : waiting_) refuse(ask.done, Failure::unavailable);
    if (!left_) self_->send(place_->shard_actor, Leaving<A>{place_->key});
    self_->send(place_->shard_actor,
                Gone<A>{place_->key, std::move(unheard_), std::move(watchers_)});
  }

  static void refuse_if_open(Pending& decision, Failure failure) {
    if (!decision.answered && decision.ask.done) refuse(decision.ask.done, failure);
  }

  // Looks at nothing more: what still comes is for its successor.
  void leave() {
    INVARIANT(!left_ && !batch_);
    left_ = true;
    for (auto& ask : waiting_) refuse(ask.done, Failure::unavailable);
    waiting_.clear();
    self_->send(place_->shard_actor, Leaving<A>{place_->key});
  }

  // Behind everything that the shard sent before it knew.
  void on(Farewell) {
    self_->send(place_->shard_actor,
                Gone<A>{place_->key, std::move(unheard_), std::move(watchers_)});
    self_->quit();
  }

  static void refuse(const Callback<Seen<A>>& done, Failure failure) { done(failed_with(failure)); }

  Self* self_ = nullptr;
  std::optional<Place> place_;
  Version version_ = 0;                 // durable
  std::shared_ptr<const State> state_;  // durable; null: does not exist
  std::list<Ask<A>> waiting_;           // while it is empty a list holds no memory; a deque does
  std::unique_ptr<Batch> batch_;        // in flight
  std::vector<Watch<A>> watchers_;
  std::size_t solo_ = 0;        // so many commands are appended alone
  std::uint64_t received_ = 0;  // asks and gets
  bool recovered_ = false;
  bool is_damaged_ = false;  // and that was said
  bool leaving_ = false;
  bool deposed_ = false;
  bool left_ = false;
  // For its successor, if it leaves: those that wait for a round, and what comes after it has left.
  std::list<std::variant<Ask<A>, Get<A>>> unheard_;
};

}  // namespace usher
