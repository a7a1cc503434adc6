// usher-lab: one domain, several ways to keep concurrent calls to a ticket apart, the same
// workloads for all of them. Every run is checked; a wrong one makes the exit status non-zero.
#include <malloc.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <caf/config.hpp>
#include <chrono>
#include <cstdio>
#include <fstream>
#include <functional>
#include <iostream>
#include <nlohmann/json.hpp>
#include <thread>

#include "bench/lab/evidence_file.hpp"
#include "bench/lab/histories.hpp"
#include "bench/lab/run.hpp"
#include "bench/lab/self_test.hpp"
#include "bench/lab/trace.hpp"

extern const char* const usher_lab_commit;  // written by commit.cmake
// jemalloc's; there is none of that name where another allocator is linked.
extern "C" int mallctl(const char*, void*, std::size_t*, void*, std::size_t) __attribute__((weak));

namespace {

using namespace usher::lab;

constexpr int exit_right = 0, exit_wrong_run = 1, exit_usage = 2, exit_undecided = 3;

// What the command line says instead of the workload's own.
struct Overrides {
  std::optional<std::size_t> tickets, clients, steps, warm_up, order_tickets;
  std::optional<double> zipf, reads, edits, seconds, rate, burst;
  std::optional<std::uint64_t> think_ns, keep_ns, hold_ns, read_hold_ns;

  void apply_to(Workload& workload) const {
    const auto set = [](auto& value, const auto& given) {
      if (given) value = *given;
    };
    set(workload.tickets, tickets), set(workload.clients, clients);
    set(workload.steps, steps), set(workload.seconds, seconds);
    set(workload.warm_up, warm_up ? warm_up : steps ? std::optional{*steps / 10} : std::nullopt);
    set(workload.zipf, zipf), set(workload.reads, reads), set(workload.edits, edits);
    set(workload.think_ns, think_ns), set(workload.keep_ns, keep_ns);
    set(workload.hold_ns, hold_ns), set(workload.read_hold_ns, read_hold_ns);
    set(workload.order_tickets, order_tickets);
    set(workload.rate, rate), set(workload.burst, burst);
  }
};

struct Options {
  std::string strategy, workload = "mixed", trace, evidence;
  Overrides overrides;
  ActorSettings actors;
  std::string scheduler = "sharing", allocator;
  std::uint64_t seed = 1;
  bool json = false;
};

std::string machine() {
  std::string cpu = "unknown";
  std::ifstream in{"/proc/cpuinfo"};
  for (std::string line; std::getline(in, line);)
    if (line.starts_with("model name")) {
      cpu = line.substr(line.find(':') + 2);
      break;
    }
  utsname kernel{};
  ::uname(&kernel);
  return std::to_string(std::thread::hardware_concurrency()) + " cores, " + cpu + ", " +
         kernel.sysname + ' ' + kernel.release;
}

// What a figure depends on, besides the options.
nlohmann::ordered_json origin() {
  return {{"commit", usher_lab_commit},
          {"machine", machine()},
          {"compiler", "GCC " __VERSION__},
          {"caf", std::to_string(CAF_MAJOR_VERSION) + '.' + std::to_string(CAF_MINOR_VERSION) +
                      '.' + std::to_string(CAF_PATCH_VERSION)}};
}

// The first line of a file that a run writes. `kind`: "history" or "evidence".
std::string about(const char* kind, int version, const Options& options) {
  nlohmann::ordered_json line{{kind, version},
                              {"strategy", options.strategy},
                              {"workload", options.workload},
                              {"seed", options.seed}};
  line.update(origin());
  return line.dump();
}

bool write_file(const std::string& path, const std::function<void(std::ostream&)>& write) {
  if (path.empty()) return true;
  std::ofstream out{path, std::ios::binary};
  write(out);
  if (out.flush()) return true;
  std::fprintf(stderr, "%s cannot be written\n", path.c_str());
  return false;
}

const char* allocator() { return mallctl != nullptr ? "jemalloc" : "glibc"; }

// The same with the other allocator, which is linked to a program beside this one. Comes back only
// if there is none.
void run_with(const std::string& wanted, char** argv) {
  if (wanted.empty() || wanted == allocator()) return;
  std::string program(4'096, '\0');
  const auto size = ::readlink("/proc/self/exe", program.data(), program.size());
  program.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  constexpr std::string_view suffix = "-glibc";
  if (wanted == "glibc")
    program += suffix;
  else if (program.ends_with(suffix))
    program.resize(program.size() - suffix.size());
  ::execv(program.c_str(), argv);
  throw CLI::ValidationError("allocator", program + " is missing");
}

// Flat, so that it can be a row of a table.
nlohmann::ordered_json row_of(const Options& options, const Workload& workload, const Run& run) {
  const Metrics& m = run.metrics;
  const auto us = [&](double quantile) {
    return static_cast<double>(m.latency.at(quantile)) / 1e3;
  };
  char digest[17];
  std::snprintf(digest, sizeof digest, "%016llx", static_cast<unsigned long long>(run.plan_digest));
  nlohmann::ordered_json row{{"strategy", options.strategy},
                             {"workload", options.workload},
                             {"seed", options.seed},
                             {"threads", workload.clients},
                             {"tickets", workload.tickets},
                             {"zipf", workload.zipf},
                             {"reads", workload.reads},
                             {"edits", workload.edits},
                             {"order_tickets", workload.order_tickets},
                             {"rate", workload.rate},
                             {"burst", workload.burst},
                             {"think_ns", workload.think_ns},
                             {"keep_ns", workload.keep_ns},
                             {"hold_ns", workload.hold_ns},
                             {"read_hold_ns", workload.read_hold_ns},
                             {"ops_per_client", workload.steps},
                             {"warm_up_per_client", workload.warm_up},
                             {"seconds_max", workload.seconds},
                             {"scheduler", options.scheduler},
                             {"workers", options.actors.workers},
                             {"quantum", options.actors.quantum},
                             {"copies", options.actors.copies},
                             {"awake", options.actors.awake},
                             {"allocator", allocator()},
                             {"plan", digest},
                             {"calls", m.calls},
                             {"window_seconds", m.window_seconds},
                             {"calls_per_second", m.calls_per_second},
                             {"accepted_per_second", m.accepted_per_second},
                             {"served_per_second", m.served_per_second},
                             {"p50_us", us(0.5)},
                             {"p90_us", us(0.9)},
                             {"p99_us", us(0.99)},
                             {"p999_us", us(0.999)},
                             {"max_us", static_cast<double>(m.latency.max()) / 1e3},
                             {"read_calls", m.reads},
                             {"accepted", m.accepted},
                             {"rejected", m.rejected},
                             {"aborted", m.aborted},
                             {"decides", m.decides},
                             {"retries", m.retries},
                             {"wasted_share", m.wasted_share},
                             {"fairness", m.fairness},
                             {"waited_p50_us", static_cast<double>(m.waited.at(0.5)) / 1e3},
                             {"waited_p99_us", static_cast<double>(m.waited.at(0.99)) / 1e3},
                             {"others_mean", m.others.mean()},
                             {"others_max", m.others.max()},
                             {"messages_per_call", m.messages_per_call},
                             {"cpu_us_per_call", run.cpu_us_per_call},
                             {"others_share", run.disturbance.others_share},
                             {"stolen_share", run.disturbance.stolen_share},
                             {"involuntary_switches", run.switches},
                             {"load", run.load},
                             {"cores", allowed_cores()},
                             {"correct", run.faults.empty()}};
  row.update(origin());
  return row;
}

int run_one(const Options& options) {
  const StrategyKind* strategy = find_strategy(options.strategy);
  if (strategy == nullptr) throw CLI::ValidationError("strategy", "see: usher-lab list");
  const WorkloadKind* known = find_workload(options.workload);
  if (known == nullptr) throw CLI::ValidationError("workload", "see: usher-lab list");
  WorkloadKind workload = *known;
  options.overrides.apply_to(workload.workload);
  if (arrivals_of(workload.workload) > arrivals_max)
    throw CLI::ValidationError("--rate", "within --seconds more would come than a run can hold");

  const Run result = run(*strategy, workload, options.seed, options.actors);
  auto row = row_of(options, workload.workload, result);
  if (options.json) {
    row["faults"] = result.faults;
    std::cout << row.dump() << std::endl;
  } else {
    for (const auto& [name, value] : row.items())
      std::printf("%-20s %s\n", name.c_str(), value.dump().c_str());
  }
  for (const std::string& fault : result.faults) std::fprintf(stderr, "WRONG: %s\n", fault.c_str());
  const bool is_written =
      write_file(options.trace,
                 [&](std::ostream& out) {
                   out << about("history", 1, options) << '\n';
                   write_trace(result.evidence, out);
                 }) &&
      write_file(options.evidence, [&](std::ostream& out) {
        write_evidence(result.evidence, about("evidence", evidence_version, options), out);
      });
  if (!is_written) return exit_usage;
  return result.faults.empty() ? exit_right : exit_wrong_run;
}

double seconds_since(std::chrono::steady_clock::time_point start) {
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

int check_evidence(std::istream& in) {
  const auto start = std::chrono::steady_clock::now();
  const auto evidence = read_evidence(in);
  if (!evidence) throw CLI::ValidationError("FILE", evidence.error());
  const double reading = seconds_since(start);
  const auto faults = faults_of(*evidence);
  std::size_t calls = 0;
  for (const Records& records : evidence->records) calls += records.size();
  std::printf("%zu calls on %zu tickets: read in %.3f s, checked in %.3f s\n", calls,
              evidence->before.size(), reading, seconds_since(start) - reading);
  for (const std::string& fault : faults) std::printf("WRONG: %s\n", fault.c_str());
  return faults.empty() ? exit_right : exit_wrong_run;
}

int check(const std::string& file, std::size_t states_max) {
  std::ifstream in{file, std::ios::binary};
  std::string first;
  if (!std::getline(in, first)) throw CLI::ValidationError("FILE", "cannot be read, or is empty");
  if (first.starts_with(evidence_opening)) return check_evidence(in);
  in.seekg(0);
  const auto start = std::chrono::steady_clock::now();
  const Judgement judgement = judge_history(in, states_max);
  const bool is_wrong = !judgement.not_linearizable.empty(), is_open = judgement.undecided > 0;
  std::printf("%zu operations on %zu tickets: %s (%.3f s)\n", judgement.operations,
              judgement.tickets,
              is_wrong  ? "wrong"
              : is_open ? "undecided"
                        : "right",
              seconds_since(start));
  for (const std::string& ticket : judgement.not_linearizable)
    std::printf("WRONG: no order explains what was seen of ticket %s\n", ticket.c_str());
  if (is_open)
    std::printf("the search became too long for %zu tickets: --states\n", judgement.undecided);
  if (is_wrong) return exit_wrong_run;
  return is_open ? exit_undecided : exit_right;
}

int convert(const std::string& file, const std::string& to) {
  std::ifstream in{file, std::ios::binary};
  if (!in) throw CLI::ValidationError("FILE", "cannot be read");
  const Form form = to == "elle" ? Form::elle : to == "jepsen-edn" ? Form::jepsen : Form::porcupine;
  const std::size_t left_out = convert_history(in, form, std::cout);
  if (left_out > 0)
    std::fprintf(stderr, "%zu operations were left out: they say no version\n", left_out);
  return std::cout.flush() ? exit_right : exit_usage;
}

int list() {
  const auto print = [](std::string_view name, std::string_view meaning) {
    std::printf("  %-12s %s\n", std::string{name}.c_str(), std::string{meaning}.c_str());
  };
  std::puts("strategies:");
  for (const StrategyKind& kind : strategies()) print(kind.name, kind.meaning);
  std::puts("workloads:");
  for (const WorkloadKind& kind : workloads()) print(kind.name, kind.meaning);
  return exit_right;
}

void add_run_options(CLI::App& app, Options& options) {
  Overrides& o = options.overrides;
  constexpr long hour_ns = 3'600'000'000'000;
  app.add_option("--strategy", options.strategy, "see: usher-lab list")->required();
  app.add_option("--workload", options.workload, "what is not given below is as it says")
      ->capture_default_str();
  app.add_option("--threads,--clients", o.clients, "clients, each doing one thing at a time")
      ->check(CLI::Range(1, 1'024));
  app.add_option("--ops", o.steps, "measured steps of each client")
      ->check(CLI::Range(1, 100'000'000));
  app.add_option("--seconds", o.seconds,
                 "time limit: the clients go round plans of --ops steps until then")
      ->check(CLI::Range(0.001, 3'600.0));
  app.add_option("--warm-up", o.warm_up, "steps before, of each client; default: a tenth of --ops")
      ->check(CLI::Range(0, 100'000'000));
  app.add_option("--tickets", o.tickets)->check(CLI::Range(1, 10'000'000));
  app.add_option("--zipf", o.zipf, "skew of the tickets' popularity; 0: all alike")
      ->check(CLI::Range(0.0, 10.0));
  app.add_option("--reads", o.reads, "share of the steps that read")->check(CLI::Range(0.0, 1.0));
  app.add_option("--edits", o.edits, "share of the others that edit; the rest reserves, releases")
      ->check(CLI::Range(0.0, 1.0));
  app.add_option("--order-tickets", o.order_tickets,
                 "tickets that a step reads or borrows together, all or none")
      ->check(CLI::Range(std::size_t{1}, order_tickets_max));
  app.add_option("--rate", o.rate,
                 "steps a second that are due at random, done or not; 0: each client goes on when "
                 "it has its answer")
      ->check(CLI::Range(0.0, 1e8));
  app.add_option("--burst", o.burst, "so many times as many, for a tenth of the time")
      ->check(CLI::Range(1.0, 1e6));
  app.add_option("--think-ns", o.think_ns, "slept before each step")
      ->check(CLI::Range(0L, hour_ns));
  app.add_option("--keep-ns", o.keep_ns, "slept between a reservation and its release")
      ->check(CLI::Range(0L, hour_ns));
  app.add_option("--hold-ns", o.hold_ns, "busy inside each decide")->check(CLI::Range(0L, hour_ns));
  app.add_option("--read-hold-ns", o.read_hold_ns, "busy inside each read")
      ->check(CLI::Range(0L, hour_ns));
  app.add_option("--scheduler", options.scheduler, "of actors; sharing: the server's")
      ->check(CLI::IsMember({"sharing", "stealing"}))
      ->capture_default_str();
  app.add_option("--workers", options.actors.workers, "actors' threads; 0: as the server")
      ->check(CLI::Range(0, 1'024))
      ->capture_default_str();
  app.add_option("--quantum", options.actors.quantum,
                 "messages that an actor handles in one go; 0: no limit, as the server")
      ->check(CLI::Range(0, 1'000'000))
      ->capture_default_str();
  app.add_flag("--copies", options.actors.copies, "calls and answers are copied into messages");
  app.add_option("--awake", options.actors.awake,
                 "of `passivating`: how many tickets have an actor at a time")
      ->check(CLI::Range(1, 10'000'000))
      ->capture_default_str();
  app.add_option("--allocator", options.allocator, "default: the server's")
      ->check(CLI::IsMember({"jemalloc", "glibc"}));
  app.add_option("--seed", options.seed)
      ->check(CLI::Range(0L, 1'000'000'000'000L))
      ->capture_default_str();
  app.add_option("--trace", options.trace, "write the history here (docs/lab/history_format.md)");
  app.add_option("--evidence", options.evidence, "write all records here, for: usher-lab check");
  app.add_flag("--json", options.json, "print one line of JSON");
}

}  // namespace

int main(int argc, char** argv) {
  // The kernel may wake sleepers up to 50 us late to save power: longer than most of our pauses.
  ::prctl(PR_SET_TIMERSLACK, 1UL, 0UL, 0UL, 0UL);
  // Memory that was freed is used again, and not given back: page faults cost microseconds.
  ::mallopt(M_TRIM_THRESHOLD, 1 << 30);
  // As the server's threads (server/serve.cpp): who is woken waits for a pause of who runs.
  const sched_param no_priority{};
  ::sched_setscheduler(0, SCHED_BATCH, &no_priority);
  Options options;
  CLI::App app{"usher-lab: concurrency strategies on the marketplace's own domain code"};
  app.require_subcommand(1);
  app.set_version_flag("--version", std::string{usher_lab_commit});
  CLI::App* running = app.add_subcommand("run", "one strategy, one workload: measured and checked");
  add_run_options(*running, options);
  CLI::App* listing = app.add_subcommand("list", "name the strategies and the workloads");
  CLI::App* testing = app.add_subcommand("self-test", "do the checks find what is wrong?");
  std::string file, to;
  CLI::App* checking = app.add_subcommand("check", "judge a recorded history, or a run's evidence");
  checking->add_option("FILE", file)->required();
  std::size_t states_max = 5'000'000;
  checking->add_option("--states", states_max, "how long to search, ticket by ticket, in a history")
      ->check(CLI::Range(1, 1'000'000'000))
      ->capture_default_str();
  CLI::App* converting = app.add_subcommand("convert", "a history for the checkers of others");
  converting->add_option("FILE", file)->required();
  converting->add_option("--to", to, "porcupine, jepsen-edn or elle")
      ->required()
      ->check(CLI::IsMember({"porcupine", "jepsen-edn", "elle"}));
  CLI::App* inventing = app.add_subcommand(
      "histories", "1,000 random ones, half of them spoiled, for other checkers");
  inventing->add_option("FOLDER", file)->required()->check(CLI::ExistingDirectory);
  try {
    app.parse(argc, argv);
    if (*inventing) return write_histories(file) ? exit_right : exit_usage;
    if (*checking) return check(file, states_max);
    if (*converting) return convert(file, to);
    if (*running) {
      run_with(options.allocator, argv);
      options.actors.steals = options.scheduler == "stealing";
      return run_one(options);
    }
    if (*listing) return list();
    if (*testing) return self_test() == 0 ? exit_right : exit_wrong_run;
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? exit_right : exit_usage;
  } catch (const std::invalid_argument& error) {
    std::fprintf(stderr, "%s is no history: %s\n", file.c_str(), error.what());
    return exit_usage;
  }
  return exit_usage;
}
