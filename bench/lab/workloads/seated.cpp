// A seated on-sale. Parties choose adjacent seats in the best rows, so their choices overlap, and
// the crowd moves from the front of the hall to the back.
#include <algorithm>
#include <numeric>

#include "bench/lab/seating.hpp"

namespace usher::lab {
namespace {

constexpr std::size_t rows_in_demand = 3;
constexpr double unpaid_share = 0.1;

Step choose_seats(const Workload& workload, std::size_t row, bench::Random& random) {
  const std::size_t row_start = row * seats_per_row;
  const std::size_t width = std::min(seats_per_row, workload.tickets - row_start);
  Step step;
  step.count = static_cast<std::uint8_t>(1 + random.below(std::min(workload.order_tickets, width)));
  const auto first = static_cast<std::uint32_t>(row_start + random.below(width - step.count + 1));
  std::iota(step.tickets.begin(), step.tickets.begin() + step.count, first);
  return step;
}

Plan draw_parties(const Workload& workload, std::size_t, bench::Random& random) {
  const std::size_t rows = (workload.tickets + seats_per_row - 1) / seats_per_row;
  Plan plan(workload.warm_up + workload.steps);
  for (std::size_t i = 0; i < plan.size(); ++i) {
    const std::size_t row = i * rows / plan.size() + random.below(rows_in_demand);
    plan[i] = choose_seats(workload, std::min(row, rows - 1), random);
    if (random.unit() >= workload.reads)
      plan[i].kind = random.unit() < unpaid_share ? StepKind::borrow : StepKind::buy;
  }
  return plan;
}

const WorkloadRegistration registration{
    {"seated",
     "an on-sale in which parties buy up to six adjacent seats, all or none",
     {.tickets = 20'000,
      .clients = 16,
      .steps = 2'000,
      .warm_up = 100,
      .edits = 0,
      .order_tickets = 6,
      .is_sale = true},
     draw_parties,
     fault_of_seating}};

}  // namespace
}  // namespace usher::lab
