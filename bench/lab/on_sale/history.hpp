// What happened in one run, whether it was correct, and how long the parties waited.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "bench/lab/on_sale/plan.hpp"

namespace usher::lab::on_sale {

// lab_on_sale.erl uses the same numbers.
enum class Verdict : std::uint8_t { none = 0, held = 1, refused = 2, failed = 3 };

// Times count from the opening of the sale. 0 means that it never happened.
struct Outcome {
  Nanoseconds started_ns = 0;
  Nanoseconds synced_ns = 0;  // of a hold
  Nanoseconds answered_ns = 0;
  Verdict verdict = Verdict::none;
};

struct History {
  std::vector<Outcome> outcomes;  // by party
  std::vector<Seats> taken = {};  // the strategy's final state, by Plan::row_of()
  bool has_sync_times = false;
  std::uint64_t syncs = 0;
  std::uint64_t retries = 0;
};

// Returns the first violation of linearizability or durability, or a wrong final state.
[[nodiscard]] std::optional<std::string> fault_of(const Plan& plan, const History& history);

// Microseconds from the scheduled arrival to the answer, in ascending order. A party without an
// answer has an infinite latency. The first tenth of the parties is warm-up and is left out.
[[nodiscard]] std::vector<double> latencies_us(const Plan& plan, const History& history);

// By nearest rank. `sorted` must not be empty.
[[nodiscard]] double quantile(const std::vector<double>& sorted, double share);

}  // namespace usher::lab::on_sale
