// Whether the nodes of a cluster hold the same records: they find out by themselves, while they
// run. Each compares the shards that it leads with what the others have of them, piece by piece,
// from the first record to the last, and then again. What differs, or can't be read any more, is
// counted and logged; `usher cluster verify` shows where it begins.
//
// Answers come from snapshots and rows, though. So each node also holds these against its own
// records, in all shards (actors/runtime/entities/audit.hpp): if all do, they are alike on all.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <expected>
#include <memory>
#include <string>

#include "actors/runtime/routing/ask_frames.hpp"
#include "actors/runtime/runtime.hpp"
#include "persistence/checksum.hpp"

namespace usher {

// Of records of a shard, one after the other, as they are stored.
struct RecordsSum {
  Offset until = 0;  // behind the last of them
  RecordHash hash{};
  bool operator==(const RecordsSum&) const = default;
};
// From `from` up to but not including `until`, and no more than `bytes_max` behind the first.
[[nodiscard]] std::expected<RecordsSum, StorageError> sum_of_records(const Journal& journal,
                                                                     ShardNumber shard, Offset from,
                                                                     Offset until,
                                                                     std::size_t bytes_max);

// For another node that compares: what its question comes to here.
void answer_comparison(const Runtime& runtime, const std::string& question, Callback<Told> done);

class Comparison {
 public:
  // `every_ms`: a piece; 0: never.
  explicit Comparison(DurationMs every_ms) : every_(every_ms) {}

  // To be called now and then, by one thread, of a node that has started.
  void look(const Runtime& runtime);
  // Pieces that another node holds differently, or that it or this one can't read; and aggregates
  // whose snapshot or rows are wrong here. Any thread.
  [[nodiscard]] std::uint64_t unlike() const { return seen_->unlike.load(); }

 private:
  using Steady = std::chrono::steady_clock;
  // Shared with whoever looks at a piece, or waits for what the others say of it.
  struct Seen {
    std::atomic<Offset> next{0};  // of the shard
    std::atomic<std::uint64_t> unlike{0};
    // Where the audit goes on. One at a time.
    std::atomic<ShardNumber> audited_shard{0};
    std::atomic<Offset> audited_until{0};
  };

  void compare(const Runtime& runtime, const std::shared_ptr<void>& under_way);
  static void audit(const Runtime& runtime, Seen& seen);

  const std::chrono::milliseconds every_;
  Steady::time_point due_;
  ShardNumber shard_ = 0;
  std::weak_ptr<void> under_way_;  // what is looked at here
  std::shared_ptr<Seen> seen_ = std::make_shared<Seen>();
};

}  // namespace usher
