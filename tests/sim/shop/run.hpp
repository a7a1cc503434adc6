// Plays one seed from the first sign-up to `usher verify`.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tests/sim/findings.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/memory_store.hpp"

namespace usher::sim::shop {

struct Outcome {
  Finding finding;  // the first one, which ends the run
  std::map<std::string, int> counts;
  std::uint64_t trace_hash = 0;
  std::vector<std::shared_ptr<MemoryDisk>> disks;
};

// What the operator changes by restarting all nodes. A run with a change is shorter, and the
// theatre sells nothing in it.
enum class SettingsChange : std::uint8_t { none, connect, live_key };

// The seed also chooses the payouts at the start: 0 modulo 4 has none, and the others hold them.
[[nodiscard]] Outcome run_shop(test::Seed seed, SettingsChange change = SettingsChange::none);

}  // namespace usher::sim::shop
