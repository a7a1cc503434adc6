// A node's part in the control plane: it reports itself, passes on operators' changes, and writes
// the metadata while it leads shard 0.
#include <algorithm>

#include "actors/cluster/membership/shard_members.hpp"
#include "service/cluster.hpp"

namespace usher {
namespace {

constexpr std::int64_t report_interval_us = 1'000'000;
constexpr std::uint64_t reports_per_disk_scan = 5;

std::uint64_t directory_bytes(const std::filesystem::path& directory) {
  std::uint64_t bytes = 0;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator entry{directory, error}, end;
       !error && entry != end; entry.increment(error)) {
    std::error_code no_file;  // a directory, or deleted meanwhile
    const std::uintmax_t size = entry->file_size(no_file);
    if (!no_file) bytes += size;
  }
  return bytes;
}

}  // namespace

void ClusterPart::share_report(const Journal& journal) {
  const std::int64_t now_us = steady_us_of_machine();
  if (now_us < report_due_us_) return;
  report_due_us_ = now_us + report_interval_us;
  if (reports_++ % reports_per_disk_scan == 0) report_.used_bytes = directory_bytes(data_);
  report_.free_bytes = free_disk_bytes(data_);
  report_.records.resize(journal.shard_count());
  const ClusterFacts facts = links_->facts();
  std::vector<Offset> most(journal.shard_count());
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    most[shard] = report_.records[shard] = journal.shard_end(shard);
    for (NodeNumber node = 1; node <= nodes_max; ++node)
      most[shard] = std::max(most[shard], facts.records(node, shard));
  }
  links_->share_report(report_);
  const std::lock_guard lock{mutex_};
  std::rotate(most_records_.begin(), most_records_.begin() + 1, most_records_.end());
  most_records_.back() = std::move(most);
}

std::uint64_t free_disk_bytes(const std::filesystem::path& data) {
  std::error_code unknown;  // then the result is the largest value, which refuses nothing
  return std::filesystem::space(data, unknown).available;
}

void ClusterPart::tend_metadata(const Runtime& runtime) {
  share_report(runtime.journal);
  links_->note_shards(runtime.directory.view(), runtime.leaders[metadata_shard].load());
  const ClusterFacts facts = links_->facts();
  const Standing standing = links_->standing();
  if (auto committed = metadata_.step(runtime, standing, facts, links_->take_proposals()))
    links_->adopt(*std::move(committed));
}

std::optional<std::string> ClusterPart::why_not_change(const NodeChange& change) const {
  using Kind = NodeChange::What;
  if (auto why = awaits_upgrade_because()) return why;
  const Standing standing = links_->standing();
  const std::vector<bool> are_there = links_->are_connected();
  const NodeNumber node = change.node;
  if (change.what == Kind::replicate && change.replicas != replicas_all && !supports_partial_)
    return "this application reads only local data, so every node must hold every shard";
  // change_nodes() refuses unknown nodes and a missing quorum.
  if (!stays(standing, node) || !is_majority(standing, are_there)) return std::nullopt;
  if (change.what != Kind::remove && change.what != Kind::drain) return std::nullopt;
  if (const auto link = link_bridged_by(node, standing, links_->views()))
    return "the link between " + name_of(link->first) + " and " + name_of(link->second) +
           " is down, so the cluster depends on " + name_of(node) + ": repair the link first";
  if (change.what == Kind::drain || standing.layout.is_placed()) return std::nullopt;
  return why_not_remove(standing, node, votes_in_all(), are_there[node - 1u]);
}

void ClusterPart::change(const NodeChange& change, Links::Done done) {
  if (auto why = why_not_change(change))
    return done(std::unexpected(Refusal{Failure::unavailable, 0, *std::move(why)}));
  links_->change(change, [this, what = change.what, done = std::move(done)](auto changed) {
    if (changed && what == NodeChange::What::replace) {  // what was shown was of the lost disk
      const std::lock_guard lock{mutex_};
      shown_.clear();
    }
    done(std::move(changed));
  });
}

StoreId ClusterPart::member_store(NodeNumber node) const {
  return node == 0 || node > nodes_max ? 0 : store_at(links_->standing(), node);
}

}  // namespace usher
