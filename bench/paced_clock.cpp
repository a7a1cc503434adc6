// A library for LD_PRELOAD that lets bench/cost set the pace of a node's clocks. Callgrind slows a
// node but not its timers, so it would otherwise flush and scan far too often for each request.
//
// The file named by USHER_PACED_CLOCK holds a Pace, which the benchmark changes.
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <ctime>

namespace {

constexpr std::int64_t second = 1'000'000'000;

// In nanoseconds.
struct Pace {
  std::atomic<std::int64_t> steady_now;  // 0: the clocks run by themselves
  std::atomic<std::int64_t> wall_ahead;
  std::atomic<std::int64_t> sync;  // added to each sync, so that as many writes share it as usual
};

const Pace* pace = nullptr;
decltype(&pthread_cond_clockwait) real_wait = nullptr;

[[gnu::constructor]] void start() {
  real_wait = reinterpret_cast<decltype(real_wait)>(dlsym(RTLD_NEXT, "pthread_cond_clockwait"));
  const char* path = std::getenv("USHER_PACED_CLOCK");
  if (!path) return;
  void* shared = mmap(nullptr, sizeof(Pace), PROT_READ, MAP_SHARED, open(path, O_RDONLY), 0);
  if (shared == MAP_FAILED) std::abort();
  pace = static_cast<const Pace*>(shared);
}

bool is_paced() { return pace && pace->steady_now != 0; }
std::int64_t paced_now(clockid_t clock) {
  return pace->steady_now + (clock == CLOCK_REALTIME ? pace->wall_ahead.load() : 0);
}
std::int64_t nanoseconds(const timespec& time) { return time.tv_sec * second + time.tv_nsec; }
timespec time_of(std::int64_t time) { return {time / second, time % second}; }

}  // namespace

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): the C library's are reserved

extern "C" int clock_gettime(clockid_t clock, timespec* now) noexcept {
  if (!is_paced() || (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC))
    return static_cast<int>(syscall(SYS_clock_gettime, clock, now));
  *now = time_of(paced_now(clock));
  return 0;
}

extern "C" int gettimeofday(timeval* now, void*) noexcept {
  timespec exact{};
  clock_gettime(CLOCK_REALTIME, &exact);
  *now = {exact.tv_sec, exact.tv_nsec / 1'000};
  return 0;
}

// It ends early, as a spurious wake-up, so that the caller reads the clock again.
extern "C" int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                      clockid_t clock, const timespec* until) {
  if (!is_paced()) return real_wait(condition, mutex, clock, until);
  if (paced_now(clock) >= nanoseconds(*until)) return ETIMEDOUT;
  timespec now{};
  syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &now);
  const timespec soon = time_of(nanoseconds(now) + second / 4);
  real_wait(condition, mutex, CLOCK_MONOTONIC, &soon);
  return 0;
}

extern "C" int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                      const timespec* until) {
  return pthread_cond_clockwait(condition, mutex, CLOCK_REALTIME, until);
}

extern "C" int fdatasync(int file) {
  if (is_paced()) {
    const timespec pause = time_of(pace->sync);
    nanosleep(&pause, nullptr);
  }
  return static_cast<int>(syscall(SYS_fdatasync, file));
}

// NOLINTEND(readability-inconsistent-declaration-parameter-name)
