#include "persistence/rocksdb/snapshot_cache.hpp"

#include <algorithm>
#include <cstring>
#include <functional>

namespace usher {
namespace {

// A ticket takes about 128 bytes, so buckets are half full.
constexpr std::size_t ring_bytes_per_bucket = 512;

}  // namespace

SnapshotCache::SnapshotCache(std::size_t bytes)
    : ring_bytes_(std::max(bytes, entry_bytes_max)),
      ring_(std::make_unique_for_overwrite<char[]>(ring_bytes_ + entry_bytes_max)),
      buckets_(ring_bytes_ / ring_bytes_per_bucket),
      now_{2 * ring_bytes_} {}  // so that position 0 counts as overwritten

SnapshotCache::Mark SnapshotCache::mark() const {
  const std::lock_guard lock{mutex_};
  return now_;
}

std::optional<std::string> SnapshotCache::find(std::string_view key,
                                               std::optional<Mark> as_of) const {
  const std::uint64_t hash = std::hash<std::string_view>{}(key);
  const std::lock_guard lock{mutex_};
  for (const Entry& entry : buckets_[(hash >> tag_bits) % buckets_.size()].entries) {
    if (entry.tag != hash % (1U << tag_bits)) continue;
    const bool is_overwritten = entry.position + ring_bytes_ < now_.position;
    if (is_overwritten || (as_of && entry.position >= as_of->position)) break;
    const char* const bytes = &ring_[entry.position % ring_bytes_];
    Sizes sizes{};
    std::memcpy(&sizes, bytes, sizeof sizes);
    if (std::string_view{bytes + sizeof sizes, sizes.key} != key) break;
    return std::string{bytes + sizeof sizes + sizes.key, sizes.value};
  }
  return std::nullopt;
}

void SnapshotCache::apply(std::span<const RedoChange> changes) {
  const std::lock_guard lock{mutex_};
  for (const RedoChange& change : changes) {
    if (change.family != Family::snapshots) continue;
    ++now_.changes;
    store(change.key, change.value);
  }
}

void SnapshotCache::fill(std::string_view key, std::string_view value, Mark read_at) {
  const std::lock_guard lock{mutex_};
  if (read_at.changes == now_.changes) store(key, value);
}

void SnapshotCache::clear() {
  const std::lock_guard lock{mutex_};
  ++now_.changes;
  now_.position += ring_bytes_;
}

// Replaces the entry with the same tag even if it has another key: that only costs a miss.
void SnapshotCache::store(std::string_view key, std::optional<std::string_view> value) {
  const std::uint64_t hash = std::hash<std::string_view>{}(key);
  auto& entries = buckets_[(hash >> tag_bits) % buckets_.size()].entries;
  Entry* replaced = entries.data();
  for (Entry& entry : entries) {
    const bool has_tag = entry.tag == hash % (1U << tag_bits);
    if (has_tag || entry.position < replaced->position) replaced = &entry;
    if (has_tag) break;
  }
  *replaced = {hash & ((1U << tag_bits) - 1), 0};
  const std::size_t size = sizeof(Sizes) + key.size() + value.value_or("").size();
  if (!value || size > entry_bytes_max) return;

  char* const bytes = &ring_[now_.position % ring_bytes_];
  const Sizes sizes{static_cast<std::uint16_t>(key.size()),
                    static_cast<std::uint16_t>(value->size())};
  std::memcpy(bytes, &sizes, sizeof sizes);
  std::copy(value->begin(), value->end(), std::copy(key.begin(), key.end(), bytes + sizeof sizes));
  replaced->position = now_.position & (~std::uint64_t{0} >> tag_bits);
  now_.position += size;
}

}  // namespace usher
