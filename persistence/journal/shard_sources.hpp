// Combines shards from several stores, local or remote, into one history. Backup, export and force
// use it when no node holds everything. All of it blocks, and errors are messages for the operator.
#pragma once

#include <deque>
#include <expected>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

// One replica of a shard, up to a fixed end.
struct ShardSource {
  using Strings = std::expected<std::vector<std::string>, std::string>;
  keys::ShardTail end;
  std::function<Strings(Offset from)> read;  // the next stored records before `end`
  std::function<Strings()> kept_rows;        // as read_kept_rows() gives them
};
using ShardSources = std::vector<std::optional<ShardSource>>;  // by shard

[[nodiscard]] std::unexpected<std::string> shard_fault(ShardNumber shard, std::string_view what);

// A bounded piece of a shard's records, which may include those of uncommitted entries.
[[nodiscard]] ShardSource::Strings read_logged(const Journal& journal, ShardNumber shard,
                                               Offset from, Offset until);
// Everything in the log of a held shard. The journal outlives the result.
[[nodiscard]] ShardSource local_source(const Journal& journal, ShardNumber shard);
// Keeps the replica whose log is more up to date, as Raft defines it.
void keep_most_advanced(std::optional<ShardSource>& best, ShardSource candidate);
// The source without its records that are stamped after `last`. `earlier` is an end of the same
// shard before which there are none. The result keeps the source's place in the Raft log.
[[nodiscard]] std::expected<ShardSource, std::string> cut_after(CommitStamp last, ShardNumber shard,
                                                                ShardSource source,
                                                                const keys::ShardTail& earlier);
[[nodiscard]] ShardSet missing_shards(const ShardSources& sources);

// The records of all shards by time, shard and offset. Checks each hash chain up to its end.
class MergedRecords {
 public:
  struct Item {
    Record record;
    std::string bytes;
  };
  // No shard is missing from `sources`, which outlive this. `begins`: by shard; empty: at offset 0.
  explicit MergedRecords(const ShardSources& sources, std::vector<keys::ShardTail> begins = {});

  // Empty at the end.
  [[nodiscard]] std::expected<std::vector<Item>, std::string> next_page();

 private:
  std::expected<void, std::string> refill(ShardNumber shard);

  const ShardSources& sources_;
  std::vector<keys::ShardTail> read_;  // by shard: the end of what is buffered
  std::vector<std::deque<Item>> buffers_;
  std::set<std::pair<CommitStamp, ShardNumber>> heads_;  // the first item of each buffer
  bool has_begun_ = false;
};

// The rows, reminders and snapshots that follow from stored records; nullopt: they can't be
// decoded.
using DeriveRecords = std::function<std::optional<WriteBatch>(
    const Journal&, ShardNumber, Offset first, const std::vector<std::string>& records)>;

// Whether each source continues what `store` has, so that collect_shards() can add to it.
[[nodiscard]] std::expected<bool, std::string> is_continued_by(const Store& store,
                                                               const ShardSources& sources);

// Brings `into` up to the ends of the sources. It is new or was only written by this function,
// which resumes after a failure. `model` supplies the application's name and the label. `obstacle`
// is asked before each write, and a message from it ends the call.
[[nodiscard]] std::expected<void, std::string> collect_shards(
    Store& into, const ShardSources& sources, const Journal& model, const DeriveRecords& derive,
    const std::function<std::string()>& obstacle);

}  // namespace usher
