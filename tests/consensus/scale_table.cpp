// The figures of a study, one to a line.
#include <iomanip>
#include <ostream>
#include <string_view>

#include "tests/consensus/scale.hpp"

namespace usher::consensus::sim {
namespace {

constexpr int label_width = 44;

std::ostream& operator<<(std::ostream& out, const Range& range) {
  return out << range.mean << " (" << range.least << " to " << range.most << ")";
}

std::ostream& operator<<(std::ostream& out, const Waits& waits) {
  return out << waits.groups << ": " << waits.median_ms << ", " << waits.p99_ms << ", "
             << waits.longest_ms;
}

template <class Value>
void row(std::ostream& out, std::string_view label, const Value& value) {
  out << "  " << std::left << std::setw(label_width) << label << value << '\n';
}

void part(std::ostream& out, std::string_view title, const Shares& shares) {
  out << title << '\n';
  row(out, "replicas of a node", shares.replicas);
  row(out, "leads of a node", shares.leads);
  row(out, "shards that are whole", shares.whole);
  row(out, "shards that a lost rack could stop", shares.at_risk_of_rack);
  row(out, "shards that a lost region could stop", shares.at_risk_of_region);
}

void part(std::ostream& out, std::string_view title, const Traffic& traffic) {
  out << title << '\n';
  row(out, "messages a node sends in a second", traffic.messages);
  row(out, "frames", traffic.frames);
  row(out, "bytes, without payloads and framing", traffic.bytes);
  row(out, "nodes that it sends to", traffic.links);
  row(out, "leaders elected", traffic.elections);
}

void part(std::ostream& out, std::string_view title, const Outage& outage) {
  out << title << '\n';
  row(out, "nodes lost", outage.nodes);
  row(out, "replicas lost", outage.replicas);
  row(out, "shards, leader lost: ms p50, p99, max", outage.leader_lost);
  row(out, "shards, leader kept: ms p50, p99, max", outage.leader_kept);
  row(out, "shards that did not commit again", outage.stopped);
  row(out, "leaders elected", outage.elections);
  row(out, "messages of elections", outage.vote_messages);
  row(out, "all messages", outage.messages);
  row(out, "ms", outage.ms);
}

void part(std::ostream& out, std::string_view title, const Repaired& repair) {
  out << title << '\n';
  row(out, "moves", repair.moves);
  row(out, "changes of members", repair.changes);
  row(out, "leaders elected", repair.elections);
  row(out, "all messages", repair.messages);
  row(out, "ms", repair.ms);
}

}  // namespace

void print(std::ostream& out, const Figures& figures) {
  out << "Times are simulated. For nodes: mean (least to most).\n";
  part(out, "as placed", figures.before);
  part(out, "idle", figures.idle);
  part(out, "with writes", figures.written);
  part(out, "from the loss until every shard commits again", figures.outage);
  part(out, "repair", figures.repair);
  part(out, "after it", figures.after);
  out << figures.acknowledged << " writes acknowledged; trace " << std::hex << figures.trace
      << std::dec << '\n';
}

}  // namespace usher::consensus::sim
