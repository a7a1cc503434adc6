#include "actors/runtime/scheduling/fair_line.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/exit_reason.hpp>
#include <caf/response_promise.hpp>
#include <caf/stateful_actor.hpp>
#include <chrono>
#include <exception>
#include <limits>
#include <utility>

#include "actors/runtime/failures.hpp"
#include "actors/runtime/messages.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

using Steady = std::chrono::steady_clock;

// Before anybody was served there is nothing to estimate by, and the last ones may have been
// quicker than the next. So whoever has waited for so many times the longest wait is refused after
// all.
constexpr int waits_max = 2;

class FairLine {
 public:
  using Self = caf::stateful_actor<FairLine>;

  static caf::behavior make(Self* self, caf::actor pool, FairLineOptions options,
                            FairLineCounts counts, std::function<void(const std::string&)> log) {
    auto& line = self->state;
    line.self_ = self;
    line.pool_ = std::move(pool);
    line.queue_ = FairQueue<Waiting>{options.limits};
    line.options_ = std::move(options);
    line.who_ = line.options_.name + ": a queued job";
    line.counts_ = counts;
    line.log_ = std::move(log);
    self->set_exception_handler([&line](caf::scheduled_actor*, std::exception_ptr& error) {
      if (line.counts_.ended) line.counts_.ended->store(true);
      line.note_failure(error);
      return caf::error{caf::exit_reason::unhandled_exception};
    });
    return {
        [&line](Job& job) { line.alone([&] { line.take(std::move(job)); }); },
        [&line](Stop) { line.stop(); },
    };
  }

 private:
  struct Waiting {
    Job job;
    Steady::time_point since;
  };

  void count(int change) const {
    if (counts_.queued) counts_.queued->fetch_add(change, std::memory_order_relaxed);
  }

  // What throws, a callback of one job or the allocator, costs that job: the line goes on.
  template <class F>
  void alone(F handle) noexcept {
    try {
      handle();
    } catch (...) {
      note_failure(std::current_exception());
    }
  }

  void note_failure(const std::exception_ptr& error) const noexcept {
    usher::note_failure(counts_.failed, log_, who_.c_str(), error);
  }

  void refuse(const Job& job) noexcept {
    alone([&] {
      if (job.refused)
        job.refused(std::clamp<DurationMs>(queue_.expected_wait_ms(), 1, wait_ms_max()));
    });
  }

  void take(Job job) {
    if (stopping_) return refuse(job);
    const std::string client = std::move(job.client);
    if (const auto refused = queue_.push(client, {std::move(job), Steady::now()}))
      refuse(refused->job);
    else
      count(+1);
    run_next();
  }

  void run_next() {
    while (running_ < options_.limits.at_once) {
      auto next = queue_.next();
      if (!next) return;
      if (has_waited_too_long(*next)) {
        count(-1);
        refuse(next->job);
        continue;
      }
      ++running_;
      try {
        send(std::move(next->job));
      } catch (...) {  // whether or not it is under way: nothing will be heard of it
        --running_;
        count(-1);
        note_failure(std::current_exception());
      }
    }
  }

  // By then whoever stands in line now has been served or sent away.
  [[nodiscard]] DurationMs wait_ms_max() const {
    const auto longest = options_.limits.wait_ms_max;
    return longest > 0 ? longest * waits_max : std::numeric_limits<DurationMs>::max();
  }

  [[nodiscard]] bool has_waited_too_long(const Waiting& waiting) const {
    const std::chrono::duration<double, std::milli> waited = Steady::now() - waiting.since;
    return !options_.simulated && waited.count() > static_cast<double>(wait_ms_max());
  }

  void send(Job job) {
    const auto since = Steady::now();
    self_->request(pool_, caf::infinite, std::move(job))
        .then([this, since] { finished(since); },
              [this, since](const caf::error&) { finished(since); });
  }

  void finished(Steady::time_point since) {
    INVARIANT(running_ > 0);
    --running_;
    count(-1);
    const std::chrono::duration<double, std::milli> took = Steady::now() - since;
    if (!options_.simulated) alone([&] { queue_.note_ms(took.count()); });
    if (stopping_) return finish_if_idle();
    run_next();
  }

  void stop() {
    stopping_ = true;
    while (const auto next = queue_.next()) {
      count(-1);
      refuse(next->job);
    }
    stopped_ = self_->make_response_promise();
    finish_if_idle();
  }

  void finish_if_idle() {
    if (running_ > 0) return;
    stopped_.deliver(Stopped{});
    self_->quit();
  }

  Self* self_ = nullptr;
  caf::actor pool_;
  FairLineOptions options_;
  FairQueue<Waiting> queue_{FairQueueLimits{}};
  std::string who_;  // fails, in the log
  FairLineCounts counts_;
  std::function<void(const std::string&)> log_;
  std::size_t running_ = 0;
  bool stopping_ = false;
  caf::response_promise stopped_;
};

}  // namespace

caf::actor spawn_fair_line(caf::actor_system& system, caf::actor pool, FairLineOptions options,
                           FairLineCounts counts, std::function<void(const std::string&)> log) {
  return system.spawn(FairLine::make, std::move(pool), std::move(options), counts, std::move(log));
}

}  // namespace usher
