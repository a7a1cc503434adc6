// How much this process uses of the processors that it may use.
#pragma once

#include <sys/resource.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace usher {

// Of this process since its start, of user and system together.
[[nodiscard]] inline std::chrono::duration<double> processor_time() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  const auto of = [](const timeval& time) {
    return std::chrono::seconds{time.tv_sec} + std::chrono::microseconds{time.tv_usec};
  };
  return of(usage.ru_utime) + of(usage.ru_stime);
}

class ProcessorUse {
 public:
  explicit ProcessorUse(std::size_t processors)
      : processors_(static_cast<double>(std::max<std::size_t>(processors, 1))) {}

  // In percent, over the last whole `window`: a moment's work is no load. One thread.
  [[nodiscard]] std::uint8_t percent() {
    const auto now = Clock::now();
    if (now - since_ < window) return percent_;
    const auto used = processor_time();
    const std::chrono::duration<double> all = (now - since_) * processors_;
    percent_ = static_cast<std::uint8_t>(std::clamp(100 * (used - used_) / all, 0.0, 100.0));
    since_ = now;
    used_ = used;
    return percent_;
  }

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr std::chrono::seconds window{5};

  double processors_;
  Clock::time_point since_ = Clock::now();
  std::chrono::duration<double> used_ = processor_time();
  std::uint8_t percent_ = 0;
};

}  // namespace usher
