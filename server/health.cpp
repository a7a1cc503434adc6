#include "server/health.hpp"

#include <algorithm>
#include <asio/post.hpp>
#include <functional>
#include <utility>

#include "base/log/log.hpp"
#include "server/health_rules.hpp"

namespace usher::cli {

// The first round waits for the metrics that the node reads just after its start.
Health::Health(const Config& config, const Secrets& secrets, const Clock& clock,
               http::CollectFigures figures)
    : config_(config),
      secrets_(secrets),
      clock_(clock),
      figures_(std::move(figures)),
      probes_(config, secrets),
      next_round_(Steady::now() + std::chrono::seconds{2}) {}

http::HealthList Health::present() const {
  http::HealthList list = judge_health(config_, secrets_, figures_(), clock_.now_ms());
  {
    const std::lock_guard lock{mutex_};
    list.insert(list.begin(), probed_.begin(), probed_.end());
  }
  std::ranges::stable_sort(list, std::greater{}, &http::HealthItem::status);
  return list;
}

void Health::list(bool is_fresh, const Callback<http::HealthList>& done) {
  if (!is_fresh) return done(present());
  if (++fresh_lists_ > fresh_lists_max) {
    --fresh_lists_;
    return done(failed_with(Failure::overloaded));
  }
  asio::post(worker_, [this, done] {
    http::HealthList probed = probes_.run();
    {
      const std::lock_guard lock{mutex_};
      probed_ = std::move(probed);
    }
    --fresh_lists_;
    done(present());
  });
}

void Health::look() {
  if (config_.health.every_ms == 0 || Steady::now() < next_round_) return;
  next_round_ = Steady::now() + std::chrono::milliseconds{config_.health.every_ms};
  list(/*is_fresh=*/true, [this](const Answered<http::HealthList>& found) {
    if (found && !probes_.is_aborted()) log_changes(*found);
  });
}

void Health::log_changes(const http::HealthList& list) {
  for (const http::HealthItem& item : list) {
    const auto [known, is_new] = logged_.try_emplace(item.name, item.status);
    if (!is_new && std::exchange(known->second, item.status) == item.status) continue;
    if (item.status == http::HealthItem::Status::ok)
      log::info("health: ok", {{"item", item.name}, {"text", item.text}});
    else if (item.status == http::HealthItem::Status::warning)
      log::warn("health: warning",
                {{"item", item.name}, {"text", item.text}, {"advice", item.advice}});
    else
      log::error("health: failed",
                 {{"item", item.name}, {"text", item.text}, {"advice", item.advice}});
  }
}

void Health::stop() {
  probes_.abort();
  worker_.join();
}

}  // namespace usher::cli
