#include "actors/runtime/queries/log_tail.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <chrono>
#include <utility>

#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/steady_time.hpp"

namespace usher {

struct TailWanted {
  Callback<LogPosition> caught_up;  // may be empty
};
struct TailPolled {
  Answered<LogPage> page;
  bool skips = false;
};

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::TailWanted)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::TailPolled)

namespace usher {
namespace {

std::size_t kept_bytes(const FeedRecord& fed) {
  return sizeof fed + fed.record.stream.size() + fed.record.payload.size();
}

}  // namespace

// Keeps at most one poll in flight.
class LogTail::Poller {
 public:
  using Self = caf::stateful_actor<Poller>;

  static caf::behavior make(Self* self, LogTail* tail) {
    needs_a_restart(self, tail->log_.queries().runtime(), "the log tail");
    self->state.self_ = self;
    self->state.tail_ = tail;
    return {
        [self](TailWanted& wanted) {
          if (wanted.caught_up) self->state.arrived_.push_back(std::move(wanted.caught_up));
          self->state.poll();
        },
        [self](TailPolled& polled) { self->state.on_polled(polled); },
        [self](Tick) {
          self->state.has_timer_ = false;
          self->state.poll();
        },
        [self](Stop) {
          self->state.refuse_waiters({Failure::unavailable, 0, {}});
          self->state.arrived_.clear();
          self->quit();
          return Stopped{};
        },
    };
  }

 private:
  struct Waiter {
    Callback<LogPosition> done;
    LogPosition target;  // empty until its fenced poll returns
  };

  void poll() {
    if (is_polling_) return;
    auto range = tail_->next_range();
    tail_->is_running_ = range.has_value();
    if (!range) return;
    const bool skips = range->limit == 0;
    const DurationMs now = steady_ms(*self_);
    const bool is_fenced =
        skips || !arrived_.empty() || tail_->is_failing_ || now - fenced_at_ >= fence_every_ms;
    if (is_fenced) fenced_at_ = now;
    for (auto& done : std::exchange(arrived_, {})) waiters_.push_back({std::move(done), {}});
    is_polling_ = true;
    tail_->log_.read(*std::move(range),
                     is_fenced ? ClusterLog::Mode::fenced : ClusterLog::Mode::unfenced, "log tail",
                     [to = caf::actor{self_}, skips](Answered<LogPage> page) {
                       caf::anon_send(to, TailPolled{std::move(page), skips});
                     });
  }

  void on_polled(TailPolled& polled) {
    is_polling_ = false;
    auto& page = polled.page;
    tail_->is_failing_ = !page && page.error().why != decltype(Refusal::why){Failure::overloaded};
    if (page) {
      polled.skips ? tail_->skip_to(page->ends) : tail_->append(std::move(page->records));
      answer_waiters(page->ends);
    } else {
      refuse_waiters(page.error());
    }
    if (page && (page->has_more || !arrived_.empty())) return poll();
    if (!std::exchange(has_timer_, true))
      self_->delayed_send(self_, std::chrono::milliseconds{poll_ms}, Tick{});
  }

  void answer_waiters(const LogPosition& ends) {
    const LogPosition position = tail_->position();
    for (Waiter& waiter : std::exchange(waiters_, {})) {
      if (waiter.target.empty()) waiter.target = ends;
      if (is_at_or_before(waiter.target, position))
        waiter.done(position);
      else
        waiters_.push_back(std::move(waiter));
    }
  }

  void refuse_waiters(const Refusal& refusal) {
    for (const Waiter& waiter : std::exchange(waiters_, {})) waiter.done(std::unexpected(refusal));
  }

  Self* self_ = nullptr;
  LogTail* tail_ = nullptr;
  std::vector<Callback<LogPosition>> arrived_;  // since the last poll began
  std::vector<Waiter> waiters_;
  DurationMs fenced_at_ = 0;
  bool is_polling_ = false, has_timer_ = false;
};

LogTail::LogTail(caf::actor_system& system, const ClusterLog& log, Starts starts)
    : log_(log),
      starts_(starts),
      actor_(std::make_shared<const caf::actor>(system.spawn<caf::lazy_init>(Poller::make, this))) {
  const Journal& journal = log.queries().runtime().journal;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    position_.push_back(journal.shard_end(shard));
}

bool LogTail::is_active() const {
  if (is_active_) return true;
  const Runtime& runtime = log_.queries().runtime();
  if (!log_.queries().holds_all() || !runtime.journal.has_feed() ||
      (starts_ == Starts::with_placement && runtime.directory.is_placed()))
    is_active_ = true;
  return is_active_;
}

void LogTail::pass_local(const std::vector<FeedRecord>& records,
                         const std::function<void()>& publish) {
  if (is_active_) return;
  const std::lock_guard lock{mutex_};
  if (is_active()) return;
  publish();
  for (const FeedRecord& each : records) position_[each.record.shard] = each.record.offset + 1;
}

LogTail::Lease LogTail::lease() {
  const std::lock_guard lock{mutex_};
  if (Lease held = lease_.lock()) return held;
  Lease first = std::make_shared<const char>();
  lease_ = first;
  may_skip_ = is_active();
  return first;
}

void LogTail::catch_up(Callback<LogPosition> done) {
  if (auto admitted = log_.queries().door().admit(std::move(done)))
    caf::anon_send(*actor_, TailWanted{std::move(admitted)});
}

bool LogTail::keep_running() {
  if (is_active() && !is_running_ && !is_running_.exchange(true))
    caf::anon_send(*actor_, TailWanted{});
  return !is_failing_;
}

LogPosition LogTail::position() const {
  const std::lock_guard lock{mutex_};
  return position_;
}

std::optional<LogTail::Recent> LogTail::recent(FeedSeq after, std::size_t limit) const {
  const std::lock_guard lock{mutex_};
  const FeedSeq end = records_before(position_);
  if (after > end || end - after > recent_.size()) return std::nullopt;
  Recent found{position_, {}};
  for (std::size_t i = recent_.size() - (end - after); i < recent_.size(); ++i) {
    --found.before[recent_[i].record.shard];
    if (found.records.size() < limit) found.records.push_back(recent_[i]);
  }
  return found;
}

// nullopt: nobody holds a lease.
std::optional<LogRange> LogTail::next_range() {
  const std::lock_guard lock{mutex_};
  if (!lease_.expired()) return LogRange{position_, {}, may_skip_ ? 0 : log_page_records_max};
  recent_.clear();
  recent_bytes_ = 0;
  return std::nullopt;
}

void LogTail::skip_to(const LogPosition& position) {
  const std::lock_guard lock{mutex_};
  may_skip_ = false;
  position_ = position;
  recent_.clear();
  recent_bytes_ = 0;
  if (listener_) listener_(position_, {});
}

void LogTail::append(std::vector<FeedRecord> records) {
  if (records.empty()) return;
  const std::lock_guard lock{mutex_};
  if (listener_) listener_(position_, records);
  for (FeedRecord& each : records) {
    ++position_[each.record.shard];
    recent_bytes_ += kept_bytes(each);
    recent_.push_back(std::move(each));
  }
  for (; recent_bytes_ > recent_bytes_max; recent_.pop_front())
    recent_bytes_ -= kept_bytes(recent_.front());
}

}  // namespace usher
