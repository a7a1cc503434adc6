// Copies new records to the archive every few seconds, on a thread of its own. The journal is the
// backlog, so no write ever waits for the bucket. In a cluster the leader of the first live shard
// does it for all nodes.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "actors/market/archive/chain_writer.hpp"

namespace usher {
struct Runtime;
}

namespace usher::archive {

struct ArchiverOptions {
  BucketOptions bucket;
  std::vector<std::string> data_keys;
  DurationMs every_ms = 0;
  DurationMs renew_every_ms = 0;  // then a new chain is written beside the current one
  DurationMs keep_ms = 0;         // since a chain was last written
  // See ChainName. 0: this node is not to archive now.
  std::function<std::uint32_t()> history;
  // False if the data keys are not the shop's. A chain under them would block a later restore.
  std::function<bool()> has_right_keys = [] { return true; };
};

class Archiver {
 public:
  // open_bucket() has accepted the options. The runtime must outlive this object.
  Archiver(const Runtime& runtime, ArchiverOptions options);
  ~Archiver() { stop(); }
  Archiver(const Archiver&) = delete;
  Archiver& operator=(const Archiver&) = delete;

  // Tries briefly to archive the last writes. Call it before the node stops.
  void stop();

  // For how long acknowledged writes may have been waiting. 0 if another node archives.
  [[nodiscard]] DurationMs age_ms() const;
  [[nodiscard]] std::uint64_t failures() const { return failures_; }
  [[nodiscard]] bool is_failing() const { return is_failing_; }  // in the last round

 private:
  using Steady = std::chrono::steady_clock;
  struct Doomed {
    ChainName name;
    std::uint64_t objects = 0;  // the segments below this number are left
  };

  [[nodiscard]] std::unique_ptr<Bucket> bucket();
  void run();
  void look();
  [[nodiscard]] Result<void> archive(std::uint32_t history);
  [[nodiscard]] Result<Cut> take_cut();
  [[nodiscard]] Result<void> open_chains(std::uint32_t history, const std::vector<Chain>& chains,
                                         const Cut& cut);
  [[nodiscard]] Result<ChainWriter> begin_chain(ChainName name, const Cut& cut);
  [[nodiscard]] Result<void> renew(const Cut& cut);
  void delete_old_chains();
  [[nodiscard]] bool is_round_over() const { return is_stopping_ || Steady::now() >= next_round_; }

  const Runtime& runtime_;
  const ArchiverOptions options_;
  std::atomic<bool> is_stopping_{false};
  std::atomic<Steady::time_point> give_up_at_{Steady::time_point::max()};
  std::atomic<bool> is_failing_{false};
  std::atomic<TimeMs> complete_at_{0};
  std::atomic<std::uint64_t> failures_{0};
  const Archive archive_;

  // Only the thread uses these.
  std::optional<ChainWriter> current_;
  std::optional<ChainWriter> successor_;
  bool needs_new_key_ = false;
  StoreExtras extras_;
  std::deque<Doomed> doomed_;
  std::string last_error_;
  Steady::time_point next_round_, next_extras_, next_survey_, next_warning_;

  std::mutex mutex_;
  std::condition_variable stopping_;
  std::thread thread_;
};

}  // namespace usher::archive
