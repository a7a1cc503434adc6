#include "bench/lab/on_sale/plan.hpp"

#include <algorithm>
#include <cmath>

#include "bench/load/random.hpp"

namespace usher::lab::on_sale {

Plan draw_plan(const Settings& settings, std::uint32_t rows_max) {
  constexpr std::uint32_t party_size_max = 6;
  constexpr std::uint32_t rows_in_demand = 3;
  // Demand moves back by parties, not by time, so the same share is refused at every load.
  constexpr std::uint32_t parties_per_row = 20;

  bench::Random random{settings.seed};
  const auto below = [&](std::uint32_t n) { return static_cast<std::uint32_t>(random.below(n)); };
  std::vector<std::uint32_t> arrived(settings.shows);
  Plan plan{.settings = settings, .rows = 1};
  for (double seconds = 0;;) {
    seconds -= std::log1p(-random.unit()) / settings.rate;
    const std::uint32_t show = below(settings.shows);
    const std::uint32_t row = arrived[show]++ / parties_per_row + below(rows_in_demand);
    if (seconds >= settings.seconds || row >= rows_max) return plan;
    const std::uint32_t size = 1 + below(party_size_max);
    const Seats seats = ((Seats{1} << size) - 1) << below(seats_per_row - size + 1);
    plan.parties.push_back({static_cast<Nanoseconds>(seconds * 1e9), show, row, seats});
    plan.rows = std::max(plan.rows, row + 1);
  }
}

}  // namespace usher::lab::on_sale
