// Jobs that throw, and jobs that do not come back (actors/runtime/scheduling/worker_pool.hpp).
// Found in use: {"paid":null} from the gateway ended the worker that read it; each retry ended the
// next one, and after 16 s no payment was made any more, with nothing in the log.
#include <dlfcn.h>
#include <doctest/doctest.h>
#include <pthread.h>

#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <future>
#include <mutex>
#include <new>
#include <stdexcept>
#include <thread>
#include <vector>

#include "actors/runtime/messages.hpp"
#include "actors/runtime/scheduling/actor_threads.hpp"
#include "actors/runtime/scheduling/fair_line.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"
#include "tests/support/eventually.hpp"

using namespace usher;

static std::atomic<bool> no_more_threads{false};

// Whoever starts a thread in this program comes by here.
extern "C" int pthread_create(pthread_t* thread, const pthread_attr_t* attributes,
                              void* (*run)(void*), void* with) noexcept {
  static const auto real =
      reinterpret_cast<decltype(&::pthread_create)>(::dlsym(RTLD_NEXT, "pthread_create"));
  return no_more_threads ? EAGAIN : real(thread, attributes, run, with);
}

namespace {

class TestPool {
 public:
  explicit TestPool(WorkerPoolOptions options)
      : pool_(spawn_worker_pool(threads_.system(), std::move(options),
                                {&queued, &failed, &given_up},
                                [this](const std::string& line) {
                                  const std::lock_guard lock{mutex_};
                                  log_ += line + "\n";
                                })),
        self_(threads_.system()) {}

  // The job's number, or the error's words.
  std::string run(std::function<int()> work, std::function<void()> abandoned = {}) {
    std::string outcome;
    Job job{.run = [work = std::move(work)] { return caf::make_message(work()); },
            .abandoned = std::move(abandoned)};
    self_->request(pool_, caf::infinite, std::move(job))
        .receive([&](int number) { outcome = std::to_string(number); },
                 [&](const caf::error& error) { outcome = threads_.system().render(error); });
    return outcome;
  }
  void start(Job job) { self_->send(pool_, std::move(job)); }
  bool stop(std::chrono::milliseconds limit) {
    bool stopped = false;
    self_->request(pool_, limit, Stop{})
        .receive([&](Stopped) { stopped = true; }, [](const caf::error&) {});
    return stopped;
  }
  std::string log() {
    const std::lock_guard lock{mutex_};
    return log_;
  }

  std::atomic<std::int64_t> queued{0};
  std::atomic<std::uint64_t> failed{0};
  std::atomic<std::uint64_t> given_up{0};

 private:
  std::mutex mutex_;
  std::string log_;
  ActorThreads threads_{1};
  caf::actor pool_;
  caf::scoped_actor self_;
};

constexpr std::chrono::seconds patience{20};

}  // namespace

TEST_CASE(
    "a job that throws fails alone: its only worker takes the next one, and the log says so") {
  TestPool pool{{.name = "readers", .workers = 1}};
  const std::vector<std::function<int()>> bad = {
      []() -> int { throw std::runtime_error("poison"); },
      []() -> int { throw std::bad_alloc{}; },
      []() -> int { throw 7; },
  };
  for (const auto& job : bad) {
    CHECK(pool.run(job).find("error") != std::string::npos);
    CHECK(pool.run([] { return 42; }) == "42");
  }
  CHECK(pool.failed == 3);
  CHECK(pool.queued == 0);
  CHECK(pool.log().find("readers: a job failed: poison") != std::string::npos);
  CHECK(pool.log().find("bad_alloc") != std::string::npos);
  CHECK(pool.stop(patience));
}

TEST_CASE("a job that does not come back is given up, and another worker takes its place") {
  TestPool pool{{.name = "gateway workers", .workers = 1, .job_ms_max = 40}};
  std::promise<void> release, came_back;
  std::atomic<int> abandoned{0};
  auto held = release.get_future().share();
  const auto outcome = pool.run(
      [held, &came_back] {
        held.wait();
        came_back.set_value();
        return 1;
      },
      [&abandoned] { ++abandoned; });
  CHECK(outcome.find("timed out") != std::string::npos);
  // On a busy machine an honest job may take as long, and is given up like it.
  CHECK(testing::eventually([&] { return pool.run([] { return 42; }) == "42"; }));
  CHECK(pool.given_up >= 1);
  CHECK(abandoned == 1);
  CHECK(pool.queued == 0);
  CHECK(pool.log().find("gateway workers: a job timed out") != std::string::npos);
  // It still uses what its owner would free: Stop waits for it.
  CHECK_FALSE(pool.stop(std::chrono::milliseconds{100}));
  release.set_value();
  came_back.get_future().wait();
}

TEST_CASE("what hangs every time does not take threads without end, and gives them back") {
  TestPool pool{{.name = "readers", .workers = 1, .queue_max = 100, .job_ms_max = 10}};
  const auto times_in_log = [&pool](const std::string& words) {
    const std::string log = pool.log();
    std::uint64_t times = 0;
    for (auto at = log.find(words); at != std::string::npos; at = log.find(words, at + 1)) ++times;
    return times;
  };
  std::uint64_t before = 0;
  for (const std::uint64_t round : {1, 2}) {
    CAPTURE(round);
    std::promise<void> release;
    auto held = release.get_future().share();
    for (int i = 0; i < 40; ++i)
      pool.start({[held] {
        held.wait();
        return caf::message{};
      }});
    // The worker and its 16 replacements.
    CHECK(testing::eventually([&] { return pool.given_up - before == 17; }));
    CHECK(testing::eventually([&] { return times_in_log("too many hung workers") >= round; }));
    release.set_value();
    CHECK(testing::eventually([&] {
      return pool.queued == 0 && times_in_log("abandoned job has finished") == pool.given_up;
    }));
    before = pool.given_up;
  }
  CHECK(pool.stop(patience));
}

// A limit of threads (a container's pids, TasksMax) ended the node with the first sign-in, again
// and again, and each time it took its whole time to stop.
TEST_CASE("where no further thread can be started, the workers that are there do all the work") {
  TestPool pool{{.name = "readers", .workers = 2}};
  no_more_threads = true;
  CHECK(pool.run([] { return 1; }).find("there is no worker") != std::string::npos);
  CHECK(pool.queued == 0);
  CHECK(pool.log().find("readers: can't start a thread") != std::string::npos);
  no_more_threads = false;
  CHECK(pool.run([] { return 2; }) == "2");

  std::promise<void> release, second;
  pool.start({[held = release.get_future().share()] {
    held.wait();
    return caf::message{};
  }});
  CHECK(testing::eventually([&] { return pool.queued == 1; }));
  no_more_threads = true;
  pool.start({[&second] {
    second.set_value();
    return caf::message{};
  }});
  CHECK(testing::eventually([&] { return pool.queued == 2; }));
  release.set_value();
  CHECK(second.get_future().wait_for(patience) == std::future_status::ready);
  no_more_threads = false;
  CHECK(pool.stop(patience));
}

TEST_CASE("past the queue's limit a job is refused, and its turn may come later") {
  TestPool pool{{.workers = 1, .queue_max = 1}};
  std::promise<void> release;
  auto held = release.get_future().share();
  const auto wait = [held] {
    held.wait();
    return caf::message{};
  };
  pool.start({wait});
  while (pool.queued != 1) std::this_thread::yield();
  pool.start({wait});
  while (pool.queued != 2) std::this_thread::yield();
  CHECK(pool.run([] { return 1; }).find("the queue is full") != std::string::npos);
  release.set_value();
  while (pool.queued != 0) std::this_thread::yield();
  CHECK(pool.run([] { return 1; }) == "1");
  CHECK(pool.stop(patience));
}

TEST_CASE("what throws in the line in front of a pool costs that job alone") {
  std::atomic<std::int64_t> queued{0};
  std::atomic<std::uint64_t> failed{0};
  std::atomic<bool> ended{false};
  std::mutex mutex;
  std::string log;
  ActorThreads threads{1};
  const auto pool = spawn_worker_pool(threads.system(), {.name = "passwords", .workers = 1}, {});
  const auto line =
      spawn_fair_line(threads.system(), pool, {.name = "the line", .limits = {1, 1, 0}},
                      {&queued, &failed, &ended}, [&](const std::string& text) {
                        const std::lock_guard lock{mutex};
                        log += text + "\n";
                      });
  std::promise<void> is_running, may_end;
  caf::anon_send(line, Job{[&] {
                   is_running.set_value();
                   may_end.get_future().wait();
                   return caf::message{};
                 }});
  is_running.get_future().wait();
  caf::anon_send(line, Job{[] { return caf::message{}; }});  // waits: the line is full
  Job unlucky{[] { return caf::message{}; }};
  unlucky.refused = [](DurationMs) { throw std::runtime_error("nobody listens"); };
  caf::anon_send(line, std::move(unlucky));
  may_end.set_value();
  caf::scoped_actor self{threads.system()};
  // Behind both of them, when there is room again.
  std::promise<void> done;
  auto was_done = done.get_future();
  const auto until = std::chrono::steady_clock::now() + patience;
  while ((queued > 0 || failed == 0) && std::chrono::steady_clock::now() < until)
    std::this_thread::yield();
  caf::anon_send(line, Job{[&] {
                   done.set_value();
                   return caf::message{};
                 }});
  CHECK(was_done.wait_for(patience) == std::future_status::ready);
  CHECK(failed == 1);
  CHECK_FALSE(ended);
  for (const auto& each : {line, pool})
    self->request(each, caf::infinite, Stop{}).receive([](Stopped) {}, [](const caf::error&) {});
  const std::lock_guard lock{mutex};
  CHECK(log.find("the line: a queued job failed: nobody listens") != std::string::npos);
}
