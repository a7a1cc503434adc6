// Carries out erasing records (persistence/journal/erasure.hpp) in the background. It empties the
// earlier records, and then rewrites every file that may still hold their payloads or an earlier
// snapshot of their stream. A rewrite is expensive, so it waits for further erasures.
//
// WriteBehind stores a marker together with each erasing record, so an interrupted erasure runs
// again after the next start. Like the purger's, these writes bypass the redo log.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "persistence/journal.hpp"

namespace rocksdb {
class Status;
}  // namespace rocksdb

namespace usher {

struct RocksdbDatabase;
class WriteBehind;

// The key in `meta` that marks the erasing record with this journal key as pending.
[[nodiscard]] std::string erasure_marker(std::string_view record_key);

class Eraser {
 public:
  // Both outlive it. A failure goes to the database's first_failure.
  Eraser(RocksdbDatabase& database, WriteBehind& behind,
         std::chrono::milliseconds rewrite_delay = {});
  ~Eraser();  // finishes what is pending
  Eraser(const Eraser&) = delete;
  Eraser& operator=(const Eraser&) = delete;

  // Carries out what is pending now, on the calling thread. Returns false if something is left.
  bool erase_pending();

 private:
  struct Pending {
    std::string marker;
    std::optional<Record> record;  // none if it is damaged, or its shard was dropped
  };

  using Clock = std::chrono::steady_clock;

  void wake(std::chrono::milliseconds rewrite_delay);
  void run(const std::stop_token& stop);
  // Empties the records of the new erasures, so that no reader or copy gets them any more.
  void empty_new();
  [[nodiscard]] std::vector<Pending> pending(bool only_new = false) const;
  // Adds the keys of the stream's erasable records to `keys`. Returns whether it emptied any.
  bool empty_records(const Record& erasing, std::vector<std::string>& keys);
  [[nodiscard]] bool is_in_redo_log(const std::vector<Pending>& erasures) const;
  [[nodiscard]] bool outlast_readers() const;
  bool succeeded(const rocksdb::Status& status);

  RocksdbDatabase& database_;
  WriteBehind& behind_;
  std::mutex pass_;   // held by erase_pending() and empty_new()
  std::mutex mutex_;  // guards the rest
  std::condition_variable_any woken_;
  bool has_new_ = false;
  std::optional<Clock::time_point> rewrite_at_;  // set while an erasure is pending
  std::jthread thread_;                          // started by the first wake()
};

}  // namespace usher
