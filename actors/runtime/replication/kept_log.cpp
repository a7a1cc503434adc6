#include "actors/runtime/replication/kept_log.hpp"

#include <map>
#include <set>
#include <utility>

#include "base/invariant.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {

keys::ShardTail end_with(const LoggedEntry& entry) {
  return {entry.next, entry.term, entry.stamp, entry.last_hash, entry.index};
}

KeptLog::KeptLog(std::size_t shard_count, std::size_t bytes_max)
    : bytes_max_(bytes_max), shards_(shard_count) {}

void KeptLog::drop_last(Shard& shard) {
  bytes_ -= shard.entries.back().bytes->size();
  shard.entries.pop_back();
}

void KeptLog::begin(ShardNumber number, const keys::ShardTail& base) {
  Shard& shard = shards_[number];
  while (!shard.entries.empty()) drop_last(shard);
  shard.base = base;
}

void KeptLog::append(EntryBytes bytes) {
  const LoggedEntry entry = read_entry(*bytes);
  Shard& shard = shards_[entry.shard];
  INVARIANT(entry.index > shard.base.index);
  while (shard.base.index + shard.entries.size() >= entry.index) drop_last(shard);
  INVARIANT(shard.base.index + shard.entries.size() + 1 == entry.index);
  bytes_ += bytes->size();
  shard.entries.push_back({entry.term, std::move(bytes)});
  ages_.push_back({entry.shard, entry.index, entry.term});
}

EntryBytes KeptLog::find(const LogPlace& place) const {
  const Shard& shard = shards_[place.shard];
  if (place.index <= shard.base.index) return nullptr;
  const std::size_t at = place.index - shard.base.index - 1;
  if (at >= shard.entries.size() || shard.entries[at].term != place.term) return nullptr;
  return shard.entries[at].bytes;
}

std::optional<keys::ShardTail> KeptLog::end_at(ShardNumber number, LogIndex index) const {
  const Shard& shard = shards_[number];
  if (index == shard.base.index) return shard.base;
  if (index < shard.base.index || index - shard.base.index > shard.entries.size())
    return std::nullopt;
  return end_with(read_entry(*shard.entries[index - shard.base.index - 1].bytes));
}

bool KeptLog::may_forget(LogIndex index, const Bounds& bounds) const {
  return index <= bounds.applied && (index <= bounds.offered || bytes_ > 2 * bytes_max_) &&
         (index <= bounds.everywhere || bytes_ > bytes_max_);
}

std::vector<LogPlace> KeptLog::trim(const std::function<Bounds(ShardNumber)>& bounds_of) {
  std::map<ShardNumber, LogPlace> bases;
  // A shard that waits for a copy applies nothing for long: beyond the bound it is passed over.
  std::set<ShardNumber> waiting;
  std::vector<LogPlace> passed_over;
  for (; !ages_.empty(); ages_.pop_front()) {
    const LogPlace oldest = ages_.front();
    Shard& shard = shards_[oldest.shard];
    // It was replaced, or has gone with others; the one in its place is younger.
    const bool is_there = oldest.index == shard.base.index + 1 && !shard.entries.empty() &&
                          shard.entries.front().term == oldest.term;
    if (waiting.contains(oldest.shard)) {
      passed_over.push_back(oldest);
    } else if (is_there && may_forget(oldest.index, bounds_of(oldest.shard))) {
      shard.base = end_with(read_entry(*shard.entries.front().bytes));
      bytes_ -= shard.entries.front().bytes->size();
      shard.entries.pop_front();
      bases[oldest.shard] = oldest;
    } else if (is_there) {
      if (bytes_ <= bytes_max_ || oldest.index <= bounds_of(oldest.shard).applied) break;
      waiting.insert(oldest.shard);
      passed_over.push_back(oldest);
    }
  }
  ages_.insert(ages_.begin(), passed_over.begin(), passed_over.end());
  std::vector<LogPlace> told;
  told.reserve(bases.size());
  for (const auto& [shard, base] : bases) told.push_back(base);
  return told;
}

}  // namespace usher
