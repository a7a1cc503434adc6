// The figures of one run. docs/lab/usher-lab.md defines each of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "bench/lab/record.hpp"
#include "bench/load/histogram.hpp"

namespace usher::lab {

struct Metrics {
  std::uint64_t calls = 0;  // measured ones; all below is of them
  std::uint64_t reads = 0;
  std::uint64_t accepted = 0;   // commands that made an event
  std::uint64_t served = 0;     // clients who got all tickets that they wanted, or paid for theirs
  std::uint64_t rejected = 0;   // by the domain
  std::uint64_t aborted = 0;    // by the strategy
  std::uint64_t decides = 0;    // how often decide() ran
  std::uint64_t retries = 0;    // how often it ran again because its result was thrown away
  double wasted_share = 0;      // decides thrown away / decides
  double window_seconds = 0;    // in which all clients were at work
  double calls_per_second = 0;  // answered within the window
  double accepted_per_second = 0;  // of them, those that made an event
  double served_per_second = 0;    // of them, those with which a client was served
  double fairness = 1;             // Jain's index of the clients' calls within the window
  double messages_per_call = 0;    // between actors
  bench::Histogram latency;        // ns; in an open crowd of those who came, since they were due
  // Of samples. How long they waited until it was their turn (ns), and how many calls of others to
  // the same ticket were open when they were asked.
  bench::Histogram waited, others;
};

// (sum x)^2 / (n sum x^2): 1 when all have the same, 1 / n when one has all.
double jain_index(std::span<const std::uint64_t> shares);

// `window_end_ns`: when the clients were to stop; 0: the window ends when the first one is done.
// `is_sale`: it ends with the last ticket that is sold, if that comes earlier.
Metrics measure(const Evidence& evidence, std::size_t clients, std::int64_t window_end_ns,
                bool is_sale = false);

}  // namespace usher::lab
