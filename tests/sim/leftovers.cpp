#include "tests/sim/leftovers.hpp"

#include <limits>

namespace usher::sim {
namespace {

std::int64_t stored_reminders(const Journal& journal, bool with_rechecks = true) {
  constexpr std::size_t all = 1'000'000;
  std::int64_t count = 0;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    const auto keys =
        journal.read_reminders(shard, {}, std::numeric_limits<std::int64_t>::max(), all);
    if (!keys) continue;
    for (const auto& key : *keys)
      if (with_rechecks || ReminderName{key.name} != ReminderName::recheck) ++count;
  }
  return count;
}

std::string differs(const std::string& what, std::int64_t is, std::int64_t should_be) {
  return what + ": " + std::to_string(is) + " instead of " + std::to_string(should_be);
}

}  // namespace

std::string wrong_while_quiet(const Node& node, const Journal& journal, std::size_t asked) {
  const auto& gauges = node.gauges();
  const struct {
    const char* name;
    std::int64_t value;
  } idle[] = {
      {"appends that wait", gauges.append_queue},
      {"readers' jobs", gauges.reader_queue},
      {"passwords' jobs", gauges.password_queue},
      {"the gateway's jobs", gauges.gateway_queue},
      {"payments that are being asked about", gauges.gateway_asking},
      {"the beginning of a sync", gauges.commit_began_ms},
  };
  for (const auto& [name, value] : idle)
    if (value != 0) return differs(name, value, 0);
  const auto waiting = static_cast<std::int64_t>(asked);
  if (gauges.asks_in_flight != waiting)
    return differs("asks in flight", gauges.asks_in_flight, waiting);
  const auto stored = stored_reminders(journal);
  if (gauges.reminders_near > stored)
    return differs("reminders in memory", gauges.reminders_near, stored) + " at most";
  return {};
}

std::string left_over(const Node& node, const Journal& journal, World& world) {
  const auto& gauges = node.gauges();
  // A recheck may be too far ahead to be in memory. wrong_while_quiet() checks the upper bound.
  const auto stored = stored_reminders(journal, /*with_rechecks=*/false);
  if (gauges.reminders_near < stored)
    return differs("reminders in memory", gauges.reminders_near, stored);
  if (gauges.reminders_overdue != 0)
    return differs("overdue reminders", gauges.reminders_overdue, 0);
  for (const auto& since : node.runtime().oldest_shown)
    if (since != 0) return differs("since when a payment is unsettled", since, 0);
  const auto alive = static_cast<std::int64_t>(world.count("AggregateHost"));
  if (gauges.active_aggregates != alive)
    return differs("aggregates in memory", gauges.active_aggregates, alive);
  const auto rechecked = stored_reminders(journal) - stored;  // each may have just woken its order
  if (alive > rechecked) return differs("idle aggregates", alive, rechecked);
  return wrong_while_quiet(node, journal, 0);
}

}  // namespace usher::sim
