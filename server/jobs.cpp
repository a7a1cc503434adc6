#include "server/jobs.hpp"

#include <pthread.h>

#include <algorithm>
#include <asio/post.hpp>
#include <asio/thread_pool.hpp>
#include <atomic>

#include "base/log/log.hpp"

namespace usher::cli {

// What a run changes when it ends, on any thread and possibly after the runner is gone.
struct JobRunner::Progress {
  explicit Progress(const Job& job) : name(job.name), warning(job.warning) {}

  void finish(bool has_succeeded, bool is_stopped) {
    if (has_succeeded) {
      failures_in_row = 0;
    } else if (!is_stopped) {
      ++failures;
      if (++failures_in_row == failures_before_log) log_failures();
    }
    ++runs;
    is_running = false;
  }

  void log_failures() const {
    if (warning.empty())
      log::info("a periodic job keeps failing", {{"job", name}});
    else
      log::warn(warning);
  }

  const std::string name;
  const std::string warning;
  std::atomic<bool> is_running{false};
  std::atomic<std::uint64_t> runs{0};
  std::atomic<std::uint64_t> failures{0};
  std::atomic<std::uint64_t> failures_in_row{0};
};

struct JobRunner::Entry {
  [[nodiscard]] bool is_due(JobTime now, JobTime first_tick) const {
    using std::chrono::milliseconds;
    if (progress->is_running) return false;
    if (!last_start) return now - first_tick >= milliseconds{job.delay_ms};
    const bool retries = job.retry_ms && progress->failures_in_row > 0;
    const DurationMs pause_ms = retries ? std::min(*job.retry_ms, job.every_ms) : job.every_ms;
    return now - *last_start >= milliseconds{pause_ms};
  }

  Job job;
  Start start;
  std::shared_ptr<Progress> progress;
  std::optional<JobTime> last_start;
  std::shared_ptr<asio::thread_pool> thread;  // null unless the job blocks
};

JobRunner::JobRunner() = default;

JobRunner::~JobRunner() {
  stop();
  join();
}

JobRunner::Entry& JobRunner::add_entry(Job job, Start start) {
  Entry& entry = *entries_.emplace_back(std::make_unique<Entry>());
  entry.progress = std::make_shared<Progress>(job);
  entry.job = std::move(job);
  entry.start = std::move(start);
  return entry;
}

void JobRunner::add(Job job, std::function<void()> work) {
  add_entry(std::move(job), [work = std::move(work)](const JobRun&, const Finish& finish) {
    work();
    finish(true);
  });
}

void JobRunner::add_thread(Job job, std::function<void(const JobRun&)> work) {
  const auto thread = std::make_shared<asio::thread_pool>(1);
  asio::post(*thread, [name = job.name] { ::pthread_setname_np(::pthread_self(), name.c_str()); });
  const auto start = [thread, work = std::move(work)](const JobRun& run, const Finish& finish) {
    asio::post(*thread, [&work, run, finish] {
      work(run);
      finish(true);
    });
  };
  add_entry(std::move(job), start).thread = thread;
}

void JobRunner::tick(JobTime now) {
  if (stop_.stop_requested()) return;
  if (!first_tick_) first_tick_ = now;
  for (const auto& entry : entries_) {
    if (const Job& job = entry->job; job.condition && !job.condition()) {
      entry->last_start.reset();
      if (job.otherwise) job.otherwise();
      continue;
    }
    if (!entry->is_due(now, *first_tick_)) continue;
    entry->last_start = now;
    entry->progress->is_running = true;
    const JobRun run{now, stop_.get_token()};
    entry->start(run, [progress = entry->progress, stop = run.stop](bool has_succeeded) {
      progress->finish(has_succeeded, stop.stop_requested());
    });
  }
}

void JobRunner::stop() { stop_.request_stop(); }

void JobRunner::join() {
  for (const auto& entry : entries_)
    if (entry->thread) entry->thread->join();
}

bool JobRunner::is_idle() const {
  return std::ranges::none_of(entries_,
                              [](const auto& entry) { return entry->progress->is_running.load(); });
}

void JobRunner::add_figures(std::vector<http::Figure>& figures) const {
  for (const auto& entry : entries_)
    if (entry->job.add_figures)
      entry->job.add_figures(figures, {entry->progress->runs, entry->progress->failures});
}

}  // namespace usher::cli
