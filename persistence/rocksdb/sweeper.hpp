// Removes deletions where scans walk over them. The first tickets of a list are those that are
// sold, and RocksDB passes each of their deletions with every scan, until they happen to be flushed
// and compacted: where nobody writes any more, for ever.
//
// Removing them rewrites whole tables, and a table of rows that are deleted here and there spans
// all others. So it is done only where scans pay for them, and when they have paid about what it
// costs: at most twice the least that is possible (Karlin et al., Competitive snoopy caching, 1988;
// LevelDB's seek compaction counts likewise). Who never lists never sweeps.
#pragma once

#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "persistence/store.hpp"

namespace rocksdb {
class ColumnFamilyHandle;
}  // namespace rocksdb

namespace usher {

struct RocksdbDatabase;

// Deletions that iterators have passed on this thread, ever.
[[nodiscard]] std::uint64_t deletions_passed();

class Sweeper {
 public:
  // What one scan has walked over.
  struct Walk {
    Family family = Family::views;
    std::string first, last;  // keys, both included; `last` empty: to the end
    std::uint64_t deletions = 0;
  };

  // `deletions_min`: so many are passed before each sweep. The database must outlive this. Its end
  // waits for the compaction under way, which RocksDB gives up when it is shut down.
  Sweeper(RocksdbDatabase& database, std::uint64_t deletions_min)
      : database_(database), deletions_min_(deletions_min), due_at_(deletions_min) {}

  // Whether a scan that has found so many keys was slowed down by so many deletions.
  [[nodiscard]] static bool is_worth_noting(std::uint64_t deletions, std::uint64_t keys);
  // The walk that makes a sweep due says where, so each place has its turn by what it costs. The
  // sweep has a thread for as long as it runs; without one it is left out. Any thread; never waits.
  void note(Walk walk) noexcept;
  // Compacts the flushed tables of the range down to the last level, on the calling thread. Returns
  // the number of entries rewritten.
  std::uint64_t compact(const Walk& walk, const std::stop_token& stop);

  // Selects tables by their first and last key.
  using Tables = std::function<bool(const std::string& first, const std::string& last)>;
  // Compacts them in the same way, and then rewrites those of the last level, so that no earlier
  // version of their keys is left. Returns false if it could not finish.
  [[nodiscard]] bool rewrite(rocksdb::ColumnFamilyHandle* family, const Tables& tables);

 private:
  struct Compaction {
    rocksdb::ColumnFamilyHandle* family = nullptr;
    Tables tables;
    bool rewrites_last_level = false;
    std::uint64_t entries = 0;  // that it has rewritten
  };

  bool run(Compaction& compaction, const std::stop_token& stop);
  // Gives the entries that it has rewritten.
  std::uint64_t sweep(const Walk& walk, const std::stop_token& stop);
  // False: RocksDB is at work on the same tables, or has failed.
  bool push_down(Compaction& compaction, int level);

  RocksdbDatabase& database_;
  const std::uint64_t deletions_min_;
  std::mutex mutex_;          // guards the rest
  std::uint64_t passed_ = 0;  // since the last sweep has ended
  std::uint64_t due_at_;
  bool is_sweeping_ = false;
  std::jthread thread_;  // last: it uses everything above
};

}  // namespace usher
