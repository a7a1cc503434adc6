// Runs a node's periodic jobs. A job never overlaps itself.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/tasks/task.hpp"
#include "base/ids.hpp"
#include "http/front/metrics.hpp"

namespace usher::cli {

using JobTime = std::chrono::steady_clock::time_point;

struct JobCounts {
  std::uint64_t runs = 0;  // that have ended
  std::uint64_t failures = 0;
};

struct Job {
  std::string name;
  DurationMs every_ms = 0;                  // from start to start; 0: at every tick
  std::optional<DurationMs> retry_ms = {};  // after a failure, if it is less than `every_ms`
  DurationMs delay_ms = 0;                  // from the first tick to the first run
  // Tested at every tick. When it becomes true again, the job is due at once.
  std::function<bool()> condition = {};
  std::function<void()> otherwise = {};  // called at each tick at which the condition is false
  // Logged once for each series of failures. Without it, an info line names the job.
  std::string warning = {};
  std::function<void(std::vector<http::Figure>&, JobCounts)> add_figures = {};  // any thread
};

struct JobRun {
  JobTime started;
  std::stop_token stop;
};

// Add all jobs before any other call. Only is_idle() and add_figures() are for other threads.
class JobRunner {
 public:
  // Single failures are normal while the leaders of shards change.
  static constexpr std::uint64_t failures_before_log = 3;

  JobRunner();
  ~JobRunner();  // stops and joins
  JobRunner(const JobRunner&) = delete;
  JobRunner& operator=(const JobRunner&) = delete;

  // Short work, which tick() does itself.
  void add(Job job, std::function<void()> work);
  // Blocking work, on a thread that has the job's name (at most 15 characters).
  void add_thread(Job job, std::function<void(const JobRun&)> work);
  // `make_task(const JobRun&)` is called by tick(), and a refusal of its task is a failure. Nothing
  // waits for the task at shutdown, so it may outlive the runner.
  template <class MakeTask>
  void add_task(Job job, MakeTask make_task) {
    add_entry(std::move(job), [make_task = std::move(make_task)](const JobRun& run, Finish finish) {
      make_task(run).start(
          [finish = std::move(finish)](const auto& answer) { finish(answer.has_value()); });
    });
  }

  // Starts the jobs that are due, in the order in which they were added.
  void tick(JobTime now);
  // No further run starts, and the stop token of each running one is set. It does not block.
  void stop();
  // Waits for the jobs that have a thread. Call it after stop().
  void join();

  [[nodiscard]] bool is_idle() const;
  void add_figures(std::vector<http::Figure>& figures) const;

 private:
  using Finish = std::function<void(bool has_succeeded)>;
  using Start = std::function<void(const JobRun&, Finish)>;
  struct Entry;
  struct Progress;

  Entry& add_entry(Job job, Start start);

  std::vector<std::unique_ptr<Entry>> entries_;
  std::optional<JobTime> first_tick_;
  std::stop_source stop_;
};

}  // namespace usher::cli
