#include "actors/cluster/membership/layout.hpp"

#include <algorithm>

#include "base/bytes.hpp"

namespace usher {

// Targets are run-length encoded, so a handshake stays small for any number of shards.
void write_layout(ByteWriter& out, const Layout& layout) {
  out.varint(layout.revision).varint(layout.placed_at).u8(layout.replicas);
  for (const std::uint64_t id : layout.proposals) out.varint(id);
  const ReplicaMap& targets = layout.targets;
  for (auto run = targets.begin(); run != targets.end();) {
    const auto end = std::find_if(run, targets.end(), [&](ReplicaSet set) { return set != *run; });
    out.varint(static_cast<std::uint64_t>(end - run)).varint(run->to_ulong());
    run = end;
  }
  out.varint(0);
}

Layout read_layout(ByteReader& in) {
  Layout layout;
  layout.revision = in.varint();
  layout.placed_at = in.varint();
  layout.replicas = in.u8();
  if (layout.replicas != replicas_all && layout.replicas < replicas_min) in.fail();
  for (std::uint64_t& id : layout.proposals) id = in.varint();
  while (const std::uint64_t length = in.varint()) {
    const std::uint64_t bits = in.varint();
    const ReplicaSet nodes{bits};
    const bool is_valid = nodes.to_ulong() == bits && nodes.any() && !nodes.test(0);
    if (is_valid && length <= shard_count_max - layout.targets.size())
      layout.targets.insert(layout.targets.end(), length, nodes);
    else
      in.fail();
  }
  return layout;
}

void write_report(ByteWriter& out, const NodeReport& report) {
  out.text(report.zone).varint(report.used_bytes).varint(report.free_bytes);
  out.varint(report.reserve_bytes).varint(report.records.size());
  for (const Offset count : report.records) out.varint(count);
}

NodeReport read_report(ByteReader& in) {
  constexpr std::size_t zone_bytes_max = 64;
  NodeReport report;
  report.zone = in.text(zone_bytes_max);
  report.used_bytes = in.varint();
  report.free_bytes = in.varint();
  report.reserve_bytes = in.varint();
  const std::uint64_t shards = in.varint();
  if (shards > shard_count_max) in.fail();
  for (std::uint64_t i = 0; i < shards && in.ok(); ++i) report.records.push_back(in.varint());
  return report;
}

}  // namespace usher
