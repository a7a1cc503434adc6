#include "server/health.hpp"

#include <algorithm>
#include <asio/post.hpp>
#include <format>
#include <functional>
#include <future>
#include <memory>
#include <thread>
#include <utility>

#include "actors/market/customers/operators.hpp"
#include "base/log/log.hpp"

namespace usher::cli {
namespace health_steps {
namespace {

template <class T>
Answered<T> answer_of(Task<T> task) {
  const auto promise = std::make_shared<std::promise<Answered<T>>>();
  auto future = promise->get_future();
  std::move(task).start([promise](Answered<T> answer) { promise->set_value(std::move(answer)); });
  return future.get();
}

void log_item(const http::HealthItem& item) {
  if (item.status == http::HealthItem::Status::ok)
    log::info("health: ok", {{"item", item.name}, {"text", item.text}});
  else if (item.status == http::HealthItem::Status::warning)
    log::warn("health: warning",
              {{"item", item.name}, {"text", item.text}, {"advice", item.advice}});
  else
    log::error("health: failed",
               {{"item", item.name}, {"text", item.text}, {"advice", item.advice}});
}

}  // namespace
}  // namespace health_steps

Health::Health(const Config& config, const Secrets& secrets, Market& market,
               http::CollectFigures figures)
    : config_(config),
      secrets_(secrets),
      call_{market, Principal::the_operator(), config.actors.ask_deadline_ms},
      figures_(std::move(figures)),
      probes_(config, secrets) {}

http::HealthList Health::present() const {
  http::HealthList list = judge_health(config_, secrets_, figures_(), call_.market.now());
  {
    const std::lock_guard lock{mutex_};
    list.insert(list.begin(), probed_.begin(), probed_.end());
  }
  std::ranges::stable_sort(list, std::greater{}, &http::HealthItem::status);
  return list;
}

double Health::figure(std::string_view name) const {
  const std::vector<http::Figure> all = figures_();
  const auto found = std::ranges::find(all, name, &http::Figure::name);
  return found == all.end() ? 0 : found->value;
}

http::HealthItem Health::look_at_operators() const {
  using enum http::HealthItem::Status;
  const auto accounts = health_steps::answer_of(operator_accounts(call_));
  if (!accounts)
    return {"operators", warning, "The operators cannot be read now.", "Look again later."};
  const auto count =
      std::ranges::count_if(*accounts, [](const AccountRow& row) { return row.state.is_active(); });
  if (count > 0)
    return {"operators", ok, std::format("Operators who are mailed about failures: {}.", count)};
  return {"operators", warning, "No account is an operator, so nobody is mailed about failures.",
          "Open the link from `usher init`, or run `usher operator link ADDRESS`."};
}

http::HealthList Health::probe(bool is_thorough) {
  const auto events = [this] {
    return figure("usher_payment_webhooks_total") + figure("usher_payment_webhooks_rejected_total");
  };
  const double before = events();
  ServiceProbes::Results results = probes_.run(is_thorough);
  const auto until = Steady::now() + event_wait_max;
  while (results.expects_event && events() == before && Steady::now() < until &&
         !probes_.is_aborted())
    std::this_thread::sleep_for(std::chrono::milliseconds{100});
  if (!probes_.is_aborted()) results.items.push_back(look_at_operators());
  return std::move(results.items);
}

void Health::run(bool is_thorough, const Callback<http::HealthList>& done) {
  if (++fresh_lists_ > fresh_lists_max) {
    --fresh_lists_;
    return done(failed_with(Failure::overloaded));
  }
  asio::post(worker_, [this, is_thorough, done] {
    http::HealthList probed = probe(is_thorough);
    {
      const std::lock_guard lock{mutex_};
      probed_ = std::move(probed);
    }
    --fresh_lists_;
    done(present());
  });
}

void Health::list(bool is_fresh, const Callback<http::HealthList>& done) {
  is_fresh ? run(/*is_thorough=*/true, done) : done(present());
}

// A live shop's first round waits only for the metrics that the node reads just after its start.
void Health::add_job(JobRunner& jobs) {
  constexpr DurationMs live_delay_ms = 2'000;
  const DurationMs every_ms = config_.health.every_ms;
  jobs.add_task({.name = "health",
                 .every_ms = every_ms,
                 .retry_ms = failure_recheck_ms,
                 .delay_ms = config_.is_live ? live_delay_ms : every_ms},
                [this](const JobRun&) { return run_round(); });
}

// Fails if it finds a new failure, so that the next round comes sooner.
Task<> Health::run_round() {
  return from_callback<std::monostate>([this](const Callback<std::monostate>& done) {
    run(/*is_thorough=*/false, [this, done](const Answered<http::HealthList>& found) {
      Answered<std::monostate> outcome;
      if (found && !probes_.is_aborted())
        for (const http::HealthItem& item : *found)
          if (report(item)) outcome = failed_with(Failure::unavailable);
      done(std::move(outcome));
    });
  });
}

// A failure is mailed when a second round finds it, so a proxy that starts late alarms nobody.
// Returns true for a new failure.
bool Health::report(const http::HealthItem& item) {
  const bool has_failed = item.status == http::HealthItem::Status::failed;
  const auto [known, is_new] = logged_.try_emplace(item.name, item.status);
  if (is_new || std::exchange(known->second, item.status) != item.status) {
    health_steps::log_item(item);
    mailed_.erase(item.name);
    return has_failed;
  }
  if (has_failed && config_.mail.is_on() && !mailed_.contains(item.name)) {
    if (health_steps::answer_of(
            mail_health_failure(call_, item.name, item.text + ' ' + item.advice)))
      mailed_.insert(item.name);
  }
  return false;
}

void Health::stop() {
  probes_.abort();
  worker_.join();
}

}  // namespace usher::cli
