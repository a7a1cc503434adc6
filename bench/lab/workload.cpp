#include "bench/lab/workload.hpp"

#include <algorithm>
#include <cmath>

namespace usher::lab {
namespace {

constexpr std::size_t price_max = 1'000'000;  // cents
constexpr double burst_share = 0.1;           // of the time

std::vector<WorkloadKind>& registered() {
  static std::vector<WorkloadKind> kinds;  // filled before main()
  return kinds;
}

// Seats beside each other, named from either end: so two orders can wait for each other.
void choose_neighbours(const Workload& workload, bench::Random& random, Step& step) {
  const std::size_t first = step.tickets[0];
  const std::size_t count = std::min({workload.order_tickets, workload.tickets, order_tickets_max});
  const bool is_reversed = random.below(2) == 1;
  for (std::size_t i = 0; i < count; ++i)
    step.tickets[is_reversed ? count - 1 - i : i] =
        static_cast<std::uint32_t>((first + i) % workload.tickets);
  step.count = static_cast<std::uint8_t>(count);
}

// So many times as many come as without the burst.
double growth_of(const Workload& workload) { return 1 + burst_share * (workload.burst - 1); }

// An open crowd does not go round its plans, so they must last until the time limit: by all odds.
Workload lasting(Workload workload) {
  const double expected = arrivals_of(workload) / static_cast<double>(workload.clients);
  if (expected == 0) return workload;
  constexpr double deviations = 6;
  const double enough = expected + deviations * (std::sqrt(expected) + 1);
  workload.steps = std::max(workload.steps, static_cast<std::size_t>(enough));
  return workload;
}

// When one client's measured steps are due. Drawn as if there was no burst; then the time that the
// burst takes from is made shorter.
void draw_times(const Workload& workload, bench::Random& random, Plan& plan) {
  const double rate = workload.rate / static_cast<double>(workload.clients);
  const double seconds = workload.seconds > 0
                             ? workload.seconds
                             : static_cast<double>(workload.steps) / (rate * growth_of(workload));
  const double burst_seconds = burst_share * seconds;
  const double before = (seconds - burst_seconds) / 2;
  double time = 0;
  for (std::size_t i = workload.warm_up; i < plan.size(); ++i) {
    time += -std::log1p(-random.unit()) / rate;
    const double within = std::clamp(time - before, 0.0, burst_seconds * workload.burst);
    plan[i].due_ns = static_cast<std::int64_t>(1e9 * (time - within + within / workload.burst));
  }
}

}  // namespace

double arrivals_of(const Workload& workload) {
  return workload.rate * growth_of(workload) * workload.seconds;
}

Plan draw_shares(const Workload& workload, std::size_t, bench::Random& random) {
  const bench::Zipf popularity{workload.tickets, workload.zipf};
  Plan plan(workload.warm_up + workload.steps);
  for (Step& step : plan) {
    step.tickets[0] = static_cast<std::uint32_t>(popularity.draw(random));
    if (random.unit() < workload.reads)
      step.kind = StepKind::read;
    else
      step.kind = random.unit() < workload.edits ? StepKind::edit : StepKind::borrow;
    step.price = static_cast<std::uint32_t>(1 + random.below(price_max));
    if (workload.order_tickets > 1 && step.kind != StepKind::edit)
      choose_neighbours(workload, random, step);
  }
  return plan;
}

WorkloadRegistration::WorkloadRegistration(const WorkloadKind& kind) {
  auto& kinds = registered();
  const auto behind = std::find_if(kinds.begin(), kinds.end(),
                                   [&](const auto& other) { return kind.name < other.name; });
  kinds.insert(behind, kind);
}

const std::vector<WorkloadKind>& workloads() { return registered(); }

const WorkloadKind* find_workload(std::string_view name) {
  for (const WorkloadKind& kind : workloads())
    if (kind.name == name) return &kind;
  return nullptr;
}

std::vector<Plan> draw_plans(const WorkloadKind& kind, std::uint64_t seed) {
  bench::Random seeds{seed};
  const Workload workload = lasting(kind.workload);
  std::vector<Plan> plans;
  for (std::size_t client = 0; client < workload.clients; ++client) {
    bench::Random random{seeds.next()};
    plans.push_back(kind.draw(workload, client, random));
    if (workload.is_open()) draw_times(workload, random, plans.back());
  }
  return plans;
}

std::uint64_t digest_of(const std::vector<Plan>& plans) {
  std::uint64_t digest = 0xcbf29ce484222325ULL;
  const auto add = [&](std::uint64_t value) {
    for (int shift = 0; shift < 64; shift += 8)
      digest = (digest ^ ((value >> shift) & 0xff)) * 0x100000001b3ULL;
  };
  for (const Plan& plan : plans) {
    add(plan.size());
    for (const Step& step : plan) {
      add(static_cast<std::uint64_t>(step.kind));
      for (const std::uint32_t ticket : step.wanted()) add(ticket);
      add(step.price);
      add(static_cast<std::uint64_t>(step.due_ns));
    }
  }
  return digest;
}

}  // namespace usher::lab
