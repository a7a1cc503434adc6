// Which shards a store holds: dropping them, hosting them again, and resuming after a crash.
#include <algorithm>
#include <iterator>
#include <mutex>

#include "base/invariant.hpp"
#include "persistence/journal.hpp"
#include "persistence/journal/journal_waiting.hpp"
#include "persistence/journal/version_cache.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/wal/dropped_shards.hpp"

namespace usher {

bool Journal::holds(ShardNumber shard) const {
  return shard < options_.shard_count && !dropped_[shard].load();
}

bool Journal::holds_all() const {
  return has_feed() || std::none_of(dropped_.get(), dropped_.get() + options_.shard_count,
                                    [](const auto& is_dropped) { return is_dropped.load(); });
}

ShardSet Journal::held_shards() const {
  ShardSet held;
  for (ShardNumber shard = 0; shard < options_.shard_count; ++shard)
    if (holds(shard)) held.push_back(shard);
  return held;
}

bool Journal::is_purging(ShardNumber shard) const {
  return !holds(shard) && store_.is_purging(shard);
}

// Logging the pending entries again lets the redo mark move together with the batch, so recovery
// never replays an earlier record on top of it.
std::expected<void, StorageError> Journal::write_before_waiting(const WriteBatch& batch) {
  if (failed_) return std::unexpected(StorageError::unavailable);
  store_promises();
  (void)waiting_->forget_done();
  std::string record = encode_redo(batch);
  const auto number = sync(record);
  if (!number) return lose(), std::unexpected(number.error());
  waiting_->last = *number;
  if (anything_waits()) {
    std::string pending = waiting_again();
    const auto again = sync(pending);
    if (!again) return lose(), std::unexpected(again.error());
    keep(*again, std::move(pending), true);
  }
  // The store expects a gap before a batch to be announced: earlier records may have applied
  // nothing.
  store_.apply(encode_committed(std::nullopt, {}, {}), *number - 1);
  store_.apply(std::move(record), *number);
  return {};
}

std::expected<void, StorageError> Journal::drop_shards(std::span<const ShardNumber> shards,
                                                       WriteBatch also) {
  ShardSet dropping;
  std::copy_if(shards.begin(), shards.end(), std::back_inserter(dropping),
               [this](ShardNumber shard) { return holds(shard); });
  if (dropping.empty()) return {};
  store_promises();
  has_feed_ = false;
  also.put(Family::meta, keys::format(),
           keys::format_value({keys::format_version_partial, options_.shard_count}));
  for (const ShardNumber shard : dropping) {
    also.put(Family::meta, keys::tombstone(shard), std::string{tombstone_purging});
    const std::lock_guard lock{waiting_->mutex};
    dropped_[shard] = true;
    ends_[shard] = 0;
    tails_[shard] = {};
    waiting_->promises[shard] = {};
    while (!waiting_->shards[shard].entries().empty()) waiting_->shards[shard].drop_last();
  }
  ++holdings_version_;
  if (auto written = write_before_waiting(also); !written) return written;
  for (const ShardNumber shard : dropping) store_.purge(shard);
  return {};
}

std::expected<void, StorageError> Journal::host_shards(std::span<const ShardNumber> shards,
                                                       WriteBatch also) {
  for (const ShardNumber shard : shards) {
    INVARIANT(shard < options_.shard_count && !is_purging(shard));
    if (!holds(shard)) also.erase(Family::meta, keys::tombstone(shard));
  }
  if (also.puts.empty()) return {};
  if (auto written = write_before_waiting(also); !written) return written;
  versions_->clear();  // it may still know streams of the former replicas
  ++holdings_version_;
  for (const ShardNumber shard : shards) dropped_[shard] = false;
  return {};
}

std::expected<void, std::string> Journal::recover_holdings(const keys::Format& format) {
  if (!format.is_partial()) return {};
  has_feed_ = false;
  const auto held = shards_held_by(store_);
  if (!held) return std::unexpected<std::string>("can't read which shards the store holds");
  for (ShardNumber shard = 0; shard < options_.shard_count; ++shard)
    dropped_[shard] = !has_shard(*held, shard);
  return {};
}

// The result is the feed of a node that received each shard in one snapshot transfer. The bound in
// the acked file must not fall, so a store whose shards are still arriving waits for a later start.
std::expected<void, std::string> Journal::restore_feed() {
  if (has_feed() || !holds_all() || store_.failure()) return {};
  if (store_.acknowledged().value_or(NewestRecord{}).seq > feed_end()) return {};
  WriteBatch batch;
  batch.put(Family::meta, keys::format(),
            keys::format_value({keys::format_version, options_.shard_count}));
  FeedSeq seq = 0;
  for (ShardNumber shard = 0; shard < options_.shard_count; ++shard) {
    const keys::FeedRun run{shard, 0, tails_[shard].next};
    if (run.count == 0) continue;
    seq += run.count;
    batch.put(Family::feed, keys::feed(seq), keys::feed_value({&run, 1}));
    batch.newest = {seq, shard, run.count - 1};
  }
  if (seq == 0) return {};  // without a record, nothing would reset the seq in the redo mark
  if (!store_.write(batch)) return std::unexpected<std::string>("can't write to the store");
  has_feed_ = true;
  return {};
}

std::expected<void, std::string> Journal::resume_purges() {
  for (ShardNumber shard = 0; shard < options_.shard_count; ++shard) {
    if (holds(shard) || store_.failure()) continue;
    const auto tombstone = store_.get(Family::meta, keys::tombstone(shard));
    if (!tombstone) return std::unexpected<std::string>("can't read which shards the store holds");
    if (*tombstone != tombstone_purged) store_.purge(shard);
  }
  return {};
}

}  // namespace usher
