// Plays one seed from the first sign-up to `usher verify`.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "persistence/memory_store.hpp"
#include "tests/sim/findings.hpp"
#include "tests/support/dice.hpp"

namespace usher::sim::shop {

struct Outcome {
  Finding finding;  // the first one, which ends the run
  std::map<std::string, int> counts;
  std::uint64_t trace_hash = 0;
  std::vector<std::shared_ptr<MemoryDisk>> disks;
};

// The seed also chooses the payouts: 0 modulo 4 has none, and the others hold them.
[[nodiscard]] Outcome run_shop(test::Seed seed);

}  // namespace usher::sim::shop
