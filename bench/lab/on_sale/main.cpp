// usher-lab-on-sale: one run of the seated on-sale (docs/lab/on-sale.md). It prints a CSV header
// and one row. The exit status is 1 if the history is wrong, and 2 if there is none.
#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cmath>
#include <iomanip>
#include <iostream>
#include <map>
#include <sstream>
#include <stdexcept>
#include <string>

#include "bench/lab/machine_time.hpp"
#include "bench/lab/on_sale/strategies.hpp"

extern const char* const usher_lab_commit;  // written by commit.cmake

namespace usher::lab::on_sale {
namespace {

constexpr int exit_right = 0, exit_wrong = 1, exit_no_run = 2;
constexpr double parties_max = 50e6;  // each takes about 100 bytes

struct Strategy {
  History (*sell)(const Plan&);
  std::uint32_t rows_max = any_rows;
  bool decides = true;
};

std::map<std::string, Strategy> all_strategies() {
  std::map<std::string, Strategy> all{{"control", {.sell = sell_as_control, .decides = false}},
                                      {"show_lock", {sell_with_show_locks}},
                                      {"row_locks", {sell_with_row_locks}},
                                      {"optimistic", {sell_optimistically}},
                                      {"broken", {sell_without_validation}},
                                      {"actor", {sell_with_actors}},
                                      {"shop", {sell_with_shop, shop_rows_max()}}};
#ifdef USHER_ERL
  all.emplace("erlang", Strategy{sell_with_erlang});
#endif
  return all;
}

class CsvRow {
 public:
  template <class Value>
  void add(const char* name, const Value& value) {
    const char* separator = header_.empty() ? "" : ",";
    header_.append(separator).append(name);
    values_ << separator << std::setprecision(10) << value;
  }
  [[nodiscard]] std::string text() const { return header_ + '\n' + values_.str() + '\n'; }

 private:
  std::string header_;
  std::ostringstream values_;
};

// With that of child processes that have ended.
double own_cpu_seconds() {
  double seconds = 0;
  for (const auto who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage usage{};
    ::getrusage(who, &usage);
    for (const timeval& time : {usage.ru_utime, usage.ru_stime})
      seconds += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  }
  return seconds;
}

void add_settings(CsvRow& row, const Settings& settings) {
  row.add("durable", settings.is_durable);
  row.add("rate", settings.rate);
  row.add("shows", settings.shows);
  row.add("work_ns", settings.work_ns);
  row.add("threads", settings.threads);
  row.add("seconds", settings.seconds);
  row.add("lag_ms_max", settings.lag_ns_max / 1'000'000);
  row.add("seed", settings.seed);
}

void add_results(CsvRow& row, const Plan& plan, const History& history) {
  const auto& outcomes = history.outcomes;
  const auto count = [&](Verdict verdict) {
    return std::ranges::count(outcomes, verdict, &Outcome::verdict);
  };
  const auto answered = std::ssize(outcomes) - count(Verdict::none);
  const Nanoseconds last_ns = std::ranges::max(outcomes, {}, &Outcome::answered_ns).answered_ns;
  const std::vector<double> latencies = latencies_us(plan, history);
  row.add("parties", outcomes.size());
  row.add("answered", answered);
  row.add("held", count(Verdict::held));
  row.add("answered_per_second", answered * 1'000'000'000 / std::max<Nanoseconds>(last_ns, 1));
  row.add("p50_us", quantile(latencies, 0.5));
  row.add("p90_us", quantile(latencies, 0.9));
  row.add("p99_us", quantile(latencies, 0.99));
  row.add("p999_us", quantile(latencies, 0.999));
  row.add("max_us", latencies.back());
  row.add("syncs", history.syncs);
  row.add("retries", history.retries);
}

int run_once(const std::string& name, const Strategy& strategy, const Settings& settings) {
  if (settings.rate * settings.seconds > parties_max)
    throw std::runtime_error("--rate times --seconds must be at most 50 million");
  const Plan plan = draw_plan(settings, strategy.rows_max);
  if (plan.parties.empty()) throw std::runtime_error("nobody arrives: raise --rate or --seconds");

  const MachineTime before = MachineTime::now();
  const double cpu_before = own_cpu_seconds();
  const History history = strategy.sell(plan);
  const Disturbance noise = disturbance(before, MachineTime::now(), own_cpu_seconds() - cpu_before);
  const auto fault = strategy.decides ? fault_of(plan, history) : std::nullopt;

  CsvRow row;
  row.add("strategy", name);
  add_settings(row, settings);
  add_results(row, plan, history);
  row.add("check", !strategy.decides ? "none" : fault ? "wrong" : "correct");
  row.add("others_percent", std::lround(100 * noise.others_share));
  row.add("stolen_percent", std::lround(100 * noise.stolen_share));
  row.add("commit", usher_lab_commit);
  row.add("compiler", "GCC " __VERSION__);
  std::cout << row.text();
  if (fault) std::cerr << "wrong: " << *fault << '\n';
  return fault ? exit_wrong : exit_right;
}

int run_command(int argc, char** argv) {
  const std::map<std::string, Strategy> strategies = all_strategies();
  Settings settings;
  std::string name;
  std::int64_t lag_ms_max = settings.lag_ns_max / 1'000'000;
  CLI::App app{
      "One run of the seated on-sale. It writes temporary files to the working directory."};
  app.option_defaults()->always_capture_default();
  app.set_version_flag("--version", std::string{usher_lab_commit});
  app.add_option("--strategy", name)->required()->check(CLI::IsMember(strategies));
  app.add_option("--rate", settings.rate, "parties per second")->check(CLI::Range(1.0, 1e8));
  app.add_option("--seconds", settings.seconds, "of arrivals")->check(CLI::Range(0.001, 3'600.0));
  app.add_option("--shows", settings.shows, "on sale at once")->check(CLI::Range(1, 10'000));
  app.add_option("--threads", settings.threads, "worker threads")->check(CLI::Range(1, 1'024));
  app.add_option("--work-ns", settings.work_ns, "processor time of a decision")
      ->check(CLI::Range(0, 10'000'000));
  app.add_flag("--durable", settings.is_durable, "answer only what has been synced to the disk");
  app.add_option("--lag-ms-max", lag_ms_max, "stop when the strategy is this far behind")
      ->check(CLI::Range(1, 3'600'000));
  app.add_option("--seed", settings.seed)->check(CLI::Range(0L, 1'000'000'000'000L));
  try {
    app.parse(argc, argv);
    settings.lag_ns_max = lag_ms_max * 1'000'000;
    return run_once(name, strategies.at(name), settings);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? exit_right : exit_no_run;
  } catch (const std::runtime_error& error) {
    std::cerr << error.what() << '\n';
    return exit_no_run;
  }
}

}  // namespace
}  // namespace usher::lab::on_sale

int main(int argc, char** argv) { return usher::lab::on_sale::run_command(argc, argv); }
