// Proves that a new stream does not exist, without a look at the filter of every table.
//
// Keys are grouped by their first bytes: shard, length and kind of stream. Each stored key is
// either at most its group's bound or in a filter of recent keys. Ids grow with time, so a new one
// is neither. Keys in any other order only lose the shortcut. Any thread.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>

#include "persistence/rocksdb/key_filter.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {

class KeyFrontier {
 public:
  static constexpr std::size_t group_bytes = 4;
  static constexpr std::array families{Family::streams, Family::snapshots};

  // Ids are ordered only by their second, so a generation should outlast one.
  explicit KeyFrontier(std::size_t generation_keys = 65'536) : generation_keys_(generation_keys) {}

  enum class Verdict : std::uint8_t { absent, may_exist, needs_bound };
  [[nodiscard]] Verdict check(Family family, std::string_view key);
  // Must see every change since the store was opened, before any reader can.
  void apply(std::span<const RedoChange> changes);
  // True once for each group. A search for its bound that may not read the disk can fail each time.
  [[nodiscard]] bool is_first_try(std::string_view key);
  // `greatest`: of the group of `key` in all `families`, at any time since the store was opened.
  void set_bound(std::string_view key, std::string_view greatest);

 private:
  struct Group {
    bool has_bound = false;
    bool was_tried = false;
    std::string bound;
    std::array<std::string, 2> greatest;  // in each of recent_
  };

  void rotate();

  const std::size_t generation_keys_;
  std::mutex mutex_;
  std::unordered_map<std::uint64_t, Group> groups_;
  std::array<KeyFilter, 2> recent_;
  std::size_t young_ = 0;  // an index into recent_
  std::size_t young_keys_ = 0;
};

}  // namespace usher
