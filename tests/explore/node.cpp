#include "tests/explore/node.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "base/invariant.hpp"
#include "tests/explore/slot/mutations.hpp"
#include "tests/explore/slot/sale.hpp"
#include "tests/sim/campaign.hpp"
#include "tests/sim/mutations.hpp"
#include "tests/sim/simulation.hpp"

namespace usher::explore {
namespace {

constexpr std::size_t words_max = 4 << 20;
constexpr unsigned seconds_max = 60;  // of a run: a shortened one may never end

// What the child leaves behind, whatever becomes of it.
struct Shared {
  std::uint64_t hash, turns, words;
  char finding[1'024];
  std::uint32_t tape[words_max];
};

class SharedTape final : public Tape {
 public:
  explicit SharedTape(Shared& shared) : shared_(shared) {}
  void write(std::uint32_t word) override {
    if (shared_.words < words_max) shared_.tape[shared_.words++] = word;
  }

 private:
  Shared& shared_;
};

void keep(const std::string& finding, Shared& shared) {
  shared.finding[finding.copy(shared.finding, sizeof shared.finding - 1)] = '\0';
}

// A node that stops itself calls abort() on the only thread there is: what it leaves can be told.
std::function<void()>& last_words() {
  static std::function<void()> words;
  return words;
}

// Lanes are named as the glossary has it, and not as the compiler names their types.
void name_lanes(Story& story) {
  static const std::vector<std::pair<std::string_view, std::string_view>> names = {
      {"clients, time, disk", "outside"},
      {"ShardActor", "shard"},
      {"AggregateHost<Ticket>", "ticket"},
      {"AggregateHost<Order>", "order"},
      {"AggregateHost<Account>", "account"},
      {"AggregateHost<RequestKey>", "request key"},
      {"JournalActor", "journal"},
      {"Reminders", "reminders"},
      {"Pool", "pool"},
      {"FairLine", "line"},
      {"CallScheduler", "gateway"},
      {"event_based_actor", "worker"}};
  for (Moment& moment : story)
    for (const auto& [type, name] : names)
      if (moment.lane.starts_with(type)) {
        const auto number = moment.lane.find(" #");
        moment.lane =
            std::string{name} + (number == std::string::npos ? "" : moment.lane.substr(number));
        break;
      }
}

using Simulate = sim::Outcome (*)(const sim::Plan&);

[[noreturn]] void run_in_child(Simulate simulate, sim::Plan plan, const Run& run, Shared& shared) {
  ::alarm(seconds_max);
  if (const int nowhere = ::open("/dev/null", O_WRONLY); nowhere >= 0)
    ::dup2(nowhere, STDERR_FILENO);
  SharedTape tape{shared};
  Story story;
  plan.seed = run.seed;
  plan.schedule = run.schedule;
  plan.script = run.script;
  plan.tape = &tape;
  if (run.print) plan.sink = run.print;
  if (run.on_story) plan.story = &story;
  const auto tell = [&] {
    if (!run.on_story) return;
    if (shared.finding[0] != '\0')
      story.push_back({story.empty() ? "node" : story.back().lane, shared.finding, {}, {}, true});
    name_lanes(story);
    run.on_story(story);
  };
  last_words() = [&] {
    keep("invariant: the node has stopped itself", shared);
    tell();
    ::_exit(0);
  };
  std::signal(SIGABRT, [](int) { last_words()(); });
  const auto outcome = simulate(plan);
  shared.hash = outcome.trace_hash;
  shared.turns = outcome.counts.steps;
  if (!outcome.is_clean()) keep(outcome.finding.check + ": " + outcome.finding.what, shared);
  tell();
  ::_exit(0);
}

Seen run_isolated(Simulate simulate, const sim::Plan& plan, const Run& run) {
  void* memory =
      ::mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  INVARIANT(memory != MAP_FAILED);
  auto& shared = *static_cast<Shared*>(memory);  // all zero
  const pid_t child = ::fork();
  INVARIANT(child >= 0);
  if (child == 0) run_in_child(simulate, plan, run, shared);
  int status = 0;
  ::waitpid(child, &status, 0);
  if (!WIFEXITED(status)) keep("crash: the run was ended by a signal", shared);
  Seen seen{shared.finding, shared.hash, shared.turns,
            read_tape(std::span{shared.tape, shared.words})};
  ::munmap(memory, sizeof(Shared));
  return seen;
}

class NodeSubject final : public Subject {
 public:
  NodeSubject(sim::Plan plan, unsigned processes) : plan_(std::move(plan)), processes_(processes) {}

  Seen run(const Run& run) const override { return run_isolated(sim::simulate, plan_, run); }

  std::optional<Seed> find(const Schedule& schedule, Seed from,
                           std::uint64_t seeds) const override {
    sim::Campaign campaign{.plan = plan_, .seeds = seeds, .processes = processes_};
    campaign.plan.seed = from;
    campaign.plan.schedule = schedule;
    campaign.is_quiet = true;
    const auto report = sim::run(campaign);
    return report.failure ? std::optional{report.failure->seed} : std::nullopt;
  }

  Header header() const override {
    Header header{{"steps", std::to_string(plan_.steps)}};
    if (plan_.mutation != 0)
      header["mutation"] = sim::name_of(static_cast<sim::Mutation>(plan_.mutation));
    return header;
  }

 private:
  const sim::Plan plan_;
  const unsigned processes_;
};

class SlotSubject final : public Subject {
 public:
  explicit SlotSubject(sim::Plan plan) : plan_(std::move(plan)) {}

  Seen run(const Run& run) const override { return run_isolated(slot::simulate_sale, plan_, run); }

  Header header() const override {
    const std::string mutation{slot::mutation_names.at(static_cast<std::size_t>(plan_.mutation))};
    return {{"subject", "slot"}, {"mutation", mutation}};
  }

 private:
  const sim::Plan plan_;
};

}  // namespace

std::unique_ptr<Subject> slot_subject(std::size_t steps, const std::string& mutation) {
  for (std::size_t i = 0; i < slot::mutation_names.size(); ++i)
    if (slot::mutation_names[i] == mutation)
      return std::make_unique<SlotSubject>(
          sim::Plan{.steps = steps, .mutation = static_cast<int>(i)});
  return nullptr;
}

std::unique_ptr<Subject> node_subject(std::size_t steps, const std::string& mutation,
                                      unsigned processes) {
  for (int i = 0; i <= sim::node_mutation_count; ++i)
    if (sim::name_of(static_cast<sim::Mutation>(i)) == mutation)
      return std::make_unique<NodeSubject>(sim::Plan{.steps = steps, .mutation = i}, processes);
  return nullptr;
}

}  // namespace usher::explore
