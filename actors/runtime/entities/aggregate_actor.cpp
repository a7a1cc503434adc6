#include "actors/runtime/entities/aggregate_actor.hpp"

#include <algorithm>
#include <exception>
#include <limits>

#include "base/invariant.hpp"

namespace usher {
namespace {

class GenericHost {
 public:
  const char* name = "";  // CAF reports it as the actor's name

  void set_up(caf::event_based_actor* self, const ResidentKind& kind, HostPlace place) {
    name = kind.name.c_str();
    self_ = self;
    kind_ = &kind;
    place_ = std::move(place);
  }

  caf::behavior behavior() {
    self_->set_exception_handler([this](caf::scheduled_actor*, std::exception_ptr& error) {
      on_exception(error);
      return caf::error{caf::exit_reason::unhandled_exception};
    });
    self_->set_default_handler([this](caf::scheduled_actor*, caf::message_view& view) {
      RequestPtr request = take_request(view.content());
      if (!request) {
        ShardMessage typed = kind_->adopt(view.content());
        if (!std::holds_alternative<RequestPtr>(typed)) return caf::print_and_drop(self_, view);
        request = std::get<RequestPtr>(std::move(typed));
      }
      on_request(std::move(request));
      return caf::result<caf::message>{caf::message{}};
    });
    return {
        [this](HostWatch& watch) { on_watch(std::move(watch.watcher)); },
        [this](const Notice& notice) {
          std::visit([this](const auto& what) { this->on(what); }, notice);
        },
    };
  }

 private:
  using Batch = CommandBatch;

  const Runtime& runtime() const { return *place_.runtime; }
  TimeMs now() const { return runtime().clock.now_ms(); }
  AnySeen seen() const { return {version_, state_}; }

  // ---- recovery

  // Not beside its own first append: that would count twice.
  bool must_recover() const {
    const bool is_appending = batch_ && batch_->has_events;
    return !recovered_ || (kind_->born_elsewhere && version_ == 0 && !is_appending);
  }

  // As the journal has it; nullopt: a reader has to look.
  std::optional<AnySeen> from_memory() const {
    if (!runtime().options.recover_from_memory) return std::nullopt;
    auto known =
        stored_aggregate<AnyAggregate>(runtime().journal, place_.shard, place_.key, Reach::memory);
    return known ? std::optional{*std::move(known)} : std::nullopt;
  }

  // await() leaves everything else in the mailbox meanwhile: nothing sees a half-recovered state.
  void recover(const caf::actor& readers, TimeMs deadline, std::function<void()> then,
               std::function<void(Failure)> otherwise) {
    if (now() > deadline) return otherwise(Failure::timed_out);
    auto job = recovery_job<AnyAggregate>(runtime(), place_.shard, place_.key, deadline);
    self_->request(readers, caf::infinite, std::move(job))
        .await(
            [this, then, otherwise](Recovered<AnyAggregate>& recovered) {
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
    if (!std::exchange(is_damaged_, true)) note_unreadable(runtime(), place_.shard);
  }

  void take_over(const AnySeen& recovered) {
    recovered_ = true;
    version_ = recovered.version;
    state_ = recovered.state;
    notify_watchers();
  }

  // ---- messages

  void receive_for(const std::string& stream) {
    ++received_;
    if (stream == place_.key.stream) return;
    INVARIANT(is_idle() && watchers_.empty() && !leaving_ && !left_);
    place_.key.stream = stream;
    version_ = solo_ = 0;
    state_ = nullptr;
    recovered_ = false;
  }

  void on_request(RequestPtr request) {
    receive_for(request->stream);
    if (left_) return unheard_.push_back(std::move(request));
    if (request->is_ask) return on_ask(std::move(request));
    on_get(std::move(request));
  }

  void on_ask(RequestPtr ask) {
    when_recovered(std::move(ask), [this](RequestPtr heard) {
      if (!must_recover() || !runtime().has_rounds) return enqueue(std::move(heard));
      when_fresh(std::move(heard), [this](RequestPtr fresh) { enqueue(std::move(fresh)); });
    });
  }

  void on_get(RequestPtr get) {
    when_recovered(std::move(get), [this](RequestPtr heard) {
      if (runtime().has_rounds)  // a round ends behind the word of all that was shown before it
        return when_fresh(std::move(heard), [this](const RequestPtr& fresh) { answer(fresh); });
      batch_ ? answer_beside_append(std::move(heard)) : answer(heard);
      leave_if_idle();
    });
  }

  // Lists, histories and the feed show an append a moment before this actor hears that it is done,
  // and who has read it there must not miss it here. So he waits for that word if the journal has
  // it; and only then, as the disk may hang.
  void answer_beside_append(RequestPtr get) {
    if (runtime().options.recover_from_memory) {  // only the version matters, so nothing is decoded
      const auto snapshot =
          runtime().journal.read_snapshot(place_.shard, place_.key.stream, Reach::memory);
      if (snapshot && *snapshot) return answer_not_before((*snapshot)->version, std::move(get));
    }
    if (const auto stored = from_memory())
      return answer_not_before(stored->version, std::move(get));
    auto job = recovery_job<AnyAggregate>(runtime(), place_.shard, place_.key, get->deadline());
    const auto held = unheard_.emplace(unheard_.end(), std::move(get));
    const auto then = [this, held](const Recovered<AnyAggregate>& stored) {
      if (left_) return;  // its successor has it
      RequestPtr waiting = std::move(*held);
      unheard_.erase(held);
      if (stored.is_late) return turn_away(*waiting, Failure::timed_out);
      if (!stored.outcome) return turn_away(*waiting, Failure::unavailable);
      answer_not_before(stored.outcome->version, std::move(waiting));
      leave_if_idle();
    };
    self_->request(runtime().readers, caf::infinite, std::move(job))
        .then(then,
              [then](const caf::error&) { then({std::unexpected(StorageError::unavailable)}); });
  }
  void answer_not_before(Version stored, RequestPtr get) {
    if (!batch_ || stored <= version_) return answer(get);
    batch_->gets.push_back(std::move(get));
  }

  // A duty is repeated until it is done. Were it not read when it is late, its repeat would go to
  // the end of the same line, and be late again.
  template <class Then>
  void when_recovered(RequestPtr request, Then then) {
    if (!must_recover()) return then(std::move(request));
    if (const auto known = from_memory()) {
      take_over(*known);
      return then(std::move(request));
    }
    const AskOptions options = request->options();
    recover(
        options.is_duty ? runtime().duty : runtime().readers,
        options.is_duty ? std::numeric_limits<TimeMs>::max() : options.deadline,
        [request, then] { then(request); },
        [this, request](Failure failure) { turn_away(*request, failure); });
  }

  // What is durable here may be old when another node leads the shard, and nobody here knows. And
  // one that is born elsewhere may have been shown by a node that has applied its birth sooner.
  template <class Then>
  void when_fresh(RequestPtr request, Then then) {
    const auto held = unheard_.emplace(unheard_.end(), std::move(request));
    ask_if_fresh([this, held, then](bool is_fresh) {
      if (left_) return;  // its successor has it
      RequestPtr fresh = std::move(*held);
      unheard_.erase(held);
      if (!is_fresh) return turn_away(*fresh, Failure::unavailable);
      when_recovered(std::move(fresh), [this, then](RequestPtr known) {
        then(std::move(known));
        leave_if_idle();
      });
    });
  }

  void turn_away(const AnyRequest& request, Failure failure) {
    request.refuse(failure);
    leave_if_idle();
  }

  template <class Then>
  void ask_if_fresh(Then then) {
    self_->request(runtime().journal_actor, caf::infinite, ReadRequest{place_.shard})
        .then([then](ReadAnswer answer) mutable { then(answer.is_fresh); },
              [then](const caf::error&) mutable { then(false); });
  }

  void answer(const RequestPtr& get) const {
    if (now() > get->deadline()) return get->refuse(Failure::timed_out);
    if (version_ == 0) return get->answer(std::unexpected(Refusal{rejections::not_found, 0, {}}));
    get->answer(seen());
  }

  void enqueue(RequestPtr ask) {
    if (waiting_.size() >= runtime().options.waiting_commands_max)
      return ask->refuse(Failure::overloaded);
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
    for (auto& ask : std::exchange(waiting_, {})) ask->refuse(Failure::unavailable);
    for (auto& watcher : std::exchange(watchers_, {})) watcher->refuse(Failure::unknown);
    leave_if_idle();
  }

  // The journal stalls: whoever's deadline has passed hears that the outcome is not known. What is
  // in flight stays in flight.
  void on(Overdue overdue) {
    const TimeMs at = overdue.now;
    if (batch_) {
      for (auto& decision : batch_->decisions) {
        if (decision.answered || at <= decision.ask->deadline()) continue;
        decision.answered = true;
        // What was rejected is not in the append: why is not durable, but it is certainly not done.
        decision.ask->refuse(decision.outcome ? Failure::unknown : Failure::timed_out);
      }
    }
    // Not looked at yet, so certainly not executed.
    for (auto ask = waiting_.begin(); ask != waiting_.end();) {
      if (at <= (*ask)->deadline()) {
        ++ask;
        continue;
      }
      (*ask)->refuse(Failure::timed_out);
      ask = waiting_.erase(ask);
    }
    expire_watchers(at);
    if (alarm_at_ == at) set_next_alarm();
    leave_if_idle();
  }

  // ---- decide and append

  void append_waiting() {
    if (deposed_)
      for (auto& ask : std::exchange(waiting_, {})) ask->refuse(Failure::unavailable);
    while (!batch_ && !waiting_.empty()) {
      auto batch = decide_waiting();
      if (!batch->has_events && !runtime().has_rounds) {
        publish(*batch);
        continue;
      }
      batch_ = std::move(batch);
      // An answer without events is a read: it rests on what is here, and on nothing that is proved
      // by a commit.
      if (!batch_->has_events) {
        ask_if_fresh([this](bool is_fresh) {
          on_appended(is_fresh ? std::expected<Appended, StorageError>{}
                               : std::unexpected(StorageError::stale_epoch));
        });
        continue;
      }
      AppendRequest request{to_append(*batch_), place_.reminders};
      self_->request(runtime().journal_actor, caf::infinite, std::move(request))
          .then([this](const AppendAnswer& answered) { on_appended(answered.outcome); },
                [this](const caf::error&) {
                  on_appended(std::unexpected(StorageError::unavailable));
                });
    }
    leave_if_idle();
  }

  std::unique_ptr<Batch> decide_waiting() {
    auto batch = kind_->new_batch();
    batch->after = seen();
    const std::size_t most = solo_ > 0 ? 1 : runtime().options.batch_commands_max;
    if (solo_ > 0) --solo_;
    while (!waiting_.empty() && batch->decisions.size() < most) {
      RequestPtr ask = std::move(waiting_.front());
      waiting_.pop_front();
      const TimeMs at = now();
      if (at > ask->deadline()) {
        ask->refuse(Failure::timed_out);
        continue;
      }
      auto outcome = batch->decide(*ask, at);
      batch->decisions.push_back({std::move(ask), std::move(outcome)});
    }
    batch->has_events = batch->after.version != version_;
    return batch;
  }

  Append to_append(Batch& batch) {
    StreamAppend part{place_.key.stream, version_, {}};
    Derived derived = batch.write(runtime(), state_.get(), part);
    Append append;
    append.shard = place_.shard;
    append.epoch = place_.epoch;
    append.streams.reserve(1 + derived.births.size());
    append.streams.push_back(std::move(part));
    for (auto& birth : derived.births) append.streams.push_back(std::move(birth));
    if (!runtime().options.keep_snapshots)
      for (auto& each : append.streams) each.state.reset();
    append.reminders = std::move(derived.reminders);
    append.rows = std::move(derived.rows);
    return append;
  }

  void on_appended(const std::expected<Appended, StorageError>& outcome) {
    INVARIANT(batch_ != nullptr);  // one append in flight at a time, answered once
    const auto appended = std::exchange(batch_, nullptr);
    if (!outcome) return on_refused(*appended, outcome.error());
    try {
      take_in(*appended);
    } catch (...) {
      // It is durable, so nobody may hear that it was not executed.
      for (auto& decision : appended->decisions) refuse_if_open(decision, Failure::unknown);
      runtime().gauges.actor_failed.store(true);
      throw;
    }
    append_waiting();
  }

  void take_in(Batch& batch) {
    // Without events nothing has changed by it; but one that did not exist may have been born
    // since.
    if (batch.has_events) {
      version_ = batch.after.version;
      state_ = batch.after.state;
    }
    publish(batch);
    for (const RequestPtr& get : batch.gets) answer(get);
    notify_watchers();
  }

  // Everything in the batch is durable (or needed nothing to become so): effects, then answers. So
  // whoever was answered that an order is off, and reserves its ticket, is behind the release.
  void publish(Batch& batch) {
    // What is set off twice is set off by who leads now: a reminder tells it.
    const bool ends_a_wait =
        batch.has_events && std::ranges::any_of(watchers_, [&](const RequestPtr& watcher) {
          return !watcher->keeps_waiting(batch.after);
        });
    if (!deposed_) batch.perform(Outbox{self_, runtime(), ends_a_wait});
    for (auto& decision : batch.decisions) {
      if (decision.answered) continue;
      if (decision.outcome && decision.ask->keeps_waiting(*decision.outcome))
        watch(std::move(decision.ask));
      else
        decision.ask->answer(std::move(decision.outcome));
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
        only.ask->answer(std::unexpected(Refusal{rejections::already_exists, version_, {}}));
      return append_waiting();
    }
    // A failed append may still be on disk: only a restart from the journal knows. A wrong version
    // or an old epoch means that this incarnation was deposed: nothing was written.
    const bool is_open = error == StorageError::unavailable || error == StorageError::undecided;
    const Failure failure = is_open ? Failure::unknown : Failure::unavailable;
    for (auto& decision : batch.decisions)
      if (!decision.answered) decision.ask->refuse(failure);
    for (auto& watcher : std::exchange(watchers_, {})) watcher->refuse(Failure::unknown);
    leave();
  }

  // ---- watchers

  void watch(RequestPtr watcher) {
    const TimeMs late_at = watcher->deadline() + 1;
    if (!alarm_at_ || late_at < *alarm_at_) set_alarm(late_at, now());
    watchers_.push_back(std::move(watcher));
  }

  // Most waits end early, so they share one alarm, also across the aggregates of a reused actor.
  void set_alarm(TimeMs at, TimeMs from) {
    alarm_at_ = at;
    self_->delayed_send(self_, std::chrono::milliseconds(std::max<DurationMs>(at - from, 1)),
                        Notice{Overdue{at}});
  }

  // The clock may have been set back since the alarm that has just rung was set.
  void set_next_alarm() {
    const TimeMs rung_at = std::exchange(alarm_at_, std::nullopt).value();
    const auto first = std::ranges::min_element(watchers_, {}, &AnyRequest::deadline);
    if (first != watchers_.end()) set_alarm((*first)->deadline() + 1, std::max(now(), rung_at));
  }

  // One that waited for the predecessor.
  void on_watch(RequestPtr watcher) {
    watch(std::move(watcher));
    if (recovered_ && !left_) notify_watchers();
  }

  void notify_watchers() {
    if (version_ == 0 || watchers_.empty()) return;
    take_watchers([this](const RequestPtr& watcher) { return !watcher->keeps_waiting(seen()); },
                  [this](RequestPtr& watcher) { watcher->answer(seen()); });
  }

  void expire_watchers(TimeMs at) {
    take_watchers([at](const RequestPtr& watcher) { return at > watcher->deadline(); },
                  [](RequestPtr& watcher) { watcher->refuse(Failure::unknown); });
  }

  template <class Which, class Then>
  void take_watchers(Which which, Then then) {
    if (std::ranges::none_of(watchers_, which)) return;
    auto taken = std::stable_partition(watchers_.begin(), watchers_.end(),
                                       [&](const RequestPtr& watcher) { return !which(watcher); });
    std::vector<RequestPtr> out{std::make_move_iterator(taken),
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
      place_.finished->store(received_, std::memory_order_release);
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
    for (auto& ask : waiting_) ask->refuse(Failure::unavailable);
    if (!left_) self_->send(place_.shard_actor, HostLeaving{place_.key.stream});
    self_->send(place_.shard_actor,
                HostGone{place_.key.stream, std::move(unheard_), std::move(watchers_)});
  }

  static void refuse_if_open(Batch::Pending& decision, Failure failure) {
    if (!decision.answered && decision.ask) decision.ask->refuse(failure);
  }

  // Looks at nothing more: what still comes is for its successor.
  void leave() {
    INVARIANT(!left_ && !batch_);
    left_ = true;
    for (auto& ask : waiting_) ask->refuse(Failure::unavailable);
    waiting_.clear();
    self_->send(place_.shard_actor, HostLeaving{place_.key.stream});
  }

  // Behind everything that the shard sent before it knew.
  void on(Farewell) {
    self_->send(place_.shard_actor,
                HostGone{place_.key.stream, std::move(unheard_), std::move(watchers_)});
    self_->quit();
  }

  caf::event_based_actor* self_ = nullptr;
  const ResidentKind* kind_ = nullptr;
  HostPlace place_{};
  Version version_ = 0;            // durable
  AnyState state_;                 // durable; null: does not exist
  std::list<RequestPtr> waiting_;  // while it is empty a list holds no memory; a deque does
  std::unique_ptr<Batch> batch_;   // in flight
  std::vector<RequestPtr> watchers_;
  std::optional<TimeMs> alarm_at_;  // no watcher is late before it
  std::size_t solo_ = 0;            // so many commands are appended alone
  std::uint64_t received_ = 0;      // asks and gets
  bool recovered_ = false;
  bool is_damaged_ = false;  // and that was said
  bool leaving_ = false;
  bool deposed_ = false;
  bool left_ = false;
  // For its successor, if it leaves: those that wait for a round, and what comes after it has left.
  std::list<RequestPtr> unheard_;
};

// stateful_actor destroys the host when the actor ends, which answers the requests that it holds.
struct AggregateActor final : caf::stateful_actor<GenericHost> {
  AggregateActor(caf::actor_config& config, const ResidentKind* kind, HostPlace place)
      : stateful_actor(config) {
    state.set_up(this, *kind, std::move(place));
  }
  caf::behavior make_behavior() override { return state.behavior(); }
};

}  // namespace

CommandBatch::~CommandBatch() = default;

caf::actor spawn_aggregate_actor(caf::event_based_actor* parent, const ResidentKind& kind,
                                 HostPlace& place) {
  place.finished = std::make_shared<std::atomic<std::uint64_t>>(0);
  return parent->spawn<AggregateActor, caf::lazy_init>(&kind, place);
}

}  // namespace usher
