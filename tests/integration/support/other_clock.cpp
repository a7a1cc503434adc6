// A library for LD_PRELOAD: the machine's time of day is USHER_TEST_CLOCK_AHEAD_S seconds ahead, or
// behind if that is negative. Waits go by steady time, which stays what it is.
// The clock is correct again once the file named by USHER_TEST_CLOCK_CORRECTED exists.
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <ctime>

extern "C" int clock_gettime(clockid_t clock, timespec* now) noexcept {
  static const long ahead_s = [] {
    const char* said = std::getenv("USHER_TEST_CLOCK_AHEAD_S");
    return said == nullptr ? 0 : std::atol(said);
  }();
  const auto failed = static_cast<int>(syscall(SYS_clock_gettime, clock, now));
  static const char* const corrected = std::getenv("USHER_TEST_CLOCK_CORRECTED");
  if (failed != 0 || clock != CLOCK_REALTIME) return failed;
  const int callers_errno = errno;
  if (corrected == nullptr || access(corrected, F_OK) != 0) now->tv_sec += ahead_s;
  errno = callers_errno;
  return failed;
}
