#include "tests/sim/cluster_truth.hpp"

#include "tests/sim/describe.hpp"

namespace usher::sim {
namespace {

// All that it says, to be compared.
std::string text_of(const Record& record) {
  return std::to_string(record.epoch) + " " + record.stream + " " + std::to_string(record.version) +
         " " + std::to_string(record.type) + " " + std::to_string(record.time) + " " +
         record.payload;
}

}  // namespace

void ClusterTruth::observe(Member& member) {
  if (member.journal->feed_end() == member.observed) return;
  const auto records = member.journal->read_feed(member.observed, 100'000);
  if (!records) return report("P2", name_of(member) + ": the feed cannot be read");
  bool is_news = false;
  for (const auto& fed : *records) {
    member.observed = fed.seq;
    const auto known = records_.find({fed.record.shard, fed.record.offset});
    if (known != records_.end()) {
      if (text_of(fed.record) != known->second)
        return report(
            "P2", name_of(member) + " has " + describe(fed) + " where another has something else");
      continue;
    }
    records_.emplace(std::pair{fed.record.shard, fed.record.offset}, text_of(fed.record));
    FeedRecord next = fed;
    next.seq = oracle_.seen() + 1;
    oracle_.see(next);
    is_news = true;
    trace_.note("record", {next.seq},
                [&] { return "    durable, first on " + name_of(member) + ": " + describe(next); });
    if (oracle_.findings().any()) return;
  }
  if (is_news) oracle_.commit_done();
}

void ClusterTruth::check_feed(Member& member, const std::vector<FeedRecord>& batch) {
  for (const auto& fed : batch) {
    if (fed.seq != member.published + 1)
      return report("reads", name_of(member) + ": the feed goes on with " + describe(fed) +
                                 " after seq " + std::to_string(member.published));
    member.published = fed.seq;
    const auto known = records_.find({fed.record.shard, fed.record.offset});
    if (known == records_.end() || known->second != text_of(fed.record))
      return report("P2",
                    name_of(member) + ": the feed shows what no journal has: " + describe(fed));
  }
}

void ClusterTruth::check_has_all(const Member& member) const {
  if (member.journal->feed_end() != size())
    return report("P2", name_of(member) + " has " + std::to_string(member.journal->feed_end()) +
                            " of " + std::to_string(size()) + " records");
  if (member.published != size())
    report("reads", name_of(member) + " has not told the end of its feed");
}

void ClusterTruth::check_clock(const Member& member, const Clock& right,
                               DurationMs ahead_ms_max) const {
  if (const DurationMs ahead = member.clock->now_ms() - right.now_ms(); ahead > ahead_ms_max)
    report("P4", name_of(member) + " ends holds early: its time is ahead by " +
                     std::to_string(ahead) + " ms");
}

void ClusterTruth::note_logs(Member& member) {
  for (ShardNumber shard = 0; member.node && shard < member.journal->shard_count(); ++shard)
    trace_.note("log", {member.journal->log_end(shard).index},
                [&] { return describe_log(member, shard); });
}

void ClusterTruth::check_has(const ClusterTruth& other, const std::vector<Offset>& ends) const {
  for (const auto& [place, text] : other.records_) {
    const auto& [shard, offset] = place;
    const auto found = records_.find(place);
    if (offset < ends[shard] && (found == records_.end() || found->second != text))
      return report("P2", "record " + std::to_string(offset) + " of shard " +
                              std::to_string(shard) + " is not in it, or not the same");
  }
}

}  // namespace usher::sim
