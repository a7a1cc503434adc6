// A write-through cache of the snapshots family. Entries are appended to a ring buffer and found
// through a set-associative index, so nothing is allocated per entry and the oldest are evicted
// first (Lim et al., "MICA", NSDI 2014). Any thread.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "persistence/wal/redo.hpp"

namespace usher {

class SnapshotCache {
 public:
  // An entry above this size would evict too many others.
  static constexpr std::size_t entry_bytes_max = 16 << 10;

  // A point in the cache's history.
  struct Mark {
    std::uint64_t position = 0;
    std::uint64_t changes = 0;
  };

  explicit SnapshotCache(std::size_t bytes);

  [[nodiscard]] Mark mark() const;
  // The current value; with `as_of`, only if the key had that value at the mark too.
  [[nodiscard]] std::optional<std::string> find(std::string_view key,
                                                std::optional<Mark> as_of = {}) const;
  // Atomic. Ignores changes to other families.
  void apply(std::span<const RedoChange> changes);
  // Adds a value read from the store at or after the mark, unless anything has changed since.
  void fill(std::string_view key, std::string_view value, Mark read_at);
  void clear();

 private:
  static constexpr int tag_bits = 10;
  struct Entry {
    std::uint64_t tag : tag_bits;            // hash bits, unique within the bucket
    std::uint64_t position : 64 - tag_bits;  // only grows; modulo ring_bytes_ it is an offset
  };
  struct alignas(64) Bucket {
    std::array<Entry, 8> entries;
  };
  struct Sizes {  // in the ring, followed by key and value
    std::uint16_t key, value;
  };

  void store(std::string_view key, std::optional<std::string_view> value);

  const std::size_t ring_bytes_;
  const std::unique_ptr<char[]> ring_;  // with room for an entry that starts at its last byte
  mutable std::mutex mutex_;
  std::vector<Bucket> buckets_;
  Mark now_;
};

}  // namespace usher
