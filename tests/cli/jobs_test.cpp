// The job runner, with the test's own time.
#include "server/jobs.hpp"

#include <doctest/doctest.h>

#include <atomic>

#include "tests/support/eventually.hpp"

namespace jobs_test {

using namespace usher;
using cli::Job, cli::JobCounts, cli::JobRun;

namespace {

struct Schedule {
  void tick_after(DurationMs ms) {
    now += std::chrono::milliseconds{ms};
    runner->tick(now);
  }
  // Adds a job whose runs last until the test calls end_run().
  void add_waiting(Job job) {
    job.add_figures = [this](std::vector<http::Figure>&, JobCounts present) { reported = present; };
    runner->add_task(std::move(job), [this](const JobRun& run) {
      ++starts;
      stop = run.stop;
      return from_callback<int>([this](Callback<int> done) { answer = std::move(done); });
    });
  }
  void end_run(bool has_succeeded) {
    std::exchange(answer, {})(has_succeeded ? Answered<int>{0}
                                            : Answered<int>{failed_with(Failure::unavailable)});
  }
  JobCounts counts() {
    std::vector<http::Figure> figures;
    runner->add_figures(figures);
    return reported;
  }

  cli::JobTime now;
  int starts = 0;
  std::stop_token stop;
  Callback<int> answer;
  JobCounts reported;
  std::optional<cli::JobRunner> runner{std::in_place};
};

}  // namespace

TEST_CASE_FIXTURE(Schedule, "jobs run in their order, after their delays and at their intervals") {
  std::string ran;
  runner->add({.name = "a"}, [&] { ran += 'a'; });
  runner->add({.name = "b", .every_ms = 100}, [&] { ran += 'b'; });
  runner->add({.name = "c", .every_ms = 100, .delay_ms = 99}, [&] { ran += 'c'; });
  for (const DurationMs ms : {5'000, 99, 1, 99}) {
    tick_after(ms);
    ran += ' ';
  }
  CHECK(ran == "ab ac ab ac ");
}

TEST_CASE_FIXTURE(Schedule, "a job waits for its condition, and is then due at once") {
  bool leads = false;
  int skipped = 0;
  runner->add({.name = "job",
               .every_ms = 100,
               .condition = [&] { return leads; },
               .otherwise = [&] { ++skipped; }},
              [&] { ++starts; });
  for (const bool present : {false, true, true, false, true}) {
    leads = present;
    tick_after(1);
  }
  CHECK(starts == 2);
  CHECK(skipped == 2);
}

TEST_CASE_FIXTURE(Schedule, "a job does not overlap itself") {
  add_waiting({.name = "job", .every_ms = 100});
  tick_after(0);
  tick_after(1'000);
  CHECK(starts == 1);
  CHECK_FALSE(runner->is_idle());
  end_run(true);
  CHECK(runner->is_idle());
  tick_after(0);
  CHECK(starts == 2);
  end_run(true);
}

TEST_CASE_FIXTURE(Schedule, "a failed job is counted, and retried sooner until it succeeds") {
  add_waiting({.name = "job", .every_ms = 100, .retry_ms = 10});
  tick_after(0);
  end_run(false);
  tick_after(9);
  CHECK(starts == 1);
  tick_after(1);
  REQUIRE(starts == 2);
  end_run(true);
  tick_after(99);
  CHECK(starts == 2);
  CHECK(counts().runs == 2);
  CHECK(counts().failures == 1);
}

TEST_CASE_FIXTURE(Schedule, "a stop reaches the running task, and its failure does not count") {
  add_waiting({.name = "job"});
  tick_after(0);
  CHECK_FALSE(stop.stop_requested());
  runner->stop();
  CHECK(stop.stop_requested());
  end_run(false);
  tick_after(1);
  CHECK(starts == 1);
  CHECK(counts().failures == 0);
}

TEST_CASE_FIXTURE(Schedule, "a task may end after its runner") {
  add_waiting({.name = "job"});
  tick_after(0);
  runner.reset();
  CHECK(stop.stop_requested());
  end_run(true);
}

TEST_CASE_FIXTURE(Schedule, "a blocking job delays no other, and is awaited at shutdown") {
  std::atomic<int> ended{0};
  runner->add_thread({.name = "blocking"}, [&](const JobRun& run) {
    if (testing::eventually([&] { return run.stop.stop_requested(); })) ++ended;
  });
  runner->add({.name = "short"}, [&] { ++starts; });
  tick_after(0);
  tick_after(1);
  CHECK(starts == 2);
  CHECK(ended == 0);
  runner->stop();
  runner->join();
  CHECK(ended == 1);
}

}  // namespace jobs_test
