#include "bench/lab/on_sale/commit_log.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <string>
#include <utility>

#include "base/invariant.hpp"

namespace usher::lab::on_sale {

CommitLog::CommitLog(OnDurable on_durable)
    : on_durable_(std::move(on_durable)),
      file_(::open((folder_.path() + "/log").c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600)) {
  INVARIANT(file_ >= 0);
}

CommitLog::~CommitLog() {
  {
    const std::lock_guard lock{mutex_};
    is_stopping_ = true;
  }
  has_entries_.notify_one();
  thread_.join();
  ::close(file_);
}

bool CommitLog::enqueue(Entry entry) {
  {
    const std::lock_guard lock{mutex_};
    if (entry.verdict == Verdict::held) ++unsynced_holds_;
    if (unsynced_holds_ == 0) return false;
    waiting_.push_back(entry);
  }
  has_entries_.notify_one();
  return true;
}

void CommitLog::run() {
  constexpr std::size_t hold_bytes = 200;
  std::vector<Entry> batch;
  std::unique_lock lock{mutex_};
  for (;;) {
    has_entries_.wait(lock, [this] { return !waiting_.empty() || is_stopping_; });
    if (waiting_.empty()) return;
    batch.swap(waiting_);
    lock.unlock();
    const auto holds =
        static_cast<std::size_t>(std::ranges::count(batch, Verdict::held, &Entry::verdict));
    if (holds > 0) {
      const std::string bytes(holds * hold_bytes, 'h');
      INVARIANT(::write(file_, bytes.data(), bytes.size()) == std::ssize(bytes));
      INVARIANT(::fdatasync(file_) == 0);
    }
    on_durable_(batch);
    batch.clear();
    lock.lock();
    unsynced_holds_ -= holds;
  }
}

}  // namespace usher::lab::on_sale
