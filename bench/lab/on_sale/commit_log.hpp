// Group commit for the C++ strategies. One thread writes all waiting holds with one fdatasync, and
// then answers them and the refusals behind them, so no worker waits for the disk.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

#include "bench/lab/on_sale/history.hpp"
#include "bench/lab/scratch_folder.hpp"

namespace usher::lab::on_sale {

class CommitLog {
 public:
  struct Entry {
    PartyIndex party;
    Verdict verdict;
  };
  // The log's thread calls it with each batch once that is durable.
  using OnDurable = std::function<void(const std::vector<Entry>&)>;

  explicit CommitLog(OnDurable on_durable);
  ~CommitLog();
  CommitLog(const CommitLog&) = delete;
  CommitLog& operator=(const CommitLog&) = delete;

  // Returns false for a refusal that need not wait, because every hold is durable already.
  [[nodiscard]] bool enqueue(Entry entry);

 private:
  void run();

  const OnDurable on_durable_;
  const ScratchFolder folder_;
  const int file_;
  std::mutex mutex_;  // guards the members below
  std::condition_variable has_entries_;
  std::vector<Entry> waiting_;
  std::size_t unsynced_holds_ = 0;
  bool is_stopping_ = false;
  std::thread thread_{[this] { run(); }};  // last, because it uses the others
};

}  // namespace usher::lab::on_sale
