// One seed, from an empty disk to the end: a whole node, or several, clients, a gateway and what
// goes wrong, all on one thread and one virtual clock. Same plan, same run, byte for byte.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "tests/explore/diagram.hpp"
#include "tests/explore/schedule.hpp"
#include "tests/sim/findings.hpp"
#include "tests/sim/trace.hpp"
#include "tests/support/dice.hpp"

namespace usher::sim {

struct Plan {
  test::Seed seed = 1;
  std::size_t steps = 600;  // turns, operations, faults and moments of time, before the end
  int mutation = 0;         // tests/sim/mutations.hpp
  // More, or with minutes: that found a cluster (cluster_simulation.hpp).
  std::uint16_t nodes = 1;
  // More than 0: of simulated time, in which operators are at work in the cluster (operators.hpp),
  // instead of the steps.
  std::uint32_t minutes = 0;
  Trace::Sink sink{};  // takes the readable trace; empty: only the hash

  // For a node alone: who has the next turn, where it is not the seed's dice that say it. The runs
  // are others than those of the same seed without a schedule.
  std::optional<explore::Schedule> schedule{};
  const explore::Script* script = nullptr;  // repeats one, instead
  explore::Tape* tape = nullptr;            // writes it down
  explore::Story* story = nullptr;          // for a picture
};

// What operators do to a cluster all day.
enum class OperationKind : std::uint8_t {
  add,
  drain,
  undrain,
  remove,
  kill,     // and start again, soon or late
  replace,  // a lost disk
  upgrade,  // node by node, to the other version of the links
  backup,
  restore,  // in a new cluster
  balance,  // or undo that
  move,     // a shard's lead
};
inline constexpr std::array<std::string_view, 11> operation_names = {
    "add",     "drain",  "undrain", "remove",  "kill", "replace",
    "upgrade", "backup", "restore", "balance", "move"};
inline constexpr std::size_t operation_kinds = operation_names.size();
constexpr std::string_view name_of(OperationKind kind) {
  return operation_names[static_cast<std::size_t>(kind)];
}
using OperationCounts = std::array<std::uint64_t, operation_kinds>;

// How much has happened, so that nobody trusts in faults that never come.
struct Counts {
  std::uint64_t steps = 0, crashes = 0, failed_writes = 0, slow_disks = 0, jumps = 0, stops = 0,
                deposed = 0, records = 0, asks = 0, accepted = 0, rejected = 0, failed = 0,
                cut_off = 0, orders = 0, sales = 0, refunds = 0, charges = 0, commits_later = 0,
                falls = 0, cuts = 0, copies = 0, forwarded = 0, frames_lost = 0, old_disks = 0,
                lost_disks = 0, come = 0, left = 0, followed = 0, minutes = 0;
  OperationCounts done{}, refused{};  // by operators
  Counts& operator+=(const Counts& other);
};

struct Outcome {
  Finding finding;  // no check: nothing was found
  Counts counts;
  std::uint64_t trace_hash = 0;
  [[nodiscard]] bool is_clean() const { return finding.check.empty(); }
};

// What a cluster needs to elect, sell and fail in.
inline constexpr std::size_t cluster_steps = 6'000;

[[nodiscard]] Outcome simulate(const Plan& plan);

}  // namespace usher::sim
