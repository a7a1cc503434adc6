// A node's health list: its rules, and the latest results of its probes. It logs what goes wrong.
#pragma once

#include <asio/thread_pool.hpp>
#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <string>

#include "base/clock.hpp"
#include "server/service_probes.hpp"

namespace usher::cli {

class Health {
 public:
  static constexpr int fresh_lists_max = 2;  // that wait or run; a further one is refused

  // The references must outlive this object. `figures` is called from any thread.
  Health(const Config& config, const Secrets& secrets, const Clock& clock,
         http::CollectFigures figures);
  ~Health() { stop(); }
  Health(const Health&) = delete;
  Health& operator=(const Health&) = delete;

  // Failures come first. Any thread.
  void list(bool is_fresh, const Callback<http::HealthList>& done);
  // Starts the probes if health.every has passed. It does not block. Call it often, from one
  // thread.
  void look();
  void stop();

 private:
  using Steady = std::chrono::steady_clock;

  [[nodiscard]] http::HealthList present() const;
  void log_changes(const http::HealthList& list);

  const Config& config_;
  const Secrets& secrets_;
  const Clock& clock_;
  const http::CollectFigures figures_;
  ServiceProbes probes_;
  Steady::time_point next_round_;
  std::map<std::string, http::HealthItem::Status> logged_;  // only the worker uses it
  std::atomic<int> fresh_lists_{0};
  mutable std::mutex mutex_;  // guards probed_
  http::HealthList probed_;
  asio::thread_pool worker_{1};
};

}  // namespace usher::cli
