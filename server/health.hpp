// A node's health list: its rules, and the latest results of its probes. It logs what changes, and
// mails a failure to the operators.
#pragma once

#include <asio/thread_pool.hpp>
#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <set>
#include <string>

#include "actors/market/market.hpp"
#include "server/jobs.hpp"
#include "server/service_probes.hpp"

namespace usher::cli {

// The items that follow from the settings and the node's metrics. Pure.
[[nodiscard]] http::HealthList judge_health(const Config& config, const Secrets& secrets,
                                            const std::vector<http::Figure>& figures, TimeMs now);

class Health {
 public:
  static constexpr int fresh_lists_max = 2;  // that wait or run; a further one is refused
  static constexpr std::chrono::seconds event_wait_max{8};
  static constexpr DurationMs failure_recheck_ms = 60'000;  // unless health.every is shorter

  // The references must outlive this object. `figures` is called from any thread.
  Health(const Config& config, const Secrets& secrets, Market& market,
         http::CollectFigures figures);
  ~Health() { stop(); }
  Health(const Health&) = delete;
  Health& operator=(const Health&) = delete;

  // Failures come first. Any thread.
  void list(bool is_fresh, const Callback<http::HealthList>& done);
  // Runs the probes every health.every. Stop the runner before this object.
  void add_job(JobRunner& jobs);
  void stop();

 private:
  using Steady = std::chrono::steady_clock;

  [[nodiscard]] http::HealthList present() const;
  void run(bool is_thorough, const Callback<http::HealthList>& done);
  [[nodiscard]] http::HealthList probe(bool is_thorough);
  [[nodiscard]] double figure(std::string_view name) const;
  [[nodiscard]] http::HealthItem look_at_operators() const;
  Task<> run_round();
  [[nodiscard]] bool report(const http::HealthItem& item);

  const Config& config_;
  const Secrets& secrets_;
  const Invocation call_;
  const http::CollectFigures figures_;
  ServiceProbes probes_;
  std::map<std::string, http::HealthItem::Status> logged_;  // only the worker uses these two
  std::set<std::string> mailed_;
  std::atomic<int> fresh_lists_{0};
  mutable std::mutex mutex_;  // guards probed_
  http::HealthList probed_;
  asio::thread_pool worker_{1};
};

}  // namespace usher::cli
